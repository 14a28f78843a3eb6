#pragma once

// What an Alertmanager's log says, as the events that HA Lab's own nodes write: so the picture, the lanes and the
// checks know a real server as they know one of HA Lab's. Clusters that are watched (running/) and labs with real
// programs (cluster/nodes/) read their logs by it.

#include "explain/record.h"
#include "host/trace.h"
#include "model/labels.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// Turns facts into events, in order of time. A fact without its group is about the last flush that nothing came of.
class LogEvents {
public:
    /// What a receiver got last about a group.
    struct Delivery {
        std::string to, status, reason;
        std::int64_t firing = 0, resolved = 0;
    };

    /// What a log leaves out, and others tell.
    struct Others {
        /// What people call a member of the cluster, by the name that it has in gossip.
        std::function<std::string(const std::string& peer)> peer;
        /// Of a group, by its key; empty where nobody knows it yet.
        std::function<std::string(const std::string& group)> receiver;
        /// Where the receivers are seen, too. Without it their part is concluded.
        std::function<Delivery(const std::string& group)> delivery = {};
    };

    explicit LogEvents(Others others)
        : m_others(std::move(others))
    {
    }

    /// None for a fact that no view shows. `labels`: of the alert that came, where the log has them.
    std::vector<Event> take(const Fact& fact, const model::Labels& labels = {});
    /// Nothing comes of a member's last flush of this group any more. Nothing where something came of it.
    std::optional<Event> conclude(const std::string& member, const std::string& group, Time at);
    /// Whether nothing has come of it yet.
    bool isOpen(const std::string& member, const std::string& group) const;

private:
    /// A group at one Alertmanager, until something came of its flush.
    struct Flush {
        std::vector<AlertMark> alerts;
        std::string receiver; ///< as far as the log has named it
        std::string writer; ///< the peer that wrote the newest entry of the notification log, if it is known
        int count = 0; ///< of alerts
        bool isOpen = false;
        bool isPeers = false; ///< the newest entry is a peer's
    };
    struct Peer {
        bool isThere = false, isSuspected = false;
    };
    using Key = std::pair<std::string, std::string>; ///< a member, and a group or a peer

    Flush& flushOf(const Fact& fact);
    std::string receiverOf(const Fact& fact);
    Fields aboutGroup(const Fact& fact);
    Delivery deliveryOf(const Fact& fact);
    void addLife(const Fact& fact, std::vector<Event>& out);
    void addPeer(const Fact& fact, std::vector<Event>& out);
    void addArrivals(const Fact& fact, const model::Labels& labels, std::vector<Event>& out);
    void addFlush(const Fact& fact, std::vector<Event>& out);
    void addAttempt(const Fact& fact, std::vector<Event>& out);
    void addEnd(const Fact& fact, std::vector<Event>& out);
    void addEntry(const Fact& fact, std::vector<Event>& out);
    void decide(const Fact& fact, const char* outcome, std::string reason, std::vector<Event>& out);

    Others m_others;
    std::map<Key, Flush> m_flushes;
    std::map<Key, Peer> m_peers;
    std::set<std::string> m_starting; ///< members that have not loaded their configuration yet
    std::set<std::string> m_alone; ///< those that have not even seen themselves in the cluster
};

/// Of a notification that was accepted: its receiver has it, though nobody asks the receiver. `attempt`: the sender's.
Fields arrivalOf(const std::string& sender, const Fields& attempt);

/// "webhook[0]" → "webhook": all that metrics tell of a receiver.
std::string integrationKind(const std::string& integration);

} // namespace halab::explain
