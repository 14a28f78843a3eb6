#pragma once

// Formats the nodes' internal state (topology_state.h) for the cards and for screen readers.

#include "exercise/cluster_view.h"
#include "gui/views/topology/topology_state.h"

#include <QCoreApplication>
#include <QString>

namespace halab::app {

class StateText {
    Q_DECLARE_TR_FUNCTIONS(StateText)

public:
    /// Returns the caption of a scrape chart, such as "its scrapes of app".
    static QString stripCaption(const std::string& server, const std::string& target);
    static QString totalScrapes(const std::vector<ScrapeCount>& counts); ///< "scraped 24 times"
    static QString scrapesBy(const ScrapeCount& count); ///< "12 by prometheus-1"

    static QString logHeading();
    static QString silencesHeading();
    /// These return the placeholder that is shown if there is no record.
    static QString noEntry(const StoredRecords& log);
    static QString noSilence(const StoredRecords& silences);
    static QString recordTitle(const StoredRecord& record); ///< "resolved: AppDown · app"
    static QString recordOrigin(const StoredRecord& record, Time start); ///< "from alertmanager-1 · 00:21"
    /// Returns a short status of the newest log entry or silence, such as "from a peer" or "expired".
    static QString recordSummary(const StoredRecords& records, bool isLog);
    static QString lostGossip(const LostGossip& gossip); ///< "log entry lost"

    static QString receivedCount(int count); ///< "2 notifications"
    static QString notificationTitle(const PhoneNotification& notification);
    static QString notificationKind(
        const PhoneNotification& notification, const TopologyState& state); ///< "duplicate · 00:24"
    static QString notificationSender(const PhoneNotification& notification);
    static QString earlierCount(int count); ///< "and 3 earlier", for notifications that don't fit on the phone
    static QString noHeartbeat();
    static QString since(Time at, Time start);

    /// Returns sentences that describe all displayed state of `node`, or an empty string if there is none.
    static QString accessibleDescription(const TopologyState& state, const lab::NodeView& node);
};

/// Returns true if the node is stopped, killed or failed, and so holds no notification log or silences.
bool isProcessDown(const lab::NodeView& node);

} // namespace halab::app
