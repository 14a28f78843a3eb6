#pragma once

// What is wrong with an expression, found without asking a node: the engine's own parser, with positions of a QString.

#include "promql/semantics.h"

#include <QString>

#include <optional>

namespace halab::app {

struct ExpressionFault {
    qsizetype start = 0;  ///< of what is underlined
    qsizetype length = 0; ///< at least 1 where the text is not empty
    QString message;      ///< in the real words: `1:4: parse error: unexpected end of input`
    bool atEnd = false;   ///< something is still missing: likely not yet typed

    bool operator==(const ExpressionFault&) const = default;
};

/// Nothing is wrong with an empty text: there is nothing to evaluate.
std::optional<ExpressionFault> faultOf(const QString& text, const promql::Semantics& semantics);

} // namespace halab::app
