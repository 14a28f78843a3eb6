#pragma once

// Metrics about Alertmanager's HTTP requests.

#include "alertmanager/traits.h"
#include "exposition/registry.h"

#include <string>

namespace halab::alertmanager::api {

/// Returns the series of alertmanager_http_request_duration_seconds for a request, with the labels that the release
/// uses.
exposition::Histogram& requestDuration(
    exposition::Registry& metrics, const Traits& traits, const std::string& handler, std::string method, int status);

} // namespace halab::alertmanager::api
