// The picture of the cluster: where nodes stand, how it is walked with keys, what travels.

#include "cluster/picture/link_routing.h"
#include "gui/session/message_animator.h"
#include "gui/views/topology/node_texts.h"
#include "gui/views/topology/topology_view.h"

#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "support/registry.h"
#include "gui/kit/theme/theme.h"

#include <QMenu>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;

class TopologyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        Theme::instance().apply(Theme::Mode::Light);
        QVERIFY2(!QFontInfo(QApplication::font()).family().isEmpty(), "no font is installed: text would vanish");
    }

    void kindsStandInColumns()
    {
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(sample());
        QVERIFY(view.cardRect("prometheus-1").left() < view.cardRect("alertmanager-1").left());
        QVERIFY(view.cardRect("alertmanager-1").left() < view.cardRect("webhook").left());
        QCOMPARE(view.cardRect("prometheus-1").left(), view.cardRect("prometheus-2").left());
        QVERIFY(view.cardRect("prometheus-1").top() < view.cardRect("prometheus-2").top());
    }

    void cardsDoNotOverlap_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("small") << QSize(520, 340);
        QTest::newRow("usual") << QSize(760, 520);
        QTest::newRow("large") << QSize(1600, 1000);
    }

    void cardsDoNotOverlap()
    {
        QFETCH(QSize, size);
        TopologyView view;
        view.resize(size);
        view.showSnapshot(sample());
        view.show();
        const auto& nodes = sample()->nodes;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const auto card = view.cardRect(QString::fromStdString(nodes[i].name));
            QVERIFY2(QRectF(view.rect()).contains(card), nodes[i].name.c_str());
            for (std::size_t k = i + 1; k < nodes.size(); ++k)
                QVERIFY2(!card.intersects(view.cardRect(QString::fromStdString(nodes[k].name))), nodes[k].name.c_str());
        }
    }

    void noNameIsCut_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("beside a wide inspector") << QSize(420, 520) << 1.0;
        QTest::newRow("small window, text at 150 %") << QSize(636, 470) << 1.5;
        QTest::newRow("large window, text at 200 %") << QSize(940, 700) << 2.0;
        QTest::newRow("usual") << QSize(760, 520) << 1.0;
    }

    /// Nodes are told apart by the end of their names.
    void noNameIsCut()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        TopologyView view;
        view.resize(size);
        view.showSnapshot(sample());
        view.show();
        for (const auto& node : sample()->nodes) {
            const auto name = QString::fromStdString(node.name);
            const qreal needed = QFontMetricsF(view.cardStyle().nameFont()).horizontalAdvance(name);
            QVERIFY2(view.cardRect(name).width() >= needed, qPrintable(name));
        }
        test::saveScreenshot(view, QStringLiteral("topology-%1").arg(QLatin1String(QTest::currentDataTag())).remove(u'%'));
        Theme::instance().setTextScale(1);
    }

    /// What has no room is said shorter, and not cut.
    void wordsFitTheirCard_data()
    {
        QTest::addColumn<QString>("whole");
        QTest::addColumn<double>("share"); // of its width
        QTest::addColumn<QString>("shown");
        const auto sends = QStringLiteral("position 0 · sends first");
        QTest::newRow("room for all") << sends << 1.0 << sends;
        QTest::newRow("in smaller letters") << sends << 0.85 << sends;
        QTest::newRow("its first clause") << sends << 0.7 << QStringLiteral("position 0");
        QTest::newRow("a wait") << QStringLiteral("waits 15 s, 9.1 left") << 0.6 << QStringLiteral("waits 15 s");
        QTest::newRow("one clause alone is cut") << QStringLiteral("nothing received") << 0.5 << QString();
    }
    void wordsFitTheirCard()
    {
        QFETCH(QString, whole);
        QFETCH(double, share);
        QFETCH(QString, shown);
        const auto font = Theme::font();
        const qreal room = QFontMetricsF(font).horizontalAdvance(whole) * share;
        const auto fitted = fittedText(whole, font, room);
        QVERIFY(QFontMetricsF(fitted.font).horizontalAdvance(fitted.text) <= room + 0.5);
        if (shown.isEmpty())
            QVERIFY(fitted.text.endsWith(u'…'));
        else
            QCOMPARE(fitted.text, shown);
    }

    void aSmallCardSaysHowManyWereSent()
    {
        lab::NodeView node;
        node.kind = lab::NodeKind::Alertmanager;
        node.notificationsSent = 12;
        node.badge = "sent twelve notifications"; // the count must not be read from the text
        node.badgeKind = "notification";
        const auto texts = cardTexts(node);
        const qreal whole = QFontMetricsF(Theme::font()).horizontalAdvance(texts.pill);
        QCOMPARE(fittedPill(texts, Theme::font(), whole).text, texts.pill);
        QCOMPARE(fittedPill(texts, Theme::font(), whole / 2).text, QStringLiteral("sent 12"));
    }

    /// Nodes are told apart by the end of their names.
    void aNameKeepsItsEnd()
    {
        const auto font = Theme::font();
        const auto name = QStringLiteral("alertmanager-2");
        const qreal whole = QFontMetricsF(font).horizontalAdvance(name);
        QCOMPARE(fittedName(name, font, whole * 0.85).text, name);
        const auto cut = fittedName(name, font, whole * 0.5);
        QVERIFY2(cut.text.contains(u'…') && cut.text.endsWith(u'2'), qPrintable(cut.text));
        QVERIFY(QFontMetricsF(cut.font).horizontalAdvance(cut.text) <= whole * 0.5 + 0.5);
    }

    /// The name below a shape is wider than the shape, and links come from above and from below.
    void noLineCrossesTheNamesAtItsEnds()
    {
        const auto plan = lab::picture::planDiagram(*sample());
        lab::picture::DiagramMetrics measures{.columnGap = 24, .rowGap = 12, .alertmanagerGap = 12};
        for (const auto& node : plan.nodes)
            measures.cards[node.name] = {.size = {80, 62}, .anchorSize = 36};
        const auto layout = layOut(plan, measures, {200, 500});
        for (const auto& link : plan.links)
            for (int i = 0; i <= 100; ++i) {
                const auto at = pointAlong(routeLink(layout, link), i / 100.0);
                for (const auto& [name, place] : layout.cards)
                    QVERIFY2(!QRectF(place.card.x + 1, place.card.y + 39, 78, 22).contains(at.x, at.y), (link.from + " to " + link.to).c_str());
            }
    }

    void manyFitWhenAsked_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<QSize>("size");
        QTest::newRow("six, small") << 6 << QSize(520, 420);
        QTest::newRow("ten, beside a wide inspector") << 10 << QSize(560, 640);
        QTest::newRow("ten") << 10 << QSize(760, 520);
        QTest::newRow("twelve, large") << 12 << QSize(1200, 900);
    }

    /// More than the room can hold: after “Fit” all are there, within the picture, and none covers another.
    void manyFitWhenAsked()
    {
        QFETCH(int, count);
        QFETCH(QSize, size);
        auto many = std::make_shared<lab::Snapshot>(*sample());
        for (int i = 3; i <= count; ++i)
            many->nodes.push_back(test::sampleNode(("alertmanager-" + std::to_string(i)).c_str(),
                lab::NodeKind::Alertmanager, lab::NodeState::Running, "ready"));
        TopologyView view;
        view.resize(size);
        view.showSnapshot(many);
        view.show();
        QTest::keyClick(&view, Qt::Key_0);
        for (const auto& one : many->nodes) {
            const auto card = view.cardRect(QString::fromStdString(one.name));
            QVERIFY2(!card.isEmpty() && QRectF(view.rect()).contains(card), one.name.c_str());
            for (const auto& other : many->nodes)
                QVERIFY2(&one == &other || !card.intersects(view.cardRect(QString::fromStdString(other.name))),
                    (one.name + " and " + other.name).c_str());
        }
        test::saveScreenshot(view, QStringLiteral("topology-many-%1").arg(count));
    }

    /// Targets are circles, and all stay apart.
    void targetsAreSmall_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("one") << 1;
        QTest::newRow("five") << 5;
    }

    void targetsAreSmall()
    {
        QFETCH(int, count);
        auto snapshot = std::make_shared<lab::Snapshot>(*sample());
        for (int i = 1; i <= count; ++i) {
            const auto name = "app-" + std::to_string(i);
            snapshot->nodes.push_back(test::sampleNode(name.c_str(), lab::NodeKind::Target, i == 2 ? lab::NodeState::Stopped : lab::NodeState::Running, "stopped by you, 00:12"));
            snapshot->links.push_back({.from = "prometheus-1", .to = name, .layer = lab::LinkLayer::Scrape, .messagesPerSecond = 1});
        }
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(snapshot);
        view.setMissingLinks({{.from = "prometheus-2", .to = "app-1", .layer = lab::LinkLayer::Scrape, .cut = true}});
        view.show();
        const auto first = view.cardRect(QStringLiteral("app-1"));
        QVERIFY(first.width() < view.cardRect(QStringLiteral("prometheus-1")).width());
        for (const auto& one : snapshot->nodes) {
            const auto card = view.cardRect(QString::fromStdString(one.name));
            QVERIFY2(QRectF(view.rect()).contains(card), one.name.c_str());
            for (const auto& other : snapshot->nodes)
                QVERIFY2(&one == &other || !card.intersects(view.cardRect(QString::fromStdString(other.name))), (one.name + " and " + other.name).c_str());
        }
        test::saveScreenshot(view, QStringLiteral("topology-targets-%1").arg(count));
    }

    void wordsBesideLinksKeepApart_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("alertmanagers");
        QTest::addColumn<double>("text");
        QTest::newRow("small window") << QSize(636, 470) << 2 << 1.0;
        QTest::newRow("beside a wide inspector") << QSize(420, 520) << 2 << 1.0;
        QTest::newRow("usual") << QSize(760, 520) << 3 << 1.0;
        QTest::newRow("small window, text at 150 %") << QSize(636, 470) << 3 << 1.5;
        QTest::newRow("seven") << QSize(760, 520) << 7 << 1.0;
    }

    /// All that can be cut is cut: no words cover other words, a mark or a node.
    void wordsBesideLinksKeepApart()
    {
        QFETCH(QSize, size);
        QFETCH(int, alertmanagers);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        auto cut = std::make_shared<lab::Snapshot>(*sample());
        for (int i = 3; i <= alertmanagers; ++i) {
            const auto name = "alertmanager-" + std::to_string(i);
            cut->nodes.push_back(test::sampleNode(name.c_str(), lab::NodeKind::Alertmanager, lab::NodeState::Running, "ready"));
            for (const char* other : {"alertmanager-1", "alertmanager-2"})
                cut->links.push_back({.from = name, .to = other, .layer = lab::LinkLayer::Gossip, .messagesPerSecond = 5});
        }
        for (auto& link : cut->links)
            if (link.layer != lab::LinkLayer::Scrape) {
                link.cut = true;
                link.fault = "cut by the lab, 00:24";
            }
        TopologyView view;
        view.resize(size);
        view.showSnapshot(cut);
        view.show();
        test::saveScreenshot(view, QStringLiteral("topology-cut-%1").arg(QLatin1String(QTest::currentDataTag())).remove(u'%'));
        if (view.linkLabels().size() > 10) { // too many to be told, but for the node under the pointer
            QTest::mouseMove(&view, view.cardRect(QStringLiteral("alertmanager-4")).center().toPoint());
            test::saveScreenshot(view, QStringLiteral("topology-cut-hovered"));
        }
        Theme::instance().setTextScale(1);
        int written = 0;
        const auto& labels = view.linkLabels();
        for (const auto& label : labels) {
            const auto& words = label.placement.textBox;
            written += int(!words.isNull());
            for (const auto& node : cut->nodes)
                QVERIFY2(!words.intersects(view.cardRect(QString::fromStdString(node.name))), node.name.c_str());
            for (const auto& other : labels)
                QVERIFY(&other == &label || (!words.intersects(other.placement.textBox) && !words.intersects(other.placement.marker)));
        }
        QVERIFY2(written > 0 || text > 1, "somewhere it is said who has cut them; large text may leave room for the marks alone");
    }

    /// More than five are one card, whose title lists them.
    void manyTargetsAreOneCard()
    {
        auto snapshot = std::make_shared<lab::Snapshot>(*sample());
        for (int i = 1; i <= 12; ++i) {
            const auto name = "app-" + std::to_string(i);
            snapshot->nodes.push_back(test::sampleNode(name.c_str(), lab::NodeKind::Target,
                i == 2 ? lab::NodeState::Stopped : lab::NodeState::Running, "stopped by you, 00:12"));
            for (const char* from : {"prometheus-1", "prometheus-2"})
                snapshot->links.push_back(
                    {.from = from, .to = name, .layer = lab::LinkLayer::Scrape, .cut = i == 3, .messagesPerSecond = 1});
        }
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(snapshot);
        view.show();
        connect(&view, &TopologyView::nodeSelected, &view, &TopologyView::setSelectedNode);
        const auto job = view.cardRect(QStringLiteral("app-1"));
        QVERIFY(!job.isEmpty());
        QCOMPARE(view.cardRect(QStringLiteral("app-12")), job);
        QVERIFY(!job.intersects(view.cardRect(QStringLiteral("prometheus-1"))));
        test::saveScreenshot(view, QStringLiteral("topology-crowd"));

        const auto choose = [&](const QString& name) {
            auto* menu = view.findChild<QMenu*>(QStringLiteral("targetCrowd"));
            QVERIFY(menu);
            const auto actions = menu->actions();
            QCOMPARE(int(actions.size()), 12);
            const auto found = std::ranges::find(actions, name, [](const QAction* one) { return one->text(); });
            QVERIFY(found != actions.end());
            (*found)->trigger();
            delete menu;
        };
        QTest::mouseClick(&view, Qt::LeftButton, {}, job.topLeft().toPoint() + QPoint(20, 12));
        choose(QStringLiteral("app-7"));
        QCOMPARE(view.selectedNode(), QStringLiteral("app-7"));
        QTest::keyClick(&view, Qt::Key_Return);
        choose(QStringLiteral("app-2"));
        QCOMPARE(view.selectedNode(), QStringLiteral("app-2"));
        test::saveScreenshot(view, QStringLiteral("topology-crowd-chosen"));
        QTest::keyClick(&view, Qt::Key_Right);
        QVERIFY(view.selectedNode().startsWith(QStringLiteral("prometheus")));
        QTest::keyClick(&view, Qt::Key_Left);
        QVERIFY(view.selectedNode().startsWith(QStringLiteral("app")));
    }

    void arrowsWalkFromNodeToNode()
    {
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(sample());
        view.show();
        connect(&view, &TopologyView::nodeSelected, &view, &TopologyView::setSelectedNode);
        view.setSelectedNode(QStringLiteral("prometheus-1"));
        QTest::keyClick(&view, Qt::Key_Right);
        QCOMPARE(view.selectedNode(), QStringLiteral("alertmanager-1"));
        QTest::keyClick(&view, Qt::Key_Down);
        QCOMPARE(view.selectedNode(), QStringLiteral("alertmanager-2"));
        QTest::keyClick(&view, Qt::Key_Right);
        QCOMPARE(view.selectedNode(), QStringLiteral("webhook"));
        QSignalSpy stop(&view, &TopologyView::stopRequested);
        QTest::keyClick(&view, Qt::Key_Delete);
        QCOMPARE(stop.count(), 1);
    }

    void aClickSelects()
    {
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(sample());
        view.show();
        QSignalSpy selected(&view, &TopologyView::nodeSelected);
        QTest::mouseClick(&view, Qt::LeftButton, {}, view.cardRect(QStringLiteral("webhook")).center().toPoint());
        QCOMPARE(selected.count(), 1);
        QCOMPARE(selected.front().front().toString(), QStringLiteral("webhook"));
    }

    /// The picture is painted anew for whatever a node tells of itself, and not only for its state.
    void whatChangesIsPainted()
    {
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(sample());
        const auto before = view.grab().toImage();
        auto snapshot = *sample();
        for (auto& node : snapshot.nodes)
            if (node.kind == lab::NodeKind::Receiver)
                node.standsInFor = "hooks.slack.com";
        view.showSnapshot(std::make_shared<const lab::Snapshot>(snapshot));
        QVERIFY(view.grab().toImage() != before);
    }

    /// The cluster as a whole: a click beside the nodes, or Esc where one is chosen.
    void noNodeIsChosen()
    {
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(sample());
        view.show();
        QSignalSpy cluster(&view, &TopologyView::clusterSelected);
        QTest::mouseClick(&view, Qt::LeftButton, {}, QPoint(3, 3));
        QCOMPARE(cluster.count(), 1);
        QTest::keyClick(&view, Qt::Key_Escape);
        QCOMPARE(cluster.count(), 1); // none was chosen: the key is for the panes
        view.setSelectedNode(QStringLiteral("webhook"));
        QTest::keyClick(&view, Qt::Key_Escape);
        QCOMPARE(cluster.count(), 2);
    }

    void eventsBecomeGlyphs_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("message");
        QTest::addColumn<int>("firing");
        QTest::addColumn<int>("glyph");
        QTest::newRow("scrape") << kind::scrapeOk << "" << 0 << int(Glyph::Scrape);
        QTest::newRow("failed scrape") << kind::scrapeFailed << "" << 0 << int(Glyph::ScrapeFailed);
        QTest::newRow("silence") << kind::gossipSend << "silence" << 0 << int(Glyph::Silence);
        QTest::newRow("log entry") << kind::gossipSend << "nflog" << 0 << int(Glyph::LogEntry);
        QTest::newRow("probe is not drawn") << kind::gossipSend << "ping" << 0 << -1;
        QTest::newRow("firing alert") << kind::alertPost << "" << 1 << int(Glyph::AlertFiring);
        QTest::newRow("resolved alert") << kind::alertPost << "" << 0 << int(Glyph::AlertResolved);
        QTest::newRow("decisions do not travel") << kind::decision << "" << 0 << -1;
    }

    void eventsBecomeGlyphs()
    {
        QFETCH(QString, kind);
        QFETCH(QString, message);
        QFETCH(int, firing);
        QFETCH(int, glyph);
        const auto event = test::sampleEvent("a", kind.toUtf8().constData(),
            {{"to", std::string("b")}, {"message", message.toStdString()}, {"firing", std::int64_t{firing}}});
        const auto made = MessageAnimator::glyphOf(event);
        QCOMPARE(made ? int(made->glyph) : -1, glyph);
    }

    void aCrowdOfMessagesStaysBounded()
    {
        MessageAnimator animator;
        const auto now = MessageAnimator::Clock::now();
        for (int i = 0; i < 1000; ++i)
            animator.add(test::sampleEvent(("n" + std::to_string(i)).c_str(), kind::scrapeOk, {{"to", std::string("b")}}), now);
        QCOMPARE(animator.glyphs().size(), MessageAnimator::glyphsMax);
        animator.advance(now + MessageAnimator::travelTime(1));
        QVERIFY(animator.glyphs().empty());
    }

    void likeMessagesTravelAsOne()
    {
        MessageAnimator animator;
        const auto now = MessageAnimator::Clock::now();
        const auto event = test::sampleEvent("a", kind::scrapeOk, {{"to", std::string("b")}});
        animator.add(event, now);
        animator.add(event, now + std::chrono::milliseconds{100});
        animator.add(event, now + std::chrono::milliseconds{400});
        const auto glyphs = animator.glyphs();
        QCOMPARE(glyphs.size(), std::size_t{2});
        QCOMPARE(glyphs.front().count, 2);
    }

    void aSlowerTimeHasSlowerMessages()
    {
        QVERIFY(MessageAnimator::travelTime(0.5) > MessageAnimator::travelTime(1));
        QVERIFY(MessageAnimator::travelTime(0.1) > MessageAnimator::travelTime(0.25));
        QVERIFY(MessageAnimator::travelTime(1) > MessageAnimator::travelTime(5));
        QVERIFY2(MessageAnimator::travelTime(1) < std::chrono::seconds{1}, "the picture is well under a second behind");
    }

    void picture_data()
    {
        QTest::addColumn<int>("mode");
        QTest::newRow("light") << int(Theme::Mode::Light);
        QTest::newRow("dark") << int(Theme::Mode::Dark);
    }

    void picture()
    {
        QFETCH(int, mode);
        Theme::instance().apply(Theme::Mode(mode));
        TopologyView view;
        view.resize(760, 520);
        view.showSnapshot(sample());
        view.setSelectedNode(QStringLiteral("alertmanager-2"));
        std::vector<Event> events;
        for (const char* to : {"alertmanager-1", "alertmanager-2"})
            events.push_back(test::sampleEvent("prometheus-1", kind::alertPost, {{"to", std::string(to)}, {"firing", std::int64_t{1}}, {"alertname", std::string("InstanceDown")}}));
        events.push_back(test::sampleEvent("prometheus-1", kind::scrapeFailed, {{"to", std::string("prometheus-2")}}));
        events.push_back(test::sampleEvent("alertmanager-1", kind::gossipSend, {{"to", std::string("alertmanager-2")}, {"message", std::string("nflog")}}));
        events.push_back(test::sampleEvent("alertmanager-1", kind::notificationSend, {{"to", std::string("webhook")}, {"status", std::string("firing")}}));
        MessageAnimator animator;
        const auto now = MessageAnimator::Clock::now();
        for (const auto& event : events)
            animator.add(event, now);
        animator.advance(now + MessageAnimator::travelTime(1) / 2);
        view.showMessages(animator.glyphs());
        test::saveScreenshot(view, QStringLiteral("topology-%1").arg(QLatin1String(QTest::currentDataTag())));
    }

private:
    static lab::SnapshotPtr sample()
    {
        static const auto snapshot = test::sampleSnapshot();
        return snapshot;
    }
};

HALAB_TEST(TopologyTest, "topology")
#include "topology_test.moc"
