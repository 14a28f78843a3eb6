#include "gui/inspector/expression/completing_editor.h"

#include "gui/inspector/expression/completion_popup.h"

#include <QKeyEvent>

namespace halab::app {

namespace {

bool isCompletionShortcut(const QKeyEvent& event)
{
    return event.key() == Qt::Key_Space && event.modifiers() == Qt::ControlModifier;
}

} // namespace

CompletingEditor::~CompletingEditor()
{
    if (m_popup && m_popup->parent() != this)
        m_popup->deleteLater();
}

bool CompletingEditor::isPopupVisible() const { return m_popup && m_popup->isVisible(); }

void CompletingEditor::closePopup()
{
    if (m_popup)
        m_popup->hide();
    m_isCompletionRequested = m_hasNavigatedPopup = false;
}

bool CompletingEditor::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) { // Elsewhere, Ctrl+Space pauses lab time and Esc closes a pane.
        const auto& key = *static_cast<QKeyEvent*>(event);
        if (isCompletionShortcut(key) || (key.key() == Qt::Key_Escape && isPopupVisible())) {
            event->accept();
            return true;
        }
    }
    // Handle Tab here, because Qt uses it to move the focus before keyPressEvent() is called.
    if (event->type() == QEvent::KeyPress && isPopupVisible() && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Tab) {
        acceptCompletion();
        return true;
    }
    return QPlainTextEdit::event(event);
}

bool CompletingEditor::handleCompletionKey(const QKeyEvent& event)
{
    if (isCompletionShortcut(event)) {
        m_isCompletionRequested = true;
        if (!isReadOnly())
            offerCompletions();
        return true;
    }
    if (!isPopupVisible())
        return false;
    if (m_popup->walk(event.key()))
        return m_hasNavigatedPopup = true;
    switch (event.key()) {
    case Qt::Key_Escape:
        closePopup();
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (enterAcceptsCompletion(event)) {
            acceptCompletion();
            return true;
        }
        closePopup();
        return false;
    default:
        return false;
    }
}

QTextCursor CompletingEditor::cursorOver(qsizetype from, qsizetype to) const
{
    QTextCursor cursor(document());
    cursor.setPosition(int(from));
    cursor.setPosition(int(to), QTextCursor::KeepAnchor);
    return cursor;
}

void CompletingEditor::showCompletions(const QList<Completion>& completions, int position)
{
    if (!m_popup) {
        m_popup = new CompletionPopup(window());
        connect(m_popup, &CompletionPopup::chosen, this, &CompletingEditor::acceptCompletion);
    }
    QTextCursor cursor(document());
    cursor.setPosition(position);
    const auto anchorRect = cursorRect(cursor);
    m_popup->offer(completions, {viewport()->mapTo(window(), anchorRect.topLeft()), anchorRect.size()});
}

void CompletingEditor::acceptCompletion()
{
    if (isPopupVisible())
        insertCompletion(m_popup->current());
}

} // namespace halab::app
