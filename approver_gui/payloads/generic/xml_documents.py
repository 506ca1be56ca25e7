# SPDX-License-Identifier: Apache-2.0
"""Parses XML into records: each element, attribute, namespace, comment and instruction.

A path consists of local names. An element keeps its prefix only if its namespace differs from
its parent's. Repeated siblings are numbered from the second on, as in ``Strd[2]/Ref``.
"""

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field, replace
from itertools import islice
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from approver_gui.payloads.payments import iso20022
from approver_gui.payloads.preview import Field, PayloadPreview, UnreadablePayloadError
from approver_gui.payloads.tree import MAX_DEPTH, MAX_ELEMENTS, FieldRecord, outline
from approver_gui.text import Sentence, say

_BLANKS = " \t\r\n"
_MOST_LAYOUT_NODES = 200
_DECLARATION = re.compile(r"\s*<\?xml\s([^>]*)\?>")
_START = re.compile(r"\s*<(?:[^\W\d]|[?!])")
_Scope = Mapping[str, str]
"""The namespace of each prefix; the default namespace has the prefix ""."""


def read_xml(text: str) -> PayloadPreview | None:
    """Preview an XML document. Return None if the text does not begin like one.

    Raises:
        UnreadablePayloadError: The XML is malformed, has a DTD or exceeds a limit.
    """
    if not _START.match(text):
        return None
    declaration = _DECLARATION.match(text)
    root = FieldRecord()
    if declaration:
        root.add("?xml", declaration[1])
        # The text is already decoded, so drop the declaration. Keep the line numbers for error
        # messages.
        text = "\n" * declaration[0].count("\n") + text[declaration.end() :]
    top = _parse(text)
    walker = _Walker(iso20022.RECORD_NAMES)
    walker.add_children(top, root, "", {}, None, 0)
    name = next(element.tag for element in top if isinstance(element.tag, str))
    del top  # The preview of a large document can then reuse the memory.
    preview = iso20022.read_order(root, walker.irregular)
    if preview is None:
        preview = outline("XML", say("XML: {root}").format(root=name), root)
    message = say(
        "A comment or instruction splits the value of {field}. Some programs read only the"
        " first part."
    )
    split = (message.format(field=path) for path in walker.split)
    return replace(preview, doubts=(*preview.doubts, *split))


def _unreadable(reason: Sentence) -> UnreadablePayloadError:
    return UnreadablePayloadError("XML", reason)


def _parse(text: str) -> Element:
    """Parse an XML document, and return its root wrapped in an extra element.

    The extra element also contains the comments before and after the root.
    """

    def refuse_dtd(*_declaration: object) -> None:
        raise _unreadable(say("it has a DTD, which can change its content"))

    if text.count("<") - text.count("</") > MAX_ELEMENTS:
        raise _unreadable(say("it has more than {limit} elements").format(limit=MAX_ELEMENTS))
    builder = TreeBuilder(insert_comments=True, insert_pis=True)
    # Without namespace processing, expat reports prefixes and declarations as they are written.
    parser = expat.ParserCreate(encoding="utf-8")
    parser.buffer_text = True
    parser.StartElementHandler = builder.start
    parser.EndElementHandler = builder.end
    parser.CharacterDataHandler = builder.data
    parser.CommentHandler = builder.comment
    parser.ProcessingInstructionHandler = builder.pi
    parser.StartDoctypeDeclHandler = refuse_dtd
    builder.start("top", {})
    try:
        # Expat holds the GIL, so parsing everything in one call would stall the window.
        data = text.encode("utf-8", "surrogatepass")
        # Expat rescans a long token for every chunk, so limit the number of chunks.
        step = max(16 * 1024, len(data) // 128)
        for start in range(0, len(data), step):
            parser.Parse(data[start : start + step], False)
        parser.Parse(b"", True)
    except expat.ExpatError as error:
        reason = say("line {line} is not well-formed").format(line=error.lineno)
        raise _unreadable(reason) from error
    return builder.end("top")


@dataclass(frozen=True, slots=True)
class _Layout:
    """The positions of a record's fields within its XML element."""

    fields: Sequence[tuple[str, int, str]]  # path, position in ``iter()``, attribute or ""
    repeated: Mapping[str, int]
    parents: Sequence[int]  # the positions of the elements that have children


@dataclass
class _Walker:
    """Copies an element tree into records."""

    record_names: Container[str]  # elements with these local names become records
    # Elements that change the namespace or mix text with elements, and their records.
    irregular: list[tuple[FieldRecord, str]] = field(default_factory=list)
    split: list[str] = field(default_factory=list)  # values with a comment in the middle
    _layouts: dict[object, _Layout | None] = field(default_factory=dict)

    def add_children(  # noqa: PLR0912, PLR0917  One loop, for speed.
        self,
        parent: Element,
        record: FieldRecord,
        prefix: str,
        scope: _Scope,
        namespace: str | None,
        depth: int,
    ) -> None:
        if depth > MAX_DEPTH:
            raise _unreadable(
                say("it is nested more than {limit} levels deep").format(limit=MAX_DEPTH)
            )
        seen: dict[str, int] = {}
        fields = record.fields
        default = scope.get("", "")
        has_text = bool(parent.text and parent.text.strip(_BLANKS))
        for element in parent:
            name = element.tag
            attributes = element.items()
            if element.tail and element.tail.strip(_BLANKS):
                has_text = True
            if not isinstance(name, str):
                is_comment = name.__name__ == "Comment"
                record.add(f"{prefix}{'#comment' if is_comment else '?'}", element.text or "")
                continue
            own_scope = scope
            own_namespace = default
            local = name
            if attributes or ":" in name:
                own_scope, own_namespace, local = _resolve(name, attributes, scope)
                if own_namespace == namespace:
                    name = local
            path = prefix + name
            if name in seen:
                record.repeated[path] = seen[name] = seen[name] + 1
                path = f"{path}[{seen[name]}]"
            else:
                seen[name] = 1
            if own_namespace != namespace:
                self.irregular.append((record, path))
            if local in self.record_names:
                child = FieldRecord(path, ((f"@{key}", value) for key, value in attributes))
                record.children.append(child)
                if own_scope is not scope or not self._add_by_layout(element, child, depth):
                    inner = iso20022.content_namespace(local, own_namespace)
                    self.add_children(element, child, "", own_scope, inner, depth + 1)
                if not (child.fields or child.children):
                    child.fields["#text"] = ""
                continue
            for key, value in attributes:
                fields[f"{path}@{key}"] = value
            if len(element):
                self.add_children(
                    element, record, path + "/", own_scope, own_namespace, depth + 1
                )
            else:
                fields[path] = (element.text or "").strip(_BLANKS)
        if has_text:
            self._add_text(parent, record, prefix.removesuffix("/"))

    def _add_by_layout(self, element: Element, record: FieldRecord, depth: int) -> bool:
        """Fill a record quickly, reusing the paths of earlier elements with the same structure.

        Returns False, without changing the record, if ``add_children`` must handle it.
        """
        nodes = [*islice(element.iter(), _MOST_LAYOUT_NODES)]
        structure = (depth, *[(node.tag, len(node), *node.keys()) for node in nodes])
        try:
            layout = self._layouts[structure]
        except KeyError:
            layout = self._layouts[structure] = self._layout(nodes, depth)
        if layout is None:
            return False
        for node in nodes[1:]:
            if (text := node.tail) and text.strip(_BLANKS):
                return False
        for index in layout.parents:
            if (text := nodes[index].text) and text.strip(_BLANKS):
                return False
        for path, index, key in layout.fields:
            node = nodes[index]
            record.fields[path] = node.get(key, "") if key else (node.text or "").strip(_BLANKS)
        record.repeated.update(layout.repeated)
        return True

    def _layout(self, nodes: Sequence[Element], depth: int) -> _Layout | None:
        """Return the path and position of each field of a simple element.

        They are found by converting a copy in which each value is replaced with its position.
        Returns None if the element is large, or contains comments, prefixes, namespaces or
        records.
        """
        names = [name for node in nodes for name in (node.tag, *node.keys())]
        if not 1 < len(nodes) < _MOST_LAYOUT_NODES or any(
            not isinstance(name, str) or ":" in name or name == "xmlns" for name in names
        ):
            return None
        copy = deepcopy(nodes[0])
        record = FieldRecord()
        for index, node in enumerate(copy.iter()):
            if index and node.tag in self.record_names:
                return None
            node.text = None if len(node) else f"{index}@"
            node.tail = None
            node.attrib = {key: f"{index}@{key}" for key in node.attrib}
        self.add_children(copy, record, "", {}, "", depth + 1)
        sources = ((path, *value.split("@")) for path, value in record.fields.items())
        fields = [(path, int(index), key) for path, index, key in sources]
        parents = [index for index, node in enumerate(nodes) if len(node)]
        return _Layout(fields, record.repeated, parents)

    def _add_text(self, element: Element, record: FieldRecord, path: str) -> None:
        """Add the text between an element's children."""
        pieces = [element.text or "", *[child.tail or "" for child in element]]
        record.fields[path or "#text"] = "".join(pieces).strip(_BLANKS)
        if any(isinstance(child.tag, str) for child in element):
            self.irregular.append((record, path))
        elif sum(bool(piece.strip(_BLANKS)) for piece in pieces) > 1:
            self.split.append(path)


def _resolve(name: str, attributes: Iterable[Field], scope: _Scope) -> tuple[_Scope, str, str]:
    """Return an element's namespace scope, its namespace and its local name."""
    for key, value in attributes:
        if key == "xmlns" or key.startswith("xmlns:"):
            scope = {**scope, key[6:]: value}
    prefix, _, local = name.rpartition(":")
    return scope, scope.get(prefix, prefix), local
