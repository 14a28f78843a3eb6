#pragma once

// An expression cut into words, for colours, brackets and completion. Unlike the engine's lexer it never gives up: what
// is half typed is cut as well as can be. Positions are those of the QString.

#include <QList>
#include <QString>

namespace halab::app {

struct ExpressionWord {
    enum class Kind { Comment, String, Number, Duration, Metric, Label, Function, Aggregation, Keyword, Operator, Open, Close, Comma, Unknown };

    Kind kind = Kind::Unknown;
    qsizetype start = 0;
    qsizetype length = 0;
    bool closed = true;       ///< false: a string without its last quote
    qsizetype partner = -1;   ///< of a bracket: the index of the word that is its other half; −1: none

    qsizetype end() const { return start + length; }
    bool operator==(const ExpressionWord&) const = default;
};

/// A bracket that was not closed where the text ended.
struct OpenBracket {
    enum class Role {
        Group,    ///< ( of an expression
        Call,     ///< ( of a function or aggregation
        Labels,   ///< ( of by, without, on, ignoring, group_left, group_right
        Matchers, ///< {
        Range,    ///< [
    };

    Role role = Role::Group;
    qsizetype word = 0; ///< its index
    int commas = 0;     ///< seen since
    bool operator==(const OpenBracket&) const = default;
};

struct ScannedExpression {
    QList<ExpressionWord> words;
    QList<OpenBracket> open; ///< the innermost last
};

ScannedExpression scanExpression(QStringView text);

} // namespace halab::app
