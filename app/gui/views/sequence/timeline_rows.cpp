#include "gui/views/sequence/timeline_rows.h"

#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>

namespace halab::app {

namespace {

using TimelineBlockKind = lab::TimelineBlock::Kind;

struct TimelineBlockStyle {
    const char* colorName = "";
    /// The icon for a timeline entry that is drawn as a single event rather than as a bar or tick.
    RunMark::Icon icon = {};
};

TimelineBlockStyle timelineBlockStyle(const lab::TimelineBlock& block)
{
    if (block.isFailed)
        return {"alert", Symbol::Cross};
    if (block.notificationKind == tracking::NotificationKind::FalseResolved)
        return {"pending", Symbol::Warning};
    if (block.notificationKind == tracking::NotificationKind::Outdated)
        return {"alert", Symbol::Clock};
    const auto envelope = block.isResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring;
    switch (block.kind) {
    case TimelineBlockKind::Stopped:
        return {"", Symbol::Stop};
    case TimelineBlockKind::Killed:
        return {"", Symbol::Cross};
    case TimelineBlockKind::Paused:
        return {"", Symbol::Pause};
    case TimelineBlockKind::Started:
        return {"ok", Symbol::Play};
    case TimelineBlockKind::TargetUp:
        return {"ok", Symbol::Check};
    case TimelineBlockKind::Resolved:
    case TimelineBlockKind::Dropped:
        return {"ok", Glyph::AlertResolved};
    case TimelineBlockKind::Link: // a repaired link has no duration
        return block.from == block.to ? TimelineBlockStyle{"ok", Symbol::Check}
                                      : TimelineBlockStyle{"alert", Symbol::TornLink};
    case TimelineBlockKind::Pending:
        return {"pending", Glyph::AlertFiring};
    case TimelineBlockKind::Firing:
    case TimelineBlockKind::Resent:
    case TimelineBlockKind::AlertArrival:
        return {"alert", Glyph::AlertFiring};
    case TimelineBlockKind::Post:
        return block.isResolved ? TimelineBlockStyle{"ok", Glyph::AlertResolved}
                                : TimelineBlockStyle{"alert", Glyph::AlertFiring};
    case TimelineBlockKind::FailedJoin:
    case TimelineBlockKind::Failed:
    case TimelineBlockKind::Undelivered:
    case TimelineBlockKind::TargetDown:
    case TimelineBlockKind::Retry:
    case TimelineBlockKind::FailedRetry:
        return {"alert", Symbol::Cross};
    case TimelineBlockKind::HeartbeatGap:
        return {"alert", Symbol::Clock};
    case TimelineBlockKind::GroupWait:
    case TimelineBlockKind::Flush:
        return {"pending"};
    case TimelineBlockKind::PeerWait:
    case TimelineBlockKind::LogEntry:
        return {"gossip", Glyph::LogEntry};
    case TimelineBlockKind::Silence:
        return {"gossip", Glyph::Silence};
    case TimelineBlockKind::NotSent:
        return {"gossip", Symbol::Minus};
    case TimelineBlockKind::LostPeer:
        return {"gossip", Symbol::Circle}; // the diamond of gossip would read as a log entry
    case TimelineBlockKind::Notification:
    case TimelineBlockKind::Received:
        return {tracking::isUnwanted(block.notificationKind) ? "alert" : "notification", envelope};
    case TimelineBlockKind::Changed:
        return {"", Symbol::Reset};
    case TimelineBlockKind::ClockSkewed:
        return {"", Symbol::Clock};
    case TimelineBlockKind::RemoteWrite:
        return {"scrape", Glyph::Samples};
    case TimelineBlockKind::Scrape:
        break;
    }
    return {"scrape", Glyph::Scrape};
}

/// Returns a row's label. A link's two names are abbreviated to save space: "alertmanager-1 – 2".
QString timelineRowName(const lab::TimelineRow& row)
{
    if (row.peer.empty())
        return sanitizeLine(row.node);
    const auto dash = row.peer.rfind('-');
    const bool hasSamePrefix = dash != std::string::npos && row.node.compare(0, dash + 1, row.peer, 0, dash + 1) == 0;
    return sanitizeLine(row.node) + QStringLiteral(" – ") +
        sanitizeLine(hasSamePrefix ? row.peer.substr(dash + 1) : row.peer);
}

LaneItem makeTimelineItem(const lab::TimelineBlock& block, Time now)
{
    using enum LaneItem::Shape;
    const auto style = timelineBlockStyle(block);
    const bool isUnwanted = tracking::isUnwanted(block.notificationKind);
    LaneItem item{.shape = lab::isTick(block.kind) ? Tick
            : lab::hasDuration(block.kind)         ? Bar
                                                   : Mark,
        .id = block.event,
        .from = block.from,
        .to = block.isOpen() ? std::max(now, block.from) : block.to,
        .colorName = QLatin1String(style.colorName),
        .icon = lab::isWait(block.kind) || block.kind == TimelineBlockKind::FailedRetry ? RunMark::Icon() : style.icon,
        .style = block.kind == TimelineBlockKind::Firing ? LaneItem::Style::Filled
            : isUnwanted                                 ? LaneItem::Style::Outlined
                                                         : LaneItem::Style::Normal,
        .details = sanitizeLine(block.sentence),
        .subject = block.subjectKey,
        .isDecisive = isUnwanted || block.isFailed || block.kind == TimelineBlockKind::RemoteWrite ||
            block.kind == TimelineBlockKind::HeartbeatGap,
        .isLeftOfTime = block.kind == TimelineBlockKind::Started};
    for (const auto& label : item.shape == Tick ? std::vector{block.text} : lab::timelineLabels(block, now))
        item.labels << sanitizeLine(label);
    return item;
}

} // namespace

Lane makeTimelineLane(const lab::TimelineRow& row, Time from, Time now)
{
    const auto isUnchanged = [&](const lab::TimelineBlock& block) { return block.from < from && block.isOpen(); };
    Lane lane{
        .cells = {timelineRowName(row)}, .node = row.node, .isOptional = std::ranges::all_of(row.blocks, isUnchanged)};
    for (const auto& block : row.blocks) {
        if (block.kind == TimelineBlockKind::HeartbeatGap && !lane.items.empty() &&
            lane.items.back().from == block.from)
            lane.items.back().labels.clear(); // the label of the heartbeat before it would fill the bar
        lane.items.push_back(makeTimelineItem(block, now));
    }
    return lane;
}

} // namespace halab::app
