#pragma once

// Describes the open windows as a tree of WAI-ARIA 1.2 elements. A browser renders the windows as bitmaps, which a
// screen reader cannot read, so web/page/reader.js overlays them with these elements.

#include <QMap>
#include <QRect>
#include <QString>

#include <optional>
#include <vector>

class QAccessibleInterface;
class QWidget;

namespace halab::app {

/// The content and selection of a text field. Positions are in UTF-16 code units, as in a browser.
struct TextFieldState {
    QString text;
    int anchor = 0, caret = 0;
    bool isMultiLine = false, isReadOnly = false;

    bool operator==(const TextFieldState&) const = default;
};

/// One ARIA element, which represents a widget or a part of one.
struct PageElement {
    /// The element's ID, which is stable for the lifetime of its accessible object. It is the QAccessible::Id, followed
    /// by ":ROW" for a menu item or ":ROW:COLUMN" for a table cell.
    QString id;
    QString role;
    QString name = {};
    QRect bounds = {}; ///< The element's bounding rectangle, in screen coordinates.
    QMap<QString, QString> aria = {}; ///< ARIA attributes without the "aria-" prefix, such as {"checked", "true"}.
    std::optional<TextFieldState> field = {};
    std::vector<PageElement> children = {};
    /// Identifies the group that this element belongs to. All choices of one question have the same key, as do the tabs
    /// of one strip and the items of one list.
    const void* groupKey = nullptr;

    bool operator==(const PageElement&) const = default;
};

/// The ARIA elements of all visible windows.
struct PageTree {
    static constexpr int elementsMax = 3000;
    static constexpr int itemsMax = 200; ///< Maximum number of items that one list or menu exposes to screen readers.
    /// The maximum numbers of rows and columns of a table to expose to screen readers. Rows are counted from the first
    /// visible row.
    static constexpr int rowsMax = 40, columnsMax = 24;
    /// Maximum number of characters that a text field exposes to screen readers. A longer text is truncated and exposed
    /// as read-only.
    static constexpr int charactersMax = 200'000;

    std::vector<PageElement> windows;
    QString focusedId; ///< ID of the element that has the keyboard focus.

    bool operator==(const PageTree&) const = default;
};

/// Returns the visible elements in reading order, without the windows that a modal dialog blocks.
PageTree readPageTree();

/// Returns true if no modal dialog blocks `window`.
bool acceptsInput(const QWidget& window);

/// Returns the content and selection of `accessible`, or std::nullopt if it is not a text field.
std::optional<TextFieldState> readTextField(QAccessibleInterface& accessible);

} // namespace halab::app
