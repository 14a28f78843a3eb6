#pragma once

// Derives events from the differences between two polls of a running cluster: an alert started firing, a silence was
// created, a server stopped responding. Each event names where it was observed (field::source), and which part
// of it is only inferred (field::inferredPart).

#include "host/trace.h"
#include "observe/server_name_resolver.h"
#include "observe/watch/watched_server.h"

#include <map>
#include <string>
#include <vector>

namespace halab::observe {

/// The state of all watched servers after one poll.
struct ClusterPoll {
    Time at = zeroTime; ///< When the poll finished.
    std::map<std::string, WatchedServer> servers; ///< The state of each watched server, keyed by server name.
};

/// Returns the events between two polls. Event IDs and causes are local to the returned list, and start at 1. When a
/// server responds for the first time, its existing state yields no events. That state is new only to the observer.
std::vector<Event> changesBetween(
    const ClusterPoll& before, const ClusterPoll& now, const ServerNameResolver& resolver);

/// Returns the node that represents a scrape target in the topology view: a watched server, or else the target's job.
std::string targetNodeName(const ServerNameResolver& resolver, const std::string& url, const WatchedTarget& target);

/// Returns "prometheus" or "alertmanager", or an empty string for any other kind.
std::string serverKindName(deploy::ServerKind kind);

} // namespace halab::observe
