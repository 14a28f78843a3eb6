#pragma once

// What may be written at the cursor of an expression, and which part of the text it would replace. Pure.

#include <QString>
#include <QStringList>

namespace halab::app {

struct CompletionContext {
    enum class Place {
        Nothing,          ///< in a comment, a number, a free text
        Operand,          ///< a metric, a function, an aggregation
        AfterOperand,     ///< an operator as a word, offset, by behind an aggregation
        AfterAggregation, ///< `sum |`: by or without
        LabelName,
        LabelValue,
        Duration,
        AtTime,           ///< behind @
    };

    Place place = Place::Nothing;
    qsizetype start = 0; ///< of what would be replaced
    qsizetype end = 0;
    QString typed;       ///< from `start` to the cursor
    QStringList metrics; ///< whose labels are meant; empty: anybody's
    QString label;       ///< of a value
    QStringList used;    ///< labels that stand in the same braces or list already
    bool inMatchers = false;    ///< a label's name that wants a matcher behind it
    bool quoted = false;        ///< stands in quotes already
    bool afterOperator = false; ///< bool, on and ignoring may come too
    bool afterMatching = false; ///< behind on (…): group_left and group_right may come too
    bool aggregated = false;    ///< behind sum (…): by and without may come too

    bool operator==(const CompletionContext&) const = default;
};

CompletionContext completionContext(const QString& text, qsizetype cursor);

} // namespace halab::app
