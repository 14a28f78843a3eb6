#pragma once

// Builds the lab::Snapshot through which the GUI shows a running cluster like a lab. Watched servers show the state
// that they report. Nodes that are only known through other servers, such as unwatched peers and receivers, are added
// as guests. A link is drawn if a server's data shows that it is in use.

#include "exercise/snapshot.h"
#include "observe/watch/changes.h"

#include <map>
#include <memory>
#include <string>
#include <utility>

namespace halab::observe {

/// The value of Snapshot::runtime for a watched cluster, which is read-only.
inline constexpr char watchedRuntime[] = "watched";

class WatchSnapshotBuilder {
public:
    /// Builds the snapshot for the poll `now`. `before` is the previous poll. For the first poll, pass `now` as
    /// `before`.
    lab::Snapshot build(const ClusterObservation& observation, const ClusterPoll& before, const ClusterPoll& now,
        const ServerNameResolver& resolver);

private:
    /// The names of a link's source and destination nodes.
    using LinkEndpoints = std::pair<std::string, std::string>;

    lab::NodeView makeNodeView(const ObservedServer& server, const WatchedServer& facts, std::size_t alertmanagerCount);
    void addScrapeLinks(const std::string& name, const WatchedServer& facts, const ServerNameResolver& resolver);
    void addAlertLinks(const std::string& name, const WatchedServer& before, const WatchedServer& facts,
        const ServerNameResolver& resolver);
    void addGossipLinks(const std::string& name, const WatchedServer& facts, const ServerNameResolver& resolver);
    void addNotificationLinks(const std::string& name, const WatchedServer& before, const WatchedServer& facts);
    /// Adds a node for something that is not watched, such as a receiver. Does nothing if the snapshot already has a
    /// node with this name.
    void addGuestNode(const std::string& name, lab::NodeKind kind, const std::string& stateText);
    void addLink(const std::string& from, const std::string& to, lab::LinkLayer layer);
    /// Marks the most recently added link as cut if its failure count has increased, or if all its requests have
    /// failed. The link stays cut until a poll shows new requests and no new failures.
    void updateLastLinkFailure(lab::LinkLayer layer, const AttemptCounts& before, const AttemptCounts& now);
    void storeResponses(const ClusterObservation& observation);

    lab::Snapshot m_snapshot;
    /// The state of each server and when it was entered, keyed by server name.
    std::map<std::string, std::pair<lab::NodeState, Time>> m_states;
    std::map<LinkEndpoints, bool> m_isLinkFailing;
    /// The API response bodies of the latest poll, keyed by server name and URL path.
    std::map<std::pair<std::string, std::string>, std::shared_ptr<const std::string>> m_responseBodies;
};

} // namespace halab::observe
