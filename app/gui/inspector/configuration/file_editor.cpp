#include "gui/inspector/configuration/file_editor.h"

#include "gui/inspector/configuration/annotated_text_layout.h"
#include "gui/inspector/configuration/find_bar.h"
#include "gui/inspector/configuration/line_note.h"
#include "gui/inspector/configuration/yaml_highlighter.h"
#include "gui/kit/theme/theme.h"

#include <QMouseEvent>
#include <QPainter>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace halab::app {

/// The margin of a FileEditor: line numbers, change bars and fold markers.
class LineGutter : public QWidget {
public:
    explicit LineGutter(FileEditor* editor)
        : QWidget(editor)
        , m_editor(*editor)
    {
        setObjectName(QStringLiteral("lineGutter"));
        setCursor(Qt::ArrowCursor);
        setToolTip(FileEditor::tr("A bar marks lines that differ from the lab's file. Click it to restore them.") +
            u'\n' + FileEditor::tr("Click a triangle to fold the lines below it (F4)."));
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        m_editor.paintGutter(painter);
    }
    void mousePressEvent(QMouseEvent* event) override { m_editor.onGutterPressed(event->pos()); }

private:
    FileEditor& m_editor;
};

namespace {

constexpr int changeBarWidth = 3, gutterPadding = 8, noteRightMargin = 8, noteVerticalMargin = 2;
/// The width of the fold marker column, in pixels. The column lies between the change bar and the text.
constexpr int foldMarkerWidth = 15;
/// At most this many removed lines are shown for one hunk.
constexpr int removedLinesShownMax = 8;

} // namespace

FileEditor::FileEditor(QWidget* parent)
    : CompletingEditor(parent)
{
    auto* document = new QTextDocument(this);
    m_layout = new AnnotatedTextLayout(document);
    document->setDocumentLayout(m_layout);
    document->setDocumentMargin(2);
    setDocument(document);
    setObjectName(QStringLiteral("configurationText"));
    setAccessibleName(tr("Configuration file"));
    setProperty("kind", "file");
    setFrameShape(QFrame::NoFrame);
    setTabMovesFocus(true);
    new YamlHighlighter(document);
    m_gutter = new LineGutter(this);
    m_findBar = new FindBar(this);
    connect(m_findBar, &FindBar::matchesChanged, this, &FileEditor::updateExtraSelections);
    connect(this, &QPlainTextEdit::textChanged, this, &FileEditor::onTextChanged);
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, &FileEditor::onCursorMoved);
    connect(this, &QPlainTextEdit::updateRequest, this, [this] {
        m_gutter->update();
        positionNotes();
    });
    connect(&Theme::instance(), &Theme::changed, this, &FileEditor::applyTheme);
    applyTheme();
}

void FileEditor::applyTheme()
{
    setFont(Theme::mono());
    setViewportMargins(gutterWidth(), 0, 0, 0);
    showFindings(m_findings);
}

QString FileEditor::text() const
{
    return document()->toRawText().replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
}

void FileEditor::loadText(const QString& text)
{
    m_lastText = text;
    m_highlightedLine = -1;
    m_lineBeingEdited = -1;
    showFindings({});
    showDifference({});
    setPlainText(text);
}

void FileEditor::replaceText(const QString& text)
{
    if (text == this->text())
        return;
    const int line = textCursor().blockNumber(), column = textCursor().positionInBlock();
    const auto folded = folds();
    QTextCursor cursor(document());
    cursor.select(QTextCursor::Document);
    cursor.insertText(text);
    const auto block = document()->findBlockByNumber(std::min(line, document()->blockCount() - 1));
    cursor.setPosition(block.position() + std::min(column, block.length() - 1));
    setFolds(folded);
    setTextCursor(cursor);
    m_lineBeingEdited = -1;
}

void FileEditor::onTextChanged()
{
    const auto currentText = text();
    if (currentText == m_lastText)
        return; // Syntax highlighting also signals a text change.
    m_lastText = currentText;
    if (std::exchange(m_highlightedLine, -1) >= 0)
        viewport()->update();
    m_lineBeingEdited = textCursor().blockNumber();
    unfoldAtCursor();
    setViewportMargins(gutterWidth(), 0, 0, 0);
    if (!m_findBar->isHidden())
        m_findBar->updateMatches();
    Q_EMIT edited();
}

void FileEditor::onCursorMoved()
{
    if (!m_isSkippingFolds && !textCursor().block().isVisible())
        unfoldAtCursor();
    if (m_lineBeingEdited >= 0 && textCursor().blockNumber() != m_lineBeingEdited)
        showAllFindings();
}

void FileEditor::showAllFindings()
{
    m_lineBeingEdited = -1;
    layoutNotes();
}

/// Returns false for a finding on the line being edited, because that line may be unfinished.
bool FileEditor::isFindingVisible(const EditorFinding& finding) const { return finding.line != m_lineBeingEdited; }

void FileEditor::showDifference(const LineDifference& difference)
{
    m_difference = difference;
    layoutNotes();
}

void FileEditor::showFindings(const QList<EditorFinding>& findings)
{
    m_findings = findings;
    while (m_notes.size() > findings.size())
        delete m_notes.takeLast();
    for (int i = 0; i < findings.size(); ++i) {
        if (i == m_notes.size()) {
            auto* note = new LineNote(viewport());
            connect(note, &LineNote::fixRequested, this, [this, i] { applyFix(m_findings.value(i)); });
            m_notes << note;
        }
        m_notes[i]->showFinding(findings[i]);
    }
    layoutNotes();
}

void FileEditor::layoutNotes()
{
    const bool followsCursor = hasFocus() && viewport()->rect().contains(cursorRect());
    // The space above the line being edited stays as it is, so that no note moves that line.
    m_noteHeights.removeIf([this](QHash<int, int>::iterator entry) { return entry.key() >= m_lineBeingEdited; });
    for (int i = 0; i < m_notes.size(); ++i)
        if (m_findings[i].line > m_lineBeingEdited)
            m_noteHeights[m_findings[i].line] +=
                m_notes[i]->layoutForWidth(viewport()->width() - noteRightMargin) + 2 * noteVerticalMargin;
    auto spaceBelow = m_noteHeights;
    const int lineHeight = QFontMetrics(font()).height() + AnnotatedTextLayout::lineGap;
    for (const auto& removed : m_difference.removed)
        spaceBelow[std::max(0, removed.afterLine)] +=
            lineHeight * int(std::min<qsizetype>(removedLinesShownMax, removed.lines.size()));
    m_layout->setSpaceBelow(spaceBelow);
    if (followsCursor && !viewport()->rect().contains(cursorRect()))
        ensureCursorVisible();
    updateExtraSelections();
    positionNotes();
    viewport()->update();
    m_gutter->update();
    if (isPopupVisible()) // The edited line may have moved, so reposition the popup.
        FileEditor::offerCompletions();
}

void FileEditor::positionNotes()
{
    QHash<int, int> usedHeight; // By line, to stack several notes.
    for (int i = 0; i < m_notes.size(); ++i) {
        const auto block = document()->findBlockByNumber(m_findings[i].line);
        const bool isOnScreen = block.isVisible() && isFindingVisible(m_findings[i]) &&
            block.blockNumber() >= firstVisibleBlock().blockNumber();
        if (!isOnScreen) {
            m_notes[i]->hide();
            continue;
        }
        const int width = viewport()->width() - noteRightMargin;
        const int top = int(blockBoundingGeometry(block).translated(contentOffset()).top()) +
            m_layout->textHeight(block) + AnnotatedTextLayout::lineGap + usedHeight[m_findings[i].line];
        const int height = m_notes[i]->layoutForWidth(width);
        m_notes[i]->setGeometry(0, top + noteVerticalMargin, width, height);
        usedHeight[m_findings[i].line] += height + 2 * noteVerticalMargin;
        m_notes[i]->setVisible(m_findings[i].line > m_lineBeingEdited ||
            usedHeight[m_findings[i].line] <= m_noteHeights.value(m_findings[i].line));
    }
}

void FileEditor::updateExtraSelections()
{
    QList<QTextEdit::ExtraSelection> marks;
    for (const auto& finding : m_findings) {
        const auto block = document()->findBlockByNumber(finding.line);
        if (!block.isValid() || !isFindingVisible(finding))
            continue;
        const auto& colors = Theme::instance().colors();
        QTextCharFormat format;
        format.setUnderlineStyle(QTextCharFormat::SpellCheckUnderline);
        format.setUnderlineColor(finding.isError ? colors.alert : colors.pending);
        const int start = block.position(), last = block.length() - 1;
        const auto cursor =
            cursorOver(start + std::min(finding.column, last), start + std::min(finding.column + finding.length, last));
        marks.append({cursor, format});
    }
    setExtraSelections(marks + m_findBar->matchHighlights());
}

void FileEditor::repair(const EditorRepair& repair)
{
    const auto block = document()->findBlockByNumber(repair.line);
    if (!block.isValid() || block.text() != repair.lineText || repair.column >= block.length())
        return;
    const int at = block.position() + repair.column, end = at + int(repair.before.size());
    if (end >= document()->characterCount())
        return;
    const auto textUpTo = [&](int to) {
        return cursorOver(at, to).selectedText().replace(QChar::ParagraphSeparator, u'\n');
    };
    if (textUpTo(end) != repair.before)
        return; // The text was edited after linting.
    const int repairedEnd = std::min(at + int(repair.after.size()), document()->characterCount() - 1);
    if (repair.after.startsWith(repair.before) && textUpTo(repairedEnd) == repair.after)
        return; // Already applied: a second click before the next lint run.
    auto cursor = cursorOver(at, end);
    cursor.insertText(repair.after);
    setTextCursor(cursor);
    setFocus();
    showAllFindings();
}

void FileEditor::applyFix(const EditorFinding& finding)
{
    if (finding.repair)
        return repair(*finding.repair);
    const auto block = document()->findBlockByNumber(finding.line);
    if (!block.isValid() || finding.replacement.isEmpty() || finding.column + finding.length >= block.length())
        return;
    auto cursor = cursorOver(block.position() + finding.column, block.position() + finding.column + finding.length);
    cursor.insertText(finding.replacement);
    setTextCursor(cursor);
    setFocus();
    showAllFindings();
}

void FileEditor::goToFinding(int direction)
{
    if (m_findings.isEmpty())
        return;
    showAllFindings();
    const int line = textCursor().blockNumber();
    auto target = direction > 0 ? m_findings.front() : m_findings.back();
    for (int i = 0; i < m_findings.size(); ++i) {
        const auto& finding = m_findings[direction > 0 ? m_findings.size() - 1 - i : i];
        if (direction > 0 ? finding.line > line : finding.line < line)
            target = finding;
    }
    QTextCursor cursor(document()->findBlockByNumber(target.line));
    cursor.movePosition(
        QTextCursor::Right, QTextCursor::MoveAnchor, std::min(target.column, cursor.block().length() - 1));
    setTextCursor(cursor);
    ensureCursorVisible();
}

void FileEditor::goToLine(int line)
{
    QTextCursor cursor(document()->findBlockByNumber(line));
    cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    setTextCursor(cursor);
    centerCursor();
}

void FileEditor::highlightLine(int line)
{
    QTextCursor cursor(document()->findBlockByNumber(std::min(line, document()->blockCount() - 1)));
    cursor.movePosition(QTextCursor::EndOfBlock);
    setTextCursor(cursor);
    centerCursor();
    m_highlightedLine = cursor.blockNumber();
    viewport()->update();
}

int FileEditor::gutterWidth() const
{
    const int digits = std::max(2, int(QString::number(document()->blockCount()).size()));
    return QFontMetrics(font()).horizontalAdvance(u'0') * digits + gutterPadding + changeBarWidth + foldMarkerWidth + 6;
}

void FileEditor::forEachVisibleLine(const std::function<void(const QTextBlock&, const QRectF&)>& visit) const
{
    for (auto block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const auto bounds = blockBoundingGeometry(block).translated(contentOffset());
        if (bounds.top() > viewport()->height())
            break;
        if (block.isVisible())
            visit(block, bounds);
    }
}

void FileEditor::paintGutter(QPainter& painter)
{
    const auto& colors = Theme::instance().colors();
    painter.fillRect(m_gutter->rect(), colors.panel);
    painter.setFont(Theme::mono(0.85));
    const int lineHeight = QFontMetrics(font()).height(), width = m_gutter->width(),
              bar = width - foldMarkerWidth - changeBarWidth;
    forEachVisibleLine([&](const QTextBlock& block, const QRectF& bounds) {
        const int number = block.blockNumber(), top = int(bounds.top());
        const bool isChanged = m_difference.changed.contains(number);
        if (isChanged)
            painter.fillRect(QRect(bar, top - AnnotatedTextLayout::lineGap / 2, changeBarWidth,
                                 m_layout->textHeight(block) + AnnotatedTextLayout::lineGap),
                colors.accent);
        painter.setPen(colors.muted);
        painter.drawText(
            QRect(0, top, bar - 6, lineHeight), Qt::AlignRight | Qt::AlignVCenter, QString::number(number + 1));
        if (canFold(block))
            paintFoldMarker(painter, block, {width - foldMarkerWidth, top, foldMarkerWidth, lineHeight});
        for (const auto& removed : m_difference.removed)
            if (std::max(0, removed.afterLine) == number) {
                const int height = (lineHeight + AnnotatedTextLayout::lineGap) *
                    int(std::min<qsizetype>(removedLinesShownMax, removed.lines.size()));
                QPen pen(colors.muted, changeBarWidth);
                pen.setDashPattern({0.7, 0.7});
                pen.setCapStyle(Qt::FlatCap);
                painter.setPen(pen);
                const int end = int(bounds.bottom()) - AnnotatedTextLayout::lineGap / 2;
                painter.drawLine(bar + 1, end - height, bar + 1, end);
            }
    });
}

void FileEditor::onGutterPressed(const QPoint& at)
{
    QTextBlock pressed;
    forEachVisibleLine([&](const QTextBlock& block, const QRectF& bounds) {
        if (at.y() >= bounds.top() && at.y() < bounds.bottom())
            pressed = block;
    });
    if (pressed.isValid() && at.x() >= m_gutter->width() - foldMarkerWidth && canFold(pressed))
        toggleFold(pressed.blockNumber());
    else if (pressed.isValid() && !isReadOnly())
        Q_EMIT revertHunkRequested(pressed.blockNumber());
}

void FileEditor::setFolds(const LineFolds& folds)
{
    restoreFolds(*document(), folds);
    updateFoldVisibility();
}

void FileEditor::toggleFold(int lineHeight)
{
    const auto head = foldHead(document()->findBlockByNumber(lineHeight));
    if (!head.isValid())
        return;
    const int cursorLine = textCursor().blockNumber();
    if (!isFolded(head) && cursorLine > head.blockNumber() && cursorLine <= foldEnd(head)) {
        QTextCursor cursor(head); // Move the cursor out of the lines about to be hidden.
        cursor.movePosition(QTextCursor::EndOfBlock);
        setTextCursor(cursor);
    }
    setFolded(head, !isFolded(head));
    updateFoldVisibility();
}

void FileEditor::updateFoldVisibility()
{
    if (!applyFoldVisibility(*document()))
        return;
    m_layout->onFoldsChanged();
    layoutNotes();
}

void FileEditor::unfoldAtCursor()
{
    unfoldAround(textCursor().block());
    updateFoldVisibility();
}

bool FileEditor::foldHidesError(const QTextBlock& head) const
{
    const int last = isFolded(head) ? foldEnd(head) : -1;
    return std::ranges::any_of(m_findings, [&](const EditorFinding& finding) {
        return finding.isError && finding.line > head.blockNumber() && finding.line <= last;
    });
}

/// Paints a triangle that points down if the block is unfolded, and right if it is folded.
void FileEditor::paintFoldMarker(QPainter& painter, const QTextBlock& head, const QRect& bounds) const
{
    constexpr qreal halfWidth = 3.5, halfHeight = 2.2;
    const auto& colors = Theme::instance().colors();
    const auto middle = QRectF(bounds).center();
    const auto corner = [&](qreal along, qreal across) {
        return middle + (isFolded(head) ? QPointF(across, along) : QPointF(along, across));
    };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(foldHidesError(head) ? colors.alert : isFolded(head) ? colors.accent : colors.muted);
    painter.drawPolygon(
        QPolygonF{corner(-halfWidth, -halfHeight), corner(halfWidth, -halfHeight), corner(0, halfHeight)});
    painter.restore();
}

/// Paints the number of hidden lines after the first line of a folded block.
void FileEditor::paintFoldedCount(QPainter& painter, const QTextBlock& head, const QRectF& bounds) const
{
    const QFontMetrics metrics(font());
    const auto text = tr("… %n more line(s)", nullptr, foldEnd(head) - head.blockNumber());
    const auto last = head.layout()->lineAt(head.layout()->lineCount() - 1).naturalTextRect();
    const int left = int(contentOffset().x() + last.right()) + metrics.horizontalAdvance(u' ');
    painter.setFont(font());
    painter.setPen(Theme::instance().colors().muted);
    painter.drawText(QPoint(left, int(bounds.top() + last.top()) + metrics.ascent()), text);
}

void FileEditor::paintEvent(QPaintEvent* event)
{
    const auto& theme = Theme::instance();
    const int lineHeight = QFontMetrics(font()).height(), step = lineHeight + AnnotatedTextLayout::lineGap;
    {
        QPainter painter(viewport());
        forEachVisibleLine([&](const QTextBlock& block, const QRectF& bounds) {
            const bool isHighlighted = block.blockNumber() == m_highlightedLine;
            if (isHighlighted || m_difference.changed.contains(block.blockNumber()))
                painter.fillRect(QRect(0, int(bounds.top()) - AnnotatedTextLayout::lineGap / 2, viewport()->width(),
                                     m_layout->textHeight(block) + AnnotatedTextLayout::lineGap),
                    isHighlighted ? theme.soft(theme.colors().pending) : theme.colors().accentSoft);
        });
    }
    QPlainTextEdit::paintEvent(event);
    QPainter painter(viewport());
    forEachVisibleLine([&](const QTextBlock& block, const QRectF& bounds) {
        if (isFolded(block))
            paintFoldedCount(painter, block, bounds);
    });
    auto strikeOutFont = font();
    strikeOutFont.setStrikeOut(true);
    painter.setFont(strikeOutFont);
    painter.setPen(theme.colors().muted);
    const int left = int(contentOffset().x() + document()->documentMargin());
    forEachVisibleLine([&](const QTextBlock& block, const QRectF& bounds) {
        for (const auto& removed : m_difference.removed) {
            if (std::max(0, removed.afterLine) != block.blockNumber())
                continue;
            const int shown = int(std::min<qsizetype>(removedLinesShownMax, removed.lines.size()));
            int top = int(bounds.bottom()) - step * shown;
            for (int i = 0; i < shown; ++i, top += step) {
                const bool isOverflowLine =
                    i == removedLinesShownMax - 1 && removed.lines.size() > removedLinesShownMax;
                const auto text =
                    isOverflowLine ? tr("… %n more line(s)", nullptr, int(removed.lines.size()) - i) : removed.lines[i];
                const int indent =
                    int(text.size() - QStringView(text).trimmed().size()); // Don't strike through the indentation.
                const int begin =
                    left + QFontMetrics(font()).horizontalAdvance(u' ') * (text.startsWith(u' ') ? indent : 0);
                painter.drawText(QPoint(begin, top + QFontMetrics(font()).ascent()),
                    QFontMetrics(font()).elidedText(text.trimmed(), Qt::ElideRight, viewport()->width() - begin));
            }
        }
    });
}

void FileEditor::resizeEvent(QResizeEvent* event)
{
    QPlainTextEdit::resizeEvent(event);
    const auto text = viewport()->geometry();
    m_gutter->setGeometry(text.x() - gutterWidth(), text.y(), gutterWidth(), text.height());
    m_findBar->updatePosition();
    if (event->oldSize().width() != event->size().width())
        layoutNotes();
}

} // namespace halab::app
