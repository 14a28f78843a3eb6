#pragma once

// Completion and key help for configuration files: keys, values, addresses of the lab's nodes, and PromQL in rules.

#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/expression/completions.h"

#include <functional>
#include <optional>

namespace halab::app {

/// The completions available at a cursor position.
struct FileCompletions {
    int line = 0;
    int start = 0; ///< The column from which the chosen completion replaces the text.
    /// The text already typed between `start` and the cursor.
    QString prefix;
    QList<Completion> candidates; ///< The completions to offer. Choosing a completion inserts its `text`.

    /// The PromQL expression around the cursor in a rule. Needed to insert a completion together with its brackets.
    struct Expression {
        QString text;
        qsizetype position = 0; ///< The offset of the expression in the file.
        QChar quote; ///< The YAML quote around the expression, if any.
        CompletionContext context;
        bool expectsToken = false; ///< The syntax requires a token here, so completions open before anything is typed.
    };
    std::optional<Expression> expression = {};
};

/// Callback that returns the metric names, label names and label values known to the node, for PromQL completion.
using SeriesSource = std::function<KnownNames(const CompletionContext&)>;

/// Returns the completions at a 0-based line and column, best match first.
FileCompletions fileCompletions(const ConfigFileInput& file, int line, int column, const SeriesSource& series = {});

/// Returns help for the YAML key at a 0-based line and column: its name, value type, meaning and default. If the
/// position is on a value, describes that value's key. Returns an empty string for an unknown key.
QString keyHelpAt(const ConfigFileInput& file, int line, int column);

} // namespace halab::app
