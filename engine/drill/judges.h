#pragma once

// The six judges. Each compares what was seen in a run with the run without a failure. A notification counts when the
// receiver has it and does not refuse it.

#include "drill/promise.h"
#include "drill/scenario.h"
#include "drill/seen.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// An alert that is so late counts as lost, and a failure as unnoticed.
inline constexpr Duration patience = std::chrono::minutes{15};
/// A heartbeat counts as missing when it is so much overdue.
inline constexpr Duration heartbeatGrace = std::chrono::minutes{2};

/// One breach of a promise.
struct Harm {
    std::optional<std::size_t> alert = {}; ///< in Scenario::alerts; none for `noticed`
    Notification wrong = {}; ///< the late, second, false or silenced one. Of a lost alert: the one that was due
    Notification earlier = {}; ///< of a late one: the one that was due; of a second one: the first
    int copies = 0; ///< of `once`
    int notifications = 0; ///< That carried the copies. One notification can hold several.
    bool isAfterwards = false;
    Excuse excuse = Excuse::None;
};

struct Judgement {
    bool isJudged = false;
    std::vector<Harm> harms = {};
    Duration span{}; ///< see Cell
    std::vector<std::string> untold = {}; ///< of `noticed`: alerts that the failure made fire, and nobody got
};

using Judgements = std::array<Judgement, promises.size()>;

class Judges {
public:
    /// `usual` was seen without a failure. The scenario has to outlive them.
    Judges(const Scenario& scenario, Seen usual, Duration within);

    Judgements judge(const Run& run, const Seen& seen) const;
    /// Whether a lost alert may still come, or somebody may still learn of the failure.
    bool isOpen(Promise promise, const Run& run, const Seen& seen) const;

    const Seen& usual() const { return m_usual; }
    /// Without a failure: the first notification of each test alert at each of its receivers.
    const std::vector<Notification>& due() const { return m_due; }
    /// The receivers' nodes that get anything then.
    std::vector<std::string> usedReceivers() const;
    bool hasHeartbeat() const { return !m_beats.empty(); }

private:
    struct Beat {
        Notification first;
        Duration period{}; ///< the longest
    };

    Judgement notified(const Run& run, const Seen& seen) const;
    Judgement inTime(const Run& run, const Seen& seen) const;
    Judgement once(const Run& run, const Seen& seen) const;
    Judgement truthful(const Run& run, const Seen& seen) const;
    Judgement silenced(const Run& run, const Seen& seen) const;
    Judgement noticed(const Run& run, const Seen& seen) const;
    Judgement judgeOne(Promise promise, const Run& run, const Seen& seen) const;

    /// What arrived of a test alert, in the order of time; with `like`, only where that one went.
    std::vector<Notification> arrivals(const Seen& seen, std::size_t alert, const Notification* like = nullptr) const;
    std::optional<Notification> firstLike(const Notification& due, const Run& run, const Seen& seen) const;
    bool isSamePlace(const Notification& one, const Notification& other) const;
    bool isBeat(const Notification& one) const;
    bool isNews(const Notification& one) const;
    std::optional<Duration> missedAt(const Beat& beat, const Run& run, const Seen& seen) const;

    const Scenario& m_scenario;
    Seen m_usual;
    Duration m_within;
    std::vector<Notification> m_due;
    std::vector<Beat> m_beats;
    std::vector<std::string> m_listeners; ///< receivers' nodes that get test alerts
};

} // namespace halab::lab::drill
