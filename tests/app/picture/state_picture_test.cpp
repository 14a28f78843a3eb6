// Tests the node state shown in the topology view. The state must fit in each step of selected exercises, and must
// follow rewinding and replays. Unchanged state must not be repainted. Saves screenshots named state-LAB-STEP.

#include "app/lab_window.h"
#include "app/played_lab.h"
#include "app/sample_snapshot.h"
#include "common/node_state/state_history.h"
#include "gui/views/topology/link_label_placer.h"
#include "gui/views/topology/node_painter.h"
#include "gui/views/topology/node_texts.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/recordings/recording_page.h"
#include "support/registry.h"

#include <QAccessible>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class StatePictureTest : public QObject {
    Q_OBJECT

    /// Gives `view` the size that it has in a 1366 × 768 window.
    static void resizeForLaptop(TopologyView& view) { view.resize(1007, 480); }

    /// Returns the number of notifications shown on the webhook's card, or -1 if the card shows no count.
    static int shownNotificationCount(const TopologyView& topology)
    {
        const auto* card = topology.state().findCard("webhook");
        return card && card->phone ? card->phone->receivedCount : -1;
    }

    int m_paintCount = 0;

    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        m_paintCount += event->type() == QEvent::Paint ? 1 : 0;
        return false;
    }

private Q_SLOTS:
    void faultMarkerAvoidsCrossingLine()
    {
        const lab::picture::Polyline link{{100, 0}, {100, 200}};
        const lab::picture::Figures lines{lab::picture::lineFigure(lab::LinkLayer::Gossip, link, true),
            lab::picture::lineFigure(lab::LinkLayer::Alert, {{0, 100}, {200, 100}}, true)};
        const LinkLabelPlacer placer({0, 0, 200, 200}, {}, lines);
        for (const auto& textSize : {QSizeF(), QSizeF(40, 12)})
            QVERIFY(!placer.findPlacement(link, 20, textSize, 4).marker.contains(100, 100));
    }

    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void stateFitsInEveryStep_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"lose-one-prometheus", "ill-pager", "watchdog", "split-brain", "silence-in-a-split",
                 "ghost", "two-histories", "false-all-clear"})
            QTest::newRow(name) << name;
    }

    void stateFitsInEveryStep()
    {
        QFETCH(const QString, name);
        TopologyView view;
        resizeForLaptop(view);
        StateHistory history;
        int step = -1;
        test::playLab(name, [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            history.add(events);
            const auto& steps = snapshot.guide.steps;
            const int finishedStep = std::exchange(step, snapshot.guide.currentStep);
            if (finishedStep < 0 || finishedStep == step)
                return;
            view.showSnapshot(std::make_shared<const lab::Snapshot>(snapshot),
                history.at(snapshot, steps[std::size_t(finishedStep)].topologyOptions));
            test::saveScreenshot(view,
                QStringLiteral("state-%1-%2").arg(name, QString::fromStdString(steps[std::size_t(finishedStep)].id)));
            QVERIFY(view.showsState());
            view.resize(600, view.height()); // the width left next to a node's panel
            QResizeEvent narrower(view.size(), {});
            QCoreApplication::sendEvent(&view, &narrower);
            test::saveScreenshot(view, QStringLiteral("state-%1-narrow").arg(name));
            QVERIFY(view.showsState() || view.showsBands());
            resizeForLaptop(view);
            QCoreApplication::sendEvent(&view, &narrower);
        });
    }

    void smallViewHidesStateButExposesItToScreenReaders()
    {
        const auto snapshot = test::sampleSnapshot();
        StateHistory history;
        history.add({test::sampleEvent("webhook", kind::notificationReceived,
            {{"alertname", std::string("<b>%1\nDown")}, {"from", std::string("alertmanager-1")}})});
        auto later = std::make_shared<lab::Snapshot>(*snapshot);
        later->now += std::chrono::hours{24};
        TopologyView plain, view;
        for (auto* topology : {&plain, &view}) {
            topology->setMinimumSize(1, 1);
            topology->resize(430, 130);
        }
        plain.showSnapshot(later);
        view.showSnapshot(
            later, history.at(*later, {.samples = true, .notificationLog = true, .silences = true, .phone = true}));
        QVERIFY(!view.showsState() && !view.showsBands());
        const QRect withoutPhone(0, 0, int(view.cardRect(QStringLiteral("webhook")).left()) - 8, view.height());
        QCOMPARE(view.grab(withoutPhone).toImage(), plain.grab(withoutPhone).toImage());
        const auto description = QAccessible::queryAccessibleInterface(&view)->child(4)->text(QAccessible::Description);
        QVERIFY2(description.contains(u"1 notification: 1 firing / 0 resolved. <b>%1") && !description.contains(u'\n'),
            qPrintable(description));
    }

    void phoneCountsPagesOfTheStep_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("counts"); // pages/resolved at the end of each step
        QTest::newRow("lose-one-prometheus") << "lose-one-prometheus"
                                             << "0/0 1/0 1/0 0/1";
        QTest::newRow("page-twice") << "page-twice"
                                    << "2/0";
        QTest::newRow("a prediction that counts over two steps") << "three-ways-to-leave"
                                                                 << "0/0 0/0 1/0 0/0 1/0 0/0 1/0 2/0 2/0";
    }
    void phoneCountsPagesOfTheStep()
    {
        QFETCH(const QString, name);
        StateHistory history;
        QStringList counts;
        int step = -1;
        test::playLab(name, [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            history.add(events);
            const int finished = std::exchange(step, snapshot.guide.currentStep);
            if (finished < 0 || finished == step)
                return;
            const auto state =
                history.at(snapshot, {.phone = true}, history.experimentStart(snapshot.guide, snapshot.now, finished));
            const auto phone = state.findCard("webhook")->phone.value_or(PhoneState{});
            counts << QStringLiteral("%1/%2").arg(phone.firingCount).arg(phone.resolvedCount);
        });
        QTEST(counts.join(u' '), "counts");
    }

    void marksWrongClockUnlessItIsThePuzzle()
    {
        test::playLab(
            "silence-sync", [](const lab::Snapshot&, const std::vector<Event>&) {},
            [](lab::Session& session) {
                for (const auto& [actor, tag] :
                    {std::pair(lab::Actor::Lab, ""), std::pair(lab::Actor::Student, "clock −10 s")}) {
                    lab::LabCommand command{
                        .fault = "skew", .node = session.snapshot().nodes.front().name, .otherNode = {}};
                    command.duration = std::chrono::seconds{-10};
                    QVERIFY(session.perform(command, actor).has_value());
                    QCOMPARE(QString::fromStdString(lab::picture::nodeTagsText(session.snapshot().nodes.front()))
                                 .simplified(),
                        tag);
                }
            });
    }

    void cardShowsFlagsInEffect()
    {
        test::playLab(
            "silence-sync", [](const lab::Snapshot&, const std::vector<Event>&) {},
            [](lab::Session& session) {
                const auto longestWait = [&] {
                    return std::ranges::max(session.snapshot().nodes, {}, &lab::NodeView::peerWaitSeconds)
                        .peerWaitSeconds;
                };
                const auto before = longestWait();
                QVERIFY(before > 0 && before < 40);
                for (const char* node : {"alertmanager-1", "alertmanager-2"})
                    QVERIFY(session
                                .perform({.fault = "args.set",
                                             .node = node,
                                             .otherNode = {},
                                             .flags = {{"cluster.peer-timeout", {"40s"}}}},
                                    lab::Actor::Student)
                                .has_value());
                QCOMPARE(longestWait(), before);
                QVERIFY(
                    session
                        .perform({.fault = "restart", .node = "alertmanager-2", .otherNode = {}}, lab::Actor::Student)
                        .has_value());
                QVERIFY(session.world().runUntil([&] { return longestWait() == 40; }, std::chrono::minutes{1}));
            });
    }

    void messagesPassBehindTheNoteOnTheirLink()
    {
        TopologyView view;
        view.resize(1080, 700);
        const auto snapshot = test::sampleSnapshot();
        auto state = StateHistory().at(*snapshot, {.notificationLog = true});
        state.linkNotes.push_back(
            {.kind = LinkNote::Kind::LogEntry, .from = "alertmanager-1", .to = "alertmanager-2", .texts = {"entry"}});
        view.showSnapshot(snapshot, state);
        view.grab(); // places the notes
        QVERIFY(!view.linkNotes().empty());
        const auto noteBox = view.linkNotes().front().box;
        MessageLayer layer(view);
        int visibleCount = 0;
        MovingGlyph glyph;
        glyph.from = "alertmanager-1";
        glyph.to = "alertmanager-2";
        glyph.layer = lab::LinkLayer::Gossip;
        glyph.label = "log entry";
        for (int percent = 0; percent <= 100; percent += 5) {
            glyph.progress = percent / 100.0;
            layer.setMessages({glyph});
            for (const auto& message : layer.visibleMessages()) {
                ++visibleCount;
                QVERIFY(!noteBox.contains(message.at) && !noteBox.intersects(message.labelBox));
            }
        }
        QVERIFY(visibleCount > 0);
        glyph.progress = 0.5;
        glyph.isHeld = true; // a pause may ask the student to look at it
        layer.setMessages({glyph});
        QCOMPARE(layer.visibleMessages().size(), std::size_t{1});
    }

    void linkNotesAvoidTheTagsOfCards()
    {
        const auto snapshot = test::sampleSnapshot();
        TopologyState state;
        state.linkNotes.push_back(
            {.kind = LinkNote::Kind::LogEntry, .from = "alertmanager-1", .to = "alertmanager-2", .texts = {"entry"}});
        state.actions["alertmanager-2"] = "disk wiped, restarted after a kill";
        for (int height = 150; height <= 450; height += 20) {
            TopologyView view;
            view.resize(1007, height);
            view.showSnapshot(snapshot, state);
            view.grab(); // places the notes
            for (const auto& note : view.linkNotes())
                for (const auto& node : view.plan().nodes)
                    QVERIFY2(
                        !note.box.intersects(NodePainter(view).chipBox(node)), qPrintable(QString::number(height)));
        }
    }

    void loneAlertmanagerDoesNotCountItselfAsPeer()
    {
        auto node = test::sampleNode("a", lab::NodeKind::Alertmanager, lab::NodeState::Running, "");
        node.position = 0;
        node.membersExpected = 3;
        node.members = 1;
        QCOMPARE(cardTexts(node).role, "sees no peer · position 0");
        node.members = 2;
        QCOMPARE(cardTexts(node).role, "2 of 3 members · position 0");
    }

    void doesNotRepaintWhenOnlyTimeAdvances()
    {
        TopologyView view;
        view.resize(1080, 700);
        const StateHistory history;
        const auto show = [&](int second) {
            auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
            snapshot->now += std::chrono::seconds{second};
            view.showSnapshot(
                snapshot, history.at(*snapshot, {.samples = true, .notificationLog = true, .phone = true}));
            QCoreApplication::processEvents();
        };
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        show(0);
        QVERIFY(view.showsState());
        view.installEventFilter(this);
        for (int second = 1; second <= 10; ++second)
            show(second);
        QCOMPARE(m_paintCount, 0);
    }

    void partialRepaintEqualsFullRepaint_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("hasFooters");
        QTest::newRow("lesson") << QSize(1080, 700) << true;
        QTest::newRow("without footers") << QSize(1007, 480) << false;
    }
    void partialRepaintEqualsFullRepaint()
    {
        QFETCH(const QSize, size);
        QFETCH(const bool, hasFooters);
        TopologyView view;
        view.resize(size);
        view.setHasFooters(hasFooters);
        const auto snapshot = test::sampleSnapshot();
        auto state = StateHistory().at(*snapshot, {.samples = true, .notificationLog = true, .phone = true});
        view.showSnapshot(snapshot, state);
        QVERIFY(view.showsState());
        const QImage before = view.grab().toImage();
        for (auto& [name, card] : state.cards) {
            if (card.strip)
                card.strip->samples = {{.x = 0, .isUp = true}, {.x = 1, .isUp = false}};
            if (card.log)
                card.log->newest.emplace().isNew = true;
        }
        view.showSnapshot(snapshot, state);
        const QImage partial = view.grab().toImage();
        QVERIFY(partial != before);
        view.setLayerVisible(lab::LinkLayer::Alert, true); // repaints everything
        QCOMPARE(partial, view.grab().toImage());
    }

    void showsStateLiveRewoundAndRecorded()
    {
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("lose-one-prometheus"));
        auto& topology = *lab.page().topology();
        auto& playhead = lab.page().rewind()->playhead();
        const auto before = student.snapshot()->now;
        QVERIFY2(student.getsStepSolved(), student.story());
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY2(student.getsStepSolved(), student.story());
        QVERIFY(student.waitFor([&] { return shownNotificationCount(topology) == 1; }));
        QVERIFY(topology.showsState() && topology.state().parts.samples); // the finished step is still on the screen
        lab.pictures(QStringLiteral("state-lesson-1440"));
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY(student.waitFor([&] { return topology.state().parts.notificationLog; }));
        lab.window().resize(1366, 768);
        student.clickNode(QStringLiteral("webhook"));
        lab.pictures(QStringLiteral("state-lesson-1366"));

        std::vector<Duration> offsetsFromEnd;
        const QObject listener;
        connect(&playhead, &Playhead::moved, &listener,
            [&] { offsetsFromEnd.push_back(playhead.end() - playhead.moment()); });
        student.click(student.find(QStringLiteral("replaySeconds")));
        QVERIFY(!offsetsFromEnd.empty() && offsetsFromEnd.front() > InstantReplay::length);
        QVERIFY(student.waitFor([&] { return playhead.isLive(); }));
        student.click(student.find(QStringLiteral("replaySeconds")));
        playhead.goTo(before); // seeking ends the replay
        QVERIFY(student.waitFor([&] { return shownNotificationCount(topology) == 0; }));
        QVERIFY(topology.state().parts.samples && playhead.moment() == before);

        QByteArray bytes;
        lab.window().controller().fetchRecording(&lab.window(), [&](const QByteArray& file) { bytes = file; });
        QVERIFY(student.waitFor([&] { return !bytes.isEmpty(); }));
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("run.halab")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
        file.close();
        RecordingPage page;
        QVERIFY(page.open(file.fileName()).has_value());
        const auto& recorded = *page.findChild<TopologyView*>();
        QVERIFY(student.waitFor([&] { return shownNotificationCount(recorded) == 1; }));
        QVERIFY(recorded.state().parts.notificationLog && recorded.state().findCard("alertmanager-2")->log->newest);
    }
};

HALAB_TEST(StatePictureTest, "state_picture")
#include "state_picture_test.moc"
