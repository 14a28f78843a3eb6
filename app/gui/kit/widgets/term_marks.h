#pragma once

// The terms of the glossary in a lab's text, as markup.h has it. Bold and italic words are names of nodes and buttons:
// they are no terms. Code is one if there is nothing else in it.

#include <QSet>
#include <QString>

namespace halab::app {

/// By their places in Glossary::terms().
QSet<int> termsIn(const QString& html);

/// The same text with a thin line below the first use of each of these terms; code has another colour instead. It is a
/// link to "term:PLACE".
QString withTerms(const QString& html, QSet<int> terms);

} // namespace halab::app
