#pragma once

// Builds the items of the sequence diagram from trace events, one event at a time. Each message, wait or downtime is
// made by pairing its start event with its end event.

#include "gui/views/sequence/sequence_item.h"
#include "tracking/alerting_model.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::app {

class SequenceItems {
public:
    /// A predicate that returns true for the trace events to show in the sequence diagram.
    using EventPredicate = std::function<bool(const Event&)>;

    explicit SequenceItems(EventPredicate filter)
        : m_filter(std::move(filter))
    {
    }

    void add(const Event& event);
    /// Marks gossip messages as lost if they have not arrived within lossTimeout.
    void markLostGossip(Time now);
    void clear();

    const std::deque<SequenceItem>& items() const { return m_items; }
    /// Returns the item that starts or ends with `event`, or nullptr if there is none.
    const SequenceItem* find(EventId event) const;
    /// Returns true if either item directly or indirectly caused the other. Follows a chain of causes for at most 64
    /// events.
    bool isCausallyRelated(const SequenceItem& a, const SequenceItem& b) const;

    static constexpr std::size_t itemsMax = 20'000;
    /// Lab time after which an undelivered gossip message counts as lost. Long enough for a slow link.
    static constexpr std::chrono::seconds lossTimeout{2};

private:
    using Handler = void (SequenceItems::*)(const Event&);
    static const std::map<std::string_view, Handler>& handlersByEventKind();

    SequenceItem& append(const Event& event, SequenceItem::Kind kind);
    /// Registers the newest item as in progress, so that it can be found and closed by `key`.
    void markLastItemOpen(const std::string& key);
    SequenceItem* findOpenItem(const std::string& key);
    void closeOpenItem(const std::string& key, const Event& event);
    /// Returns the item with this absolute index, or nullptr if it has been dropped.
    SequenceItem* itemAt(std::size_t index);
    void forgetDroppedItems();
    /// Returns the sequence diagram item that represents the trace event `eventId`, or nullptr if there is none.
    SequenceItem* message(EventId eventId);
    /// Ends `item` at `event`. Does nothing if `item` is nullptr or has already ended.
    void finishItem(SequenceItem* item, const Event& event);
    /// Finds the item that started with the event `begin`, and ends that item at `event`. Does nothing if `begin` is
    /// std::nullopt.
    void finishItemStartedBy(const std::optional<Event>& begin, const Event& event);
    bool acceptsAs(const Event& event, const char* kind) const;
    std::set<EventId> causalAncestors(const SequenceItem& item) const;

    void addScrape(const Event& event);
    void addAlertPost(const Event& event);
    void addGossip(const Event& event);
    void addNotification(const Event& event);
    void addForward(const Event& event);
    void addAlertArrival(const Event& event);
    void addGossipArrival(const Event& event);
    void addNotificationArrival(const Event& event);
    void addMerge(const Event& event);
    void markMessageFailed(const Event& event);
    void addPendingAlert(const Event& event);
    void endPendingAlert(const Event& event);
    void addGroupWait(const Event& event);
    void endGroupWait(const Event& event);
    void addPeerWait(const Event& event);
    void addDecision(const Event& event);
    void addDowntime(const Event& event);
    void endDowntime(const Event& event);
    void addReload(const Event& event);
    void addLinkChange(const Event& event);
    void addPoint(const Event& event);
    void ignore(const Event&) { }

    EventPredicate m_filter;
    tracking::AlertingModel m_model;
    /// The group, delivery and attempt that the event being handled belongs to.
    tracking::DeliveryTracker::EventContext m_deliveryContext;
    std::deque<SequenceItem> m_items;
    /// The number of items removed from the front of m_items. An item's absolute index is this number plus its position
    /// in m_items.
    std::size_t m_droppedCount = 0;
    /// The indexes of the diagram items that have not ended yet, by the key given to markLastItemOpen(). Subtract
    /// m_droppedCount to get the position in m_items.
    std::map<std::string, std::size_t> m_openItems;
    /// Maps each event to the index of its diagram item. Subtract m_droppedCount to get the position in m_items.
    std::map<EventId, std::size_t> m_indexByEvent;
    std::map<EventId, EventId> m_causeByEvent;
    /// The arrival time of the latest notification, keyed by receiver node, alert group and status (firing or
    /// resolved).
    std::map<std::string, Time> m_lastArrival;
    /// The diagram item indexes of the gossip messages that have not arrived yet. Subtract m_droppedCount to get a
    /// position in m_items.
    std::set<std::size_t> m_gossipInFlight;
    std::set<std::string> m_cutDirections; ///< Link directions that are currently cut, keyed by source and destination.
    /// The keys of the lost gossip messages that the diagram already shows. Used to hide lost retransmissions of the
    /// same messages.
    std::set<std::string> m_reportedLosses;
};

} // namespace halab::app
