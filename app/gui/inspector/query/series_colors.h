#pragma once

#include "exercise/snapshot.h"
#include "gui/inspector/query/query_answer.h"

#include <QColor>

namespace halab::app {

/// Returns the colour of each series in the answer of `node`. That is the colour which the series' Prometheus server
/// has on its card, or the text colour for a single series of no one server. Returns an empty list if the servers do
/// not tell the series apart.
QList<QColor> serverColorsOf(const QueryAnswer& answer, const QString& node, const lab::SnapshotPtr& snapshot);

} // namespace halab::app
