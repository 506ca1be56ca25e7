# SPDX-License-Identifier: Apache-2.0
"""Windows variants of messages, for example about Credential Manager.

Each key is the Linux message exactly as it is written in the code. On Windows, ``text.say`` and
the UI's ``tr`` substitute the variant.
"""

from collections.abc import Mapping

from approver_gui.signing.messages import Sentence, say

ON_WINDOWS: Mapping[str, Sentence] = {
    # --- The keyring ---
    "Passphrase only, without this desktop's keyring": say(
        "Passphrase only, without Credential Manager"
    ),
    (
        "This is weaker: anyone who copies the key file can try to guess the passphrase on"
        " another computer. It is meant for computers without a keyring. The key is marked as"
        " passphrase-only."
    ): say(
        "Weaker: anyone who copies the key file can try passphrases on another computer. Use"
        " this only if Credential Manager is not allowed. The key will be marked as"
        " passphrase-only."
    ),
    "Your passphrase and this desktop's keyring": say(
        "Your passphrase and Windows Credential Manager"
    ),
    (
        "The key's secret was not removed from the keyring, so a copy of the key"
        " file may still open with its passphrase. {why}"
    ): say(
        "The key's secret was not removed from Credential Manager, so a copy of the key"
        " file may still open with its passphrase. {why}"
    ),
    "Looking for this desktop's keyring...": say("Looking for Credential Manager..."),
    "No keyring is available yet. Choose how to protect the key.": say(
        "Credential Manager is unavailable. Choose how to protect the key."
    ),
    "protected by passphrase and keyring": say(
        "protected by passphrase and Credential Manager"
    ),
    "desktop keyring and passphrase": say("Credential Manager and passphrase"),
    "Using the desktop keyring {name}.": say(
        "{name} stores the secret that is needed together with your passphrase to unlock the"
        " key."
    ),
    "Start the desktop keyring, or use --passphrase-only.": say(
        "Ask this computer's administrator, or use --passphrase-only."
    ),
    (
        "Start or unlock the desktop keyring and try again, or explicitly choose the"
        " protection 'passphrase only'."
    ): say(
        "Log in to Windows again and retry, or explicitly choose the protection 'passphrase"
        " only'."
    ),
    "No usable keyring": say("Credential Manager is unavailable"),
    "No keyring is running in this session.": say(
        "Windows does not allow credentials to be stored in this session."
    ),
    "Start the desktop keyring (GNOME Keyring, KWallet or KeePassXC), then try again.": say(
        "Ask this computer's administrator whether a policy blocks Credential Manager, then"
        " try again."
    ),
    "Keyring error": say("Credential Manager failed"),
    "Check that the desktop keyring is running and unlocked, then try again.": say(
        "Log in to Windows again, then retry."
    ),
    "The keyring is not responding": say("Credential Manager is not responding"),
    "Check whether a window is asking for the keyring's password, then try again.": say(
        "Log in to Windows again, then retry."
    ),
    "The key's secret is missing from the keyring": say(
        "Key's secret not found in Credential Manager"
    ),
    (
        "Unlock the keyring that was used to create the key, or restore the key from its"
        " backup."
    ): say(
        "Log in to the Windows account in which the key was created, or restore the key's"
        " backup."
    ),
    "The keyring's secret is damaged": say("The secret in Credential Manager is damaged"),
    "The keyring does not store secrets": say("Credential Manager does not store secrets"),
    (
        "Older copies of the key file can still be unlocked with the old passphrase, because"
        " their secret could not be deleted from the keyring. {why}"
    ): say(
        "Older copies of the key file can still be unlocked with the old passphrase, because"
        " their secret remains in Credential Manager. {why}"
    ),
    "A portable folder has no keyring": say("A portable folder cannot use Credential Manager"),
    # --- Secrets on the command line ---
    "Open a pipe or file on that descriptor, with one secret per line.": say(
        "Use descriptor 0 and supply the secrets as lines of a file: --passphrase-fd 0 < FILE."
    ),
    # --- USB drives ---
    "Eject {stick} in the file manager before you remove it.": say(
        'Choose "Safely Remove Hardware" in the taskbar before you unplug {stick}.'
    ),
    # --- Smart cards ---
    "Install opensc, or ykcs11 for a YubiKey, or choose the module's file.": say(
        "Install OpenSC (or Yubico PIV Tool for a YubiKey), or select the module file."
    ),
    "Install the package from the smart card's manufacturer, or choose another module.": say(
        "Install the software from your smart card's manufacturer, or choose another module."
    ),
}
"""The Windows variant of each message, keyed by the Linux message."""
