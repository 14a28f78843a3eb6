#pragma once

// Condenses the trace into the story of a run: what was done to the nodes, which alerts resulted, and who was notified.
// Used by the GUI, the projector and the report. A flush that repeats the previous one appears only as a tick.

#include "explain/deliveries.h"
#include "host/trace.h"
#include "lab/words/story_block.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// The blocks of one node, or of the link between `node` and `peer`.
struct StoryRow {
    std::string node, peer;
    std::vector<StoryBlock> blocks; ///< Sorted by start time.
};

/// The time range that the story's axis covers.
struct StoryPeriod {
    Time from = zeroTime, to = zeroTime;
};

class StoryReader {
public:
    /// Applies separately to blocks, flush ticks and scrapes; the oldest are dropped.
    static constexpr std::size_t blocksMax = 5000;

    struct Step {
        std::string id, title;
        Time from = zeroTime;
        Time passedAt = zeroTime;
    };

    StoryReader() = default;
    StoryReader(const StoryReader&) = delete;
    StoryReader& operator=(const StoryReader&) = delete;

    /// Processes the next trace event. Clears the story first if the event's id shows that a new run has started.
    void take(const Event& event);
    void clear();

    const std::vector<Step>& steps() const { return m_steps; }
    /// Returns the visible blocks that overlap the time range. Blocks that end after `until` are returned as still
    /// open.
    std::vector<StoryBlock> blocks(Time since = zeroTime, Time until = Time::max()) const;
    /// Returns the blocks and ticks of `period` in rows: one for each of `nodes`, in that order, and one for each link
    /// or other node that has blocks. Scrapes are included only if there are no alerts.
    std::vector<StoryRow> rows(const std::vector<std::string>& nodes, const StoryPeriod& period, Time until) const;
    /// Returns the period that best shows a step's effects: including their causes, but not idle time. For a step with
    /// rounds, it covers the last round. `passedAt` is zeroTime until the step passes.
    StoryPeriod period(Time since, Time passedAt, Time until) const;
    /// Returns a counter that grows whenever the story changes, except for new scrapes.
    std::uint64_t revision() const { return m_revision; }

private:
    using Handler = void (StoryReader::*)(const Event&);
    static const std::map<std::string_view, Handler>& handlers();

    static StoryBlock blockOf(const Event& event, StoryBlock::Kind kind);
    static StoryBlock& tick(std::deque<StoryBlock>& ticks, const Event& event, StoryBlock::Kind kind);
    StoryBlock& append(const Event& event, StoryBlock::Kind kind);
    StoryBlock& open(const Event& event, StoryBlock::Kind kind);
    void end(StoryBlock* block, Time at);
    StoryBlock* find(EventId event);
    /// Returns the open block that started with `event`, or nullptr.
    StoryBlock* begunBy(const std::optional<Event>& event) const;
    StoryBlock* openOf(StoryBlock::Kind kind, const std::string& node, const std::string& about) const;
    /// Closes the open blocks of a node that went down or reloaded. Returns true if a group was still waiting for its
    /// first flush.
    bool interrupt(const Event& event);

    void beginStep(const Event& event);
    void passStep(const Event& event);
    void beginRound(const Event& event);
    void tell(const Event& event); ///< Appends the default block for `event`.
    void tellOnce(const Event& event); ///< Skips a repetition of the node's last block in this step.
    void tellOfPod(const Event& event);
    /// Returns the node's last block if it is a Kubernetes decision from within the last second; otherwise nullptr.
    StoryBlock* decisionBefore(const Event& event);
    void goAway(const Event& event);
    void comeBack(const Event& event);
    void noteReady(const Event& event);
    void noteReload(const Event& event);
    void noteLink(const Event& event);
    void losePeer(const Event& event);
    void findPeer(const Event& event);
    void noteTarget(const Event& event);
    void noteScrape(const Event& event);
    void noteAlert(const Event& event);
    void notePost(const Event& event);
    void receiveAlert(const Event& event);
    void beginGroup(const Event& event);
    void beginFlush(const Event& event);
    void beginTurn(const Event& event);
    void notify(const Event& event);
    void noteAnswer(const Event& event);
    void noteArrival(const Event& event);
    void decide(const Event& event);
    void logEntry(const Event& event);
    void sendEntry(const Event& event);
    void mergeEntry(const Event& event);

    /// Returns a lookup key made of the event's node and `about`.
    static std::string keyOf(const Event& event, const std::string& about);
    static std::string groupOf(const Event& event);
    bool isOfThisStep(const StoryBlock& block) const;
    void endAbsence(const Event& event);
    void showLink(const Event& event, const std::string& link);
    /// Hides the last up or down block of the alert's target, because the alert's block conveys the same.
    void hideTarget(const Event& alert);
    /// Returns a short label for the alert, e.g. "app-1 is down" or "HighLoad for app-1".
    std::string subjectOf(const Event& alert) const;
    /// Returns the target's host (`app`), with its port (`app:9100`) if another port of that host is up.
    std::string placeOf(const Event& event) const;
    /// Records that `alert` still fires on `prometheus`, reopening its block if a reload closed it. Returns the block,
    /// or nullptr if none is known.
    StoryBlock* confirmFiring(const std::string& prometheus, const Event& alert);
    /// Returns the alert.post event that caused `event`, possibly through a load balancer, or nullptr.
    const Event* postOf(const Event& event) const;
    /// Labels the block of a received notification with its classification, e.g. "duplicate".
    void nameArrival(const explain::JudgedNotification& judged);

    EventId m_first = 0; ///< The first event of the run; used to detect a new run.
    std::list<StoryBlock> m_blocks;
    std::vector<StoryBlock*> m_open;
    std::deque<StoryBlock> m_ticks, m_scrapes;
    std::vector<Step> m_steps;
    explain::Deliveries m_deliveries;
    explain::Deliveries::Place m_place; ///< Where the current event belongs in m_deliveries.
    std::set<std::string> m_ready; ///< Nodes that have finished starting.
    std::set<std::string> m_down; ///< Keyed by nodeKey() of Prometheus and instance.
    std::set<std::string> m_up; ///< Keyed like m_downTargets.
    std::set<std::string> m_lostPeers; ///< Keyed by nodeKey() of an Alertmanager and the peer that it declared dead.
    /// The event of each active fault, by link and source node.
    std::map<std::string, std::map<std::string, Event>> m_faults;
    std::set<std::string> m_routine; ///< Groups whose current flush repeats the previous one.
    /// The event with which each alert began to fire, by Prometheus, alert name and instance.
    std::map<std::string, EventId> m_firing;
    std::deque<Event> m_posts; ///< The latest alert posts of Prometheus servers and load balancers.
    std::set<std::string> m_held; ///< Alerts received as firing, keyed by nodeKey() of Alertmanager and fingerprint.
    /// Local updates whose loss at a cut link has not been shown, keyed by nodeKey() of Alertmanager and "nflog" or
    /// "silence".
    std::set<std::string> m_logged;
    explain::NotificationJudge m_judge;
    std::uint64_t m_revision = 0;
};

} // namespace halab::lab
