#pragma once

// The trace told in lanes: which events are one message, one wait, one absence. Takes an event at a time.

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
    /// The filter of the events; it decides about the items, too.
    using Accepts = std::function<bool(const Event&)>;

    explicit SequenceItems(Accepts accepts)
        : m_accepts(std::move(accepts))
    {
    }

    void add(const Event& event);
    /// What was sent long before and never heard of again is lost.
    void settle(Time now);
    void clear();

    const std::deque<SequenceItem>& items() const { return m_items; }
    /// The item that begins or ends with an event; nullptr if there is none.
    const SequenceItem* find(EventId event) const;
    /// Whether one of them led to the other.
    bool isRelated(const SequenceItem& a, const SequenceItem& b) const;

    static constexpr std::size_t itemsMax = 20'000;
    /// In the lab's time; a slow link may take as long.
    static constexpr std::chrono::seconds lostAfter{2};

private:
    using Handler = void (SequenceItems::*)(const Event&);
    static const std::map<std::string_view, Handler>& handlers();

    SequenceItem& append(const Event& event, SequenceItem::Kind kind);
    void open(const std::string& key);
    SequenceItem* opened(const std::string& key);
    void close(const std::string& key, const Event& event);
    /// nullptr where it is gone.
    SequenceItem* at(std::size_t place);
    SequenceItem* message(EventId sent);
    void arrive(SequenceItem* message, const Event& event);
    /// Of the item that began with another event, if there was one.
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
    explain::Deliveries::Place m_place; ///< among them, of the event at hand
    std::deque<SequenceItem> m_items;
    std::size_t m_dropped = 0; ///< items that are gone: places count from the first one ever
    std::map<std::string, std::size_t> m_open; ///< places of what goes on
    std::map<EventId, std::size_t> m_places; ///< of items by their events
    std::map<EventId, EventId> m_causes;
    std::map<std::string, Time> m_lastArrival; ///< of notifications by receiver and topic
    std::set<std::size_t> m_unheard; ///< gossip under way
    std::set<std::string> m_cutWays; ///< from and to
    std::set<std::string> m_lost; ///< what was lost already: gossip repeats itself
};

} // namespace halab::app
