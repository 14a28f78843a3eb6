#include "explain/cluster.h"

#include <algorithm>
#include <iterator>

namespace halab::explain {

Cluster::Cluster(const Record& record)
    : m_links(record.links)
{
    for (const auto& fact : record.facts)
        take(fact, record.members.contains(fact.member) && record.members.at(fact.member).tellsAll);
}

void Cluster::take(const Fact& fact, bool tellsAll)
{
    if (isOfLife(fact.what))
        m_lives[fact.member].push_back(&fact);
    if (fact.what == What::JoinFailed || fact.what == What::LabelRefused)
        m_joinFailures[fact.member].push_back(&fact);
    if (fact.what == What::Slept && fact.took)
        m_silences.push_back({.name = fact.member, .from = fact.at - *fact.took, .until = fact.at});
    if (fact.what == What::PeerSuspected)
        m_silences.push_back({.name = fact.peer, .from = fact.at, .until = fact.at});
    if (fact.what == What::UdpBlocked)
        m_blocks.push_back({.member = fact.member, .peer = fact.peer, .at = fact.at});
    const bool changes = fact.what == What::Started || fact.what == What::PeerSeen || fact.what == What::PeerGone ||
        fact.what == What::MembersCounted || fact.position.has_value();
    if (!changes)
        return;
    auto& states = m_states[fact.member];
    auto next = states.empty() ? State{} : states.back();
    next.since = fact.at;
    if (fact.position)
        next.position = fact.position;
    if (fact.what == What::MembersCounted)
        next.counted = fact.number;
    if (fact.what == What::Started && fact.source.line > 0) {
        next = {.since = fact.at, .own = {}, .isWhole = tellsAll, .names = {}, .counted = 0, .position = {}};
    } else if (fact.what == What::Started) { // in a trace, the peer name is the node name
        next = {.since = fact.at,
            .own = fact.member,
            .isWhole = true,
            .names = {fact.member},
            .counted = 0,
            .position = {}};
    } else if (fact.what == What::PeerSeen) {
        if (next.own.empty() && next.names.empty() && next.isWhole)
            next.own = fact.peer; // a member that starts joins itself first
        next.names.insert(fact.peer);
    } else if (fact.what == What::PeerGone) {
        next.names.erase(fact.peer);
    }
    states.push_back(std::move(next));
}

const Cluster::State* Cluster::state(const std::string& member, Time at) const
{
    const auto found = m_states.find(member);
    if (found == m_states.end())
        return nullptr;
    const auto& states = found->second;
    const auto after =
        std::upper_bound(states.begin(), states.end(), at, [](Time t, const State& state) { return t < state.since; });
    return after == states.begin() ? nullptr : &*std::prev(after);
}

std::optional<int> Cluster::position(const std::string& member, Time at) const
{
    const auto* now = state(member, at);
    if (now == nullptr || now->position)
        return now == nullptr ? std::nullopt : now->position;
    if (now->isWhole && now->own.empty())
        return 0;
    const auto own = now->names.find(now->own);
    return own == now->names.end() ? std::nullopt
                                   : std::optional(static_cast<int>(std::distance(now->names.begin(), own)));
}

std::optional<std::size_t> Cluster::size(const std::string& member, Time at) const
{
    const auto* now = state(member, at);
    if (now == nullptr || (now->own.empty() && !now->isWhole))
        return std::nullopt;
    return std::max<std::size_t>(now->names.size(), 1);
}

Answer Cluster::saw(const std::string& member, const std::string& other, Time at) const
{
    const auto* now = state(member, at);
    const auto* its = state(other, at);
    if (now == nullptr)
        return Answer::Unknown;
    if (now->isWhole && now->own.empty())
        return Answer::No;
    if (its != nullptr && !its->own.empty()) {
        if (now->names.contains(its->own))
            return Answer::Yes;
        if (!now->own.empty())
            return Answer::No;
    }
    if (now->own.empty())
        return now->counted == 0 ? Answer::Unknown : now->counted > 1 ? Answer::Yes : Answer::No;
    return now->names.size() > 1 ? Answer::Yes : Answer::No;
}

bool Cluster::wasUdpBlocked(const std::string& member, const std::string& other, Time after, Time before) const
{
    const auto isCalled = [&](const std::string& name, const std::string& peer, Time at) {
        const auto* its = state(name, at);
        return its == nullptr || its->own.empty() || its->own == peer;
    };
    return std::any_of(m_blocks.begin(), m_blocks.end(), [&](const Block& block) {
        const bool isBetween = (block.member == member && isCalled(other, block.peer, block.at)) ||
            (block.member == other && isCalled(member, block.peer, block.at));
        return isBetween && block.at >= after && block.at <= before;
    });
}

const std::vector<const Fact*>& Cluster::life(const std::string& member) const
{
    static const std::vector<const Fact*> none;
    const auto found = m_lives.find(member);
    return found == m_lives.end() ? none : found->second;
}

const Fact* Cluster::first(What what, const std::string& member, Time after, Time before) const
{
    const auto& facts = life(member);
    for (auto it = std::ranges::upper_bound(facts, after, {}, &Fact::at); it != facts.end() && (*it)->at < before; ++it)
        if ((*it)->what == what)
            return *it;
    return nullptr;
}

bool Cluster::wasStarted(const std::string& member, Time after, Time before) const
{
    return first(What::Started, member, after, before) != nullptr;
}

const Fact* Cluster::lastLoad(const std::string& member, Time at) const
{
    const auto& facts = life(member);
    const auto found = std::find_if(std::make_reverse_iterator(std::ranges::upper_bound(facts, at, {}, &Fact::at)),
        facts.rend(), [](const Fact* fact) { return fact->what == What::Started || fact->what == What::ConfigLoaded; });
    return found == facts.rend() ? nullptr : *found;
}

const Fact* Cluster::joinFailure(const std::string& member, Time at) const
{
    static constexpr Duration around = std::chrono::minutes{1};
    const auto found = m_joinFailures.find(member);
    if (found == m_joinFailures.end())
        return nullptr;
    const auto begin = std::ranges::lower_bound(found->second, at - around, {}, &Fact::at);
    const auto end = std::ranges::upper_bound(found->second, at + around, {}, &Fact::at);
    const auto label = std::ranges::find(begin, end, What::LabelRefused, &Fact::what);
    return label != end ? *label : begin != end ? *std::prev(end) : nullptr;
}

bool Cluster::wasDown(const std::string& member, Time at) const
{
    const auto* loaded = lastLoad(member, at);
    const auto since = loaded == nullptr ? Time::min() : loaded->at;
    return first(What::Stopping, member, since, at) != nullptr || first(What::Killed, member, since, at) != nullptr;
}

const Fact* Cluster::pause(const std::string& member, Time from, Time until) const
{
    const auto* next = first(What::Slept, member, from - Duration{1}, Time::max());
    return next != nullptr && next->at - next->took.value_or(Duration{}) <= until ? next : nullptr;
}

const Link* Cluster::badLink(const std::string& member, const std::string& other, Time from, Time until) const
{
    const Link* out = nullptr;
    for (const auto& link : m_links)
        if (link.from == member && link.to == other && link.at <= until && (link.at <= from || !link.isHealthy))
            out = link.isHealthy ? nullptr : &link;
    return out;
}

std::optional<Time> Cluster::lostSince(const std::string& member, const std::string& other, Time at) const
{
    const auto* now = state(member, at);
    const auto* its = state(other, at);
    if (now == nullptr || its == nullptr || its->own.empty() || now->names.contains(its->own))
        return std::nullopt;
    // Search backwards for the change that removed the peer. A restart clears all peers and does not count.
    const auto& states = m_states.at(member);
    for (const auto* since = now; since != states.data(); --since)
        if (std::prev(since)->names.contains(its->own))
            return wasStarted(member, since->since - Duration{1}, at) ? std::nullopt : std::optional(since->since);
    return std::nullopt;
}

std::ptrdiff_t Cluster::timesMissed(const std::string& member, Time from, Time until) const
{
    const auto* its = state(member, from);
    return std::count_if(m_silences.begin(), m_silences.end(), [&](const Silence& silence) {
        const bool isIt = silence.name == member || (its != nullptr && !its->own.empty() && silence.name == its->own);
        return isIt && silence.until >= from && silence.from <= until;
    });
}

} // namespace halab::explain
