# SPDX-License-Identifier: Apache-2.0
"""The dialogs that edit an HSM key's profile and load its baseline."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.baseline_offer import load_baseline, read_other_files
from approver_gui.flows.approving.history_log import EntryHeading
from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profile_options import (
    PURPOSE_LABELS,
    ProfileChange,
    chain_text,
    token_text,
)
from approver_gui.flows.approving.profile_store import KeyProfile, PayeeLimit
from approver_gui.flows.approving.profiles import BaselineFile
from approver_gui.flows.approving.sheet import AttachedSheet
from approver_gui.payloads.formats import Purpose
from approver_gui.text import safe_text
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.controls.blocks import Disclosure, StatusLine, icon_button
from approver_gui.ui.controls.dialogs import TaskDialog, ask_files, ask_to_discard
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, clear, vbox
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button

T = TypeVar("T")
_LIMIT_OPTIONS = ("limit", "cap", "currency")
_MOST_LISTED = 5


def _key_name(key: ClusterKey) -> str:
    name = f"{key.label} ({key.reference})" if key.label else key.reference
    return " \u00b7 ".join(filter(None, (name, key.cluster_name or key.cluster)))


class _LimitFields:
    """The optional limit for first payments to new payees, as rows of a dialog's form."""

    def __init__(self, dialog: TaskDialog, reviewed: AttachedSheet | None) -> None:
        payments = reviewed.picture.traits.payments if reviewed and reviewed.picture else ()
        self._usual_currency = payments[0].currency if payments else ""
        hint = tr(
            "Optional: first payments to new payees up to this limit get a note instead of a"
            " warning."
        )
        dialog.form.addRow(Label(hint, role="small", wrap=True))
        self.limit, self.cap, self.currency = (
            dialog.field(caption, QLineEdit(placeholderText=example), optional=True)
            for caption, example in (
                (tr("Limit per new payee"), tr("For example: {value}").format(value=5000)),
                (tr("Cap in 30 days"), tr("For example: {value}").format(value=15000)),
                (tr("Currency"), tr("For example: {value}").format(value="EUR")),
            )
        )
        self.show_limit(None)

    def show_limit(self, limit: PayeeLimit | None) -> None:
        self.limit.setText(f"{limit.limit:f}" if limit else "")
        self.cap.setText(f"{limit.cap:f}" if limit else "")
        self.currency.setText(limit.currency if limit else self._usual_currency)

    def change(self, unset: Sequence[str]) -> ProfileChange:
        limit, cap = self.limit.text().strip() or None, self.cap.text().strip() or None
        currency = (self.currency.text().strip() or None) if limit or cap else None
        return ProfileChange(limit=limit, cap=cap, currency=currency, unset=unset)


class BaselineDialog(TaskDialog):
    """A dialog that reads earlier payment files and payee lists, and learns them if confirmed.

    It offers the limit for new payees if ``has_limit`` is set.
    """

    changed = Signal()

    def __init__(
        self,
        context: ApproverContext,
        key: ClusterKey,
        reviewed: AttachedSheet | None,
        parent: QWidget,
        *,
        has_limit: bool = True,
    ) -> None:
        title = tr("Load a baseline for {key}").format(key=_key_name(key))
        super().__init__(title, tr("Load baseline"), parent)
        self._context, self._key, self._reviewed = context, key, reviewed
        self.files: tuple[BaselineFile, ...] = ()
        self._reading = 0
        self.note(
            tr(
                "Choose the payment files of the last few months and a list of payees with"
                " their accounts. Get them from your bank or accounting system, not from the"
                " coordinator: their accounts will count as known."
            )
        )
        self.choose = icon_button("file", tr("Add files..."), self._choose)
        self.remove = button(tr("Remove all"), lambda: self._show_files(()))
        self._rows = vbox(spacing=4)
        self.put_above(FlowLayout(self.choose, self.remove), self._rows)
        self.limit = _LimitFields(self, reviewed) if has_limit else None
        self._show_files(())

    def _choose(self) -> None:
        self.add(ask_files(self, tr("Payment files and payee lists")))

    def add(self, paths: Sequence[Path]) -> None:
        """Read more files. If one cannot be used, the list stays as it is."""

        def finish(result: tuple[BaselineFile, ...] | ApproverError) -> None:
            self._reading -= 1
            if isinstance(result, ApproverError):
                self.fail(result)
            else:
                self._show_files(result)

        if paths:
            self._reading += 1
            self.trouble.show_trouble(None)
            self.refresh()
            every = [*(file.path for file in self.files), *paths]
            self._context.worker.run(
                partial(read_other_files, every, self._reviewed), finish, finish
            )

    def _show_files(self, files: tuple[BaselineFile, ...]) -> None:
        self.files = files
        clear(self._rows)
        for file in files:
            lines = [f"{safe_text(file.path.name)}: {translate(file.summary)}"]
            lines += map(translate, file.warnings[:_MOST_LISTED])
            if (hidden := len(file.warnings) - _MOST_LISTED) > 0:
                lines.append(tr("and {count} more").format(count=hidden))
            row = StatusLine("doubt" if file.warnings else "file", "\n".join(lines), wrap=True)
            self._rows.addWidget(row)
        self.choose.setAccessibleDescription(", ".join(safe_text(it.path.name) for it in files))
        if self.remove.hasFocus():
            self.choose.setFocus()
        self.remove.setVisible(bool(files))
        self.refresh()

    def lacks(self) -> str:
        if self._reading:
            return tr("Reading the file...")
        return "" if self.files else tr("Add at least one file.")

    def reject(self) -> None:
        if not self._reading:  # The result is delivered to this dialog.
            super().reject()

    def act(self) -> None:
        def done(_none: None) -> None:
            self.changed.emit()
            self.succeed()

        change = self.limit.change(()) if self.limit else ProfileChange()
        profiles, now = self._context.approving.profiles, self._context.clock()
        job = partial(load_baseline, profiles, self._key, self.files, change, now)
        self._context.worker.run(job, done, self.fail)


class KeyProfileDialog(TaskDialog):
    """A dialog with the settings and baseline of ``key``, or of any other HSM key.

    ``profiles`` are all stored profiles. ``own`` is the one that applies to ``key``.
    """

    changed = Signal()

    def __init__(
        self,
        context: ApproverContext,
        profiles: Sequence[KeyProfile],
        own: KeyProfile | None,
        reviewed: AttachedSheet | None,
        parent: QWidget,
    ) -> None:
        super().__init__(tr("Key profile"), tr("Save profile"), parent)
        self._context, self._reviewed = context, reviewed
        self._profiles, self._jobs = context.approving.profiles, 0
        self.note(tr("A profile records what an HSM key is for. Only you can change it."))
        self.key = self.field(tr("HSM key"), ComboBox())
        listed = dict.fromkeys((*([own] if own else []), *profiles))
        self.key.set_width_in_characters(32)
        self.key.offer([*((it, _key_name(it.key)) for it in listed), ("", tr("Another key"))])
        example = tr("For example: {value}").format(value="0x220e")
        self.reference = self.field(tr("Key reference"), QLineEdit(placeholderText=example))
        self.cluster = self.field(
            tr("Cluster"), QLineEdit(placeholderText=tr("Optional")), optional=True
        )
        self.purpose = self.field(tr("Purpose"), ComboBox())
        labels = ((purpose, translate(label)) for purpose, label in PURPOSE_LABELS.items())
        self.purpose.offer([(None, tr("set by the next approval")), *labels])
        self.requester = self.field(
            tr("Only requester"), QLineEdit(placeholderText=tr("Optional")), optional=True
        )
        self.limit = _LimitFields(self, reviewed)
        self.baseline = Label(wrap=True, focus=True)
        self.load = button(tr("Load baseline..."), self._load)
        self.clear = button(tr("Clear baseline..."), self._clear)
        self.put_below(self.baseline, FlowLayout(self.load, self.clear), self._asset_fields())
        self.key.currentIndexChanged.connect(lambda _index: self._show_profile())
        self._show_profile()

    def _asset_fields(self) -> Disclosure:
        layout = vbox(spacing=4)
        self.chains, self.tokens = QPlainTextEdit(), QPlainTextEdit()
        for field, caption in (
            (self.chains, tr("Chains, one per line: ID=NAME,SYMBOL")),
            (self.tokens, tr("Tokens, one per line: ID:ADDRESS=SYMBOL,DECIMALS")),
        ):
            field.setTabChangesFocus(True)
            field.setAccessibleName(caption)
            field.setFixedHeight(4 * self.fontMetrics().lineSpacing())
            layout.addWidget(Label(caption, role="small", wrap=True))
            layout.addWidget(field)
        self.assets = Disclosure(tr("Ethereum chains and tokens"), layout)
        return self.assets

    @property
    def _selected(self) -> KeyProfile | None:
        return profile if isinstance(profile := self.key.thing(), KeyProfile) else None

    def _show_profile(self) -> None:
        profile = self._selected or KeyProfile(ClusterKey("", "", "", ""))
        for field in (self.reference, self.cluster):
            self.form.setRowVisible(field, self._selected is None)
        self.purpose.choose(profile.purpose)
        self.requester.setText(profile.requester)
        self.limit.show_limit(profile.new_payees)
        self.chains.setPlainText("\n".join(map(chain_text, profile.chains)))
        self.tokens.setPlainText("\n".join(map(token_text, profile.tokens)))
        self.assets.set_open(bool(profile.chains or profile.tokens))
        self.baseline.tell("")
        self.clear.hide()
        if self._selected:
            self._read_baseline()
        self.refresh()

    def _with_key(self, job: Callable[[ClusterKey], T], done: Callable[[T], None]) -> None:
        """Run a job for the selected or typed key in the background."""
        profile, typed = (
            self._selected,
            (self.reference.text().strip(), self.cluster.text().strip()),
        )

        def finish(callback: Callable[..., None], result: object) -> None:
            self._jobs -= 1
            callback(result)

        self._jobs += 1
        self._context.worker.run(
            lambda: job(profile.key if profile else self._profiles.resolve(*typed)),
            partial(finish, done),
            partial(finish, self.fail),
        )

    def _read_baseline(self) -> None:
        def show(files: tuple[EntryHeading, ...]) -> None:
            names = [safe_text(file.name) for file in files[-_MOST_LISTED:]]
            if len(files) > len(names):
                names.append(tr("and {count} more").format(count=len(files) - len(names)))
            text = tr("Baseline: {files}").format(files=", ".join(names))
            self.baseline.tell(text if files else tr("No baseline has been loaded."))
            self.clear.setVisible(bool(files))

        self._with_key(self._profiles.learned, show)

    def _on_baseline_changed(self, _result: object = None) -> None:
        self.load.setFocus()
        self._read_baseline()
        self.changed.emit()

    def _load(self) -> None:
        def ask(key: ClusterKey) -> None:
            dialog = BaselineDialog(self._context, key, self._reviewed, self, has_limit=False)
            dialog.changed.connect(self._on_baseline_changed)
            dialog.open()

        self._with_key(lambda key: key, ask)

    def _clear(self) -> None:
        question = tr("Delete this key's baseline? Your own earlier approvals are kept.")
        if ask_to_discard(self, tr("Key profile"), question, tr("Clear baseline")):
            self._with_key(self._profiles.clear, self._on_baseline_changed)

    def is_complete(self) -> bool:
        return self.is_filled_in()

    def reject(self) -> None:
        if not self._jobs:  # Their results are delivered to this dialog.
            super().reject()

    def act(self) -> None:
        def lines(field: QPlainTextEdit) -> list[str]:
            return [line for line in field.toPlainText().splitlines() if line.strip()]

        def done(_profile: KeyProfile) -> None:
            self.changed.emit()
            self.succeed()

        # A typed key may have settings that the form has not shown, so they are kept.
        every = ("purpose", "requester", "chain", "token", *_LIMIT_OPTIONS)
        purpose = self.purpose.thing()
        change = replace(
            self.limit.change(every if self._selected else ()),
            purpose=purpose if isinstance(purpose, Purpose) else None,
            requester=self.requester.text().strip() or None,
            chains=lines(self.chains),
            tokens=lines(self.tokens),
        )
        self._with_key(lambda key: self._profiles.set(key, change), done)
