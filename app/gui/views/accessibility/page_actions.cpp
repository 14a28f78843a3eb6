#include "gui/views/accessibility/page_actions.h"

#include "gui/views/accessibility/page_tree.h"

#include <QAbstractItemView>
#include <QAccessible>
#include <QApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QMenuBar>
#include <QPointer>
#include <QScrollArea>

#include <algorithm>

namespace halab::app {

namespace page_actions_detail {

/// The widget, menu entry or cell that an element ID refers to.
struct Target {
    QAccessibleInterface* thing = nullptr;
    QWidget* widget = nullptr; ///< The widget that `accessible` represents, or the one that paints it.
    int row = -1, column = 0;

    QAction* entry() const { return cell().isValid() ? nullptr : widget->actions().value(row); }
    QModelIndex cell() const
    {
        const auto* view = qobject_cast<QAbstractItemView*>(widget);
        return view && view->model() ? view->model()->index(row, column) : QModelIndex();
    }
};

std::optional<Target> targetOf(const QString& id)
{
    const auto parts = id.split(u':');
    auto* thing = QAccessible::accessibleInterface(parts.front().toUInt());
    if (!thing || !thing->isValid())
        return {};
    auto* widget = qobject_cast<QWidget*>(thing->object() ? thing->object() : thing->parent()->object());
    if (!widget || !widget->isVisible() || !widget->isEnabled() || !isInFront(*widget->window()))
        return {};
    return Target{thing, widget, parts.value(1, "-1").toInt(), parts.value(2).toInt()};
}

void sendKey(QWidget& widget, int key, const QString& text = {})
{
    QKeyEvent press(QEvent::KeyPress, key, Qt::NoModifier, text);
    QCoreApplication::sendEvent(&widget, &press);
}

/// Replaces the selection with `text`. A single character is sent as a key event, because editors trigger completion on
/// key presses.
void typeInto(QWidget& field, const QString& text)
{
    if (text.isEmpty())
        return sendKey(field, Qt::Key_Delete);
    if (text.size() == 1 && text.front().isPrint())
        return sendKey(field, text.front().toUpper().unicode(), text);
    QInputMethodEvent typed;
    typed.setCommitString(text);
    QCoreApplication::sendEvent(&field, &typed);
}

void clickCell(QAbstractItemView& view, const QModelIndex& cell)
{
    if (cell.data(Qt::CheckStateRole).isValid())
        return sendKey(view, Qt::Key_Space);
    const QPointer<QWidget> port = view.viewport();
    const auto at = (view.visualRect(cell) & port->rect()).center();
    for (const auto type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
        if (!port)
            return;
        const auto held = type == QEvent::MouseButtonPress ? Qt::LeftButton : Qt::NoButton;
        QMouseEvent event(type, at, port->mapToGlobal(at), Qt::LeftButton, held, Qt::NoModifier);
        QCoreApplication::sendEvent(port, &event);
    }
}

/// Closes the popups above `widget`, as a click outside them would.
void closeMenusOver(const QWidget& widget)
{
    for (auto* popup = QApplication::activePopupWidget(); popup && popup != widget.window() && popup->close();)
        popup = QApplication::activePopupWidget();
}

void act(const Target& target, const QStringList& wanted)
{
    auto* actions = target.thing->actionInterface();
    const auto offered = actions ? actions->actionNames() : QStringList();
    const auto found = std::find_first_of(wanted.begin(), wanted.end(), offered.begin(), offered.end());
    if (found != wanted.end())
        actions->doAction(*found);
}

} // namespace page_actions_detail

void focusElement(const QString& id)
{
    const auto target = page_actions_detail::targetOf(id);
    if (!target)
        return;
    auto* widget = target->widget;
    if (auto* menu = qobject_cast<QMenu*>(widget)) {
        if (auto* entry = target->entry(); entry && !entry->menu()) // a submenu would open
            menu->setActiveAction(entry);
        return;
    }
    for (auto* above = widget->parentWidget(); above; above = above->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(above))
            area->ensureWidgetVisible(widget, 0, 0);
    if (widget->focusPolicy() == Qt::NoFocus)
        return;
    if (!widget->isActiveWindow())
        widget->activateWindow();
    widget->setFocus(Qt::OtherFocusReason);
    if (const auto cell = target->cell(); cell.isValid())
        static_cast<QAbstractItemView*>(widget)->selectionModel()->setCurrentIndex(cell, QItemSelectionModel::NoUpdate);
}

void pressElement(const QString& id)
{
    using namespace page_actions_detail;
    if (const auto target = targetOf(id))
        closeMenusOver(*target->widget);
    focusElement(id);
    const auto target = targetOf(id); // look it up again: closing menus or focusing may have changed the window
    if (!target)
        return;
    auto* entry = target->entry();
    if (entry && (!entry->isEnabled() || !entry->isVisible()))
        return;
    if (auto* bar = qobject_cast<QMenuBar*>(target->widget)) {
        bar->setActiveAction(entry);
    } else if (auto* menu = qobject_cast<QMenu*>(target->widget); menu && entry) {
        menu->setActiveAction(entry);
        sendKey(*menu, Qt::Key_Return);
    } else if (const auto cell = target->cell(); cell.isValid()) {
        clickCell(*static_cast<QAbstractItemView*>(target->widget), cell);
    } else {
        act(*target, {QAccessibleActionInterface::pressAction(), QAccessibleActionInterface::toggleAction()});
    }
}

void openMenuOfElement(const QString& id)
{
    if (const auto target = page_actions_detail::targetOf(id))
        page_actions_detail::act(*target, {QAccessibleActionInterface::showMenuAction()});
}

void selectInElement(const QString& id, int anchor, int caret)
{
    const auto target = page_actions_detail::targetOf(id);
    const auto now = target ? fieldTextOf(*target->thing) : std::nullopt;
    const auto within = [&](int place) { return std::clamp(place, 0, int(now->text.size())); };
    if (now && (anchor != now->anchor || caret != now->caret))
        target->thing->textInterface()->setSelection(0, within(anchor), within(caret));
}

void writeInElement(const QString& id, const QString& text, int caret)
{
    const auto target = page_actions_detail::targetOf(id);
    const auto now = target ? fieldTextOf(*target->thing) : std::nullopt;
    if (!now || now->isReadOnly || text == now->text)
        return;
    const auto& old = now->text;
    const int shorter = int(std::min(old.size(), text.size()));
    int head = 0, tail = 0; // unchanged characters at each end
    while (tail < std::min(shorter, int(text.size()) - caret) && old.rbegin()[tail] == text.rbegin()[tail])
        ++tail;
    while (head < std::min({shorter - tail, now->anchor, now->caret}) && old[head] == text[head])
        ++head;
    head -= head > 0 && old[head - 1].isHighSurrogate() ? 1 : 0;
    tail -= tail > 0 && old.rbegin()[tail - 1].isLowSurrogate() ? 1 : 0;
    focusElement(id);
    selectInElement(id, head, int(old.size()) - tail);
    page_actions_detail::typeInto(*target->widget, text.mid(head, text.size() - tail - head));
}

} // namespace halab::app
