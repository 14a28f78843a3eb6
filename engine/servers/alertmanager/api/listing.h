#pragma once

// Writes long JSON arrays in batches, one for each step of a DeferredResponse.

#include "alertmanager/api/deferred_response.h"
#include "alertmanager/provider/alerts.h"
#include "base/json.h"

#include <functional>
#include <string>

namespace halab::alertmanager {

class ApiV2;

namespace api {

/// The number of alerts or silences that are written to an API list response in one batch. A batch takes a few
/// milliseconds.
inline constexpr std::size_t itemsPerBatch = 500;

/// Writes the next batch of items. Returns false if there are no more.
using BatchWriter = std::function<bool(json::Writer&)>;
/// Builds the HTTP response from the completed JSON array.
using ListResponseBuilder = std::function<http::Response(std::string json)>;

/// Returns a deferred response that writes a JSON array, one batch per step. `makeWriter` creates the writer of the
/// items, and `finish` builds the HTTP response. If the configuration is reloaded meanwhile, the listing starts over,
/// so that no response mixes two configurations.
DeferredResponse listInBatches(const ApiV2& api, std::function<BatchWriter()> makeWriter, ListResponseBuilder finish);

/// Lists all stored alerts with listInBatches(), including resolved ones. Calls `write` for each, in fingerprint order.
DeferredResponse listAlerts(const ApiV2& api, const AlertStore& alerts,
    std::function<void(json::Writer&, const Alert&)> write, ListResponseBuilder finish);

} // namespace api

} // namespace halab::alertmanager
