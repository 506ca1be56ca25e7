# SPDX-License-Identifier: Apache-2.0
"""Tests that set-up plans are parsed strictly.

An error must name the TOML key that caused it and must not reveal any secret.
"""

import re
import tomllib
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from approver_gui.cluster.port import RootOwner
from approver_gui.errors import RefusedError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.plan import (
    MAX_BYTES,
    MAX_TEXT,
    MOST_ENTRIES,
    PlanSecrets,
    SetupPlan,
    TomlTable,
    parse_plan,
    parse_secrets,
    read,
)
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster.cluster_connection import Embedded, Local, OverSsh
from approver_gui.flows.cluster.setup_target import AwsChoice, ByHandChoice, EmbeddedChoice
from approver_gui.hsm.types import Role
from approver_gui.parsing.toml import toml_text
from approver_gui.signing.key_file import Secret

# --- Reading TOML ---

WHAT = "what-was-typed"


def table(text: str) -> TomlTable:
    return read(text.encode(), "plan.toml")


def refused(action) -> str:
    """Return the error detail, and check that it does not contain the input value."""
    with pytest.raises(RefusedError) as error:
        action()
    assert str(error.value.hint).startswith(
        ("Correct the plan and start again.", "To fix this, ")
    )
    detail = str(error.value.detail)
    assert WHAT not in detail
    return detail


def test_toml_table_returns_each_value_once_and_the_default_afterwards():
    whole = table(
        'text = "one"\nnumber = 3\nflag = true\nlist = ["a", "b"]\nword = "left"\nhex = "ff"\n'
        "[inside]\nn = 1\n[[many]]\nn = 1\n[[many]]\nn = 2\n"
    )
    assert whole.text("text") == "one"
    assert whole.number("number", 1, 3) == 3
    assert whole.flag("flag", default=False) is True
    assert whole.texts("list") == ("a", "b")
    assert whole.chosen("word", ("left", "right")) == "left"
    assert whole.of("hex", bytes.fromhex) == b"\xff"
    assert whole.table("inside").number("n", 0, 9) == 1
    assert (whole.has("many"), whole.rest()) == (True, ("many",))
    assert refused(whole.done) == "plan.toml: many: this key is unknown."
    assert [item.number("n", 0, 9) for item in whole.tables("many")] == [1, 2]
    whole.done()
    assert (whole.text("text", ""), whole.number("number", 0, 9, 5)) == ("", 5)
    assert (whole.flag("flag", default=True), whole.texts("list", ())) == (True, ())
    assert (whole.table("inside"), whole.tables("many")) == (None, ())
    for take in (whole.text, whole.texts, lambda key: whole.number(key, 0, 9)):
        assert refused(lambda take=take: take("key")) == "plan.toml: key: it is missing."


def never(_text: str) -> None:
    raise ValueError("it is never right")


@pytest.mark.parametrize(
    ("value", "take"),
    [
        ("3", TomlTable.text),
        ('["what-was-typed"]', TomlTable.text),
        ('"what-was-typed\\n"', TomlTable.text),
        ('"what-was-typed\\u007f"', TomlTable.text),
        ('" "', TomlTable.text),
        (f'"{WHAT * MAX_TEXT}"', TomlTable.text),
        ('"what-was-typed"', lambda toml, key: toml.number(key, 1, 3)),
        ("true", lambda toml, key: toml.number(key, 0, 3)),
        ("4", lambda toml, key: toml.number(key, 1, 3)),
        ("1.0", lambda toml, key: toml.number(key, 1, 3)),
        ("1", lambda toml, key: toml.flag(key, default=False)),
        ('"what-was-typed"', TomlTable.texts),
        ('["what-was-typed", 1]', TomlTable.texts),
        ('["good", "what-was-typed\\n"]', TomlTable.texts),
        (f"{[WHAT] * (MOST_ENTRIES + 1)}", TomlTable.texts),
        ('"what-was-typed"', lambda toml, key: toml.chosen(key, ("left", "right"))),
        ('"what-was-typed"', lambda toml, key: toml.of(key, never)),
        ('"what-was-typed"', TomlTable.table),
        ("[1]", TomlTable.tables),
        ("{}", TomlTable.tables),
        (f"[{'{}, ' * (MOST_ENTRIES + 1)}]", TomlTable.tables),
    ],
)
def test_error_for_an_invalid_value_names_the_toml_key_but_not_the_value(value, take):
    inside = table(f"[around]\nkey = {value}\n").table("around")
    assert refused(lambda: take(inside, "key")).startswith("plan.toml: around.key")


@pytest.mark.parametrize("key", ["password", "Passphrase", "secret", "pin"])
def test_error_for_a_secret_in_the_plan_suggests_the_secrets_fd_option(key):
    assert "--secrets-fd" in refused(table(f'{key} = "what-was-typed"').done)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a = 1\nkey = what-was-typed\n", "key: invalid TOML, line 2, column 7."),
        ("[a]\n[a]\n", "a: a key or table is defined twice, line 2, column 3."),
        ("key = 1\nkey = 2\n", "key: a key or table is defined twice"),
        ('key = "what-was-typed', "key: invalid TOML"),
        ("[" * 5000, ""),
        ("#" * (MAX_BYTES + 1), "the file is larger than 64 KiB."),
        *(
            (
                f"a = 1\nkey = {value}\nb = 2\n",
                "key: curly quotes found, line 2, ",
            )
            for value in (
                "\u201cwhat-was-typed\u201d",
                '"what-was-typed\u201d',
                "\u2018a\u2019",
            )
        ),
    ],
)
def test_error_for_invalid_toml_names_the_line_and_the_key(text, message):
    assert refused(lambda: table(text)).startswith(f"plan.toml: {message}")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-32"])
def test_unicode_encodings_are_accepted_and_undecodable_data_is_refused(encoding):
    saved = "\u00a0key\u00a0= 'a\u00a0b' # \u00a0\r\nmore\u202f=\u200b\"\u201cc\u201d\"\r\n"
    whole = read(saved.encode(encoding), "plan.toml")
    assert (whole.text("key"), whole.text("more")) == ("a\u00a0b", "\u201cc\u201d")
    for data in (b"\xff\xfe\0", b"a = 1\nkey = 'what-was-typed\xfc'"):
        refused(lambda data=data: read(data, "plan.toml"))


LIKE_TOML = st.text(" \t\n=[].\"'#ab1{},", max_size=40)


@pytest.mark.long
@given(st.binary(max_size=300) | (st.text(max_size=300) | LIKE_TOML).map(str.encode))
def test_arbitrary_bytes_are_parsed_or_refused(data: bytes):
    try:
        parsed = read(data, "plan.toml")
    except RefusedError:
        return
    assert set(parsed.rest()) == set(tomllib.loads(toml_text(data)))


# --- The plan ----------------------------------------------------------------------------

ROOT = Path(__file__).parents[3]
FILE = Path("/plans/setup.toml")
LEAST = """\
version = 1
[cluster]
plane = "embedded"
connect = "embedded:bare.cluster"
[authority]
name = "issuing"
common_name = "Issuing CA"
[[users]]
name = "User1"
role = "crypto-user"
[[users]]
name = "user2"
role = "crypto-user"
key = "second"
[quorum]
declined = "one admin only, in a rehearsal"
[key]
owner = "user1"
label = "release-key"
share_with = ["user2"]
manage = 2
use = 2
"""
AWS = 'plane = "aws"\nregion = "eu-central-1"\nid = "cluster-abc234"\nconnect = "local:"'
BY_HAND = 'plane = "by-hand"\nid = "cluster-abc234"\npapers = "papers"\nconnect = "ssh:a@b"'
EMBEDDED = 'plane = "embedded"\nconnect = "embedded:bare.cluster"'
FINGERPRINT = "9c69 58fc acbb 6f0e 3654 6be1 f2ce 59ad 84ee 2068 35e6 977f 697d 30dc e9a7 b570"


def plan(text: str = LEAST) -> SetupPlan:
    return parse_plan(text.encode(), FILE)


def refused_plan(text: str) -> str:
    return refused(lambda: plan(text))


def changed(old: str, new: str) -> str:
    assert LEAST.count(old) == 1
    return LEAST.replace(old, new)


def real(cluster: str) -> str:
    """Return a plan for a real cluster, which cannot have automatic signers."""
    return changed(EMBEDDED, cluster).replace('key = "second"\n', "")


def test_minimal_plan_is_parsed_with_defaults():
    parsed = plan()
    assert parsed.target.plane == EmbeddedChoice()
    assert parsed.target.connection == Embedded(Path("/plans/bare.cluster"))
    users = (UserConfig("user1", Role.CRYPTO_USER), UserConfig("user2", Role.CRYPTO_USER))
    assert parsed.cluster_config.users == users
    assert parsed.cluster_config.key == NewKeyConfig(
        "user1", "release-key", KeyKind.RSA_2048, ("user2",), destroyable=None
    )
    assert parsed.cluster_config.admin_quorum is None
    assert parsed.signers == {"user2": "second"}
    assert (parsed.authority.name, parsed.authority.years) == ("issuing", 10)
    assert parsed.registrations == Path("/plans/registrations")
    assert not parsed.host.skip
    here = Path.cwd() / "there.cluster"  # absolute paths are allowed
    absolute = plan(changed("embedded:bare.cluster", f"embedded:{here}"))
    assert absolute.target.connection == Embedded(here)


def test_saved_choices_fulfil_a_plan_that_only_omits_destroyable():
    saved = plan(LEAST + "destroyable = true\n").cluster_config
    assert saved.fulfils(plan().cluster_config)
    assert not saved.fulfils(plan(LEAST + "destroyable = false\n").cluster_config)
    assert not replace(saved, key=replace(saved.key, label="old")).fulfils(
        plan().cluster_config
    )


def test_destroyable_is_left_open_unless_the_plan_states_it():
    assert plan().cluster_config.key.destroyable is None
    assert plan(LEAST + "destroyable = true\n").cluster_config.key.destroyable is True
    assert plan(LEAST + "destroyable = false\n").cluster_config.key.destroyable is False
    assert "true or false" in refused_plan(LEAST + 'destroyable = "no"\n')


def test_aws_plan_has_region_id_profile_and_host():
    host = '[host]\nprefix = ["sudo", "-n"]\naddress = "10.0.0.7"\n'
    parsed = plan(real(AWS + '\nprofile = "ceremony"') + host)
    assert parsed.target.plane == AwsChoice("eu-central-1", "cluster-abc234", "ceremony")
    assert parsed.target.connection == Local()
    assert (parsed.host.prefix, parsed.host.address) == (("sudo", "-n"), "10.0.0.7")


def test_manual_plan_has_certificate_folder():
    parsed = plan(real(BY_HAND))
    assert parsed.target.plane == ByHandChoice("cluster-abc234")
    assert parsed.target.connection == OverSsh(("ssh", "a@b"))
    assert parsed.certificate_files == Path("/plans/papers")
    target = plan(real(BY_HAND + '\nregion = "eu-central-1"')).target
    assert target.plane == ByHandChoice("cluster-abc234", "eu-central-1")


def test_external_ca_plan_needs_issuing_and_signed_certificates():
    ours = 'name = "issuing"\ncommon_name = "Issuing CA"\n'
    authority = plan(
        changed(ours, 'certificate = "chain.pem"\nsigned = "/m/hsm.crt"\n')
    ).authority
    assert (authority.certificate, authority.signed) == (
        Path("/plans/chain.pem"),
        Path("/m/hsm.crt"),
    )
    with pytest.raises(RefusedError, match=r"authority\.signed: it is missing"):
        plan(changed(ours, 'certificate = "chain.pem"\n'))
    with pytest.raises(RefusedError, match=r"authority\.years: this key is unknown"):
        plan(changed(ours, 'certificate = "a"\nsigned = "b"\nyears = 10\n'))


def test_plan_can_specify_roots_accepted_warnings_and_a_registration_folder():
    parsed = plan(
        LEAST
        + f'[[roots]]\nroot = "manufacturer"\nfile = "own.crt"\nfingerprint = "{FINGERPRINT}"\n'
        + '[[accept]]\ncheck = "C7"\nreason = "the renewed twin was compared"\n'
        + '[registrations]\nfolder = "/media/stick"\n'
        + '[[roots]]\nroot = "aws"\nfile = "/roots/aws.crt"\n'
    )
    own, known = parsed.roots
    assert (own.root, own.file) == (RootOwner.MANUFACTURER, Path("/plans/own.crt"))
    assert (known.root, known.file) == (RootOwner.AWS, Path("/roots/aws.crt"))
    assert known.fingerprint is None  # a built-in root needs no fingerprint
    assert own.fingerprint.hex() == FINGERPRINT.replace(" ", "")
    assert parsed.accepted == {"C7": "the renewed twin was compared"}
    assert parsed.registrations == Path("/media/stick")


def example_of(page: str) -> SetupPlan:
    text = (ROOT / "resources" / "help" / page).read_text("utf-8")
    (example,) = re.findall(r"^    version = 1\n(?:(?:    .*)?\n)+", text, re.MULTILINE)
    example = re.sub(r"^    ", "", example, flags=re.MULTILINE)
    return plan(example.replace('"..."', f'"{FINGERPRINT}"'))


@pytest.mark.parametrize("language", ["", ".de"])
def test_example_plans_in_guides_parse_in_both_languages(language):
    guide = example_of(f"setup{language}.md")
    assert guide.target.plane == AwsChoice("eu-central-1", "cluster-abc234", "ceremony")
    assert guide.cluster_config.admin_quorum == 2
    assert len(guide.cluster_config.admins) >= 2 + 2  # two spare approvers
    key = guide.cluster_config.key
    assert 1 + len(key.share_with) >= max(key.manage, key.use) + 2
    assert key.use
    rehearsal = example_of(f"cluster{language}.md")
    assert rehearsal.target.is_rehearsal
    assert rehearsal.signers == {"user1": "user1", "user2": "user2"}


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("version = 1\n", "", "version: it is missing"),
        ("version = 1", "version = 2", "version: it must be a whole number from 1 to 1"),
        ('plane = "embedded"', 'plane = "moon"', "cluster.plane: it must be one of these"),
        ("embedded:bare.cluster", "bare.cluster",
         "cluster.connect: a connection must start with"),
        ("embedded:bare.cluster", "local:", (
"cluster.connect: the embedded control plane and an embedded"
" connection"
)),
        (EMBEDDED, AWS, (
"users[2].key: keys for automatic signing are only allowed in a"
" rehearsal"
)),
        (EMBEDDED, AWS + '\npapers = "x"', "cluster.papers: this key is unknown"),
        (EMBEDDED, AWS.replace("eu-central-1", "Europe"), "region: this is not a region"),
        (EMBEDDED, AWS.replace("cluster-abc234", "abc"), "id: this is not a cluster ID"),
        (EMBEDDED, BY_HAND.replace('papers = "papers"', ""), "cluster.papers: it is missing"),
        ('name = "User1"', 'name = "no good"', "users[1].name: a user name must be 1 to 31"),
        ('"user2"\nrole', '"USER1"\nrole', "users[2].name: this user is listed twice"),
        ('key = "second"', 'kex = "second"', "users[2].kex: this key is unknown"),
        ('"crypto-user"\n[[', '"officer"\n[[', "users[1].role: it must be one of these"),
        ('declined = "one', 'admins = 2\ndeclined = "one', (
"quorum.declined: it cannot be combined"
" with"
)),
        ("manage = 2", "manage = 9", "key.manage: it must be a whole number from 0 to 8"),
        ('["user2"]', '["user3"]', "user3 own or share the key"),
        ('name = "issuing"', 'password = "tell"', "authority.name: it is missing"),
        ("[quorum]", f'pin = "{WHAT}"\n[quorum]', "pin: a plan must not contain secrets"),
        ("one admin only", "x" * 501, "quorum.declined: it is longer than 500"),
        ("[[users]]\nname = \"User1\"", "[users]\nname = \"User1\"", "users"),
    ],
)  # fmt: skip
def test_plan_error_names_the_toml_key(old: str, new: str, message: str):
    assert message in refused_plan(changed(old, new))


@pytest.mark.parametrize(
    ("more", "message"),
    [
        ("[extra]\n", "setup.toml: extra: this key is unknown"),
        ('[host]\nprefix = ["sudo"]\n', "host: an embedded cluster has no host"),
        (
            '[host]\nskip = true\naddress = "10.0.0.7"\n',
            "host.skip: it cannot be combined with prefix",
        ),
        ('[[accept]]\ncheck = "T1"\nreason = "so"\n', "accept[1].check: it must be a check ID"),
        ('[[accept]]\ncheck = "C1"\n', "accept[1].reason: it is missing"),
        (
            '[[accept]]\ncheck = "C1"\nreason = "a"\n' * 2,
            "accept[2].check: this check is listed twice",
        ),
        ('[[roots]]\nroot = "aws"\nfile = "a"\nfingerprint = "9c69"\n', "not a SHA-256"),
        ("[passwords]\n", "passwords: a plan must not contain secrets"),
    ],
)
def test_error_in_an_optional_section_names_the_toml_key(more: str, message: str):
    assert message in refused_plan(LEAST + more)


@pytest.mark.parametrize(
    "connection", ["ssh:-oProxyCommand=x bastion", "ssh:a b", "ssh:-Jx bastion"]
)
def test_plan_rejects_ssh_options(connection):
    plan_of_others = f"version = 1\n[cluster]\n{BY_HAND.replace('ssh:a@b', connection)}\n"
    assert "cluster.connect: enter a single ssh destination" in refused_plan(plan_of_others)


@pytest.mark.long
@given(st.integers(0, len(LEAST) - 2))
def test_truncated_plan_is_refused(at: int):
    with pytest.raises(RefusedError):
        plan(LEAST[:at])


# --- Secrets ---


def refused_secrets(text: str) -> str:
    with pytest.raises(RefusedError) as error:
        parse_secrets(text.encode())
    assert error.value.__cause__ is None
    return str(error.value)


def test_secrets_are_parsed_verbatim_and_may_be_empty():
    secrets = parse_secrets(b'[passwords]\nadmin = "one"\n[passphrases]\n"my key" = "two"\n')
    assert secrets.passwords == {"admin": Secret("one")}
    assert secrets.passphrases == {"my key": Secret("two")}
    assert "one" not in repr(secrets)
    assert parse_secrets(b"") == parse_secrets(b"[passwords]\n") == PlanSecrets()
    text = "[passwords]\r\nadmin\u00a0= '\u201ca\u00a0b\u201d \\n\ufeff'\r\n"
    secrets = parse_secrets(text.encode("utf-16"))  # any Unicode encoding is accepted
    assert secrets.passwords["admin"].reveal().decode() == "\u201ca\u00a0b\u201d \\n\ufeff"


@pytest.mark.parametrize(
    "text",
    [
        '[passwords]\nadmin = "geheim',
        '[passwords]\nadmin = "geheim"\nadmin = "geheim"',
        '[passwords]\nadmin = ["geheim"]',
        '[passwords]\nadmin = "geheim\\n"',
        "[passwords]\ngeheim",
        'geheim = "geheim"\n[passwords]\n',
        '[passwords]\nadmin = ""',
        'passwords = "geheim"',
        '[[passwords]]\nadmin = "geheim"',
        '[passwords.admin]\ndeep = "geheim"',
        "#" * (MAX_BYTES + 1),
        f'[passwords]\nadmin = "{"geheim" * MAX_TEXT}"',
    ],
)
def test_invalid_secrets_error_does_not_contain_secret(text: str):
    assert '"geheim' not in refused_secrets(text)


@given(st.text("abcdefghijklmnopqrstuvwxyz", min_size=12, max_size=20), st.integers(0, 40))
def test_truncated_secrets_error_does_not_contain_secret(secret: str, at: int):
    text = f'[passwords]\nadmin = "{secret}"\n'[: 21 + at] + "]"
    assert secret not in refused_secrets(text)
