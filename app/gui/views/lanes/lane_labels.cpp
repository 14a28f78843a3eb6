#include "gui/views/lanes/lane_labels.h"

#include "gui/kit/theme/text_width.h"

#include <QSet>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns the possible labels of `placed`, best first. Merged marks name all of their items, or else the last one.
QStringList laneLabelsOf(const PlacedLaneItem& placed)
{
    if (placed.shape != LaneItem::Shape::Mark || placed.items.size() == 1 || placed.item().isDecisive)
        return placed.item().labels;
    QStringList names;
    for (const auto* item : placed.items)
        if (!item->labels.isEmpty())
            names << item->labels.first();
    names.removeDuplicates();
    QStringList labels{names.join(QStringLiteral(", "))};
    for (const auto& label : placed.items.back()->labels)
        labels << QStringLiteral("…, ") + label;
    for (auto& label : labels) // after the mark's count, "stopped" would read as "2 stopped"
        label = u'(' + label + u')';
    return names.isEmpty() ? names : labels;
}

class LaneLabelPlacer {
public:
    LaneLabelPlacer(
        const std::vector<PlacedLaneItem>& line, const QRectF& area, const TimeScale& scale, const LaneSizes& sizes)
        : m_area(area)
        , m_sizes(sizes)
    {
        for (const auto& placed : line) {
            if (placed.shape == LaneItem::Shape::Bar)
                m_bars.push_back(&placed);
            else
                m_occupied.push_back(placed.box);
        }
        for (const auto& fold : scale.folds)
            m_occupied.emplace_back(fold.left, area.top(), fold.right - fold.left, area.height());
    }

    void place(PlacedLaneItem& placed)
    {
        if (placed.shape == LaneItem::Shape::Bar && placed.box.width() < 2 * m_sizes.padding)
            return;
        // A label that ends at its item seems to belong to an earlier time, so a shorter text is the better choice.
        placeAligned(placed, Qt::AlignLeft);
        if (placed.label.isEmpty())
            placeAligned(placed, Qt::AlignRight);
    }

    /// Labels only the last tick of each kind, because ticks repeat.
    void placeTicks(std::vector<PlacedLaneItem>& line)
    {
        QSet<QString> labelled;
        for (auto i = line.size(); i-- > 0;) {
            auto& placed = line[i];
            if (placed.shape != LaneItem::Shape::Tick || labelled.contains(placed.item().labels.value(0)))
                continue;
            labelled.insert(placed.item().labels.value(0));
            place(placed);
        }
    }

private:
    void placeAligned(PlacedLaneItem& placed, Qt::AlignmentFlag alignment)
    {
        for (auto text : laneLabelsOf(placed)) {
            if (placed.shape == LaneItem::Shape::Bar && placed.items.size() > 1)
                text += QStringLiteral(" +%1").arg(placed.items.size() - 1);
            const qreal width = std::ceil(cachedTextWidth(m_sizes.boldFont, text));
            for (const auto& box : candidatesFor(placed, width, alignment)) {
                if (!isFree(box, placed))
                    continue;
                placed.label = text;
                placed.labelBox = box;
                for (const auto* bar : m_bars)
                    if (bar->box.contains(box))
                        placed.backgroundBar = &bar->item();
                // Labels that are only a space apart would read as one sentence.
                m_occupied.push_back(box.adjusted(-m_sizes.textHeight, 0, m_sizes.textHeight, 0));
                return;
            }
        }
    }

    /// Returns the possible boxes for a label of the given width, best first.
    std::vector<QRectF> candidatesFor(const PlacedLaneItem& placed, qreal width, Qt::AlignmentFlag alignment) const
    {
        constexpr qreal gap = 3;
        const auto& box = placed.box;
        const auto inBand = [&](qreal left) {
            return QRectF(left, placed.labelBox.top(), width, placed.labelBox.height());
        };
        std::vector<QRectF> out;
        if (placed.shape == LaneItem::Shape::Bar) {
            out.push_back(inBand(box.left() + m_sizes.padding));
            for (const auto& other : m_occupied)
                if (other.right() >= box.left() && other.right() < box.right())
                    out.push_back(inBand(other.right() + m_sizes.padding));
            std::erase_if(out, [&](const QRectF& label) {
                return label.left() < box.left() + m_sizes.padding || label.right() + gap > box.right();
            });
            std::ranges::sort(out, {}, &QRectF::left);
            if (!out.empty() && placed.item().style == LaneItem::Style::Outlined) // samples may sit on its ends
                out.insert(out.begin(), inBand(box.center().x() - width / 2));
            if (box.width() < 2 * m_sizes.markWidth)
                return out; // a label outside would seem to belong to its neighbour

        } else {
            out.push_back(inBand(box.right() + gap));
        }
        for (const qreal top : {placed.labelBox.top() - m_sizes.textHeight, placed.labelBox.bottom()})
            out.emplace_back(
                alignment == Qt::AlignLeft ? box.left() : box.right() - width, top, width, m_sizes.textHeight);
        if (placed.item().isDecisive && alignment == Qt::AlignRight)
            out.push_back(inBand(box.left() - gap - width));
        return out;
    }

    /// Returns true if `placed` may put its label into `box`. A mark's label may lie on a bar with an icon, which shows
    /// a lasting state, if that state had begun by then. The other bars are waits, whose own label gives way only to a
    /// decisive mark.
    bool isFree(const QRectF& box, const PlacedLaneItem& placed) const
    {
        const auto blocks = [&](const PlacedLaneItem* bar) {
            const bool isBackground = placed.shape == LaneItem::Shape::Mark && bar->item().from <= placed.item().from &&
                (bar->item().icon != RunMark::Icon() || placed.item().isDecisive) && bar->box.contains(box);
            return bar != &placed && bar->box.intersects(box) && !isBackground;
        };
        return m_area.contains(box) &&
            std::ranges::none_of(m_occupied, [&](const QRectF& other) { return other.intersects(box); }) &&
            std::ranges::none_of(m_bars, blocks);
    }

    QRectF m_area;
    const LaneSizes& m_sizes;
    std::vector<const PlacedLaneItem*> m_bars;
    std::vector<QRectF> m_occupied;
};

} // namespace

void placeLaneLabels(
    std::vector<PlacedLaneItem>& line, const QRectF& area, const TimeScale& scale, const LaneSizes& sizes)
{
    using enum LaneItem::Shape;
    LaneLabelPlacer placer(line, area, scale, sizes);
    for (auto& placed : line)
        if (placed.shape == Mark && placed.item().isDecisive)
            placer.place(placed);
    for (const auto shape : {Bar, Mark}) // a bar that has shrunk to a mark is an action, such as a notification
        for (auto& placed : line)
            if (placed.shape == Mark && placed.item().shape == shape && !placed.item().isDecisive &&
                placed.items.size() == 1)
                placer.place(placed);
    for (auto& placed : line) // after the marks, because a bar has more positions to choose from
        if (placed.shape == Bar)
            placer.place(placed);
    for (auto& placed : line)
        if (placed.shape == Mark && placed.items.size() > 1 && !placed.item().isDecisive)
            placer.place(placed);
    placer.placeTicks(line);
}

} // namespace halab::app
