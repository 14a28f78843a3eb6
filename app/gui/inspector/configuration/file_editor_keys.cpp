// Input handling of FileEditor: YAML-aware indentation, shortcuts, completion and pasting. If the editor got the focus
// by Tab, another Tab moves the focus on. Once the user types or clicks in the editor, Tab indents instead.

#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/find_bar.h"
#include "gui/inspector/configuration/line_commands.h"
#include "gui/inspector/configuration/pasted_text.h"
#include "gui/inspector/expression/completion_popup.h"
#include "gui/kit/widgets/text/display_text.h"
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

constexpr int indentWidth = 2;
/// How long the help for a YAML key stays visible: long enough to read. The next keystroke hides the help earlier.
constexpr int keyHelpDurationMs = 20'000;

/// Returns the number of spaces to indent a new line after `line`. Adds one level after "key:". After "- key: value",
/// aligns the new line with the key. Otherwise keeps the indentation of `line`.
int nextLineIndent(const QString& line)
{
    const int spaces = countLeadingSpaces(line);
    const auto content = line.trimmed();
    const bool opensBlock = content.endsWith(u':');
    if (!content.startsWith(QStringLiteral("- ")))
        return spaces + (opensBlock ? indentWidth : 0);
    return spaces + (opensBlock || content.contains(QStringLiteral(": ")) ? indentWidth : 0);
}

bool isTextInput(const QKeyEvent& event)
{
    const bool isCommand = event.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    return !event.text().isEmpty() && !isCommand && event.key() != Qt::Key_Tab && event.key() != Qt::Key_Backtab &&
        event.key() != Qt::Key_Escape;
}

/// Returns true for the common shortcuts that move, duplicate, comment or delete lines. Some override shortcuts of the
/// window.
bool isLineShortcut(const QKeyEvent& event)
{
    const auto modifiers = event.modifiers() & ~Qt::KeypadModifier;
    const bool isUpOrDown = event.key() == Qt::Key_Up || event.key() == Qt::Key_Down;
    // Ctrl+# is for German keyboards.
    const bool isComment = event.key() == Qt::Key_Slash || event.key() == Qt::Key_NumberSign;
    return (isUpOrDown && (modifiers == Qt::AltModifier || modifiers == (Qt::AltModifier | Qt::ShiftModifier))) ||
        (isComment && (modifiers & Qt::ControlModifier)) ||
        (event.key() == Qt::Key_K && modifiers == (Qt::ControlModifier | Qt::ShiftModifier));
}

/// Returns true if `event` folds or unfolds a block. The usual shortcut is Ctrl+Shift+bracket. F4 works too, because
/// not every keyboard layout has bracket keys.
bool isFoldShortcut(const QKeyEvent& event)
{
    const auto modifiers = event.modifiers() & ~Qt::KeypadModifier;
    const auto key = event.key();
    const bool isBracket = key == Qt::Key_BracketLeft || key == Qt::Key_BracketRight || key == Qt::Key_BraceLeft ||
        key == Qt::Key_BraceRight;
    return (key == Qt::Key_F4 && modifiers == Qt::NoModifier) ||
        (isBracket && modifiers == (Qt::ControlModifier | Qt::ShiftModifier));
}

bool isVerticalMove(const QKeyEvent& event)
{
    const bool isUpOrDown = event.key() == Qt::Key_Up || event.key() == Qt::Key_Down;
    return isUpOrDown && !(event.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier));
}

bool isSearchShortcut(const QKeyEvent& event)
{
    const int key = event.key();
    return key == Qt::Key_F3 ||
        (event.modifiers() == Qt::ControlModifier && (key == Qt::Key_F || key == Qt::Key_H || key == Qt::Key_D));
}

/// Returns how many spaces `event` removes if it is a Backspace in the indentation, and otherwise 0.
int countUnindentedSpaces(const QKeyEvent& event, const QTextCursor& cursor)
{
    const int column = cursor.positionInBlock();
    const bool unindents = event.key() == Qt::Key_Backspace && event.modifiers() == Qt::NoModifier &&
        !cursor.hasSelection() && column > 0 && column <= countLeadingSpaces(cursor.block().text());
    return unindents ? (column - 1) % indentWidth + 1 : 0;
}

} // namespace

void FileEditor::setTabMovesFocus(bool movesFocus)
{
    setTabChangesFocus(movesFocus);
    setAccessibleDescription(movesFocus ? tr("Tab moves to the next control. Press Ctrl+M to make it indent.")
                                        : tr("Tab indents. Press Ctrl+M to make it move to the next control."));
}

bool FileEditor::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool isEnter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        const bool isEditorShortcut = key->modifiers() == Qt::ControlModifier && (isEnter || key->key() == Qt::Key_M);
        // If the key at the cursor has no help, leave F1 to the window.
        const bool isHelp = key->key() == Qt::Key_F1 && !keyHelpFor(textCursor()).isEmpty();
        if (isEditorShortcut || isHelp || key->key() == Qt::Key_F8 || isLineShortcut(*key) || isSearchShortcut(*key) ||
            isFoldShortcut(*key)) {
            event->accept();
            return true;
        }
    }
    return CompletingEditor::event(event);
}

void FileEditor::keyPressEvent(QKeyEvent* event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (handleCompletionKey(*event))
        return;
    if (event->modifiers() == Qt::ControlModifier && event->key() == Qt::Key_M)
        return setTabMovesFocus(!tabChangesFocus());
    if (event->modifiers() == Qt::ControlModifier && isEnter)
        return Q_EMIT reloadRequested();
    if (event->key() == Qt::Key_F8)
        return goToFinding(event->modifiers() & Qt::ShiftModifier ? -1 : 1);
    if (event->key() == Qt::Key_F1)
        return showKeyHelp(textCursor());
    if (isSearchShortcut(*event))
        return handleSearchShortcut(*event);
    if (isFoldShortcut(*event))
        return toggleFold(textCursor().blockNumber());
    if (isVerticalMove(*event))
        return moveCursorSkippingFolds(event);
    if (event->matches(QKeySequence::MoveToStartOfLine) || event->matches(QKeySequence::SelectStartOfLine)) {
        const bool selects = event->matches(QKeySequence::SelectStartOfLine);
        auto cursor = textCursor();
        moveToLineStart(cursor, selects ? QTextCursor::KeepAnchor : QTextCursor::MoveAnchor);
        return setTextCursor(cursor);
    }
    if (isReadOnly())
        return QPlainTextEdit::keyPressEvent(event);
    if (handleLineShortcut(*event))
        return;
    if (event->key() == Qt::Key_Tab || event->key() == Qt::Key_Backtab)
        return indent(event->key() == Qt::Key_Tab);
    if (isTextInput(*event))
        setTabMovesFocus(false); // Once the user types, Tab indents.
    if (isEnter)
        return insertIndentedNewline();
    if (const int spaces = countUnindentedSpaces(*event, textCursor()); spaces > 0) {
        auto cursor = textCursor();
        cursor.movePosition(QTextCursor::Left, QTextCursor::KeepAnchor, spaces);
        setTextCursor(cursor);
    }
    QPlainTextEdit::keyPressEvent(event);
    if (isTextInput(*event))
        offerCompletions();
    else
        closePopup();
}

void FileEditor::handleSearchShortcut(const QKeyEvent& event)
{
    closePopup();
    if (event.key() == Qt::Key_F3 && !m_findBar->isHidden())
        return m_findBar->goToMatch(event.modifiers() & Qt::ShiftModifier ? -1 : 1);
    if (event.key() != Qt::Key_D)
        return m_findBar->open(event.key() == Qt::Key_H);
    auto cursor = textCursor();
    if (cursor.hasSelection())
        cursor = document()->find(cursor.selectedText(), cursor, QTextDocument::FindCaseSensitively);
    else
        cursor.select(QTextCursor::WordUnderCursor);
    if (!cursor.isNull())
        setTextCursor(cursor);
}

void FileEditor::moveCursorSkippingFolds(QKeyEvent* event)
{
    const int column = textCursor().positionInBlock();
    m_isSkippingFolds = true;
    QPlainTextEdit::keyPressEvent(event);
    m_isSkippingFolds = false;
    closePopup();
    auto line = textCursor().block();
    while (line.isValid() && !line.isVisible())
        line = event->key() == Qt::Key_Up ? line.previous() : line.next();
    if (line == textCursor().block())
        return;
    if (!line.isValid())
        return unfoldAtCursor(); // No visible line follows the fold.
    auto cursor = textCursor();
    cursor.setPosition(line.position() + std::min(column, line.length() - 1),
        event->modifiers() & Qt::ShiftModifier ? QTextCursor::KeepAnchor : QTextCursor::MoveAnchor);
    setTextCursor(cursor);
}

/// Unfolds the blocks that overlap or adjoin the selection, so that line commands change only visible lines.
void FileEditor::unfoldNearSelection()
{
    const int first = document()->findBlock(textCursor().selectionStart()).blockNumber() - 1;
    const int last = document()->findBlock(textCursor().selectionEnd()).blockNumber() + 1;
    const auto folded = folds().keys();
    for (const int number : folded)
        if (const auto head = document()->findBlockByNumber(number); number <= last && foldEnd(head) >= first)
            setFolded(head, false);
    updateFoldVisibility();
}

bool FileEditor::handleLineShortcut(const QKeyEvent& event)
{
    if (!isLineShortcut(event))
        return false;
    auto cursor = textCursor();
    unfoldNearSelection();
    const int direction = event.key() == Qt::Key_Up ? -1 : 1;
    if (event.key() == Qt::Key_K)
        deleteLines(cursor);
    else if (event.key() != Qt::Key_Up && event.key() != Qt::Key_Down)
        toggleComments(cursor);
    else if (event.modifiers() & Qt::ShiftModifier)
        duplicateLines(cursor, direction);
    else
        moveLines(cursor, direction);
    setTextCursor(cursor);
    closePopup();
    ensureCursorVisible();
    return true;
}

/// Returns true if this Enter press should accept the selected completion. Returns false if a modifier is held, since
/// Ctrl+Enter reloads. After a fully typed PromQL word, Enter starts a new line instead, unless the user requested the
/// popup or navigated in it.
bool FileEditor::enterAcceptsCompletion(const QKeyEvent& event) const
{
    if (event.modifiers() != Qt::NoModifier)
        return false;
    return !m_activeCompletions.expression || isCompletionRequested() || hasNavigatedPopup() ||
        !std::ranges::contains(popup()->completions(), m_activeCompletions.prefix, &Completion::text);
}

void FileEditor::onSeriesNamesLoaded()
{
    if (hasFocus() && m_activeCompletions.expression && m_activeCompletions.line == textCursor().blockNumber() &&
        m_activeCompletions.start + m_activeCompletions.prefix.size() == textCursor().positionInBlock())
        offerCompletions();
}

/// Shows the completions at the cursor, or closes the popup. If no word has been started, the popup opens only on
/// request or if the syntax requires a token.
void FileEditor::offerCompletions()
{
    const auto cursor = textCursor();
    if (!m_completionProvider)
        return;
    m_activeCompletions = m_completionProvider(cursor.blockNumber(), cursor.positionInBlock());
    const auto& expression = m_activeCompletions.expression;
    const bool isComplete = !expression &&
        std::ranges::any_of(m_activeCompletions.candidates,
            [&](const Completion& candidate) { return candidate.text.trimmed() == m_activeCompletions.prefix; });
    const bool isStarted = !m_activeCompletions.prefix.isEmpty() || (expression && expression->expectsToken);
    if (m_activeCompletions.candidates.isEmpty() || (!isCompletionRequested() && (!isStarted || isComplete)))
        return closePopup();
    showCompletions(m_activeCompletions.candidates, cursor.block().position() + m_activeCompletions.start);
}

void FileEditor::insertCompletion(const Completion& chosen)
{
    if (const auto expression = m_activeCompletions.expression) {
        auto edit = editFor(expression->text, expression->context, chosen);
        if (expression->quote == u'"') // Single quotes are also valid PromQL, and don't end the YAML string.
            edit.text.replace(u'"', u'\'');
        auto cursor = cursorOver(expression->position + edit.start, expression->position + edit.end);
        cursor.insertText(edit.text);
        cursor.setPosition(int(expression->position + edit.cursor));
        setTextCursor(cursor);
        closePopup();
        return edit.goesOn ? offerCompletions() : void();
    }
    const auto block = document()->findBlockByNumber(m_activeCompletions.line);
    auto cursor = cursorOver(block.position() + m_activeCompletions.start, textCursor().position());
    cursor.insertText(chosen.text);
    setTextCursor(cursor);
    closePopup();
}

void FileEditor::insertIndentedNewline()
{
    auto cursor = textCursor();
    const auto before = cursor.block().text().left(cursor.positionInBlock());
    if (const auto spaces = before.size() - before.trimmed().size() - countLeadingSpaces(before);
        !cursor.hasSelection() && spaces > 0)
        cursor.movePosition(QTextCursor::Left, QTextCursor::KeepAnchor, int(spaces)); // Remove trailing spaces.
    cursor.insertText(u'\n' + QString(nextLineIndent(before), u' '));
    setTextCursor(cursor);
    ensureCursorVisible();
}

void FileEditor::indent(bool increase)
{
    auto cursor = textCursor();
    if (increase && !cursor.hasSelection())
        return cursor.insertText(QString(indentWidth - cursor.positionInBlock() % indentWidth, u' '));
    auto block = document()->findBlock(cursor.selectionStart());
    const auto last = document()->findBlock(std::max(cursor.selectionStart(), cursor.selectionEnd() - 1));
    cursor.beginEditBlock();
    for (;; block = block.next()) {
        QTextCursor line(block);
        if (increase) {
            line.insertText(QString(indentWidth, u' '));
        } else {
            line.movePosition(
                QTextCursor::Right, QTextCursor::KeepAnchor, std::min(indentWidth, countLeadingSpaces(block.text())));
            line.removeSelectedText();
        }
        if (block == last || !block.next().isValid())
            break;
    }
    cursor.endEditBlock();
}

void FileEditor::mousePressEvent(QMouseEvent* event)
{
    setTabMovesFocus(false);
    closePopup();
    QPlainTextEdit::mousePressEvent(event);
}

void FileEditor::focusInEvent(QFocusEvent* event)
{
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason)
        setTabMovesFocus(true);
    QPlainTextEdit::focusInEvent(event);
}

void FileEditor::focusOutEvent(QFocusEvent* event)
{
    QPlainTextEdit::focusOutEvent(event);
    closePopup();
    if (m_lineBeingEdited >= 0 && event->reason() != Qt::PopupFocusReason)
        showAllFindings();
}

QString FileEditor::keyHelpFor(const QTextCursor& position) const
{
    return m_keyHelpProvider ? m_keyHelpProvider(position.blockNumber(), position.positionInBlock()) : QString();
}

/// Shows the help for the YAML key at `position` in a tooltip below that line.
void FileEditor::showKeyHelp(const QTextCursor& position)
{
    const auto line = cursorRect(position);
    QToolTip::showText(viewport()->mapToGlobal(line.bottomLeft()), keyHelpFor(position), viewport(),
        line.adjusted(0, 0, 1, 0), keyHelpDurationMs);
}

bool FileEditor::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return CompletingEditor::viewportEvent(event);
    const auto at = static_cast<QHelpEvent*>(event)->pos();
    const auto position = cursorForPosition(at);
    const auto line = cursorRect(position);
    const bool isText = at.y() >= line.top() && at.y() <= line.bottom() && std::abs(at.x() - line.x()) <= line.height();
    QToolTip::showText(
        static_cast<QHelpEvent*>(event)->globalPos(), isText ? keyHelpFor(position) : QString(), viewport());
    return true;
}

/// Replaces the entire text with a dropped or pasted file. This can be undone.
void FileEditor::loadDroppedFile(const QList<QUrl>& files)
{
    if (files.size() != 1)
        return Q_EMIT dropRejected(tr("Drop one file only. Its text replaces the text in the editor."));
    const auto path = files.front().toLocalFile();
    const auto text = readUserFile(path, textLengthMax);
    if (!text)
        return Q_EMIT dropRejected(
            tr("Could not read %1: %2.")
                .arg(sanitizeLine(QFileInfo(path).fileName()), sanitizeText(text.error().message)));
    replaceText(sanitizeText(QString::fromStdString(*text)));
    showAllFindings();
}

/// Pastes plain text, reindented to fit the cursor position and with invisible characters escaped. A dropped or pasted
/// file replaces the entire text instead.
void FileEditor::insertFromMimeData(const QMimeData* source)
{
    if (const auto urls = source->urls(); !urls.isEmpty() && urls.front().isLocalFile())
        return loadDroppedFile(urls);
    const auto capacity = textLengthMax - document()->characterCount();
    const auto text = sanitizeText(source->text().replace(QStringLiteral("\r\n"), QStringLiteral("\n")));
    auto position = textCursor();
    position.setPosition(position.selectionStart());
    insertPlainText(
        reindentPastedYaml(text, position.block().text().left(position.positionInBlock())).left(std::max(0, capacity)));
    if (text.contains(u'\n'))
        showAllFindings();
}

} // namespace halab::app
