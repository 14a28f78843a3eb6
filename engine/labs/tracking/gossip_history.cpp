#include "tracking/gossip_history.h"

#include "alertmanager/config/matcher_parser.h"
#include "host/vocabulary.h"
#include "tracking/alert_title.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>
#include <string_view>

namespace halab::tracking {

namespace {

template <class Item> void appendChange(std::deque<Item>& items, Item item)
{
    items.push_back(std::move(item));
    if (items.size() > GossipHistory::changesMax)
        items.pop_front();
}

/// Returns the last item at or before `moment`, or nullptr if there is none.
template <class Item> const Item* lastAtOrBefore(const std::deque<Item>& items, Time moment)
{
    const auto after = std::ranges::upper_bound(items, moment, {}, &Item::at);
    return after == items.begin() ? nullptr : &*std::prev(after);
}

/// Returns a silence's title: its matchers without braces, cut to 200 bytes. If the only matcher is alertname="X",
/// returns just X.
std::string silenceTitle(std::string_view matchers)
{
    constexpr std::size_t titleMax = 200;
    constexpr std::string_view alertNamePrefix = "alertname=\"";
    if (matchers.starts_with('{') && matchers.ends_with('}'))
        matchers = matchers.substr(1, matchers.size() - 2);
    if (matchers.starts_with(alertNamePrefix) && matchers.find('"', alertNamePrefix.size()) == matchers.size() - 1)
        matchers = matchers.substr(alertNamePrefix.size(), matchers.size() - alertNamePrefix.size() - 1);
    return std::string(matchers.substr(0, titleMax));
}

std::optional<GossipSpread::UpdateKind> updateKindOf(const Event& event)
{
    using enum GossipSpread::UpdateKind;
    if (event.kind == kind::nflogLogged)
        return LogEntry;
    if (event.kind == kind::silenceCreated || event.kind == kind::silenceUpdated)
        return event.kind == kind::silenceCreated ? Silence : ChangedSilence;
    // A silence that runs out needs no gossip.
    return event.kind == kind::silenceExpired && field::isByApi(event) ? std::optional(ExpiredSilence) : std::nullopt;
}

StoredRecord withNewFlagAt(StoredRecord record, Time moment)
{
    record.isNew = moment - record.at < recentHighlightDuration;
    return record;
}

} // namespace

void GossipHistory::add(const Event& event)
{
    const auto& eventKind = event.kind;
    if (eventKind == kind::gossipSend) {
        addGossipSend(event);
    } else if (eventKind == kind::nflogLogged || eventKind == kind::nflogMerged ||
        eventKind == kind::notificationSent) {
        addLogEntry(event); // a real Alertmanager doesn't report the log write, only the send
    } else if (eventKind == kind::groupCreated || eventKind == kind::groupFlush) {
        addGroup(event); // a real Alertmanager reports only the flush
    } else if (eventKind == kind::configReloaded && event.fieldBool("ok")) {
        appendChange(m_members[event.node].groups, {.at = event.at, .key = {}});
    } else if (eventKind.starts_with("silence.")) {
        addSilence(event);
    } else if (eventKind == kind::notificationReceived) {
        if (m_titleByGroup.size() >= changesMax)
            m_titleByGroup.clear();
        m_titleByGroup[field::group(event)] = alertTitle(event);
    } else if (eventKind == kind::nodeStarted) {
        auto& member = m_members[event.node];
        appendChange(member.starts, {.at = event.at, .hadEmptyLog = !member.hasEntries});
        appendChange(member.groups, {.at = event.at, .key = {}});
    } else if (eventKind == kind::nodeWiped) {
        m_members[event.node].hasEntries = false;
    } else if (eventKind == kind::linkChanged) {
        appendChange(m_links[{field::from(event), field::to(event)}],
            {.at = event.at, .state = event.fieldBool("cut") ? LinkChange::State::Cut : LinkChange::State::Open});
    }
}

void GossipHistory::addLogEntry(const Event& event)
{
    const auto group = field::group(event);
    const auto title = m_titleByGroup.find(group);
    const bool isResolved = field::firing.valueOr(event, 1) == 0 || field::isResolved(event);
    auto& member = m_members[event.node];
    member.hasEntries = true;
    appendChange(member.log,
        {.at = event.at,
            .key = group + '\n' + field::receiver(event) + '\n' + field::integration(event),
            .record = {.title = title == m_titleByGroup.end() ? alertTitle(event) : title->second,
                .state = isResolved ? StoredRecord::State::Resolved : StoredRecord::State::Active,
                .isLocal = event.kind != kind::nflogMerged,
                .peer = field::from(event),
                .at = event.at,
                .groupKey = formatGroupLabels(group)},
            .event = event.id,
            .update = updateKindOf(event),
            .description = formatGroupLabels(group) + " → " + field::receiver(event)});
}

void GossipHistory::addGroup(const Event& event)
{
    auto& member = m_members[event.node];
    if (auto key = formatGroupLabels(field::group(event)); !usesGroupKey(member, key, event.at))
        appendChange(member.groups, {.at = event.at, .key = std::move(key)});
}

bool GossipHistory::usesGroupKey(const MemberHistory& member, const std::string& key, Time moment)
{
    for (const auto& group : std::views::reverse(member.groups))
        if (group.at <= moment && (group.key.empty() || group.key == key))
            return !group.key.empty();
    return false;
}

void GossipHistory::addSilence(const Event& event)
{
    const bool isExpired = event.kind == kind::silenceExpired || field::isExpired(event);
    appendChange(m_members[event.node].silences,
        {.at = event.at,
            .key = field::id(event),
            .record = {.title = silenceTitle(field::matchers(event)),
                .isLocal = event.kind != kind::silenceMerged,
                .peer = field::from(event),
                .at = event.at},
            .starts = field::isPending(event) ? field::starts(event).value_or(zeroTime) : zeroTime,
            .ends = isExpired ? event.at : field::ends(event).value_or(Time::max()),
            .matchers = alertmanager::parseMatchers(field::matchers(event)).value_or(std::vector<model::Matcher>()),
            .cause = event.cause,
            .event = event.id,
            .update = updateKindOf(event),
            .description = field::matchers(event)});
}

/// Records UDP gossip that a cut link drops. TCP traffic is delayed rather than lost.
void GossipHistory::addGossipSend(const Event& event)
{
    using State = LinkChange::State;
    const auto message = event.fieldText("message");
    if ((message != "nflog" && message != "silence") || event.fieldText("transport") != "udp")
        return;
    const auto link = m_links.find({event.node, field::to(event)});
    const auto state = message == "nflog" ? State::EntryLost : State::SilenceLost;
    // An entry that goes back to the peer from which it came is not missed there.
    if (const auto& log = m_members[event.node].log;
        state == State::EntryLost && !log.empty() && log.back().record.peer == field::to(event))
        return;
    if (link != m_links.end() && link->second.back().state != State::Open && link->second.back().state != state)
        appendChange(link->second, {.at = event.at, .state = state});
}

GossipHistory::NodeStart GossipHistory::lastStart(const MemberHistory& member, Time moment)
{
    const auto* start = lastAtOrBefore(member.starts, moment);
    return start ? *start : NodeStart{};
}

std::vector<const GossipHistory::RecordChange*> GossipHistory::latestChanges(
    const MemberHistory& member, const std::deque<RecordChange>& changes, Time moment)
{
    const Time since = lastStart(member, moment).at;
    std::vector<const RecordChange*> out;
    std::set<std::string_view> keys;
    for (auto change = std::make_reverse_iterator(std::ranges::upper_bound(changes, moment, {}, &RecordChange::at));
         change != changes.rend() && change->at >= since; ++change)
        if (keys.insert(change->key).second)
            out.push_back(&*change);
    return out;
}

StoredRecords GossipHistory::notificationLog(const std::string& node, Time moment) const
{
    const auto member = m_members.find(node);
    if (member == m_members.end())
        return {};
    const auto entries = latestChanges(member->second, member->second.log, moment);
    StoredRecords out{.isComplete = lastStart(member->second, moment).hadEmptyLog};
    if (!entries.empty()) {
        out.newest = withNewFlagAt(entries.front()->record, moment);
        out.otherCount = int(entries.size()) - 1;
    }
    if (entries.size() > 1)
        out.previous = withNewFlagAt(entries[1]->record, moment);
    for (auto* entry : {&out.newest, &out.previous})
        if (*entry)
            (*entry)->isKeyInUse = usesGroupKey(member->second, (*entry)->groupKey, moment);
    return out;
}

StoredRecords GossipHistory::silences(const lab::NodeView& node, Time moment) const
{
    const bool isResponding = node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
    const auto member = m_members.find(node.name);
    const auto changes = member == m_members.end() ? std::vector<const RecordChange*>()
                                                   : latestChanges(member->second, member->second.silences, moment);
    const auto isActive = [&](const RecordChange* silence) {
        return silence->starts <= moment && moment < silence->ends;
    };
    if (changes.empty()) {
        StoredRecords out{
            .otherCount = std::max(node.silencesActive, 0), .isComplete = isResponding && node.silencesActive >= 0};
        if (member != m_members.end() && isResponding && node.silencesActive == 0 && node.silencesOnDisk == 0) {
            const auto& history = member->second;
            if (const Time start = lastStart(history, moment).at; start != zeroTime)
                out.lostCount =
                    int(std::ranges::count_if(latestChanges(history, history.silences, start - Duration{1}), isActive));
        }
        return out;
    }
    // Prefer the node's own silence, because its peers' cards show theirs.
    auto active = std::ranges::find_if(
        changes, [&](const RecordChange* silence) { return isActive(silence) && silence->record.isLocal; });
    if (active == changes.end())
        active = std::ranges::find_if(changes, isActive);
    const RecordChange& shown = active == changes.end() ? *changes.front() : **active;
    auto record = withNewFlagAt(shown.record, moment);
    if (active == changes.end())
        record.state = moment < shown.ends ? StoredRecord::State::Pending : StoredRecord::State::Expired;
    auto count = int(std::ranges::count_if(changes, isActive));
    if (moment - changes.front()->at >= recentHighlightDuration) // before that, the node's own count may be stale
        count = std::max(count, node.silencesActive);
    return {.newest = record, .otherCount = active == changes.end() ? count : count - 1, .isComplete = isResponding};
}

std::optional<MuteChange> GossipHistory::lastMuteChange(
    const std::string& node, const model::Labels& labels, Time moment) const
{
    const auto member = m_members.find(node);
    if (member == m_members.end())
        return std::nullopt;
    std::optional<Time> firstStart, lastEnd;
    for (const auto* silence : latestChanges(member->second, member->second.silences, moment)) {
        if (silence->starts > moment || silence->matchers.empty() || !model::matchesAll(silence->matchers, labels))
            continue;
        if (moment < silence->ends)
            firstStart = std::min(firstStart.value_or(Time::max()), std::max(silence->starts, silence->at));
        else
            lastEnd = std::max(lastEnd.value_or(zeroTime), silence->ends);
    }
    if (firstStart)
        return MuteChange{.at = *firstStart, .isMuted = true};
    return lastEnd ? std::optional(MuteChange{.at = *lastEnd, .isMuted = false}) : std::nullopt;
}

std::optional<StoredRecord> GossipHistory::recentArrival(const std::string& node, bool isSilence, Time moment) const
{
    const auto member = m_members.find(node);
    if (member == m_members.end())
        return std::nullopt;
    const auto* last = lastAtOrBefore(isSilence ? member->second.silences : member->second.log, moment);
    if (!last || last->record.isLocal || moment - last->at >= gossipNoteDuration)
        return std::nullopt;
    // A full exchange brings all silences at once. The expired ones among them are no news.
    // Real programs report no cause, so their exchanges are told apart by time.
    const auto isOfSameExchange = [newest = last](const RecordChange& change) {
        return newest->cause != 0 ? change.cause == newest->cause : change.at == newest->at;
    };
    if (isSilence && last->ends <= last->at)
        for (const auto* change : latestChanges(member->second, member->second.silences, moment))
            if (isOfSameExchange(*change) && !change->record.isLocal && change->ends > change->at)
                last = change;
    auto record = last->record;
    if (last->ends <= last->at)
        record.state = StoredRecord::State::Expired;
    return record;
}

std::vector<LostGossip> GossipHistory::lostGossip(Time moment) const
{
    using State = LinkChange::State;
    std::vector<LostGossip> out;
    for (const auto& [endpoints, changes] : m_links) {
        const auto* last = lastAtOrBefore(changes, moment);
        if (last && (last->state == State::EntryLost || last->state == State::SilenceLost))
            out.push_back(
                {.from = endpoints.first, .to = endpoints.second, .isSilence = last->state == State::SilenceLost});
    }
    return out;
}

std::vector<GossipSpread> GossipHistory::spreads(Time moment) const
{
    std::map<EventId, std::pair<const std::string*, const RecordChange*>> writes;
    for (const auto& [node, member] : m_members)
        for (const auto* changes : {&member.log, &member.silences})
            for (const auto& change : *changes)
                writes[change.event] = {&node, &change};
    std::vector<GossipSpread> out;
    std::map<std::string_view, std::size_t> latestByKey;
    for (const auto& [event, write] : writes) {
        const auto& [node, change] = write;
        if (change->update) {
            latestByKey[change->key] = out.size();
            out.push_back({*change->update, change->description, {{.node = *node, .at = change->at, .event = event}}});
        } else if (!change->record.isLocal && latestByKey.contains(change->key)) {
            auto& spread = out[latestByKey[change->key]];
            const bool joinedLater = lastStart(m_members.at(*node), change->at).at > spread.createdAt();
            if (!std::ranges::contains(spread.receipts, *node, &GossipSpread::Receipt::node))
                spread.receipts.push_back({*node, change->at, event, joinedLater});
        }
    }
    std::erase_if(out, [moment](const GossipSpread& spread) { return spread.createdAt() > moment; });
    std::ranges::reverse(out);
    return out;
}

} // namespace halab::tracking
