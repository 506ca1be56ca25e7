# SPDX-License-Identifier: Apache-2.0
"""Reads the drafts of certificates, CSRs, CRLs and CMS signatures, and finishes them.

A draft is the data to be signed, which ``features.certificates`` prepares from an order. The
cluster signs it in a ceremony. The finishing step then joins the draft and the signature into
the artefact, the file that other programs use.
"""
