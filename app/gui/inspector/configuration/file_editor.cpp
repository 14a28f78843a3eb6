#include "gui/inspector/configuration/file_editor.h"

#include "gui/inspector/configuration/find_bar.h"
#include "gui/inspector/configuration/line_note.h"
#include "gui/inspector/configuration/noted_layout.h"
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
    void mousePressEvent(QMouseEvent* event) override { m_editor.pressGutter(event->pos()); }

private:
    FileEditor& m_editor;
};

namespace {

constexpr int barWidth = 3, behindBar = 8, besideNote = 8, aboveNote = 2;
constexpr int foldWide = 15; ///< Between the change bar and the text.
/// At most this many removed lines are shown for one hunk.
constexpr int removedMax = 8;

} // namespace

FileEditor::FileEditor(QWidget* parent)
    : OfferingEditor(parent)
{
    auto* document = new QTextDocument(this);
    m_layout = new NotedLayout(document);
    document->setDocumentLayout(m_layout);
    document->setDocumentMargin(2);
    setDocument(document);
    setObjectName(QStringLiteral("configurationText"));
    setAccessibleName(tr("Configuration file"));
    setProperty("kind", "file");
    setFrameShape(QFrame::NoFrame);
    setTabLeaves(true);
    new YamlHighlighter(document);
    m_gutter = new LineGutter(this);
    m_find = new FindBar(this);
    connect(m_find, &FindBar::changed, this, &FileEditor::markText);
    connect(this, &QPlainTextEdit::textChanged, this, &FileEditor::textEdited);
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, &FileEditor::cursorMoved);
    connect(this, &QPlainTextEdit::updateRequest, this, [this] {
        m_gutter->update();
        placeNotes();
    });
    connect(&Theme::instance(), &Theme::changed, this, &FileEditor::applyTheme);
    applyTheme();
}

FileEditor::~FileEditor() = default;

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

void FileEditor::showText(const QString& text)
{
    m_known = text;
    m_pointedLine = -1;
    m_writtenLine = -1;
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
    m_writtenLine = -1;
}

void FileEditor::textEdited()
{
    const auto now = text();
    if (now == m_known)
        return; // Syntax highlighting also signals a text change.
    m_known = now;
    if (std::exchange(m_pointedLine, -1) >= 0)
        viewport()->update();
    m_writtenLine = textCursor().blockNumber();
    openAtCursor();
    setViewportMargins(gutterWidth(), 0, 0, 0);
    if (!m_find->isHidden())
        m_find->look();
    Q_EMIT edited();
}

void FileEditor::cursorMoved()
{
    if (!m_isWalking && !textCursor().block().isVisible())
        openAtCursor();
    if (m_writtenLine >= 0 && textCursor().blockNumber() != m_writtenLine)
        showAllFindings();
}

void FileEditor::showAllFindings()
{
    m_writtenLine = -1;
    arrangeNotes();
}

/// Findings on the line being edited are hidden, since it may be unfinished.
bool FileEditor::isShown(const Finding& finding) const { return finding.line != m_writtenLine; }

void FileEditor::showDifference(const LineDifference& difference)
{
    m_difference = difference;
    arrangeNotes();
}

void FileEditor::showFindings(const QList<Finding>& findings)
{
    m_findings = findings;
    while (m_notes.size() > findings.size())
        delete m_notes.takeLast();
    for (int i = 0; i < findings.size(); ++i) {
        if (i == m_notes.size()) {
            auto* note = new LineNote(viewport());
            connect(note, &LineNote::fixWanted, this, [this, i] { fix(m_findings.value(i)); });
            m_notes << note;
        }
        m_notes[i]->show(findings[i]);
    }
    arrangeNotes();
}

void FileEditor::arrangeNotes()
{
    QHash<int, int> room;
    for (int i = 0; i < m_notes.size(); ++i)
        if (isShown(m_findings[i]))
            room[m_findings[i].line] += m_notes[i]->arrange(viewport()->width() - besideNote) + 2 * aboveNote;
    const int line = QFontMetrics(font()).height() + NotedLayout::gap;
    for (const auto& place : m_difference.removed)
        room[std::max(0, place.after)] += line * int(std::min<qsizetype>(removedMax, place.lines.size()));
    m_layout->setRoom(room);
    markText();
    placeNotes();
    viewport()->update();
    m_gutter->update();
    if (isOffering()) // The edited line may have moved, so reposition the popup.
        FileEditor::offer();
}

void FileEditor::placeNotes()
{
    QHash<int, int> taken; // By line, to stack several notes.
    for (int i = 0; i < m_notes.size(); ++i) {
        const auto block = document()->findBlockByNumber(m_findings[i].line);
        const bool isInSight =
            block.isVisible() && isShown(m_findings[i]) && block.blockNumber() >= firstVisibleBlock().blockNumber();
        m_notes[i]->setVisible(isInSight);
        if (!isInSight)
            continue;
        const int width = viewport()->width() - besideNote;
        const int top = int(blockBoundingGeometry(block).translated(contentOffset()).top()) +
            m_layout->textHeight(block) + NotedLayout::gap + taken[m_findings[i].line];
        const int height = m_notes[i]->arrange(width);
        m_notes[i]->setGeometry(0, top + aboveNote, width, height);
        taken[m_findings[i].line] += height + 2 * aboveNote;
    }
}

void FileEditor::markText()
{
    QList<QTextEdit::ExtraSelection> marks;
    for (const auto& finding : m_findings) {
        const auto block = document()->findBlockByNumber(finding.line);
        if (!block.isValid() || !isShown(finding))
            continue;
        const auto& colors = Theme::instance().colors();
        QTextCharFormat format;
        format.setUnderlineStyle(QTextCharFormat::SpellCheckUnderline);
        format.setUnderlineColor(finding.isError ? colors.alert : colors.pending);
        QTextCursor cursor(block);
        const int last = block.length() - 1;
        cursor.setPosition(block.position() + std::min(finding.column, last));
        cursor.setPosition(block.position() + std::min(finding.column + finding.length, last), QTextCursor::KeepAnchor);
        marks.append({cursor, format});
    }
    setExtraSelections(marks + m_find->marks());
}

void FileEditor::repair(const Repair& repair)
{
    const auto block = document()->findBlockByNumber(repair.line);
    if (!block.isValid() || block.text() != repair.lineText || repair.column >= block.length())
        return;
    const int at = block.position() + repair.column, end = at + int(repair.before.size());
    if (end >= document()->characterCount())
        return;
    QTextCursor cursor(document());
    cursor.setPosition(at);
    cursor.setPosition(end, QTextCursor::KeepAnchor);
    const auto selected = [&cursor] { return cursor.selectedText().replace(QChar::ParagraphSeparator, u'\n'); };
    if (selected() != repair.before)
        return; // The text was edited after linting.
    cursor.setPosition(at);
    cursor.setPosition(
        std::min(at + int(repair.after.size()), document()->characterCount() - 1), QTextCursor::KeepAnchor);
    if (repair.after.startsWith(repair.before) && selected() == repair.after)
        return; // Already applied: a second click before the next lint run.
    cursor.setPosition(at);
    cursor.setPosition(end, QTextCursor::KeepAnchor);
    cursor.insertText(repair.after);
    setTextCursor(cursor);
    setFocus();
    showAllFindings();
}

void FileEditor::fix(const Finding& finding)
{
    if (finding.repair)
        return repair(*finding.repair);
    const auto block = document()->findBlockByNumber(finding.line);
    if (!block.isValid() || finding.fix.isEmpty() || finding.column + finding.length >= block.length())
        return;
    QTextCursor cursor(block);
    cursor.setPosition(block.position() + finding.column);
    cursor.setPosition(block.position() + finding.column + finding.length, QTextCursor::KeepAnchor);
    cursor.insertText(finding.fix);
    setTextCursor(cursor);
    setFocus();
    showAllFindings();
}

void FileEditor::goToFinding(int by)
{
    if (m_findings.isEmpty())
        return;
    showAllFindings();
    const int line = textCursor().blockNumber();
    auto wanted = by > 0 ? m_findings.front() : m_findings.back();
    for (int i = 0; i < m_findings.size(); ++i) {
        const auto& one = m_findings[by > 0 ? m_findings.size() - 1 - i : i];
        if (by > 0 ? one.line > line : one.line < line)
            wanted = one;
    }
    QTextCursor cursor(document()->findBlockByNumber(wanted.line));
    cursor.movePosition(
        QTextCursor::Right, QTextCursor::MoveAnchor, std::min(wanted.column, cursor.block().length() - 1));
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

void FileEditor::pointAt(int line)
{
    QTextCursor cursor(document()->findBlockByNumber(std::min(line, document()->blockCount() - 1)));
    cursor.movePosition(QTextCursor::EndOfBlock);
    setTextCursor(cursor);
    centerCursor();
    m_pointedLine = cursor.blockNumber();
    viewport()->update();
}

int FileEditor::gutterWidth() const
{
    const int digits = std::max(2, int(QString::number(document()->blockCount()).size()));
    return QFontMetrics(font()).horizontalAdvance(u'0') * digits + behindBar + barWidth + foldWide + 6;
}

void FileEditor::eachLine(const std::function<void(const QTextBlock&, const QRectF&)>& use) const
{
    for (auto block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const auto place = blockBoundingGeometry(block).translated(contentOffset());
        if (place.top() > viewport()->height())
            break;
        if (block.isVisible())
            use(block, place);
    }
}

void FileEditor::paintGutter(QPainter& painter)
{
    const auto& colors = Theme::instance().colors();
    painter.fillRect(m_gutter->rect(), colors.panel);
    painter.setFont(Theme::mono(0.85));
    const int line = QFontMetrics(font()).height(), width = m_gutter->width(), bar = width - foldWide - barWidth;
    eachLine([&](const QTextBlock& block, const QRectF& place) {
        const int number = block.blockNumber(), top = int(place.top());
        const bool isChanged = m_difference.changed.contains(number);
        if (isChanged)
            painter.fillRect(
                QRect(bar, top - NotedLayout::gap / 2, barWidth, m_layout->textHeight(block) + NotedLayout::gap),
                colors.accent);
        painter.setPen(colors.muted);
        painter.drawText(QRect(0, top, bar - 6, line), Qt::AlignRight | Qt::AlignVCenter, QString::number(number + 1));
        if (canFold(block))
            paintFold(painter, block, {width - foldWide, top, foldWide, line});
        for (const auto& gone : m_difference.removed)
            if (std::max(0, gone.after) == number) {
                const int height = (line + NotedLayout::gap) * int(std::min<qsizetype>(removedMax, gone.lines.size()));
                QPen pen(colors.muted, barWidth);
                pen.setDashPattern({0.7, 0.7});
                pen.setCapStyle(Qt::FlatCap);
                painter.setPen(pen);
                const int end = int(place.bottom()) - NotedLayout::gap / 2;
                painter.drawLine(bar + 1, end - height, bar + 1, end);
            }
    });
}

void FileEditor::pressGutter(const QPoint& at)
{
    QTextBlock pressed;
    eachLine([&](const QTextBlock& block, const QRectF& place) {
        if (at.y() >= place.top() && at.y() < place.bottom())
            pressed = block;
    });
    if (pressed.isValid() && at.x() >= m_gutter->width() - foldWide && canFold(pressed))
        toggleFold(pressed.blockNumber());
    else if (pressed.isValid() && !isReadOnly())
        Q_EMIT putBackWanted(pressed.blockNumber());
}

void FileEditor::setFolds(const LineFolds& folds)
{
    markFolds(*document(), folds);
    arrangeFolds();
}

void FileEditor::toggleFold(int line)
{
    const auto head = foldHead(document()->findBlockByNumber(line));
    if (!head.isValid())
        return;
    const int cursorLine = textCursor().blockNumber();
    if (!isFolded(head) && cursorLine > head.blockNumber() && cursorLine <= foldEnd(head)) {
        QTextCursor cursor(head); // Move the cursor out of the lines about to be hidden.
        cursor.movePosition(QTextCursor::EndOfBlock);
        setTextCursor(cursor);
    }
    setFolded(head, !isFolded(head));
    arrangeFolds();
}

void FileEditor::arrangeFolds()
{
    if (!hideFolded(*document()))
        return;
    m_layout->linesFolded();
    arrangeNotes();
}

void FileEditor::openAtCursor()
{
    unfoldAround(textCursor().block());
    arrangeFolds();
}

bool FileEditor::hidesError(const QTextBlock& head) const
{
    const int last = isFolded(head) ? foldEnd(head) : -1;
    return std::ranges::any_of(m_findings,
        [&](const Finding& one) { return one.isError && one.line > head.blockNumber() && one.line <= last; });
}

/// Paints a triangle that points down if the block is unfolded, and right if it is folded.
void FileEditor::paintFold(QPainter& painter, const QTextBlock& head, const QRect& place) const
{
    constexpr qreal half = 3.5, flat = 2.2;
    const auto& colors = Theme::instance().colors();
    const auto middle = QRectF(place).center();
    const auto corner = [&](qreal along, qreal across) {
        return middle + (isFolded(head) ? QPointF(across, along) : QPointF(along, across));
    };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(hidesError(head) ? colors.alert : isFolded(head) ? colors.accent : colors.muted);
    painter.drawPolygon(QPolygonF{corner(-half, -flat), corner(half, -flat), corner(0, flat)});
    painter.restore();
}

/// Paints the number of hidden lines after the first line of a folded block.
void FileEditor::paintFoldedCount(QPainter& painter, const QTextBlock& head, const QRectF& place) const
{
    const QFontMetrics metrics(font());
    const auto text = tr("… %n more line(s)", nullptr, foldEnd(head) - head.blockNumber());
    const auto last = head.layout()->lineAt(head.layout()->lineCount() - 1).naturalTextRect();
    const int left = int(contentOffset().x() + last.right()) + metrics.horizontalAdvance(u' ');
    painter.setFont(font());
    painter.setPen(Theme::instance().colors().muted);
    painter.drawText(QPoint(left, int(place.top() + last.top()) + metrics.ascent()), text);
}

void FileEditor::paintEvent(QPaintEvent* event)
{
    const auto& theme = Theme::instance();
    const int line = QFontMetrics(font()).height(), step = line + NotedLayout::gap;
    {
        QPainter painter(viewport());
        eachLine([&](const QTextBlock& block, const QRectF& place) {
            const bool isPointedAt = block.blockNumber() == m_pointedLine;
            if (isPointedAt || m_difference.changed.contains(block.blockNumber()))
                painter.fillRect(QRect(0, int(place.top()) - NotedLayout::gap / 2, viewport()->width(),
                                     m_layout->textHeight(block) + NotedLayout::gap),
                    isPointedAt ? theme.soft(theme.colors().pending) : theme.colors().accentSoft);
        });
    }
    QPlainTextEdit::paintEvent(event);
    QPainter painter(viewport());
    eachLine([&](const QTextBlock& block, const QRectF& place) {
        if (isFolded(block))
            paintFoldedCount(painter, block, place);
    });
    auto struck = font();
    struck.setStrikeOut(true);
    painter.setFont(struck);
    painter.setPen(theme.colors().muted);
    const int left = int(contentOffset().x() + document()->documentMargin());
    eachLine([&](const QTextBlock& block, const QRectF& place) {
        for (const auto& gone : m_difference.removed) {
            if (std::max(0, gone.after) != block.blockNumber())
                continue;
            const int shown = int(std::min<qsizetype>(removedMax, gone.lines.size()));
            int top = int(place.bottom()) - step * shown;
            for (int i = 0; i < shown; ++i, top += step) {
                const bool isRest = i == removedMax - 1 && gone.lines.size() > removedMax;
                const auto text = isRest ? tr("… %n more line(s)", nullptr, int(gone.lines.size()) - i) : gone.lines[i];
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
    m_find->place();
    if (event->oldSize().width() != event->size().width())
        arrangeNotes();
}

} // namespace halab::app
