#pragma once

// What is wrong with a file, in the words of the program that will read it. Quick and bounded: it is asked while
// somebody types.

#include "exercise/node_state.h"

#include <QList>
#include <QMap>
#include <QString>

#include <optional>

namespace halab::app {

/// A change that mends it for certain, if the text there is still the one that was judged.
struct Repair {
    int line = 0, column = 0; ///< from 0
    QString before, after; ///< of one line or several
    QString lineText; ///< of the whole first line, as it was judged

    bool operator==(const Repair&) const = default;
};

struct Finding {
    int line = 0; ///< from 0
    int column = 0; ///< from 0, of the word that is meant
    int length = 0; ///< 0 = the whole line
    QString text;
    bool isError = true; ///< else the file is taken, and does not do what it seems to
    QString fix{}; ///< what the word should be; empty = nobody knows
    QString help{}; ///< what it means, or what to do about it
    // Of the linter, which looks at all nodes together:
    bool isHint = false; ///< worth knowing, no more
    std::optional<Repair> repair{};

    bool operator==(const Finding&) const = default;
};

/// Longer texts are judged by the node alone.
inline constexpr qsizetype judgedMax = 200'000;

struct FileToJudge {
    lab::NodeKind kind = lab::NodeKind::Prometheus;
    QString path;
    bool isMain = true; ///< the one that --config.file names
    QString text;
    QMap<QString, lab::NodeKind> nodes{}; ///< of the lab, by name
    QString like{}; ///< the release that the node answers as; empty = the oldest
    QString features{}; ///< of --enable-feature, with commas
};

/// At most one a line, in the order of the lines.
QList<Finding> findingsOf(const FileToJudge& file);

} // namespace halab::app
