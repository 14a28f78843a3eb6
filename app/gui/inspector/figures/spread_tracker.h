#pragma once

// Follows the trace to record how silences and notification log entries spread between Alertmanagers.

#include "host/trace.h"

#include <QString>

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// One gossiped update, and when each Alertmanager received it.
struct GossipSpread {
    enum class UpdateKind { Silence, ChangedSilence, ExpiredSilence, LogEntry };

    /// The arrival of the update at one node.
    struct Receipt {
        std::string node;
        Time at = zeroTime;
        EventId event = 0;
        /// True if this Alertmanager started after the gossip update was created, and so received the update on joining
        /// the cluster.
        bool joinedLater = false;
    };

    std::uint64_t id = 0; ///< The ID of this gossip update, unique within a run.
    UpdateKind updateKind = UpdateKind::Silence;
    /// Display text for the gossiped update: a silence's matchers, or the group and receiver of a notification log
    /// entry.
    QString description;
    /// When each Alertmanager got the gossip update, in chronological order. The first entry is for the update's
    /// creator.
    std::vector<Receipt> receipts;

    Time createdAt() const { return receipts.front().at; }
    bool isSilence() const { return updateKind != UpdateKind::LogEntry; }
};

class SpreadTracker {
public:
    void add(const Event& event);
    void clear() { *this = {}; }

    /// Returns the most recent gossip updates, oldest first. There are at most spreadsMax.
    const std::deque<GossipSpread>& spreads() const { return m_spreads; }

    static constexpr std::size_t spreadsMax = 200;

private:
    void startSpread(
        const Event& event, const std::string& key, GossipSpread::UpdateKind updateKind, const QString& description);
    void recordReceipt(const Event& event, const std::string& key);

    std::deque<GossipSpread> m_spreads;
    /// Identifies each tracked gossip update by its silence ID or notification log key. m_keys[i] belongs to
    /// m_spreads[i].
    std::deque<std::string> m_keys;
    std::map<std::string, Time> m_nodeStartTimes;
    std::uint64_t m_lastId = 0;
};

} // namespace halab::app
