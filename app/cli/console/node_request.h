#pragma once

// Synchronous requests to a lab's nodes, for commands that print their response.

#include "base/json.h"
#include "lab/session.h"

#include <string>

namespace halab::app {

/// Sends a request to a node and lets the lab run until the response is there. Fails unless the node answers.
Result<http::Response> requestAndWait(lab::Session& session, const std::string& node, http::Request request);
/// Like requestAndWait(), for a GET of `target`, which may contain a query.
Result<http::Response> fetchPage(lab::Session& session, const std::string& node, const std::string& target);

/// Like fetchPage(), and parses the body as JSON.
Result<json::Value> fetchJson(lab::Session& session, const std::string& node, const std::string& target);

} // namespace halab::app
