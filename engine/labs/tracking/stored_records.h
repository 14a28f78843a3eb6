#pragma once

// Value types for the silences and notification log entries of an Alertmanager. GossipHistory returns them, and the
// cards show them.

#include "base/time.h"

#include <optional>
#include <string>

namespace halab::tracking {

/// An entry of a notification log, or a silence.
struct StoredRecord {
    enum class State { Active, Resolved, Pending, Expired };

    std::string title; ///< The alert's title or the silence's matchers.
    State state = State::Active;
    /// True if this node created the silence or notification log entry, false if it arrived by gossip.
    bool isLocal = true;
    std::string peer = {}; ///< The Alertmanager that gossiped this silence or notification log entry. Empty if unknown.
    Time at = zeroTime;
    /// True if this silence or notification log entry was stored less than recentHighlightDuration ago.
    bool isNew = false;
    std::string groupKey = {}; ///< For a log entry: the labels in the key of its group, such as {job="app"}.
    bool isKeyInUse =
        false; ///< For a log entry: true if the node's present configuration has made a group with its key.
    bool isOriginHidden = false; ///< True if the card must not say that it came from a peer.

    bool operator==(const StoredRecord&) const = default;
};

/// Summary of an Alertmanager's notification log or of its silences.
struct StoredRecords {
    std::optional<StoredRecord> newest = {};
    int otherCount = 0; ///< Number of log entries or active silences besides `newest`.
    /// True if all of the Alertmanager's silences or notification log entries are known. False if some may be missing
    /// from the event trace, for example because they were loaded from disk.
    bool isComplete = true;
    /// The log entry before `newest`. std::nullopt for silences, and if there is only one entry.
    std::optional<StoredRecord> previous = {};
    /// For a node without any silence: the number of silences from before its restart that would still be active.
    int lostCount = 0;

    bool operator==(const StoredRecords&) const = default;
};

/// The moment at which silences began or stopped to mute an alert.
struct MuteChange {
    Time at = zeroTime;
    bool isMuted = false;
};

/// A gossip message that was lost because its network link was cut. It is listed only while that link remains cut.
struct LostGossip {
    std::string from, to;
    /// True if the lost gossip message carried a silence, false if it carried a notification log entry.
    bool isSilence = false;

    bool operator==(const LostGossip&) const = default;
};

/// How long a new silence or notification log entry stays highlighted, in lab time. A receiver's phone icon rings for
/// the same time.
inline constexpr std::chrono::seconds recentHighlightDuration{3};
/// How long a gossip link names the silence or log entry that it has carried, in lab time.
inline constexpr std::chrono::seconds gossipNoteDuration{6};

} // namespace halab::tracking
