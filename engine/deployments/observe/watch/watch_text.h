#pragma once

// Formats the state and the events of a watched cluster for the command line, as text and as JSON.

#include "observe/watch/watcher.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::observe {

/// Returns lines that describe the cluster's servers, alerts and connections.
std::vector<std::string> formatClusterState(const ClusterWatcher& watcher);
std::string formatClusterStateJson(const ClusterWatcher& watcher);
/// Returns a line for each endpoint that could not be read in `poll`: "alertmanager-1: /api/v2/alerts answers with
/// status 429".
std::vector<std::string> formatReadErrors(const ClusterPoll& poll);

/// Formats an event as one line of text. The line ends with where the event was observed, or with a note that it was
/// inferred. Returns std::nullopt for low-level events that are not printed.
std::optional<std::string> formatWatchEvent(const Event& event, std::size_t nameWidth);
std::string formatWatchEventJson(const Event& event);
/// Returns the length of the longest server name, for formatWatchEvent().
std::size_t serverNameWidth(const ClusterWatcher& watcher);

} // namespace halab::observe
