// Tests cutting, restoring and degrading network links, from the line in the topology view and from the menu of either
// node. Also tests that a guest (an external program that joined the cluster) offers no actions.

#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/shell/menus/fault_menu.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"
#include "support/registry.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QSignalSpy>
#include <QToolTip>

#include <memory>

using namespace halab;
using namespace halab::app;

class NetworkLinksTest : public QObject {
    Q_OBJECT

    std::vector<lab::LabCommand> m_commands;
    /// Returns a callback that appends each command to m_commands.
    LabCommandHandler commandRecorder()
    {
        return [this](const lab::LabCommand& command) { m_commands.push_back(command); };
    }

    /// Returns the sample snapshot with a cut link, a degraded link and an Alertmanager that joined from outside the
    /// lab.
    static std::shared_ptr<lab::Snapshot> makeFaultySnapshot()
    {
        auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
        for (auto& link : snapshot->links) {
            link.cut = link.layer == lab::LinkLayer::Gossip;
            link.degraded = link.from == "prometheus-1" && link.to == "alertmanager-2";
        }
        auto guest =
            test::sampleNode("127.0.0.1:29094", lab::NodeKind::Alertmanager, lab::NodeState::Running, "a guest");
        guest.isGuest = true;
        snapshot->nodes.push_back(guest);
        snapshot->links.push_back({.from = "alertmanager-1", .to = "127.0.0.1:29094", .layer = lab::LinkLayer::Gossip});
        return snapshot;
    }

    static QStringList textsOf(const QMenu* menu)
    {
        QStringList texts;
        for (const auto* action : menu->actions())
            texts << action->text().section(u'\t', 0, 0).remove(u'&');
        return texts;
    }
    static QAction* findAction(const QMenu* menu, const QString& text)
    {
        for (auto* action : menu->actions())
            if (action->text().section(u'\t', 0, 0).remove(u'&') == text)
                return action;
        return nullptr;
    }

private Q_SLOTS:
    void init() { m_commands.clear(); }

    void linkMenuOffersCutOrRestore()
    {
        const auto healthy = test::sampleSnapshot();
        const std::unique_ptr<QMenu> menu(
            makeLinkMenu(*healthy, "alertmanager-1", "alertmanager-2", nullptr, commandRecorder()));
        QVERIFY(textsOf(menu.get()).contains("Cut"));
        QVERIFY(!textsOf(menu.get()).contains("Restore"));
        findAction(menu.get(), "Cut")->trigger();
        QCOMPARE(m_commands.size(), std::size_t(1));
        QCOMPARE(m_commands.front().fault, std::string("partition"));
        QCOMPARE(m_commands.front().node + m_commands.front().otherNode, std::string("alertmanager-1alertmanager-2"));

        const auto faulty = makeFaultySnapshot();
        const std::unique_ptr<QMenu> other(
            makeLinkMenu(*faulty, "alertmanager-1", "alertmanager-2", nullptr, commandRecorder()));
        QVERIFY(textsOf(other.get()).contains("Restore"));
        QVERIFY(!textsOf(other.get()).contains("Cut"));
    }

    void oneWayCutOffersBothCutAndRestore()
    {
        auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
        for (auto& link : snapshot->links)
            link.cut = link.isOneWay = link.from == "prometheus-1" && link.to == "alertmanager-1";
        const std::unique_ptr<QMenu> menu(
            makeLinkMenu(*snapshot, "prometheus-1", "alertmanager-1", nullptr, commandRecorder()));
        QVERIFY(textsOf(menu.get()).contains("Restore"));
        QVERIFY(textsOf(menu.get()).contains("Cut"));
        for (auto& link : snapshot->links)
            link.isOneWay = false;
        const std::unique_ptr<QMenu> other(
            makeLinkMenu(*snapshot, "prometheus-1", "alertmanager-1", nullptr, commandRecorder()));
        QVERIFY(textsOf(other.get()).contains("Restore"));
        QVERIFY(!textsOf(other.get()).contains("Cut"));
    }

    void menuSendsOneWayCutAndDelay()
    {
        const auto snapshot = test::sampleSnapshot();
        const std::unique_ptr<QMenu> menu(
            makeLinkMenu(*snapshot, "prometheus-1", "alertmanager-1", nullptr, commandRecorder()));
        findAction(menu.get(), "Cut only what prometheus-1 sends")->trigger();
        QCOMPARE(m_commands.size(), std::size_t(1));
        QVERIFY(m_commands.front().link.cut);
        QCOMPARE(m_commands.front().node, std::string("prometheus-1"));
        findAction(menu.get(), "Delay by 500 ms")->trigger(); // both ways
        QCOMPARE(m_commands.size(), std::size_t(3));
        QCOMPARE(m_commands.back().link.delay, Duration(std::chrono::milliseconds{500}));
    }

    void nodeMenuIncludesLinks()
    {
        const auto snapshot = test::sampleSnapshot();
        const std::unique_ptr<QMenu> menu(makeNodeMenu(*snapshot, "alertmanager-1", nullptr, commandRecorder()));
        auto* links = menu->findChild<QMenu*>("alertmanager-2");
        QVERIFY(links != nullptr);
        findAction(links, "Cut")->trigger();
        QCOMPARE(m_commands.back().fault, std::string("partition"));
    }

    void guestHasNoMenu()
    {
        const auto snapshot = makeFaultySnapshot();
        QVERIFY(makeNodeMenu(*snapshot, "127.0.0.1:29094", nullptr, commandRecorder()) == nullptr);
    }

    void clickingLineRequestsLinkMenu()
    {
        TopologyView view;
        view.resize(900, 560);
        view.showSnapshot(test::sampleSnapshot());
        view.show();
        QSignalSpy menuSpy(&view, &TopologyView::linkMenuRequested);
        const auto middle = (view.cardRect("alertmanager-1").center() + view.cardRect("alertmanager-2").center()) / 2;
        QContextMenuEvent event(QContextMenuEvent::Mouse, middle.toPoint(), view.mapToGlobal(middle.toPoint()));
        QApplication::sendEvent(&view, &event);
        QTest::mouseClick(&view, Qt::LeftButton, {}, middle.toPoint());
        QCOMPARE(menuSpy.size(), 2);
        QCOMPARE(menuSpy.back(), menuSpy.front());
        const QSet<QString> ends{menuSpy.front()[0].toString(), menuSpy.front()[1].toString()};
        QCOMPARE(ends, (QSet<QString>{"alertmanager-1", "alertmanager-2"}));
    }

    void clickingPausedMessageShowsTooltip()
    {
        TopologyView view;
        view.resize(900, 560);
        view.showSnapshot(test::sampleSnapshot());
        view.show();
        const lab::LinkView link{.from = "alertmanager-1", .to = "alertmanager-2", .layer = lab::LinkLayer::Gossip};
        view.showMessages({{.from = QStringLiteral("alertmanager-1"),
            .to = QStringLiteral("alertmanager-2"),
            .glyph = Glyph::Silence,
            .layer = link.layer,
            .label = QStringLiteral("silence"),
            .progress = 0.5,
            .isHeld = true}});
        const QSignalSpy menuSpy(&view, &TopologyView::linkMenuRequested);
        QTest::mouseClick(&view, Qt::LeftButton, {}, view.linkPath(link).pointAtPercent(0.5).toPoint());
        QCOMPARE(
            QToolTip::text(), QStringLiteral("On its way by gossip from alertmanager-1 to alertmanager-2: silence"));
        QVERIFY(menuSpy.isEmpty());
    }

    void nodeTableListsLinkFaults()
    {
        NodeTable table;
        table.showSnapshot(makeFaultySnapshot());
        QString columnText;
        for (int row = 0; row < table.model()->rowCount(); ++row)
            columnText += table.model()->index(row, table.model()->columnCount() - 1).data().toString() + u'\n';
        QVERIFY2(columnText.contains("cut off from alertmanager-2"), qPrintable(columnText));
        QVERIFY2(columnText.contains("bad link to alertmanager-2"), qPrintable(columnText));
    }

    /// The table must emit dataChanged only for changed rows. Each signal triggers a relayout, which in an idle lab
    /// costs more than all other drawing.
    void nodeTableUpdatesOnlyChangedRows()
    {
        NodeTable table;
        auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
        table.showSnapshot(snapshot);
        QSignalSpy changed(table.model(), &QAbstractItemModel::dataChanged);
        snapshot = std::make_shared<lab::Snapshot>(*snapshot);
        snapshot->now += std::chrono::seconds{1};
        table.showSnapshot(snapshot);
        QCOMPARE(changed.size(), 0);
        snapshot = std::make_shared<lab::Snapshot>(*snapshot);
        snapshot->nodes[2].alertsFiring = 2;
        table.showSnapshot(snapshot);
        QCOMPARE(changed.size(), 1);
        QCOMPARE(changed.front()[0].toModelIndex().row(), 2);
        QVERIFY(table.model()->index(2, NodeModel::Alerts).data().toString().startsWith(u'2'));
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<int>("mode");
        QTest::newRow("light") << int(Theme::Mode::Light);
        QTest::newRow("dark") << int(Theme::Mode::Dark);
    }
    void capturesScreenshots()
    {
        QFETCH(int, mode);
        Theme::instance().apply(Theme::Mode(mode));
        TopologyView view;
        view.resize(900, 560);
        view.showSnapshot(makeFaultySnapshot());
        view.show();
        test::saveScreenshot(view, QString("links-%1").arg(QTest::currentDataTag()));
        Theme::instance().apply(Theme::Mode::Light);
    }
};

HALAB_TEST(NetworkLinksTest, "links")

#include "links_test.moc"
