#include "gui/operate/export/annotated_file_view.h"

#include "base/i18n.h"
#include "gui/inspector/configuration/pasted_text.h"
#include "gui/inspector/configuration/yaml_highlighter.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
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

/// A margin next to the viewport, painted by a callback. Used for the line numbers and for the explanations of added or
/// changed lines.
class TextMargin : public QWidget {
public:
    TextMargin(AnnotatedFileView* text, std::function<void(QPainter&, int)> paint)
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

/// Marks a text block as an inline explanation of a change, rather than a line of the file.
constexpr int isReasonProperty = QTextFormat::UserProperty;

/// Highlights YAML, skipping the explanations that are inserted between the file's lines.
class FileHighlighter : public YamlHighlighter {
public:
    using YamlHighlighter::YamlHighlighter;

protected:
    void highlightBlock(const QString& text) override
    {
        if (currentBlock().blockFormat().boolProperty(isReasonProperty))
            setCurrentBlockState(previousBlockState());
        else
            YamlHighlighter::highlightBlock(text);
    }
};

constexpr int annotationBarWidth = 3, lineNumberPadding = 6, reasonRightMargin = 12, connectorWidth = 10;
constexpr int hangingIndentSpaces = 2;
/// Widths in multiples of the font size. In a view at least reasonColumnThreshold wide, the explanations of changes get
/// their own column, which is reasonColumnWidth wide.
constexpr int reasonColumnThreshold = 62, reasonColumnWidth = 25;
constexpr qreal reasonFontScale = 0.95;

bool isYaml(const QString& path)
{
    return path.endsWith(QStringLiteral(".yml")) || path.endsWith(QStringLiteral(".yaml"));
}

} // namespace

AnnotatedFileView::AnnotatedFileView(QWidget* parent)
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
    m_lineNumberGutter =
        new TextMargin(this, [this](QPainter& painter, int width) { paintLineNumbers(painter, width); });
    m_reasonColumn = new TextMargin(this, [this](QPainter& painter, int width) { paintReasons(painter, width); });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this] {
        m_lineNumberGutter->update();
        m_reasonColumn->update();
    });
    connect(this, &QTextEdit::cursorPositionChanged, this, [this] {
        if (hasFocus())
            highlightAnnotation(annotationAt(m_lineOfBlock.value(textCursor().blockNumber(), -1)));
    });
    connect(&Theme::instance(), &Theme::changed, this, &AnnotatedFileView::rebuildDocument);
}

void AnnotatedFileView::show(const QString& path, const deploy::AnnotatedLines& lines, bool isNew)
{
    m_path = path;
    m_text = QString::fromStdString(deploy::textOf(lines));
    m_lines.clear();
    m_annotations.clear();
    m_highlighted = -1;
    const deploy::AnnotatedLine* previous = nullptr;
    for (const auto& line : lines) {
        const bool isMarked =
            isNew ? !line.reason.text.empty() : line.origin != deploy::AnnotatedLine::Origin::Unchanged;
        const bool extendsPrevious = previous && isMarked && !m_annotations.isEmpty() &&
            m_annotations.back().last == m_lines.size() - 1 && previous->reason.text == line.reason.text &&
            previous->origin == line.origin;
        if (extendsPrevious)
            m_annotations.back().last = int(m_lines.size());
        else if (isMarked)
            m_annotations.append({.first = int(m_lines.size()),
                .last = int(m_lines.size()),
                .reason = line.reason.text.empty() ? QString() : sanitizeText(I18n::tr(line.reason.text.data())),
                .isMeasured = line.reason.isMeasured,
                .isChanged = line.origin == deploy::AnnotatedLine::Origin::Changed});
        m_lines << sanitizeLine(line.text);
        previous = &line;
    }
    setAccessibleName(path);
    rebuildDocument();
    verticalScrollBar()->setValue(0);
}

void AnnotatedFileView::setReasonsShown(bool shown)
{
    m_showsAnnotations = shown;
    rebuildDocument();
}

QString AnnotatedFileView::accessibleText(const Annotation& annotation) const
{
    const auto lineRange = annotation.first == annotation.last
        ? tr("line %1").arg(annotation.first + 1)
        : tr("lines %1 to %2").arg(annotation.first + 1).arg(annotation.last + 1);
    const auto changeKind = annotation.isChanged ? tr("changed") : tr("added");
    return QStringLiteral("%1, %2. %3").arg(lineRange, changeKind, annotation.reason);
}

bool AnnotatedFileView::hasReasonColumn() const
{
    return m_showsAnnotations && !m_annotations.isEmpty() && width() >= reasonColumnThreshold * Theme::letter();
}

/// Rebuilds the document with one text block per line of the file. If the explanations of changes have no column of
/// their own, each is inserted as an extra block.
void AnnotatedFileView::rebuildDocument()
{
    m_hadReasonColumn = hasReasonColumn();
    m_lineOfBlock.clear();
    m_blockOfLine.clear();
    setFont(Theme::mono());
    document()->clear();
    document()->setDocumentMargin(4);
    const int spaceWidth = QFontMetrics(Theme::mono()).horizontalAdvance(u' ');
    QTextCursor cursor(document());
    cursor.beginEditBlock();
    const auto add = [&](const QString& text, const QTextBlockFormat& block, const QTextCharFormat& charFormat,
                         int line) {
        if (!m_lineOfBlock.isEmpty())
            cursor.insertBlock();
        cursor.setBlockFormat(block);
        cursor.setBlockCharFormat(charFormat);
        cursor.insertText(text, charFormat);
        m_lineOfBlock << line;
    };
    QTextCharFormat code, comment, reason;
    code.setFont(Theme::mono());
    comment = code;
    comment.setForeground(Theme::instance().colors().syntax.comment);
    reason.setFont(Theme::font(reasonFontScale));
    reason.setForeground(Theme::instance().colors().muted);
    const bool isMarkdown = m_path.endsWith(QStringLiteral(".md"));
    for (int line = 0; line < m_lines.size(); ++line) {
        const auto& text = m_lines[line];
        const int indent = countLeadingSpaces(text);
        QTextBlockFormat format; // wrapped lines get a hanging indent
        format.setLeftMargin(qreal(spaceWidth) * (indent + hangingIndentSpaces));
        format.setTextIndent(-format.leftMargin());
        format.setLineHeight(3, QTextBlockFormat::LineDistanceHeight);
        m_blockOfLine << int(m_lineOfBlock.size());
        add(text, format, !isMarkdown && text.trimmed().startsWith(u'#') ? comment : code, line);
        if (const int annotation = annotationAt(line); m_showsAnnotations && !m_hadReasonColumn && annotation >= 0 &&
            m_annotations[annotation].last == line && !m_annotations[annotation].reason.isEmpty()) {
            QTextBlockFormat reasonFormat;
            reasonFormat.setLeftMargin(qreal(spaceWidth) * (indent + hangingIndentSpaces));
            reasonFormat.setBottomMargin(4);
            reasonFormat.setProperty(isReasonProperty, true);
            add(m_annotations[annotation].reason, reasonFormat, reason, -1);
        }
    }
    cursor.endEditBlock();
    delete document()->findChild<YamlHighlighter*>();
    if (isYaml(m_path))
        new FileHighlighter(document());
    moveCursor(QTextCursor::Start);
    setViewportMargins(gutterWidth(), 0, hasReasonColumn() ? reasonColumnWidth * Theme::letter() : 0, 0);
    positionMarginWidgets();
}

void AnnotatedFileView::positionMarginWidgets()
{
    const auto viewportRect = viewport()->geometry();
    m_lineNumberGutter->setGeometry(
        viewportRect.left() - gutterWidth(), viewportRect.top(), gutterWidth(), viewportRect.height());
    m_reasonColumn->setGeometry(
        viewportRect.right() + 1, viewportRect.top(), reasonColumnWidth * Theme::letter(), viewportRect.height());
    m_reasonColumn->setVisible(hasReasonColumn());
    m_lineNumberGutter->update();
    m_reasonColumn->update();
}

void AnnotatedFileView::resizeEvent(QResizeEvent* event)
{
    QTextEdit::resizeEvent(event);
    if (hasReasonColumn() != m_hadReasonColumn)
        rebuildDocument();
    positionMarginWidgets();
}

int AnnotatedFileView::gutterWidth() const
{
    const int digits = std::max(2, int(QString::number(m_lines.size()).size()));
    return QFontMetrics(Theme::mono()).horizontalAdvance(u'0') * (digits + 1) + annotationBarWidth +
        3 * lineNumberPadding;
}

int AnnotatedFileView::annotationAt(int line) const
{
    for (int i = 0; i < m_annotations.size(); ++i)
        if (line >= m_annotations[i].first && line <= m_annotations[i].last)
            return i;
    return -1;
}

/// Returns the full-width rectangle that covers the file lines `first` to `last`, in viewport coordinates.
QRect AnnotatedFileView::rectOfLines(int first, int last) const
{
    const auto lineRect = [&](int line) {
        return document()->documentLayout()->blockBoundingRect(
            document()->findBlockByNumber(m_blockOfLine.value(line)));
    };
    const int top = int(lineRect(first).top()) - verticalScrollBar()->value();
    const int bottom = int(lineRect(last).bottom()) - verticalScrollBar()->value();
    return {0, top, viewport()->width(), bottom - top};
}

void AnnotatedFileView::paintEvent(QPaintEvent* event)
{
    if (m_showsAnnotations) {
        QPainter painter(viewport());
        const auto& theme = Theme::instance();
        for (int i = 0; i < m_annotations.size(); ++i)
            painter.fillRect(rectOfLines(m_annotations[i].first, m_annotations[i].last),
                i == m_highlighted ? theme.soft(theme.colors().accent) : theme.colors().accentSoft);
    }
    QTextEdit::paintEvent(event);
}

void AnnotatedFileView::paintLineNumbers(QPainter& painter, int width) const
{
    const auto& colors = Theme::instance().colors();
    const int signWidth = QFontMetrics(Theme::mono()).horizontalAdvance(u'0') + lineNumberPadding;
    const int lineHeight = QFontMetrics(Theme::mono()).height();
    for (const auto& annotation : m_showsAnnotations ? m_annotations : QList<Annotation>()) {
        const auto lineRect = rectOfLines(annotation.first, annotation.last);
        painter.fillRect(QRect(0, lineRect.top(), width, lineRect.height()), colors.accentSoft);
        painter.fillRect(QRect(0, lineRect.top(), annotationBarWidth, lineRect.height()), colors.accent);
    }
    for (int line = 0; line < m_lines.size(); ++line) {
        const auto lineRect = rectOfLines(line, line);
        if (lineRect.bottom() < 0 || lineRect.top() > height())
            continue;
        const int annotation = m_showsAnnotations ? annotationAt(line) : -1;
        if (annotation >= 0) {
            painter.setFont(Theme::mono());
            painter.setPen(colors.accentText);
            painter.drawText(QRect(width - signWidth, lineRect.top(), signWidth - lineNumberPadding, lineHeight),
                Qt::AlignCenter, m_annotations[annotation].isChanged ? QStringLiteral("~") : QStringLiteral("+"));
        }
        painter.setFont(Theme::mono(0.88));
        painter.setPen(colors.muted);
        painter.drawText(QRect(annotationBarWidth, lineRect.top(),
                             width - signWidth - annotationBarWidth - lineNumberPadding, lineHeight),
            Qt::AlignRight | Qt::AlignVCenter, QString::number(line + 1));
    }
}

/// Paints the explanation of each change next to the changed lines. An explanation moves down if it would overlap the
/// previous explanation.
void AnnotatedFileView::paintReasons(QPainter& painter, int width) const
{
    const auto& theme = Theme::instance();
    const int textWidth = width - reasonRightMargin - connectorWidth - lineNumberPadding;
    int nextFreeY = -verticalScrollBar()->value();
    for (int i = 0; i < m_annotations.size(); ++i) {
        const auto& annotation = m_annotations[i];
        if (annotation.reason.isEmpty())
            continue;
        const auto lineRect = rectOfLines(annotation.first, annotation.last);
        const auto font = Theme::font(reasonFontScale, i == m_highlighted ? QFont::DemiBold : QFont::Normal);
        const auto reasonText = annotation.isMeasured ? tr("%1 (measured)").arg(annotation.reason) : annotation.reason;
        const int textHeight = wrappedTextHeight(reasonText, font, textWidth),
                  top = std::max(lineRect.top(), nextFreeY);
        const int halfLine = QFontMetrics(font).height() / 2;
        painter.setPen(theme.colors().muted);
        painter.drawLine(0, lineRect.top() + halfLine, connectorWidth / 2, lineRect.top() + halfLine);
        painter.drawLine(connectorWidth / 2, lineRect.top() + halfLine, connectorWidth / 2, top + halfLine);
        painter.drawLine(connectorWidth / 2, top + halfLine, connectorWidth, top + halfLine);
        painter.setFont(font);
        painter.setPen(theme.colors().text);
        drawWrappedText(painter, {connectorWidth + lineNumberPadding, top, textWidth, textHeight}, reasonText);
        nextFreeY = top + textHeight + lineNumberPadding;
    }
}

void AnnotatedFileView::highlightAnnotation(int annotation)
{
    if (annotation == m_highlighted)
        return;
    m_highlighted = annotation;
    setAccessibleDescription(annotation < 0 ? QString() : accessibleText(m_annotations[annotation]));
    viewport()->update();
    m_reasonColumn->update();
}

void AnnotatedFileView::goToAnnotation(int direction)
{
    if (m_annotations.isEmpty())
        return;
    const int line = m_lineOfBlock.value(textCursor().blockNumber(), 0);
    int target = direction > 0 ? 0 : int(m_annotations.size()) - 1; // wrap around if there is no further one
    for (int i = 0; i < m_annotations.size(); ++i) {
        const int candidate = direction > 0 ? int(m_annotations.size()) - 1 - i : i;
        if (direction > 0 ? m_annotations[candidate].first > line : m_annotations[candidate].last < line)
            target = candidate;
    }
    setFocus();
    setTextCursor(QTextCursor(document()->findBlockByNumber(m_blockOfLine.value(m_annotations[target].first))));
    ensureCursorVisible();
    highlightAnnotation(target);
}

void AnnotatedFileView::selectLine(int line)
{
    QTextCursor cursor(document()->findBlockByNumber(m_blockOfLine.value(line)));
    cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    setFocus();
    setTextCursor(cursor);
    ensureCursorVisible();
}

void AnnotatedFileView::keyPressEvent(QKeyEvent* event)
{
    if (event == QKeySequence::Copy && !textCursor().hasSelection())
        return QGuiApplication::clipboard()->setText(text());
    if (event->key() == Qt::Key_F8)
        return goToAnnotation(event->modifiers() & Qt::ShiftModifier ? -1 : 1);
    QTextEdit::keyPressEvent(event);
}

void AnnotatedFileView::mouseMoveEvent(QMouseEvent* event)
{
    QTextEdit::mouseMoveEvent(event);
    if (event->buttons() == Qt::NoButton)
        highlightAnnotation(annotationAt(m_lineOfBlock.value(cursorForPosition(event->pos()).blockNumber(), -1)));
}

/// Returns the selected text for copying, without the explanations that are inserted between the file's lines.
QMimeData* AnnotatedFileView::createMimeDataFromSelection() const
{
    const auto selection = textCursor();
    QStringList lines;
    for (auto block = document()->findBlock(selection.selectionStart());
         block.isValid() && block.position() < selection.selectionEnd(); block = block.next()) {
        if (m_lineOfBlock.value(block.blockNumber(), -1) < 0)
            continue;
        const int from = std::max(0, selection.selectionStart() - block.position());
        lines << block.text().mid(from, selection.selectionEnd() - block.position() - from);
    }
    auto* data = new QMimeData;
    data->setText(lines.join(u'\n'));
    return data;
}

} // namespace halab::app
