# SPDX-License-Identifier: Apache-2.0
"""The error messages of the embedded cluster.

``MEASURED`` contains a real cluster's messages, from documentation or published transcripts.
``OURS`` contains substitutes for messages whose real text is unknown. No message includes a
name or a value, except the number of approvals or keys.

Source: AWS CloudHSM User Guide, "Troubleshooting" and the pages on quorum authentication.
"""

APPROVAL_NEEDED = "Quorum approval is required for this operation"
QUORUM_FAILED = "Quorum Failed"
BAD_APPROVAL = "Invalid username-signature pair for quorum authorization"
NO_SIGNATURES = "No token signatures provided"
BAD_REGISTRATION = "InvalidQuorumSignature"
BAD_QUORUM_VALUE = "Invalid quorum value provided."
BOTH_VALUES = "The manage key and use key quorum values must be set to a value greater than 1"
UNAVAILABLE_KEY = (
    "Cannot perform the requested key operation as the key must be available on at least 2 "
    "HSMs before being used"
)
NOT_VERIFIED = "Signature verification failed"
BAD_MECHANISM = "invalid mechanism"
ANCHOR_EXISTS = "Trust anchor already exists."
NO_ROOM_FOR_ANCHORS = "Maximum number of certificates registered."
ANCHOR_TOO_LONG = "Oversized Certificate: Certificate is too long"
NOT_DEFAULT_ADMIN = "An Admin must be logged in to set policy on an HSM"
NOT_MTLS = (
    "Failed to set the mtls enforcement. Current connection must be mtls to set this "
    "enforcement."
)


def too_few(counted: int, needed: int) -> str:
    return (
        f"Too few quorum approvals: currently {counted} approvals, "
        f"but {needed} approvals required"
    )


def several_keys(matched: int) -> str:
    return (
        f"Key selection criteria matched {matched} keys. Refine selection criteria to select a "
        "single key."
    )


SEVERAL_KEYS = several_keys(2)

MEASURED = (*(text for name, text in globals().items() if name.isupper()), too_few(1, 2))

NOT_INITIALISED = "The cluster is not initialised yet: sign its request and initialise it first"
NO_ISSUER = (
    "The issuing certificate is missing: put it beside the cluster's file, under the file's "
    "name followed by .customerCA.crt"
)
OTHER_ISSUER = (
    "The issuing certificate is not the one the cluster was initialised with: put that one "
    "beside the cluster's file, under the file's name followed by .customerCA.crt"
)
NO_HSM = "No HSM of the cluster can be reached"
NOT_LOGGED_IN = "You must be logged in to run this command"
ALREADY_LOGGED_IN = "A user is logged in already; log out first"
WRONG_ROLE = "The logged in user's role does not permit this operation"
LOGIN_FAILED = "Login failed: unknown user or incorrect password"
LOCKED = "The user account is locked; an admin must change its password"
MFA_NEEDED = "Login failed: the user must log in with a multi-factor token"
NO_MFA = "The user has no multi-factor authentication registered"
BAD_MFA = "The multi-factor token is not signed with the right key"
NOTHING_WAITS = "No command waits for a signed token"
ALREADY_ACTIVE = "The cluster is activated already"
NO_PASSWORD = "The password must not be empty"  # noqa: S105  a sentence, not a password
BAD_PASSWORD = "The password must have 8 to 32 characters and no colon"  # noqa: S105
BAD_USERNAME = "A username has 1 to 31 letters, digits and underscores"
NO_ROOM_FOR_USERS = "The maximum number of users is reached"
NO_ROOM_FOR_KEYS = "The maximum number of keys is reached"
USER_EXISTS = "The user exists already"
NO_USER = "The user does not exist"
LOGGED_IN = "The user is logged in; its password cannot be changed now"
OWN_ACCOUNT = "A user cannot delete itself"
OWNS_KEYS = "The user owns keys and cannot be deleted"
BAD_FILE = "The token file cannot be read"
BAD_PUBLIC_KEY = "The public key must be one RSA-2048 key in PEM"
TABLE_FULL = "The token table of the HSM is full"
ONE_TOKEN = "The user has an active token for this service already"  # noqa: S105
BAD_SERVICE = "The service is not supported for this operation"
BAD_FILTER_USE = "A key filter is needed for the key services, and for them alone"
NO_KEY_QUORUM = "The key has no quorum value for this service"
USER_ABOVE_QUORUM = "The quorum value of user must not be greater than that of quorum"
NO_MTLS = "mTLS is not supported on this HSM type"
BAD_ANCHOR = "The trust anchor must be a certificate chain in PEM"
NO_ANCHOR = "The trust anchor does not exist"
NO_KEY = "No key matches the filter"
BAD_KEY_FILTER = "The key filter is invalid"
BAD_START = "The next-token is invalid"
BAD_KEY_KIND = "The key type or size is not supported"
WRONG_KEY = "The key does not permit this operation"
NOT_OWNER = "Only the owner of the key may do this"
SHARED_ALREADY = "The key is shared with the user already"
NOT_SHARED = "The key is not shared with the user"
BAD_ATTRIBUTE = "The attribute cannot be set to this value"
TOO_MUCH_DATA = "The data to be signed must not be longer than 64 KB; sign their digest instead"
DOES_NOT_FIT = "The key, the mechanism and the data do not fit together"

OURS = tuple(
    text
    for name, text in globals().items()
    if name.isupper() and name != "MEASURED" and text not in MEASURED
)
