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
        bool joinedLater = false; ///< The node started after the update was created, and received it on joining.
    };

    std::uint64_t id = 0; ///< Unique within a run.
    UpdateKind updateKind = UpdateKind::Silence;
    QString description; ///< A silence's matchers, or a log entry's group and receiver.
    std::vector<Receipt> receipts; ///< In time order. The first is the node that created the update.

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
    std::deque<std::string> m_keys; ///< The silence ID or log entry key of each element of m_spreads.
    std::map<std::string, Time> m_nodeStartTimes;
    std::uint64_t m_lastId = 0;
};

} // namespace halab::app
