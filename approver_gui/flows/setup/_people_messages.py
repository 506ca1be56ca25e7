# SPDX-License-Identifier: Apache-2.0
"""The notes and obstacles that the steps of a change of people can have."""

from approver_gui.text import say

OWNER = say(
    "{user} owns {keys} and cannot be deleted, because a key's owner never changes. The account"
    " is needed until those keys are replaced and deleted."
)
OWNERS_KEY = say(
    "The leaver can approve as {user} until the account has a new approval key. A new password"
    " is not enough. For someone to take over the account, add lost_key to this user in the"
    " plan, or remove the person on the People tab."
)
FORMER_KEY = say(
    "The restored cluster needs the approval of {user} for this change. Until it is finished,"
    " approvals from {user} count again."
)
DOUBTFUL_APPROVER = say(
    "The restored cluster may have the former key of {user}, and would then refuse their"
    " approvals. Have others approve, or have {user} register again first."
)
TAKE_OVER = say(
    "A successor takes over the account {user}, with a new password and a new approval key."
    " Until then, the leaver's key can approve. The successor must not already approve the same"
    " keys, because the cluster counts accounts, not people."
)
SECOND_VOTE = say(
    "{person} could approve {key} twice, as {other} and as {user}. Choose another successor."
)
EXECUTORS_PASSWORD = say(
    "This change resets the password of {user}. An executor that logs in as {user} then cannot"
    " sign until the commands on its host have run. Coordinators must not connect meanwhile,"
    " because five failed logins lock the account."
)
UNCHECKED = say("You confirmed this step. This computer cannot check it.")
MFA = say("{user} uses MFA, and must sign a challenge with their MFA key for each login.")
NO_MFA = say(
    "{user} uses MFA, but registering a key and using an executor need a login without it."
    " Have an admin remove this user's MFA first."
)
LOCKED = say(
    "{user} must log in, but the account is locked after too many wrong passwords. Have an"
    " admin reset its password first."
)
TOO_FEW_KEYS = say(
    "{step}: {needed} approvals are required, but the roster has too few registered keys."
    " Import the roster, or register the missing keys."
)
UNMET = say(
    "{step}: the policy requires an approval from {people}, who cannot approve this step."
    " Change the policy first."
)
UNCHANGEABLE = say(
    "The approval policy cannot be renewed with the current keys, and its rules stay in effect."
    " A required approver can sign the renewal with the old key from a backup. Otherwise, reset"
    " the policy. See Lost required key in the help."
)
