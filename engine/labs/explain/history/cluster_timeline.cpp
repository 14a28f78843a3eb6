#include "explain/history/cluster_timeline.h"

#include <algorithm>
#include <iterator>

namespace halab::explain {

ClusterTimeline::ClusterTimeline(const ClusterHistory& clusterHistory)
    : m_links(clusterHistory.links)
{
    for (const auto& event : clusterHistory.events)
        addEvent(event,
            clusterHistory.members.contains(event.member) && clusterHistory.members.at(event.member).hasDebugLog);
}

void ClusterTimeline::addEvent(const HistoryEvent& event, bool hasDebugLog)
{
    if (isLifecycleEvent(event.kind))
        m_lifecycleEvents[event.member].push_back(&event);
    if (event.kind == HistoryEventKind::JoinFailed || event.kind == HistoryEventKind::ClusterLabelRejected)
        m_joinFailures[event.member].push_back(&event);
    if (event.kind == HistoryEventKind::Paused && event.duration)
        m_unresponsivePeriods.push_back({.name = event.member, .from = event.at - *event.duration, .until = event.at});
    if (event.kind == HistoryEventKind::PeerSuspected)
        m_unresponsivePeriods.push_back({.name = event.peer, .from = event.at, .until = event.at});
    if (event.kind == HistoryEventKind::UdpBlocked)
        m_udpBlocks.push_back({.member = event.member, .peer = event.peer, .at = event.at});
    const bool changesMembership = event.kind == HistoryEventKind::Started ||
        event.kind == HistoryEventKind::PeerJoined || event.kind == HistoryEventKind::PeerLeft ||
        event.kind == HistoryEventKind::MembersCounted || event.position.has_value();
    if (!changesMembership)
        return;
    auto& states = m_memberships[event.member];
    auto next = states.empty() ? Membership{} : states.back();
    next.since = event.at;
    if (event.position)
        next.position = event.position;
    if (event.kind == HistoryEventKind::MembersCounted)
        next.loggedMemberCount = event.number;
    if (event.kind == HistoryEventKind::Started && event.source.line > 0) {
        next = {.since = event.at, .isComplete = hasDebugLog};
    } else if (event.kind == HistoryEventKind::Started) { // in a trace, the peer name is the node name
        next = {.since = event.at, .ownName = event.member, .isComplete = true, .peerNames = {event.member}};
    } else if (event.kind == HistoryEventKind::PeerJoined) {
        if (next.ownName.empty() && next.peerNames.empty() && next.isComplete)
            next.ownName = event.peer; // a member that starts joins itself first
        next.peerNames.insert(event.peer);
    } else if (event.kind == HistoryEventKind::PeerLeft) {
        next.peerNames.erase(event.peer);
    }
    states.push_back(std::move(next));
}

const ClusterTimeline::Membership* ClusterTimeline::membershipAt(const std::string& member, Time at) const
{
    const auto found = m_memberships.find(member);
    if (found == m_memberships.end())
        return nullptr;
    const auto& states = found->second;
    const auto after = std::ranges::upper_bound(states, at, {}, &Membership::since);
    return after == states.begin() ? nullptr : &*std::prev(after);
}

std::optional<int> ClusterTimeline::position(const std::string& member, Time at) const
{
    const auto* current = membershipAt(member, at);
    if (current == nullptr || current->position)
        return current == nullptr ? std::nullopt : current->position;
    if (current->isComplete && current->ownName.empty())
        return 0;
    const auto ownEntry = current->peerNames.find(current->ownName);
    return ownEntry == current->peerNames.end()
        ? std::nullopt
        : std::optional(static_cast<int>(std::distance(current->peerNames.begin(), ownEntry)));
}

std::optional<std::size_t> ClusterTimeline::size(const std::string& member, Time at) const
{
    const auto* current = membershipAt(member, at);
    if (current == nullptr || (current->ownName.empty() && !current->isComplete))
        return std::nullopt;
    return std::max<std::size_t>(current->peerNames.size(), 1);
}

Certainty ClusterTimeline::sawPeer(const std::string& member, const std::string& other, Time at) const
{
    const auto* current = membershipAt(member, at);
    const auto* peerState = membershipAt(other, at);
    if (current == nullptr)
        return Certainty::Unknown;
    if (current->isComplete && current->ownName.empty())
        return Certainty::No;
    if (peerState != nullptr && !peerState->ownName.empty()) {
        if (current->peerNames.contains(peerState->ownName))
            return Certainty::Yes;
        if (!current->ownName.empty())
            return Certainty::No;
    }
    if (current->ownName.empty())
        return current->loggedMemberCount == 0 ? Certainty::Unknown
            : current->loggedMemberCount > 1   ? Certainty::Yes
                                               : Certainty::No;
    return current->peerNames.size() > 1 ? Certainty::Yes : Certainty::No;
}

bool ClusterTimeline::wasUdpBlocked(const std::string& member, const std::string& other, Time after, Time before) const
{
    const auto mayHavePeerName = [&](const std::string& name, const std::string& peer, Time at) {
        const auto* peerState = membershipAt(name, at);
        return peerState == nullptr || peerState->ownName.empty() || peerState->ownName == peer;
    };
    return std::ranges::any_of(m_udpBlocks, [&](const UdpBlock& block) {
        const bool isBetween = (block.member == member && mayHavePeerName(other, block.peer, block.at)) ||
            (block.member == other && mayHavePeerName(member, block.peer, block.at));
        return isBetween && block.at >= after && block.at <= before;
    });
}

const std::vector<const HistoryEvent*>& ClusterTimeline::lifecycleEvents(const std::string& member) const
{
    static const std::vector<const HistoryEvent*> noEvents;
    const auto found = m_lifecycleEvents.find(member);
    return found == m_lifecycleEvents.end() ? noEvents : found->second;
}

const HistoryEvent* ClusterTimeline::firstLifecycleEvent(
    HistoryEventKind kind, const std::string& member, Time after, Time before) const
{
    const auto& events = lifecycleEvents(member);
    for (auto it = std::ranges::upper_bound(events, after, {}, &HistoryEvent::at);
         it != events.end() && (*it)->at < before; ++it)
        if ((*it)->kind == kind)
            return *it;
    return nullptr;
}

bool ClusterTimeline::wasStarted(const std::string& member, Time after, Time before) const
{
    return firstLifecycleEvent(HistoryEventKind::Started, member, after, before) != nullptr;
}

const HistoryEvent* ClusterTimeline::lastStartOrReload(const std::string& member, Time at) const
{
    const auto& events = lifecycleEvents(member);
    const auto found =
        std::find_if(std::make_reverse_iterator(std::ranges::upper_bound(events, at, {}, &HistoryEvent::at)),
            events.rend(), [](const HistoryEvent* event) {
                return event->kind == HistoryEventKind::Started || event->kind == HistoryEventKind::ConfigLoaded;
            });
    return found == events.rend() ? nullptr : *found;
}

const HistoryEvent* ClusterTimeline::findJoinFailure(const std::string& member, Time at) const
{
    static constexpr Duration window = std::chrono::minutes{1};
    const auto found = m_joinFailures.find(member);
    if (found == m_joinFailures.end())
        return nullptr;
    const auto begin = std::ranges::lower_bound(found->second, at - window, {}, &HistoryEvent::at);
    const auto end = std::ranges::upper_bound(found->second, at + window, {}, &HistoryEvent::at);
    const auto label = std::ranges::find(begin, end, HistoryEventKind::ClusterLabelRejected, &HistoryEvent::kind);
    return label != end ? *label : begin != end ? *std::prev(end) : nullptr;
}

bool ClusterTimeline::wasDown(const std::string& member, Time at) const
{
    const auto* loaded = lastStartOrReload(member, at);
    const auto since = loaded == nullptr ? Time::min() : loaded->at;
    return firstLifecycleEvent(HistoryEventKind::Stopping, member, since, at) != nullptr ||
        firstLifecycleEvent(HistoryEventKind::Killed, member, since, at) != nullptr;
}

const HistoryEvent* ClusterTimeline::findPause(const std::string& member, Time from, Time until) const
{
    const auto* next = firstLifecycleEvent(HistoryEventKind::Paused, member, from - Duration{1}, Time::max());
    return next != nullptr && next->at - next->duration.value_or(Duration{}) <= until ? next : nullptr;
}

const LinkStateChange* ClusterTimeline::findFaultyLink(
    const std::string& member, const std::string& other, Time from, Time until) const
{
    const LinkStateChange* out = nullptr;
    for (const auto& link : m_links)
        if (link.from == member && link.to == other && link.at <= until && (link.at <= from || !link.isHealthy))
            out = link.isHealthy ? nullptr : &link;
    return out;
}

std::optional<Time> ClusterTimeline::lostSince(const std::string& member, const std::string& other, Time at) const
{
    const auto* current = membershipAt(member, at);
    const auto* peerState = membershipAt(other, at);
    if (current == nullptr || peerState == nullptr || peerState->ownName.empty() ||
        current->peerNames.contains(peerState->ownName))
        return std::nullopt;
    // Search backwards for the change that removed the peer. A restart clears all peers and does not count.
    const auto& states = m_memberships.at(member);
    for (const auto* since = current; since != states.data(); --since)
        if (std::prev(since)->peerNames.contains(peerState->ownName))
            return wasStarted(member, since->since - Duration{1}, at) ? std::nullopt : std::optional(since->since);
    return std::nullopt;
}

std::ptrdiff_t ClusterTimeline::countUnresponsive(const std::string& member, Time from, Time until) const
{
    const auto* peerState = membershipAt(member, from);
    return std::ranges::count_if(m_unresponsivePeriods, [&](const UnresponsivePeriod& period) {
        const bool isAboutMember = period.name == member ||
            (peerState != nullptr && !peerState->ownName.empty() && period.name == peerState->ownName);
        return isAboutMember && period.until >= from && period.from <= until;
    });
}

bool ClusterTimeline::mayBeUnidentifiedSuspect(const std::string& member, Time from, Time until) const
{
    const auto* state = membershipAt(member, from);
    const auto overlaps = [&](const UnresponsivePeriod& period) {
        return period.until >= from && period.from <= until;
    };
    return (state == nullptr || state->ownName.empty()) && std::ranges::any_of(m_unresponsivePeriods, overlaps);
}

} // namespace halab::explain
