# SPDX-License-Identifier: Apache-2.0
"""Writes approvers' replies to a folder, as files or as images of QR codes."""

from approver_gui.flows.approving.code_exchange import pack_files
from approver_gui.qr.pictures import encode_grid, png
from approver_gui.qr.series import split
from tests.builders import a_file, an_approval
from tests.flows.receipts.receipt_builders import a_rejection
from tests.hsm.approvers import key_of


def write_qr_images(path, parcel=None):
    series = split(parcel or pack_files({"reply.json": path.read_bytes()}))
    images = [path.with_suffix(f".{at}.png") for at in range(len(series.texts))]
    for image, text in zip(images, series.texts, strict=True):
        image.write_bytes(png(encode_grid(text, series.version)))
    return images


def write_replies(folder, token, order=1):
    """Write a file with a quorum of approvals and a rejection; ``order`` -1 swaps them."""
    for name in ("user2", "user3"):
        signature = key_of(name).sign(token.digest)
        token = token.with_approval(an_approval(name, "crypto-user", signature))
    folder.mkdir(exist_ok=True)
    paths = [folder / "a.json", folder / "b.json"]
    replies = [a_file(token), a_rejection(token.digest).data]
    for path, data in zip(paths, replies[::order], strict=True):
        path.write_bytes(data)
    return paths
