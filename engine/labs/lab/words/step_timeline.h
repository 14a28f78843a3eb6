#pragma once

// Condenses the trace into the timeline of a run: what was done to the nodes, which alerts resulted, and who was
// notified. Used by the GUI, the projector and the report. A flush that repeats the previous one appears only as a
// tick.

#include "exercise/step_display.h"
#include "host/trace.h"
#include "lab/words/timeline_block.h"
#include "tracking/alerting_model.h"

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

/// One row of a step's timeline. It holds the entries of one node, or of the link between `node` and `peer`.
struct TimelineRow {
    std::string node, peer;
    std::vector<TimelineBlock> blocks; ///< The actions and events shown in this timeline row, sorted by start time.
};

/// The time range that the axis of a step's timeline covers.
struct TimelinePeriod {
    Time from = zeroTime, to = zeroTime;
};

class StepTimelineBuilder {
public:
    /// Maximum number of stored timeline entries per category. The categories are routine group flushes, scrapes, and
    /// all other entries. At the limit, the oldest entries are dropped.
    static constexpr std::size_t blocksMax = 5000;

    struct Step {
        std::string id, title;
        Time from = zeroTime;
        Time passedAt = zeroTime;
    };

    StepTimelineBuilder() = default;
    StepTimelineBuilder(const StepTimelineBuilder&) = delete;
    StepTimelineBuilder& operator=(const StepTimelineBuilder&) = delete;

    /// Adds the next trace event to the timeline. Clears the timeline first if the event's ID shows that a new run has
    /// started.
    void onEvent(const Event& event);
    void clear();

    const std::vector<Step>& steps() const { return m_steps; }
    /// Returns the visible blocks that overlap the time range. Blocks that end after `until` are returned as still
    /// open.
    std::vector<TimelineBlock> blocks(Time since = zeroTime, Time until = Time::max()) const;
    /// Arranges the timeline entries of `period` in rows. Each of `nodes` gets a row, in that order. Links and other
    /// nodes get a row only if they have entries. Scrapes are included only if there are no alerts. Posts and failed
    /// joins are included only if `display` asks for them.
    std::vector<TimelineRow> rows(const std::vector<std::string>& nodes, const TimelinePeriod& period, Time until,
        const TopologyDisplayOptions& display = {}) const;
    /// Chooses the time range of an exercise step's timeline. The range covers the step's effects and their causes, and
    /// leaves out most idle time. If the step is repeated in several rounds, the range covers the last round.
    /// `passedAt` is zeroTime until the step passes.
    TimelinePeriod period(Time since, Time passedAt, Time until) const;
    /// Returns a counter that grows whenever the timeline changes. New scrapes do not count as changes.
    std::uint64_t revision() const { return m_revision; }

private:
    struct FiringAlert {
        EventId firing = 0; ///< The event with which it began to fire.
        EventId firstSendEnd = 0; ///< The first outcome of sending it, or 0. Any later post is a resend.
        bool isUnconfirmed = false; ///< True after a reload that did not list the alerts that remain.
    };
    /// Consecutive link.changed events. One command causes them, such as a cut of both directions.
    struct LinkChangeRun {
        EventId first = 0, last = 0;
    };

    using Handler = void (StepTimelineBuilder::*)(const Event&);
    static const std::map<std::string_view, Handler>& handlers();

    static TimelineBlock makeBlock(const Event& event, TimelineBlock::Kind kind);
    static TimelineBlock& appendTick(std::deque<TimelineBlock>& ticks, const Event& event, TimelineBlock::Kind kind);
    TimelineBlock& appendBlock(const Event& event, TimelineBlock::Kind kind);
    TimelineBlock& openBlock(const Event& event, TimelineBlock::Kind kind);
    void closeBlock(TimelineBlock* block, Time at);
    TimelineBlock* findBlock(EventId event);
    /// Returns the timeline item that started with `event` and has not ended yet, or nullptr.
    TimelineBlock* findOpenBlockStartedBy(const std::optional<Event>& event) const;
    TimelineBlock* findOpenBlock(TimelineBlock::Kind kind, const std::string& node, const std::string& about) const;
    /// Ends the ongoing timeline bars of a node that went down or reloaded. Bars that show downtime or a link's state
    /// continue. Returns true if one of the node's alert groups was still waiting for its first flush.
    bool closeNodeBlocks(const Event& event);

    void onStepStarted(const Event& event);
    void onStepPassed(const Event& event);
    void onRoundStarted(const Event& event);
    /// Appends the standard timeline entry (TimelineBlock) for `event`, if its kind has one.
    void appendEvent(const Event& event);
    /// Appends a timeline block for `event`, unless it would be a repeat. It is a repeat if the node's last block is in
    /// the current step and has the same text.
    void appendEventOnce(const Event& event);
    void onKubernetesEvent(const Event& event);
    /// Returns the last timeline item of the event's node if that item is a Kubernetes decision less than a second old.
    /// Otherwise returns nullptr.
    TimelineBlock* recentKubernetesBlock(const Event& event);
    void onNodeDown(const Event& event);
    void onNodeUp(const Event& event);
    void onNodeReady(const Event& event);
    void onConfigReloaded(const Event& event);
    void onLinkChanged(const Event& event);
    void onPeerFailed(const Event& event);
    void onPeerJoined(const Event& event);
    void onLog(const Event& event);
    void onTargetHealthChanged(const Event& event);
    void onScrape(const Event& event);
    void onAlertStateChanged(const Event& event);
    void onAlertPosted(const Event& event);
    /// Called when a post of alerts has succeeded or failed, or when Prometheus has dropped them.
    void onAlertSendEnded(const Event& event);
    void onAlertReceived(const Event& event);
    void onGroupCreated(const Event& event);
    void onGroupFlush(const Event& event);
    void onPeerWait(const Event& event);
    void onNotificationAttempt(const Event& event);
    void onNotificationResult(const Event& event);
    void onNotificationReceived(const Event& event);
    void onDecision(const Event& event);
    void onNflogLogged(const Event& event);
    void onGossipSent(const Event& event);
    void onNflogMerged(const Event& event);

    /// Returns a map key that combines the name of the event's node with the string `about`.
    static std::string nodeKey(const Event& event, const std::string& about);
    static std::string groupReceiverKey(const Event& event);
    bool isInCurrentStep(const TimelineBlock& block) const;
    void closeDowntimeBlock(const Event& event);
    void updateLinkBlock(const Event& event, const std::string& link);
    /// Hides the latest TargetUp or TargetDown item on the timeline for the alert's instance. The alert's own item
    /// already shows that change.
    void hideTarget(const Event& alert);
    /// Returns a short label for the alert, e.g. "app-1 is down" or "HighLoad for app-1".
    std::string alertLabel(const Event& alert) const;
    /// Returns the target's host (`app`), with its port (`app:9100`) if another port of that host is up.
    std::string targetLabel(const Event& event) const;
    /// Records that `alert` still fires on `prometheus`. Reopens the alert's timeline entry if it is unconfirmed.
    /// Returns that entry, or nullptr if none is known.
    TimelineBlock* confirmFiring(const std::string& prometheus, const Event& alert);
    /// Returns the alert.post event that caused `event`, possibly through a load balancer, or nullptr.
    const Event* findCausingPost(const Event& event) const;
    /// Labels the timeline entry of a received notification with its classification, e.g. "duplicate".
    void labelReceivedNotification(const tracking::ClassifiedNotification& judged);

    EventId m_firstEvent = 0; ///< The first event of the run; used to detect a new run.
    std::list<TimelineBlock> m_blocks;
    std::vector<TimelineBlock*> m_openBlocks;
    std::deque<TimelineBlock> m_ticks, m_scrapes, m_posts, m_failedJoins;
    std::vector<Step> m_steps;
    tracking::AlertingModel m_model;
    tracking::AlertingModel::Update m_update; ///< What the current event has changed in m_model.
    std::set<std::string> m_readyNodes; ///< Nodes that have finished starting.
    /// The scrape targets that are down. Each entry is the nodeKey() of the scraping Prometheus and the target's
    /// instance.
    std::set<std::string> m_downTargets;
    /// The scrape targets that are up. Each entry is the nodeKey() of the scraping Prometheus and the target's
    /// instance.
    std::set<std::string> m_upTargets;
    /// The peers that an Alertmanager currently considers dead. Each entry is a nodeKey() made of that Alertmanager and
    /// the peer.
    std::set<std::string> m_lostPeers;
    /// The link.changed event of each active network fault. The outer key identifies the link by its two node names.
    /// The inner key is the sending node of the faulty direction.
    std::map<std::string, std::map<std::string, Event>> m_linkFaults;
    LinkChangeRun m_linkChanges;
    /// The keys (node, group and receiver) of the alert groups whose current flush is routine, meaning that it only
    /// repeats the previous flush.
    std::set<std::string> m_routineFlushes;
    /// The firing alerts, by Prometheus, alert name and instance.
    std::map<std::string, FiringAlert> m_firingAlerts;
    std::deque<Event> m_recentPosts; ///< The latest alert posts of Prometheus servers and load balancers.
    /// The Alertmanagers that have a local update to gossip, keyed by nodeKey() of the Alertmanager and "nflog" or
    /// "silence". An entry is removed when its update is shown as lost at a cut link, so each loss is shown only once.
    std::set<std::string> m_pendingGossip;
    std::uint64_t m_revision = 0;
};

} // namespace halab::lab
