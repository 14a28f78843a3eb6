#pragma once

// The open windows as the elements of a web page, in the words of WAI-ARIA 1.2. A browser shows the windows as
// pictures, which say nothing to a screen reader: web/page/reader.js lays these elements over them.

#include <QMap>
#include <QRect>
#include <QString>

#include <optional>
#include <vector>

class QAccessibleInterface;
class QWidget;

namespace halab::app {

/// What stands in a field for text. Positions count UTF-16 units, as in a browser.
struct FieldText {
    QString text;
    int anchor = 0, caret = 0;
    bool hasLines = false, isReadOnly = false;

    bool operator==(const FieldText&) const = default;
};

struct PageElement {
    /// The same as long as the thing lives: its QAccessible::Id, with ":ROW" in a menu and ":ROW:COLUMN" in a table.
    QString id;
    QString role;
    QString name = {};
    QRect place = {}; ///< on the screen
    QMap<QString, QString> aria = {}; ///< without "aria-": {"checked", "true"}
    std::optional<FieldText> field = {};
    std::vector<PageElement> children = {};
    const void* family =
        nullptr; ///< the same for the choices of one question, the tabs of a strip, the items of a list

    bool operator==(const PageElement&) const = default;
};

struct PageTree {
    static constexpr int elementsMax = 3000;
    static constexpr int itemsMax = 200; ///< of one list or menu
    static constexpr int rowsMax = 40, columnsMax = 24; ///< of a table, from the first row that is seen
    static constexpr int lettersMax = 200'000; ///< of a field; a longer text is cut, and can only be read

    std::vector<PageElement> windows;
    QString focus; ///< the id of what keys go to

    bool operator==(const PageTree&) const = default;
};

/// What is shown now, in the order in which it is read. Nothing behind a modal dialog is in it.
PageTree readPageTree();

/// No modal dialog keeps people from this window.
bool isInFront(const QWidget& window);

/// Nothing for what is no field.
std::optional<FieldText> fieldTextOf(QAccessibleInterface& thing);

} // namespace halab::app
