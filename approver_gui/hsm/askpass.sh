#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# The SSH_ASKPASS program of every ssh that Approver GUI starts. It never prints an answer.
#
# BatchMode does not reach the ssh for a jump host. If this program only fails, that ssh sends the
# server an empty answer, and three of those can lock the account. It is therefore stopped first.
# Sources: ssh(1), and readpass.c and sshconnect2.c in OpenSSH.

# OpenSSH 8.5 and later put "(user@host) " before a server's question.
question=${1#\(*@*\) }

asks() {
    printf '%s' "$question" | tr '\n' ' ' | grep -Eiq "$1"
}

is_from_ssh() {
    case ${SSH_ASKPASS_PROMPT-} in none | confirm) return 0 ;; esac
    [ "$question" = "$1" ] && asks '^Enter (passphrase|PIN) for |\(yes/no'
}

# Some questions mention Enter or an empty answer, and still need a code.
needs_answer() {
    asks "@[^ ]*'s (old |new )?password: *$" && return 0 # Its other words are names.
    asks "(not|n't|never) (be |leave [a-z ]*)?(blank|empty)|non-?(blank|empty)" && return 0
    asks '(enter|return|blank|empty)[^a-z]* to (cancel|abort|quit)' && return 0
    asks '(enter|return)[^a-z]* to submit *($|[^a-z ])' && return 0
    # The answer is optional, or a displayed code is to be entered on a phone or a website.
    asks '\<or (just |simply )?(press|hit)|blank|empty' && return 1
    asks '[0-9] (in|into|on) |[a-z]\.[a-z]+/|https?://' && return 1
    asks '(^|[.:!]) *(please )?(enter|type) .*(and|then|,) (press|hit) '
}

invites_empty_answer() {
    needs_answer && return 1
    asks '\<(press|hit) ((the )?[^a-z ]?(enter|return)|any key)\>' ||
        asks '\<enter[^a-z ]? for |\<(blank|empty)\>|\(optional\)'
}

# Decline, and ssh continues: it tries its next key, or the server sends a push message.
if is_from_ssh "$1" || invites_empty_answer; then
    exit 1
fi
# Another program in a ProxyCommand may also use SSH_ASKPASS.
if read -r parent <"/proc/$PPID/comm" && [ "$parent" = ssh ]; then
    echo "A jump host asked a question." >&2
    kill -KILL "$PPID"
fi
exit 1
