#pragma once

// One line about each word of PromQL, and how a function is called.

#include <QList>
#include <QString>

namespace halab::promql {
struct Function;
}

namespace halab::app {

/// `clamp(v instant-vector, min scalar, max scalar)`; what may be left out stands in brackets.
QString functionSignature(const promql::Function& function);
/// Empty where there is none of this name.
QString functionHelp(const QString& name);

struct WordHelp {
    QString word;
    QString signature;
    QString help;
};

/// sum, topk, …
const QList<WordHelp>& aggregationWords();
/// and, or, unless, atan2, offset: what may stand behind an operand.
const QList<WordHelp>& operatorWords();
/// by, without.
const QList<WordHelp>& groupingWords();
/// bool, on, ignoring: behind an operator.
const QList<WordHelp>& matchingWords();
/// group_left, group_right: behind on (…).
const QList<WordHelp>& groupModifierWords();
/// start(), end(): behind @.
const QList<WordHelp>& timeWords();
/// 30s, 1m, …
const QList<WordHelp>& durationWords();

} // namespace halab::app
