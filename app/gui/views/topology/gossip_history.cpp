#include "gui/views/topology/gossip_history.h"

#include "base/rfc3339.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>

namespace halab::app {

namespace gossip_history_detail {

template <class Item> void keep(std::deque<Item>& items, Item item)
{
    items.push_back(std::move(item));
    if (items.size() > GossipHistory::changesMax)
        items.pop_front();
}

/// Returns the last item at or before `moment`, or nullptr if there is none.
template <class Item> const Item* lastUntil(const std::deque<Item>& items, Time moment)
{
    const auto after = std::ranges::upper_bound(items, moment, {}, &Item::at);
    return after == items.begin() ? nullptr : &*std::prev(after);
}

Time timeIn(const Event& event, std::string_view field, Time otherwise)
{
    const auto parsed = parseRfc3339(event.fieldText(field));
    return parsed ? parsed->instant : otherwise;
}

/// Returns the matchers as a title, or just the alert name if that is the only matcher.
std::string silenceTitle(std::string_view matchers)
{
    constexpr std::size_t titleMax = 200;
    constexpr std::string_view byName = "alertname=\"";
    if (matchers.starts_with('{') && matchers.ends_with('}'))
        matchers = matchers.substr(1, matchers.size() - 2);
    if (matchers.starts_with(byName) && matchers.find('"', byName.size()) == matchers.size() - 1)
        matchers = matchers.substr(byName.size(), matchers.size() - byName.size() - 1);
    return std::string(matchers.substr(0, titleMax));
}

StoredRecord shownAt(StoredRecord record, Time moment)
{
    record.isNew = moment - record.at < newsLasts;
    return record;
}

} // namespace gossip_history_detail

void GossipHistory::add(const Event& event)
{
    using gossip_history_detail::keep;
    const auto& what = event.kind;
    if (what == kind::gossipSend) {
        addSent(event);
    } else if (what == kind::nflogLogged || what == kind::nflogMerged || what == kind::notificationSent) {
        addEntry(event); // a real Alertmanager doesn't report the log write, only the send
    } else if (what.starts_with("silence.")) {
        addSilence(event);
    } else if (what == kind::notificationReceived) {
        if (m_titles.size() >= changesMax)
            m_titles.clear();
        m_titles[event.fieldText("group")] = alertTitle(event);
    } else if (what == kind::nodeStarted) {
        auto& member = m_members[event.node];
        keep(member.starts, {.at = event.at, .wasEmpty = !member.hasEntries});
    } else if (what == kind::nodeWiped) {
        m_members[event.node].hasEntries = false;
    } else if (what == kind::linkChanged) {
        keep(m_links[{event.fieldText("from"), event.fieldText("to")}],
            {.at = event.at, .state = event.fieldBool("cut") ? LinkChange::State::Cut : LinkChange::State::Open});
    }
}

void GossipHistory::addEntry(const Event& event)
{
    const auto group = event.fieldText("group");
    const auto title = m_titles.find(group);
    const bool isResolved = event.fieldInteger("firing", 1) == 0 || event.fieldText("status") == "resolved";
    auto& member = m_members[event.node];
    member.hasEntries = true;
    gossip_history_detail::keep(member.log,
        {.at = event.at,
            .key = group + '\n' + event.fieldText("receiver") + '\n' + event.fieldText("integration"),
            .record = {.title = title == m_titles.end() ? alertTitle(event) : title->second,
                .state = isResolved ? StoredRecord::State::Resolved : StoredRecord::State::Active,
                .isOwn = event.kind != kind::nflogMerged,
                .peer = event.fieldText("from"),
                .at = event.at}});
}

void GossipHistory::addSilence(const Event& event)
{
    using namespace gossip_history_detail;
    const bool isExpired = event.kind == kind::silenceExpired || event.fieldText("state") == "expired";
    keep(m_members[event.node].silences,
        {.at = event.at,
            .key = event.fieldText("id"),
            .record = {.title = silenceTitle(event.fieldText("matchers")),
                .isOwn = event.kind != kind::silenceMerged,
                .peer = event.fieldText("from"),
                .at = event.at},
            .starts = event.fieldText("state") == "pending" ? timeIn(event, "starts", zeroTime) : zeroTime,
            .ends = isExpired ? event.at : timeIn(event, "ends", Time::max())});
}

/// Records UDP gossip that a cut link drops. TCP traffic is delayed rather than lost.
void GossipHistory::addSent(const Event& event)
{
    using State = LinkChange::State;
    const auto message = event.fieldText("message");
    if ((message != "nflog" && message != "silence") || event.fieldText("transport") != "udp")
        return;
    const auto link = m_links.find({event.node, event.fieldText("to")});
    const auto state = message == "nflog" ? State::EntryLost : State::SilenceLost;
    if (link != m_links.end() && link->second.back().state != State::Open && link->second.back().state != state)
        gossip_history_detail::keep(link->second, {.at = event.at, .state = state});
}

GossipHistory::Start GossipHistory::lastStart(const Member& member, Time moment)
{
    const auto* start = gossip_history_detail::lastUntil(member.starts, moment);
    return start ? *start : Start{};
}

std::vector<const GossipHistory::Change*> GossipHistory::held(
    const Member& member, const std::deque<Change>& changes, Time moment)
{
    const Time since = lastStart(member, moment).at;
    std::vector<const Change*> out;
    std::set<std::string_view> keys;
    for (auto change = std::make_reverse_iterator(std::ranges::upper_bound(changes, moment, {}, &Change::at));
         change != changes.rend() && change->at >= since; ++change)
        if (keys.insert(change->key).second)
            out.push_back(&*change);
    return out;
}

StoredRecords GossipHistory::log(const std::string& node, Time moment) const
{
    const auto member = m_members.find(node);
    if (member == m_members.end())
        return {};
    const auto entries = held(member->second, member->second.log, moment);
    StoredRecords out{.isWhole = lastStart(member->second, moment).wasEmpty};
    if (!entries.empty()) {
        out.newest = gossip_history_detail::shownAt(entries.front()->record, moment);
        out.more = int(entries.size()) - 1;
    }
    return out;
}

StoredRecords GossipHistory::silences(const lab::NodeView& node, Time moment) const
{
    const bool answers = node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
    const auto member = m_members.find(node.name);
    const auto all = member == m_members.end() ? std::vector<const Change*>()
                                               : held(member->second, member->second.silences, moment);
    if (all.empty())
        return {.more = std::max(node.silencesActive, 0), .isWhole = answers && node.silencesActive >= 0};
    const auto isActive = [&](const Change* silence) { return silence->starts <= moment && moment < silence->ends; };
    const auto active = std::ranges::find_if(all, isActive);
    const Change& shown = active == all.end() ? *all.front() : **active;
    auto record = gossip_history_detail::shownAt(shown.record, moment);
    if (active == all.end())
        record.state = moment < shown.ends ? StoredRecord::State::Pending : StoredRecord::State::Expired;
    auto count = int(std::ranges::count_if(all, isActive));
    if (moment - all.front()->at >= newsLasts) // before that, the node's own count may be stale
        count = std::max(count, node.silencesActive);
    return {.newest = record, .more = active == all.end() ? count : count - 1, .isWhole = answers};
}

std::vector<LostGossip> GossipHistory::lost(Time moment) const
{
    using State = LinkChange::State;
    std::vector<LostGossip> out;
    for (const auto& [ends, changes] : m_links) {
        const auto* last = gossip_history_detail::lastUntil(changes, moment);
        if (last && (last->state == State::EntryLost || last->state == State::SilenceLost))
            out.push_back({.from = ends.first, .to = ends.second, .isSilence = last->state == State::SilenceLost});
    }
    return out;
}

} // namespace halab::app
