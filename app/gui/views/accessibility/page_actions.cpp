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

namespace {

/// The widget, menu entry or cell that an element ID refers to.
struct ActionTarget {
    QAccessibleInterface* accessible = nullptr;
    QWidget* widget = nullptr; ///< The widget that `accessible` represents, or the one that paints it.
    int row = -1, column = 0;

    QAction* menuAction() const { return cell().isValid() ? nullptr : widget->actions().value(row); }
    QModelIndex cell() const
    {
        const auto* view = qobject_cast<QAbstractItemView*>(widget);
        return view && view->model() ? view->model()->index(row, column) : QModelIndex();
    }
};

std::optional<ActionTarget> findActionTarget(const QString& id)
{
    const auto parts = id.split(u':');
    auto* accessible = QAccessible::accessibleInterface(parts.front().toUInt());
    if (!accessible || !accessible->isValid())
        return {};
    auto* widget = qobject_cast<QWidget*>(accessible->object() ? accessible->object() : accessible->parent()->object());
    if (!widget || !widget->isVisible() || !widget->isEnabled() || !acceptsInput(*widget->window()))
        return {};
    return ActionTarget{accessible, widget, parts.value(1, "-1").toInt(), parts.value(2).toInt()};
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
    const QPointer<QWidget> viewport = view.viewport();
    const auto at = (view.visualRect(cell) & viewport->rect()).center();
    for (const auto type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
        if (!viewport)
            return;
        const auto buttons = type == QEvent::MouseButtonPress ? Qt::LeftButton : Qt::NoButton;
        QMouseEvent event(type, at, viewport->mapToGlobal(at), Qt::LeftButton, buttons, Qt::NoModifier);
        QCoreApplication::sendEvent(viewport, &event);
    }
}

/// Closes the popups above `widget`, as a click outside them would.
void closeMenusOver(const QWidget& widget)
{
    for (auto* popup = QApplication::activePopupWidget(); popup && popup != widget.window() && popup->close();)
        popup = QApplication::activePopupWidget();
}

void doFirstSupportedAction(const ActionTarget& target, const QStringList& actionNames)
{
    auto* actions = target.accessible->actionInterface();
    const auto offered = actions ? actions->actionNames() : QStringList();
    const auto found = std::ranges::find_first_of(actionNames, offered);
    if (found != actionNames.end())
        actions->doAction(*found);
}

} // namespace

void focusElement(const QString& id)
{
    const auto target = findActionTarget(id);
    if (!target)
        return;
    auto* widget = target->widget;
    if (auto* menu = qobject_cast<QMenu*>(widget)) {
        if (auto* entry = target->menuAction(); entry && !entry->menu()) // a submenu would open
            menu->setActiveAction(entry);
        return;
    }
    for (auto* ancestor = widget->parentWidget(); ancestor; ancestor = ancestor->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(ancestor))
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
    if (const auto target = findActionTarget(id))
        closeMenusOver(*target->widget);
    focusElement(id);
    const auto target = findActionTarget(id); // look it up again: closing menus or focusing may have changed the window
    if (!target)
        return;
    auto* entry = target->menuAction();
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
        doFirstSupportedAction(
            *target, {QAccessibleActionInterface::pressAction(), QAccessibleActionInterface::toggleAction()});
    }
}

void openMenuOfElement(const QString& id)
{
    if (const auto target = findActionTarget(id))
        doFirstSupportedAction(*target, {QAccessibleActionInterface::showMenuAction()});
}

void selectInElement(const QString& id, int anchor, int caret)
{
    const auto target = findActionTarget(id);
    const auto field = target ? readTextField(*target->accessible) : std::nullopt;
    const auto clampToText = [&](int position) { return std::clamp(position, 0, int(field->text.size())); };
    if (field && (anchor != field->anchor || caret != field->caret))
        target->accessible->textInterface()->setSelection(0, clampToText(anchor), clampToText(caret));
}

void setElementText(const QString& id, const QString& text, int caret)
{
    const auto target = findActionTarget(id);
    const auto field = target ? readTextField(*target->accessible) : std::nullopt;
    if (!field || field->isReadOnly || text == field->text)
        return;
    const auto& old = field->text;
    const int shorter = int(std::min(old.size(), text.size()));
    int prefixLength = 0, suffixLength = 0; // unchanged characters at each end
    while (suffixLength < std::min(shorter, int(text.size()) - caret) &&
        old.rbegin()[suffixLength] == text.rbegin()[suffixLength])
        ++suffixLength;
    while (prefixLength < std::min({shorter - suffixLength, field->anchor, field->caret}) &&
        old[prefixLength] == text[prefixLength])
        ++prefixLength;
    prefixLength -= prefixLength > 0 && old[prefixLength - 1].isHighSurrogate() ? 1 : 0;
    suffixLength -= suffixLength > 0 && old.rbegin()[suffixLength - 1].isLowSurrogate() ? 1 : 0;
    focusElement(id);
    selectInElement(id, prefixLength, int(old.size()) - suffixLength);
    typeInto(*target->widget, text.mid(prefixLength, text.size() - suffixLength - prefixLength));
}

} // namespace halab::app
