#pragma once

// Reconstructs the node state that the topology view displays, for any time in a run. The result depends only on the
// given events and snapshot, so live runs, the past and recordings all look the same. The class stores its own history
// because the event table discards old scrapes.

#include "common/node_state/action_history.h"
#include "common/node_state/remote_write_history.h"
#include "common/node_state/scrape_history.h"
#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"
#include "tracking/alerting_model.h"

#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// Returns true if the step is a prediction, quiz or explanation, or if each of its checks is a question. Such a step
/// is about the events of the step before it.
bool onlyAsksQuestions(const lab::StepView& step);

class StateHistory {
public:
    /// Records `events`, which must be in trace order.
    void add(const std::vector<Event>& events);
    const ScrapeHistory& scrapes() const { return m_scrapes; }
    const tracking::AlertingModel& alerting() const { return m_model; }
    void clear() { *this = {}; }

    /// Returns when the latest experiment up to `moment` began: the start of the latest step that does more than ask
    /// questions or continue a predicted count. Ignores the steps after the zero-based `lastStep`, unless that is
    /// negative.
    Time experimentStart(const lab::GuideView& guide, Time moment, int lastStep) const;
    /// Returns the requested `parts` of the state of the snapshot's nodes, at the snapshot's time. Phones count the
    /// notifications after `countFrom`.
    TopologyState at(
        const lab::Snapshot& snapshot, const lab::TopologyDisplayOptions& parts, Time countFrom = zeroTime) const;

    /// Returns the state at the snapshot's time as the zero-based `step` of `guide` displays it. If `step` is negative,
    /// uses the step that is active at that time.
    TopologyState forStep(const lab::Snapshot& snapshot, const lab::GuideView& guide, int step) const;

    /// Returns the state in which a step of `guide` has passed.
    TopologyState forOutcome(const lab::StepOutcome& outcome, const lab::GuideView& guide) const
    {
        return forPassedStep(*outcome.snapshot, guide, outcome.step);
    }
    /// Returns the state at the time of an earlier `snapshot`, as the zero-based `step` showed it when it had just
    /// passed.
    TopologyState forPassedStep(lab::Snapshot snapshot, lab::GuideView guide, int step) const;

    /// Like forStep(), but with all that the cards of a demo need, also if the lab's picture leaves it out.
    /// The phones also count what has arrived in earlier steps after `seenUntil`.
    TopologyState forAudience(const lab::Snapshot& snapshot, int step, Time seenUntil = Time::max()) const;

    /// Like forAudience(), but for a student at the prompt, who must not read an answer off the cards.
    TopologyState forPrompt(const lab::Snapshot& snapshot, int step) const;

private:
    enum class Viewer { Window, Prompt, Audience };

    TopologyState forStep(const lab::Snapshot& snapshot, const lab::GuideView& guide, int step, Viewer viewer) const;
    void addUnpolledChanges(const lab::Snapshot& snapshot, TopologyState& out) const;
    /// Returns the step that is active at `moment`, or nullptr if the guide has no steps.
    const lab::StepView* stepAt(const lab::GuideView& guide, Time moment) const;
    void countLikePrediction(Time start, Time moment, TopologyState& out) const;
    /// Returns the alerts of each node for which they are known.
    std::map<std::string, model::HeldAlerts> findAlerts(const lab::Snapshot& snapshot) const;
    void addTokens(const lab::Snapshot& snapshot, TopologyState& out) const;
    /// Returns true if the log entry that `node` has received says "all resolved", but either end of the link holds an
    /// alert that has begun to fire since.
    bool isOutdatedEntry(const StoredRecord& entry, const std::string& node, const lab::Snapshot& snapshot) const;
    void addGossipNotes(const lab::Snapshot& snapshot, TopologyState& out) const;
    void addPeerStrips(const lab::Snapshot& snapshot, TopologyState& out) const;
    void addSamples(const lab::Snapshot& snapshot, TopologyState& out) const;

    ScrapeHistory m_scrapes;
    tracking::AlertingModel m_model;
    ActionHistory m_actions;
    RemoteWriteHistory m_writes;
    std::map<std::string, Time> m_stepStarts; ///< The start time of each exercise step, by step ID.
    Time m_roundStart = zeroTime; ///< The start of the latest round.
    /// The time of each Alertmanager's latest change of members, and whether it has gained one.
    std::map<std::string, std::pair<Time, bool>> m_memberChanges;
};

} // namespace halab::app
