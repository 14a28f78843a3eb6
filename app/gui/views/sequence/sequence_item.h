#pragma once

#include "base/time.h"
#include "gui/session/run_mark.h"
#include "host/trace.h"

#include <QString>

#include <string>

namespace halab::app {

/// One element of the sequence diagram, such as a message between two nodes, a wait or a notification decision.
struct SequenceItem {
    enum class Kind {
        Downtime, ///< A period in which a node is stopped, killed, paused or not responding.
        LinkCut, ///< A period in which the link between two nodes is cut.
        /// A waiting period: an alert is pending, or an Alertmanager waits for group_wait or for its peers.
        Wait,
        /// An Alertmanager's decision whether to send a notification.
        Decision,
        Message,
        Point, ///< Any other event, drawn as a single point in time.
    };

    Kind kind = Kind::Point;
    EventId event = 0; ///< The event that starts the item.
    /// The ID of the event that ends the item. 0 if the item is still in progress or has no end event.
    EventId endEvent = 0;
    /// The item's start and end times. `to` is zeroTime while the item is in progress.
    Time from = zeroTime, to = zeroTime;
    std::string node, peer; ///< The node whose lane holds the item, and the other end of a message or link.
    RunMark::Icon icon;
    QString colorName; ///< Name of a semantic theme colour, such as "alert".
    QString text; ///< The item's label; may be empty.
    QString shortText; ///< A one-word version of the label `text`. Used for items that show a waiting period.
    bool isLost = false; ///< The message never arrived or was rejected.
    /// True if the item is drawn with emphasis. Set for an Alertmanager's wait for its peers, and for its decision to
    /// send a notification.
    bool isEmphasized = false;
    /// True if the item's event was not observed directly, but deduced from the polled state of a live cluster.
    bool isInferred = false;
    bool passesFilter = true;
    /// What this diagram item is about: the group and status of a notification, the type of a gossip message, or the
    /// name of a pending alert.
    std::string topic;
    std::string fingerprint; ///< Of the alert, if this item is its pending period.
    /// When the receiver got the previous notification with the same group and status, or zeroTime if there was none.
    Time previousArrival = zeroTime;
    std::int64_t bytes = 0; ///< Message size; 0 if unknown.
};

} // namespace halab::app
