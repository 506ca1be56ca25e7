# SPDX-License-Identifier: Apache-2.0
"""The ``profile`` command: show and change key profiles, and learn baselines."""

from argparse import Namespace
from datetime import datetime

from approver_gui.errors import FileAccessError, RefusedError, UsageError
from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profile_options import (
    ProfileChange,
    ProfileOptionError,
    chain_text,
    token_text,
)
from approver_gui.flows.approving.profile_store import KeyProfile
from approver_gui.flows.approving.profiles import KeyProfiles, read_baseline_files
from approver_gui.headless.exit_codes import ExitCode
from approver_gui.headless.terminal import Terminal
from approver_gui.headless.token_output import show_rows
from approver_gui.payloads.formats import Purpose
from approver_gui.text import safe_text, say, utc

FORMAT = "approver-gui/profile/1"


def run(
    terminal: Terminal, profiles: KeyProfiles, arguments: Namespace, now: datetime
) -> ExitCode:
    """Run a ``profile`` subcommand and return its exit code."""
    if arguments.act == "list":
        return _list(terminal, profiles, as_json=arguments.json)
    try:
        key = profiles.resolve(arguments.key, arguments.cluster)
        if arguments.act == "set":
            _show(terminal, profiles, profiles.set(key, _change(arguments)))
            return ExitCode.DONE
    except ProfileOptionError as error:
        raise UsageError(error.title, error.detail, error.hint) from error
    if arguments.act == "learn":
        return _learn(terminal, profiles, key, arguments, now)
    stored = profiles.find(key)
    if stored.damaged:
        raise FileAccessError(
            say("Cannot read the key profile"),
            say("{path} is damaged or cannot be read.").put(path=str(stored.damaged[0])),
            say("Nothing was changed. Restore or delete the file, then try again."),
        )
    if stored.profile is None:
        raise RefusedError(
            say("This key has no profile"),
            say("No profile is stored for the key {key}.").put(key=key.reference),
            say("Create one with 'profile set' or 'profile learn'."),
        )
    if arguments.json:
        terminal.show_json({"format": FORMAT, **_json(profiles, stored.profile)})
    else:
        _show(terminal, profiles, stored.profile)
    return ExitCode.DONE


def _change(arguments: Namespace) -> ProfileChange:
    return ProfileChange(
        Purpose(arguments.purpose) if arguments.purpose else None,
        arguments.limit,
        arguments.cap,
        arguments.currency,
        arguments.requester,
        arguments.chain or (),
        arguments.token or (),
        arguments.unset or (),
    )


def _list(terminal: Terminal, profiles: KeyProfiles, *, as_json: bool) -> ExitCode:
    every, damaged = profiles.all()
    if as_json:
        listed = [_json(profiles, profile) for profile in every]
        terminal.show_json(
            {"format": FORMAT, "profiles": listed, "damaged": [*map(str, damaged)]}
        )
    else:
        terminal.show(f"Key profiles: {len(every)}")
        for profile in every:
            _show(terminal, profiles, profile)
    for path in damaged:
        terminal.remark(f"approver-gui: {safe_text(str(path))} is damaged or cannot be read.")
    return ExitCode.FILE if damaged else ExitCode.DONE


def _learn(
    terminal: Terminal,
    profiles: KeyProfiles,
    key: ClusterKey,
    arguments: Namespace,
    now: datetime,
) -> ExitCode:
    if arguments.clear == bool(arguments.files):
        raise UsageError(
            say("Specify either files or --clear"),
            say("This command either adds files to a baseline or deletes the baseline."),
            say("Run the command with --help to see its options."),
        )
    if arguments.clear:
        is_cleared = profiles.clear(key)
        terminal.show(
            "The baseline was deleted." if is_cleared else "This key has no baseline."
        )
        return ExitCode.DONE
    files = read_baseline_files(arguments.files)
    for file in files:
        terminal.show(f"{safe_text(file.path.name)}: {file.summary}")
        show_rows(terminal, (("Warning", str(warning)) for warning in file.warnings))
    if not arguments.yes:
        terminal.show(
            "Use only files from your bank or accounting system, not the coordinator."
        )
        terminal.flush()
        answer = terminal.ask(f"Trust these payees for the key {key.reference}? [y/N] ")
        if answer.strip().lower() not in ("y", "yes"):
            terminal.show("Nothing was changed.")
            return ExitCode.REFUSED
    count = profiles.learn(key, files, now)
    terminal.show(f"Files added to the baseline: {count}. Already in it: {len(files) - count}.")
    return ExitCode.DONE


def _json(profiles: KeyProfiles, profile: KeyProfile) -> dict[str, object]:
    limit = profile.new_payees
    return {
        "key": profile.key.reference,
        "cluster": profile.key.cluster or None,
        "purpose": profile.purpose,
        "limit": f"{limit.limit:f}" if limit else None,
        "cap": f"{limit.cap:f}" if limit else None,
        "currency": limit.currency if limit else None,
        "requester": profile.requester or None,
        "chains": [
            {"chain_id": it.chain_id, "name": it.name, "symbol": it.symbol}
            for it in profile.chains
        ],
        "tokens": [
            {
                "chain_id": it.chain_id,
                "address": it.address,
                "symbol": it.symbol,
                "decimals": it.decimals,
            }
            for it in profile.tokens
        ],
        "baseline": [
            {
                "file": it.name,
                "sha256": it.content,
                "payees": it.items,
                "learned_at": utc(it.at),
            }
            for it in profiles.learned(profile.key)
        ],
    }


def _show(terminal: Terminal, profiles: KeyProfiles, profile: KeyProfile) -> None:
    key, limit = profile.key, profile.new_payees
    terminal.show(safe_text(f"Key {key.reference} {key.label}".strip()))
    rows = [
        ("Cluster", key.cluster_name or key.cluster or "any"),
        ("Purpose", profile.purpose or "not set; the next approval sets it"),
        ("Requester", profile.requester or "any"),
    ]
    if limit:
        rows.append(("Limit", f"{limit.limit:,.2f} {limit.currency} for each new payee"))
        rows.append(("Cap", f"{limit.cap:,.2f} {limit.currency} in 30 days"))
    rows += (("Chain", chain_text(chain)) for chain in profile.chains)
    rows += (("Token", token_text(token)) for token in profile.tokens)
    learned = [f"{it.name} (payees: {it.items})" for it in profiles.learned(key)]
    rows += (("Baseline", text) for text in learned or ["none"])
    show_rows(terminal, ((label, safe_text(text)) for label, text in rows))
