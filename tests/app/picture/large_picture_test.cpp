// Tests TopologyView with small and large clusters: layout without overlaps, zoom, navigation, drag and drop, and image
// export.

#include "app/lab_window.h"
#include "app/picture/synthetic_cluster.h"
#include "cluster/picture/link_routing.h"
#include "gui/kit/widgets/controls/touch_gestures.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/topology_export.h"
#include "gui/views/topology/topology_view.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QAccessible>
#include <QMenu>
#include <QSignalSpy>
#include <QToolButton>
#include <QXmlStreamReader>

#include <random>

using namespace halab;
using namespace halab::app;
using test::SyntheticClusterSpec;

Q_DECLARE_METATYPE(SyntheticClusterSpec)

namespace large_picture {

using lab::picture::Box;
using lab::picture::LinkVisibility;

const SyntheticClusterSpec largestCluster{
    .prometheus = 8, .alertmanagers = 9, .targets = 500, .machines = 9, .zones = 3, .jobs = 5};
const SyntheticClusterSpec mediumCluster{
    .prometheus = 6, .alertmanagers = 3, .targets = 42, .machines = 9, .zones = 3, .hasPlacedTargets = true};

lab::Snapshot randomCluster(std::mt19937& random)
{
    const auto randomBetween = [&](int low, int high) { return low + int(random() % unsigned(high - low + 1)); };
    const auto oneIn = [&](int count) { return randomBetween(1, count) == 1; };
    auto cluster = test::makeClusterSnapshot({.prometheus = randomBetween(1, 8),
        .alertmanagers = randomBetween(1, 9),
        .targets = oneIn(12) ? randomBetween(100, 500) : randomBetween(0, 20),
        .machines = oneIn(4) ? 0 : randomBetween(1, 18),
        .zones = randomBetween(0, 4),
        .jobs = randomBetween(1, 6),
        .receivers = randomBetween(0, 4),
        .stores = oneIn(4) ? randomBetween(1, 2) : 0,
        .hasPlacedTargets = oneIn(3),
        .prefix = oneIn(4) ? std::string(std::size_t(randomBetween(1, 30)), 'm') : ""});
    const auto& machines = cluster.site.machines;
    for (auto& node : cluster.nodes) {
        if (oneIn(6) && node.kind != lab::NodeKind::Target)
            node.machine = machines.empty() || oneIn(3) ? "" : machines[random() % machines.size()].name;
        if (node.kind == lab::NodeKind::Store && oneIn(2))
            node.kind = lab::NodeKind::Balancer; // adds a column that links must route around
        node.hasVolume = !oneIn(10) || node.kind == lab::NodeKind::Target;
        node.mayShareMachine = oneIn(20) && node.kind != lab::NodeKind::Target;
    }
    const int linkRemovalOdds = randomBetween(3, 200);
    std::erase_if(cluster.links,
        [&](const auto& link) { return link.layer != lab::LinkLayer::Gossip && oneIn(linkRemovalOdds); });
    for (int cuts = randomBetween(0, 3); cuts > 0 && !cluster.links.empty(); --cuts) {
        const auto link = cluster.links[random() % cluster.links.size()];
        test::cutLinks(cluster, link.from, link.to);
    }
    return cluster;
}

/// Returns true if the segment from `a` to `b` intersects `box` (Liang-Barsky algorithm).
bool segmentIntersectsBox(const lab::picture::Point& a, const lab::picture::Point& b, const Box& box)
{
    double from = 0, to = 1;
    const auto clip = [&](double delta, double distance) {
        if (delta < 0)
            from = std::max(from, distance / delta);
        else if (delta > 0)
            to = std::min(to, distance / delta);
        return from <= to && (delta != 0 || distance >= 0);
    };
    return clip(a.x - b.x, a.x - box.x) && clip(b.x - a.x, box.right() - a.x) && clip(a.y - b.y, a.y - box.y) &&
        clip(b.y - a.y, box.bottom() - a.y);
}

/// Describes the first machine or zone frame that is clipped or misplaced. Returns an empty string if there is none.
std::string findFrameProblem(const lab::picture::DiagramScene& scene)
{
    const auto& [plan, layout, em] = scene;
    for (std::size_t i = 0; i < plan.frames.size(); ++i) {
        const auto& frame = plan.frames[i];
        const auto& [box, title, column] = layout.frames[i];
        const auto isPlacedCorrectly = [&, box = box](const Box& other, bool belongs) {
            return belongs ? toQRectF(box).contains(toQRectF(other)) : !box.intersects(other);
        };
        const auto text = titleFigure(scene, i);
        if (!isPlacedCorrectly(title, true) || paintedTextWidth(text.text, text.width, true) > title.width)
            return "the title of " + frame.name + " is cut";
        if (!QRectF(0, 0, layout.size.width, layout.size.height).contains(toQRectF(box)))
            return frame.name + " leaves the picture";
        for (std::size_t k = i + 1; k < plan.frames.size(); ++k)
            if (!isPlacedCorrectly(layout.frames[k].box, frame.isZone && plan.frames[k].zone == frame.name))
                return frame.name + " and " + plan.frames[k].name;
        for (const auto& node : plan.nodes) {
            const auto machine = std::ranges::find(plan.frames, node.machine, &lab::picture::DiagramFrame::name);
            const auto* job = plan.jobOf(node.name);
            const bool belongs = node.machine == frame.name || (job && job->zone == frame.name) ||
                (machine != plan.frames.end() && machine->zone == frame.name);
            if (!isPlacedCorrectly(layout.cards.at(node.name).card, belongs))
                return frame.name + " and " + node.name;
        }
    }
    return {};
}

/// Describes the first node whose text does not fit its card. Returns an empty string if there is none.
std::string findClippedName(const TopologyView& view)
{
    const auto& scene = view.scene();
    const auto& form = view.cardStyle();
    for (const auto& node : scene.plan.nodes) {
        const auto& card = scene.layout.cards.at(node.name).card;
        lab::picture::Figures parts;
        if (scene.plan.jobOf(node.name))
            addJobCardContent(scene, node, {}, parts);
        for (const auto& part : parts)
            if (!toQRectF(card).contains(toQRectF(part.box)) ||
                (!part.text.empty() && paintedTextWidth(part.text, part.width, part.isBold) > part.box.width + 0.01))
                return "a part of " + node.name + " is cut";
        const bool isBare = node.kind == lab::NodeKind::Target || form.kind == NodeCardStyle::Kind::Icon;
        const QFontMetricsF metrics(node.kind == lab::NodeKind::Target ? form.targetFont() : form.nameFont());
        const qreal needed =
            metrics.horizontalAdvance(QString::fromStdString(node.name)) + (isBare ? 0 : 2 * form.padding());
        if (parts.empty() && needed > card.width + 0.01)
            return node.name + " is cut";
    }
    return {};
}

/// Describes the first link label that overlaps one of `occupiedBoxes`, overlaps another label or leaves the scene.
/// Returns an empty string if there is no such label.
std::string findLinkLabelProblem(
    const TopologyView& view, const std::vector<std::pair<std::string, Box>>& occupiedBoxes)
{
    const auto& size = view.scene().layout.size;
    for (const auto& label : view.linkLabels()) {
        const QRectF& textRect = label.placement.textBox;
        const auto description = "the label of " + label.link.from + " to " + label.link.to;
        if (textRect.isNull())
            continue;
        if (!QRectF(0, 0, size.width, size.height).contains(textRect))
            return description + " leaves the picture";
        const auto overlapsBox = [&](const auto& item) { return textRect.intersects(toQRectF(item.second)); };
        const auto overlapsLabel = [&](const auto& item) {
            return &item != &label && textRect.intersects(item.placement.textBox);
        };
        if (std::ranges::any_of(occupiedBoxes, overlapsBox) || std::ranges::any_of(view.linkLabels(), overlapsLabel))
            return description + " covers something";
    }
    return {};
}

/// Describes an element that overlaps another, is clipped or leaves the scene. Returns an empty string if there is
/// none.
std::string findLayoutProblem(const TopologyView& view)
{
    const auto& [plan, layout, em] = view.scene();
    const QRectF sceneRect(0, 0, layout.size.width, layout.size.height);
    std::vector<std::pair<std::string, Box>> occupiedBoxes;
    for (const auto& [name, place] : layout.cards)
        occupiedBoxes.emplace_back(name, place.card);
    for (std::size_t i = 0; i < plan.frames.size(); ++i)
        occupiedBoxes.emplace_back("the title of " + plan.frames[i].name, layout.frames[i].title);
    for (const auto& [name, box] : occupiedBoxes) {
        if (!sceneRect.contains(toQRectF(box)))
            return name + " leaves the picture";
        for (const auto& other : occupiedBoxes)
            if (&other.second != &box && other.second.intersects(box))
                return name + " covers " + other.first;
    }
    auto links = plan.links;
    links.append_range(plan.missingLinks);
    for (const auto& link : links)
        for (const auto& path : {routeLink(layout, link), linkPath(view.scene(), link, {})}) {
            const auto bounds = boundsOf(path).expanded(0.5);
            if (path.empty() || !sceneRect.contains(toQRectF(bounds)))
                return link.from + " to " + link.to + " leaves the picture";
            for (const auto& [name, box] : occupiedBoxes) {
                const bool isEnd = name == link.from || name == link.to;
                if (!box.intersects(bounds) || (isEnd && layout.cards.at(name).anchor.width < box.width))
                    continue;
                for (std::size_t i = 1; i < path.size(); ++i)
                    if (segmentIntersectsBox(path[i - 1], path[i], box.expanded(-0.5)))
                        return link.from + " to " + link.to + " crosses " + name;
            }
        }
    return findFrameProblem(view.scene()) + findClippedName(view) + findLinkLabelProblem(view, occupiedBoxes);
}

} // namespace large_picture

class TopologyLayoutTest : public QObject {
    Q_OBJECT

    static void showCluster(TopologyView& view, const lab::Snapshot& cluster, QSize size = {1000, 640})
    {
        view.resize(size);
        view.showSnapshot(std::make_shared<const lab::Snapshot>(cluster));
        view.show();
        connect(&view, &TopologyView::nodeSelected, &view, &TopologyView::setSelectedNode);
    }

    static std::size_t frameIndexOf(const TopologyView& view, const std::string& name)
    {
        const auto& frames = view.plan().frames;
        return std::size_t(std::ranges::find(frames, name, &lab::picture::DiagramFrame::name) - frames.begin());
    }

    /// Returns "<from> <to>" for each link that belongs to a bundle but is currently drawn separately.
    static QStringList unbundledLinks(const TopologyView& view)
    {
        QStringList out;
        for (const auto* links : {&view.plan().links, &view.plan().missingLinks})
            for (const auto& link : *links)
                if (view.plan().bundleOf(link) &&
                    linkVisibility(view.plan(), link, view.focus()) == large_picture::LinkVisibility::Separate)
                    out << QString::fromStdString(link.from + " " + link.to);
        return out;
    }

    /// Presses the mouse button at `from` and moves to `to`, without releasing it.
    static void dragTo(TopologyView& view, const QPointF& from, const QPointF& to)
    {
        QTest::mousePress(&view, Qt::LeftButton, {}, from.toPoint());
        QTest::mouseMove(&view, to.toPoint());
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }

    void randomClustersHaveNoOverlaps()
    {
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        std::mt19937 random{unsigned(seed)};
        std::size_t labels = 0;
        for (int i = 0; i < std::max(test::isWholeSweep() ? 200 : 50, qEnvironmentVariableIntValue("HALAB_CASES"));
             ++i) {
            const auto cluster = std::make_shared<const lab::Snapshot>(large_picture::randomCluster(random));
            // The size of the topology view in windows of 1366 × 768 and 1920 × 1080.
            for (const QSize size : {QSize(704, 400), QSize(1258, 712)}) {
                TopologyView view;
                view.resize(size);
                view.showSnapshot(cluster);
                (void)view.grab(); // labels are positioned during painting
                labels += view.linkLabels().size();
                const auto problem = large_picture::findLayoutProblem(view);
                if (!problem.empty())
                    test::saveScreenshot(view, QStringLiteral("large-fault"));
                QVERIFY2(problem.empty(),
                    (problem + ", in cluster " + std::to_string(i) + " of seed " + std::to_string(seed)).c_str());
                const bool showsAllNodes = std::ranges::all_of(view.plan().nodes,
                    [&](const auto& node) { return QRectF(view.rect()).contains(view.cardRect(node.name.c_str())); });
                QVERIFY(view.cardStyle().em() * view.scale() >= (showsAllNodes ? 5.2 : 8.4));
            }
        }
        QVERIFY(labels > 100);
    }

    void laysOutSampleClusterSizes_data()
    {
        QTest::addColumn<SyntheticClusterSpec>("size");
        QTest::newRow("01") << SyntheticClusterSpec{1, 1, 0, 0, 0, 1, 0};
        QTest::newRow("02") << SyntheticClusterSpec{2, 2, 1, 2};
        QTest::newRow("03") << SyntheticClusterSpec{2, 3, 4, 3, 3};
        QTest::newRow("04") << SyntheticClusterSpec{2, 3, 3, 5, 2, 1, 2, 1, true};
        QTest::newRow("05") << SyntheticClusterSpec{4, 5, 9};
        QTest::newRow("06") << large_picture::mediumCluster;
        QTest::newRow("07") << SyntheticClusterSpec{4, 4, 120, 4, 2, 3, 3, 1};
        QTest::newRow("08") << SyntheticClusterSpec{8, 9, 9};
        QTest::newRow("09") << SyntheticClusterSpec{8, 9, 60, 17, 0, 2, 2};
        QTest::newRow("10") << large_picture::largestCluster;
    }

    void laysOutSampleClusterSizes()
    {
        QFETCH(SyntheticClusterSpec, size);
        auto cluster = test::makeClusterSnapshot(size);
        if (size.targets > 8) {
            test::nodeOf(cluster, "app-5").state = lab::NodeState::Stopped;
            test::nodeOf(cluster, "alertmanager-2").hasVolume = false;
            test::cutLinks(cluster, "prometheus-2", "alertmanager-1");
        }
        if (size.zones > 1 && size.targets > 8)
            test::failZone(cluster, std::size_t(size.zones - 1), size.zones == 3);
        TopologyView view;
        showCluster(view, cluster, {1258, 760});
        QCOMPARE(large_picture::findLayoutProblem(view), std::string());
        for (const auto mode : {Theme::Mode::Dark, Theme::Mode::Light}) {
            Theme::instance().apply(mode);
            test::saveScreenshot(view,
                QStringLiteral("large-%1-%2")
                    .arg(QLatin1String(QTest::currentDataTag()),
                        QLatin1String(mode == Theme::Mode::Dark ? "dark" : "light")));
        }
    }

    void bundlesLinksExceptFaultyOrSelectedOnes()
    {
        auto cluster = test::makeClusterSnapshot({8, 9, 9});
        TopologyView view;
        showCluster(view, cluster);
        QCOMPARE(view.plan().bundles.size(), std::size_t{4});
        QCOMPARE(unbundledLinks(view), QStringList());
        test::cutLinks(cluster, "prometheus-2", "alertmanager-5");
        std::erase_if(
            cluster.links, [](const auto& link) { return link.from == "prometheus-7" && link.to == "alertmanager-3"; });
        for (auto& link : cluster.links)
            if (link.from == "alertmanager-6" && link.to == "alertmanager-9") {
                link.degraded = true;
                link.fault = "UDP blocked";
            }
        const auto before = view.cardRect("alertmanager-9");
        view.showSnapshot(std::make_shared<const lab::Snapshot>(cluster));
        QCOMPARE(unbundledLinks(view),
            (QStringList{
                "prometheus-2 alertmanager-5", "alertmanager-6 alertmanager-9", "prometheus-7 alertmanager-3"}));
        QCOMPARE(view.cardRect("alertmanager-9"), before);
        test::saveScreenshot(view, QStringLiteral("large-news"));
        QCOMPARE(view.linkLabels().size(), std::size_t{3});
        view.setSelectedNode("prometheus-4");
        QCOMPARE(unbundledLinks(view).filter("prometheus-4").size(), 9 + 1);
        test::saveScreenshot(view, QStringLiteral("large-selected"));
    }

    void marksCutOffZoneInsteadOfItsLinks()
    {
        auto cluster = test::makeClusterSnapshot(large_picture::mediumCluster);
        test::failZone(cluster, 1, false);
        TopologyView view;
        showCluster(view, cluster);
        QCOMPARE(unbundledLinks(view), QStringList());
        const auto childIndex = int(view.plan().nodes.size() + frameIndexOf(view, "zone-2"));
        QCOMPARE(QAccessible::queryAccessibleInterface(&view)->child(childIndex)->text(QAccessible::Name),
            QStringLiteral("zone-2 · cut off"));
    }

    void clickingDotSelectsTarget()
    {
        TopologyView view;
        showCluster(view, test::makeClusterSnapshot({.targets = 12, .jobs = 2}));
        QCOMPARE(view.plan().jobs.size(), std::size_t{2});
        QCOMPARE(view.scale(), 1.0);
        const auto dot = dotBox(view.scene(), view.plan().cardOf("app-2")->name, 2);
        QTest::mouseClick(&view, Qt::LeftButton, {}, toQPointF(dot.center()).toPoint());
        QCOMPARE(view.selectedNode(), QStringLiteral("app-6"));
    }

    void selectsLinksAndFramesByMouseAndKeys()
    {
        TopologyView view;
        showCluster(view, test::makeClusterSnapshot(large_picture::mediumCluster), {1200, 800});
        const QSignalSpy linkMenuSpy(&view, &TopologyView::linkMenuRequested),
            frameMenuSpy(&view, &TopologyView::frameMenuRequested);
        const auto card = view.cardRect("alertmanager-2");
        QTest::mouseClick(&view, Qt::LeftButton, {}, QPointF(card.left() - 9, card.center().y()).toPoint());
        auto* list = view.findChild<QMenu*>(QStringLiteral("linkList"));
        QVERIFY(list && list->actions().size() == 6);
        list->actions()[3]->trigger();
        delete list;
        QCOMPARE(unbundledLinks(view), QStringList{"prometheus-4 alertmanager-2"});
        QCOMPARE(view.accessibleDescription(), QStringLiteral("prometheus-4 to alertmanager-2: healthy"));
        QTest::keyClick(&view, Qt::Key_Escape);
        QVERIFY(!view.selectedLink());
        view.setSelectedNode("prometheus-1");
        for (const auto key : {Qt::Key_L, Qt::Key_L, Qt::Key_M})
            QTest::keyClick(&view, key);
        QCOMPARE(linkMenuSpy.size(), 2);
        QCOMPARE(linkMenuSpy.back()[0].toString(), QStringLiteral("prometheus-1"));
        for (const auto key : {Qt::Key_G, Qt::Key_Return})
            QTest::keyClick(&view, key);
        QTest::mouseClick(
            &view, Qt::LeftButton, {}, view.frameTitleRect(frameIndexOf(view, "zone-3")).center().toPoint());
        QCOMPARE(frameMenuSpy.size(), 2);
        QCOMPARE(frameMenuSpy.front().first(2), (QVariantList{"machine-1", false}));
        QCOMPARE(frameMenuSpy.back().first(2), (QVariantList{"zone-3", true}));
    }

    void dragsNodeToMachineOrZone_data()
    {
        QTest::addColumn<QString>("dropTarget");
        QTest::addColumn<QString>("dragMode");
        QTest::addColumn<bool>("expectsMove");
        QTest::newRow("another machine") << "machine-2"
                                         << "" << true;
        QTest::newRow("an empty machine") << "machine-5"
                                          << "" << true;
        QTest::newRow("a zone") << "zone-2"
                                << "" << true;
        QTest::newRow("its own machine") << "machine-1"
                                         << "" << false;
        QTest::newRow("with Esc") << "machine-2"
                                  << "escape" << false;
        QTest::newRow("in an exercise") << "machine-2"
                                        << "fixed" << false;
    }

    void dragsNodeToMachineOrZone()
    {
        QFETCH(QString, dropTarget);
        QFETCH(QString, dragMode);
        QFETCH(bool, expectsMove);
        TopologyView view;
        auto* editor = new TopologyEditor(view);
        editor->setEnabled(dragMode != u"fixed");
        showCluster(view, test::makeClusterSnapshot({.machines = 5, .zones = 2}));
        QStringList dropped;
        connect(editor, &TopologyEditor::editRequested, &view, [&](const lab::DesignEdit& edit) {
            dropped << QString::fromStdString(edit.verb + " " + edit.name + " " + edit.to);
        });
        const auto to = view.frameTitleRect(frameIndexOf(view, dropTarget.toStdString())).center();
        dragTo(view, view.cardRect("prometheus-1").center(), to);
        if (dropTarget == u"machine-5")
            test::saveScreenshot(view, QStringLiteral("large-dragged"));
        if (dragMode == u"escape")
            QTest::keyClick(&view, Qt::Key_Escape);
        QTest::mouseRelease(&view, Qt::LeftButton, {}, to.toPoint());
        QCOMPARE(dropped, expectsMove ? QStringList{"move prometheus-1 " + dropTarget} : QStringList());
    }

    void zoomsAndPans()
    {
        TopologyView view;
        showCluster(view, test::makeClusterSnapshot(large_picture::largestCluster), {704, 300});
        for (int i = 0; i < 3; ++i) // This unfolds the replicas.
            QTest::keyClick(&view, Qt::Key_Plus);
        const auto isInView = [&](const char* node) { return QRectF(view.rect()).contains(view.cardRect(node)); };
        QVERIFY(!isInView("alertmanager-1"));
        view.setSelectedNode("alertmanager-1");
        QVERIFY(isInView("alertmanager-1"));
        const auto position = view.cardRect("alertmanager-1").center();
        const qreal initialScale = view.scale();
        QWheelEvent wheel(position, position, {}, {0, 240}, {}, Qt::ControlModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&view, &wheel);
        QVERIFY(view.scale() > initialScale * 1.4);
        QVERIFY(QLineF(view.cardRect("alertmanager-1").center(), position).length() < 2);
        dragTo(view, {2, 100}, {2, 140});
        QTest::mouseRelease(&view, Qt::LeftButton, {}, {2, 140});
        QVERIFY(QLineF(view.cardRect("alertmanager-1").center(), position + QPointF(0, 40)).length() < 2);
        QTest::keyClick(&view, Qt::Key_Minus);
        QVERIFY(view.scale() < initialScale * 1.3);
        view.findChild<QToolButton*>(QStringLiteral("pictureFit"))->click();
        for (const auto& node : view.plan().nodes)
            QVERIFY2(isInView(node.name.c_str()), node.name.c_str());
        QRectF drawing;
        for (const auto& node : view.plan().nodes)
            drawing |= view.cardRect(node.name.c_str());
        QVERIFY(drawing.width() >= 0.85 * view.width());
    }

    void pinchGestureZooms()
    {
        TouchGestures::install();
        TopologyView view;
        showCluster(view, test::makeClusterSnapshot({}));
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        auto* touchDevice = QTest::createTouchDevice();
        touchDevice->setParent(this);
        auto* window = view.windowHandle();
        QTest::touchEvent(window, touchDevice).press(0, {400, 20}).press(1, {500, 20});
        QTest::touchEvent(window, touchDevice).move(0, {350, 20}).move(1, {550, 20});
        QTest::touchEvent(window, touchDevice).release(0, {350, 20}).release(1, {550, 20});
        QVERIFY2(std::abs(view.scale() - 2) < 0.01, qPrintable(QString::number(view.scale())));
    }

    void openingInspectorDoesNotMoveNodes_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QSize>("size");
        for (const char* name : {"lose-one-prometheus", "build-a-pair"})
            for (const QSize size : {QSize(1366, 768), QSize(1920, 1080)})
                QTest::addRow("%s-%d", name, size.width()) << name << size;
    }

    void openingInspectorDoesNotMoveNodes()
    {
        QFETCH(QString, name);
        QFETCH(QSize, size);
        QSettings().setValue(QStringLiteral("details"), false);
        test::LabWindow lab(size);
        test::Student student(lab.window());
        lab.open(name);
        lab.picture(QStringLiteral("large-closed-") + QLatin1String(QTest::currentDataTag()));
        const auto& topology = *lab.page().topology();
        const auto before = topology.cardRect("alertmanager-2");
        const int width = topology.width();
        student.clickNode("prometheus-1");
        lab.picture(QStringLiteral("large-open-") + QLatin1String(QTest::currentDataTag()));
        QVERIFY(lab.page().inspector()->isVisible());
        QCOMPARE(topology.width(), width);
        QCOMPARE(topology.cardRect("alertmanager-2"), before);
    }

    /// Pressing a node opens the inspector, which shrinks the view and moves the node. The mouse release then lands on
    /// the background, but must not select the cluster.
    void aNodeThatMovesUnderThePointerStaysSelected()
    {
        TopologyView view;
        showCluster(view, test::makeClusterSnapshot({}));
        connect(&view, &TopologyView::nodePressed, &view, [&] { view.resize(500, 640); });
        const QSignalSpy cluster(&view, &TopologyView::clusterSelected);
        const auto position = view.cardRect("prometheus-1").topRight().toPoint() + QPoint(-4, 4);
        QTest::mouseClick(&view, Qt::LeftButton, {}, position);
        QVERIFY(!view.cardRect("prometheus-1").contains(position) && cluster.isEmpty());
    }

    void exportsPngAndSvg()
    {
        const QTemporaryDir folder;
        TopologyView view;
        QVERIFY(!writeTopologyImage(view, folder.filePath("none.svg")));
        showCluster(view,
            test::makeClusterSnapshot({.prometheus = 8, .alertmanagers = 9, .machines = 9, .prefix = "<b>&\""}),
            {500, 300});
        QVERIFY(
            writeTopologyImage(view, folder.filePath("a.png")) && writeTopologyImage(view, folder.filePath("a.SVG")));
        QVERIFY(!writeTopologyImage(view, folder.filePath("a.gif")) &&
            !writeTopologyImage(view, folder.filePath("no/a.png")));
        QCOMPARE(QImage(folder.filePath("a.png")).height(), qRound(2 * view.scene().layout.size.height));
        QFile svg(folder.filePath("a.SVG"));
        QVERIFY(svg.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&svg);
        QStringList texts;
        while (!xml.atEnd())
            if (xml.readNext() == QXmlStreamReader::StartElement && xml.name() == u"text")
                texts << xml.readElementText();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QVERIFY(texts.contains("<b>&\"alertmanager-9") && texts.contains("<b>&\"machine-9"));
    }
};

HALAB_TEST(TopologyLayoutTest, "large_picture")
#include "large_picture_test.moc"
