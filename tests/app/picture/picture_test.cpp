// Tests the topology view of every exercise: no line crosses a card, no cards overlap, and no name is clipped. Also
// tests that an unchanged view is not repainted.

#include "app/lab_window.h"
#include "app/sample_snapshot.h"
#include "cluster/nodes/wiring.h"
#include "common/node_state/state_history.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/caption_strip.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QDir>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace {

/// Returns a snapshot of the lab's initial cluster, or nullptr if the lab cannot be loaded.
lab::SnapshotPtr initialSnapshotOf(const QString& lab)
{
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), (LabWindow::labs() + u'/' + lab).toStdString());
    if (!exercise)
        return nullptr;
    auto snapshot = std::make_shared<lab::Snapshot>();
    for (const auto& spec : exercise->nodes)
        snapshot->nodes.push_back(test::sampleNode(spec.name.c_str(), spec.kind, lab::NodeState::Running, "ready"));
    snapshot->links = lab::wiringOf(*exercise);
    for (const auto& step : exercise->steps)
        snapshot->guide.steps.emplace_back().topologyOptions = step.picture.value_or(exercise->picture);
    return snapshot;
}

/// Records the paint events of TopologyView and of the CaptionStrip above it.
class PaintEventRecorder : public QObject {
public:
    PaintEventRecorder() { qApp->installEventFilter(this); }
    /// The class and object name of the widget, for each paint event.
    QStringList widgets;

    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() == QEvent::Paint &&
            (qobject_cast<TopologyView*>(watched) || qobject_cast<CaptionStrip*>(watched)))
            widgets << QString::fromLatin1(watched->metaObject()->className()) + u' ' + watched->objectName();
        return false;
    }
};

} // namespace

class LabTopologyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    void laysOutEveryLabWithoutOverlaps_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        for (const auto& lab : test::sweptLabs()) {
            QTest::addRow("%s, large", qPrintable(lab)) << lab << QSize(1060, 600) << 1.0;
            QTest::addRow("%s, beside a node's panel", qPrintable(lab)) << lab << QSize(700, 600) << 1.0;
            QTest::addRow("%s, small", qPrintable(lab)) << lab << QSize(690, 330) << 1.0;
            QTest::addRow("%s, small with large text", qPrintable(lab)) << lab << QSize(640, 400) << 1.5;
        }
    }

    void laysOutEveryLabWithoutOverlaps()
    {
        QFETCH(QString, lab);
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        const auto cluster = initialSnapshotOf(lab);
        QVERIFY(cluster);
        TopologyView view;
        view.resize(size);
        view.showSnapshot(cluster);
        view.grab();
        if (text > 1 || size.height() < 400)
            test::saveScreenshot(view, QStringLiteral("picture-%1-%2").arg(lab).arg(text > 1 ? 150 : 100));
        verifyLayout(view, *cluster);
        lab::TopologyDisplayOptions previousParts;
        for (const auto& step : cluster->guide.steps) {
            if (std::exchange(previousParts, step.topologyOptions) == step.topologyOptions)
                continue;
            const auto state = StateHistory().at(*cluster, step.topologyOptions);
            view.showSnapshot(cluster, state);
            QVERIFY(view.showsState() || state.cards.empty() || size.width() < 1000);
            verifyLayout(view, *cluster);
        }
    }

    /// Users can add nodes, so the layout must also handle clusters that no exercise contains.
    void laysOutEightNodesInSmallView()
    {
        auto cluster = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
        for (const char* name : {"alertmanager-3", "alertmanager-4"})
            cluster->nodes.push_back(
                test::sampleNode(name, lab::NodeKind::Alertmanager, lab::NodeState::Running, "ready"));
        cluster->nodes.push_back(
            test::sampleNode("balancer", lab::NodeKind::Balancer, lab::NodeState::Running, "ready"));
        for (const auto& source : cluster->nodes)
            for (const auto& other : cluster->nodes)
                if (&source != &other && source.kind != other.kind)
                    cluster->links.push_back({.from = source.name, .to = other.name, .layer = lab::LinkLayer::Alert});
        TopologyView view;
        view.resize(690, 330);
        view.showSnapshot(cluster);
        test::saveScreenshot(view, QStringLiteral("picture-eight"));
        verifyLayout(view, *cluster);
    }

    /// No gossip link is drawn from an Alertmanager that is alone in its cluster, whether the other node is running,
    /// stopped or killed.
    void drawsNoGossipLinkBetweenUnjoinedNodes()
    {
        for (const auto state : {lab::NodeState::Running, lab::NodeState::Stopped, lab::NodeState::Killed}) {
            auto cluster = std::make_shared<lab::Snapshot>();
            cluster->nodes = {test::sampleNode("a", lab::NodeKind::Alertmanager, lab::NodeState::Running, "ready"),
                test::sampleNode("b", lab::NodeKind::Alertmanager, state, "ready")};
            cluster->nodes[0].members = 1;
            const auto painted = [&] {
                TopologyView view;
                view.resize(500, 400);
                view.showSnapshot(cluster);
                return view.grab().toImage();
            };
            const auto without = painted();
            cluster->links = {{.from = "a", .to = "b", .layer = lab::LinkLayer::Gossip}};
            QCOMPARE(painted(), without);
            cluster->nodes[0].members = 2;
            QVERIFY(painted() != without);
        }
    }

    void unchangedSnapshotCausesNoRepaint()
    {
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(test::sampleSnapshot());
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        QCoreApplication::processEvents();
        const PaintEventRecorder paints;
        for (int i = 1; i <= 10; ++i) {
            auto later = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
            later->now += std::chrono::seconds{i};
            view.showSnapshot(later);
            view.showMessages({});
            QCoreApplication::processEvents();
        }
        QVERIFY2(paints.widgets.isEmpty(), qPrintable(paints.widgets.join(u'\n')));
    }

    /// Checks that no widget repaints while the lab is paused, although a paused lab still publishes snapshots.
    void pausedLabCausesNoRepaint()
    {
        LabWindow lab;
        Student student(lab.window());
        auto& controller = lab.window().controller();
        lab.open(QStringLiteral("silence-sync"));
        controller.setPaused(true);
        int snapshotCount = 0;
        connect(&controller, &LabController::snapshotChanged, this, [&] { ++snapshotCount; });
        QVERIFY(student.waitFor([&] { return snapshotCount > 10; }));
        snapshotCount = 0;
        const PaintEventRecorder paints;
        QVERIFY(student.waitFor([&] { return snapshotCount > 10; }));
        QVERIFY2(paints.widgets.isEmpty(), qPrintable(paints.widgets.join(u'\n')));
        disconnect(&controller, nullptr, this, nullptr);
    }

private:
    static void verifyLayout(const TopologyView& view, const lab::Snapshot& cluster)
    {
        constexpr qreal step = 3;
        for (const auto& node : cluster.nodes) {
            const auto name = QString::fromStdString(node.name);
            const auto card = view.cardRect(name);
            QVERIFY2(QRectF(view.rect()).contains(card), node.name.c_str());
            QVERIFY2(card.width() >= QFontMetricsF(view.cardStyle().nameFont()).horizontalAdvance(name) ||
                    node.kind == lab::NodeKind::Target,
                qPrintable(QStringLiteral("%1 is cut").arg(name)));
            for (const auto& other : cluster.nodes)
                QVERIFY2(&node == &other || !card.intersects(view.cardRect(QString::fromStdString(other.name))),
                    (node.name + " and " + other.name).c_str());
            for (const auto& link : cluster.links) {
                const auto path = view.linkPath(link);
                const int points = 1 + int(path.length() / step);
                for (int i = 0; i <= points && node.name != link.from && node.name != link.to; ++i)
                    QVERIFY2(!card.contains(path.pointAtPercent(qreal(i) / points)),
                        (link.from + " to " + link.to + " crosses " + node.name).c_str());
            }
        }
    }
};

HALAB_TEST(LabTopologyTest, "picture")
#include "picture_test.moc"
