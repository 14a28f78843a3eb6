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

/// Returns the key of an item's row: {true, y} between two lanes, or {false, lane} on a lane. Cuts and messages lie
/// between lanes, except that a failed scrape ends on one.
std::pair<bool, int> rowOf(const PlacedItem& one)
{
    const bool isMessage = one.item->kind == Kind::Message;
    if (isMessage && one.item->isLost && one.item->meaning == u"scrape")
        return {false, one.peer};
    const bool isBetween = isMessage || one.item->kind == Kind::Cut;
    return {isBetween, isBetween ? int(one.box.center().y()) : one.lane};
}

/// Returns the x coordinate of a label beside the icon `own`, or std::nullopt if it doesn't fit. With `mayBeLeft` the
/// left side is tried too, which suits outages because other items tend to follow them.
std::optional<qreal> placeText(const std::vector<Extent>& row, std::vector<Extent>::const_iterator own, qreal width,
    qreal gap, const TimeScale& scale, bool mayBeLeft)
{
    qreal before = scale.left;
    constexpr int near = 4; // a bar may extend beyond the items that follow it
    for (auto other = own; other != row.begin() && own - other < near;)
        before = std::max(before, (--other)->right);
    if (before > own->right)
        return std::nullopt; // the icon lies on a bar, which has its own label
    const auto next = std::find_if(own, row.end(), [&](const Extent& other) { return other.left > own->left; });
    if (own->right + gap + width + textGap <= (next == row.end() ? scale.right : next->left))
        return own->right + gap;
    const qreal left = own->left - textGap - width;
    return mayBeLeft && left - textGap >= before ? std::optional(left) : std::nullopt;
}

struct SequenceText {
    Q_DECLARE_TR_FUNCTIONS(SequenceView)
};

/// Places the dimension line between two notifications of one group, so that students don't have to calculate the
/// interval. The label goes beside the line if it doesn't fit on it.
void placeDistance(
    PlacedItem& one, const std::vector<PlacedItem>& placed, const TimeScale& scale, const SequenceSizes& sizes)
{
    const auto& item = *one.item;
    const auto before = std::ranges::find_if(placed, [&](const PlacedItem& other) {
        return other.item->to == item.previous && other.item->topic == item.topic && other.item->peer == item.peer;
    });
    const qreal from = before == placed.end() ? scale.xOf(item.previous) : before->line.x2(), to = one.line.x2();
    const qreal y = one.line.y2() + sizes.lane * 0.3, seenFrom = std::max(from, scale.left);
    const QFontMetricsF metrics(sizes.font);
    one.distance = QLineF(from, y, to, y);
    one.distanceText = SequenceText::tr("%1 apart").arg(distanceText(item.to - item.previous));
    const qreal room = metrics.horizontalAdvance(one.distanceText) + 10;
    const qreal left = to - seenFrom < room + 12 ? to + 5 : (seenFrom + to - room) / 2;
    one.distanceBox = QRectF(left, y - metrics.height() / 2, room, metrics.height());
}

/// Returns the bounds of an item's label, or an empty rectangle if it has none.
QRectF textBoxOf(const PlacedItem& one, const TimeScale& scale, const QFontMetricsF& metrics)
{
    const auto kind = one.item->kind;
    if (one.text.isEmpty() || (kind == Kind::Message && !one.item->isLost))
        return {};
    const qreal width = metrics.horizontalAdvance(one.text);
    const qreal seenMiddle = (std::max(one.box.left(), scale.left) + std::min(one.box.right(), scale.right)) / 2;
    const qreal left = kind == Kind::Wait || kind == Kind::Decision ? seenMiddle - width / 2 : one.textX;
    return {left, one.box.center().y() - metrics.height() / 2, width, metrics.height()};
}

/// Removes labels that overlap an earlier one. Items in one lane can be simultaneous, such as the waits of two groups.
void dropOverprinted(std::vector<PlacedItem>& placed, const TimeScale& scale, const SequenceSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    std::vector<QRectF> taken;
    const auto takes = [&](const QRectF& box) {
        const bool isFree = std::ranges::none_of(taken, [&](const QRectF& other) { return other.intersects(box); });
        if (isFree)
            taken.push_back(box);
        return isFree;
    };
    for (auto& one : placed) {
        if (one.item->kind != Kind::Decision)
            continue;
        const auto isOnIt = [&](const PlacedItem& other) {
            return &other > &one && other.item->kind == Kind::Decision && other.box.intersects(one.box);
        };
        if (std::ranges::any_of(placed, isOnIt)) { // a later decision is painted over this one
            one.text.clear();
            one.box.setWidth(sizes.decision);
        }
        taken.push_back(one.box);
    }
    for (auto& one : placed) {
        const auto box = textBoxOf(one, scale, metrics);
        if (one.item->kind != Kind::Decision && !box.isEmpty() && !takes(box))
            one.text.clear();
        if (!one.distanceText.isEmpty() && !takes(one.distanceBox))
            one.distanceText.clear();
    }
}

} // namespace

bool isLasting(const SequenceItem& item) { return item.kind == Kind::Absence || item.kind == Kind::Cut; }

QStringList waitTexts(const SequenceItem& item, Time now)
{
    const double span = seconds((isZero(item.to) ? now : item.to) - item.from), whole = std::round(span);
    constexpr double soWhole = 0.05;
    const bool isOver = !isZero(item.to); // don't round a running wait, or its label would jump
    const auto text =
        isOver && whole >= 1 && std::abs(span - whole) < soWhole ? QStringLiteral("%1 s").arg(whole) : spanText(span);
    QStringList texts{SequenceText::tr("%1: %2", "waits for position 0: 3 s").arg(item.text, text)};
    if (!item.brief.isEmpty())
        texts << item.brief + u' ' + text;
    return texts << text;
}

void fitTexts(std::vector<PlacedItem>& placed, const TimeScale& scale, const SequenceSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    std::map<QString, qreal> widths; // cached: a large cluster repeats a few labels thousands of times
    std::map<std::pair<bool, int>, std::vector<Extent>> rows;
    for (const auto& one : placed)
        rows[rowOf(one)].push_back({one.box.left(), one.box.right()});
    for (auto& [row, all] : rows)
        std::ranges::sort(all, {}, &Extent::left);
    for (auto& one : placed) {
        const auto kind = one.item->kind;
        if (kind == Kind::Wait || (kind == Kind::Message && !one.item->isLost) || one.text.isEmpty())
            continue;
        auto& row = rows[rowOf(one)];
        const auto own = std::ranges::lower_bound(row, one.box.left(), {}, &Extent::left);
        qreal& wanted = widths[one.text];
        if (wanted == 0)
            wanted = metrics.horizontalAdvance(one.text);
        if (kind == Kind::Decision) {
            constexpr qreal ends = 20;
            const auto next = std::find_if(own, row.end(), [&](const Extent& other) { return other.left > own->left; });
            const bool fits =
                !sizes.isNarrow && one.box.left() + wanted + ends <= (next == row.end() ? scale.right : next->left);
            one.box.setWidth(fits ? wanted + ends : sizes.decision);
            one.text = fits ? one.text : QString();
            own->right = one.box.right();
            continue;
        }
        // leave space for a lost message's cross
        const qreal gap = textGap + (kind == Kind::Message ? sizes.glyph * 0.6 : 0);
        const auto at = placeText(row, own, wanted, gap, scale, isLasting(*one.item));
        if (!at) {
            one.text.clear();
            continue;
        }
        one.textX = *at;
        one.box.setLeft(std::min(one.box.left(), *at));
        one.box.setRight(std::max(one.box.right(), *at + wanted));
        *own = {one.box.left(), one.box.right()};
    }
    for (auto& one : placed)
        if (!isZero(one.item->previous))
            placeDistance(one, placed, scale, sizes);
    dropOverprinted(placed, scale, sizes);
}

} // namespace halab::app
