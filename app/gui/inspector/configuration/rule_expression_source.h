#pragma once

// Locates the PromQL expression under the cursor in a rule file, for completion.

#include <QString>
#include <QStringList>

#include <optional>

namespace halab::app {

/// The source text of a rule's `expr` value, which may span several lines.
struct RuleExpressionSource {
    QString text;
    qsizetype position = 0; ///< The offset in the file of the expression's first character.
    QChar quote; ///< The enclosing YAML quote, or a null QChar.
};

/// Returns the expression at a 0-based position in a rule file, or std::nullopt if there is none.
std::optional<RuleExpressionSource> expressionAt(const QStringList& lines, int line, int column);

} // namespace halab::app
