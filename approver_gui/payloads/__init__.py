# SPDX-License-Identifier: Apache-2.0
"""Previews of payloads, the data that the HSM's key is asked to sign.

Three rules apply to every format:

1. Everything is shown. Each format's reader marks ("claims") the fields that it displays in a
   complete tree of the payload (``tree``), and shared code lists the rest.

2. Every check reports whether it passed, failed or could not run (``preview.PayloadCheck``).

3. A payload that can be read in two ways causes a warning.

Payloads are untrusted. No parser expands entities, runs scripts or decodes images.

To add a format, write a parser that builds a ``FieldRecord`` tree and a reader that claims its
fields (see ``payments/iso20022.py``), add a row to ``FORMATS`` in ``formats``, and state its
limits in ``checks.md``. Test it with a mutation property and a second parser, as in
``tests/payloads/generic/test_xml_documents.py``.
"""
