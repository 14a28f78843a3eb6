// Tests the layout of LaneView on random content: items are drawn to scale, none is lost, and nothing overlaps.

#include "gui/kit/theme/theme.h"
#include "gui/views/lanes/lane_layout.h"
#include "support/registry.h"

#include <QFontMetricsF>

#include <random>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class LaneLayoutTest : public QObject {
    Q_OBJECT

    using Shape = LaneItem::Shape;
    static constexpr Time start{1'767'225'600s};
    static constexpr qreal tolerance = 1e-5;

    /// Returns items of every shape, some close together, some far apart and some outside the time range.
    static Lanes randomLanes(std::mt19937& random)
    {
        const auto below = [&](int end) { return int(random() % unsigned(end)); };
        Lanes lanes{.labStart = start, .from = start, .to = start + 30s, .isFolded = below(4) == 0};
        lanes.rows.resize(std::size_t(below(9)) + 1, {.cells = {"node"}});
        for (auto& row : lanes.rows) {
            auto at = start - 5s;
            for (int left = below(40); left > 0; --left) {
                at += 1ms * below(below(2) == 0 ? 100 : 5000);
                row.items.push_back({.shape = Shape(below(3)),
                    .from = at,
                    .to = at + 1ms * below(8000),
                    .icon = below(2) == 0 ? RunMark::Icon() : Symbol::Cross,
                    .labels = {QString(below(30) + 1, u'n'), QString(below(6), u'b')},
                    .subject = std::to_string(below(3)),
                    .isDecisive = below(8) == 0});
            }
        }
        return lanes;
    }

    static QString placementError(
        const PlacedLaneItem& placed, const LaneLayout& layout, qreal width, const LaneSizes& sizes)
    {
        const auto& scale = layout.scale;
        const auto& box = placed.box;
        const qreal x = scale.xOf(placed.items.front()->from);
        const Time end = std::min(std::ranges::max(placed.items, {}, &LaneItem::to)->to, scale.to);
        if (placed.shape == Shape::Bar &&
            std::abs(box.left() - std::max(x, scale.left)) + std::abs(box.right() - scale.xOf(end)) > tolerance)
            return "a bar is not to scale";
        if (placed.shape == Shape::Tick && std::abs(box.center().x() - x) > tolerance)
            return "a tick is not at its time";
        if (placed.shape == Shape::Mark &&
            (box.left() < x - tolerance || box.left() > x + markShiftMax * sizes.markWidth + tolerance))
            return "a mark is not at its time";
        const auto bounds = placed.label.isEmpty() ? box : box.united(placed.labelBox);
        if (bounds.left() < scale.left - sizes.tickWidth || bounds.right() > width ||
            bounds.top() < placed.line * layout.lineHeight || bounds.bottom() > (placed.line + 1) * layout.lineHeight)
            return "an item leaves its line";
        return QFontMetricsF(sizes.boldFont).horizontalAdvance(placed.label) > placed.labelBox.width()
            ? "a label is cut"
            : "";
    }

    /// A mark may lie on a bar, and a label on its background bar.
    static QString overlapError(const PlacedLaneItem& placed, const PlacedLaneItem& other)
    {
        const auto overlaps = [](const QRectF& a, const QRectF& b) { return a.intersected(b).width() > tolerance; };
        const bool isMarkOnBar =
            placed.shape != other.shape && placed.shape != Shape::Tick && other.shape != Shape::Tick;
        if (!isMarkOnBar && overlaps(placed.box, other.box))
            return "two items overlap";
        if (overlaps(placed.labelBox, other.labelBox))
            return "two labels overlap";
        const qreal gap = placed.labelBox.isEmpty() ? 0 : LaneSizes(Theme::font()).textHeight;
        if (overlaps(placed.labelBox.adjusted(-gap, 0, gap, 0), other.labelBox))
            return "two labels run together";
        return placed.backgroundBar != &other.item() && overlaps(placed.labelBox, other.box) ? "a label hides an item"
                                                                                             : "";
    }

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    /// "notifies" on the bar of a killed node would say that the dead node notifies.
    void labelStaysOffBarThatBeginsAfterItsMark()
    {
        Lanes lanes{.labStart = start, .from = start, .to = start + 30s};
        lanes.rows.resize(1, {.cells = {"node"}});
        lanes.rows[0].items = {{.shape = Shape::Mark, .from = start + 5s, .to = start + 5s, .labels = {"notifies"}},
            {.shape = Shape::Bar, .from = start + 5500ms, .to = start + 30s, .icon = Symbol::Cross}};
        for (const auto& placed : layOutLanes(lanes, {1000, 300}, LaneSizes(Theme::font())).items)
            QVERIFY(!placed.backgroundBar);
    }

    void foldedAxisNamesEachTimeOnce()
    {
        TimeScale scale{.from = start, .to = start + 1s, .left = 0, .right = 400};
        scale.points = {{.at = start, .x = 0}, {.at = start + 1ms, .x = 200}, {.at = scale.to, .x = 400}};
        QCOMPARE(computeRulerMarks(scale, start, 50).size(), std::size_t{2});
    }

    void prefersShortLabelToOneThatStartsBeforeItsMark()
    {
        Lanes lanes{.labStart = start, .from = start, .to = start + 30s};
        lanes.rows.resize(1, {.cells = {"node"}});
        lanes.rows[0].items.push_back(
            {.shape = Shape::Mark, .from = start + 28s, .to = start + 28s, .labels = {QString(50, u'n'), "b"}});
        QCOMPARE(layOutLanes(lanes, {1000, 300}, LaneSizes(Theme::font())).items.at(0).label, "b");
    }

    /// One time could be hidden by a step's label, and would not show the scale anyway.
    void narrowAxisHasTwoTimes()
    {
        for (auto length = 1s; length < 10min; length += 7s) {
            const TimeScale scale{.from = start + 3s, .to = start + 3s + length, .left = 140, .right = 290};
            QVERIFY2(computeRulerMarks(scale, start, 85).size() >= 2, qPrintable(QString::number(length.count())));
        }
    }

    void headingIsWholeOnAPhone()
    {
        const Lanes lanes{
            .labStart = start, .from = start, .to = start + 30s, .headings = {"samples of alertmanager-1"}};
        const LaneSizes sizes(Theme::font());
        const auto layout = layOutLanes(lanes, {390, 300}, sizes);
        QVERIFY(layout.headingsRight - layout.columnEdges.first() >
            QFontMetricsF(sizes.boldFont).horizontalAdvance(lanes.headings.first()));
    }

    void invariantsHoldForRandomContent()
    {
        const LaneSizes sizes(Theme::font());
        const auto first = unsigned(std::max(1, qEnvironmentVariableIntValue("HALAB_SEED")));
        for (auto seed = first; seed < first + 200; ++seed) {
            std::mt19937 random(seed);
            const auto lanes = randomLanes(random);
            const QSizeF size{300 + qreal(random() % 1500), 60 + qreal(random() % 900)};
            const auto layout = layOutLanes(lanes, size, sizes);
            QString error = sizes.axisHeight + layout.visibleLineCount * layout.lineHeight > size.height()
                ? "a row is half hidden"
                : "";
            std::vector<const LaneItem*> drawn;
            for (const auto& placed : layout.items) {
                error += placementError(placed, layout, size.width(), sizes);
                for (const auto& other : layout.items)
                    if (&other != &placed && other.line == placed.line)
                        error += overlapError(placed, other);
                drawn.append_range(placed.items);
            }
            for (const auto& row : lanes.rows)
                for (const auto& item : row.items)
                    if (item.from >= lanes.from && item.from <= lanes.to && std::ranges::count(drawn, &item) != 1)
                        error += "an item is not drawn exactly once";
            QVERIFY2(error.isEmpty(), qPrintable(QString("seed %1: %2").arg(seed).arg(error)));
        }
    }

    void labelsDecisiveMarkInABurst()
    {
        Lanes lanes{.labStart = start, .from = start, .to = start + 10s, .rows = {{.cells = {"webhook"}}}};
        for (int i = 0; i < 40; ++i)
            lanes.rows[0].items.push_back({.from = start + 5s, .labels = {QString::number(i)}, .isDecisive = i == 17});
        const auto layout = layOutLanes(lanes, {1000, 40}, LaneSizes(Theme::font()));
        QCOMPARE(layout.items.size(), std::size_t{markShiftMax + 1});
        QCOMPARE(layout.items.back().label, "17");
    }

    void mergedMarksNameTheirItems()
    {
        Lanes lanes{.labStart = start, .from = start, .to = start + 10s, .rows = {{.cells = {"node"}}}};
        lanes.rows[0].items.resize(markShiftMax + 1, {.from = start + 5s, .labels = {"stopped"}});
        lanes.rows[0].items.push_back({.from = start + 5s, .labels = {"started"}});
        QCOMPARE(layOutLanes(lanes, {1000, 40}, LaneSizes(Theme::font())).items.back().label, "(stopped, started)");
    }

    void foldedAxisUsesTheWholeWidth()
    {
        const Lanes lanes{.from = start,
            .to = start + 1h,
            .isFolded = true,
            .rows = {{.cells = {"am"}, .items = {{.from = start}, {.from = start + 1h}}}}};
        const auto scale = layOutLanes(lanes, {1000, 100}, LaneSizes(Theme::font())).scale;
        QCOMPARE(scale.xOf(lanes.to), scale.right);
        QCOMPARE(scale.folds.size(), std::size_t{1});
    }
};

HALAB_TEST(LaneLayoutTest, "lane_layout")
#include "lane_layout_test.moc"
