# SPDX-License-Identifier: Apache-2.0
"""The layout of a section of the manual, on the screen and on paper."""

from collections.abc import Iterator
from itertools import groupby

from PySide6.QtCore import QLocale, Qt, QUrl
from PySide6.QtGui import (
    QColor,
    QFont,
    QImage,
    QPagedPaintDevice,
    QPageSize,
    QPdfWriter,
    QTextBlock,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
    QTextFormat,
    QTextFrameFormat,
    QTextLength,
    QTextTable,
    QTextTableCellFormat,
)

from approver_gui.flows.manual import HelpSection, picture_path
from approver_gui.ui.controls.pdf import painted_pdf
from approver_gui.ui.controls.theme import (
    LIGHT,
    SIZES,
    Colours,
    fixed_font,
    icon_pixmap,
    paper_font,
)

PAPER_POINTS, PAPER_PICTURE_PX = 10.5, 600
"""The font size and the picture width of a printed section."""
LINE_PERCENT = 118
_PROPERTY = QTextFormat.Property
_IMAGE = QTextDocument.ResourceType.ImageResource
_WARNING_ICON = "warning"


class HelpDocument(QTextDocument):
    """A section with its title, warning boxes, and tables, code and pictures that fit."""

    def __init__(
        self, section: HelpSection, scheme: Colours, font: QFont, more: str = ""
    ) -> None:
        super().__init__()
        self._scheme = scheme
        self._points = font.pointSizeF()
        self._pictures: dict[str, QImage] = {}
        self.setUndoRedoEnabled(False)
        self.setDefaultFont(font)
        self.setIndentWidth(2.6 * self._points)
        caption = f"###### {section.guide_title}\n\n" if section.location.section else ""
        features = QTextDocument.MarkdownFeature
        self.setMarkdown(
            f"{caption}# {section.title}\n\n{section.markdown}\n\n{more}",
            features.MarkdownDialectGitHub | features.MarkdownNoHTML,
        )
        self._load_pictures()
        for block in self.blocks():
            self._style_block(block)
        for frame in self.rootFrame().childFrames():
            if isinstance(frame, QTextTable):
                self._style_table(frame)
        self._add_boxes()

    def loadResource(self, _kind: int, _name: QUrl | str) -> None:
        """Refuse to load anything. The program's own pictures are added in advance."""

    def blocks(self) -> Iterator[QTextBlock]:
        block = self.begin()
        while block.isValid():
            yield block
            block = block.next()

    def select(self, start: int, end: int) -> QTextCursor:
        cursor = QTextCursor(self)
        cursor.setPosition(start)
        cursor.setPosition(end, QTextCursor.MoveMode.KeepAnchor)
        return cursor

    def _runs(self, block: QTextBlock) -> list[tuple[QTextCursor, QTextCharFormat]]:
        """Return a selection and the format of each uniformly formatted part of a block."""
        at = block.position()
        return [
            (
                self.select(at + run.start, at + run.start + run.length),
                QTextCharFormat(run.format),
            )
            for run in block.textFormats()
        ]

    # --- Pictures ---

    def _load_pictures(self) -> None:
        """Load the program's own pictures, and replace any other by its description.

        Qt would otherwise open whichever file a picture names.
        """
        for cursor, style in [run for block in self.blocks() for run in self._runs(block)]:
            if style.isImageFormat():
                name = style.toImageFormat().name()
                if path := picture_path(name):
                    self._pictures[name] = QImage(str(path))
                    self.addResource(_IMAGE, QUrl(name), self._pictures[name])
                else:
                    description = style.stringProperty(_PROPERTY.ImageAltText)
                    cursor.insertText(description, QTextCharFormat())

    def fit_pictures(self, width: int, ratio: float | None = None) -> None:
        """Shrink the pictures to a width. For a screen, ``ratio`` is its device pixel ratio."""
        for block in self.blocks() if self._pictures else ():
            available = max(1, width - _indent(block) * self.indentWidth())
            for cursor, style in self._runs(block):
                image_format = style.toImageFormat()
                if (image := self._pictures.get(image_format.name())) is None:
                    continue
                shown = min(available, image.width())
                if ratio:  # Qt's own scaling makes the text in a screenshot illegible
                    smooth = Qt.TransformationMode.SmoothTransformation
                    resized = image.scaledToWidth(round(shown * ratio), smooth)
                    self.addResource(_IMAGE, QUrl(image_format.name()), resized)
                image_format.setWidth(shown)
                image_format.setHeight(shown * image.height() / max(image.width(), 1))
                cursor.setCharFormat(image_format)

    # --- Text, tables and boxes ---

    def _style_block(self, block: QTextBlock) -> None:
        layout = block.blockFormat()
        em = self._points
        level = layout.headingLevel()
        is_code = _box_kind(block) == "code"
        is_cell = QTextCursor(block).currentTable() is not None
        is_caption = level == 6  # noqa: PLR2004
        has_picture = "\ufffc" in block.text()
        layout.setNonBreakableLines(False)
        layout.setTopMargin(em if level > 1 and not is_caption else 0)
        is_tight = is_code or is_cell or is_caption
        layout.setBottomMargin(0 if is_tight else 0.6 * em if block.textList() else em)
        if not (has_picture or is_tight or level):
            proportional = QTextBlockFormat.LineHeightTypes.ProportionalHeight
            layout.setLineHeight(LINE_PERCENT, proportional.value)
        QTextCursor(block).setBlockFormat(layout)
        for cursor, style in self._runs(block):
            colour = self._scheme.muted if is_caption else self._scheme.text
            style.setForeground(QColor(self._scheme.accent if style.isAnchor() else colour))
            if style.fontWeight() > QFont.Weight.DemiBold:  # the bundled font has no bold
                style.setFontWeight(QFont.Weight.DemiBold)
            if level:
                size = 1 if is_caption else SIZES["headline" if level == 1 else "question"]
                style.clearProperty(_PROPERTY.FontSizeAdjustment)
                style.setFontPointSize(em * size)
                weight = QFont.Weight.Normal if is_caption else QFont.Weight.DemiBold
                style.setFontWeight(weight)
            elif is_code or style.fontFixedPitch():
                style.setFontFamilies([fixed_font().family()])
                style.clearProperty(_PROPERTY.FontPixelSize)
                style.setFontPointSize(em * SIZES["small"])
            cursor.setCharFormat(style)

    def _style_table(self, table: QTextTable) -> None:
        layout = table.format()
        layout.setBorder(0)
        layout.setBorderCollapse(True)
        layout.setCellSpacing(0)
        layout.setCellPadding(self._points / 2)
        layout.setBottomMargin(self._points)
        layout.setHeaderRowCount(1)
        layout.setWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
        # Qt's own widths never break a long path, which would make the table too wide.
        weights = [_column_weight(table, column) for column in range(table.columns())]
        percent = QTextLength.Type.PercentageLength
        layout.setColumnWidthConstraints(
            [QTextLength(percent, 100 * weight / sum(weights)) for weight in weights]
        )
        table.setFormat(layout)
        line = QTextTableCellFormat()
        line.setBottomBorder(1)
        line.setBottomBorderStyle(QTextFrameFormat.BorderStyle.BorderStyle_Solid)
        line.setBottomBorderBrush(QColor(self._scheme.line))
        for row in range(table.rows()):
            for column in range(table.columns()):
                table.cellAt(row, column).setFormat(line)

    def _add_boxes(self) -> None:
        """Put each block quote and each piece of code into a frame, the last one first."""
        groups = [(kind, list(blocks)) for kind, blocks in groupby(self.blocks(), _box_kind)]
        for kind, blocks in reversed(groups):
            if not kind:
                continue
            box = QTextFrameFormat()
            box.setPadding(self._points)
            box.setBottomMargin(self._points)
            box.setLeftMargin(_indent(blocks[0]) * self.indentWidth())
            box.setBackground(QColor(self._scheme.hover))
            # Indent the rest of a wrapped line, or it would look like another command.
            hanging = 2 * self._points if kind == "code" else 0
            for block in blocks:
                layout = block.blockFormat()
                layout.setLeftMargin(hanging)
                layout.setTextIndent(-hanging)
                layout.setRightMargin(0)
                layout.setIndent(0)
                if block is blocks[-1]:
                    layout.setBottomMargin(0)
                QTextCursor(block).setBlockFormat(layout)
            if kind == "warning":
                box.setBackground(QColor(self._scheme.doubt_back))
                box.setBorder(1)
                box.setBorderStyle(QTextFrameFormat.BorderStyle.BorderStyle_Solid)
                box.setBorderBrush(QColor(self._scheme.doubt))
                self._style_warning_title(blocks[0])
            first_layout = blocks[0].blockFormat()
            end = blocks[-1].position() + blocks[-1].length() - 1
            frame = self.select(blocks[0].position(), end).insertFrame(box)
            frame.firstCursorPosition().setBlockFormat(first_layout)
            # A frame leaves an empty block on each side.
            for at in (frame.firstPosition() - 1, frame.lastPosition() + 1):
                if not (outside := self.findBlock(at)).text():
                    gap = QTextBlockFormat()
                    gap.setLineHeight(1, QTextBlockFormat.LineHeightTypes.FixedHeight.value)
                    QTextCursor(outside).setBlockFormat(gap)

    def _style_warning_title(self, block: QTextBlock) -> None:
        """Put an icon before a warning's bold title, and the text on the line below."""
        runs = self._runs(block)
        if runs[1:] and runs[0][1].fontWeight() > QFont.Weight.Normal:
            end = runs[0][0].selectionEnd()
            if self.characterAt(end) == " ":
                self.select(end, end + 1).insertText("\u2028")
        size = round(1.4 * self._points)
        pixmap = icon_pixmap("doubt", self._scheme.doubt, size, 2)
        self.addResource(_IMAGE, QUrl(_WARNING_ICON), pixmap)
        icon = QTextCharFormat().toImageFormat()
        icon.setObjectType(QTextFormat.ObjectTypes.ImageObject)
        icon.setName(_WARNING_ICON)
        icon.setWidth(size)
        icon.setHeight(size)
        icon.setVerticalAlignment(QTextCharFormat.VerticalAlignment.AlignMiddle)
        cursor = QTextCursor(block)
        cursor.insertImage(icon)
        cursor.insertText("  ", QTextCharFormat())


def _box_kind(block: QTextBlock) -> str:
    layout = block.blockFormat()
    if layout.intProperty(_PROPERTY.BlockQuoteLevel):
        return "warning"
    return "code" if layout.hasProperty(_PROPERTY.BlockCodeLanguage) else ""


def _indent(block: QTextBlock) -> int:
    items = block.textList()
    return items.format().indent() if items else block.blockFormat().indent()


def _column_weight(table: QTextTable, column: int) -> float:
    """Return a column's share of the width, from its longest word and its longest cell."""
    cells = (table.cellAt(row, column) for row in range(table.rows()))
    texts = [cell.firstCursorPosition().block().text() for cell in cells]
    longest_word = max((len(word) for text in texts for word in text.split()), default=1)
    return 4 + min(longest_word, 20) + min(max(map(len, texts)), 120) / 4


# --- Paper ---


def local_paper() -> QPageSize:
    is_letter = QLocale().territory() in (QLocale.Country.UnitedStates, QLocale.Country.Canada)
    return QPageSize(QPageSize.PageSizeId.Letter if is_letter else QPageSize.PageSizeId.A4)


def print_section(section: HelpSection, device: QPagedPaintDevice) -> None:
    """Print a section in the light colours, whatever the theme and text size on the screen."""
    font = paper_font()
    font.setPointSizeF(PAPER_POINTS)
    document = HelpDocument(section, LIGHT, font)
    document.fit_pictures(PAPER_PICTURE_PX)
    document.print_(device)


def section_as_pdf(section: HelpSection, paper: QPageSize) -> bytes:
    def paint(writer: QPdfWriter) -> None:
        writer.setPageSize(paper)
        print_section(section, writer)

    return painted_pdf(section.title, paint)
