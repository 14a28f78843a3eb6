// Lays the timeline out for display: its rows, and the period of its time axis.

#include "base/human_duration.h"
#include "base/i18n.h"
#include "exercise/vocabulary.h"
#include "explain/history/group_history.h"
#include "lab/words/event_text.h"
#include "lab/words/step_timeline.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <optional>

namespace halab::lab {

namespace {

using namespace std::chrono_literals;
using BlockKind = TimelineBlock::Kind;

/// The idle time that separates two bursts of activity. If a command or a new alert group follows a longer idle period,
/// the timeline omits the earlier activity.
constexpr auto episodeGap = 10s;
/// How far the time axis may be extended backwards. `waitLookback` is the limit for including the start of a wait in
/// progress. `originalLookback` is the limit for including the earlier notification that a duplicate repeats.
constexpr auto waitLookback = 30s, originalLookback = 120s;
/// How far the time axis extends past the last event, because the absence of events is informative too.
constexpr auto trailingIdleTime = 20s;
/// The time span that a step's timeline shows if it has only routine, timer-driven entries, such as flushes and
/// scrapes.
constexpr auto ticksOnlyPeriod = 60s;
/// Maximum number of notifications on the time axis, so that each has space for its marker.
constexpr std::size_t shownNotificationsMax = 16;

/// Strips the port (`app-1:8080` → `app-1`), unless `instances` has another port of the same host.
std::string shortInstance(const std::string& instance, const std::set<std::string>& instances)
{
    const auto host = hostOf(instance);
    const auto isOfHost = [&](const std::string& other) { return hostOf(other) == host; };
    return std::ranges::count_if(instances, isOfHost) > 1 ? instance : host;
}

/// Returns a short display name for each alert group, such as "app-2". The name lists the label values that set the
/// group apart from the other groups. If no label differs, the receiver's name is used.
std::map<std::string, std::string> groupNames(const std::set<std::string>& groups)
{
    std::map<std::string, std::set<std::string>> values; // by label
    std::map<std::string, tracking::ParsedGroupKey> keys;
    for (const auto& group : groups) {
        keys[group] = tracking::parseGroupKey(group.substr(0, group.find('\n')));
        for (const auto& [label, value] : keys[group].values)
            values[label].insert(value);
    }
    std::map<std::string, std::string> names;
    for (const auto& [group, key] : keys) {
        auto& name = names[group];
        for (const auto& [label, value] : key.values)
            if (values[label].size() > 1)
                name +=
                    (name.empty() ? "" : ", ") + (label == "instance" ? shortInstance(value, values[label]) : value);
        if (name.empty())
            name = group.substr(group.find('\n') + 1);
    }
    return names;
}

void assignGroupNames(std::vector<TimelineBlock>& blocks)
{
    std::set<std::string> groups;
    for (const auto& block : blocks)
        if (isGroupBlock(block.kind))
            groups.insert(block.subjectKey);
    if (groups.size() < 2)
        return;
    auto names = groupNames(groups);
    if (std::ranges::all_of(names, [&](const auto& entry) { return entry.second == names.begin()->second; }))
        return; // e.g. two routes to one receiver: the names would all be equal
    for (auto& block : blocks)
        if (isGroupBlock(block.kind))
            block.group = names[block.subjectKey];
}

/// Replaces the timeline bars of old alerts in `row` with one bar, "N earlier alerts are firing". An alert is old if it
/// started firing before `since` and still fires. Does nothing if fewer than two alerts are old.
void collapseOldAlerts(TimelineRow& row, Time since)
{
    const auto isOld = [&](const TimelineBlock& block) {
        return block.kind == BlockKind::Firing && block.from < since && block.isOpen();
    };
    const auto count = std::ranges::count_if(row.blocks, isOld);
    if (count < 2)
        return;
    auto summary = *std::ranges::find_if(row.blocks, isOld);
    summary.text = summary.sentence = formatText(I18n::tr("%1 earlier alerts are firing"), {std::to_string(count)});
    std::erase_if(row.blocks, isOld);
    row.blocks.insert(row.blocks.begin(), std::move(summary));
}

/// Adds a bar between the last two heartbeats of a group between which a node went down. `blocks` is sorted by time.
void markHeartbeatGap(std::vector<TimelineBlock>& blocks)
{
    std::optional<TimelineBlock> gap;
    std::map<std::string, Time> lastHeartbeats; // by group and receiver
    Time lastFailure = zeroTime;
    for (const auto& block : blocks) {
        if (isDowntime(block.kind))
            lastFailure = block.from;
        if (block.kind != BlockKind::Received)
            continue;
        const auto previous = lastHeartbeats.extract(block.subjectKey);
        if (block.isResolved)
            continue;
        lastHeartbeats[block.subjectKey] = block.from;
        if (previous && previous.mapped() < lastFailure)
            gap = TimelineBlock{.kind = BlockKind::HeartbeatGap,
                .from = previous.mapped(),
                .to = block.from,
                .node = block.node,
                .text = I18n::tr("gap", "between two heartbeats"),
                .sentence = formatText(I18n::tr("%1 received no heartbeat for %2"),
                    {block.node, formatHumanDuration(block.from - previous.mapped())}),
                .showsDuration = true};
    }
    if (gap)
        blocks.insert(std::ranges::upper_bound(blocks, gap->from, {}, &TimelineBlock::from), *gap);
}

/// Returns the timeline row for the node or link of `block`, inserting the row if needed. A link's row goes below the
/// row of its first node.
TimelineRow& findOrInsertRow(std::vector<TimelineRow>& rows, const TimelineBlock& block)
{
    const auto existing = std::ranges::find_if(
        rows, [&](const TimelineRow& row) { return row.node == block.node && row.peer == block.peer; });
    if (existing != rows.end())
        return *existing;
    auto position = std::ranges::find(rows, block.node, &TimelineRow::node);
    while (position != rows.end() && position->node == block.node && position->peer < block.peer)
        ++position;
    return *rows.insert(position, {.node = block.node, .peer = block.peer, .blocks = {}});
}

/// Returns when a timeline item was last active. For a wait, this is its end time, or `until` if it has not ended. For
/// any other item, this is its start time.
Time lastActivityOf(const TimelineBlock& block, Time until)
{
    if (!isWait(block.kind))
        return block.from;
    return block.isOpen() ? until : block.to;
}

/// Returns when the latest burst of activity began, or `since` if there is none. A burst begins with a command or a new
/// alert group, after more than `episodeGap` of idle time.
Time lastEpisodeStart(const std::vector<TimelineBlock>& blocks, Time since, Time until)
{
    Time start = since, busyUntil = zeroTime;
    for (const auto& block : blocks) {
        if (block.isReminder || block.from < since)
            continue;
        const bool isStart = block.isCommand || block.kind == BlockKind::GroupWait; // covers manually posted alerts
        if (isStart && (isZero(busyUntil) || block.from - busyUntil > episodeGap))
            start = block.from;
        busyUntil = std::max(busyUntil, lastActivityOf(block, until));
    }
    return start;
}

/// Returns the time at which the timeline must begin in order to show the causes of the events after `start`. Looks
/// back a limited time for two kinds of cause:
/// - A timeline entry still in progress at `start`, such as a wait.
/// - An earlier notification that an unwanted notification repeats or contradicts.
Time earliestCauseTime(const std::vector<TimelineBlock>& blocks, Time since, Time start)
{
    Time first = start;
    for (const auto& block : blocks) {
        const bool isEnded = !block.isOpen() && block.to >= start;
        const bool isCause = isWait(block.kind) ? isEnded || block.isOpen() : isEnded && block.from >= since;
        if (isCause && start - block.from <= waitLookback)
            first = std::min(first, block.from);
        if (tracking::isUnwanted(block.notificationKind) && !isZero(block.originalAt) && block.from >= start &&
            start - block.originalAt <= originalLookback)
            first = std::min(first, block.originalAt);
    }
    return first;
}

/// Returns a length for the time axis that covers `needed` and leaves space for the last label. Rounds up to one of a
/// few fixed lengths, so that the axis rarely rescales as events are added.
Duration axisLength(Duration needed)
{
    static constexpr std::array lengths{8s, 11s, 15s, 20s, 25s, 30s, 40s, 50s, 60s, 75s, 90s, 120s, 150s, 180s, 240s};
    const auto wanted = needed + needed / 6;
    const auto fits = std::ranges::lower_bound(lengths, wanted);
    return fits == lengths.end() ? Duration(std::chrono::ceil<std::chrono::minutes>(wanted)) : Duration(*fits);
}

} // namespace

std::vector<TimelineBlock> StepTimelineBuilder::blocks(Time since, Time until) const
{
    std::vector<TimelineBlock> out;
    for (const auto& block : m_blocks) {
        const bool isEarlier = block.from < since && !block.isOpen() && block.to <= since;
        if (!block.isShown || block.from > until || isEarlier)
            continue;
        out.push_back(block);
        if (!block.isOpen() && block.to > until)
            out.back().to = zeroTime;
    }
    return out;
}

std::vector<TimelineRow> StepTimelineBuilder::rows(const std::vector<std::string>& nodes, const TimelinePeriod& period,
    Time until, const TopologyDisplayOptions& display) const
{
    auto shown = blocks(period.from, until);
    std::erase_if(shown, [&](const TimelineBlock& block) { return block.from > period.to; });
    const auto isWithin = [&](const TimelineBlock& block) {
        return block.from >= period.from && block.from <= std::min(period.to, until);
    };
    std::ranges::copy_if(m_ticks, std::back_inserter(shown), isWithin);
    if (display.evidence == StepEvidence::Resends)
        std::ranges::copy_if(m_posts, std::back_inserter(shown), isWithin);
    if (display.joins) {
        std::ranges::copy_if(m_failedJoins, std::back_inserter(shown), isWithin);
    } else if (std::ranges::none_of(shown,
                   [](const TimelineBlock& block) { return isAlertBlock(block.kind) || isGroupBlock(block.kind); })) {
        std::erase_if(shown, [](const TimelineBlock& block) { // the scrape ticks show the same
            return block.kind == BlockKind::TargetDown || block.kind == BlockKind::TargetUp;
        });
        std::ranges::copy_if(m_scrapes, std::back_inserter(shown), isWithin);
    }
    assignGroupNames(shown);
    std::ranges::stable_sort(shown, {}, [](const TimelineBlock& block) { return std::pair(block.from, block.event); });
    if (display.heartbeat)
        markHeartbeatGap(shown);
    std::vector<TimelineRow> out;
    out.reserve(nodes.size());
    for (const auto& node : nodes)
        out.push_back({.node = node, .peer = {}, .blocks = {}});
    for (auto& block : shown) {
        auto& row = findOrInsertRow(out, block);
        row.blocks.push_back(std::move(block));
    }
    for (auto& row : out)
        collapseOldAlerts(row, period.from);
    return out;
}

TimelinePeriod StepTimelineBuilder::period(Time since, Time passedAt, Time until) const
{
    for (const auto& block : m_blocks)
        if (block.subjectKey == kind::roundStarted && block.from <= until)
            since = std::max(since, block.from);
    const auto shown = blocks(since, until);
    Time last = zeroTime;
    std::vector<Time> notifications;
    for (const auto& block : shown) {
        if (const auto moment = lastActivityOf(block, until); moment >= since)
            last = std::max(last, moment);
        if (block.kind == BlockKind::Received)
            notifications.push_back(block.from);
    }
    auto from = earliestCauseTime(shown, since, lastEpisodeStart(shown, since, until));
    if (notifications.size() > shownNotificationsMax)
        from = std::max(from, notifications[notifications.size() - shownNotificationsMax]);
    auto to = isZero(passedAt) ? until : std::max(last, std::min(passedAt, until));
    if (isZero(last))
        from = std::max<Time>(from, to - ticksOnlyPeriod);
    else
        to = std::min(to, last + std::max<Duration>(trailingIdleTime, last - from));
    const auto length = axisLength(to - from);
    from -= length / 30; // margin between the row names and the first marker
    return {.from = from, .to = from + length};
}

} // namespace halab::lab
