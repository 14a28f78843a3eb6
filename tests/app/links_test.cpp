// Tests cutting, restoring and degrading network links, from the line in the topology view and from the menu of either
// node. Also tests that a guest (an external program that joined the cluster) offers no actions.

#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/shell/fault_menu.h"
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

class LinksTest : public QObject {
    Q_OBJECT

    std::vector<lab::LabCommand> m_commands;
    /// Returns a callback that appends each command to m_commands.
    Perform perform()
    {
        return [this](const lab::LabCommand& command) { m_commands.push_back(command); };
    }

    /// Returns the sample snapshot with a cut link, a degraded link and a guest.
    static std::shared_ptr<lab::Snapshot> troubled()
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
    static QAction* named(const QMenu* menu, const QString& text)
    {
        for (auto* action : menu->actions())
            if (action->text().section(u'\t', 0, 0).remove(u'&') == text)
                return action;
        return nullptr;
    }

private Q_SLOTS:
    void init() { m_commands.clear(); }

    void theMenuOfALinkOffersWhatIsPossible()
    {
        const auto whole = test::sampleSnapshot();
        const std::unique_ptr<QMenu> menu(makeLinkMenu(*whole, "alertmanager-1", "alertmanager-2", nullptr, perform()));
        QVERIFY(textsOf(menu.get()).contains("Cut"));
        QVERIFY(!textsOf(menu.get()).contains("Restore"));
        named(menu.get(), "Cut")->trigger();
        QCOMPARE(m_commands.size(), std::size_t(1));
        QCOMPARE(m_commands.front().fault, std::string("partition"));
        QCOMPARE(m_commands.front().node + m_commands.front().other, std::string("alertmanager-1alertmanager-2"));

        const auto torn = troubled();
        const std::unique_ptr<QMenu> other(makeLinkMenu(*torn, "alertmanager-1", "alertmanager-2", nullptr, perform()));
        QVERIFY(textsOf(other.get()).contains("Restore"));
        QVERIFY(!textsOf(other.get()).contains("Cut"));
    }

    void aLinkThatIsCutOneWay()
    {
        auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
        for (auto& link : snapshot->links)
            link.cut = link.isOneWay = link.from == "prometheus-1" && link.to == "alertmanager-1";
        const std::unique_ptr<QMenu> menu(
            makeLinkMenu(*snapshot, "prometheus-1", "alertmanager-1", nullptr, perform()));
        QVERIFY(textsOf(menu.get()).contains("Restore"));
        QVERIFY(textsOf(menu.get()).contains("Cut"));
        for (auto& link : snapshot->links)
            link.isOneWay = false;
        const std::unique_ptr<QMenu> other(
            makeLinkMenu(*snapshot, "prometheus-1", "alertmanager-1", nullptr, perform()));
        QVERIFY(textsOf(other.get()).contains("Restore"));
        QVERIFY(!textsOf(other.get()).contains("Cut"));
    }

    void oneWayAndBadWeather()
    {
        const auto snapshot = test::sampleSnapshot();
        const std::unique_ptr<QMenu> menu(
            makeLinkMenu(*snapshot, "prometheus-1", "alertmanager-1", nullptr, perform()));
        named(menu.get(), "Cut only what prometheus-1 sends")->trigger();
        QCOMPARE(m_commands.size(), std::size_t(1));
        QVERIFY(m_commands.front().link.cut);
        QCOMPARE(m_commands.front().node, std::string("prometheus-1"));
        named(menu.get(), "Delay by 500 ms")->trigger(); // both ways
        QCOMPARE(m_commands.size(), std::size_t(3));
        QCOMPARE(m_commands.back().link.delay, Duration(std::chrono::milliseconds{500}));
    }

    void aNodesMenuHasItsLinksToo()
    {
        const auto snapshot = test::sampleSnapshot();
        const std::unique_ptr<QMenu> menu(makeNodeMenu(*snapshot, "alertmanager-1", nullptr, perform()));
        auto* links = menu->findChild<QMenu*>("alertmanager-2");
        QVERIFY(links != nullptr);
        named(links, "Cut")->trigger();
        QCOMPARE(m_commands.back().fault, std::string("partition"));
    }

    void nothingCanBeDoneToAGuest()
    {
        const auto snapshot = troubled();
        QVERIFY(makeNodeMenu(*snapshot, "127.0.0.1:29094", nullptr, perform()) == nullptr);
    }

    void aClickOnALineIsAboutTheLink()
    {
        TopologyView view;
        view.resize(900, 560);
        view.showSnapshot(test::sampleSnapshot());
        view.show();
        QSignalSpy wanted(&view, &TopologyView::linkMenuWanted);
        const auto middle = (view.cardOf("alertmanager-1").center() + view.cardOf("alertmanager-2").center()) / 2;
        QContextMenuEvent event(QContextMenuEvent::Mouse, middle.toPoint(), view.mapToGlobal(middle.toPoint()));
        QApplication::sendEvent(&view, &event);
        QTest::mouseClick(&view, Qt::LeftButton, {}, middle.toPoint());
        QCOMPARE(wanted.size(), 2);
        QCOMPARE(wanted.back(), wanted.front());
        const QSet<QString> ends{wanted.front()[0].toString(), wanted.front()[1].toString()};
        QCOMPARE(ends, (QSet<QString>{"alertmanager-1", "alertmanager-2"}));
    }

    void aHeldPacketSaysWhatItIs()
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
        const QSignalSpy wanted(&view, &TopologyView::linkMenuWanted);
        QTest::mouseClick(&view, Qt::LeftButton, {}, view.wayOf(link).pointAtPercent(0.5).toPoint());
        QCOMPARE(
            QToolTip::text(), QStringLiteral("On its way by gossip from alertmanager-1 to alertmanager-2: silence"));
        QVERIFY(wanted.isEmpty());
    }

    void theTableSaysWhatThePictureShows()
    {
        NodeTable table;
        table.showSnapshot(troubled());
        QString all;
        for (int row = 0; row < table.model()->rowCount(); ++row)
            all += table.model()->index(row, table.model()->columnCount() - 1).data().toString() + u'\n';
        QVERIFY2(all.contains("cut off from alertmanager-2"), qPrintable(all));
        QVERIFY2(all.contains("bad link to alertmanager-2"), qPrintable(all));
    }

    /// Each change triggers a relayout, which costs more than all other drawing in an idle lab.
    void theTableChangesWithItsWords()
    {
        NodeTable table;
        auto now = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
        table.showSnapshot(now);
        QSignalSpy changed(table.model(), &QAbstractItemModel::dataChanged);
        now = std::make_shared<lab::Snapshot>(*now);
        now->now += std::chrono::seconds{1};
        table.showSnapshot(now);
        QCOMPARE(changed.size(), 0);
        now = std::make_shared<lab::Snapshot>(*now);
        now->nodes[2].alertsFiring = 2;
        table.showSnapshot(now);
        QCOMPARE(changed.size(), 1);
        QCOMPARE(changed.front()[0].toModelIndex().row(), 2);
        QVERIFY(table.model()->index(2, NodeModel::Alerts).data().toString().startsWith(u'2'));
    }

    void pictures_data()
    {
        QTest::addColumn<int>("mode");
        QTest::newRow("light") << int(Theme::Mode::Light);
        QTest::newRow("dark") << int(Theme::Mode::Dark);
    }
    void pictures()
    {
        QFETCH(int, mode);
        Theme::instance().apply(Theme::Mode(mode));
        TopologyView view;
        view.resize(900, 560);
        view.showSnapshot(troubled());
        view.show();
        test::saveScreenshot(view, QString("links-%1").arg(QTest::currentDataTag()));
        Theme::instance().apply(Theme::Mode::Light);
    }
};

HALAB_TEST(LinksTest, "links")

#include "links_test.moc"
