#pragma once

// Validates a configuration file with the loader of the server that will read it, and reports that loader's messages.
// Runs while the user types, so it must be fast, and the input size is limited.

#include "exercise/node_state.h"

#include <QList>
#include <QMap>
#include <QString>

#include <optional>

namespace halab::app {

/// A text replacement that fixes a finding. Valid only while the text is the same as when it was linted.
struct EditorRepair {
    int line = 0, column = 0; ///< The position at which the replacement starts. Both numbers are 0-based.
    QString before, after; ///< The old and the new text; either may span several lines.
    QString lineText; ///< The complete text of `line` when it was linted.

    bool operator==(const EditorRepair&) const = default;
};

/// An error, warning or hint that the editor shows below a line.
struct EditorFinding {
    int line = 0; ///< The 0-based number of the line that the finding refers to.
    int column = 0; ///< The 0-based start of the offending text.
    int length = 0; ///< The length of the offending text, which is underlined.
    QString text;
    bool isError = true; ///< True for an error. False for a warning: the file loads, but may not behave as intended.
    QString replacement{}; ///< A suggested correction of the offending text; empty if unknown.
    QString help{}; ///< An explanation, or advice on fixing the problem.
    // Set only by the linter, which checks all nodes together:
    bool isHint = false; ///< True if the finding is only informational, rather than an error or a warning.
    std::optional<EditorRepair> repair{};

    bool operator==(const EditorFinding&) const = default;
};

/// The maximum length, in characters, of a file that the editor validates. Errors in a longer file show only when the
/// node loads it.
inline constexpr qsizetype validatedLengthMax = 200'000;

/// A node's configuration file, with the context needed to validate it and to offer completions.
struct ConfigFileInput {
    lab::NodeKind kind = lab::NodeKind::Prometheus;
    QString path;
    bool isMainConfig = true; ///< True for the file that --config.file names.
    QString text;
    QMap<QString, lab::NodeKind> nodes{}; ///< The kind of each node in the lab, keyed by node name.
    QString release{}; ///< The release that the node emulates (--like); empty for the default.
    QString features{}; ///< The values of --enable-feature, separated by commas.
};

/// Returns the file's findings in line order, at most one per line.
QList<EditorFinding> validateConfigFile(const ConfigFileInput& file);

} // namespace halab::app
