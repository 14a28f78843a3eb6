#pragma once

// What the nodes hold at one moment, as far as a step wants it in the picture. Plain values: StateHistory makes them
// from the trace, state_texts.h has their words, and state_painting.h draws them.

#include "exercise/step_display.h"
#include "explain/notification_judge.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// The scrapes of one target by one Prometheus. All strips of a picture have the same time axis.
struct SampleStrip {
    struct Sample {
        double x = 0; ///< 0 at the left, 1 at the newest scrape of any server
        bool isUp = true;

        bool operator==(const Sample&) const = default;
    };

    std::string target;
    std::vector<Sample> samples = {};
    std::vector<double> folds = {}; ///< there the axis leaves out a time in which nothing changed

    bool operator==(const SampleStrip&) const = default;
};

struct ScrapeCount {
    std::string server;
    int count = 0; ///< of successful scrapes in the whole run

    bool operator==(const ScrapeCount&) const = default;
};

/// An entry of a notification log, or a silence.
struct StoredRecord {
    enum class State { Active, Resolved, Pending, Expired };

    std::string title; ///< the alert, or the matchers
    State state = State::Active;
    bool isOwn = true; ///< else it came by gossip
    std::string peer = {}; ///< from whom; empty where the trace does not say it
    Time at = zeroTime;
    bool isNew = false; ///< it has just landed

    bool operator==(const StoredRecord&) const = default;
};

/// An Alertmanager's notification log, or its silences.
struct StoredRecords {
    std::optional<StoredRecord> newest = {};
    int more = 0; ///< other entries, or other active silences
    bool isWhole = true; ///< false: it may hold records that the trace does not show, such as those from its disk

    bool operator==(const StoredRecords&) const = default;
};

/// A notification at a receiver, or the attempts to deliver one.
struct PhoneCall {
    using Kind = explain::NotificationKind;

    Kind kind = Kind::Firing;
    bool saysResolved = false;
    std::string title = {}, sender = {};
    Time at = zeroTime;
    int attempts = 1; ///< that have failed in a row

    bool operator==(const PhoneCall&) const = default;
};

struct Phone {
    int received = 0; ///< in the whole run
    std::vector<PhoneCall> calls = {}; ///< the last ones, the newest first
    bool isRinging = false;
    Time silentSince = zeroTime; ///< the last heartbeat, if the next one is overdue

    bool operator==(const Phone&) const = default;
};

/// A part that is not there is not shown.
struct HeldState {
    std::optional<SampleStrip> strip = {};
    std::vector<ScrapeCount> scrapes = {};
    std::optional<StoredRecords> log = {}, silences = {};
    std::optional<Phone> phone = {};

    bool operator==(const HeldState&) const = default;
};

/// Gossip that was sent into a link which is still cut.
struct LostGossip {
    std::string from, to;
    bool isSilence = false; ///< else an entry of the log

    bool operator==(const LostGossip&) const = default;
};

struct PictureState {
    lab::PictureParts parts = {};
    Time start = zeroTime; ///< of the lab
    std::vector<std::string> servers = {}; ///< a Prometheus has the mark of its place here
    std::map<std::string, HeldState> cards = {}; ///< by node; those with plain cards are missing
    std::vector<LostGossip> lost = {};

    const HeldState* of(const std::string& node) const;
    /// Its place among the servers; -1 if it has none.
    int markOf(const std::string& server) const;
    /// The same nodes show the same parts, so their cards keep their sizes.
    bool hasSameParts(const PictureState& other) const;
};

/// So long a record is new, and a phone rings. Of the lab's time.
inline constexpr std::chrono::seconds newsLasts{3};

/// "AppDown · app-2": what a notification or a group of alerts is about; empty where the event does not say it.
std::string alertTitle(const Event& event);

} // namespace halab::app
