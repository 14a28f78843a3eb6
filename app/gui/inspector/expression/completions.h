#pragma once

// What the editor offers at the cursor. Pure: the words of the language and what is known of the node go in, a ranked
// list comes out.

#include "gui/inspector/expression/completion_context.h"
#include "promql/semantics.h"

#include <QHash>
#include <QList>

namespace halab::app {

struct Completion {
    enum class Kind { Metric, Function, Aggregation, Keyword, Label, Value, Duration };

    Kind kind = Kind::Metric;
    QString text;
    QString signature; ///< how it is called; may be empty
    QString help;      ///< one line; may be empty
    QString type = {}; ///< at the right edge, in place of the kind's name

    bool operator==(const Completion&) const = default;
};

/// What a node says of its series. All lists are sorted by the node.
struct KnownNames {
    QStringList metrics;
    QHash<QString, QString> metricHelp; ///< "counter: …" by metric
    QStringList labels;                 ///< of the context's metrics
    QStringList values;                 ///< of the context's label
};

/// At most this many are offered: who needs more types one letter more.
inline constexpr qsizetype completionsMax = 200;

/// The best first, of functions those that the semantics know. Empty where nothing fits, or where what is typed is the
/// only one.
QList<Completion> completionsFor(
    const CompletionContext& context, const KnownNames& known, const promql::Semantics& semantics);

/// How well `typed` fits: 0 best (its beginning), larger is worse; −1: not at all.
int matchRank(const QString& candidate, const QString& typed);

/// Escapes `text` for use between double quotes.
QString escapePromQlString(QString text);

/// What accepting a completion does to the text: replaces [start, end) and leaves the cursor at `cursor`.
struct CompletionEdit {
    qsizetype start = 0;
    qsizetype end = 0;
    QString text;
    qsizetype cursor = 0;
    bool goesOn = false; ///< there is something to offer at the new place too

    bool operator==(const CompletionEdit&) const = default;
};

CompletionEdit editFor(const QString& text, const CompletionContext& context, const Completion& chosen);

} // namespace halab::app
