#pragma once

// Derives facts about a run from its events and its lab.yaml. It shares no code with the checks, the cards or
// engine/labs/explain, so tests can use it as an independent oracle for their messages.

#include "base/yaml.h"
#include "host/trace.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>
#include <string>
#include <vector>

namespace halab::test::lab {

class TraceReader {
public:
    using EventPredicate = std::function<bool(const Event&)>;

    /// Records `event`, unless it is a log line, a successful scrape or a gossip event.
    void add(const Event& event)
    {
        if (event.kind != kind::log && event.kind != kind::scrapeOk && !event.kind.starts_with("gossip."))
            m_events.push_back(event);
    }
    const std::vector<Event>& events() const { return m_events; }

    /// Returns the last event of one of `kinds` that satisfies `predicate`, or nullptr. An empty `node` matches any
    /// node.
    const Event* findLast(const std::set<std::string_view>& kinds, const std::string& node = {},
        const EventPredicate& predicate = {}) const
    {
        const auto found = std::ranges::find_if(std::views::reverse(m_events), [&](const Event& event) {
            return (node.empty() || event.node == node) && kinds.contains(event.kind) &&
                (!predicate || predicate(event));
        });
        return found == m_events.rend() ? nullptr : &*found;
    }
    std::vector<const Event*> findAll(std::string_view kind, const EventPredicate& predicate) const
    {
        std::vector<const Event*> out;
        for (const auto& event : m_events)
            if (event.kind == kind && predicate(event))
                out.push_back(&event);
        return out;
    }
    static EventPredicate fieldEquals(const char* field, const std::string& value)
    {
        return [=](const Event& event) { return event.fieldText(field) == value; };
    }

    const Event* lastLifecycleEvent(const std::string& node) const
    {
        return findLast({kind::nodeStarted, kind::nodeStopping, kind::nodeStopped, kind::nodeKilled, kind::nodePaused,
                            kind::nodeResumed, kind::nodeFailed},
            node);
    }
    /// Returns the state of `node`: "running", "stopping", "stopped", "killed", "paused" or "failed".
    std::string stateOf(const std::string& node) const
    {
        const auto* event = lastLifecycleEvent(node);
        const auto state = event ? event->kind.substr(event->kind.find('.') + 1) : std::string("stopped");
        return state == "started" || state == "resumed" ? "running" : state;
    }
    /// Returns the ID of the node's latest start event, or 0 if it never started.
    EventId lastStartId(const std::string& node) const
    {
        const auto* start = findLast({kind::nodeStarted}, node);
        return start ? start->id : 0;
    }
    bool isLinkCut(const std::string& from, const std::string& to, EventId before = ~EventId{}) const
    {
        const auto* change = findLast({kind::linkChanged}, {}, [&](const Event& event) {
            return event.id < before && event.fieldText("from") == from && event.fieldText("to") == to;
        });
        return change && change->fieldText("state") == "cut";
    }
    bool isPortBlocked(const std::string& from, const std::string& to, int port) const
    {
        const auto* change = findLast({kind::linkChanged}, {},
            [&](const Event& event) { return event.fieldText("from") == from && event.fieldText("to") == to; });
        return change && change->fieldText("blocked") == "port " + std::to_string(port);
    }
    /// Returns how many items, such as firing alerts, are active at `node`. The event field `key` identifies an item.
    /// An `onKind` event activates the item, and an `offKind` event deactivates it. Events before the node's latest
    /// start are ignored.
    int countActive(const std::string& node, const char* key, std::string_view onKind, std::string_view offKind) const
    {
        std::set<std::string> out;
        const auto start = lastStartId(node);
        for (const auto& event : m_events) {
            if (event.node == node && event.id > start && event.kind == onKind)
                out.insert(event.fieldText(key));
            else if (event.node == node && event.kind == offKind)
                out.erase(event.fieldText(key));
        }
        return int(out.size());
    }
    /// Returns true if the sender of the notification `duplicate` already knew about the notification `first`. The
    /// sender must have merged a matching notification log entry after `first` arrived and before its own first
    /// attempt.
    bool hadNflogEntry(const Event& first, const Event& duplicate) const
    {
        const auto isOfGroup = fieldEquals("group", first.fieldText("group"));
        const auto* firstAttempt =
            findLast({kind::notificationSend}, duplicate.fieldText("from"), [&](const Event& event) {
                return event.id < duplicate.id && isOfGroup(event) && event.fieldInteger("attempt") == 1;
            });
        return firstAttempt && findLast({kind::nflogMerged}, firstAttempt->node, [&](const Event& event) {
            return event.id > first.id && event.id < firstAttempt->id && isOfGroup(event) &&
                (event.fieldInteger("firing") > 0) == (first.fieldText("status") == "firing");
        });
    }

    /// Returns the received notifications that match `filter` and whose event ID is at least `since`. `filter` is the
    /// `notification:` mapping of a check. `resolve` expands roles and variables.
    std::vector<const Event*> matchingNotifications(
        const yaml::Node& filter, EventId since, const std::function<std::string(const std::string&)>& resolve) const
    {
        const auto matches = [&](const char* key, const std::string& value) {
            const auto* expected = filter.find(key);
            return !expected || resolve(expected->scalar) == value ||
                std::ranges::any_of(expected->items, [&](const yaml::Node& item) { return item.scalar == value; });
        };
        const auto* labels = filter.find("match");
        return findAll(kind::notificationReceived, [&](const Event& event) {
            const auto alerts = std::to_string(event.fieldInteger("firing") + event.fieldInteger("resolved"));
            const auto matchesLabel = [&](const auto& label) {
                const std::string& value = label.value.scalar;
                const auto start = !value.contains("{{") ? 0 : value.find("{{");
                return hasLabel(event, label.key.scalar, value.substr(0, start) + resolve(value.substr(start)));
            };
            return event.id >= since && matches("receiver", event.node) &&
                matches("status", event.fieldText("status")) && matches("from", event.fieldText("from")) &&
                matches("alerts", alerts) && matches("reason", sendReasonOf(event)) &&
                (!labels || std::ranges::all_of(labels->members, matchesLabel));
        });
    }

private:
    static bool hasLabel(const Event& event, const std::string& name, const std::string& value)
    {
        const auto text = event.fieldText(name == "instance" ? "instances" : name);
        const auto pair = name + "=\"" + value + "\"";
        return (name == "instance" ? text.contains(value) : text == value) ||
            (event.fieldText("group") + event.fieldText("labels")).contains(pair);
    }
    std::string sendReasonOf(const Event& arrival) const
    {
        const auto sent = std::find_if(&arrival, m_events.data() + m_events.size(), [&](const Event& event) {
            return event.kind == kind::notificationSent && event.node == arrival.fieldText("from") &&
                event.fieldText("group") == arrival.fieldText("group");
        });
        return sent == m_events.data() + m_events.size() ? std::string() : sent->reason;
    }

    std::vector<Event> m_events;
};

} // namespace halab::test::lab
