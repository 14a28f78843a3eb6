#pragma once

// Builds cards from the trace that show what an Alertmanager decided for each alert group, and why.

#include "common/cards/card.h"
#include "tracking/delivery_tracker.h"

namespace halab::app {

/// Returns the cards that explain the decisions of `node`, newest alert group first. There is one card per group and
/// integration. While a flush is undecided, the previous flush's card is also shown, above the new card. If `isDown`,
/// undecided flushes are shown as aborted.
QList<Card> groupCards(
    const tracking::DeliveryTracker& deliveries, const QString& node, Time now, Time start, bool isDown = false);

/// Returns one card per entry in the node's notification log, as known from the trace. A card shows the entry's alert
/// counts, and whether the node logged the entry itself or received it by gossip.
QList<Card> logCards(const tracking::DeliveryTracker& deliveries, const QString& node, Time start);

} // namespace halab::app
