#pragma once

// A small table of figures as a value: what a chart shows, in words and numbers.

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

struct FigureRow {
    QStringList cells;
    QString toolTip{}; ///< where the cells are short for something
    bool isFaint = false; ///< not known yet at the moment that is shown
    bool isMarked = false; ///< it differs; its first cell says so in words or signs, too

    bool operator==(const FigureRow&) const = default;
};

struct FigureTable {
    QStringList head{};
    QList<FigureRow> rows{};
    QList<int> numbers{}; ///< columns that stand on the right
    int wide = 0; ///< the column that takes what room is left

    bool operator==(const FigureTable&) const = default;

    /// As RFC 4180 has it, with the head; no cell is taken for a formula by who opens it.
    QString toCsv() const;
    /// Line by line, for who listens: "9, 221 ms, alertmanager-6".
    QString spoken() const;
};

} // namespace halab::app
