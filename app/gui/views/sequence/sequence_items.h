#pragma once

// Builds the items of the sequence diagram from trace events, one event at a time, by pairing the events that start and
// end each message, wait or downtime.

#include "explain/deliveries.h"
#include "gui/views/sequence/sequence_item.h"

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
    /// The event filter, which also determines which items are displayed.
    using Accepts = std::function<bool(const Event&)>;

    explicit SequenceItems(Accepts accepts)
        : m_accepts(std::move(accepts))
    {
    }

    void add(const Event& event);
    /// Marks gossip messages as lost if they have not arrived within lossTimeout.
    void settle(Time now);
    void clear();

    const std::deque<SequenceItem>& items() const { return m_items; }
    /// Returns the item that starts or ends with `event`, or nullptr if there is none.
    const SequenceItem* find(EventId event) const;
    /// Returns true if either item directly or indirectly caused the other.
    bool isRelated(const SequenceItem& a, const SequenceItem& b) const;

    static constexpr std::size_t itemsMax = 20'000;
    /// Lab time after which an undelivered gossip message counts as lost. Long enough for a slow link.
    static constexpr std::chrono::seconds lostAfter{2};

private:
    using Handler = void (SequenceItems::*)(const Event&);
    static const std::map<std::string_view, Handler>& handlers();

    SequenceItem& append(const Event& event, SequenceItem::Kind kind);
    /// Registers the newest item as in progress, so that it can be found and closed by `key`.
    void open(const std::string& key);
    SequenceItem* opened(const std::string& key);
    void close(const std::string& key, const Event& event);
    /// Returns the item with this absolute index, or nullptr if it has been dropped.
    SequenceItem* at(std::size_t place);
    /// Returns the item that `eventId` belongs to, or nullptr if there is none.
    SequenceItem* message(EventId sent);
    /// Ends `item` at `event`. Does nothing if `item` is nullptr or has already ended.
    void arrive(SequenceItem* message, const Event& event);
    /// Ends the item that started with `begin` at `event`. Does nothing if `begin` is std::nullopt.
    void end(const std::optional<Event>& begin, const Event& event);
    bool acceptsAs(const Event& event, const char* kind) const;
    std::set<EventId> ancestors(const SequenceItem& item) const;

    void addScrape(const Event& event);
    void addPost(const Event& event);
    void addGossip(const Event& event);
    void addNotification(const Event& event);
    void addForward(const Event& event);
    void addArrival(const Event& event);
    void addGossipArrival(const Event& event);
    void addNotificationArrival(const Event& event);
    void addMerge(const Event& event);
    void addRefusal(const Event& event);
    void addPending(const Event& event);
    void endPending(const Event& event);
    void addGroup(const Event& event);
    void endGroup(const Event& event);
    void addPositionWait(const Event& event);
    void addDecision(const Event& event);
    void addAbsence(const Event& event);
    void endAbsence(const Event& event);
    void addLink(const Event& event);
    void addPoint(const Event& event);
    void ignore(const Event&) { }

    Accepts m_accepts;
    explain::Deliveries m_deliveries;
    explain::Deliveries::Place m_place; ///< The group, delivery and attempt that the event being handled belongs to.
    std::deque<SequenceItem> m_items;
    std::size_t m_dropped = 0; ///< Items removed from the front of m_items. Absolute indexes include them.
    std::map<std::string, std::size_t> m_open; ///< Absolute indexes of the items in progress, by key.
    std::map<EventId, std::size_t> m_places; ///< Absolute index of the item that each event belongs to.
    std::map<EventId, EventId> m_causes;
    std::map<std::string, Time> m_lastArrival; ///< Arrival time of the latest notification, by receiver and topic.
    std::set<std::size_t> m_unheard; ///< Absolute indexes of gossip messages that have not arrived yet.
    std::set<std::string> m_cutWays; ///< Link directions that are currently cut, keyed by source and destination.
    /// Lost gossip that is already displayed, so that lost retransmissions are not shown again.
    std::set<std::string> m_lost;
};

} // namespace halab::app
