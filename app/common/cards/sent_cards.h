#pragma once

// The notifications that an Alertmanager sent, as they went out.

#include "common/cards/card.h"
#include "tracking/delivery_tracker.h"

#include <QString>

namespace halab::app {

/// A card a request, the youngest first.
QList<Card> sentCards(const tracking::DeliveryTracker& told, const QString& node, Time start);

/// JSON on lines of its own, indented, its keys in the order in which they came; anything else as it is.
QString indentJson(const QString& text);

} // namespace halab::app
