#pragma once

// Value types for the nodes' internal state at one point in time. They hold only the parts that the current step shows
// in the topology view. StateHistory builds them from the trace, state_texts.h formats them and state_painting.h draws
// them.

#include "exercise/cluster_view.h"
#include "exercise/step_display.h"
#include "tracking/notification_kind.h"
#include "tracking/stored_records.h"

#include <QStringList>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::app {

/// A miniature chart of the samples that one Prometheus has scraped from one target. All strips in a diagram share the
/// same time axis.
struct SampleStrip {
    struct Sample {
        /// The sample's horizontal position in the chart. 0 is the left edge, and 1 is the time of the newest scrape by
        /// any server.
        double x = 0;
        bool isUp = true;

        bool operator==(const Sample&) const = default;
    };

    std::string target;
    std::vector<Sample> samples = {};
    /// The x positions of the breaks in the time axis. Each break skips a period in which nothing changed.
    std::vector<double> folds = {};

    bool operator==(const SampleStrip&) const = default;
};

/// How often one Prometheus has scraped a target.
struct ScrapeCount {
    std::string server;
    int count = 0; ///< Successful scrapes since the start of the run.

    bool operator==(const ScrapeCount&) const = default;
};

using tracking::LostGossip, tracking::StoredRecord, tracking::StoredRecords;

/// A notification that reached a receiver, or a series of failed attempts to deliver one.
struct PhoneNotification {
    using Kind = tracking::NotificationKind;

    Kind kind = Kind::Firing;
    bool isResolved = false;
    std::string title = {}, sender = {};
    Time at = zeroTime;
    /// For a failed notification: the number of consecutive failed send attempts that this entry represents.
    int attempts = 1;
    bool isFromEarlierStep = false;
    std::string group = {}; ///< The key of the alert group.

    bool operator==(const PhoneNotification&) const = default;
};

/// The state of a receiver, which the topology view draws as a phone.
struct PhoneState {
    int receivedCount = 0; ///< The number of notifications that the receiver has got since the start of the run.
    std::vector<PhoneNotification> recentNotifications = {}; ///< The receiver's latest notifications, newest first.
    /// True if the receiver's phone icon is shown ringing, because a counted notification arrived less than
    /// recentHighlightDuration ago.
    bool isRinging = false;
    Time silentSince = zeroTime; ///< Time of the last heartbeat if the next one is overdue, otherwise zeroTime.
    int firingCount = 0, resolvedCount = 0; ///< Notifications received during the current step, by their status.

    int stepCount() const { return firingCount + resolvedCount; }
    bool operator==(const PhoneState&) const = default;
};

/// Something that a node holds, such as an alert, with what the node is doing about it.
struct CardToken {
    QString title; ///< For example "AppDown · app-2".
    QString status; ///< For example "waits 3 s, 1.8 left".
    QString colorName = {}; ///< The name of a semantic theme colour.
    double waitFraction = -1; ///< The elapsed part of a countdown, from 0 to 1, or -1 if there is none.
    bool hasLogEntry = false; ///< True if the node's notification log covers this alert.
    bool isResolved = false;
    bool isFiring = false; ///< True for a firing alert, whatever the node is doing about it.
    /// For an alert: `status` in a few words without a countdown, for an audience. Otherwise empty.
    QString briefStatus = {};
    Time changedAt = zeroTime; ///< When the node last did something about it.
    std::optional<model::AlertPhase> phase = {}; ///< std::nullopt if the token is not about one alert.
    std::string distinctLabel = {}; ///< The label that `title` shows to tell the alert from another one, if any.

    bool operator==(const CardToken&) const = default;
};

/// The number of an Alertmanager's active silences in its two places. A count may be NodeView::unknown.
struct SilenceCopies {
    int inMemory = 0, onDisk = 0;

    bool operator==(const SilenceCopies&) const = default;
};

/// The state displayed on one node's card. Parts that are std::nullopt or empty are not shown.
struct NodeCardState {
    std::optional<SampleStrip> strip = {};
    std::vector<ScrapeCount> scrapeCounts = {};
    std::optional<StoredRecords> log = {}, silences = {};
    std::optional<PhoneState> phone = {};
    std::optional<SilenceCopies> copies = {}; ///< Replaces `silences` on the card.

    bool operator==(const NodeCardState&) const = default;
};

/// A short text on a link, about what happens there.
struct LinkNote {
    enum class Kind { Name, Silence, LogEntry, FailedScrape };

    Kind kind = Kind::Name;
    std::string from, to;
    lab::LinkLayer layer = lab::LinkLayer::Gossip;
    QStringList texts; ///< Alternatives, longest first.

    bool operator==(const LinkNote&) const = default;
};

/// How much the cards of a demo tell about alerts.
enum class AlertDetail { Name, Instance, TwoAlerts };

/// The internal state of all nodes that the topology view displays at one time.
struct TopologyState {
    lab::TopologyDisplayOptions parts = {};
    Time labStartTime = zeroTime;
    /// The Prometheus servers. The index determines each one's marker shape and colour.
    std::vector<std::string> servers = {};
    /// The state shown on each node's card, keyed by node name. Nodes that display no state are omitted.
    std::map<std::string, NodeCardState> cards = {};
    std::vector<LostGossip> lostGossip = {};
    std::vector<LinkNote> linkNotes = {};
    std::string sampleTarget = {}; ///< The target whose scrapes are shown.
    /// The tokens of each node that can have any, most recent first. On a card they replace the status badge.
    std::map<std::string, std::vector<CardToken>> tokens = {};
    std::map<std::string, QString> actions = {}; ///< What was done to each node in this step, such as "restarted".
    Time stepStart = zeroTime; ///< State up to this time belongs to earlier steps.
    /// When the phones began to count, if they leave out notifications of the same step. Otherwise zeroTime.
    Time countStart = zeroTime;
    std::vector<lab::StepChart> charts = {}; ///< The charts that the step offers.
    // An audience sees a node at the instant of an event, when its polled counts do not include that event yet.
    std::map<std::string, int> failedScrapes = {}; ///< By Prometheus: the targets whose latest scrape has failed.
    /// By Alertmanager, if its members have just changed: true if it has found a peer, false if it has lost one.
    std::map<std::string, bool> memberChanges = {};
    std::set<std::string> highlightedNodes = {}; ///< See StepView::highlightedNodes.
    lab::CardTopic cardTopic = lab::CardTopic::LatestChange;
    AlertDetail alertDetail = AlertDetail::Name;
    bool isOfCopy = false; ///< True for a simulated copy, whose events the lab's other panes do not have.

    /// Returns for each phone the nodes whose notifications of this step it lists.
    std::map<std::string, std::set<std::string>> senders() const;
    /// Returns for how many tokens the cards should have room: 1 or 2.
    int tokenSlotsWanted() const;

    /// Returns the state that the card of `node` displays, or nullptr if that card displays no state.
    const NodeCardState* findCard(const std::string& node) const;
    /// Returns the index of `server` in `servers`, or -1.
    int serverIndexOf(const std::string& server) const;
    /// Returns true if every node card has the same sections in `other`, such as silences or the notification log.
    bool hasSameParts(const TopologyState& other) const;
};

} // namespace halab::app
