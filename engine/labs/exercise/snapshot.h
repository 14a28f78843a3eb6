#pragma once

// The immutable state of a running lab that the window and `halab run` display. The engine thread builds it up to 25
// times a second from the trace and the nodes' HTTP responses. It holds no pointers into the engine.

#include "base/time.h"
#include "exercise/cluster_view.h"
#include "exercise/guide_view.h"
#include "exercise/scene.h"
#include "exercise/scene_line.h"
#include "host/trace.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

/// The most recent automatic pause of the lab.
struct PauseView {
    std::uint64_t number = 0; ///< Sequence number of the pause, or 0 if there has been none.
    EventId event = 0; ///< The event that triggered the pause.
    std::string text; ///< Describes the event, or gives the exercise's comment on it.
    bool byLab = false; ///< True if the exercise defines this pause, false if the user requested it.
    /// If the lab paused so that the student can see a step before its clock starts, the index of that step. -1 for any
    /// other pause.
    int beforeStep = -1;

    /// Returns true unless the user has asked for this pause, or a demo has made it.
    bool isChosenByLab() const { return byLab || beforeStep >= 0; }
    /// Returns true if the lab may go on, because the guide now shows the step that it has waited for.
    bool endsWhenShowing(int step) const { return beforeStep >= 0 && step >= beforeStep; }
};

/// The displayed state of a running lab at one moment.
struct Snapshot {
    std::uint64_t serial = 0;
    std::string runtime; ///< The name of the runtime that runs the lab's nodes, such as "loopback" or "simulated".
    std::string timing; ///< Name of the timing preset that sets the lab's intervals: "workshop" or "classroom".
    std::uint64_t seed = 0;
    double speed = 1; ///< The requested speed of the lab's clock, as a multiple of real time. 0 means paused.
    /// The speed factor that the lab actually achieves. It is less than the requested `speed` if this machine cannot
    /// keep up.
    double actualSpeed = 1;
    Duration clockBehind{}; ///< How far the lab's clock is behind the system clock. Negative if it is ahead.
    Time startedAt = zeroTime;
    Time now = zeroTime; ///< The lab time at which the snapshot was taken.
    /// The time of the first event that the views do not have yet, because its message is still being animated. They
    /// must conclude nothing from the lack of later events.
    Time eventsKnownUntil = Time::max();
    std::vector<NodeView> nodes;
    std::vector<LinkView> links;
    SiteView site;
    std::vector<ResponseView> responses; ///< The latest responses of the public API paths that the lab polls.
    std::vector<FiredAlert> manualAlerts; ///< The alerts that were fired by hand, oldest first.
    GuideView guide;
    PauseView pause;
    SceneList scenes; ///< The latest scenes of the demo, oldest first. nullptr if the lab is not being presented.
    bool hasHiddenFaults = false; ///< Links may have faults that are not displayed, for the student to diagnose.
    std::uint64_t eventsDropped = 0;

    /// Returns the node with this name, or nullptr.
    const NodeView* node(std::string_view name) const
    {
        const auto found = std::ranges::find(nodes, name, &NodeView::name);
        return found == nodes.end() ? nullptr : &*found;
    }
    /// Returns true while the student has to find a hidden fault, whose symptoms the views must not name.
    bool hidesCause() const { return hasHiddenFaults && guide.awaitsDiagnosis(); }
};

using SnapshotPtr = std::shared_ptr<const Snapshot>;
using EventBatch = std::shared_ptr<const std::vector<Event>>;

/// The cluster when the last check of a step passed.
struct StepOutcome {
    SnapshotPtr snapshot;
    int step = 0; ///< The zero-based index of the step.
    std::vector<SceneLine> changedLines = {}; ///< For a goal, the net change of files and flags, without secrets.
};

} // namespace halab::lab
