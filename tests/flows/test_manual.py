# SPDX-License-Identifier: Apache-2.0
"""Tests for the manual's sections, links, check IDs and search."""

import re
from pathlib import Path

import pytest

import approver_gui
from approver_gui.flows.manual import (
    GUIDE_GROUPS,
    HelpLocation,
    Manual,
    match_spans,
    parse_guide,
    picture_path,
)
from approver_gui.translations import resources

GUIDE = """# Title
Introduction.
## Approver's `list`
```sh
## not a heading
| T9 | not a check |
```
### Detail
| Q1 | a check |
## T1: Digest
### Detail
"""


@pytest.fixture(params=["en", "de"])
def manual(request) -> Manual:
    return Manual(request.param)


def test_guide_is_split_at_second_level_headings_outside_code():
    guide = parse_guide("page", GUIDE)
    assert [s.title for s in guide.sections] == ["Title", "Approver's list", "T1: Digest"]
    assert [slug for slug, _location in guide.headings] == [
        *("title", "approvers-list", "detail", "t1-digest", "detail-1")
    ]
    assert dict(guide.headings)["detail-1"] == HelpLocation("page", 2, "Detail")
    assert dict(guide.checks) == {
        "Q1": HelpLocation("page", 1, "Q1"),
        "T1": HelpLocation("page", 2),
    }


def test_contents_list_every_guide_once():
    files = {path.name.partition(".")[0] for path in (resources() / "help").glob("*.md")}
    assert sorted(name for _title, names in GUIDE_GROUPS for name in names) == sorted(files)


def test_every_check_id_in_the_source_leads_to_its_own_text(manual):
    sources = (path.read_text() for path in Path(approver_gui.__file__).parent.rglob("*.py"))
    check_ids = {c for text in sources for c in re.findall(r'"([TSXVKPMCQJE][1-9]\d?)"', text)}
    assert {"T1", "S10", "M19", "C4", "Q4", "J1", "P1", "E1", "E6"} <= check_ids
    assert [check_id for check_id in sorted(check_ids) if not manual.locate(check_id)] == []
    for check_id in check_ids:
        location = manual.locate(check_id)
        title = location.anchor or manual.section(location).title
        assert title.partition(":")[0] == check_id


def test_every_link_between_guides_is_followed(manual):
    broken = [
        (section.location.guide, link)
        for section in manual.sections
        for link in re.findall(r"\]\(([^)]+)\)", section.markdown + manual.outline(section))
        if not link.startswith(("https://", "pictures/"))
        and not manual.follow(link, section.location)
    ]
    assert broken == []


def test_english_topic_finds_the_german_section_by_position():
    english, german = Manual("en"), Manual("de")
    location = german.locate("checks#payment-rules")
    assert german.section(location).title.startswith("S10")
    assert location.anchor not in ("", english.locate("checks#payment-rules").anchor)


@pytest.mark.parametrize(
    "link", ["", "https://example.com/checks.md", "../checks.md", "x.md", "checks.md#missing"]
)
def test_link_outside_the_manual_has_no_target(manual, link):
    assert manual.follow(link, HelpLocation("checks")) is None


@pytest.mark.parametrize("source", ["../icons/app.svg", "pictures/en/missing.png", "checks.md"])
def test_only_included_pictures_have_a_path(source):
    assert picture_path(source) is None


@pytest.mark.long
def test_search_for_a_check_id_puts_its_definition_first(manual):
    for check_id in ("S10", "S1", "Q4", "M19"):
        assert manual.search(f" {check_id.lower()} ")[0].location == manual.locate(check_id)


def test_search_ranks_titles_first_and_accepts_partial_matches():
    manual = Manual("en")
    results = manual.search("REVOKE certificate")
    assert results[0].section.title == "Revoke a certificate"
    assert len(results) > 1
    for result in results[:2]:  # A later result may match only an index term.
        assert list(match_spans(result.section.title + result.excerpt, "revoke certificate"))
    assert manual.search("revoke zzzzqq certificate")[0].section == results[0].section


@pytest.mark.parametrize("query", ["", " (* ", "zzzzqq", "purple banana", "so xyzzy", "T99"])
def test_search_for_nonsense_finds_nothing(manual, query):
    assert manual.search(query) == []


@pytest.mark.long
@pytest.mark.parametrize("language", ["en", "de"])
def test_index_terms_find_their_sections(language):
    text = (resources() / "search" / f"{language}.txt").read_text("utf-8")
    manual, topics = Manual(language), re.findall(r"(?m)^\[(.+)\] (.+)", text)
    assert len(topics) == len(dict(topics)) > 10
    for topic, terms in topics:
        assert manual.locate(topic) in [it.location for it in manual.search(terms)[:3]], topic


@pytest.mark.parametrize(
    ("english", "german"),
    [
        ("approval_data", "approval_data"),
        ("what is approval data", "was sind Genehmigungsdaten"),
        ("token file format", "Format der Token-Datei"),
    ],
)
def test_search_finds_the_guide_to_token_files(english, german):
    for manual, query in ((Manual("en"), english), (Manual("de"), german)):
        assert manual.search(query)[0].location.guide == "tokens"


@pytest.mark.long
@pytest.mark.parametrize(
    "message",
    [
        "Quorum Failed",
        "Quorum approval is required for this operation",
        "No token signatures provided",
        "Too few quorum approvals: currently 1 approvals, but 2 approvals required",
        "Invalid username-signature pair for quorum authorization",
        "InvalidQuorumSignature",
        "Invalid quorum value provided.",
        "Key selection criteria matched 48 keys. Refine selection criteria",
        "the key must be available on at least 2 HSMs",
        "Failed to initialize hsm1 context",
        "HSM is disconnected",
    ],
)
def test_search_for_a_cluster_error_puts_a_section_that_quotes_it_first(manual, message):
    assert message[:24] in manual.search(message)[0].section.text


@pytest.mark.parametrize(
    ("query", "name", "places"),
    [
        ("invalid quorum signature", "InvalidQuorumSignature", 1),
        ("Error: Invalid Quorum Signature", "InvalidQuorumSignature", 1),
        ("INVALID_QUORUM_SIGNATURE", "InvalidQuorumSignature", 1),
        ("invalid-quorum-signature", "InvalidQuorumSignature", 1),
        ("invalidquorumsignature", "InvalidQuorumSignature", 1),
        ("HSM outcome unknown error", "HsmOutcomeUnknownError", 1),
        ("remove from CRL", "removeFromCRL", 1),
        ("xdg data home", "XDG_DATA_HOME", 1),
        ("new password fd", "--new-password-fd", 1),
        ("not after", "not_after", 3),
        ("approve hash", "approveHash", 3),
    ],
)
def test_search_finds_a_name_that_is_typed_as_words(manual, query, name, places):
    assert any(name in result.excerpt for result in manual.search(query)[:places])


def test_question_that_spells_a_short_name_still_finds_its_task_first():
    assert Manual("en").search("lost key")[0].location.guide == "recovery"


@pytest.mark.long
def test_search_for_a_command_or_option_puts_its_text_first(manual):
    sections = manual.guides["commands"].sections
    markdown = "\n".join(section.markdown for section in sections)
    for command in re.findall(r"(?m)^### (.+ .+)", markdown):
        assert manual.search(command)[0].location.anchor == command
    for option in ("--as", "--out", "--new-hsms", "--password-fd"):
        assert option in manual.search(option)[0].section.markdown


@pytest.mark.long
@pytest.mark.parametrize(
    ("english", "german", "topic"),
    [
        ("Forgot my passphrase", "Kennwort vergessen", "forgotten-passphrase-or-password"),
        ("locked out", "ich bin ausgesperrt", "forgotten-passphrase-or-password"),
        ("my notebook was stolen", "Laptopdiebstahl", "lost-or-stolen-laptop"),
        ("migrate to a new PC", "auf neuen Rechner uebertragen", "new-laptop"),
        ("coordinator's PC died", "Koordinatorrechner kaputt", "lost-coordinators-computer"),
        ("someone left the company", "Kollegin hat gekundigt", "someone-joins-or-leaves"),
        ("AWS swapped our HSM", "AWS hat unser HSM ausgetauscht", "replaced-hsms"),
        (
            "restore the cluster from an AWS backup",
            "Cluster aus AWS-Sicherung wiederherstellen",
            "restore-a-cluster-from-a-backup",
        ),
        (
            "signatures last quarter",
            "Signaturen letztes Quartal",
            "coordinator#answer-an-auditor",
        ),
        (
            "who approved this payment",
            "wer hat diese Zahlung genehmigt",
            "coordinator#answer-an-auditor",
        ),
        (
            "lost my recovery code",
            "Wiederherstellungscode verloren",
            "backups-and-recovery-codes",
        ),
        ("how do I make a backup", "wie mache ich ein Backup", "backups-and-recovery-codes"),
        ("hard drive died", "Festplatte kaputt", "lost-or-stolen-laptop"),
        ("approver is on holiday", "Genehmiger ist im Urlaub", "someone-joins-or-leaves"),
        ("change my passphrase", "meine Passphrase aendern", "change-your-passphrase"),
        ("import openssl key", "mit OpenSSL weitermachen", "openssl#import-your-key"),
        ("switch to German", "auf Englisch umstellen", "language-text-size-and-dark-mode"),
        ("button greyed out", "Knopf ist grau", "a-button-is-greyed-out"),
        ("2 of 3 to 3 of 5", "von 2 von 3 auf 3 von 5", "change-the-number-of-approvals"),
        ("how long is a token valid", "wie lange gilt ein Token", "a-token-has-expired"),
        ("does it work on a Mac", "geht das auf dem Mac", "supported-computers"),
    ],
)
def test_everyday_question_finds_its_task_first(english, german, topic):
    for manual, query in ((Manual("en"), english), (Manual("de"), german)):
        expected = next(
            filter(None, map(manual.locate, (f"tasks#{topic}", f"recovery#{topic}", topic)))
        )
        assert manual.search(query)[0].location == expected


@pytest.mark.long
@pytest.mark.parametrize(
    ("english", "german", "topic"),
    [
        ("decline a request", "wie lehne ich ab", "approver#reject-an-operation"),
        ("turn down a request", "nein sagen", "approver#reject-an-operation"),
        ("refuse to approve", "Genehmigung verweigern", "approver#reject-an-operation"),
        ("refuse approval", "Genehmigung ablehnen", "approver#reject-an-operation"),
        ("reject a token", "Token ablehnen", "approver#reject-an-operation"),
        ("how do I approve", "Token genehmigen", "approver#approve-the-token"),
        (
            "which user and role",
            "welcher Benutzer und welche Rolle",
            "openssl#sign-a-token",
        ),
        ("which username", "welchen Benutzernamen eingeben", "openssl#sign-a-token"),
        ("too few approvals", "Quorum Failed", "tokens#the-clusters-error-messages"),
        ("token table is full", "Cluster lehnt Token ab", "tokens#the-clusters-error-messages"),
    ],
)
def test_approvers_question_is_answered_in_the_first_three_results(english, german, topic):
    for manual, query in ((Manual("en"), english), (Manual("de"), german)):
        found = [result.section for result in manual.search(query)[:3]]
        assert manual.section(manual.locate(topic)) in found


@pytest.mark.parametrize(
    ("text", "query", "matches"),
    [
        ("Die Pr\u00fcfung", "PRUFUNG", ["Pr\u00fcfung"]),
        ("Belegpr\u00fcfung", "pru\u0308fung", ["pr\u00fcfung"]),
        ("Gr\u00f6\u00dfe", "grosse", ["Gr\u00f6\u00dfe"]),
        ("S1, S10 and XS1", "s1", ["S1"]),
        ("a CA is local", "ca", ["CA"]),
    ],
)
def test_matches_ignore_case_and_accents(text, query, matches):
    assert [text[start:end] for start, end in match_spans(text, query)] == matches


@pytest.mark.parametrize(
    ("language", "text", "query", "matches"),
    [
        ("en", "The key was forgotten", "the forgot", ["forgot"]),
        ("en", "Stop copying files", "stopped copies", ["Stop", "copying"]),
        ("de", "Der Schl\u00fcssel", "der Schluessel", ["Schl\u00fcssel"]),
        ("de", "Sie \u00e4ndern den Rechner", "PC geaendert", ["\u00e4ndern", "Rechner"]),
    ],
)
def test_matches_include_word_forms_and_synonyms_but_no_fillers(language, text, query, matches):
    assert [text[start:end] for start, end in match_spans(text, query, language)] == matches
