#pragma once

#include "host/trace.h"

#include <string>
#include <vector>

namespace halab::tracking {

/// One update of a silence or a notification log entry, and when each Alertmanager received it.
struct GossipSpread {
    enum class UpdateKind { Silence, ChangedSilence, ExpiredSilence, LogEntry };

    /// The arrival of the update at one node.
    struct Receipt {
        std::string node;
        Time at = zeroTime;
        EventId event = 0;
        bool joinedLater = false; ///< The node started after the update was created, and got it on joining.
    };

    UpdateKind updateKind = UpdateKind::Silence;
    std::string description; ///< A silence's matchers, or the group and receiver of a log entry.
    std::vector<Receipt> receipts; ///< Oldest first, so the first is that of the update's creator.

    EventId id() const { return receipts.front().event; }
    Time createdAt() const { return receipts.front().at; }
    bool isSilence() const { return updateKind != UpdateKind::LogEntry; }
};

} // namespace halab::tracking
