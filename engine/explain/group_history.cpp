#include "explain/group_history.h"

#include "base/json.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace halab::explain {

namespace group_history_detail {

/// The maximum time between a notification and its notification log entry.
constexpr Duration sameMoment = std::chrono::seconds{1};

/// Distributes the events over one history per group and integration. A flush belongs to all integrations of its group.
std::vector<GroupHistory> sortFacts(const Record& record)
{
    std::map<Target, GroupHistory> histories;
    std::map<std::string, std::vector<const Fact*>> shared; // by group: flushes, and events without a receiver
    std::map<std::string, std::vector<const Fact*>> doubts; // by group
    for (const auto& fact : record.facts) {
        for (const auto& group : fact.perhaps)
            doubts[group].push_back(&fact);
        if (fact.target.group.empty())
            continue;
        if (fact.target.receiver.empty() || fact.what == What::Flushed)
            shared[fact.target.group].push_back(&fact);
        else
            histories[fact.target].facts.push_back(&fact);
    }
    for (const auto& [group, facts] : shared) {
        const auto first = histories.lower_bound({.group = group, .receiver = {}, .integration = {}});
        if (first == histories.end() || first->first.group != group)
            histories[{.group = group, .receiver = {}, .integration = {}}];
    }
    std::vector<GroupHistory> out;
    for (auto& [target, history] : histories) {
        history.target = target;
        const auto& more = shared[target.group];
        history.facts.insert(history.facts.end(), more.begin(), more.end());
        // Events are stored in one sorted vector, so pointer order is time order.
        std::sort(history.facts.begin(), history.facts.end(), std::less<>());
        for (const Fact* doubt : doubts[target.group]) {
            if (target.receiver.empty() ||
                (doubt->target.receiver == target.receiver && doubt->target.integration == target.integration))
                history.doubts.push_back(doubt);
        }
        out.push_back(std::move(history));
    }
    return out;
}

/// A member's latest flush and the peer wait that followed it.
struct Turn {
    const Fact* flush = nullptr;
    std::optional<Duration> waited;
};

/// Keyed by time, for matching notification log entries.
using Messages = std::multimap<Time, Message>;

/// Returns std::nullopt if there are no alerts or they lack fingerprints, because their state is then unknown.
std::optional<bool> areAllResolved(const std::vector<AlertMark>& alerts)
{
    if (alerts.empty() || alerts.front().id.empty())
        return std::nullopt;
    return std::ranges::none_of(alerts, &AlertMark::isFiring);
}

void takeSent(const Fact& sent, const Turn& turn, Messages& messages)
{
    const bool isUnconfirmed = sent.what == What::Unconfirmed;
    const bool namesItsAlerts = sent.source.event != 0 || turn.flush == nullptr;
    Message message{.member = sent.member,
        .at = isUnconfirmed ? *sent.arrived : sent.at,
        .arrived = sent.arrived,
        .flushed = turn.flush == nullptr ? std::nullopt : std::optional(turn.flush->at),
        .looked = sent.began,
        .waited = turn.waited,
        .answered = sent.number <= 1 ? sent.took : std::nullopt,
        .attempts = std::max(sent.number, 1),
        .isOpen = sent.isOpen(),
        .alerts = namesItsAlerts ? sent.alerts : turn.flush->alerts,
        .to = sent.peer,
        .source = sent.source,
        .flush = turn.flush,
        .sent = &sent};
    std::sort(message.alerts.begin(), message.alerts.end());
    message.isOver = sent.isOver ? sent.isOver : areAllResolved(message.alerts);
    if (isUnconfirmed)
        message.failure = sent.text;
    else
        message.reason = sent.text;
    const auto at = message.at;
    messages.emplace(at, std::move(message));
}

/// Attaches a notification log entry to the nearest matching notification, or adds a notification if the sender's log
/// is missing. An entry can appear in several logs and is identified by its timestamp.
void takeEntry(const Fact& fact, Messages& messages)
{
    const auto& entry = *fact.entry;
    const auto isOwn = [&](const Message& message) {
        return (fact.what != What::EntryCame || message.member != fact.member) && // own entries are not gossiped back
            (entry.writer.empty() || message.member.empty() || entry.writer == message.member);
    };
    Message* nearest = nullptr;
    const auto end = messages.upper_bound(entry.at + sameMoment);
    for (auto it = messages.lower_bound(entry.at - sameMoment); it != end; ++it) {
        auto& message = it->second;
        if (message.entry && message.entry->at == entry.at)
            return;
        const bool isNearer =
            nearest == nullptr || std::chrono::abs(message.at - entry.at) < std::chrono::abs(nearest->at - entry.at);
        if (!message.entry && !message.failure && isNearer && isOwn(message))
            nearest = &message;
    }
    if (nearest != nullptr)
        nearest->entry = entry;
    else if (fact.source.event == 0) // a trace already has every notification
        messages.emplace(
            entry.at, Message{.member = entry.writer, .at = entry.at, .entry = entry, .source = fact.source});
}

/// Derives repeat_interval from an entry's lifetime, which is twice the interval, capped at the retention (120 hours by
/// default).
std::optional<Duration> repeatInterval(const std::vector<Message>& messages)
{
    for (const auto& message : messages)
        if (message.entry && !isZero(message.entry->expires) && message.entry->expires > message.entry->at)
            return (message.entry->expires - message.entry->at) / 2;
    return std::nullopt;
}

std::vector<Message> messagesOf(const GroupHistory& history)
{
    Messages messages;
    std::map<std::string, Turn> turns; // by member
    for (const auto* fact : history.facts) {
        if (fact->what == What::Flushed)
            turns[fact->member] = {.flush = fact, .waited = {}};
        else if (fact->what == What::Waited)
            turns[fact->member].waited = fact->took;
        else if (fact->what == What::Sent || fact->what == What::Unconfirmed)
            takeSent(*fact, turns[fact->member], messages);
    }
    for (const auto* fact : history.facts)
        if (fact->entry && !isZero(fact->entry->at))
            takeEntry(*fact, messages);
    std::vector<Message> out;
    out.reserve(messages.size());
    for (auto& [at, message] : messages)
        out.push_back(std::move(message));
    std::stable_sort(
        out.begin(), out.end(), [](const Message& a, const Message& b) { return a.cameAt() < b.cameAt(); });
    return out;
}

} // namespace group_history_detail

std::vector<GroupHistory> groupHistories(const Record& record)
{
    using namespace group_history_detail;
    auto out = sortFacts(record);
    for (auto& history : out) {
        history.messages = messagesOf(history);
        history.repeatInterval = repeatInterval(history.messages);
    }
    return out;
}

bool shareAnAlert(const Message& one, const Message& other)
{
    return std::ranges::any_of(one.alerts,
        [&](const AlertMark& alert) { return !alert.id.empty() && std::ranges::binary_search(other.alerts, alert); });
}

std::vector<Place> arrivalsOf(const std::vector<const GroupHistory*>& histories)
{
    std::vector<Place> out;
    for (const auto* history : histories)
        for (const auto& message : history->messages)
            out.push_back({.history = history, .message = &message});
    std::ranges::stable_sort(out, {}, [](const Place& place) { return place.message->cameAt(); });
    return out;
}

std::vector<std::string> differingLabels(const GroupKey& one, const GroupKey& other)
{
    std::vector<std::string> out;
    for (const auto& [name, value] : one.values)
        if (const auto its = other.values.find(name); its == other.values.end() || its->second != value)
            out.push_back(name);
    for (const auto& [name, value] : other.values)
        if (!one.values.contains(name))
            out.push_back(name);
    return out;
}

bool namesItsSender(const std::string& label)
{
    return label.find("replica") != std::string::npos || label.find("prometheus") != std::string::npos ||
        label == "monitor";
}

std::string routeOfGroup(const std::string& key)
{
    std::size_t split = std::string::npos;
    bool isQuoted = false;
    for (std::size_t i = 0; i < key.size(); ++i) {
        if (key[i] == '\\' && isQuoted)
            ++i;
        else if (key[i] == '"')
            isQuoted = !isQuoted;
        else if (key[i] == ':' && !isQuoted && key.compare(i + 1, 1, "{") == 0)
            split = i;
    }
    return key.substr(0, split);
}

GroupKey readGroupKey(const std::string& key)
{
    GroupKey out;
    out.route = routeOfGroup(key);
    out.labels = key.substr(std::min(out.route.size() + 1, key.size()));
    // name="value", name="value"
    for (std::size_t at = 1; at < out.labels.size();) {
        const auto equals = out.labels.find('=', at);
        if (equals == std::string::npos || out.labels.compare(equals + 1, 1, "\"") != 0)
            break;
        auto end = equals + 2;
        while (end < out.labels.size() && out.labels[end] != '"')
            end += out.labels[end] == '\\' ? 2 : 1;
        const auto quoted = out.labels.substr(equals + 1, end - equals);
        const auto value = json::parse(quoted);
        out.values[out.labels.substr(at, equals - at)] = value ? value->text(quoted) : quoted;
        at = out.labels.find_first_not_of(", ", end + 1);
    }
    return out;
}

} // namespace halab::explain
