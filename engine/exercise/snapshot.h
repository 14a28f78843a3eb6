#pragma once

// What the window (and `halab run`) shows of a running lab: immutable values, made on the
// engine thread up to 25 times a second, folded from the trace and the nodes' own HTTP
// answers. Nothing here points into the engine.

#include "base/time.h"
#include "exercise/cluster_view.h"
#include "exercise/guide_view.h"
#include "host/trace.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

/// The last time that the lab stood still by itself.
struct PauseView {
    std::uint64_t number = 0; ///< 0 = it never did
    EventId event = 0; ///< the one at which it did
    std::string text; ///< what happened, or what the exercise says about it
    std::string asWritten = {}; ///< the same as the exercise has it, without this run's names; empty: it says nothing
    bool byLab = false; ///< the exercise has placed it; else somebody asked for it
    std::string question = {}; ///< its id, where the lab's solution answers it next
    int beforeStep = -1; ///< time waits until this step is shown, from 0; -1 = it waits for something else
};

struct Snapshot {
    std::uint64_t serial = 0;
    std::string runtime; ///< "loopback" | "simulated"
    std::string timing; ///< "workshop" | "classroom"
    std::uint64_t seed = 0;
    double speed = 1; ///< 0 = paused
    double speedReached = 1; ///< less than `speed` where this machine is too slow for it
    Duration clockBehind{}; ///< how far this machine's date is ahead of the lab's; negative = the lab is ahead
    Time startedAt = zeroTime;
    Time now = zeroTime; ///< the world's time
    std::vector<NodeView> nodes;
    std::vector<LinkView> links;
    SiteView site;
    std::vector<AnswerView> answers; ///< of the nodes' public APIs, as far as the lab itself asks for them
    std::vector<FiredAlert> fired; ///< in the order in which they began
    GuideView guide;
    PauseView pause;
    bool hasSecrets = false; ///< a link may be worse than it looks: the student has to find out
    std::uint64_t eventsDropped = 0;
    std::string error; ///< the lab cannot go on: why
};

using SnapshotPtr = std::shared_ptr<const Snapshot>;
using EventBatch = std::shared_ptr<const std::vector<Event>>;

} // namespace halab::lab
