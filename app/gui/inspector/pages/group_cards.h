#pragma once

// Builds cards from the trace that show what an Alertmanager decided for each alert group, and why.

#include "explain/delivery_tracker.h"
#include "gui/kit/widgets/card.h"

namespace halab::app {

/// Returns one card per group and integration of `node`, newest group first. During a flush, the previous decision's
/// card stays above the new one until the next decision. If `isDown`, pending waits are shown as aborted.
QList<Card> groupCards(
    const explain::DeliveryTracker& deliveries, const QString& node, Time now, Time start, bool isDown = false);

/// Returns one card per entry of the node's notification log, as known from the trace: what was logged, and whether
/// locally or by a peer.
QList<Card> logCards(const explain::DeliveryTracker& deliveries, const QString& node, Time start);

} // namespace halab::app
