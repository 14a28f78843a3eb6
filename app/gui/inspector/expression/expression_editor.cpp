#include "gui/inspector/expression/expression_editor.h"

#include "gui/inspector/expression/completion_popup.h"
#include "gui/inspector/expression/expression_highlighter.h"
#include "gui/inspector/expression/expression_words.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QMimeData>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextEdit>

#include <cmath>

namespace halab::app {

namespace {

/// After the last key: who types on is not told of what he has not finished.
constexpr int checkAfterMs = 300;

} // namespace

ExpressionEditor::ExpressionEditor(QWidget* parent)
    : CompletingEditor(parent)
{
    setObjectName(QStringLiteral("expression"));
    setAccessibleName(tr("PromQL expression"));
    setProperty("kind", "field");
    setPlaceholderText(tr("PromQL, e.g. up == 0"));
    setTabChangesFocus(true);
    setLineWrapMode(QPlainTextEdit::WidgetWidth);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    document()->setDocumentMargin(4);
    new ExpressionHighlighter(document());
    m_checkSoon.setSingleShot(true);
    m_checkSoon.setInterval(checkAfterMs);
    connect(&m_checkSoon, &QTimer::timeout, this, &ExpressionEditor::check);
    connect(this, &QPlainTextEdit::textChanged, this, &ExpressionEditor::textEdited);
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, &ExpressionEditor::markText);
    connect(&Theme::instance(), &Theme::changed, this, &ExpressionEditor::applyTheme);
    applyTheme();
}

void ExpressionEditor::applyTheme()
{
    setFont(Theme::mono());
    markText();
    fit();
}

/// Counted here: the document knows its lines only once they have been drawn.
int ExpressionEditor::lineCount() const
{
    const int width = viewport()->width() - int(2 * document()->documentMargin());
    const double line = QFontMetricsF(font()).height();
    int lines = 0;
    for (const auto& one : text().split(u'\n'))
        lines += std::max(1, int(std::round(wrappedTextHeight(one, font(), std::max(width, 40)) / line)));
    return lines;
}

QSize ExpressionEditor::sizeHint() const
{
    constexpr int frame = 6; // the style's border and padding
    const int lines = std::clamp(lineCount(), 1, linesMax);
    return {220, int(std::ceil(lines * QFontMetricsF(font()).height() + 2 * document()->documentMargin())) + frame + 2};
}

void ExpressionEditor::fit()
{
    const bool all = lineCount() <= linesMax;
    setVerticalScrollBarPolicy(all ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
    if (height() != sizeHint().height())
        updateGeometry();
    else if (all)
        verticalScrollBar()->setValue(0);
}

void ExpressionEditor::replaceText(const QString& text)
{
    QTextCursor cursor(document());
    cursor.select(QTextCursor::Document);
    cursor.insertText(text.left(textMax));
    setTextCursor(cursor);
    closePopup();
    check();
}

void ExpressionEditor::textEdited()
{
    if (text() == m_checked)
        return; // other colours are a change of the document too
    m_checked = text();
    if (m_fault) { // what was wrong may be right now
        m_fault.reset();
        Q_EMIT faultChanged();
    }
    markText();
    m_checkSoon.start();
    fit();
}

void ExpressionEditor::setSemantics(const promql::Semantics& semantics)
{
    m_semantics = semantics;
    if (!m_checkSoon.isActive())
        check();
}

void ExpressionEditor::check()
{
    m_checkSoon.stop();
    auto fault = faultOf(text(), m_semantics);
    if (fault == m_fault)
        return;
    m_fault = std::move(fault);
    markText();
    Q_EMIT faultChanged();
}

/// The brackets at the cursor, and the fault.
void ExpressionEditor::markText()
{
    const auto& theme = Theme::instance();
    QList<QTextEdit::ExtraSelection> marks;
    const auto mark = [&](qsizetype start, qsizetype length, const QTextCharFormat& format) {
        const qsizetype last = document()->characterCount() - 1;
        marks.append({cursorOver(std::min(start, last), std::min(start + length, last)), format});
    };
    const auto scanned = scanExpression(text());
    const auto at = textCursor().position();
    for (const auto& word : scanned.words) {
        const bool bracket = word.kind == ExpressionWord::Kind::Open || word.kind == ExpressionWord::Kind::Close;
        if (!bracket || (word.start != at && word.end() != at))
            continue;
        QTextCharFormat format;
        if (word.partner >= 0) {
            format.setBackground(theme.soft(theme.colors().accent));
            format.setForeground(theme.colors().accentText);
            const auto& other = scanned.words[word.partner];
            mark(other.start, other.length, format);
        } else {
            format.setForeground(theme.readable(theme.colors().alert, theme.colors().panel));
        }
        mark(word.start, word.length, format);
        break;
    }
    if (m_fault) {
        QTextCharFormat format;
        format.setUnderlineStyle(QTextCharFormat::SpellCheckUnderline);
        format.setUnderlineColor(theme.colors().alert);
        format.setBackground(theme.soft(theme.colors().alert));
        mark(m_fault->start, m_fault->length, format);
    }
    setExtraSelections(marks);
}

void ExpressionEditor::keyPressEvent(QKeyEvent* event)
{
    if (handleCompletionKey(*event))
        return;
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        if (event->modifiers() & Qt::ShiftModifier)
            return insertPlainText(QStringLiteral("\n"));
        return Q_EMIT evaluateWanted();
    }
    if (event->key() == Qt::Key_Escape)
        return Q_EMIT cancelWanted();
    if (keyForHistory(event))
        return;
    const auto before = text();
    if (!keyForBrackets(event))
        QPlainTextEdit::keyPressEvent(event);
    if (text() != before && (!event->text().isEmpty() && !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier))))
        offerCompletions();
    else
        closePopup();
}

/// Enter means "evaluate" to who has typed a whole word, although it is the beginning of others, and where what is offered
/// only resembles it.
bool ExpressionEditor::enterAcceptsCompletion(const QKeyEvent& event) const
{
    if (event.modifiers() & Qt::ShiftModifier)
        return false; // begins a line
    if (isCompletionRequested() || hasNavigatedPopup())
        return true;
    if (std::ranges::contains(popup()->completions(), m_context.typed, &Completion::text))
        return false;
    return popup()->current().text.startsWith(m_context.typed, Qt::CaseInsensitive);
}

/// Brackets and quotes come in pairs; who types the second one anyway steps over it.
bool ExpressionEditor::keyForBrackets(QKeyEvent* event)
{
    static const QString openers = QStringLiteral("([{\"'"), closers = QStringLiteral(")]}\"'");
    auto cursor = textCursor();
    const QString whole = text();
    const auto at = cursor.position();
    const QChar next = at < whole.size() ? whole[at] : QChar();
    if (event->key() == Qt::Key_Backspace && !cursor.hasSelection() && at > 0 && event->modifiers() == Qt::NoModifier) {
        const auto pair = openers.indexOf(whole[at - 1]);
        if (pair < 0 || next != closers[pair])
            return false;
        cursor.movePosition(QTextCursor::Left);
        cursor.movePosition(QTextCursor::Right, QTextCursor::KeepAnchor, 2);
        cursor.removeSelectedText();
        return true;
    }
    if (event->text().size() != 1 || cursor.hasSelection())
        return false;
    const QChar typed = event->text().front();
    if (closers.contains(typed) && next == typed) {
        cursor.movePosition(QTextCursor::Right);
        setTextCursor(cursor);
        closePopup();
        return true;
    }
    const auto pair = openers.indexOf(typed);
    if (pair < 0 || (!next.isNull() && !next.isSpace() && !QStringLiteral(")]},").contains(next)))
        return false;
    const bool quote = typed == u'"' || typed == u'\'';
    const auto scanned = scanExpression(QStringView(whole).left(at));
    const bool inString = !scanned.words.isEmpty() && scanned.words.last().kind == ExpressionWord::Kind::String && !scanned.words.last().closed;
    if (inString || (quote && at > 0 && (whole[at - 1].isLetterOrNumber() || whole[at - 1] == typed)))
        return false;
    cursor.insertText(QString(typed) + closers[pair]);
    cursor.movePosition(QTextCursor::Left);
    setTextCursor(cursor);
    return true;
}

bool ExpressionEditor::keyForHistory(QKeyEvent* event)
{
    if (event->modifiers() != Qt::NoModifier && event->modifiers() != Qt::KeypadModifier)
        return false;
    const bool up = event->key() == Qt::Key_Up, down = event->key() == Qt::Key_Down;
    if (!up && !down)
        return false;
    auto cursor = textCursor();
    if (cursor.movePosition(up ? QTextCursor::Up : QTextCursor::Down))
        return false; // there is a line to go to
    Q_EMIT historyWanted(up ? -1 : 1);
    return true;
}

void ExpressionEditor::namesArrived()
{
    if (hasFocus() && (isPopupVisible() || m_typing))
        offerCompletions();
}

void ExpressionEditor::offerCompletions()
{
    using Place = CompletionContext::Place;
    const auto context = completionContext(text(), textCursor().position());
    // Who has not begun a word is only helped where a word must come.
    const bool inside = context.place == Place::LabelName || context.place == Place::LabelValue || context.place == Place::Duration || context.place == Place::AtTime;
    m_typing = true;
    if (!m_names || context.place == Place::Nothing || (!isCompletionRequested() && context.typed.isEmpty() && !inside))
        return closePopup();
    const auto completions = completionsFor(context, m_names(context), m_semantics);
    if (completions.isEmpty())
        return closePopup();
    if (!isPopupVisible() || context.start != m_context.start)
        resetPopupNavigation();
    m_context = context;
    showCompletions(completions, int(context.start));
    setAccessibleDescription(tr("%n completion(s)", nullptr, int(completions.size())));
}

void ExpressionEditor::insertCompletion(const Completion& chosen)
{
    const auto edit = editFor(text(), m_context, chosen);
    auto cursor = cursorOver(edit.start, edit.end);
    cursor.insertText(edit.text);
    cursor.setPosition(int(std::min<qsizetype>(edit.cursor, document()->characterCount() - 1)));
    setTextCursor(cursor);
    closePopup();
    if (edit.goesOn)
        offerCompletions();
}

void ExpressionEditor::focusOutEvent(QFocusEvent* event)
{
    m_typing = false;
    closePopup();
    QPlainTextEdit::focusOutEvent(event);
}

void ExpressionEditor::resizeEvent(QResizeEvent* event)
{
    const bool otherWidth = event->oldSize().width() != event->size().width();
    QPlainTextEdit::resizeEvent(event);
    if (otherWidth)
        closePopup();
    fit();
}

void ExpressionEditor::insertFromMimeData(const QMimeData* source)
{
    const auto room = textMax - document()->characterCount();
    auto text = source->text();
    while (text.endsWith(u'\n') || text.endsWith(u'\r'))
        text.chop(1); // a copied line brings its end along
    insertPlainText(text.left(std::max(0, room)));
    closePopup();
}

} // namespace halab::app
