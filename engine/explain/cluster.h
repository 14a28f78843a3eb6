#pragma once

// Whom each Alertmanager saw at a time, and which place it had: the names in the cluster, sorted, are the order in
// which members take their turns.

#include "explain/record.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::explain {

class Cluster {
public:
    /// `record` must live as long as this.
    explicit Cluster(const Record& record);

    /// From 0; nothing where the log does not tell.
    std::optional<int> position(const std::string& member, Time at) const;
    /// Whether `member` knew of `other`; of a member without a log (an empty name) whether it knew of any.
    Answer saw(const std::string& member, const std::string& other, Time at) const;
    /// Since when `member` has missed `other`, which it had seen before; nothing where it sees it, or never has.
    std::optional<Time> lostSince(const std::string& member, const std::string& other, Time at) const;
    /// With itself; nothing where the log does not tell.
    std::optional<std::size_t> size(const std::string& member, Time at) const;
    /// How often others missed signs of life of `member` in this time, or it was paused.
    std::ptrdiff_t timesMissed(const std::string& member, Time from, Time until) const;
    bool slept(const std::string& member, Time from, Time until) const { return timesMissed(member, from, until) > 0; }
    /// Whether one of two members got no answer over UDP from the other between these times, and one over TCP.
    bool wasUdpBlocked(const std::string& member, const std::string& other, Time after, Time before) const;
    /// Whether `member` was started between these times.
    bool wasStarted(const std::string& member, Time after, Time before) const;
    /// The first time between these that something of its life happened to `member`; null for never.
    const Fact* first(What what, const std::string& member, Time after, Time before) const;
    /// Its last start or reload until then; null for none.
    const Fact* lastLoad(const std::string& member, Time at) const;
    /// What `member` logged about a failed join within a minute of this time, rather a refused label; null for nothing.
    const Fact* joinFailure(const std::string& member, Time at) const;
    /// Whether it had been stopped or killed, and not started again.
    bool wasDown(const std::string& member, Time at) const;
    /// A pause of a node that runs here, which lasts into these times; null for none.
    const Fact* pause(const std::string& member, Time from, Time until) const;
    /// What was wrong with the link from one node that runs here to another between these times; null for nothing.
    const Link* badLink(const std::string& member, const std::string& other, Time from, Time until) const;

private:
    struct State {
        Time since = zeroTime;
        std::string own; ///< name in the cluster; empty = the log begins later
        bool isWhole = false; ///< all is told since the start: without a name it runs alone
        std::set<std::string> names;
        int counted = 0; ///< members, as the log counts them once at the start, also at the level info
        std::optional<int> position;
    };
    struct Silence {
        std::string name; ///< in the cluster, or the member's
        Time from = zeroTime, until = zeroTime;
    };

    struct Block {
        std::string member, peer;
        Time at = zeroTime;
    };

    void take(const Fact& fact, bool tellsAll);
    const State* state(const std::string& member, Time at) const;
    const std::vector<const Fact*>& life(const std::string& member) const;

    std::map<std::string, std::vector<State>> m_states;
    std::vector<Silence> m_silences;
    std::vector<Block> m_blocks; ///< of UDP
    std::map<std::string, std::vector<const Fact*>> m_lives; ///< by member, in order
    std::map<std::string, std::vector<const Fact*>> m_joinFailures; ///< likewise
    const std::vector<Link>& m_links;
};

} // namespace halab::explain
