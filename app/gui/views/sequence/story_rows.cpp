#include "gui/views/sequence/story_rows.h"

#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>

namespace halab::app {

namespace {

using StoryBlockKind = lab::StoryBlock::Kind;

struct StoryBlockStyle {
    const char* colorName = "";
    /// The icon for a timeline entry that is drawn as a single event rather than as a bar or tick.
    RunMark::Icon icon = {};
};

StoryBlockStyle storyBlockStyle(const lab::StoryBlock& block)
{
    if (block.isFailed)
        return {"alert", Symbol::Cross};
    if (block.notificationKind == tracking::NotificationKind::FalseResolved)
        return {"pending", Symbol::Warning};
    if (block.notificationKind == tracking::NotificationKind::Outdated)
        return {"alert", Symbol::Clock};
    const auto envelope = block.isResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring;
    switch (block.kind) {
    case StoryBlockKind::Stopped:
        return {"", Symbol::Stop};
    case StoryBlockKind::Killed:
        return {"", Symbol::Cross};
    case StoryBlockKind::Paused:
        return {"", Symbol::Pause};
    case StoryBlockKind::Started:
        return {"ok", Symbol::Play};
    case StoryBlockKind::TargetUp:
        return {"ok", Symbol::Check};
    case StoryBlockKind::Resolved:
    case StoryBlockKind::Dropped:
        return {"ok", Glyph::AlertResolved};
    case StoryBlockKind::Link: // a repaired link has no duration
        return block.from == block.to ? StoryBlockStyle{"ok", Symbol::Check}
                                      : StoryBlockStyle{"alert", Symbol::TornLink};
    case StoryBlockKind::Pending:
        return {"pending", Glyph::AlertFiring};
    case StoryBlockKind::Firing:
    case StoryBlockKind::Resent:
    case StoryBlockKind::AlertArrival:
        return {"alert", Glyph::AlertFiring};
    case StoryBlockKind::Post:
        return block.isResolved ? StoryBlockStyle{"ok", Glyph::AlertResolved}
                                : StoryBlockStyle{"alert", Glyph::AlertFiring};
    case StoryBlockKind::FailedJoin:
    case StoryBlockKind::Failed:
    case StoryBlockKind::Undelivered:
    case StoryBlockKind::TargetDown:
    case StoryBlockKind::Retry:
    case StoryBlockKind::FailedRetry:
        return {"alert", Symbol::Cross};
    case StoryBlockKind::HeartbeatGap:
        return {"alert", Symbol::Clock};
    case StoryBlockKind::GroupWait:
    case StoryBlockKind::Flush:
        return {"pending"};
    case StoryBlockKind::PeerWait:
    case StoryBlockKind::LogEntry:
        return {"gossip", Glyph::LogEntry};
    case StoryBlockKind::Silence:
        return {"gossip", Glyph::Silence};
    case StoryBlockKind::NotSent:
        return {"gossip", Symbol::Minus};
    case StoryBlockKind::LostPeer:
        return {"gossip", Symbol::Circle}; // the diamond of gossip would read as a log entry
    case StoryBlockKind::Notification:
    case StoryBlockKind::Received:
        return {tracking::isUnwanted(block.notificationKind) ? "alert" : "notification", envelope};
    case StoryBlockKind::Changed:
        return {"", Symbol::Reset};
    case StoryBlockKind::ClockSkewed:
        return {"", Symbol::Clock};
    case StoryBlockKind::RemoteWrite:
        return {"scrape", Glyph::Samples};
    case StoryBlockKind::Scrape:
        break;
    }
    return {"scrape", Glyph::Scrape};
}

/// Returns a row's label. A link's two names are abbreviated to save space: "alertmanager-1 – 2".
QString storyRowName(const lab::StoryRow& row)
{
    if (row.peer.empty())
        return sanitizeLine(row.node);
    const auto dash = row.peer.rfind('-');
    const bool hasSamePrefix = dash != std::string::npos && row.node.compare(0, dash + 1, row.peer, 0, dash + 1) == 0;
    return sanitizeLine(row.node) + QStringLiteral(" – ") +
        sanitizeLine(hasSamePrefix ? row.peer.substr(dash + 1) : row.peer);
}

LaneItem makeStoryItem(const lab::StoryBlock& block, Time now)
{
    using enum LaneItem::Shape;
    const auto style = storyBlockStyle(block);
    const bool isUnwanted = tracking::isUnwanted(block.notificationKind);
    LaneItem item{.shape = lab::isTick(block.kind) ? Tick
            : lab::hasDuration(block.kind)         ? Bar
                                                   : Mark,
        .id = block.event,
        .from = block.from,
        .to = block.isOpen() ? std::max(now, block.from) : block.to,
        .colorName = QLatin1String(style.colorName),
        .icon = lab::isWait(block.kind) || block.kind == StoryBlockKind::FailedRetry ? RunMark::Icon() : style.icon,
        .style = block.kind == StoryBlockKind::Firing ? LaneItem::Style::Filled
            : isUnwanted                              ? LaneItem::Style::Outlined
                                                      : LaneItem::Style::Normal,
        .details = sanitizeLine(block.sentence),
        .subject = block.subjectKey,
        .isDecisive = isUnwanted || block.isFailed || block.kind == StoryBlockKind::RemoteWrite ||
            block.kind == StoryBlockKind::HeartbeatGap,
        .isLeftOfTime = block.kind == StoryBlockKind::Started};
    for (const auto& label : item.shape == Tick ? std::vector{block.text} : lab::storyLabels(block, now))
        item.labels << sanitizeLine(label);
    return item;
}

} // namespace

Lane makeStoryLane(const lab::StoryRow& row, Time from, Time now)
{
    const auto isUnchanged = [&](const lab::StoryBlock& block) { return block.from < from && block.isOpen(); };
    Lane lane{
        .cells = {storyRowName(row)}, .node = row.node, .isOptional = std::ranges::all_of(row.blocks, isUnchanged)};
    for (const auto& block : row.blocks) {
        if (block.kind == StoryBlockKind::HeartbeatGap && !lane.items.empty() && lane.items.back().from == block.from)
            lane.items.back().labels.clear(); // the label of the heartbeat before it would fill the bar
        lane.items.push_back(makeStoryItem(block, now));
    }
    return lane;
}

} // namespace halab::app
