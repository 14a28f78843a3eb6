// Tests TopologyView with clusters of every size: no overlaps, and working zoom, navigation and drag and drop.

#include "app/lab_window.h"
#include "app/made_cluster.h"
#include "cluster/picture/ways.h"
#include "gui/kit/widgets/touch.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/picture_file.h"
#include "gui/views/topology/topology_view.h"
#include "support/registry.h"

#include <QAccessible>
#include <QMenu>
#include <QSignalSpy>
#include <QToolButton>
#include <QXmlStreamReader>

#include <random>

using namespace halab;
using namespace halab::app;
using test::ClusterSize;

Q_DECLARE_METATYPE(ClusterSize)

namespace large_picture {

using lab::picture::Box;
using lab::picture::Shown;

const ClusterSize largest{.prometheus = 8, .alertmanagers = 9, .targets = 500, .machines = 9, .zones = 3, .jobs = 5};
const ClusterSize middling{
    .prometheus = 6, .alertmanagers = 3, .targets = 42, .machines = 9, .zones = 3, .hasPlacedTargets = true};

lab::Snapshot randomCluster(std::mt19937& random)
{
    const auto upTo = [&](int least, int most) { return least + int(random() % unsigned(most - least + 1)); };
    const auto oneIn = [&](int count) { return upTo(1, count) == 1; };
    auto cluster = test::madeCluster({.prometheus = upTo(1, 8),
        .alertmanagers = upTo(1, 9),
        .targets = oneIn(12) ? upTo(100, 500) : upTo(0, 20),
        .machines = oneIn(4) ? 0 : upTo(1, 18),
        .zones = upTo(0, 4),
        .jobs = upTo(1, 6),
        .receivers = upTo(0, 4),
        .stores = oneIn(4) ? upTo(1, 2) : 0,
        .hasPlacedTargets = oneIn(3),
        .prefix = oneIn(4) ? std::string(std::size_t(upTo(1, 30)), 'm') : ""});
    const auto& machines = cluster.site.machines;
    for (auto& node : cluster.nodes) {
        if (oneIn(6) && node.kind != lab::NodeKind::Target)
            node.machine = machines.empty() || oneIn(3) ? "" : machines[random() % machines.size()].name;
        if (node.kind == lab::NodeKind::Store && oneIn(2))
            node.kind = lab::NodeKind::Balancer; // adds a column that links must route around
        node.hasVolume = !oneIn(10) || node.kind == lab::NodeKind::Target;
        node.mayShareMachine = oneIn(20) && node.kind != lab::NodeKind::Target;
    }
    const int rarely = upTo(3, 200);
    std::erase_if(
        cluster.links, [&](const auto& link) { return link.layer != lab::LinkLayer::Gossip && oneIn(rarely); });
    for (int cuts = upTo(0, 3); cuts > 0 && !cluster.links.empty(); --cuts) {
        const auto link = cluster.links[random() % cluster.links.size()];
        test::cutLinks(cluster, link.from, link.to);
    }
    return cluster;
}

/// Returns true if the segment from `a` to `b` intersects `box` (Liang-Barsky algorithm).
bool crosses(const lab::picture::Point& a, const lab::picture::Point& b, const Box& box)
{
    double from = 0, to = 1;
    const auto clip = [&](double speed, double distance) {
        if (speed < 0)
            from = std::max(from, distance / speed);
        else if (speed > 0)
            to = std::min(to, distance / speed);
        return from <= to && (speed != 0 || distance >= 0);
    };
    return clip(a.x - b.x, a.x - box.x) && clip(b.x - a.x, box.right() - a.x) && clip(a.y - b.y, a.y - box.y) &&
        clip(b.y - a.y, box.bottom() - a.y);
}

/// Describes the first machine or zone frame that is clipped or misplaced. Returns an empty string if there is none.
std::string faultOfFrames(const lab::picture::Scene& scene)
{
    const auto& [plan, layout, em] = scene;
    for (std::size_t i = 0; i < plan.frames.size(); ++i) {
        const auto& frame = plan.frames[i];
        const auto& [box, title, column] = layout.frames[i];
        const auto isRight = [&, box = box](const Box& other, bool belongs) {
            return belongs ? rectOf(box).contains(rectOf(other)) : !box.meets(other);
        };
        const auto text = titleFigure(scene, i);
        if (!isRight(title, true) || paintedWidth(text.text, text.width, true) > title.width)
            return "the title of " + frame.name + " is cut";
        if (!QRectF(0, 0, layout.size.width, layout.size.height).contains(rectOf(box)))
            return frame.name + " leaves the picture";
        for (std::size_t k = i + 1; k < plan.frames.size(); ++k)
            if (!isRight(layout.frames[k].box, frame.isZone && plan.frames[k].zone == frame.name))
                return frame.name + " and " + plan.frames[k].name;
        for (const auto& node : plan.nodes) {
            const auto machine = std::ranges::find(plan.frames, node.machine, &lab::picture::Frame::name);
            const auto* job = plan.jobOf(node.name);
            const bool belongs = node.machine == frame.name || (job && job->zone == frame.name) ||
                (machine != plan.frames.end() && machine->zone == frame.name);
            if (!isRight(layout.places.at(node.name).card, belongs))
                return frame.name + " and " + node.name;
        }
    }
    return {};
}

/// Describes the first node whose text does not fit its card. Returns an empty string if there is none.
std::string faultOfNames(const TopologyView& view)
{
    const auto& scene = view.scene();
    const auto& form = view.cardForm();
    for (const auto& node : scene.plan.nodes) {
        const auto& card = scene.layout.places.at(node.name).card;
        lab::picture::Figures parts;
        if (scene.plan.jobOf(node.name))
            addJob(scene, node, {}, parts);
        for (const auto& part : parts)
            if (!rectOf(card).contains(rectOf(part.box)) ||
                (!part.text.empty() && paintedWidth(part.text, part.width, part.isBold) > part.box.width + 0.01))
                return "a part of " + node.name + " is cut";
        const bool isBare = node.kind == lab::NodeKind::Target || form.kind == CardForm::Kind::Shape;
        const QFontMetricsF letters(node.kind == lab::NodeKind::Target ? form.targetFont() : form.nameFont());
        const qreal needed =
            letters.horizontalAdvance(QString::fromStdString(node.name)) + (isBare ? 0 : 2 * form.pad());
        if (parts.empty() && needed > card.width + 0.01)
            return node.name + " is cut";
    }
    return {};
}

/// Describes the first link label that overlaps something or leaves the scene. Returns an empty string if there is
/// none.
std::string faultOfLabels(const TopologyView& view, const std::vector<std::pair<std::string, Box>>& solid)
{
    const auto& size = view.scene().layout.size;
    for (const auto& label : view.linkLabels()) {
        const QRectF& words = label.place.words;
        const auto its = "the label of " + label.link.from + " to " + label.link.to;
        if (words.isNull())
            continue;
        if (!QRectF(0, 0, size.width, size.height).contains(words))
            return its + " leaves the picture";
        const auto isCovered = [&](const auto& one) { return words.intersects(rectOf(one.second)); };
        const auto isOther = [&](const auto& one) { return &one != &label && words.intersects(one.place.words); };
        if (std::ranges::any_of(solid, isCovered) || std::ranges::any_of(view.linkLabels(), isOther))
            return its + " covers something";
    }
    return {};
}

/// Describes an element that overlaps another, is clipped or leaves the scene. Returns an empty string if there is
/// none.
std::string faultOf(const TopologyView& view)
{
    const auto& [plan, layout, em] = view.scene();
    const QRectF all(0, 0, layout.size.width, layout.size.height);
    std::vector<std::pair<std::string, Box>> solid;
    for (const auto& [name, place] : layout.places)
        solid.emplace_back(name, place.card);
    for (std::size_t i = 0; i < plan.frames.size(); ++i)
        solid.emplace_back("the title of " + plan.frames[i].name, layout.frames[i].title);
    for (const auto& [name, box] : solid) {
        if (!all.contains(rectOf(box)))
            return name + " leaves the picture";
        for (const auto& other : solid)
            if (&other.second != &box && other.second.meets(box))
                return name + " covers " + other.first;
    }
    auto links = plan.links;
    links.insert(links.end(), plan.missing.begin(), plan.missing.end());
    for (const auto& link : links)
        for (const auto& way : {ownWay(layout, link), wayOf(view.scene(), link, {})}) {
            const auto bounds = boundsOf(way).grown(0.5);
            if (way.empty() || !all.contains(rectOf(bounds)))
                return link.from + " to " + link.to + " leaves the picture";
            for (const auto& [name, box] : solid) {
                const bool isEnd = name == link.from || name == link.to;
                if (!box.meets(bounds) || (isEnd && layout.places.at(name).rim.width < box.width))
                    continue;
                for (std::size_t i = 1; i < way.size(); ++i)
                    if (crosses(way[i - 1], way[i], box.grown(-0.5)))
                        return link.from + " to " + link.to + " crosses " + name;
            }
        }
    return faultOfFrames(view.scene()) + faultOfNames(view) + faultOfLabels(view, solid);
}

} // namespace large_picture

class LargePictureTest : public QObject {
    Q_OBJECT

    static void show(TopologyView& view, const lab::Snapshot& cluster, QSize size = {1000, 640})
    {
        view.resize(size);
        view.showSnapshot(std::make_shared<const lab::Snapshot>(cluster));
        view.show();
        connect(&view, &TopologyView::nodeSelected, &view, &TopologyView::setSelected);
    }

    static std::size_t frameNamed(const TopologyView& view, const std::string& name)
    {
        const auto& frames = view.plan().frames;
        return std::size_t(std::ranges::find(frames, name, &lab::picture::Frame::name) - frames.begin());
    }

    /// Returns "<from> <to>" for each link that belongs to a bundle but is currently drawn separately.
    static QStringList drawnAlone(const TopologyView& view)
    {
        QStringList out;
        for (const auto* links : {&view.plan().links, &view.plan().missing})
            for (const auto& link : *links)
                if (view.plan().bundleOf(link) &&
                    howShown(view.plan(), link, view.focus()) == large_picture::Shown::Alone)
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

    void nothingCoversAnything()
    {
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        std::mt19937 random{unsigned(seed)};
        std::size_t labels = 0;
        for (int i = 0; i < std::max(200, qEnvironmentVariableIntValue("HALAB_CASES")); ++i) {
            const auto cluster = std::make_shared<const lab::Snapshot>(large_picture::randomCluster(random));
            // The size of the topology view in windows of 1366 × 768 and 1920 × 1080.
            for (const QSize size : {QSize(704, 400), QSize(1258, 712)}) {
                TopologyView view;
                view.resize(size);
                view.setTopRoom(80);
                view.showSnapshot(cluster);
                (void)view.grab(); // labels are positioned during painting
                labels += view.linkLabels().size();
                const auto fault = large_picture::faultOf(view);
                if (!fault.empty())
                    test::saveScreenshot(view, QStringLiteral("large-fault"));
                QVERIFY2(fault.empty(),
                    (fault + ", in cluster " + std::to_string(i) + " of seed " + std::to_string(seed)).c_str());
                QVERIFY(view.cardForm().em() * view.scale() >= 8.4);
            }
        }
        QVERIFY(labels > 100);
    }

    void tenSizes_data()
    {
        QTest::addColumn<ClusterSize>("size");
        QTest::newRow("01") << ClusterSize{1, 1, 0, 0, 0, 1, 0};
        QTest::newRow("02") << ClusterSize{2, 2, 1, 2};
        QTest::newRow("03") << ClusterSize{2, 3, 4, 3, 3};
        QTest::newRow("04") << ClusterSize{2, 3, 3, 5, 2, 1, 2, 1, true};
        QTest::newRow("05") << ClusterSize{4, 5, 9};
        QTest::newRow("06") << large_picture::middling;
        QTest::newRow("07") << ClusterSize{4, 4, 120, 4, 2, 3, 3, 1};
        QTest::newRow("08") << ClusterSize{8, 9, 9};
        QTest::newRow("09") << ClusterSize{8, 9, 60, 17, 0, 2, 2};
        QTest::newRow("10") << large_picture::largest;
    }

    void tenSizes()
    {
        QFETCH(ClusterSize, size);
        auto cluster = test::madeCluster(size);
        if (size.targets > 8) {
            test::nodeOf(cluster, "app-5").state = lab::NodeState::Stopped;
            test::nodeOf(cluster, "alertmanager-2").hasVolume = false;
            test::cutLinks(cluster, "prometheus-2", "alertmanager-1");
        }
        if (size.zones > 1 && size.targets > 8)
            test::loseZone(cluster, std::size_t(size.zones - 1), size.zones == 3);
        TopologyView view;
        show(view, cluster, {1258, 760});
        QCOMPARE(large_picture::faultOf(view), std::string());
        for (const auto mode : {Theme::Mode::Dark, Theme::Mode::Light}) {
            Theme::instance().apply(mode);
            test::saveScreenshot(view,
                QStringLiteral("large-%1-%2")
                    .arg(QLatin1String(QTest::currentDataTag()),
                        QLatin1String(mode == Theme::Mode::Dark ? "dark" : "light")));
        }
    }

    void sharedLinksAreOneLineAndTheNewsStandsOut()
    {
        auto cluster = test::madeCluster({8, 9, 9});
        TopologyView view;
        show(view, cluster);
        QCOMPARE(view.plan().bundles.size(), std::size_t{4});
        QCOMPARE(drawnAlone(view), QStringList());
        test::cutLinks(cluster, "prometheus-2", "alertmanager-5");
        std::erase_if(
            cluster.links, [](const auto& link) { return link.from == "prometheus-7" && link.to == "alertmanager-3"; });
        for (auto& link : cluster.links)
            if (link.from == "alertmanager-6" && link.to == "alertmanager-9") {
                link.degraded = true;
                link.fault = "UDP blocked";
            }
        const auto before = view.cardOf("alertmanager-9");
        view.showSnapshot(std::make_shared<const lab::Snapshot>(cluster));
        QCOMPARE(drawnAlone(view),
            (QStringList{
                "prometheus-2 alertmanager-5", "alertmanager-6 alertmanager-9", "prometheus-7 alertmanager-3"}));
        QCOMPARE(view.cardOf("alertmanager-9"), before);
        test::saveScreenshot(view, QStringLiteral("large-news"));
        QCOMPARE(view.linkLabels().size(), std::size_t{3});
        view.setSelected("prometheus-4");
        QCOMPARE(drawnAlone(view).filter("prometheus-4").size(), 9 + 1);
        test::saveScreenshot(view, QStringLiteral("large-selected"));
    }

    void aFrameTellsOfTheLinksThatItCuts()
    {
        auto cluster = test::madeCluster(large_picture::middling);
        test::loseZone(cluster, 1, false);
        TopologyView view;
        show(view, cluster);
        QCOMPARE(drawnAlone(view), QStringList());
        const auto place = int(view.plan().nodes.size() + frameNamed(view, "zone-2"));
        QCOMPARE(QAccessible::queryAccessibleInterface(&view)->child(place)->text(QAccessible::Name),
            QStringLiteral("zone-2 · cut off"));
    }

    void aDotSelectsItsTarget()
    {
        TopologyView view;
        show(view, test::madeCluster({.targets = 12, .jobs = 2}));
        QCOMPARE(view.plan().jobs.size(), std::size_t{2});
        QCOMPARE(view.scale(), 1.0);
        const auto dot = dotBox(view.scene(), view.plan().cardOf("app-2")->name, 2);
        QTest::mouseClick(&view, Qt::LeftButton, {}, pointOf(dot.middle()).toPoint());
        QCOMPARE(view.selected(), QStringLiteral("app-6"));
    }

    void linksAndFramesByMouseAndKeys()
    {
        TopologyView view;
        show(view, test::madeCluster(large_picture::middling), {1200, 800});
        const QSignalSpy links(&view, &TopologyView::linkMenuWanted), places(&view, &TopologyView::placeMenuWanted);
        const auto card = view.cardOf("alertmanager-2");
        QTest::mouseClick(&view, Qt::LeftButton, {}, QPointF(card.left() - 9, card.center().y()).toPoint());
        auto* list = view.findChild<QMenu*>(QStringLiteral("linkList"));
        QVERIFY(list && list->actions().size() == 6);
        list->actions()[3]->trigger();
        delete list;
        QCOMPARE(drawnAlone(view), QStringList{"prometheus-4 alertmanager-2"});
        QCOMPARE(view.accessibleDescription(), QStringLiteral("prometheus-4 to alertmanager-2: healthy"));
        QTest::keyClick(&view, Qt::Key_Escape);
        QVERIFY(!view.selectedLink());
        view.setSelected("prometheus-1");
        for (const auto key : {Qt::Key_L, Qt::Key_L, Qt::Key_M})
            QTest::keyClick(&view, key);
        QCOMPARE(links.size(), 2);
        QCOMPARE(links.back()[0].toString(), QStringLiteral("prometheus-1"));
        for (const auto key : {Qt::Key_G, Qt::Key_Return})
            QTest::keyClick(&view, key);
        QTest::mouseClick(&view, Qt::LeftButton, {}, view.titleOf(frameNamed(view, "zone-3")).center().toPoint());
        QCOMPARE(places.size(), 2);
        QCOMPARE(places.front().first(2), (QVariantList{"machine-1", false}));
        QCOMPARE(places.back().first(2), (QVariantList{"zone-3", true}));
    }

    void aNodeIsDragged_data()
    {
        QTest::addColumn<QString>("onto");
        QTest::addColumn<QString>("how");
        QTest::addColumn<bool>("moves");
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

    void aNodeIsDragged()
    {
        QFETCH(QString, onto);
        QFETCH(QString, how);
        QFETCH(bool, moves);
        TopologyView view;
        view.setMovable(how != u"fixed");
        show(view, test::madeCluster({.machines = 5, .zones = 2}));
        const QSignalSpy dropped(&view, &TopologyView::nodeDropped);
        const auto to = view.titleOf(frameNamed(view, onto.toStdString())).center();
        dragTo(view, view.cardOf("prometheus-1").center(), to);
        if (onto == u"machine-5")
            test::saveScreenshot(view, QStringLiteral("large-dragged"));
        if (how == u"escape")
            QTest::keyClick(&view, Qt::Key_Escape);
        QTest::mouseRelease(&view, Qt::LeftButton, {}, to.toPoint());
        QCOMPARE(dropped.size(), moves ? 1 : 0);
        QVERIFY(!moves || dropped.front() == (QVariantList{"prometheus-1", onto}));
    }

    void zoomAndScroll()
    {
        TopologyView view;
        show(view, test::madeCluster(large_picture::largest), {704, 400});
        const auto isSeen = [&](const char* node) { return QRectF(view.rect()).contains(view.cardOf(node)); };
        QVERIFY(!isSeen("alertmanager-1"));
        view.setSelected("alertmanager-1");
        QVERIFY(isSeen("alertmanager-1"));
        const auto at = view.cardOf("alertmanager-1").center();
        const qreal usual = view.scale();
        QWheelEvent wheel(at, at, {}, {0, 240}, {}, Qt::ControlModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&view, &wheel);
        QVERIFY(view.scale() > usual * 1.4);
        QVERIFY(QLineF(view.cardOf("alertmanager-1").center(), at).length() < 2);
        dragTo(view, {2, 100}, {2, 140});
        QTest::mouseRelease(&view, Qt::LeftButton, {}, {2, 140});
        QVERIFY(QLineF(view.cardOf("alertmanager-1").center(), at + QPointF(0, 40)).length() < 2);
        QTest::keyClick(&view, Qt::Key_Minus);
        QVERIFY(view.scale() < usual * 1.3);
        view.findChild<QToolButton*>(QStringLiteral("pictureFit"))->click();
        for (const auto& node : view.plan().nodes)
            QVERIFY2(isSeen(node.name.c_str()), node.name.c_str());
    }

    void twoFingersZoom()
    {
        Touch::install();
        TopologyView view;
        show(view, test::madeCluster({}));
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        auto* fingers = QTest::createTouchDevice();
        fingers->setParent(this);
        auto* window = view.windowHandle();
        QTest::touchEvent(window, fingers).press(0, {400, 20}).press(1, {500, 20});
        QTest::touchEvent(window, fingers).move(0, {350, 20}).move(1, {550, 20});
        QTest::touchEvent(window, fingers).release(0, {350, 20}).release(1, {550, 20});
        QVERIFY2(std::abs(view.scale() - 2) < 0.01, qPrintable(QString::number(view.scale())));
    }

    void aPanelMovesNothing_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QSize>("size");
        for (const char* name : {"lose-one-prometheus", "build-a-pair"})
            for (const QSize size : {QSize(1366, 768), QSize(1920, 1080)})
                QTest::addRow("%s-%d", name, size.width()) << name << size;
    }

    void aPanelMovesNothing()
    {
        QFETCH(QString, name);
        QFETCH(QSize, size);
        QSettings().setValue(QStringLiteral("details"), false);
        test::LabWindow lab(size);
        test::Student student(lab.window());
        lab.open(name);
        lab.picture(QStringLiteral("large-closed-") + QLatin1String(QTest::currentDataTag()));
        const auto& picture = *lab.page().topology();
        const auto before = picture.cardOf("alertmanager-2");
        const int width = picture.width();
        student.clickNode("prometheus-1");
        lab.picture(QStringLiteral("large-open-") + QLatin1String(QTest::currentDataTag()));
        QVERIFY(picture.width() < width);
        QCOMPARE(picture.cardOf("alertmanager-2"), before);
    }

    /// If the view shrinks for the inspector on mouse press, the node has moved by the time of the release.
    void aNodeThatMovesUnderThePointerStaysSelected()
    {
        TopologyView view;
        show(view, test::madeCluster({}));
        connect(&view, &TopologyView::nodePressed, &view, [&] { view.resize(500, 640); });
        const QSignalSpy cluster(&view, &TopologyView::clusterSelected);
        const auto at = view.cardOf("prometheus-1").topRight().toPoint() + QPoint(-4, 4);
        QTest::mouseClick(&view, Qt::LeftButton, {}, at);
        QVERIFY(!view.cardOf("prometheus-1").contains(at) && cluster.isEmpty());
    }

    void thePictureIsSaved()
    {
        const QTemporaryDir folder;
        TopologyView view;
        QVERIFY(!writePicture(view, folder.filePath("none.svg")));
        show(view, test::madeCluster({.prometheus = 8, .alertmanagers = 9, .machines = 9, .prefix = "<b>&\""}),
            {500, 300});
        QVERIFY(writePicture(view, folder.filePath("a.png")) && writePicture(view, folder.filePath("a.SVG")));
        QVERIFY(!writePicture(view, folder.filePath("a.gif")) && !writePicture(view, folder.filePath("no/a.png")));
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

HALAB_TEST(LargePictureTest, "large_picture")
#include "large_picture_test.moc"
