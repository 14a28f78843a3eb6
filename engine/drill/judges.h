#pragma once

// Evaluates the six promises by comparing a run with the baseline run, which has no failure. A notification counts as
// delivered once the receiver has received it without rejecting it.

#include "drill/promise.h"
#include "drill/scenario.h"
#include "drill/seen.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// After this delay, an alert counts as lost and a failure as unnoticed.
inline constexpr Duration patience = std::chrono::minutes{15};
/// A heartbeat counts as missing once it is overdue by this much.
inline constexpr Duration heartbeatGrace = std::chrono::minutes{2};

/// One violation of a promise in a run.
struct Harm {
    std::optional<std::size_t> alert = {}; ///< Index into Scenario::alerts. std::nullopt for DrillPromise::Noticed.
    /// The late, duplicate, falsely resolved or silenced notification. For a lost alert, the expected notification.
    Notification wrong = {};
    /// For a late notification, its counterpart in the baseline run. For a duplicate, the first copy.
    Notification earlier = {};
    int copies = 0; ///< For DrillPromise::Once: how many times the alert was delivered.
    int notifications = 0; ///< Notifications that carried the copies. One can hold several.
    /// The violation happened after the failures were reverted.
    bool isAfterwards = false;
    Excuse excuse = Excuse::None;
};

/// The result of checking one promise in one run.
struct Judgement {
    /// False if the promise does not apply to this run.
    bool isJudged = false;
    std::vector<Harm> harms = {};
    Duration span{}; ///< Delay of the alerts, or time until the failure was noticed. See DrillCell::delay.
    /// For DrillPromise::Noticed: alerts that fired because of the failure but reached no receiver.
    std::vector<std::string> untold = {};
};

using Judgements = std::array<Judgement, promises.size()>;

/// Checks the promises of a run against the baseline run.
class Judges {
public:
    /// `baseline` is the result of the run without a failure, and `delayMax` the limit for DrillPromise::InTime.
    /// `scenario` must outlive the evaluator.
    Judges(const Scenario& scenario, Seen usual, Duration within);

    Judgements judge(const Run& run, const Seen& seen) const;
    /// Returns true if a longer run could still deliver a missing alert or reveal the failure.
    bool isOpen(Promise promise, const Run& run, const Seen& seen) const;

    const Seen& usual() const { return m_usual; }
    /// Returns the first notification of each test alert at each of its receivers in the baseline run.
    const std::vector<Notification>& due() const { return m_due; }
    /// Returns the receiver nodes that get at least one notification in the baseline run.
    std::vector<std::string> usedReceivers() const;
    bool hasHeartbeat() const { return !m_beats.empty(); }

private:
    /// When heartbeat notifications reach one destination in the baseline run.
    struct Beat {
        Notification first;
        Duration period{}; ///< The longest observed gap between two heartbeats.
    };

    Judgement notified(const Run& run, const Seen& seen) const;
    Judgement inTime(const Run& run, const Seen& seen) const;
    Judgement once(const Run& run, const Seen& seen) const;
    Judgement truthful(const Run& run, const Seen& seen) const;
    Judgement silenced(const Run& run, const Seen& seen) const;
    Judgement noticed(const Run& run, const Seen& seen) const;
    Judgement judgeOne(Promise promise, const Run& run, const Seen& seen) const;

    /// Returns the delivered notifications of a test alert, sorted by time and optionally limited to one destination.
    std::vector<Notification> arrivals(const Seen& seen, std::size_t alert, const Notification* like = nullptr) const;
    /// Returns the first firing delivery with the alert and destination of `expected`, or std::nullopt if none arrived
    /// before the deadline and while the failures lasted.
    std::optional<Notification> firstLike(const Notification& due, const Run& run, const Seen& seen) const;
    bool isSamePlace(const Notification& one, const Notification& other) const;
    bool isBeat(const Notification& one) const;
    /// Returns true if the notification delivers one of the user's own alerts that does not arrive in the baseline run.
    bool isNews(const Notification& one) const;
    /// Returns when the heartbeat first counts as missing, or std::nullopt if the node that monitors it is down.
    std::optional<Duration> missedAt(const Beat& beat, const Run& run, const Seen& seen) const;

    const Scenario& m_scenario;
    Seen m_usual;
    Duration m_within;
    std::vector<Notification> m_due;
    std::vector<Beat> m_beats;
    std::vector<std::string> m_listeners; ///< The receiver nodes that get test alerts in the baseline run.
};

} // namespace halab::lab::drill
