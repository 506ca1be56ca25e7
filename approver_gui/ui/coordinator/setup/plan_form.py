# SPDX-License-Identifier: Apache-2.0
"""The Where, People and Signing key cards, which edit a draft plan."""

import shlex
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from operator import attrgetter
from pathlib import Path
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.flows.setup.config import FIRST_ADMIN
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.flow import Root
from approver_gui.flows.setup.plan import DEFAULT_HSMS, MOST_HSMS, MOST_YEARS, HostConfig
from approver_gui.flows.setup.plan_draft import (
    ONE_ADMIN_REASON,
    PROPOSALS,
    AuthoritySource,
    PlanDraft,
    Where,
    quorum_choices,
)
from approver_gui.flows.setup.plan_review import Topic, locked_topics, name_problem
from approver_gui.hsm.types import Role
from approver_gui.keys.algorithms import ClusterMode, KeyKind
from approver_gui.ui.blocks import Disclosure, Rule
from approver_gui.ui.coordinator.operation_forms import cosigner_advice
from approver_gui.ui.coordinator.setup.plan_fields import (
    ChoiceField,
    FieldCell,
    NameChips,
    disclosure_row,
    field_row,
    path_cell,
    section,
)
from approver_gui.ui.dialogs import ask_file, ask_folder, ask_new_file
from approver_gui.ui.fields import CheckBox, CheckList
from approver_gui.ui.layouts import FlowLayout, TurningRow, hbox, vbox, widget_of
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import (
    Icon,
    Label,
    OneLineLabel,
    W,
    button,
    set_property,
    with_accessible_name,
)

Getter = Callable[[PlanDraft], Any]
Setter = Callable[[PlanDraft, Any], PlanDraft]
_REGIONS = (
    "ap-northeast-1 ap-south-1 ap-southeast-1 ap-southeast-2 ca-central-1 eu-central-1"
    " eu-north-1 eu-west-1 eu-west-2 us-east-1 us-east-2 us-west-2"
)
"""Suggestions for the region. Any other region can be typed."""
_IMPORT, _MANAGE = object(), object()  # entries of the CA list that open a dialog


class PlanForm(QWidget):
    """The fields of a draft. Each edit emits a new draft, which the page then shows."""

    edited = Signal(object)
    settled = Signal()  # a choice was made, or a text field was left
    authorities_asked = Signal(bool)  # True to import a CA

    def __init__(self, draft: PlanDraft) -> None:
        super().__init__()
        self._draft, self._is_rendering = draft, False
        self._done: Facts | None = None
        self._renderers: list[Callable[[PlanDraft], object]] = []
        self._locks: list[tuple[QWidget, Topic]] = []
        self.marks: dict[Topic, Icon] = {}
        self.chips: dict[Role, NameChips] = {}
        self.column = vbox(self, self._where(), self._people(), self._key(), None, spacing=12)

    def show_draft(self, draft: PlanDraft, done: Facts | None) -> None:
        """Show a draft, and lock the fields for whatever ``done`` shows to be complete."""
        self._draft, self._done, self._is_rendering = draft, done, True
        for render in self._renderers:
            render(draft)
        locked = locked_topics(done)
        for widget, topic in self._locks:
            widget.setEnabled(topic not in locked)
        for row in self.findChildren(TurningRow):
            row.fit()
        self._is_rendering = False

    # --- Binding widgets to the draft ---

    def _edit(self, put: Setter, value: object) -> None:
        if not self._is_rendering:
            self.edited.emit(put(self._draft, value))
            self.settled.emit()

    def _text(self, get: str | Getter, hint: str = "", put: Setter | None = None) -> QLineEdit:
        return self._bind_text(QLineEdit(placeholderText=hint), *_access(get, put))

    def _bind_text(self, field: QLineEdit, get: Getter, put: Setter) -> QLineEdit:
        shown = ""  # the draft's form of the text, which must not replace what is being typed

        def edit(text: str) -> None:
            nonlocal shown
            if not self._is_rendering:
                draft = put(self._draft, text.strip())
                shown = get(draft)
                self.edited.emit(draft)

        def render(draft: PlanDraft) -> None:
            nonlocal shown
            if get(draft) != shown:
                shown = get(draft)
                field.setText(shown)

        field.textChanged.connect(edit)
        field.editingFinished.connect(self.settled)
        self._renderers.append(render)
        return field

    def _suggesting(self, name: str, hint: str) -> ChoiceField:
        field, line = ChoiceField(), QLineEdit(placeholderText=hint)
        field.setLineEdit(self._bind_text(line, *_access(name, None)))
        field.setInsertPolicy(ChoiceField.InsertPolicy.NoInsert)
        field.activated.connect(lambda _at: self.settled.emit())
        return field

    def suggest(self, field: ChoiceField, names: Sequence[str]) -> None:
        """Replace the list of an editable field without changing its text."""
        if list(names) != [field.itemText(at) for at in range(field.count())]:
            text, self._is_rendering = field.currentText(), True
            field.clear()
            field.addItems(names)
            field.setCurrentIndex(field.findText(text))
            field.setEditText(text)
            self._is_rendering = False

    def _choice(
        self,
        get: str | Getter,
        choices: Callable[[PlanDraft], Mapping[Any, str]],
        put: Setter | None = None,
    ) -> ChoiceField:
        field, (read, write) = ChoiceField(), _access(get, put)
        field.currentIndexChanged.connect(lambda _at: self._edit(write, field.value()))
        self._renderers.append(lambda draft: field.show_choices(choices(draft), read(draft)))
        return field

    def _flag(self, text: str, get: str | Getter, put: Setter | None = None) -> CheckBox:
        box, (read, write) = CheckBox(text), _access(get, put)
        box.toggled.connect(partial(self._edit, write))
        self._renderers.append(lambda draft: box.setChecked(read(draft)))
        return box

    def _summary(self, text: Callable[[PlanDraft], str]) -> Label:
        label = OneLineLabel()
        set_property(label, "role", "small")
        self._renderers.append(lambda draft: label.show_text(text(draft)))
        return label

    def _shown_if(self, applies: Getter, widget: W) -> W:
        self._renderers.append(lambda draft: widget.setVisible(bool(applies(draft))))
        return widget

    def _lock(self, topic: Topic, widget: W) -> W:
        self._locks.append((widget, topic))
        return widget

    # --- Cards ---

    def _where(self) -> QWidget:
        fixed = partial(self._lock, Topic.WHERE)
        titles = {
            Where.REHEARSAL: tr("Rehearsal"),
            Where.NEW_AWS: tr("New AWS cluster"),
            Where.EXISTING: tr("Existing cluster"),
            Where.WITHOUT_AWS: tr("Without AWS access"),
        }
        chips = (fixed(self._place(where, title)) for where, title in titles.items())
        places = widget_of(FlowLayout(*chips, spacing=6))
        region = self._suggesting("region", "eu-central-1")
        self.suggest(region, _REGIONS.split())
        self.cluster_id = self._suggesting("cluster_id", "cluster-abc234")
        authority = self._choice(_authority_of, _authority_choices, self._with_authority)
        first = field_row(
            self._shown_if(_is_real, fixed(FieldCell(tr("Region"), region))),
            self._shown_if(_needs_id, fixed(FieldCell(tr("Cluster ID"), self.cluster_id))),
            self._lock(Topic.KEY, FieldCell(tr("HSMs"), self._choice("hsms", _hsm_choices))),
            self._lock(Topic.AUTHORITY, FieldCell(tr("Issuing CA (permanent)"), authority)),
        )
        for at, stretch in enumerate((5, 6, 5, 9)):
            first.line.setStretch(at, stretch)
        file = self._text("existing_file", tr("Leave empty for a cluster in AWS"))
        existing = fixed(path_cell(tr("Embedded cluster file"), file, ask_file))
        self._shown_if(lambda draft: draft.where is Where.EXISTING and not self._done, existing)
        self.host_settings = Disclosure(tr("AWS and host settings"), self._host_fields())
        ca_settings = Disclosure(tr("CA settings"), self._authority_fields())
        self._renderers.append(self._name_host_settings)
        more = disclosure_row(self._summary(_host_summary), self.host_settings, ca_settings)
        return section(tr("Where"), (places,), first, existing, more)

    def _place(self, where: Where, title: str) -> QWidget:
        chip = button(title, lambda: self._edit(_setter("where"), where), role="chip")
        chip.setCheckable(True)
        self._renderers.append(lambda draft: chip.setChecked(draft.where is where))
        return chip

    def _name_host_settings(self, draft: PlanDraft) -> None:
        title = tr("Rehearsal settings") if draft.is_rehearsal else tr("AWS and host settings")
        self.host_settings.link.setText(title)

    def _with_authority(self, draft: PlanDraft, choice: object) -> PlanDraft:
        if isinstance(choice, AuthoritySource):
            return replace(draft, authority=choice)
        if isinstance(choice, str):
            return draft.with_existing_authority(choice)
        self.authorities_asked.emit(choice is _IMPORT)
        return draft

    def _host_fields(self) -> QWidget:
        fixed, only = partial(self._lock, Topic.WHERE), self._shown_if
        profile = FieldCell(tr("AWS profile"), self._text("profile", tr("Default")))
        hint = "subnet-0a1b2c3d, subnet-4e5f6a7b"
        subnets = fixed(FieldCell(tr("Subnets"), self._text("subnets", hint)))
        modes = self._choice("mode", lambda _draft: {mode: mode.value for mode in ClusterMode})
        automatic = tr("In Approver GUI's data folder")
        file = path_cell(
            tr("Cluster file"), self._text("cluster_file", automatic), _ask_cluster
        )
        cluster = field_row(
            only(lambda draft: _is_real(draft) and not _is_manual(draft), profile),
            only(lambda draft: draft.where is Where.NEW_AWS, subnets),
            only(lambda draft: draft.where is Where.REHEARSAL, fixed(file)),
            only(_is_new, fixed(FieldCell(tr("Mode (permanent)"), modes))),
        )
        for at in (1, 2):
            cluster.line.setStretch(at, 2)
        only(lambda draft: not all(cell.isHidden() for cell in cluster.panels), cluster)
        places = {False: tr("On this computer"), True: tr("On another host, over SSH")}
        destination = self._text("destination", "custodian@bastion")
        connection = field_row(
            FieldCell(tr("cloudhsm-cli location"), self._choice("uses_ssh", lambda _: places)),
            only(attrgetter("uses_ssh"), FieldCell(tr("SSH destination"), destination)),
            FieldCell(tr("Path to cloudhsm-cli"), self._text("tool")),
            narrowest=190,
        )
        installing = self._choice(_host_access, _host_choices, _with_host_access)
        address = self._text(attrgetter("host.address"), tr("Optional"), _with_address)
        configured = self._text("tool_cluster", tr("Only if it has several"))
        host = field_row(
            FieldCell(tr("Configure the host"), installing),
            only(lambda draft: not draft.host.skip, FieldCell(tr("HSM address"), address)),
            FieldCell(tr("Cluster ID for cloudhsm-cli"), configured),
            narrowest=190,
        )
        roots = field_row(
            self._root_cell(tr("AWS's root certificate"), Root.AWS),
            self._root_cell(tr("The manufacturer's root certificate"), Root.MANUFACTURER),
            narrowest=240,
        )
        real = widget_of(vbox(None, connection, host, self._lock(Topic.AUTHORITY, roots)))
        certificates = self._text("certificate_folder", automatic)
        tokens = self._text("registrations", tr("Chosen during the set-up"))
        folders = field_row(
            only(_is_manual, path_cell(tr("Folder for AWS's files"), certificates, ask_folder)),
            path_cell(tr("Folder or drive for tokens"), tokens, ask_folder),
            narrowest=240,
        )
        return widget_of(vbox(None, cluster, only(_is_real, real), folders))

    def _root_cell(self, caption: str, root: Root) -> QWidget:
        field = self._text(
            lambda draft: str(draft.root_file(root) or ""),
            put=lambda draft, text: draft.with_root_file(root, Path(text) if text else None),
        )
        return path_cell(caption, field, ask_file)

    def _authority_fields(self) -> QWidget:
        years = self._choice("years", lambda _: {n: str(n) for n in range(1, MOST_YEARS + 1)})
        country = self._text("country", "DE", lambda d, text: replace(d, country=text.upper()))
        subject = field_row(
            FieldCell(tr("Common Name (CN)"), self._text("common_name")),
            FieldCell(tr("Organisation (optional)"), self._text("organisation")),
            FieldCell(tr("Country (optional)"), country),
        )
        name = FieldCell(tr("Local name"), self._text("authority_name"))
        keyring = self._flag(tr("Also protect the key with the keyring"), "needs_keyring")
        new = vbox(None, subject, field_row(name, FieldCell(tr("Validity (years)"), years)))
        new.addWidget(keyring)
        later = tr("Chosen during the set-up")
        files = field_row(
            path_cell(tr("Issuing certificate"), self._text("issuer_file", later), ask_file),
            path_cell(tr("Cluster certificate"), self._text("signed_file", later), ask_file),
            narrowest=240,
        )
        parts = {AuthoritySource.CREATE: widget_of(new), AuthoritySource.ELSEWHERE: files}
        for source, part in parts.items():
            self._shown_if(partial(_has_source, source), self._lock(Topic.AUTHORITY, part))
        manage = button(tr("Issuing CAs..."), lambda: self.authorities_asked.emit(False))
        return widget_of(vbox(None, Rule(), *parts.values(), hbox(manage, None)))

    def _people(self) -> QWidget:
        admins = self._role(
            Role.ADMIN,
            (tr("Admins"), tr("manage users"), tr("Add an admin")),
            tr("Approvals to change users"),
            self._quorum("admin_quorum", "admins", PlanDraft.with_admin_quorum),
        )
        users = self._role(
            Role.CRYPTO_USER,
            (tr("Crypto users"), tr("approve signatures"), tr("Add a crypto user")),
            tr("Approvals to sign"),
            self._quorum("use", "approvers", PlanDraft.with_approvals),
        )
        columns = TurningRow(admins, users, narrowest=250)
        columns.line.setSpacing(20)
        caption = self._summary(lambda _draft: tr("Reason for no admin quorum"))
        reason = with_accessible_name(
            self._text(_reason, put=_setter("reason")), tr("Reason for no admin quorum")
        )
        line = self._lock(Topic.ADMINS, widget_of(hbox(caption, reason, spacing=12, grows=1)))
        self._shown_if(lambda draft: not draft.admin_quorum, line)
        note = self._summary(lambda _draft: tr("Each person will type their own password."))
        return section(tr("People"), (note,), columns, line)

    def _quorum(self, name: str, people: str, put: Setter | None = None) -> ChoiceField:
        def choices(draft: PlanDraft) -> dict[int, str]:
            able = len(getattr(draft, people))
            text = tr("{needed} of {able}") if able else "{needed}"
            values = sorted({*quorum_choices(able), getattr(draft, name)})
            return {n: text.format(needed=n, able=able) if n else tr("None") for n in values}

        return self._choice(name, choices, put)

    def _role(
        self, role: Role, texts: tuple[str, str, str], caption: str, quorum: ChoiceField
    ) -> QWidget:
        topic = Topic.ADMINS if role is Role.ADMIN else Topic.USERS
        chips = NameChips(texts[2], lambda name: translate(name_problem(self._draft, name)))
        chips.added.connect(partial(self._edit, lambda d, name: d.with_person(name, role)))
        chips.removed.connect(partial(self._edit, lambda d, name: d.without_person(name, role)))

        def render(draft: PlanDraft) -> None:
            names = draft.admins if role is Role.ADMIN else draft.crypto_users
            done = self._done
            fixed = {user.username for user in draft.people if done and done.user(user)}
            if role is Role.ADMIN:
                fixed.add(FIRST_ADMIN)
            chips.show_names(names, names if topic in locked_topics(done) else fixed)

        self._renderers.append(render)
        self.chips[role], self.marks[topic] = chips, Icon("doubt", size=18)
        self._lock(topic, chips.add)
        label = Label(caption, wrap=True)
        label.setBuddy(self._lock(topic, with_accessible_name(quorum, caption)))
        title = FlowLayout(Label(texts[0], role="strong"), Label(texts[1], role="small"))
        line = hbox(label, quorum, self.marks[topic], grows=0)
        return widget_of(vbox(None, title, chips, None, line, spacing=6))

    def _key(self) -> QWidget:
        fixed = partial(self._lock, Topic.KEY)
        purposes = {purpose: translate(item.title) for purpose, item in PROPOSALS.items()}
        purpose = self._choice("purpose", lambda _draft: purposes, PlanDraft.with_purpose)
        owner = self._choice("owner", lambda draft: {name: name for name in draft.crypto_users})
        first = field_row(
            FieldCell(tr("Purpose"), purpose),
            FieldCell(tr("Label"), self._text("label")),
            FieldCell(tr("Owner (requests signatures)"), owner),
            narrowest=170,
        )
        kind = self._choice("kind", lambda d: {k: _kind_name(k) for k in (*d.kinds(), d.kind)})
        manage = FieldCell(
            tr("Approvals to manage the key"), self._quorum("manage", "approvers")
        )
        self.shares = CheckList(tr("Shared with"))
        self.shares.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.shares.list.setTextElideMode(Qt.TextElideMode.ElideMiddle)
        self.shares.changed.connect(lambda: self._edit(_with_shares, self.shares.ticked()))
        self._renderers.append(self._show_shares)
        shares = FieldCell(tr("Shared with"), self.shares)
        rules = vbox(
            None,
            self._flag(
                tr("Require signed sheets for the new key (recommended)"), "requires_sheet"
            ),
            self._flag(
                tr("Block execution after a rejection unless a reason is given (recommended)"),
                "rejection_blocks",
            ),
        )
        settings = vbox(
            None,
            fixed(field_row(FieldCell(tr("Type"), kind), manage, narrowest=190)),
            self._shown_if(lambda draft: len(draft.crypto_users) > 1, fixed(shares)),
            fixed(self._flag(tr("Protect from deletion"), _is_protected, _with_protection)),
            self._shown_if(attrgetter("use"), fixed(widget_of(rules))),
            self._flag(tr("Finish with a test signature"), "rehearse"),
        )
        wallet = Label(cosigner_advice(), role="small", wrap=True)
        self._shown_if(lambda draft: draft.kind is KeyKind.K256, wallet)
        more = disclosure_row(
            self._summary(_key_summary), Disclosure(tr("Key settings"), settings)
        )
        return section(tr("Signing key"), (), fixed(first), wallet, more)

    def _show_shares(self, draft: PlanDraft) -> None:
        others = tuple(dict.fromkeys(n for n in draft.crypto_users if n != draft.owner))
        self.shares.offer(others)
        for name in others:
            self.shares.tick(name, on=name in draft.share_with)


# --- Reading and changing a draft's values ---


def _setter(name: str) -> Setter:
    return lambda draft, value: replace(draft, **{name: value})


def _access(get: str | Getter, put: Setter | None) -> tuple[Getter, Setter]:
    """Return a getter and a setter. ``get`` may be the name of a field of the draft."""
    return attrgetter(get) if isinstance(get, str) else get, put or _setter(str(get))


def _is_real(draft: PlanDraft) -> bool:
    return not draft.is_rehearsal


def _is_new(draft: PlanDraft) -> bool:
    return draft.where in (Where.REHEARSAL, Where.NEW_AWS)


def _is_manual(draft: PlanDraft) -> bool:
    return draft.where is Where.WITHOUT_AWS


def _needs_id(draft: PlanDraft) -> bool:
    return _is_real(draft) and not _is_new(draft)


def _ask_cluster(parent: QWidget, title: str) -> Path | None:
    return ask_new_file(parent, title, "rehearsal.cluster")


def _hsm_choices(draft: PlanDraft) -> dict[int, str]:
    counts = sorted({*range(DEFAULT_HSMS, MOST_HSMS + 1), draft.hsms})
    least = tr("{count} (minimum)").format(count=DEFAULT_HSMS)
    return {count: str(count) for count in counts} | {DEFAULT_HSMS: least}


def _has_source(source: AuthoritySource, draft: PlanDraft) -> bool:
    return draft.authority is source


def _authority_of(draft: PlanDraft) -> object:
    is_existing = draft.authority is AuthoritySource.EXISTING
    return draft.existing_authority if is_existing else draft.authority


def _authority_choices(draft: PlanDraft) -> dict[object, str]:
    create = tr("Create one for {organisation}") if draft.organisation else tr("Create one")
    names = (*(ca_info.name for ca_info in draft.authorities), draft.existing_authority)
    return {
        AuthoritySource.CREATE: create.format(organisation=draft.organisation),
        **{name: tr("Use {name}").format(name=name) for name in names if name},
        AuthoritySource.ELSEWHERE: tr("Its key is on another computer"),
        _IMPORT: tr("Import CA..."),
        _MANAGE: tr("Issuing CAs..."),
    }


def _host_access(draft: PlanDraft) -> tuple[str, ...] | None:
    """Return the command prefix on the host, or None if the set-up leaves the host as it is."""
    return None if draft.host.skip else draft.host.prefix


def _host_choices(draft: PlanDraft) -> dict[object, str]:
    prefixes = filter(None, (("sudo", "-n"), draft.host.prefix))
    return {
        (): tr("As the current user"),
        **{words: tr("With {command}").format(command=shlex.join(words)) for words in prefixes},
        None: tr("No, I will do it myself"),
    }


def _with_host_access(draft: PlanDraft, prefix: tuple[str, ...] | None) -> PlanDraft:
    return replace(draft, host=HostConfig(prefix is None, prefix or (), draft.host.address))


def _with_address(draft: PlanDraft, address: str) -> PlanDraft:
    return replace(draft, host=replace(draft.host, address=address))


def _reason(draft: PlanDraft) -> str:
    is_proposed = draft.reason == ONE_ADMIN_REASON
    return tr("The cluster has only one admin") if is_proposed else draft.reason


def _with_shares(draft: PlanDraft, names: tuple[str, ...]) -> PlanDraft:
    return replace(draft, key_users=(draft.owner, *names))


def _is_protected(draft: PlanDraft) -> bool:
    return not draft.destroyable


def _with_protection(draft: PlanDraft, is_protected: bool) -> PlanDraft:
    return replace(draft, destroyable=not is_protected)


def _host_summary(draft: PlanDraft) -> str:
    if draft.is_rehearsal:
        return tr("Embedded cluster, not a real HSM")
    parts = []
    if _is_new(draft):
        count = len(draft.subnet_ids)
        subnets = tr("1 subnet") if count == 1 else tr("{count} subnets").format(count=count)
        parts = [tr("{mode} mode").format(mode=draft.mode.value), subnets]
    place = tr("cloudhsm-cli over SSH") if draft.uses_ssh else tr("local cloudhsm-cli")
    return " \u00b7 ".join((*parts, place))


def _kind_name(kind: KeyKind) -> str:
    return f"{kind.key_type.upper()} {kind.told}"


def _key_summary(draft: PlanDraft) -> str:
    parts = [_kind_name(draft.kind)]
    parts.append(tr("can be deleted") if draft.destroyable else tr("protected from deletion"))
    if draft.use and draft.requires_sheet:
        parts.append(tr("signed sheets required"))
    return " \u00b7 ".join(parts)
