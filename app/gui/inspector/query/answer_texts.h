#pragma once

// Answers in words: how much there is, why there is nothing, what went wrong. Pure.

#include "exercise/cluster_view.h"
#include "gui/inspector/query/query_answer.h"

#include <QString>
#include <QStringList>

namespace halab::app {

struct Explanation {
    QString title;
    QString text;
    bool isError = false;
};

/// "4 series in 0.3 ms from 12 samples".
QString summaryText(const QueryAnswer& answer);
/// The rest of what it cost, a line each.
QString detailText(const QueryAnswer& answer);

/// Why there is no series. `metrics`: those that the node has; empty if not known.
Explanation explainEmpty(const QueryAnswer& answer, const QString& node, const QStringList& metrics);

/// `view`: the node as it is now; null if not known.
Explanation explainError(const QueryAnswer& answer, const QString& node, const lab::NodeView* view);

struct ExampleExpression {
    QString expression;
    QString about;
};
/// For a lab: what a student would ask first.
QList<ExampleExpression> exampleExpressions();

} // namespace halab::app
