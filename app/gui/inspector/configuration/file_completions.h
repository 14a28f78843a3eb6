#pragma once

// What may be written at a place of a configuration file: keys, then values, also the addresses of the lab's nodes.

#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/expression/completions.h"

#include <functional>
#include <optional>

namespace halab::app {

struct FileCompletions {
    int line = 0;
    int start = 0; ///< the column from which the chosen one stands
    QString typed;
    QList<Completion> offers; ///< the text of one is what is written

    /// Of PromQL in a rule: what is chosen brings its brackets along (editFor).
    struct Expression {
        QString text;
        qsizetype position = 0; ///< in the file
        QChar quote; ///< that stands around it
        CompletionContext context;
        bool isWordDue = false; ///< something must come here: it is offered before a letter is typed
    };
    std::optional<Expression> expression = {};
};

/// What the node's series are called, for PromQL.
using SeriesSource = std::function<KnownNames(const CompletionContext&)>;

FileCompletions fileCompletions(const FileToJudge& file, int line, int column, const SeriesSource& series = {});

/// What the key at a place, or of the value there, is for: its name, what kind of value it takes, its meaning and what
/// holds without it. Empty where none is known.
QString meaningOfKey(const FileToJudge& file, int line, int column);

} // namespace halab::app
