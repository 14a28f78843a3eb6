#pragma once

// Formats the nodes' internal state (topology_state.h) for the cards and for screen readers.

#include "common/node_state/topology_state.h"
#include "exercise/cluster_view.h"

#include <QCoreApplication>
#include <QString>

namespace halab::app {

class StateText {
    Q_DECLARE_TR_FUNCTIONS(StateText)

public:
    /// Returns the period that a phone's counts cover, such as "since step 2".
    static QString countedPeriod(const PhoneState& phone, const TopologyState& state);
    /// Returns the caption of a scrape chart, such as "its scrapes of app".
    static QString stripCaption(const std::string& server, const std::string& target);
    /// Returns the label for the sum of all `counts`, such as "scraped 24 times".
    static QString totalScrapes(const std::vector<ScrapeCount>& counts);
    /// Formats one server's number of scrapes: "12 by prometheus-1".
    static QString scrapesBy(const ScrapeCount& count);

    static QString logHeading();
    static QString groupKeysHeading(const StoredRecords& log);
    static QString silencesHeading();
    static QString copiesHeading(const NodeCardState& card);
    /// Returns the two rows that compare memory and disk, such as "1 in memory" and "0 in the snapshot on disk".
    static QStringList silenceCopies(const SilenceCopies& copies);
    static QStringList silenceCopiesInBrief(const SilenceCopies& copies);
    /// Returns alternative texts for a record that gossip has carried, longest first.
    static QStringList gossipContent(const StoredRecord& record, bool isSilence);
    /// noEntry() and noSilence() return the placeholder text for a node's card that has no notification log entry or no
    /// silence to show.
    static QString noEntry(const StoredRecords& log);
    static QString noSilence(const StoredRecords& silences);
    /// Returns the title of a silence or notification log entry, such as "resolved: AppDown · app".
    static QString recordTitle(const StoredRecord& record);
    /// Returns where and when the node got a log entry or silence, such as "from alertmanager-1 · 00:21".
    static QString recordOrigin(const StoredRecord& record, Time start);
    /// Returns a short status of the newest item in `records`, such as "from a peer" or "expired". The items are
    /// notification log entries if `isLog` is true, and silences otherwise.
    static QString recordSummary(const StoredRecords& records, bool isLog);
    /// Returns the label for a lost gossip message: "log entry lost" or "packet lost".
    static QString lostGossip(const LostGossip& gossip);

    static QString notificationTitle(const PhoneNotification& notification);
    static QString notificationKind(
        const PhoneNotification& notification, const TopologyState& state); ///< A label such as "duplicate · 00:24".
    static QString notificationSender(const PhoneNotification& notification);
    /// Returns a label such as "and 3 earlier". It stands for the older notifications that don't fit on a receiver's
    /// card, which is drawn as a phone.
    static QString earlierCount(int count);
    static QString notificationCount(int count); ///< "3 notifications"
    static QString countsByStatus(const PhoneState& phone); ///< "2 firing / 1 resolved"
    static QString earlierSteps();
    static QString noHeartbeat();
    static QString since(Time at, Time start);

    /// Returns sentences that describe all displayed state of `node`, or an empty string if there is none.
    static QString accessibleDescription(const TopologyState& state, const lab::NodeView& node);
};

/// Returns true if the node is stopped, killed or failed, and so holds no notification log or silences.
bool isProcessDown(const lab::NodeView& node);

} // namespace halab::app
