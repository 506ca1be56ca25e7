# SPDX-License-Identifier: Apache-2.0
"""Tests for the error classes: title, detail, hint and hierarchy."""

import pickle

import pytest

from approver_gui import errors
from approver_gui.errors import ApproverError, KeyStoreError, WrongPassphraseError
from approver_gui.text import say

ERROR_CLASSES = [
    value
    for value in vars(errors).values()
    if isinstance(value, type) and issubclass(value, ApproverError)
]


@pytest.mark.parametrize("kind", ERROR_CLASSES)
def test_error_message_joins_title_detail_and_hint(kind):
    detail = say("The file {path} is empty.").format(path="a\u202eb")
    error = kind(say("Nothing there"), detail, say("Ask for it again."))
    assert str(error) == "Nothing there: The file a\\u{202e}b is empty. Ask for it again."
    assert (error.title, error.detail, error.hint) == error.args
    assert kind.__doc__


def test_wrong_passphrase_error_is_a_key_store_error():
    assert issubclass(WrongPassphraseError, KeyStoreError)


def test_error_can_be_pickled():
    error = KeyStoreError(say("A"), say("{b}.").format(b=1), say("C."))
    assert str(pickle.loads(pickle.dumps(error))) == str(error)
