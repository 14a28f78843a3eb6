#pragma once

// Reconstructs each Alertmanager's peers, position and lifecycle over time. The sorted peer names determine the order
// in which members notify.

#include "explain/record.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::explain {

/// Answers queries about the state of an Alertmanager cluster at a given time.
class Cluster {
public:
    /// `clusterHistory` must outlive this object.
    explicit Cluster(const Record& record);

    /// Returns the member's 0-based position in the cluster, or std::nullopt if the log does not show it.
    std::optional<int> position(const std::string& member, Time at) const;
    /// Returns whether `member` had `other` as a peer. If `other` is empty because its log is missing, any peer counts.
    Answer saw(const std::string& member, const std::string& other, Time at) const;
    /// Returns when `member` lost its peer `other`, or std::nullopt if it still sees it or has not seen it since
    /// starting.
    std::optional<Time> lostSince(const std::string& member, const std::string& other, Time at) const;
    /// Returns the cluster size that `member` saw, including itself, or std::nullopt if the log does not show it.
    std::optional<std::size_t> size(const std::string& member, Time at) const;
    /// Counts how often `member` was suspected by a peer or paused in the interval.
    std::ptrdiff_t timesMissed(const std::string& member, Time from, Time until) const;
    bool slept(const std::string& member, Time from, Time until) const { return timesMissed(member, from, until) > 0; }
    /// Returns true if, in the interval, either member reached the other over TCP but not over UDP.
    bool wasUdpBlocked(const std::string& member, const std::string& other, Time after, Time before) const;
    /// Returns true if `member` started strictly between the two times.
    bool wasStarted(const std::string& member, Time after, Time before) const;
    /// Returns the member's first lifecycle event of this kind strictly between the two times, or nullptr.
    const Fact* first(What what, const std::string& member, Time after, Time before) const;
    /// Returns the member's last start or reload up to `at`, or nullptr.
    const Fact* lastLoad(const std::string& member, Time at) const;
    /// Returns a join failure that `member` logged within a minute of `at`, or nullptr. Prefers a rejected cluster
    /// label.
    const Fact* joinFailure(const std::string& member, Time at) const;
    /// Returns true if `member` had been stopped or killed and not yet restarted.
    bool wasDown(const std::string& member, Time at) const;
    /// Returns a pause of `member` that overlaps the interval, or nullptr. Only traces record pauses.
    const Fact* pause(const std::string& member, Time from, Time until) const;
    /// Returns a fault of the link from `member` to `other` in the interval, or nullptr. Only traces record link
    /// faults.
    const Link* badLink(const std::string& member, const std::string& other, Time from, Time until) const;

private:
    /// One member's view of the cluster, valid from `since`.
    struct State {
        Time since = zeroTime;
        std::string own; ///< Its own peer name. Empty if the log does not show it.
        /// Everything since the start is logged, so an empty `ownName` means that clustering is off.
        bool isWhole = false;
        std::set<std::string> names;
        int counted = 0; ///< The member count logged at startup, even at info level.
        std::optional<int> position;
    };
    struct Silence {
        std::string name; ///< The peer name or member name.
        Time from = zeroTime, until = zeroTime;
    };

    /// A warning by `member` that `peer` responds over TCP but not UDP.
    struct Block {
        std::string member, peer;
        Time at = zeroTime;
    };

    void take(const Fact& fact, bool tellsAll);
    const State* state(const std::string& member, Time at) const;
    const std::vector<const Fact*>& life(const std::string& member) const;

    std::map<std::string, std::vector<State>> m_states;
    std::vector<Silence> m_silences;
    std::vector<Block> m_blocks;
    std::map<std::string, std::vector<const Fact*>> m_lives; ///< By member, sorted by time.
    std::map<std::string, std::vector<const Fact*>> m_joinFailures; ///< By member, sorted by time.
    const std::vector<Link>& m_links;
};

} // namespace halab::explain
