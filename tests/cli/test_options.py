# SPDX-License-Identifier: Apache-2.0
"""Tests that each command's options class agrees with the command table."""

from argparse import (
    ArgumentTypeError,
    _AppendAction,
    _HelpAction,
    _StoreTrueAction,
    _SubParsersAction,
    _VersionAction,
)
from collections.abc import Sequence
from dataclasses import fields, is_dataclass
from functools import partial
from pathlib import Path
from typing import get_type_hints

import pytest

from approver_gui.cli.approver import (
    address_command,
    backup_command,
    code_command,
    inspect_command,
    journal_command,
    keys_command,
    merge_command,
    profile_command,
    reject_command,
    sign_command,
)
from approver_gui.cli.command_line import (
    JsonOptions,
    WindowOptions,
    command_parser,
    names_folder,
    parse_arguments,
    window_parser,
)
from approver_gui.cli.coordinator import (
    execute_command,
    finish_command,
    hsm_command,
    missed_hsms,
    public_key_command,
    receipt_command,
    request_command,
    roster_command,
)
from approver_gui.features.certificates.cli import ca_command
from approver_gui.features.evidence.cli import evidence_command
from approver_gui.features.executor.cli import executor_command, serve_command
from approver_gui.features.rehearsal.cli import rehearse_command
from approver_gui.features.setup.cli import (
    authority_command,
    cluster_command,
    setup_command,
    verify_command,
)

pytestmark = pytest.mark.linux_only("it loads the coordinator's side")

OPTIONS = {
    "": WindowOptions,
    "inspect": inspect_command._InspectOptions,
    "sign": sign_command.SignOptions,
    "reject": reject_command._RejectOptions,
    "keys create": keys_command.NewKeyOptions,
    "keys import": keys_command._KeyImportOptions,
    "keys list": JsonOptions,
    "keys export-public": keys_command.KeyExportOptions,
    "keys passwd": keys_command._PasswdOptions,
    "keys backup": keys_command.KeyBackupOptions,
    "keys restore": keys_command.KeyRestoreOptions,
    "keys delete": keys_command.KeyDeleteOptions,
    "keys use-card": keys_command.SmartCardOptions,
    "backup create": backup_command._CreateBackupOptions,
    "backup verify": backup_command._OpenBackupOptions,
    "backup restore": backup_command._RestoreBackupOptions,
    "journal show": journal_command._ShowJournalOptions,
    "journal pending": JsonOptions,
    "journal verify": journal_command._VerifyJournalOptions,
    "journal export": journal_command._ExportJournalOptions,
    "profile list": JsonOptions,
    "profile show": profile_command._ShowProfileOptions,
    "profile set": profile_command._SetProfileOptions,
    "profile learn": profile_command._LearnOptions,
    "merge": merge_command._MergeOptions,
    "tally": merge_command._TallyOptions,
    "request create": request_command._CreateRequestOptions,
    "request status": request_command._RequestStatusOptions,
    "request withdraw": request_command._WithdrawOptions,
    "execute": execute_command.ExecuteOptions,
    "prepare": ca_command._PrepareOptions,
    "finish": finish_command._FinishOptions,
    "address": address_command._AddressOptions,
    "issued": ca_command._IssuedOptions,
    "code show": code_command._ShowCodeOptions,
    "code read": code_command._ReadCodeOptions,
    "receipt verify": receipt_command._ReceiptOptions,
    "report": evidence_command._ReportOptions,
    "logs": evidence_command._LogsOptions,
    "roster policy show": roster_command._PolicyOptions,
    "roster policy change": roster_command._ChangePolicyOptions,
    "roster policy adopt": roster_command._AdoptPolicyOptions,
    "hsm public-key": public_key_command._PublicKeyOptions,
    "hsm gone": missed_hsms._HsmGoneOptions,
    "hsm check": hsm_command.HsmCheckOptions,
    "executor init": executor_command._InitOptions,
    "executor update": executor_command._UpdateOptions,
    "executor archive-journal": executor_command._ArchiveOptions,
    "executor serve": serve_command._ServeOptions,
    "cluster verify": verify_command._ClusterVerifyOptions,
    "cluster sign-csr": verify_command.SignCsrOptions,
    "cluster authority make": authority_command._MakeCaOptions,
    "cluster authority request": authority_command._RequestCaOptions,
    "cluster authority certify": authority_command._CertifyCaOptions,
    "cluster authority complete": authority_command._CompleteCaOptions,
    "cluster authority use-card": authority_command._CardCaOptions,
    "cluster authority import": authority_command._ImportCaOptions,
    "cluster authority list": JsonOptions,
    "cluster authority export": keys_command.KeyExportOptions,
    "cluster authority backup": keys_command.KeyBackupOptions,
    "cluster authority restore": authority_command._RestoreCaOptions,
    "cluster authority delete": keys_command.KeyDeleteOptions,
    "cluster setup": setup_command.SetupOptions,
    "cluster new": cluster_command._NewClusterOptions,
    "cluster status": cluster_command._ClusterStatusOptions,
    "cluster certificates": cluster_command._CertificatesOptions,
    "cluster initialise": cluster_command._InitialiseOptions,
    "cluster console": cluster_command._EmbeddedOptions,
    "cluster fault": cluster_command._FaultOptions,
    "cluster log": cluster_command._ClusterLogOptions,
    "rehearse": rehearse_command.RehearseOptions,
}


def leaf_parsers(parser, name=""):
    """Return the parser of each command that has no subcommands."""
    groups = [action for action in parser._actions if isinstance(action, _SubParsersAction)]
    if not groups:
        return {name: parser}
    parsers = {}
    for word, below in groups[0].choices.items():
        parsers |= leaf_parsers(below, f"{name} {word}".strip())
    return parsers


PARSERS = {"": window_parser(), **leaf_parsers(command_parser())}


def parsed_type(action):
    """Return the type of the value that the parser stores for an option."""
    if isinstance(action, _StoreTrueAction):
        return bool
    convert = action.type.func if isinstance(action.type, partial) else action.type
    value = convert if isinstance(convert, type) else get_type_hints(convert)["return"]
    if action.nargs in ("*", "+"):
        return Sequence[value]
    if isinstance(action, _AppendAction):
        value = Sequence[value]
    return value if action.required or action.default is not None else value | None


def declared_types(kind):
    """Return the type of each field, with the fields of a group in place of the group."""
    types = {}
    for field in fields(kind):
        types |= (
            declared_types(field.type) if is_dataclass(field.type) else {field.name: field.type}
        )
    return types


def test_every_command_has_an_options_class():
    assert OPTIONS.keys() == PARSERS.keys()


@pytest.mark.parametrize("command", OPTIONS)
def test_options_class_has_the_names_and_types_of_the_parser(command):
    expected = {
        action.dest: parsed_type(action)
        for action in PARSERS[command]._actions
        if not isinstance(action, _HelpAction | _VersionAction)
    }
    if not command:  # ``CommandLine`` has these itself.
        del expected["home"], expected["portable"]
    if {"connect", "role"} <= expected.keys():  # ``parse_arguments`` requires or supplies it.
        expected["role"] = str
    assert declared_types(OPTIONS[command]) == expected
    assert OPTIONS[command].__dataclass_params__.frozen


def test_role_of_an_executor_login_defaults_to_crypto_user():
    line = "hsm public-key --connect executor:host --as user1 --key k --out k.pem"
    assert (
        parse_arguments(line.split()).options(OPTIONS["hsm public-key"]).role == "crypto-user"
    )


@pytest.mark.parametrize("option", ["--sign a", "--key k", "--as user1", "--out o"])
def test_repeated_file_or_user_is_refused_unless_it_is_the_same(option, capsys):
    line = (
        "request create --connect local --as user1 --role crypto-user --key k --sign a --out o"
    )
    parse_arguments(f"{line} {option}".split())
    with pytest.raises(SystemExit):
        parse_arguments(f"{line} {option}2".split())
    assert f"{option.split()[0]} can be given only once" in capsys.readouterr().err


def test_options_fills_inherited_fields_and_groups():
    line = "cluster authority request ours --out a.csr --country DE --passphrase-fd 3"
    command_line = parse_arguments(line.split())
    options = command_line.options(OPTIONS[command_line.command])
    assert (options.name, options.passphrase_fd, options.out) == ("ours", 3, Path("a.csr"))
    assert (options.subject.country, options.subject.common_name) == ("DE", None)


def test_no_option_takes_a_path_with_a_final_slash_for_a_file(tmp_path):
    refusing = set()
    for command, parser in PARSERS.items():
        for action in parser._actions:
            if isinstance(action, _HelpAction | _VersionAction):
                continue
            if parsed_type(action) not in (Path, Path | None, Sequence[Path]):
                continue
            assert not names_folder(action.type(str(tmp_path / "new")))
            try:
                path = action.type(f"{tmp_path / 'new'}/")
            except ArgumentTypeError:
                refusing.add((command, action.dest))
            else:
                assert names_folder(path)
                assert not names_folder(path / "file")
    folders = {"sign", "reject", "execute", "report", "request create", "backup create"}
    folders |= {"code show", "code read", "cluster certificates", "rehearse"}
    for command, parser in PARSERS.items():
        if any(action.dest == "out" for action in parser._actions):
            assert ((command, "out") in refusing) is (command not in folders), command
