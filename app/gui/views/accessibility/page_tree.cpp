#include "gui/views/accessibility/page_tree.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/accessibility/page_simplification.h"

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

namespace {

using PageElements = std::vector<PageElement>;

QString ariaBool(bool value) { return value ? "true" : "false"; }

/// Trims `text` and removes or replaces the characters that only control line breaking.
QString normalizeForSpeech(QString text)
{
    return text.remove(u'\ufeff')
        .remove(u'\u200b')
        .remove(u'\u2060')
        .replace(u'\u00a0', u' ')
        .replace(u'\u2011', u'-')
        .trimmed();
}

QRect toScreenRect(const QWidget& widget, const QRect& part)
{
    return {widget.mapToGlobal(part.topLeft()), part.size()};
}

void collectLayoutWidgets(const QLayout& layout, QWidgetList& widgets)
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
            collectLayoutWidgets(*item->layout(), widgets);
    }
}

/// Returns the visible child widgets in reading order, rather than Qt's creation order. Widgets in a layout come first,
/// in layout order. The rest follow from the top left. Skips windows, scroll bars, header views and the Announcer.
QWidgetList childrenInReadingOrder(const QWidget& parent)
{
    QWidgetList layoutOrder;
    if (const auto* layout = parent.layout()) {
        layoutOrder << layout->menuBar();
        collectLayoutWidgets(*layout, layoutOrder);
    }
    auto children = parent.findChildren<QWidget*>(Qt::FindDirectChildrenOnly);
    children.removeIf([](QWidget* child) {
        return !child->isVisible() || child->isWindow() || child->size().isEmpty() ||
            qobject_cast<QScrollBar*>(child) || qobject_cast<QHeaderView*>(child) || qobject_cast<Announcer*>(child);
    });
    const auto rank = [&](QWidget* child) {
        return std::tuple(std::size_t(layoutOrder.indexOf(child)), child->y(), child->x());
    };
    std::ranges::stable_sort(children, [&](QWidget* a, QWidget* b) { return rank(a) < rank(b); });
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
            element.groupKey = group ? static_cast<const QObject*>(group) : button.parent();
        state = "checked";
    } else if (button.isCheckable() && qobject_cast<TabStrip*>(button.parent())) {
        element.role = "tab";
        element.groupKey = button.parent();
        state = "selected";
    }
    if (button.isCheckable())
        element.aria[state] = ariaBool(button.isChecked());
}

/// Returns the ARIA role, or an empty string for a plain container.
QString ariaRoleOf(QAccessibleInterface& accessible)
{
    const auto* widget = qobject_cast<QWidget*>(accessible.object());
    if (qobject_cast<const QAbstractButton*>(widget))
        return "button";
    if (qobject_cast<const QLabel*>(widget))
        return isHeading(*widget) ? "heading" : "paragraph";
    switch (accessible.role()) {
    case QAccessible::ListItem:
        return accessible.actionInterface() ? "button" : "paragraph";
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
void describeValue(QAccessibleInterface& accessible, PageElement& element)
{
    element.field = readTextField(accessible);
    if (element.role == "combobox") {
        if (const auto* box = qobject_cast<QWidget*>(accessible.object()); box && !box->accessibleName().isEmpty())
            element.name = box->accessibleName(); // on Linux and in a browser, Qt names it by its value
        element.aria["expanded"] = ariaBool(accessible.state().expanded);
        element.children.push_back(
            {element.id + "+value", "none", normalizeForSpeech(accessible.text(QAccessible::Value)), element.bounds});
    } else if (const auto* label = qobject_cast<QLabel*>(accessible.object())) {
        const bool isNamed = !label->accessibleName().isEmpty() && label->textFormat() == Qt::PlainText;
        if (isNamed && !element.name.contains(normalizeForSpeech(label->text()))) // for example, a clock
            element.name += QStringLiteral(": ") + normalizeForSpeech(label->text());
    } else if (const auto* value = accessible.valueInterface()) {
        element.aria["valuenow"] = value->currentValue().toString();
        element.aria["valuemin"] = value->minimumValue().toString();
        element.aria["valuemax"] = value->maximumValue().toString();
    } else if (element.role == "slider") {
        element.aria["valuetext"] = accessible.text(QAccessible::Value);
    }
}

PageElement makePageElement(QAccessibleInterface& accessible)
{
    PageElement element{QString::number(QAccessible::uniqueId(&accessible)), ariaRoleOf(accessible),
        normalizeForSpeech(accessible.text(QAccessible::Name)), accessible.rect()};
    const auto state = accessible.state();
    const auto description = normalizeForSpeech(accessible.text(QAccessible::Description));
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
    if (accessible.role() == QAccessible::ListItem)
        element.groupKey = accessible.parent();
    if (const auto* button = qobject_cast<QAbstractButton*>(accessible.object()))
        describeButton(*button, accessible.role(), element);
    describeValue(accessible, element);
    return element;
}

PageElement makePageElement(const QAction& action, const QString& id, const QRect& bounds)
{
    static const QRegularExpression mnemonic("&(.)");
    PageElement item{
        id, "menuitem", normalizeForSpeech(action.text().section(u'\t', 0, 0).replace(mnemonic, "\\1")), bounds};
    if (action.isCheckable()) {
        item.role = action.actionGroup() ? "menuitemradio" : "menuitemcheckbox";
        item.aria["checked"] = ariaBool(action.isChecked());
    }
    if (action.menu())
        item.aria["haspopup"] = "menu";
    if (!action.isEnabled())
        item.aria["disabled"] = "true";
    if (!action.shortcut().isEmpty())
        item.aria["keyshortcuts"] = action.shortcut().toString().replace("Ctrl", "Control");
    return item;
}

PageElement makePageElement(const QAbstractItemView& view, const QModelIndex& index, const QString& viewId)
{
    const auto accessibleText = index.data(Qt::AccessibleTextRole).toString();
    PageElement cell{QStringLiteral("%1:%2:%3").arg(viewId).arg(index.row()).arg(index.column()), "gridcell",
        normalizeForSpeech(accessibleText.isEmpty() ? index.data().toString() : accessibleText),
        toScreenRect(*view.viewport(), view.visualRect(index))};
    if (const auto description = normalizeForSpeech(index.data(Qt::AccessibleDescriptionRole).toString());
        !description.isEmpty())
        cell.aria["description"] = description;
    if (const auto check = index.data(Qt::CheckStateRole); check.isValid())
        cell.aria["checked"] = ariaBool(check.toInt() == Qt::Checked);
    cell.aria["selected"] = ariaBool(view.selectionModel()->isSelected(index));
    return cell;
}

/// Returns the half-open range of rows to expose: the visible rows and their neighbours, up to PageTree::rowsMax.
std::pair<int, int> exposedRowRange(const QAbstractItemView& view)
{
    const int count = view.model()->rowCount(), firstVisible = view.indexAt({view.viewport()->width() / 2, 1}).row();
    const int first = std::max(0, std::min(firstVisible, count - PageTree::rowsMax));
    return {first, std::min(count, first + PageTree::rowsMax)};
}

class PageTreeBuilder {
public:
    PageTree build()
    {
        auto windows = QApplication::topLevelWidgets();
        windows.removeIf([](QWidget* window) {
            return !window->isVisible() || !acceptsInput(*window) || window->inherits("QTipLabel");
        });
        const auto creationOrder = [](QWidget* window) {
            return QAccessible::uniqueId(QAccessible::queryAccessibleInterface(window));
        };
        std::ranges::sort(windows, [&](QWidget* a, QWidget* b) {
            return std::pair(a->windowType() != Qt::Window, creationOrder(a)) <
                std::pair(b->windowType() != Qt::Window, creationOrder(b));
        });
        if (auto* popup = QApplication::activePopupWidget())
            m_focused = popup->focusWidget() ? popup->focusWidget() : popup;
        for (auto* window : windows)
            addWidget(*window, m_tree.windows);
        return std::move(m_tree);
    }

private:
    void addWidget(QWidget& widget, PageElements& out)
    {
        auto* accessible = QAccessible::queryAccessibleInterface(&widget);
        if (!accessible || !accessible->isValid() || --m_remainingElements < 0)
            return;
        auto element = makePageElement(*accessible);
        const auto id = element.id;
        PageElements children;
        addPaintedParts(widget, *accessible, element, children);
        for (auto* child : childrenInReadingOrder(widget))
            if (child->objectName() != "qt_spinbox_lineedit")
                addWidget(*child, children);
        simplifySiblings(children);
        if (element.role.isEmpty() && widget.isWindow() && widget.windowType() != Qt::Popup &&
            widget.windowType() != Qt::ToolTip)
            element.role = widget.windowType() == Qt::Window && out.empty() ? "main" : "dialog";
        const bool isIncluded =
            appendElement(std::move(element), std::move(children), widget.focusPolicy() & Qt::TabFocus, out);
        if (isIncluded && m_tree.focusedId.isEmpty() && m_focused &&
            (&widget == m_focused || widget.isAncestorOf(m_focused)))
            m_tree.focusedId = id;
    }

    /// Adds the rows, entries or items that a widget paints itself. Qt's accessible items for menus and tables are not
    /// used, because Qt keeps them cached after they change.
    void addPaintedParts(
        QWidget& widget, QAccessibleInterface& accessible, PageElement& element, PageElements& children)
    {
        if (const auto* table = qobject_cast<QTableView*>(&widget); table && table->model())
            addRows(*table, element);
        else if (const auto* list = qobject_cast<QAbstractItemView*>(&widget); list && list->model())
            addOptions(*list, element);
        else if (const auto* menu = qobject_cast<QMenu*>(&widget))
            addMenuEntries(*menu, element);
        else if (const auto* bar = qobject_cast<QMenuBar*>(&widget))
            addMenuEntries(*bar, element);
        else if (accessible.role() == QAccessible::List)
            addListItems(accessible, children);
    }

    void addPart(PageElement part, bool hasFocus, PageElements& out)
    {
        --m_remainingElements;
        if (hasFocus)
            m_tree.focusedId = part.id;
        out.push_back(std::move(part));
    }

    void addListItems(QAccessibleInterface& list, PageElements& out)
    {
        for (int i = 0; i < std::min(list.childCount(), PageTree::itemsMax); ++i)
            if (auto* item = list.child(i); item && item->isValid() && !item->object())
                addPart(makePageElement(*item), list.object() == m_focused && item->state().selected, out);
    }

    template <class Menu> void addMenuEntries(const Menu& menu, PageElement& element)
    {
        const auto actions = menu.actions().mid(0, PageTree::itemsMax);
        for (int i = 0; i < actions.size(); ++i) {
            if (auto* action = actions[i]; action->isVisible() && !action->isSeparator() && !action->text().isEmpty())
                addPart(makePageElement(*action, element.id + u':' + QString::number(i),
                            toScreenRect(menu, menu.actionGeometry(action))),
                    &menu == m_focused && action == menu.activeAction(), element.children);
        }
        element.name.remove(u'&');
    }

    void addOptions(const QAbstractItemView& list, PageElement& element)
    {
        element.role = "listbox";
        for (auto [row, end] = exposedRowRange(list); row < end; ++row) {
            const auto index = list.model()->index(row, 0);
            auto option = makePageElement(list, index, element.id);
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
            PageElement rowElement{
                element.id + "+row" + QString::number(row), "row", {}, {}, {{"rowindex", QString::number(row + 2)}}};
            for (int column = 0; column < std::min(model.columnCount(), PageTree::columnsMax); ++column) {
                if (table.isColumnHidden(column))
                    continue;
                const auto index = model.index(row, column);
                addPart(row >= 0
                        ? makePageElement(table, index, element.id)
                        : PageElement{rowElement.id + u'+' + QString::number(column), "columnheader",
                              normalizeForSpeech(model.headerData(column, Qt::Horizontal).toString()), element.bounds},
                    row >= 0 && &table == m_focused && index == table.currentIndex(), rowElement.children);
                rowElement.bounds |= rowElement.children.back().bounds;
            }
            element.children.push_back(std::move(rowElement));
        };
        if (table.horizontalHeader()->isVisible())
            addRow(-1);
        for (auto [row, end] = exposedRowRange(table); row < end; ++row)
            if (!table.isRowHidden(row))
                addRow(row);
    }

    PageTree m_tree;
    const QWidget* m_focused = QApplication::focusWidget();
    int m_remainingElements = PageTree::elementsMax;
};

} // namespace

PageTree readPageTree() { return PageTreeBuilder().build(); }

bool acceptsInput(const QWidget& window)
{
    const QObject* modal = QApplication::activeModalWidget();
    const QObject* owner = &window;
    while (owner && owner != modal)
        owner = owner->parent();
    return owner == modal || window.windowType() == Qt::Popup;
}

std::optional<TextFieldState> readTextField(QAccessibleInterface& accessible)
{
    const auto* text = accessible.textInterface();
    if (!text)
        return {};
    const auto fullText = accessible.text(QAccessible::Value);
    const auto state = accessible.state();
    int from = 0, to = 0;
    text->selection(0, &from, &to);
    const int caret = text->cursorPosition(), otherEnd = caret == from ? to : from;
    return TextFieldState{.text = fullText.left(PageTree::charactersMax),
        .anchor = from == to ? caret : otherEnd,
        .caret = caret,
        .isMultiLine = bool(state.multiLine),
        .isReadOnly = state.readOnly || state.disabled || fullText.size() > PageTree::charactersMax};
}

} // namespace halab::app
