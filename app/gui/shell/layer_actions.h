#pragma once

#include <QList>

class QAction;

namespace halab::app {

class TopologyView;

/// Returns a checkable action for each kind of link, which shows or hides it in `topology`. The view owns them.
QList<QAction*> makeLayerActions(TopologyView& topology);

} // namespace halab::app
