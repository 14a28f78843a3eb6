#include "gui/views/accessibility/page_tree.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/accessibility/page_tidy.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QApplication>
#include <QButtonGroup>
#include <QGridLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTableView>

#include <algorithm>
#include <map>

namespace halab::app {

namespace page_tree_detail {

using Elements = std::vector<PageElement>;

QString truth(bool isTrue) { return isTrue ? "true" : "false"; }

/// Trims `text` and removes or replaces the characters that only control line breaking.
QString heard(QString text)
{
    return text.remove(u'\ufeff')
        .remove(u'\u200b')
        .remove(u'\u2060')
        .replace(u'\u00a0', u' ')
        .replace(u'\u2011', u'-')
        .trimmed();
}

QRect onScreen(const QWidget& widget, const QRect& part) { return {widget.mapToGlobal(part.topLeft()), part.size()}; }

void addInOrder(const QLayout& layout, QWidgetList& widgets)
{
    std::multimap<std::pair<int, int>, QLayoutItem*> items; // by row and column
    for (int i = 0; i < layout.count(); ++i) {
        int row = 0, column = 0, span = 0;
        if (const auto* grid = qobject_cast<const QGridLayout*>(&layout))
            grid->getItemPosition(i, &row, &column, &span, &span);
        items.emplace(std::pair(row, column), layout.itemAt(i));
    }
    for (const auto& [cell, item] : items) {
        if (item->widget())
            widgets << item->widget();
        else if (item->layout())
            addInOrder(*item->layout(), widgets);
    }
}

/// Returns the visible children in layout order, followed by those outside any layout, from the top left. Qt itself
/// orders children by creation.
QWidgetList shownChildren(const QWidget& parent)
{
    QWidgetList laid;
    if (const auto* layout = parent.layout()) {
        laid << layout->menuBar();
        addInOrder(*layout, laid);
    }
    auto children = parent.findChildren<QWidget*>(Qt::FindDirectChildrenOnly);
    children.removeIf([](QWidget* one) {
        return !one->isVisible() || one->isWindow() || one->size().isEmpty() || qobject_cast<QScrollBar*>(one) ||
            qobject_cast<QHeaderView*>(one) || qobject_cast<Announcer*>(one);
    });
    const auto rank = [&](QWidget* one) { return std::tuple(std::size_t(laid.indexOf(one)), one->y(), one->x()); };
    std::stable_sort(children.begin(), children.end(), [&](QWidget* a, QWidget* b) { return rank(a) < rank(b); });
    return children;
}

/// Returns true if `label` looks like a heading: bold and larger than normal text.
bool isHeading(const QWidget& label)
{
    const auto& font = label.font();
    return font.weight() >= QFont::DemiBold && font.pointSizeF() > Theme::font().pointSizeF();
}

/// Sets the role, group and checked state of a button's `element`.
void describeButton(const QAbstractButton& button, QAccessible::Role role, PageElement& element)
{
    const auto* group = button.group();
    const char* state = "pressed";
    if (role == QAccessible::RadioButton || role == QAccessible::CheckBox) {
        element.role = role == QAccessible::RadioButton && (!group || group->exclusive()) ? "radio" : "checkbox";
        if (role == QAccessible::RadioButton)
            element.family = group ? static_cast<const QObject*>(group) : button.parent();
        state = "checked";
    } else if (button.isCheckable() && qobject_cast<TabStrip*>(button.parent())) {
        element.role = "tab";
        element.family = button.parent();
        state = "selected";
    }
    if (button.isCheckable())
        element.aria[state] = truth(button.isChecked());
}

/// Returns the ARIA role, or an empty string for a plain container.
QString roleOf(QAccessibleInterface& thing)
{
    const auto* widget = qobject_cast<QWidget*>(thing.object());
    if (qobject_cast<const QAbstractButton*>(widget))
        return "button";
    if (qobject_cast<const QLabel*>(widget))
        return isHeading(*widget) ? "heading" : "paragraph";
    switch (thing.role()) {
    case QAccessible::ListItem:
        return thing.actionInterface() ? "button" : "paragraph";
    case QAccessible::EditableText:
        return "textbox";
    case QAccessible::SpinBox:
        return "spinbutton";
    case QAccessible::ComboBox:
        return "combobox";
    case QAccessible::Slider:
        return "slider";
    case QAccessible::ProgressBar:
        return "progressbar";
    case QAccessible::MenuBar:
        return "menubar";
    case QAccessible::PopupMenu:
        return "menu";
    default:
        return {};
    }
}

/// Copies the current value of a field, combo box, label or slider into `element`.
void describeValue(QAccessibleInterface& thing, PageElement& element)
{
    element.field = fieldTextOf(thing);
    if (element.role == "combobox") {
        if (const auto* box = qobject_cast<QWidget*>(thing.object()); box && !box->accessibleName().isEmpty())
            element.name = box->accessibleName(); // on Linux and in a browser, Qt names it by its value
        element.aria["expanded"] = truth(thing.state().expanded);
        element.children.push_back(
            {element.id + "+value", "none", heard(thing.text(QAccessible::Value)), element.place});
    } else if (const auto* label = qobject_cast<QLabel*>(thing.object())) {
        const bool isNamed = !label->accessibleName().isEmpty() && label->textFormat() == Qt::PlainText;
        if (isNamed && !element.name.contains(heard(label->text()))) // for example, a clock
            element.name += QStringLiteral(": ") + heard(label->text());
    } else if (const auto* value = thing.valueInterface()) {
        element.aria["valuenow"] = value->currentValue().toString();
        element.aria["valuemin"] = value->minimumValue().toString();
        element.aria["valuemax"] = value->maximumValue().toString();
    } else if (element.role == "slider") {
        element.aria["valuetext"] = thing.text(QAccessible::Value);
    }
}

PageElement describe(QAccessibleInterface& thing)
{
    PageElement element{QString::number(QAccessible::uniqueId(&thing)), roleOf(thing),
        heard(thing.text(QAccessible::Name)), thing.rect()};
    const auto state = thing.state();
    const auto description = heard(thing.text(QAccessible::Description));
    if (element.name.isEmpty() && element.role == "button")
        element.name = description;
    if (!description.isEmpty() && description != element.name)
        element.aria["description"] = description;
    if (state.disabled)
        element.aria["disabled"] = "true";
    if (state.selected)
        element.aria["current"] = "true";
    if (state.hasPopup)
        element.aria["haspopup"] = "menu";
    if (element.role == "heading")
        element.aria["level"] = "2";
    if (thing.role() == QAccessible::ListItem)
        element.family = thing.parent();
    if (const auto* button = qobject_cast<QAbstractButton*>(thing.object()))
        describeButton(*button, thing.role(), element);
    describeValue(thing, element);
    return element;
}

PageElement describe(const QAction& action, const QString& id, const QRect& place)
{
    static const QRegularExpression mnemonic("&(.)");
    PageElement item{id, "menuitem", heard(action.text().section(u'\t', 0, 0).replace(mnemonic, "\\1")), place};
    if (action.isCheckable()) {
        item.role = action.actionGroup() ? "menuitemradio" : "menuitemcheckbox";
        item.aria["checked"] = truth(action.isChecked());
    }
    if (action.menu())
        item.aria["haspopup"] = "menu";
    if (!action.isEnabled())
        item.aria["disabled"] = "true";
    if (!action.shortcut().isEmpty())
        item.aria["keyshortcuts"] = action.shortcut().toString().replace("Ctrl", "Control");
    return item;
}

PageElement describe(const QAbstractItemView& view, const QModelIndex& index, const QString& viewId)
{
    const auto spoken = index.data(Qt::AccessibleTextRole).toString();
    PageElement cell{QStringLiteral("%1:%2:%3").arg(viewId).arg(index.row()).arg(index.column()), "gridcell",
        heard(spoken.isEmpty() ? index.data().toString() : spoken), onScreen(*view.viewport(), view.visualRect(index))};
    if (const auto more = heard(index.data(Qt::AccessibleDescriptionRole).toString()); !more.isEmpty())
        cell.aria["description"] = more;
    if (const auto check = index.data(Qt::CheckStateRole); check.isValid())
        cell.aria["checked"] = truth(check.toInt() == Qt::Checked);
    cell.aria["selected"] = truth(view.selectionModel()->isSelected(index));
    return cell;
}

/// Returns the half-open range of rows to expose: the visible rows and their neighbours, up to PageTree::rowsMax.
std::pair<int, int> rowsOf(const QAbstractItemView& view)
{
    const int count = view.model()->rowCount(), seen = view.indexAt({view.viewport()->width() / 2, 1}).row();
    const int first = std::max(0, std::min(seen, count - PageTree::rowsMax));
    return {first, std::min(count, first + PageTree::rowsMax)};
}

class Walk {
public:
    PageTree all()
    {
        auto windows = QApplication::topLevelWidgets();
        windows.removeIf(
            [](QWidget* one) { return !one->isVisible() || !isInFront(*one) || one->inherits("QTipLabel"); });
        const auto age = [](QWidget* one) { return QAccessible::uniqueId(QAccessible::queryAccessibleInterface(one)); };
        std::sort(windows.begin(), windows.end(), [&](QWidget* a, QWidget* b) {
            return std::pair(a->windowType() != Qt::Window, age(a)) < std::pair(b->windowType() != Qt::Window, age(b));
        });
        if (auto* popup = QApplication::activePopupWidget())
            m_focused = popup->focusWidget() ? popup->focusWidget() : popup;
        for (auto* window : windows)
            add(*window, m_tree.windows);
        return std::move(m_tree);
    }

private:
    void add(QWidget& widget, Elements& out)
    {
        auto* thing = QAccessible::queryAccessibleInterface(&widget);
        if (!thing || !thing->isValid() || --m_room < 0)
            return;
        auto element = describe(*thing);
        const auto id = element.id;
        Elements inside;
        addOwnParts(widget, *thing, element, inside);
        for (auto* child : shownChildren(widget))
            if (child->objectName() != "qt_spinbox_lineedit")
                add(*child, inside);
        tidyNeighbours(inside);
        if (element.role.isEmpty() && widget.isWindow() && widget.windowType() != Qt::Popup &&
            widget.windowType() != Qt::ToolTip)
            element.role = widget.windowType() == Qt::Window && out.empty() ? "main" : "dialog";
        const bool isKept =
            placeElement(std::move(element), std::move(inside), widget.focusPolicy() & Qt::TabFocus, out);
        if (isKept && m_tree.focus.isEmpty() && m_focused && (&widget == m_focused || widget.isAncestorOf(m_focused)))
            m_tree.focus = id;
    }

    /// Adds the rows, entries or items that a widget paints itself. Qt's accessible items for menus and tables are not
    /// used, because Qt keeps them cached after they change.
    void addOwnParts(QWidget& widget, QAccessibleInterface& thing, PageElement& element, Elements& inside)
    {
        if (const auto* table = qobject_cast<QTableView*>(&widget); table && table->model())
            addRows(*table, element);
        else if (const auto* list = qobject_cast<QAbstractItemView*>(&widget); list && list->model())
            addOptions(*list, element);
        else if (const auto* menu = qobject_cast<QMenu*>(&widget))
            addEntries(*menu, element);
        else if (const auto* bar = qobject_cast<QMenuBar*>(&widget))
            addEntries(*bar, element);
        else if (thing.role() == QAccessible::List)
            addItems(thing, inside);
    }

    void addPart(PageElement part, bool hasFocus, Elements& out)
    {
        --m_room;
        if (hasFocus)
            m_tree.focus = part.id;
        out.push_back(std::move(part));
    }

    void addItems(QAccessibleInterface& list, Elements& out)
    {
        for (int i = 0; i < std::min(list.childCount(), PageTree::itemsMax); ++i)
            if (auto* item = list.child(i); item && item->isValid() && !item->object())
                addPart(describe(*item), list.object() == m_focused && item->state().selected, out);
    }

    template <class Menu> void addEntries(const Menu& menu, PageElement& element)
    {
        const auto actions = menu.actions().mid(0, PageTree::itemsMax);
        for (int i = 0; i < actions.size(); ++i) {
            if (auto* action = actions[i]; action->isVisible() && !action->isSeparator() && !action->text().isEmpty())
                addPart(describe(*action, element.id + u':' + QString::number(i),
                            onScreen(menu, menu.actionGeometry(action))),
                    &menu == m_focused && action == menu.activeAction(), element.children);
        }
        element.name.remove(u'&');
    }

    void addOptions(const QAbstractItemView& list, PageElement& element)
    {
        element.role = "listbox";
        for (auto [row, end] = rowsOf(list); row < end; ++row) {
            const auto index = list.model()->index(row, 0);
            auto option = describe(list, index, element.id);
            option.role = "option";
            option.aria["posinset"] = QString::number(row + 1);
            option.aria["setsize"] = QString::number(list.model()->rowCount());
            addPart(std::move(option), &list == m_focused && index == list.currentIndex(), element.children);
        }
    }

    void addRows(const QTableView& table, PageElement& element)
    {
        const auto& model = *table.model();
        element.role = "grid";
        element.aria["rowcount"] = QString::number(model.rowCount() + 1);
        const auto addRow = [&](int row) { // -1 is the header row
            PageElement line{
                element.id + "+row" + QString::number(row), "row", {}, {}, {{"rowindex", QString::number(row + 2)}}};
            for (int column = 0; column < std::min(model.columnCount(), PageTree::columnsMax); ++column) {
                if (table.isColumnHidden(column))
                    continue;
                const auto index = model.index(row, column);
                addPart(row >= 0 ? describe(table, index, element.id)
                                 : PageElement{line.id + u'+' + QString::number(column), "columnheader",
                                       heard(model.headerData(column, Qt::Horizontal).toString()), element.place},
                    row >= 0 && &table == m_focused && index == table.currentIndex(), line.children);
                line.place |= line.children.back().place;
            }
            element.children.push_back(std::move(line));
        };
        if (table.horizontalHeader()->isVisible())
            addRow(-1);
        for (auto [row, end] = rowsOf(table); row < end; ++row)
            if (!table.isRowHidden(row))
                addRow(row);
    }

    PageTree m_tree;
    const QWidget* m_focused = QApplication::focusWidget();
    int m_room = PageTree::elementsMax;
};

} // namespace page_tree_detail

PageTree readPageTree() { return page_tree_detail::Walk().all(); }

bool isInFront(const QWidget& window)
{
    const QObject* modal = QApplication::activeModalWidget();
    const QObject* owner = &window;
    while (owner && owner != modal)
        owner = owner->parent();
    return owner == modal || window.windowType() == Qt::Popup;
}

std::optional<FieldText> fieldTextOf(QAccessibleInterface& thing)
{
    const auto* text = thing.textInterface();
    if (!text)
        return {};
    const auto whole = thing.text(QAccessible::Value);
    const auto state = thing.state();
    int from = 0, to = 0;
    text->selection(0, &from, &to);
    const int caret = text->cursorPosition(), otherEnd = caret == from ? to : from;
    return FieldText{.text = whole.left(PageTree::lettersMax),
        .anchor = from == to ? caret : otherEnd,
        .caret = caret,
        .hasLines = bool(state.multiLine),
        .isReadOnly = state.readOnly || state.disabled || whole.size() > PageTree::lettersMax};
}

} // namespace halab::app
