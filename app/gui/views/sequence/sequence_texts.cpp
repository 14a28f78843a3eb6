#include "gui/views/sequence/sequence_texts.h"

#include "gui/kit/widgets/lab_time.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

namespace halab::app {

namespace {

using Kind = SequenceItem::Kind;

constexpr qreal textGap = 6; ///< Pixels between an icon and its label, and after the label.

/// The horizontal range that an item and its label occupy.
struct Extent {
    qreal left = 0, right = 0;
};

/// Returns a key that groups the sequence diagram's items by height, because labels at the same height compete for
/// space. An item on a node's lane gets {false, lane}. Link cuts and messages lie between two lanes and get {true, y}.
/// As an exception, a failed scrape belongs to the lane on which its arrow ends.
std::pair<bool, int> rowKeyOf(const PlacedSequenceItem& placedItem)
{
    const bool isMessage = placedItem.item->kind == Kind::Message;
    if (isMessage && placedItem.item->isLost && placedItem.item->colorName == u"scrape")
        return {false, placedItem.peerLane};
    const bool isBetweenLanes = isMessage || placedItem.item->kind == Kind::LinkCut;
    return {isBetweenLanes, isBetweenLanes ? int(placedItem.box.center().y()) : placedItem.lane};
}

/// Returns the x coordinate of a label beside the icon `own`, or std::nullopt if it doesn't fit. If `mayBeLeft` is
/// true, also tries the left side. That helps with outages, which tend to have other items directly to their right.
std::optional<qreal> placeText(const std::vector<Extent>& row, std::vector<Extent>::const_iterator own, qreal width,
    qreal gap, const TimeScale& scale, bool mayBeLeft)
{
    qreal occupiedUntil = scale.left;
    constexpr int lookBackCount = 4; // a bar may extend beyond the items that follow it
    for (auto other = own; other != row.begin() && own - other < lookBackCount;)
        occupiedUntil = std::max(occupiedUntil, (--other)->right);
    if (occupiedUntil > own->right)
        return std::nullopt; // the icon lies on a bar, which has its own label
    const auto next = std::find_if(own, row.end(), [&](const Extent& other) { return other.left > own->left; });
    if (own->right + gap + width + textGap <= (next == row.end() ? scale.right : next->left))
        return own->right + gap;
    const qreal left = own->left - textGap - width;
    return mayBeLeft && left - textGap >= occupiedUntil ? std::optional(left) : std::nullopt;
}

struct SequenceText {
    Q_DECLARE_TR_FUNCTIONS(SequenceView)
};

/// Places the line that shows the time between two notifications of one group, so that students don't have to calculate
/// it. If the line is too short for its label, the label goes to the right of the line.
void placeNotificationInterval(PlacedSequenceItem& placedItem, const std::vector<PlacedSequenceItem>& placed,
    const TimeScale& scale, const SequenceSizes& sizes)
{
    const auto& item = *placedItem.item;
    const auto previous = std::ranges::find_if(placed, [&](const PlacedSequenceItem& other) {
        return other.item->to == item.previousArrival && other.item->topic == item.topic &&
            other.item->peer == item.peer;
    });
    const qreal from = previous == placed.end() ? scale.xOf(item.previousArrival) : previous->line.x2(),
                to = placedItem.line.x2();
    const qreal y = placedItem.line.y2() + sizes.laneHeight * 0.3, visibleFrom = std::max(from, scale.left);
    const QFontMetricsF metrics(sizes.font);
    placedItem.intervalLine = QLineF(from, y, to, y);
    placedItem.intervalText = SequenceText::tr("%1 apart").arg(distanceText(item.to - item.previousArrival));
    const qreal labelWidth = metrics.horizontalAdvance(placedItem.intervalText) + 10;
    const qreal left = to - visibleFrom < labelWidth + 12 ? to + 5 : (visibleFrom + to - labelWidth) / 2;
    placedItem.intervalBox = QRectF(left, y - metrics.height() / 2, labelWidth, metrics.height());
}

/// Returns the bounds of an item's label, or an empty rectangle if it has none.
QRectF textBoxOf(const PlacedSequenceItem& placedItem, const TimeScale& scale, const QFontMetricsF& metrics)
{
    const auto kind = placedItem.item->kind;
    if (placedItem.text.isEmpty() || (kind == Kind::Message && !placedItem.item->isLost))
        return {};
    const qreal width = metrics.horizontalAdvance(placedItem.text);
    const qreal visibleCenter =
        (std::max(placedItem.box.left(), scale.left) + std::min(placedItem.box.right(), scale.right)) / 2;
    const qreal left = kind == Kind::Wait || kind == Kind::Decision ? visibleCenter - width / 2 : placedItem.textX;
    return {left, placedItem.box.center().y() - metrics.height() / 2, width, metrics.height()};
}

/// Removes labels that would overlap in the sequence diagram. Of two labels, the earlier one normally stays. The label
/// of a decision (to send or not to send) always beats other labels. Of two decisions, the later one stays.
/// Overlaps occur because items in one lane can be simultaneous, such as the waits of two alert groups.
void removeOverlappingLabels(
    std::vector<PlacedSequenceItem>& placed, const TimeScale& scale, const SequenceSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    std::vector<QRectF> taken;
    const auto tryReserve = [&](const QRectF& box) {
        const bool isFree = std::ranges::none_of(taken, [&](const QRectF& other) { return other.intersects(box); });
        if (isFree)
            taken.push_back(box);
        return isFree;
    };
    for (auto& placedItem : placed) {
        if (placedItem.item->kind != Kind::Decision)
            continue;
        const auto coversItem = [&](const PlacedSequenceItem& other) {
            return &other > &placedItem && other.item->kind == Kind::Decision && other.box.intersects(placedItem.box);
        };
        if (std::ranges::any_of(placed, coversItem)) { // a later decision is painted over this one
            placedItem.text.clear();
            placedItem.box.setWidth(sizes.decisionSize);
        }
        taken.push_back(placedItem.box);
    }
    for (auto& placedItem : placed) {
        const auto box = textBoxOf(placedItem, scale, metrics);
        if (placedItem.item->kind != Kind::Decision && !box.isEmpty() && !tryReserve(box))
            placedItem.text.clear();
        if (!placedItem.intervalText.isEmpty() && !tryReserve(placedItem.intervalBox))
            placedItem.intervalText.clear();
    }
}

} // namespace

bool isOutageItem(const SequenceItem& item) { return item.kind == Kind::Downtime || item.kind == Kind::LinkCut; }

QStringList waitLabels(const SequenceItem& item, Time now)
{
    const double duration = seconds((isZero(item.to) ? now : item.to) - item.from), rounded = std::round(duration);
    constexpr double roundingTolerance = 0.05;
    const bool isOver = !isZero(item.to); // don't round a running wait, or its label would jump
    const auto text = isOver && rounded >= 1 && std::abs(duration - rounded) < roundingTolerance
        ? QStringLiteral("%1 s").arg(rounded)
        : spanText(duration);
    QStringList texts{SequenceText::tr("%1: %2", "waits for position 0: 3 s").arg(item.text, text)};
    if (!item.shortText.isEmpty())
        texts << item.shortText + u' ' + text;
    return texts << text;
}

void fitSequenceLabels(std::vector<PlacedSequenceItem>& placed, const TimeScale& scale, const SequenceSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    std::map<QString, qreal> widths; // cached: a large cluster repeats a few labels thousands of times
    std::map<std::pair<bool, int>, std::vector<Extent>> rows;
    for (const auto& placedItem : placed)
        rows[rowKeyOf(placedItem)].push_back({placedItem.box.left(), placedItem.box.right()});
    for (auto& [row, extents] : rows)
        std::ranges::sort(extents, {}, &Extent::left);
    for (auto& placedItem : placed) {
        const auto kind = placedItem.item->kind;
        if (kind == Kind::Wait || (kind == Kind::Message && !placedItem.item->isLost) || placedItem.text.isEmpty())
            continue;
        auto& row = rows[rowKeyOf(placedItem)];
        const auto own = std::ranges::lower_bound(row, placedItem.box.left(), {}, &Extent::left);
        qreal& textWidth = widths[placedItem.text];
        if (textWidth == 0)
            textWidth = metrics.horizontalAdvance(placedItem.text);
        if (kind == Kind::Decision) {
            constexpr qreal pillPadding = 20;
            const auto next = std::find_if(own, row.end(), [&](const Extent& other) { return other.left > own->left; });
            const bool fits = !sizes.isNarrow &&
                placedItem.box.left() + textWidth + pillPadding <= (next == row.end() ? scale.right : next->left);
            placedItem.box.setWidth(fits ? textWidth + pillPadding : sizes.decisionSize);
            placedItem.text = fits ? placedItem.text : QString();
            own->right = placedItem.box.right();
            continue;
        }
        // leave space for a lost message's cross
        const qreal gap = textGap + (kind == Kind::Message ? sizes.glyphSize * 0.6 : 0);
        const auto at = placeText(row, own, textWidth, gap, scale, isOutageItem(*placedItem.item));
        if (!at) {
            placedItem.text.clear();
            continue;
        }
        placedItem.textX = *at;
        placedItem.box.setLeft(std::min(placedItem.box.left(), *at));
        placedItem.box.setRight(std::max(placedItem.box.right(), *at + textWidth));
        *own = {placedItem.box.left(), placedItem.box.right()};
    }
    for (auto& placedItem : placed)
        if (!isZero(placedItem.item->previousArrival))
            placeNotificationInterval(placedItem, placed, scale, sizes);
    removeOverlappingLabels(placed, scale, sizes);
}

} // namespace halab::app
