#pragma once

// Finds and links glossary terms in the HTML that markup.h produces. Bold and italic text is skipped, because it names
// nodes and buttons. A code span matches only if it consists of exactly one term.

#include <QSet>
#include <QString>

namespace halab::app {

/// Returns the terms used in `html`, as indexes into Glossary::terms().
QSet<int> findGlossaryTerms(const QString& html);

/// Turns the first use of each of `terms` into a link to "term:INDEX". Links are underlined, except in code, where they
/// are coloured.
QString linkGlossaryTerms(const QString& html, QSet<int> terms);

} // namespace halab::app
