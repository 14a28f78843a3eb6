#pragma once

// Parses the emphasis and code spans of a lab's texts, for everything that does not show rich text.

#include <QList>
#include <QString>

namespace halab::app {

struct InlineSpan {
    enum class Kind { Plain, Emphasis, Code };

    Kind kind = Kind::Plain;
    QString source; ///< With its markers.
    QString text; ///< Without any markers.
};

/// Splits `markdown` into consecutive spans. An asterisk is literal in code, after a backslash, between spaces
/// ("2 * 15 s") and inside a word ("2*15").
QList<InlineSpan> splitInlineMarkdown(const QString& markdown);
/// Removes the markers of emphasis and code. Keeps line breaks.
QString stripInlineMarkdown(const QString& markdown);

} // namespace halab::app
