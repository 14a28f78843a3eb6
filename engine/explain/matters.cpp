#include "explain/matters.h"

#include "explain/log_events.h"

#include <algorithm>
#include <chrono>
#include <set>

namespace halab::explain {

namespace matters_detail {

/// Notifications of different groups count as duplicates only within this time.
constexpr Duration oneMatter = std::chrono::minutes{5};
/// Each notification is compared with at most this many earlier ones.
constexpr std::size_t earlierMax = 50;

/// Returns true if both notifications have an alert with the same `key`. Relies on their alerts being sorted.
template <class Key> bool share(const Message& one, const Message& other, Key key)
{
    return std::ranges::any_of(one.alerts,
        [&](const AlertMark& alert) { return std::ranges::binary_search(other.alerts, key(alert), {}, key); });
}

/// Returns true if the groups have different values for a label, so that no alert can be in both.
bool contradict(const GroupKey& one, const GroupKey& other)
{
    return std::ranges::any_of(one.values, [&](const auto& label) {
        const auto its = other.values.find(label.first);
        return its != other.values.end() && its->second != label.second;
    });
}

} // namespace matters_detail

Matters::Matters(const std::vector<GroupHistory>& histories)
    : m_histories(histories)
{
    std::map<std::string, std::vector<const GroupHistory*>> receivers;
    for (const auto& history : histories) {
        m_leaders.push_back(m_keys.size());
        m_keys.push_back(readGroupKey(history.target.group));
        receivers[history.target.receiver].push_back(&history);
    }
    for (const auto& [receiver, its] : receivers)
        findOriginals(arrivalsOf(its));
}

/// A notification and its duplicates form a round, to which each history contributes at most one notification.
void Matters::findOriginals(const std::vector<Place>& arrivals)
{
    using namespace matters_detail;
    std::vector<std::size_t> rounds(arrivals.size()); // for each notification, the first index of its round
    std::set<std::pair<std::size_t, const GroupHistory*>> given;
    for (std::size_t i = 0; i < arrivals.size(); ++i) {
        const auto& again = arrivals[i];
        rounds[i] = i;
        std::set<const GroupHistory*> seen; // only each history's latest notification counts
        for (auto earlier = i; earlier-- > 0 && i - earlier <= earlierMax && rounds[i] == i;) {
            const auto& before = arrivals[earlier];
            if (before.history == again.history || again.message->cameAt() - before.message->cameAt() > oneMatter)
                break;
            if (!seen.insert(before.history).second)
                continue;
            if (!given.contains({rounds[earlier], again.history}) && repeats(again, before)) {
                rounds[i] = rounds[earlier];
                m_originals.emplace(again.message, before);
                const auto one = leaderOf(indexOf(again.history)), other = leaderOf(indexOf(before.history));
                m_leaders[std::max(one, other)] = std::min(one, other);
            } else if (again.message == &again.history->messages.front() && areNamesakes(again, before)) {
                m_namesakes.emplace(again.message, before);
            }
        }
        given.emplace(rounds[i], again.history);
    }
}

bool Matters::repeats(const Place& again, const Place& before) const
{
    using namespace matters_detail;
    const auto& target = again.history->target;
    const auto& earlier = before.history->target;
    if (again.message->isOver != before.message->isOver)
        return false;
    if (target.integration != earlier.integration)
        return target.group == earlier.group &&
            integrationKind(target.integration) == integrationKind(earlier.integration) && !again.message->to.empty() &&
            again.message->to == before.message->to;
    const auto& now = m_keys[indexOf(again.history)];
    const auto& then = m_keys[indexOf(before.history)];
    if (areNamesakes(again, before) && std::ranges::all_of(differingLabels(then, now), namesItsSender))
        return true;
    // Without fingerprints, alerts with the same name count as identical only if they took different routes.
    const bool isProven = shareAnAlert(*again.message, *before.message);
    return isProven ||
        (now.route != then.route && !contradict(now, then) &&
            share(*again.message, *before.message, [](const AlertMark& alert) -> auto& { return alert; }));
}

bool Matters::areNamesakes(const Place& one, const Place& other) const
{
    return one.history->target.integration == other.history->target.integration &&
        m_keys[indexOf(one.history)].route == m_keys[indexOf(other.history)].route &&
        matters_detail::share(*one.message, *other.message, [](const AlertMark& alert) -> auto& { return alert.name; });
}

std::size_t Matters::indexOf(const GroupHistory* history) const
{
    return static_cast<std::size_t>(history - m_histories.data());
}

std::size_t Matters::leaderOf(std::size_t history) const
{
    while (m_leaders[history] != history)
        history = m_leaders[history];
    return history;
}

std::vector<std::vector<const GroupHistory*>> Matters::all() const
{
    std::vector<std::vector<const GroupHistory*>> out(m_histories.size());
    for (std::size_t i = 0; i < m_histories.size(); ++i)
        out[leaderOf(i)].push_back(&m_histories[i]);
    std::erase_if(out, [](const auto& matter) { return matter.empty(); });
    return out;
}

const Place* Matters::original(const Message& message) const
{
    const auto found = m_originals.find(&message);
    return found == m_originals.end() ? nullptr : &found->second;
}

const Place* Matters::namesake(const GroupHistory& history) const
{
    const auto found = m_namesakes.find(history.messages.data());
    return found == m_namesakes.end() ? nullptr : &found->second;
}

} // namespace halab::explain
