#include "gui/operate/export/reasoned_text.h"

#include "base/words.h"
#include "gui/inspector/configuration/yaml_highlighter.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMimeData>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>
#include <functional>

namespace halab::app {

/// A margin next to the viewport that a callback paints. Used for the line numbers and the reasons.
class TextMargin : public QWidget {
public:
    TextMargin(ReasonedText* text, std::function<void(QPainter&, int)> paint)
        : QWidget(text)
        , m_paint(std::move(paint))
    {
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        m_paint(painter, width());
    }

private:
    std::function<void(QPainter&, int)> m_paint;
};

namespace {

/// Marks a text block as an inline reason rather than a line of the file.
constexpr int isReason = QTextFormat::UserProperty;

/// Highlights YAML, skipping the inline reasons.
class FileHighlighter : public YamlHighlighter {
public:
    using YamlHighlighter::YamlHighlighter;

protected:
    void highlightBlock(const QString& text) override
    {
        if (currentBlock().blockFormat().boolProperty(isReason))
            setCurrentBlockState(previousBlockState());
        else
            YamlHighlighter::highlightBlock(text);
    }
};

constexpr int markWidth = 3, besideNumber = 6, besideReasonedText = 12, connector = 10;
constexpr int hangingBlanks = 2;
/// In multiples of the font size: the view width from which reasons get their own column, and that column's width.
constexpr int columnFromLetters = 62, columnLetters = 25;
constexpr qreal reasonScale = 0.95;

bool isYaml(const QString& path)
{
    return path.endsWith(QStringLiteral(".yml")) || path.endsWith(QStringLiteral(".yaml"));
}

} // namespace

ReasonedText::ReasonedText(QWidget* parent)
    : QTextEdit(parent)
{
    setObjectName(QStringLiteral("exportText"));
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setTabChangesFocus(true);
    setMouseTracking(true);
    viewport()->setMouseTracking(true);
    m_numbers = new TextMargin(this, [this](QPainter& painter, int width) { paintNumbers(painter, width); });
    m_reasons = new TextMargin(this, [this](QPainter& painter, int width) { paintReasons(painter, width); });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this] {
        m_numbers->update();
        m_reasons->update();
    });
    connect(this, &QTextEdit::cursorPositionChanged, this, [this] {
        if (hasFocus())
            light(markAt(m_lineOfBlock.value(textCursor().blockNumber(), -1)));
    });
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        fill();
        arrange();
    });
}

void ReasonedText::show(const QString& path, const deploy::Lines& lines, bool isNew)
{
    m_path = path;
    m_text = QString::fromStdString(deploy::textOf(lines));
    m_lines.clear();
    m_marks.clear();
    m_lit = -1;
    const deploy::Line* before = nullptr;
    for (const auto& line : lines) {
        const bool isMarked = isNew ? !line.reason.says.empty() : line.origin != deploy::Line::Origin::Kept;
        const bool goesOn = before && isMarked && !m_marks.isEmpty() && m_marks.back().last == m_lines.size() - 1 &&
            before->reason.says == line.reason.says && before->origin == line.origin;
        if (goesOn)
            m_marks.back().last = int(m_lines.size());
        else if (isMarked)
            m_marks.append({.first = int(m_lines.size()),
                .last = int(m_lines.size()),
                .reason = line.reason.says.empty() ? QString() : shownText(Words::tr(line.reason.says.data())),
                .isMeasured = line.reason.isMeasured,
                .isChanged = line.origin == deploy::Line::Origin::Changed});
        m_lines << shownLine(line.text);
        before = &line;
    }
    setAccessibleName(path);
    fill();
    arrange();
    verticalScrollBar()->setValue(0);
}

void ReasonedText::setReasonsShown(bool shown)
{
    m_isShowing = shown;
    fill();
    arrange();
}

QString ReasonedText::spoken(const Mark& mark) const
{
    const auto where = mark.first == mark.last ? tr("line %1").arg(mark.first + 1)
                                               : tr("lines %1 to %2").arg(mark.first + 1).arg(mark.last + 1);
    const auto what = mark.isChanged ? tr("changed") : tr("added");
    return QStringLiteral("%1, %2. %3").arg(where, what, mark.reason);
}

bool ReasonedText::hasColumn() const
{
    return m_isShowing && !m_marks.isEmpty() && width() >= columnFromLetters * Theme::letter();
}

/// Creates one text block per line. Without a reason column, each reason becomes an extra block.
void ReasonedText::fill()
{
    m_hadColumn = hasColumn();
    m_lineOfBlock.clear();
    m_blockOfLine.clear();
    setFont(Theme::mono());
    document()->clear();
    document()->setDocumentMargin(4);
    const int blank = QFontMetrics(Theme::mono()).horizontalAdvance(u' ');
    QTextCursor cursor(document());
    cursor.beginEditBlock();
    const auto add = [&](const QString& text, const QTextBlockFormat& block, const QTextCharFormat& letters, int line) {
        if (!m_lineOfBlock.isEmpty())
            cursor.insertBlock();
        cursor.setBlockFormat(block);
        cursor.setBlockCharFormat(letters);
        cursor.insertText(text, letters);
        m_lineOfBlock << line;
    };
    QTextCharFormat code, comment, reason;
    code.setFont(Theme::mono());
    comment = code;
    comment.setForeground(Theme::instance().colors().syntax.comment);
    reason.setFont(Theme::font(reasonScale));
    reason.setForeground(Theme::instance().colors().muted);
    const bool isText = m_path.endsWith(QStringLiteral(".md"));
    for (int line = 0; line < m_lines.size(); ++line) {
        const auto& text = m_lines[line];
        const auto begins = std::ranges::find_if_not(text, [](QChar c) { return c == u' '; }) - text.begin();
        QTextBlockFormat format; // wrapped lines get a hanging indent
        format.setLeftMargin(qreal(blank) * (int(begins) + hangingBlanks));
        format.setTextIndent(-format.leftMargin());
        format.setLineHeight(3, QTextBlockFormat::LineDistanceHeight);
        m_blockOfLine << int(m_lineOfBlock.size());
        add(text, format, !isText && text.trimmed().startsWith(u'#') ? comment : code, line);
        if (const int mark = markAt(line);
            m_isShowing && !m_hadColumn && mark >= 0 && m_marks[mark].last == line && !m_marks[mark].reason.isEmpty()) {
            QTextBlockFormat below;
            below.setLeftMargin(qreal(blank) * (int(begins) + hangingBlanks));
            below.setBottomMargin(4);
            below.setProperty(isReason, true);
            add(m_marks[mark].reason, below, reason, -1);
        }
    }
    cursor.endEditBlock();
    delete document()->findChild<YamlHighlighter*>();
    if (isYaml(m_path))
        new FileHighlighter(document());
    moveCursor(QTextCursor::Start);
}

void ReasonedText::arrange()
{
    setViewportMargins(gutterWidth(), 0, hasColumn() ? columnLetters * Theme::letter() : 0, 0);
    placeMargins();
}

void ReasonedText::placeMargins()
{
    const auto inside = viewport()->geometry();
    m_numbers->setGeometry(inside.left() - gutterWidth(), inside.top(), gutterWidth(), inside.height());
    m_reasons->setGeometry(inside.right() + 1, inside.top(), columnLetters * Theme::letter(), inside.height());
    m_reasons->setVisible(hasColumn());
    m_numbers->update();
    m_reasons->update();
}

void ReasonedText::resizeEvent(QResizeEvent* event)
{
    QTextEdit::resizeEvent(event);
    if (hasColumn() != m_hadColumn) {
        fill();
        arrange();
    }
    placeMargins();
}

int ReasonedText::gutterWidth() const
{
    const int digits = std::max(2, int(QString::number(m_lines.size()).size()));
    return QFontMetrics(Theme::mono()).horizontalAdvance(u'0') * (digits + 1) + markWidth + 3 * besideNumber;
}

int ReasonedText::markAt(int line) const
{
    for (int i = 0; i < m_marks.size(); ++i)
        if (line >= m_marks[i].first && line <= m_marks[i].last)
            return i;
    return -1;
}

/// Returns a full-width rectangle in viewport coordinates.
QRect ReasonedText::placeOfLines(int first, int last) const
{
    const auto place = [&](int line) {
        return document()->documentLayout()->blockBoundingRect(
            document()->findBlockByNumber(m_blockOfLine.value(line)));
    };
    const int top = int(place(first).top()) - verticalScrollBar()->value();
    const int bottom = int(place(last).bottom()) - verticalScrollBar()->value();
    return {0, top, viewport()->width(), bottom - top};
}

void ReasonedText::paintEvent(QPaintEvent* event)
{
    if (m_isShowing) {
        QPainter painter(viewport());
        const auto& theme = Theme::instance();
        for (int i = 0; i < m_marks.size(); ++i)
            painter.fillRect(placeOfLines(m_marks[i].first, m_marks[i].last),
                i == m_lit ? theme.soft(theme.colors().accent) : theme.colors().accentSoft);
    }
    QTextEdit::paintEvent(event);
}

void ReasonedText::paintNumbers(QPainter& painter, int width) const
{
    const auto& colors = Theme::instance().colors();
    const int sign = QFontMetrics(Theme::mono()).horizontalAdvance(u'0') + besideNumber;
    const int high = QFontMetrics(Theme::mono()).height();
    for (const auto& mark : m_isShowing ? m_marks : QList<Mark>()) {
        const auto place = placeOfLines(mark.first, mark.last);
        painter.fillRect(QRect(0, place.top(), width, place.height()), colors.accentSoft);
        painter.fillRect(QRect(0, place.top(), markWidth, place.height()), colors.accent);
    }
    for (int line = 0; line < m_lines.size(); ++line) {
        const auto place = placeOfLines(line, line);
        if (place.bottom() < 0 || place.top() > height())
            continue;
        const int mark = m_isShowing ? markAt(line) : -1;
        if (mark >= 0) {
            painter.setFont(Theme::mono());
            painter.setPen(colors.accentText);
            painter.drawText(QRect(width - sign, place.top(), sign - besideNumber, high), Qt::AlignCenter,
                m_marks[mark].isChanged ? QStringLiteral("~") : QStringLiteral("+"));
        }
        painter.setFont(Theme::mono(0.88));
        painter.setPen(colors.muted);
        painter.drawText(QRect(markWidth, place.top(), width - sign - markWidth - besideNumber, high),
            Qt::AlignRight | Qt::AlignVCenter, QString::number(line + 1));
    }
}

/// A reason that is taller than its lines pushes the next reason down.
void ReasonedText::paintReasons(QPainter& painter, int width) const
{
    const auto& theme = Theme::instance();
    const int text = width - besideReasonedText - connector - besideNumber;
    int free = -verticalScrollBar()->value();
    for (int i = 0; i < m_marks.size(); ++i) {
        const auto& mark = m_marks[i];
        if (mark.reason.isEmpty())
            continue;
        const auto place = placeOfLines(mark.first, mark.last);
        const auto font = Theme::font(reasonScale, i == m_lit ? QFont::DemiBold : QFont::Normal);
        const auto said = mark.isMeasured ? tr("%1 (measured)").arg(mark.reason) : mark.reason;
        const int needed = wrappedTextHeight(said, font, text), top = std::max(place.top(), free);
        const int letterMiddle = QFontMetrics(font).height() / 2;
        painter.setPen(theme.colors().muted);
        painter.drawLine(0, place.top() + letterMiddle, connector / 2, place.top() + letterMiddle);
        painter.drawLine(connector / 2, place.top() + letterMiddle, connector / 2, top + letterMiddle);
        painter.drawLine(connector / 2, top + letterMiddle, connector, top + letterMiddle);
        painter.setFont(font);
        painter.setPen(theme.colors().text);
        drawWrappedText(painter, {connector + besideNumber, top, text, needed}, said);
        free = top + needed + besideNumber;
    }
}

void ReasonedText::light(int mark)
{
    if (mark == m_lit)
        return;
    m_lit = mark;
    setAccessibleDescription(mark < 0 ? QString() : spoken(m_marks[mark]));
    viewport()->update();
    m_reasons->update();
}

void ReasonedText::goToMark(int by)
{
    if (m_marks.isEmpty())
        return;
    const int line = m_lineOfBlock.value(textCursor().blockNumber(), 0);
    int wanted = by > 0 ? 0 : int(m_marks.size()) - 1; // wrap around if there is no further one
    for (int i = 0; i < m_marks.size(); ++i) {
        const int one = by > 0 ? int(m_marks.size()) - 1 - i : i;
        if (by > 0 ? m_marks[one].first > line : m_marks[one].last < line)
            wanted = one;
    }
    setFocus();
    setTextCursor(QTextCursor(document()->findBlockByNumber(m_blockOfLine.value(m_marks[wanted].first))));
    ensureCursorVisible();
    light(wanted);
}

void ReasonedText::keyPressEvent(QKeyEvent* event)
{
    if (event == QKeySequence::Copy && !textCursor().hasSelection())
        return QGuiApplication::clipboard()->setText(text());
    if (event->key() == Qt::Key_F8)
        return goToMark(event->modifiers() & Qt::ShiftModifier ? -1 : 1);
    QTextEdit::keyPressEvent(event);
}

void ReasonedText::mouseMoveEvent(QMouseEvent* event)
{
    QTextEdit::mouseMoveEvent(event);
    if (event->buttons() == Qt::NoButton)
        light(markAt(m_lineOfBlock.value(cursorForPosition(event->pos()).blockNumber(), -1)));
}

/// Omits the inline reasons from copied text.
QMimeData* ReasonedText::createMimeDataFromSelection() const
{
    const auto chosen = textCursor();
    QStringList lines;
    for (auto block = document()->findBlock(chosen.selectionStart());
         block.isValid() && block.position() < chosen.selectionEnd(); block = block.next()) {
        if (m_lineOfBlock.value(block.blockNumber(), -1) < 0)
            continue;
        const int from = std::max(0, chosen.selectionStart() - block.position());
        lines << block.text().mid(from, chosen.selectionEnd() - block.position() - from);
    }
    auto* data = new QMimeData;
    data->setText(lines.join(u'\n'));
    return data;
}

} // namespace halab::app
