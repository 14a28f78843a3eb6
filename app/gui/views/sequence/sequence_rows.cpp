#include "gui/views/sequence/sequence_rows.h"

#include "cluster/picture/plan.h"
#include "common/lab_time.h"
#include "common/node_state/timeline_part.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/sequence/timeline_rows.h"

#include <map>

namespace halab::app {

namespace {

/// Returns alternative labels for a wait, longest first, such as "waits for position 0: 3 s".
QStringList waitLabels(const SequenceItem& item, Time now)
{
    const double duration = seconds((isZero(item.to) ? now : item.to) - item.from), rounded = std::round(duration);
    constexpr double roundingTolerance = 0.05;
    const bool isOver = !isZero(item.to); // don't round a running wait, or its label would jump
    const auto text = isOver && rounded >= 1 && std::abs(duration - rounded) < roundingTolerance
        ? QStringLiteral("%1 s").arg(rounded)
        : spanText(duration);
    QStringList texts{SequenceView::tr("%1: %2", "waits for position 0: 3 s").arg(item.text, text)};
    if (!item.shortText.isEmpty())
        texts << item.shortText + u' ' + text;
    return texts << text;
}

LaneItem makeSequenceItem(const SequenceItem& source, Time now)
{
    using enum SequenceItem::Kind;
    const bool isPeriod = source.kind == Downtime || source.kind == LinkCut || source.kind == Wait;
    LaneItem item{.shape = isPeriod ? LaneItem::Shape::Bar : LaneItem::Shape::Mark,
        .id = source.event,
        .from = source.kind == Message ? std::max(source.from, source.to) : source.from,
        .to = isPeriod && isZero(source.to) ? std::max(now, source.from) : source.to,
        .colorName = source.colorName,
        .icon = source.isLost ? RunMark::Icon(Symbol::Cross) : source.icon,
        .style = source.isInferred || source.isLost ? LaneItem::Style::Dashed
            : source.isEmphasized                   ? LaneItem::Style::Outlined
                                                    : LaneItem::Style::Normal,
        .labels = source.kind == Wait ? waitLabels(source, now) : QStringList(source.text),
        .sentAt = source.from,
        .isDecisive = source.kind == Decision || (source.isLost && source.colorName != u"scrape") ||
            !isZero(source.previousArrival)};
    if (!isZero(source.previousArrival))
        item.labels.prepend(source.text + QStringLiteral(", ") +
            SequenceView::tr("%1 apart").arg(distanceText(source.to - source.previousArrival)));
    return item;
}

} // namespace

std::vector<Lane> makeSequenceRows(
    const std::deque<SequenceItem>& items, const lab::Snapshot& snapshot, Time from, Time to, Time now)
{
    std::vector<Lane> rows;
    std::map<std::string, std::size_t> rowByName;
    for (const auto& node : nodesInOrder(snapshot)) {
        rowByName[node] = rows.size();
        const auto title =
            lab::receiverTitleOf(snapshot, *std::ranges::find(snapshot.nodes, node, &lab::NodeView::name));
        rows.push_back({.cells = {sanitizeLine(title.empty() ? node : title)}, .node = node, .isOptional = true});
    }
    for (const auto& source : items) {
        if (!source.passesFilter || source.from > to || (!isZero(source.to) && source.to < from))
            continue;
        const bool isMessage = source.kind == SequenceItem::Kind::Message;
        const auto sender = rowByName.find(source.node);
        auto row = isMessage ? rowByName.find(source.peer) : sender;
        if (sender == rowByName.end() || row == rowByName.end())
            continue;
        if (source.kind == SequenceItem::Kind::LinkCut) {
            row = rowByName.try_emplace(source.node + '\n' + source.peer, rows.size()).first;
            if (row->second == rows.size())
                rows.push_back(makeTimelineLane({.node = source.node, .peer = source.peer, .blocks = {}}, from, now));
        }
        rows[row->second].items.emplace_back(makeSequenceItem(source, now)).senderRow =
            isMessage ? int(sender->second) : -1;
        rows[row->second].isOptional = rows[sender->second].isOptional = false;
    }
    return rows;
}

} // namespace halab::app
