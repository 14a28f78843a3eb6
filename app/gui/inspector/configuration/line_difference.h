#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// Where a text differs from another one, line by line.
struct LineDifference {
    /// Lines of the other text that are gone, and the line that stands before them now; -1 = the first.
    struct Removed {
        int after = -1;
        QStringList lines;
        bool operator==(const Removed&) const = default;
    };
    QList<int> changed; ///< lines that the other text does not have, from 0
    QList<Removed> removed;

    bool isEmpty() const { return changed.isEmpty() && removed.isEmpty(); }
    /// Each place counts its longer side.
    int count() const;
};

LineDifference differenceOf(const QString& text, const QString& other);

/// The text with the place around `line` (changed, or before what is gone) as the other text has it.
QString putBack(const QString& text, const QString& other, int line);

} // namespace halab::app
