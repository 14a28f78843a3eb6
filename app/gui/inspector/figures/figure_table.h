#pragma once

// A small table as a plain value: the data of a chart or a comparison, as text.

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

struct FigureRow {
    QStringList cells;
    QString toolTip{}; ///< The tooltip with the row's full text. Set if the row's cells are abbreviated.
    bool isDimmed = false; ///< The row describes something that happens after the point in time being shown.
    bool isHighlighted = false; ///< The row shows a difference. Its first cell must also say so in text.

    bool operator==(const FigureRow&) const = default;
};

struct FigureTable {
    QStringList headers{};
    QList<FigureRow> rows{};
    QList<int> numericColumns{}; ///< The indexes of right-aligned columns.
    int stretchColumn = 0; ///< The index of the column that takes the remaining width.

    bool operator==(const FigureTable&) const = default;

    /// Returns RFC 4180 CSV with a header row. Escapes cells that a spreadsheet would treat as formulas.
    QString toCsv() const;
    /// Returns one line per row for screen readers, such as "9, 221 ms, alertmanager-6".
    QString accessibleText() const;
};

} // namespace halab::app
