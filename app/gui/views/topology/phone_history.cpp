#include "gui/views/topology/phone_history.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace halab::app {

void PhoneHistory::add(const Event& event)
{
    const auto judged = m_judge.take(event);
    const bool isFull = m_entries.size() >= explain::NotificationJudge::receiversMax;
    if (!judged || (isFull && !m_entries.contains(judged->receiver)))
        return;
    auto& entries = m_entries[judged->receiver];
    if (event.kind == kind::notificationSent) { // refines the classification of an earlier notification
        const auto known = std::ranges::lower_bound(entries, judged->number, {}, &Entry::received);
        if (known != entries.end() && known->call.at == judged->at)
            known->call.kind = judged->kind;
        return;
    }
    entries.push_back({.call = {.kind = judged->kind,
                           .saysResolved = judged->saysResolved,
                           .title = alertTitle(event),
                           .sender = judged->sender,
                           .at = judged->at},
        .received = std::max(judged->number, entries.empty() ? 0 : entries.back().received)});
    if (entries.size() > callsMax)
        entries.pop_front();
}

Time PhoneHistory::silentSince(const Entries& entries, const Entries::const_iterator& end, Time moment)
{
    constexpr std::size_t beatsSeen = 6, beatsLeast = 3;
    std::vector<Time> beats; // newest first
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend() && beats.size() < beatsSeen; ++entry)
        if (const auto& call = entry->call;
            !call.saysResolved && call.kind != PhoneCall::Kind::Failed && !explain::isUnwanted(call.kind))
            beats.push_back(entry->call.at);
    if (beats.size() < beatsLeast)
        return zeroTime;
    std::vector<Duration> intervals;
    for (std::size_t i = 1; i < beats.size(); ++i)
        intervals.push_back(beats[i - 1] - beats[i]);
    std::ranges::sort(intervals);
    return moment - beats.front() > 2 * intervals[intervals.size() / 2] ? beats.front() : zeroTime;
}

Phone PhoneHistory::at(const std::string& receiver, Time moment, bool expectsHeartbeat) const
{
    using Kind = PhoneCall::Kind;
    const auto known = m_entries.find(receiver);
    if (known == m_entries.end())
        return {};
    const auto& entries = known->second;
    const auto end = std::ranges::upper_bound(entries, moment, {}, [](const Entry& entry) { return entry.call.at; });
    Phone out{.received = end == entries.begin() ? 0 : std::prev(end)->received};
    std::size_t failuresFrom = 0; // index from which the list holds only consecutive failures
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend(); ++entry) {
        const auto& call = entry->call;
        const auto same = std::find_if(out.calls.begin() + std::ptrdiff_t(failuresFrom), out.calls.end(),
            [&](const PhoneCall& other) { return other.sender == call.sender && other.title == call.title; });
        if (call.kind == Kind::Failed && same != out.calls.end()) {
            ++same->attempts;
            continue;
        }
        if (out.calls.size() == callsShown)
            break;
        out.calls.push_back(call);
        if (call.kind != Kind::Failed) {
            failuresFrom = out.calls.size();
            out.isRinging = out.isRinging || moment - call.at < newsLasts;
        }
    }
    if (expectsHeartbeat)
        out.silentSince = silentSince(entries, end, moment);
    return out;
}

} // namespace halab::app
