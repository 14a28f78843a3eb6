#pragma once

// Validates the headers of an incoming remote write request for the emulated release. Prometheus ignored them before
// 2.54. Source: Prometheus 3.5 storage/remote/write_handler.go.

#include "base/result.h"
#include "host/http/message.h"
#include "prometheus/flags/options.h"
#include "prometheus/remote/outgoing.h"

namespace halab::prometheus {

/// Returns the protocol version of the request body. An error holds the message for an HTTP 415 response.
Result<WriteProtocol> detectWriteProtocol(const http::Request& request, const Options& options);

} // namespace halab::prometheus
