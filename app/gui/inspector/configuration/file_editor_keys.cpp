// Input handling of FileEditor: YAML-aware indentation, shortcuts, completion and pasting. After the editor is entered
// with Tab, Tab keeps moving the focus until the user types.

#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/find_bar.h"
#include "gui/inspector/configuration/line_commands.h"
#include "gui/inspector/configuration/pasted_text.h"
#include "gui/inspector/expression/completion_popup.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/user_file.h"

#include <QFileInfo>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QTextBlock>
#include <QToolTip>
#include <QUrl>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int indentation = 2;
/// Long enough to read the help. The next keystroke hides it.
constexpr int meaningShownMs = 20'000;

int blanksOf(const QString& line)
{
    int blanks = 0;
    while (blanks < line.size() && line[blanks] == u' ')
        ++blanks;
    return blanks;
}

/// Returns the indentation for the line after `line`: one level deeper after a key that opens a block, and aligned with
/// the first key in a list item.
int nextIndent(const QString& line)
{
    const int blanks = blanksOf(line);
    const auto written = line.trimmed();
    const bool opens = written.endsWith(u':');
    if (!written.startsWith(QStringLiteral("- ")))
        return blanks + (opens ? indentation : 0);
    return blanks + (opens || written.contains(QStringLiteral(": ")) ? indentation : 0);
}

bool isWriting(const QKeyEvent& event)
{
    const bool isCommand = event.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    return !event.text().isEmpty() && !isCommand && event.key() != Qt::Key_Tab && event.key() != Qt::Key_Backtab &&
        event.key() != Qt::Key_Escape;
}

/// Returns true for the common shortcuts that move, duplicate, comment or delete lines. Some override shortcuts of the
/// window.
bool isOfLines(const QKeyEvent& event)
{
    const auto with = event.modifiers() & ~Qt::KeypadModifier;
    const bool isUpOrDown = event.key() == Qt::Key_Up || event.key() == Qt::Key_Down;
    // Ctrl+# is for German keyboards.
    const bool isComment = event.key() == Qt::Key_Slash || event.key() == Qt::Key_NumberSign;
    return (isUpOrDown && (with == Qt::AltModifier || with == (Qt::AltModifier | Qt::ShiftModifier))) ||
        (isComment && (with & Qt::ControlModifier)) ||
        (event.key() == Qt::Key_K && with == (Qt::ControlModifier | Qt::ShiftModifier));
}

/// Returns true for the common Ctrl+Shift+bracket, and for F4, since not every keyboard layout has bracket keys.
bool isOfFolds(const QKeyEvent& event)
{
    const auto with = event.modifiers() & ~Qt::KeypadModifier;
    const auto key = event.key();
    const bool isBracket = key == Qt::Key_BracketLeft || key == Qt::Key_BracketRight || key == Qt::Key_BraceLeft ||
        key == Qt::Key_BraceRight;
    return (key == Qt::Key_F4 && with == Qt::NoModifier) ||
        (isBracket && with == (Qt::ControlModifier | Qt::ShiftModifier));
}

bool isWalk(const QKeyEvent& event)
{
    const bool isUpOrDown = event.key() == Qt::Key_Up || event.key() == Qt::Key_Down;
    return isUpOrDown && !(event.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier));
}

bool isOfFinding(const QKeyEvent& event)
{
    return event.key() == Qt::Key_F3 || (event.key() == Qt::Key_F && event.modifiers() == Qt::ControlModifier);
}

} // namespace

void FileEditor::setTabLeaves(bool leaves)
{
    setTabChangesFocus(leaves);
    setAccessibleDescription(leaves ? tr("Tab moves to the next control. Press Ctrl+M to make it indent.")
                                    : tr("Tab indents. Press Ctrl+M to make it move to the next control."));
}

bool FileEditor::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool isEnter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        const bool isOurs = key->modifiers() == Qt::ControlModifier && (isEnter || key->key() == Qt::Key_M);
        // Otherwise the window handles F1.
        const bool isHelp = key->key() == Qt::Key_F1 && !meaningAt(textCursor()).isEmpty();
        if (isOurs || isHelp || key->key() == Qt::Key_F8 || isOfLines(*key) || isOfFinding(*key) || isOfFolds(*key)) {
            event->accept();
            return true;
        }
    }
    return OfferingEditor::event(event);
}

void FileEditor::keyPressEvent(QKeyEvent* event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (keyForOffers(*event))
        return;
    if (event->modifiers() == Qt::ControlModifier && event->key() == Qt::Key_M)
        return setTabLeaves(!tabChangesFocus());
    if (event->modifiers() == Qt::ControlModifier && isEnter)
        return Q_EMIT loadWanted();
    if (event->key() == Qt::Key_F8)
        return goToFinding(event->modifiers() & Qt::ShiftModifier ? -1 : 1);
    if (event->key() == Qt::Key_F1)
        return showMeaning(textCursor());
    if (isOfFinding(*event)) {
        if (event->key() == Qt::Key_F || m_find->isHidden())
            return m_find->open();
        return m_find->go(event->modifiers() & Qt::ShiftModifier ? -1 : 1);
    }
    if (isOfFolds(*event))
        return toggleFold(textCursor().blockNumber());
    if (isWalk(*event))
        return walk(event);
    if (event->matches(QKeySequence::MoveToStartOfLine) || event->matches(QKeySequence::SelectStartOfLine)) {
        const bool selects = event->matches(QKeySequence::SelectStartOfLine);
        auto cursor = textCursor();
        goToStart(cursor, selects ? QTextCursor::KeepAnchor : QTextCursor::MoveAnchor);
        return setTextCursor(cursor);
    }
    if (isReadOnly())
        return QPlainTextEdit::keyPressEvent(event);
    if (editLines(*event))
        return;
    if (event->key() == Qt::Key_Tab || event->key() == Qt::Key_Backtab)
        return indent(event->key() == Qt::Key_Tab);
    if (isWriting(*event))
        setTabLeaves(false); // Once the user types, Tab indents.
    if (isEnter)
        return beginLine();
    QPlainTextEdit::keyPressEvent(event);
    if (isWriting(*event))
        offer();
    else
        closePopup();
}

void FileEditor::walk(QKeyEvent* event)
{
    const int column = textCursor().positionInBlock();
    m_isWalking = true;
    QPlainTextEdit::keyPressEvent(event);
    m_isWalking = false;
    closePopup();
    auto line = textCursor().block();
    while (line.isValid() && !line.isVisible())
        line = event->key() == Qt::Key_Up ? line.previous() : line.next();
    if (line == textCursor().block())
        return;
    if (!line.isValid())
        return openAtCursor(); // No visible line follows the fold.
    auto cursor = textCursor();
    cursor.setPosition(line.position() + std::min(column, line.length() - 1),
        event->modifiers() & Qt::ShiftModifier ? QTextCursor::KeepAnchor : QTextCursor::MoveAnchor);
    setTextCursor(cursor);
}

/// Unfolds the blocks that overlap or adjoin the selection, so that line commands change only visible lines.
void FileEditor::openTouched()
{
    const int first = document()->findBlock(textCursor().selectionStart()).blockNumber() - 1;
    const int last = document()->findBlock(textCursor().selectionEnd()).blockNumber() + 1;
    const auto folded = folds().keys();
    for (const int number : folded)
        if (const auto head = document()->findBlockByNumber(number); number <= last && foldEnd(head) >= first)
            setFolded(head, false);
    arrangeFolds();
}

bool FileEditor::editLines(const QKeyEvent& event)
{
    if (!isOfLines(event))
        return false;
    auto cursor = textCursor();
    openTouched();
    const int by = event.key() == Qt::Key_Up ? -1 : 1;
    if (event.key() == Qt::Key_K)
        deleteLines(cursor);
    else if (event.key() != Qt::Key_Up && event.key() != Qt::Key_Down)
        toggleComments(cursor);
    else if (event.modifiers() & Qt::ShiftModifier)
        copyLines(cursor, by);
    else
        moveLines(cursor, by);
    setTextCursor(cursor);
    closePopup();
    ensureCursorVisible();
    return true;
}

/// Enter does not accept a completion with a modifier (Ctrl+Enter reloads). After a fully typed PromQL word, it starts
/// a new line instead.
bool FileEditor::enterTakes(const QKeyEvent& event) const
{
    if (event.modifiers() != Qt::NoModifier)
        return false;
    const auto offers = popup()->completions();
    const auto isTyped = [this](const Completion& one) { return one.text == m_offered.typed; };
    return !m_offered.expression || isAsked() || hasWalked() || std::none_of(offers.begin(), offers.end(), isTyped);
}

void FileEditor::seriesArrived()
{
    if (hasFocus() && m_offered.expression && m_offered.line == textCursor().blockNumber() &&
        m_offered.start + m_offered.typed.size() == textCursor().positionInBlock())
        offer();
}

/// Before a word is started, completions open only on request or if the syntax requires a token.
void FileEditor::offer()
{
    const auto cursor = textCursor();
    if (!m_completions)
        return;
    m_offered = m_completions(cursor.blockNumber(), cursor.positionInBlock());
    const auto& expression = m_offered.expression;
    const bool isWhole = !expression &&
        std::any_of(m_offered.offers.begin(), m_offered.offers.end(),
            [&](const Completion& one) { return one.text.trimmed() == m_offered.typed; });
    const bool isBegun = !m_offered.typed.isEmpty() || (expression && expression->isWordDue);
    if (m_offered.offers.isEmpty() || (!isAsked() && (!isBegun || isWhole)))
        return closePopup();
    showOffers(m_offered.offers, cursor.block().position() + m_offered.start);
}

void FileEditor::take(const Completion& chosen)
{
    if (const auto expression = m_offered.expression) {
        auto edit = editFor(expression->text, expression->context, chosen);
        if (expression->quote == u'"') // Single quotes are also valid PromQL, and don't end the YAML string.
            edit.text.replace(u'"', u'\'');
        QTextCursor cursor(document());
        cursor.setPosition(int(expression->position + edit.start));
        cursor.setPosition(int(expression->position + edit.end), QTextCursor::KeepAnchor);
        cursor.insertText(edit.text);
        cursor.setPosition(int(expression->position + edit.cursor));
        setTextCursor(cursor);
        closePopup();
        return edit.goesOn ? offer() : void();
    }
    const auto block = document()->findBlockByNumber(m_offered.line);
    QTextCursor cursor(block);
    cursor.setPosition(block.position() + m_offered.start);
    cursor.setPosition(textCursor().position(), QTextCursor::KeepAnchor);
    cursor.insertText(chosen.text);
    setTextCursor(cursor);
    closePopup();
}

void FileEditor::beginLine()
{
    auto cursor = textCursor();
    const auto before = cursor.block().text().left(cursor.positionInBlock());
    if (const auto blanks = before.size() - before.trimmed().size() - blanksOf(before);
        !cursor.hasSelection() && blanks > 0)
        cursor.movePosition(QTextCursor::Left, QTextCursor::KeepAnchor, int(blanks)); // Remove trailing spaces.
    cursor.insertText(u'\n' + QString(nextIndent(before), u' '));
    setTextCursor(cursor);
    ensureCursorVisible();
}

void FileEditor::indent(bool more)
{
    auto cursor = textCursor();
    if (more && !cursor.hasSelection())
        return cursor.insertText(QString(indentation - cursor.positionInBlock() % indentation, u' '));
    auto block = document()->findBlock(cursor.selectionStart());
    const auto last = document()->findBlock(std::max(cursor.selectionStart(), cursor.selectionEnd() - 1));
    cursor.beginEditBlock();
    for (;; block = block.next()) {
        QTextCursor line(block);
        if (more) {
            line.insertText(QString(indentation, u' '));
        } else {
            line.movePosition(
                QTextCursor::Right, QTextCursor::KeepAnchor, std::min(indentation, blanksOf(block.text())));
            line.removeSelectedText();
        }
        if (block == last || !block.next().isValid())
            break;
    }
    cursor.endEditBlock();
}

void FileEditor::mousePressEvent(QMouseEvent* event)
{
    setTabLeaves(false);
    closePopup();
    QPlainTextEdit::mousePressEvent(event);
}

void FileEditor::focusInEvent(QFocusEvent* event)
{
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason)
        setTabLeaves(true);
    QPlainTextEdit::focusInEvent(event);
}

void FileEditor::focusOutEvent(QFocusEvent* event)
{
    QPlainTextEdit::focusOutEvent(event);
    closePopup();
    if (m_writtenLine >= 0 && event->reason() != Qt::PopupFocusReason)
        showAllFindings();
}

QString FileEditor::meaningAt(const QTextCursor& place) const
{
    return m_meanings ? m_meanings(place.blockNumber(), place.positionInBlock()) : QString();
}

/// Shows the help below the line, like the completion popup.
void FileEditor::showMeaning(const QTextCursor& place)
{
    const auto line = cursorRect(place);
    QToolTip::showText(viewport()->mapToGlobal(line.bottomLeft()), meaningAt(place), viewport(),
        line.adjusted(0, 0, 1, 0), meaningShownMs);
}

bool FileEditor::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return OfferingEditor::viewportEvent(event);
    const auto at = static_cast<QHelpEvent*>(event)->pos();
    const auto place = cursorForPosition(at);
    const auto line = cursorRect(place);
    const bool isText = at.y() >= line.top() && at.y() <= line.bottom() && std::abs(at.x() - line.x()) <= line.height();
    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), isText ? meaningAt(place) : QString(), viewport());
    return true;
}

/// Replaces the entire text with a dropped or pasted file. This can be undone.
void FileEditor::takeFile(const QList<QUrl>& files)
{
    if (files.size() != 1)
        return Q_EMIT dropRefused(tr("Drop one file only. Its text replaces the text in the editor."));
    const auto path = files.front().toLocalFile();
    const auto text = readUserFile(path, textMax);
    if (!text)
        return Q_EMIT dropRefused(
            tr("Could not read %1: %2.").arg(shownLine(QFileInfo(path).fileName()), shownText(text.error().message)));
    replaceText(shownText(QString::fromStdString(*text).replace(QStringLiteral("\r\n"), QStringLiteral("\n"))));
    showAllFindings();
}

/// Pastes plain text only, with invisible characters escaped.
void FileEditor::insertFromMimeData(const QMimeData* source)
{
    if (const auto urls = source->urls(); !urls.isEmpty() && urls.front().isLocalFile())
        return takeFile(urls);
    const auto room = textMax - document()->characterCount();
    const auto text = shownText(source->text().replace(QStringLiteral("\r\n"), QStringLiteral("\n")));
    auto place = textCursor();
    place.setPosition(place.selectionStart());
    insertPlainText(pastedText(text, place.block().text().left(place.positionInBlock())).left(std::max(0, room)));
}

} // namespace halab::app
