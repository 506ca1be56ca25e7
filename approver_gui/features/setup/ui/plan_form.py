# SPDX-License-Identifier: Apache-2.0
"""The Where, People and HSM key cards, which edit a draft plan."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from operator import attrgetter

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.features.setup.flow import RootOwner
from approver_gui.features.setup.planning import choices
from approver_gui.features.setup.planning.choices import (
    DraftChoice,
    DraftGetter,
    DraftSetter,
    setter,
)
from approver_gui.features.setup.planning.draft import (
    ONE_ADMIN_REASON,
    AuthoritySource,
    ClusterLocation,
    PlanDraft,
)
from approver_gui.features.setup.planning.review import Topic, name_problem
from approver_gui.features.setup.planning.state import PlanState
from approver_gui.features.setup.ui import plan_fields as fields
from approver_gui.features.setup.ui.plan_fields import (
    ChoiceField,
    FieldCell,
    field_row,
    path_cell,
)
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.flows.cluster.coordinators import BOTH_COUNT
from approver_gui.hsm.types import Role
from approver_gui.keys.algorithms import KeyKind
from approver_gui.system import typed_path
from approver_gui.text import Sentence
from approver_gui.ui.controls.blocks import Disclosure, Rule
from approver_gui.ui.controls.dialogs import ask_file, ask_folder, ask_new_file
from approver_gui.ui.controls.fields import CheckList
from approver_gui.ui.controls.layouts import FlowLayout, ResponsiveRow, hbox, vbox, widget_of
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    CheckBox,
    Icon,
    Label,
    OneLineLabel,
    button,
    with_accessible_name,
)
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import cosigner_advice

_IMPORT, _MANAGE = object(), object()  # entries of the CA list that open a dialog


class PlanForm(QWidget):
    """The fields of a draft. Each edit emits a new draft, which the page then shows."""

    edited = Signal(object)
    settled = Signal()  # a choice was made, or a text field was left
    authorities_asked = Signal(bool)  # True to import a CA

    def __init__(self, state: PlanState) -> None:
        super().__init__()
        self._state = state
        self._is_rendering = False
        self._renderers: list[Callable[[PlanDraft], object]] = []
        self.chips: dict[Role, fields.NameChips] = {}
        self.column = vbox(self, self._where(), self._people(), self._key(), None, spacing=12)

    def show_state(self, state: PlanState) -> None:
        self._state = state
        self._is_rendering = True
        for render in self._renderers:
            render(state.draft)
        for row in self.findChildren(ResponsiveRow):
            row.fit()
        self._is_rendering = False

    # --- Binding widgets to the draft ---

    def _edit(self, put: DraftSetter, value: object) -> None:
        if not self._is_rendering:
            self.edited.emit(put(self._state.draft, value))
            self.settled.emit()

    def _text(
        self,
        name: str,
        hint: str = "",
        get: DraftGetter | None = None,
        put: DraftSetter | None = None,
    ) -> QLineEdit:
        field, read = QLineEdit(placeholderText=hint), get or attrgetter(name)
        shown = ""  # the draft's form of the text, which must not replace what is being typed

        def edit(text: str) -> None:
            nonlocal shown
            if not self._is_rendering:
                draft = (put or setter(name))(self._state.draft, text.strip())
                shown = read(draft)
                self.edited.emit(draft)

        def render(draft: PlanDraft) -> None:
            nonlocal shown
            if read(draft) != shown:
                shown = read(draft)
                field.setText(shown)

        field.textChanged.connect(edit)
        field.editingFinished.connect(self.settled)
        self._renderers.append(render)
        return field

    def _suggesting(self, name: str, hint: str) -> ChoiceField:
        field = ChoiceField()
        field.setLineEdit(self._text(name, hint))
        field.activated.connect(lambda _at: self.settled.emit())
        return field

    def _choice(self, choice: DraftChoice) -> ChoiceField:
        field = ChoiceField()
        field.currentIndexChanged.connect(lambda _at: self._edit(choice.put, field.value()))
        self._renderers.append(lambda d: field.show_choices(choice.options(d), choice.get(d)))
        return field

    def _flag(self, text: str, name: str, *, is_inverted: bool = False) -> CheckBox:
        box = CheckBox(text)
        box.toggled.connect(lambda is_on: self._edit(setter(name), is_on != is_inverted))
        self._renderers.append(
            lambda draft: box.setChecked(getattr(draft, name) != is_inverted)
        )
        return box

    def _summary(self, parts: Callable[[PlanDraft], Sequence[Sentence | str]]) -> Label:
        label = OneLineLabel()
        label.setProperty("role", "small")
        self._renderers.append(
            lambda d: label.show_text(" \u00b7 ".join(map(translate, parts(d))))
        )
        return label

    def _only[W: QWidget](self, applies: DraftGetter, widget: W) -> W:
        self._renderers.append(lambda draft: widget.setVisible(bool(applies(draft))))
        return widget

    def _only_for[W: QWidget](self, widget: W, *places: ClusterLocation) -> W:
        return self._only(lambda draft: draft.where in places, widget)

    def _lock[W: QWidget](self, topic: Topic, widget: W) -> W:
        self._renderers.append(lambda _draft: widget.setDisabled(topic in self._state.locked))
        return widget

    # --- Cards ---

    def _where(self) -> QWidget:
        fixed = partial(self._lock, Topic.WHERE)
        places = fixed(widget_of(FlowLayout(*map(self._place, ClusterLocation), spacing=6)))
        region = self._suggesting("region", "eu-central-1")
        region.suggest(choices.REGIONS)
        actions = {_IMPORT: tr("Import CA..."), _MANAGE: tr("Issuing CAs...")}
        authority = replace(
            choices.AUTHORITY,
            put=self._with_authority,
            options=lambda draft: {**choices.AUTHORITY.options(draft), **actions},
        )
        first = field_row(
            self._only(_is_real, fixed(FieldCell(tr("Region"), region))),
            self._lock(Topic.KEY, FieldCell(tr("HSMs"), self._choice(choices.HSMS))),
            self._lock(
                Topic.AUTHORITY,
                FieldCell(tr("Issuing CA (permanent)"), self._choice(authority)),
            ),
            wide=2,
        )
        self.cluster_id = self._suggesting("cluster_id", "cluster-abc234")
        file = self._text("existing_file", tr("Leave empty for a cluster in AWS"))
        existing = field_row(
            self._only(_is_real, FieldCell(tr("Cluster ID"), self.cluster_id)),
            self._only_for(
                path_cell(tr("Embedded cluster file"), file, ask_file), ClusterLocation.EXISTING
            ),
            wide=1,
            narrowest=220,
        )
        self._only_for(fixed(existing), ClusterLocation.EXISTING, ClusterLocation.WITHOUT_AWS)
        self.host_settings = host = Disclosure("", self._host_fields())
        titles = tr("AWS and host settings"), tr("Rehearsal settings")
        self._renderers.append(lambda draft: host.link.setText(titles[draft.is_rehearsal]))
        ca = Disclosure(tr("CA settings"), self._authority_fields())
        more = fields.disclosure_row(self._summary(choices.host_summary), host, ca)
        return fields.section(tr("Where"), (places,), first, existing, more)

    def _place(self, where: ClusterLocation) -> QWidget:
        title = translate(choices.WHERE_TITLES[where])
        chip = button(title, lambda: self._edit(setter("where"), where), role="chip")
        chip.setCheckable(True)
        self._renderers.append(lambda draft: chip.setChecked(draft.where is where))
        return chip

    def _with_authority(self, draft: PlanDraft, choice: object) -> PlanDraft:
        if choice not in (_IMPORT, _MANAGE):
            return choices.AUTHORITY.put(draft, choice)
        self.authorities_asked.emit(choice is _IMPORT)
        return draft

    def _host_fields(self) -> QWidget:
        fixed = partial(self._lock, Topic.WHERE)
        automatic = tr("Default")
        profile = FieldCell(tr("AWS profile"), self._text("profile", tr("Default")))
        subnets = self._text("subnets", "subnet-0a1b2c3d, subnet-4e5f6a7b")
        ask_cluster = partial(ask_new_file, name="rehearsal.cluster")
        file = path_cell(tr("Cluster file"), self._text("cluster_file", automatic), ask_cluster)
        folder = self._text("certificate_folder", automatic)
        mode = fixed(FieldCell(tr("Mode (permanent)"), self._choice(choices.MODE)))
        cluster = field_row(
            self._only(
                lambda d: _is_real(d) and d.where is not ClusterLocation.WITHOUT_AWS, profile
            ),
            self._only_for(fixed(FieldCell(tr("Subnets"), subnets)), ClusterLocation.NEW_AWS),
            self._only_for(fixed(file), ClusterLocation.REHEARSAL),
            self._only_for(
                path_cell(tr("Folder for AWS's files"), folder, ask_folder),
                ClusterLocation.WITHOUT_AWS,
            ),
            self._only_for(mode, ClusterLocation.REHEARSAL, ClusterLocation.NEW_AWS),
            wide=1,
        )
        destination = self._text("destination", "custodian@bastion")
        connection = field_row(
            FieldCell(tr("cloudhsm-cli location"), self._choice(choices.LOCATION)),
            self._only(attrgetter("uses_ssh"), FieldCell(tr("SSH destination"), destination)),
            FieldCell(tr("Path to cloudhsm-cli"), self._text("tool")),
        )
        address = self._text("host.address", tr("Optional"), put=choices.with_hsm_address)
        configured = self._text("tool_cluster", tr("Only if it has several"))
        host = field_row(
            FieldCell(tr("Configure the host"), self._choice(choices.HOST_PREFIX)),
            self._only(lambda d: not d.host.skip, FieldCell(tr("HSM address"), address)),
            FieldCell(tr("Cluster ID for cloudhsm-cli"), configured),
        )
        roots = field_row(
            self._root_cell(tr("AWS's root certificate"), RootOwner.AWS),
            self._root_cell(tr("The manufacturer's root certificate"), RootOwner.MANUFACTURER),
            narrowest=240,
        )
        real = widget_of(vbox(None, connection, host, self._lock(Topic.AUTHORITY, roots)))
        tokens = self._text("registrations", tr("Chosen during the set-up"))
        drive = path_cell(tr("Folder or drive for tokens"), tokens, ask_folder)
        return widget_of(vbox(None, cluster, self._only(_is_real, real), drive))

    def _root_cell(self, caption: str, root: RootOwner) -> QWidget:
        field = self._text(
            "roots",
            get=lambda draft: str(draft.root_file(root) or ""),
            put=lambda d, text: d.with_root_file(root, typed_path(text) if text else None),
        )
        return path_cell(caption, field, ask_file)

    def _authority_fields(self) -> QWidget:
        country = self._text(
            "country", "DE", put=lambda d, text: replace(d, country=text.upper())
        )
        subject = field_row(
            FieldCell(tr("Common Name (CN)"), self._text("common_name")),
            FieldCell(tr("Organisation (optional)"), self._text("organisation")),
            FieldCell(tr("Country (optional)"), country),
        )
        name = FieldCell(tr("Local name"), self._text("authority_name"))
        years = FieldCell(tr("Validity in years"), self._choice(choices.YEARS))
        new = self._lock(
            Topic.AUTHORITY, widget_of(vbox(None, subject, field_row(name, years)))
        )
        later = tr("Chosen during the set-up")
        files = field_row(
            path_cell(tr("Issuing certificate"), self._text("issuer_file", later), ask_file),
            path_cell(tr("Cluster certificate"), self._text("signed_file", later), ask_file),
            narrowest=240,
        )
        self._only(lambda draft: draft.authority is AuthoritySource.CREATE, new)
        self._only(lambda draft: draft.authority is AuthoritySource.ELSEWHERE, files)
        manage = button(tr("Issuing CAs..."), lambda: self.authorities_asked.emit(False))
        return widget_of(vbox(None, Rule(), new, files, hbox(manage, None)))

    def _people(self) -> QWidget:
        texts = tr("Admins"), tr("manage users"), tr("Add an admin")
        admins = self._role(Role.ADMIN, *texts, tr("Approvals to change users"))
        texts = tr("Crypto users"), tr("approve signatures"), tr("Add a crypto user")
        users = self._role(Role.CRYPTO_USER, *texts, tr("Approvals to sign"))
        caption = tr("Reason for no admin quorum")
        proposed = tr("The cluster has only one admin")
        reason = self._text(
            "reason", get=lambda d: proposed if d.reason == ONE_ADMIN_REASON else d.reason
        )
        label = self._summary(lambda _draft: (caption,))
        line = widget_of(hbox(label, with_accessible_name(reason, caption), grows=1))
        self._only(lambda draft: not draft.admin_quorum, self._lock(Topic.ADMINS, line))
        note = self._summary(lambda _draft: (tr("Each person will type their own password."),))
        others = Label(role="small", wrap=True)
        self._renderers.append(
            lambda d: others.show_or_hide(translate(choices.unlisted_users_note(d)))
        )
        return fields.section(tr("People"), (note,), others, ResponsiveRow(admins, users), line)

    def _role(self, role: Role, title: str, duty: str, add: str, caption: str) -> QWidget:
        is_admin = role is Role.ADMIN
        icon = Icon("good", size=18)
        topic = Topic.ADMINS if is_admin else Topic.USERS
        chips = fields.NameChips(add, lambda n: translate(name_problem(self._state.draft, n)))
        chips.added.connect(partial(self._edit, lambda d, name: d.with_person(name, role)))
        chips.removed.connect(partial(self._edit, lambda d, name: d.without_person(name, role)))

        def render(draft: PlanDraft) -> None:
            names = draft.admins if is_admin else draft.crypto_users
            fixed = (FIRST_ADMIN,) if is_admin else ()
            chips.show_names(names, names if topic in self._state.locked else fixed)
            icon.draw(self._state.verdict(topic).value)

        self._renderers.append(render)
        self.chips[role] = chips
        self._lock(topic, chips.add)
        quorum = self._choice(choices.ADMIN_QUORUM if is_admin else choices.USE_QUORUM)
        quorum.setSizeAdjustPolicy(quorum.SizeAdjustPolicy.AdjustToContents)
        label = Label(caption, wrap=True)
        label.setBuddy(self._lock(topic, with_accessible_name(quorum, caption)))
        heading = FlowLayout(Label(title, role="strong"), Label(duty, role="small"))
        line = hbox(label, quorum, icon, grows=0)
        return widget_of(vbox(None, heading, chips, None, line, spacing=6))

    def _key(self) -> QWidget:
        fixed = partial(self._lock, Topic.KEY)
        owner = self._choice(choices.OWNER)
        advice = tr(
            "The owner requests signatures. A key's owner can never change, and cannot be"
            " deleted while the key exists. Use an account that belongs to the team."
        )
        owner.setAccessibleDescription(advice)
        first = field_row(
            FieldCell(tr("Purpose"), self._choice(choices.PURPOSE)),
            FieldCell(tr("Label"), self._text("label")),
            FieldCell(tr("Owner (permanent)"), owner),
            self._only(
                attrgetter("use"), FieldCell(tr("Deputy"), self._choice(choices.DEPUTY))
            ),
        )
        manage = FieldCell(
            tr("Approvals to manage the key"), self._choice(choices.MANAGE_QUORUM)
        )
        permanent = vbox(
            None,
            field_row(FieldCell(tr("Type"), self._choice(choices.KIND)), manage),
            self._only(lambda draft: len(draft.crypto_users) > 1, self._share_list()),
            self._flag(tr("Mark as not destroyable"), "destroyable", is_inverted=True),
        )
        test = self._flag(tr("Finish with a test signature"), "rehearse")
        settings = Disclosure(tr("Key settings"), vbox(None, fixed(widget_of(permanent)), test))
        wallet = Label(cosigner_advice(), role="small", wrap=True)
        self._only(lambda draft: draft.kind is KeyKind.K256, wallet)
        more = fields.disclosure_row(self._summary(choices.key_summary), settings)
        note = Label(advice, role="small", wrap=True)
        tools = self._only(attrgetter("use"), fixed(self._other_tools()))
        return fields.section(tr("HSM key"), (), fixed(first), note, wallet, tools, more)

    def _other_tools(self) -> QWidget:
        text = tr("Also accept approvals made with OpenSSL or other tools")
        accept = self._flag(text, "requires_sheet", is_inverted=True)
        refused = tr("Only approvals made with Approver GUI will count (recommended).")
        accepted = tr("Such approvals sign only the token, not the file or operation.")
        effect = Label(role="muted", wrap=True)

        def render(draft: PlanDraft) -> None:
            effect.show_text(refused if draft.requires_sheet else accepted)
            accept.setAccessibleDescription(effect.text())

        self._renderers.append(render)
        text = tr("The requester, usually the owner, cannot approve")
        requester = self._flag(text, "excludes_requester")
        limit = tr(
            "Approver GUI enforces this, also for an admin's own operations. The cluster"
            " itself still counts the owner."
        )
        note = Label(role="muted", wrap=True)

        def explain(draft: PlanDraft) -> None:
            text = limit if draft.excludes_requester else ""
            if draft.coordinators:
                text = translate(BOTH_COUNT)
            elif draft.deputy:
                text = tr("Each coordinator can approve the other's operations, and their own.")
            note.show_or_hide(text)
            requester.setAccessibleDescription(text or limit)

        self._renderers.append(explain)
        return widget_of(vbox(None, requester, note, accept, effect, spacing=0))

    def _share_list(self) -> QWidget:
        self.shares = shares = CheckList(tr("Shared with"))
        shares.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

        def edit() -> None:
            self._edit(setter("key_users"), (self._state.draft.owner, *shares.ticked()))

        def render(draft: PlanDraft) -> None:
            others = tuple(dict.fromkeys(n for n in draft.crypto_users if n != draft.owner))
            shares.offer(others)
            for name in others:
                shares.tick(name, on=name in draft.share_with)

        shares.changed.connect(edit)
        self._renderers.append(render)
        return FieldCell(tr("Shared with"), shares)


def _is_real(draft: PlanDraft) -> bool:
    return not draft.is_rehearsal
