#pragma once

// What an Alertmanager decided about each group of alerts, and why: the trace as cards.

#include "explain/deliveries.h"
#include "gui/kit/widgets/card.h"

namespace halab::app {

/// The groups of a node, the youngest first, one card an integration. While a flush is under way, its card stands below
/// that of the last decision, which can be read until the next one falls.
/// A node that is down has forgotten what it waited for.
QList<Card> groupCards(const explain::Deliveries& told, const QString& node, Time now, Time start, bool isDown = false);

/// The notification log of a node as far as the trace tells: who logged what, and how it came here.
QList<Card> logCards(const explain::Deliveries& told, const QString& node, Time start);

} // namespace halab::app
