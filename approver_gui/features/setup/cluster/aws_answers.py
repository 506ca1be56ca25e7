# SPDX-License-Identifier: Apache-2.0
"""Strict, size-limited parsing of AWS responses, and the errors for AWS failures.

Source: AWS CloudHSM API Reference, "DescribeClusters", "Cluster", "Hsm", "Certificates".
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime

from approver_gui.cluster.port import (
    CertificateRole,
    ClusterDescription,
    ControlPlaneRefusal,
    HsmDescription,
)
from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    UnexpectedAnswerError,
)
from approver_gui.text import Sentence, safe_text, say

# --- Errors ---

MAX_SENTENCE_CHARACTERS = 2_000
_NAMED = re.compile(r"[A-Za-z][A-Za-z.]{2,99}")
_OWN = "CloudHsm"
_SERVER_ERROR = 500


@dataclass(frozen=True, slots=True)
class AwsError:
    """An AWS error response: error code, untrusted message and HTTP status."""

    code: str
    sentence: str
    status: int

    @property
    def is_of_aws(self) -> bool:
        """Whether the error came from AWS itself, and not from a proxy or similar."""
        return _NAMED.fullmatch(self.code) is not None

    @property
    def proves_nothing_done(self) -> bool:
        """Whether the error proves that nothing changed.

        After any other error, the change may have taken effect.
        """
        return self.is_of_aws and (self.status < _SERVER_ERROR or self.code.startswith(_OWN))


def denies_access(code: str) -> bool:
    """Return whether an AWS error code means that access was denied."""
    return _refusal(code) is ControlPlaneRefusal.ACCESS_DENIED


def _refusal(code: str) -> ControlPlaneRefusal:
    name = code.removeprefix(_OWN)
    matches = (
        refusal for refusal, (*_texts, codes) in _REFUSALS.items() if name in codes.split()
    )
    return next(matches, ControlPlaneRefusal.SERVICE)


def refused(denial: AwsError) -> HsmRefusedError:
    code = _refusal(denial.code)
    title, hint, _codes = _REFUSALS[code]
    return HsmRefusedError(
        title,
        say('AWS reports: "{sentence}" ({code})').format(
            sentence=denial.sentence, code=denial.code
        ),
        hint,
        code=code,
        sentence=safe_text(denial.sentence, MAX_SENTENCE_CHARACTERS),
    )


def no_cluster(cluster_id: str) -> HsmRefusedError:
    title, hint, _codes = _REFUSALS[ControlPlaneRefusal.NOT_FOUND]
    detail = say("AWS lists no cluster {cluster} in this region and account.")
    return HsmRefusedError(
        title, detail.format(cluster=cluster_id), hint, code=ControlPlaneRefusal.NOT_FOUND
    )


def no_subnets() -> HsmRefusedError:
    return HsmRefusedError(
        say("A cluster needs a subnet"),
        say("No subnet was specified. Nothing was sent."),
        say("Specify one subnet for each availability zone, such as subnet-0123456789abcdef0."),
        code=ControlPlaneRefusal.WRONG_STATE,
    )


def no_region() -> HsmUnreachableError:
    return HsmUnreachableError(
        say("No AWS region is specified"),
        say("Every cluster belongs to a region, but none is configured. Nothing was sent."),
        say(
            "Specify the region in the plan, with --region, in the AWS_REGION variable, or in"
            " the AWS profile."
        ),
    )


def bad_region(region: str) -> HsmUnreachableError:
    return HsmUnreachableError(
        say("Invalid AWS region"),
        say("{region} is not an AWS region. Nothing was sent.").format(region=region),
        say(
            "Correct the region in the plan, --region, AWS_REGION or the AWS profile. Example:"
            " eu-central-1."
        ),
    )


def no_profile(profile: str) -> HsmUnreachableError:
    message = say("The AWS configuration has no profile named {profile}. Nothing was sent.")
    return HsmUnreachableError(
        say("AWS profile not found"),
        message.format(profile=profile),
        say("Choose another profile, or add it to ~/.aws/config."),
    )


def no_credentials(kind: str) -> HsmUnreachableError:
    """Return the error for unusable credentials, naming only botocore's error type.

    botocore's message is omitted because it may quote credentials.
    """
    return HsmUnreachableError(
        say("No usable AWS credentials"),
        say("The AWS credential provider chain failed with {kind}. Nothing was sent.").format(
            kind=kind
        ),
        say(
            "Log in to AWS (for example with aws sso login), or choose an AWS profile in the"
            " plan or with --profile."
        ),
    )


def no_awscrt() -> HsmUnreachableError:
    return HsmUnreachableError(
        say("The AWS profile needs the awscrt package"),
        say(
            "The awscrt package, which is needed for profiles from aws login, is missing."
            " Nothing was sent."
        ),
        say(
            "Install botocore[crt] in the Python environment of Approver GUI and start it"
            " again, or choose another AWS profile."
        ),
    )


def no_network(reason: str) -> HsmUnreachableError:
    return HsmUnreachableError(
        say("AWS CloudHSM cannot be reached"),
        say("{reason}").format(reason=reason),
        say("Check the network, the proxy and the name of the region, then try again."),
    )


def not_aws(denial: AwsError) -> HsmUnreachableError:
    message = say("The response has HTTP status {status} and contains no AWS error code.")
    return HsmUnreachableError(
        say("The response did not come from AWS"),
        message.format(status=denial.status),
        say("Check the proxy and whether the network requires a login, then try again."),
    )


def unexpected_response(flaw: Sentence) -> UnexpectedAnswerError:
    return UnexpectedAnswerError(
        say("Unexpected response from AWS"),
        flaw,
        say("Check the cluster in the AWS console. You can also perform the steps manually."),
    )


def unknown(action: Sentence, reason: str, advice: Sentence) -> HsmOutcomeUnknownError:
    """Return the error for a change request that received no complete response.

    ``reason`` describes what happened instead.
    """
    detail = say("{act} The request was sent, but no complete response was received: {reason}")
    return HsmOutcomeUnknownError(
        say("Outcome unknown"), detail.format(act=action, reason=reason), advice
    )


_REFUSALS = {
    ControlPlaneRefusal.ACCESS_DENIED: (
        say("AWS denied access"),
        say(
            "Request permission for this action, or use another profile. Also check this"
            " computer's clock."
        ),
        "AccessDeniedException AccessDenied UnauthorizedOperation NotAuthorized OptInRequired"
        " UnrecognizedClientException InvalidClientTokenId InvalidSignatureException"
        " SignatureDoesNotMatch IncompleteSignature MissingAuthenticationToken ExpiredToken"
        " ExpiredTokenException RequestExpired",
    ),
    ControlPlaneRefusal.WRONG_STATE: (
        say("AWS rejected the request"),
        say(
            "Check the cluster's state and the request, then follow the instructions in AWS's"
            " message."
        ),
        "InvalidRequestException ValidationException ValidationError",
    ),
    ControlPlaneRefusal.NOT_FOUND: (
        say("AWS cannot find this cluster"),
        say("Check the cluster ID, the region and the account (profile)."),
        "ResourceNotFoundException",
    ),
    ControlPlaneRefusal.THROTTLED: (
        say("Too many requests to AWS"),
        say("Wait a minute, then try again."),
        "Throttling ThrottlingException ThrottledException TooManyRequestsException"
        " RequestLimitExceeded RequestThrottled",
    ),
    ControlPlaneRefusal.LIMIT: (
        say("AWS account limit reached"),
        say("Delete resources that you do not need, or ask AWS to raise the limit."),
        "ResourceLimitExceededException",
    ),
    ControlPlaneRefusal.SERVICE: (
        say("AWS could not complete the request"),
        say(
            "Check the cluster's state, then try again. If the problem persists, contact AWS"
            " Support."
        ),
        "",
    ),
}
"""The title, hint and AWS error codes (without service prefix) of each refusal."""


# --- Cluster descriptions ---

MAX_CLUSTERS_IN_ANSWER = 200
MAX_HSMS = 100
MAX_ZONES = 50
MAX_CERTIFICATE_CHARACTERS = 20_000
"""The API's size limit for one certificate."""
_MOST = 1_000
"""The limit on the characters of any other text, and on the fields of an object."""
_MAX_TOKEN = 8_192


def page_of(untrusted: Mapping[str, object]) -> tuple[tuple[ClusterDescription, ...], str]:
    """Return the clusters in one response page and the token for the next page.

    The token is empty on the last page. Raises ValueError if the response does not match the
    API reference or is too large.
    """
    listed = _bounded(list, untrusted.get("Clusters"), MAX_CLUSTERS_IN_ANSWER)
    token = _text(untrusted, "NextToken", _MAX_TOKEN)
    return tuple(cluster_of(item) for item in listed), token


def cluster_of(untrusted: object) -> ClusterDescription:
    fields = _bounded(dict, untrusted)
    certs = _bounded(dict, fields.get("Certificates", {}))
    texts = {part: _text(certs, part, MAX_CERTIFICATE_CHARACTERS) for part in CertificateRole}
    zones = _bounded(dict, fields.get("SubnetMapping", {}), MAX_ZONES)
    return ClusterDescription(
        cluster_id=text_of(fields, "ClusterId"),
        state=text_of(fields, "State"),
        state_message=_text(fields, "StateMessage"),
        hsm_type=_text(fields, "HsmType"),
        created_at=_time(fields.get("CreateTimestamp")),
        hsms=tuple(hsm_of(item) for item in _bounded(list, fields.get("Hsms", []), MAX_HSMS)),
        certificates={part: text.encode() for part, text in texts.items() if text},
        zones=tuple(sorted(_bounded(str, zone) for zone in zones)),
        security_group=_text(fields, "SecurityGroup"),
    )


def hsm_of(untrusted: object) -> HsmDescription:
    fields = _bounded(dict, untrusted)
    return HsmDescription(
        hsm_id=text_of(fields, "HsmId"),
        state=_text(fields, "State"),
        zone=_text(fields, "AvailabilityZone"),
        address=_text(fields, "EniIp") or _text(fields, "EniIpV6"),
    )


def text_of(untrusted: Mapping[str, object], name: str) -> str:
    text = _text(untrusted, name)
    if not text:
        raise ValueError(name)
    return text


def _time(untrusted: object) -> datetime | None:
    if untrusted is None:
        return None
    if not isinstance(untrusted, datetime):
        raise ValueError(type(untrusted))  # noqa: TRY004 -- one error for every flaw
    return untrusted.astimezone(UTC) if untrusted.tzinfo else untrusted.replace(tzinfo=UTC)


def _text(fields: Mapping[str, object], name: str, limit: int = _MOST) -> str:
    value = fields.get(name)
    return "" if value is None else _bounded(str, value, limit)


def _bounded[V: (str, list[object], dict[str, object])](
    kind: type[V], value: object, limit: int = _MOST
) -> V:
    if not isinstance(value, kind) or len(value) > limit:
        raise ValueError(type(value))
    return value
