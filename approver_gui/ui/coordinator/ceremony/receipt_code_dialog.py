# SPDX-License-Identifier: Apache-2.0
"""The dialog that shows receipts as QR codes for the approvers."""

from collections.abc import Mapping

from PySide6.QtWidgets import QWidget

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.code_exchange import pack_files
from approver_gui.flows.receipts.receipt_file import ReceiptFile, dump
from approver_gui.text import say
from approver_gui.ui.controls.codes import LARGE_PX, CodePanel
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.theme import tr


class ReceiptCodeDialog(TaskDialog):
    """A dialog that shows a receipt, or all receipts of a transaction, as QR codes.

    ``receipts`` is keyed by file name. The constructor raises RefusedError if they are too
    large for QR codes.
    """

    def __init__(self, receipts: Mapping[str, ReceiptFile], parent: QWidget | None) -> None:
        parcel = _pack(receipts)
        count = len(receipts)
        title = tr("Show this receipt to the approvers")
        if count > 1:
            title = tr("Show these {count} receipts to the approvers").format(count=count)
        super().__init__(title, title, parent)
        self.note(tr("Approvers click Scan QR code to match the receipt to their journal."))
        self.code = CodePanel(next(iter(receipts)).removesuffix(".json"), LARGE_PX)
        self.code.place_in(self)
        self.code.show_content(parcel)
        self.cancel.setText(tr("Close"))
        self.primary.hide()


def _pack(receipts: Mapping[str, ReceiptFile]) -> bytes:
    try:
        return pack_files({name: dump(receipt) for name, receipt in receipts.items()})
    except RefusedError as error:
        if len(receipts) == 1:
            raise
        message = say("The {count} receipts do not fit in QR codes, which carry about 60 KB.")
        raise RefusedError(
            error.title,
            message.put(count=len(receipts)),
            say("Save the result, and copy the receipts from its folder to a USB drive."),
        ) from error
