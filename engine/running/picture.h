#pragma once

// A running cluster as the window shows one of a lab. Servers that answer have what they say of themselves. Whom only
// others speak of stands beside them as a guest: a peer that is not watched, and what an Alertmanager notifies. A link
// is drawn where somebody's figures show that it is used.

#include "exercise/snapshot.h"
#include "running/changes.h"

#include <map>
#include <memory>
#include <string>
#include <utility>

namespace halab::running {

/// Snapshot::runtime of such a cluster: nothing can be changed in it.
inline constexpr char watchedRuntime[] = "watched";

class Picture {
public:
    /// `before` is the look before it, or the same one where it is the first.
    lab::Snapshot show(const Observation& seen, const Look& before, const Look& now, const Who& who);

private:
    using Way = std::pair<std::string, std::string>;

    lab::NodeView viewOf(const SeenServer& server, const WatchedServer& facts, std::size_t alertmanagers);
    void addScrapes(const std::string& name, const WatchedServer& facts, const Who& who);
    void addPosts(const std::string& name, const WatchedServer& before, const WatchedServer& facts, const Who& who);
    void addPeers(const std::string& name, const WatchedServer& facts, const Who& who);
    void addNotified(const std::string& name, const WatchedServer& before, const WatchedServer& facts);
    void addGuest(const std::string& name, lab::NodeKind kind, const std::string& text);
    void addLink(const std::string& from, const std::string& to, lab::LinkLayer layer);
    /// One that failed last is drawn as cut until something goes through again.
    void noteFailure(lab::LinkLayer layer, const Count& before, const Count& now);
    void keepAnswers(const Observation& seen);

    lab::Snapshot m_out;
    std::map<std::string, std::pair<lab::NodeState, Time>> m_states; ///< since when, by server
    std::map<Way, bool> m_failing;
    std::map<std::pair<std::string, std::string>, std::shared_ptr<const std::string>> m_answers;
};

} // namespace halab::running
