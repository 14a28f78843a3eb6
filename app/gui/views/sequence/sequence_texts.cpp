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

constexpr qreal textGap = 6; ///< between a picture and its text, and after it

/// How much of a row a thing takes, with its text.
struct Extent {
    qreal left = 0, right = 0;
};

/// Cuts and messages lie between two lanes; a scrape that failed ends on one.
std::pair<bool, int> rowOf(const PlacedItem& one)
{
    const bool isMessage = one.item->kind == Kind::Message;
    if (isMessage && one.item->isLost && one.item->meaning == u"scrape")
        return {false, one.peer};
    const bool isBetween = isMessage || one.item->kind == Kind::Cut;
    return {isBetween, isBetween ? int(one.box.center().y()) : one.lane};
}

/// Where a text fits beside a picture that is `own` in its row; nothing where it does not. What lasts may have it on
/// its left, since more comes after it.
std::optional<qreal> placeText(const std::vector<Extent>& row, std::vector<Extent>::const_iterator own, qreal width,
    qreal gap, const TimeScale& scale, bool mayBeLeft)
{
    qreal before = scale.left;
    constexpr int near = 4; // a bar may reach further than what came after it
    for (auto other = own; other != row.begin() && own - other < near;)
        before = std::max(before, (--other)->right);
    if (before > own->right)
        return std::nullopt; // it lies on a bar, which has a text of its own
    const auto next = std::find_if(own, row.end(), [&](const Extent& other) { return other.left > own->left; });
    if (own->right + gap + width + textGap <= (next == row.end() ? scale.right : next->left))
        return own->right + gap;
    const qreal left = own->left - textGap - width;
    return mayBeLeft && left - textGap >= before ? std::optional(left) : std::nullopt;
}

struct SequenceText {
    Q_DECLARE_TR_FUNCTIONS(SequenceView)
};

/// Between two messages of one group: what a student should not have to reckon. Its text is beside the line where there
/// is no room on it.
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

/// Where its text is painted; empty where it has none.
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

/// Things of one lane may happen at the same time, as the waits of two groups do. The first text keeps its place.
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
        if (std::ranges::any_of(placed, isOnIt)) { // it is painted later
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
    const bool isOver = !isZero(item.to); // while it runs the number does not jump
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
    std::map<QString, qreal> widths; // a large cluster says the same few things thousands of times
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
            constexpr qreal ends = 20; // of the pill
            const auto next = std::find_if(own, row.end(), [&](const Extent& other) { return other.left > own->left; });
            const bool fits =
                !sizes.isNarrow && one.box.left() + wanted + ends <= (next == row.end() ? scale.right : next->left);
            one.box.setWidth(fits ? wanted + ends : sizes.decision);
            one.text = fits ? one.text : QString();
            own->right = one.box.right();
            continue;
        }
        const qreal gap = textGap + (kind == Kind::Message ? sizes.glyph * 0.6 : 0); // behind its cross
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
