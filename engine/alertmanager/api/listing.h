#pragma once

// Writes long JSON arrays in batches, one for each step of a DeferredResponse.

#include "alertmanager/api/answer.h"
#include "alertmanager/provider/alerts.h"
#include "base/json.h"

#include <functional>
#include <string>

namespace halab::alertmanager {

class ApiV2;

namespace api {

/// Number of alerts or silences written in one step, which takes a few milliseconds.
inline constexpr std::size_t itemsPerTurn = 500;

/// Writes the next batch of items. Returns false if there are no more.
using WriteItems = std::function<bool(json::Writer&)>;
/// Builds the HTTP response from the completed JSON array.
using Finish = std::function<http::Response(std::string json)>;

/// Returns a response with the array that the writer from `makeWriter` produces. It starts over if the configuration is
/// reloaded meanwhile, so that no response mixes two configurations.
Answer listInTurns(const ApiV2& api, std::function<WriteItems()> begin, Finish finish);

/// Lists all stored alerts with listInBatches(), including resolved ones. Calls `write` for each, in fingerprint order.
Answer listAlerts(
    const ApiV2& api, const AlertStore& alerts, std::function<void(json::Writer&, const Alert&)> write, Finish finish);

} // namespace api

} // namespace halab::alertmanager
