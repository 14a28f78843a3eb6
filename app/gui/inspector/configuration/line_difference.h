#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// A line-based diff of a text against its original.
struct LineDifference {
    /// A run of consecutive lines that are in the original text but not in the edited text.
    struct Removed {
        /// Where the lines were removed: after this 0-based line of the edited text. -1 means before the first line.
        int afterLine = -1;
        QStringList lines;
        bool operator==(const Removed&) const = default;
    };
    QList<int> changed; ///< The 0-based numbers of added or modified lines.
    QList<Removed> removed;

    bool isEmpty() const { return changed.isEmpty() && removed.isEmpty(); }
    /// Returns the number of changed lines or the number of removed lines, whichever is greater.
    int count() const;
};

LineDifference diffLines(const QString& text, const QString& original);

/// Returns `text` with the hunk at the 0-based `line` restored from `original`. To restore deleted lines, pass the line
/// that precedes the deletion.
QString revertHunk(const QString& text, const QString& original, int line);

} // namespace halab::app
