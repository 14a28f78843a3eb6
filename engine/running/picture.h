#pragma once

// Builds the lab::Snapshot through which the GUI shows a running cluster like a lab. Watched servers show the state
// that they report. Nodes that are only known through other servers, such as unwatched peers and receivers, are added
// as guests. A link is drawn if a server's data shows that it is in use.

#include "exercise/snapshot.h"
#include "running/changes.h"

#include <map>
#include <memory>
#include <string>
#include <utility>

namespace halab::running {

/// The value of Snapshot::runtime for a watched cluster, which is read-only.
inline constexpr char watchedRuntime[] = "watched";

class Picture {
public:
    /// Builds the snapshot for the poll `now`. `before` is the previous poll, or the same one for the first poll.
    lab::Snapshot show(const Observation& seen, const Look& before, const Look& now, const Who& who);

private:
    /// The names of a link's source and destination nodes.
    using Way = std::pair<std::string, std::string>;

    lab::NodeView viewOf(const SeenServer& server, const WatchedServer& facts, std::size_t alertmanagers);
    void addScrapes(const std::string& name, const WatchedServer& facts, const Who& who);
    void addPosts(const std::string& name, const WatchedServer& before, const WatchedServer& facts, const Who& who);
    void addPeers(const std::string& name, const WatchedServer& facts, const Who& who);
    void addNotified(const std::string& name, const WatchedServer& before, const WatchedServer& facts);
    /// Adds a node that is not watched itself, unless one of this name exists.
    void addGuest(const std::string& name, lab::NodeKind kind, const std::string& text);
    void addLink(const std::string& from, const std::string& to, lab::LinkLayer layer);
    /// Marks the most recently added link as cut if its failure count has increased. It stays cut until a request
    /// succeeds.
    void noteFailure(lab::LinkLayer layer, const Count& before, const Count& now);
    void keepAnswers(const Observation& seen);

    lab::Snapshot m_out;
    /// The state of each server and when it was entered, keyed by server name.
    std::map<std::string, std::pair<lab::NodeState, Time>> m_states;
    std::map<Way, bool> m_failing;
    /// Keyed by server name and path.
    std::map<std::pair<std::string, std::string>, std::shared_ptr<const std::string>> m_answers;
};

} // namespace halab::running
