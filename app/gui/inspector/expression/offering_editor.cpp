#include "gui/inspector/expression/offering_editor.h"

#include "gui/inspector/expression/completion_popup.h"

#include <QKeyEvent>

namespace halab::app {

namespace {

bool isAsking(const QKeyEvent& event)
{
    return event.key() == Qt::Key_Space && event.modifiers() == Qt::ControlModifier;
}

} // namespace

OfferingEditor::OfferingEditor(QWidget* parent)
    : QPlainTextEdit(parent)
{
}

OfferingEditor::~OfferingEditor()
{
    if (m_popup && m_popup->parent() != this)
        m_popup->deleteLater();
}

bool OfferingEditor::isOffering() const { return m_popup && m_popup->isVisible(); }

void OfferingEditor::closePopup()
{
    if (m_popup)
        m_popup->hide();
    m_isAsked = m_hasWalked = false;
}

bool OfferingEditor::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) { // Elsewhere, Ctrl+Space pauses lab time and Esc closes a pane.
        const auto& key = *static_cast<QKeyEvent*>(event);
        if (isAsking(key) || (key.key() == Qt::Key_Escape && isOffering())) {
            event->accept();
            return true;
        }
    }
    // Handle Tab here, because Qt uses it to move the focus before keyPressEvent() is called.
    if (event->type() == QEvent::KeyPress && isOffering() && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Tab) {
        accept();
        return true;
    }
    return QPlainTextEdit::event(event);
}

bool OfferingEditor::keyForOffers(const QKeyEvent& event)
{
    if (isAsking(event)) {
        m_isAsked = true;
        if (!isReadOnly())
            offer();
        return true;
    }
    if (!isOffering())
        return false;
    if (m_popup->walk(event.key()))
        return m_hasWalked = true;
    switch (event.key()) {
    case Qt::Key_Escape:
        closePopup();
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (enterTakes(event)) {
            accept();
            return true;
        }
        closePopup();
        return false;
    default:
        return false;
    }
}

void OfferingEditor::showOffers(const QList<Completion>& offers, int position)
{
    if (!m_popup) {
        m_popup = new CompletionPopup(window());
        connect(m_popup, &CompletionPopup::chosen, this, &OfferingEditor::accept);
    }
    QTextCursor cursor(document());
    cursor.setPosition(position);
    const auto place = cursorRect(cursor);
    m_popup->offer(offers, {viewport()->mapTo(window(), place.topLeft()), place.size()});
}

void OfferingEditor::accept()
{
    if (isOffering())
        take(m_popup->current());
}

} // namespace halab::app
