// Tests node state in the topology view: it fits in each exercise, follows steps, rewinding and replays, and is
// repainted only when it changes. Saves screenshots named state-LAB-STEP.

#include "app/lab_window.h"
#include "app/played_lab.h"
#include "app/sample_snapshot.h"
#include "gui/views/topology/state_history.h"
#include "gui/workspace/panes/rewind.h"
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
    static void asOnALaptop(TopologyView& view)
    {
        view.resize(1007, 480);
        view.setTopRoom(85);
    }

    /// Returns the number of notifications shown on the webhook's card, or -1 if the card shows no count.
    static int received(const TopologyView& picture)
    {
        const auto* card = picture.state().of("webhook");
        return card && card->phone ? card->phone->received : -1;
    }

    int m_paints = 0;

    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        m_paints += event->type() == QEvent::Paint ? 1 : 0;
        return false;
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void eachStepHasRoom_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"lose-one-prometheus", "ill-pager", "watchdog", "split-brain", "silence-in-a-split",
                 "ghost", "two-histories", "false-all-clear"})
            QTest::newRow(name) << name;
    }

    void eachStepHasRoom()
    {
        QFETCH(const QString, name);
        TopologyView view;
        asOnALaptop(view);
        StateHistory history;
        int step = -1;
        test::playLab(name, [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            history.add(events);
            const auto& steps = snapshot.guide.steps;
            const int done = std::exchange(step, snapshot.guide.currentStep);
            if (done < 0 || done == step)
                return;
            view.showSnapshot(std::make_shared<const lab::Snapshot>(snapshot),
                history.at(snapshot, steps[std::size_t(done)].picture));
            test::saveScreenshot(
                view, QStringLiteral("state-%1-%2").arg(name, QString::fromStdString(steps[std::size_t(done)].id)));
            QVERIFY(view.showsState());
            view.resize(600, view.height()); // the width left next to a node's panel
            QResizeEvent narrower(view.size(), {});
            QCoreApplication::sendEvent(&view, &narrower);
            test::saveScreenshot(view, QStringLiteral("state-%1-narrow").arg(name));
            QVERIFY(view.showsState() || view.showsBands());
            asOnALaptop(view);
            QCoreApplication::sendEvent(&view, &narrower);
        });
    }

    void withoutRoomTheCardsArePlainAndAScreenReaderIsTold()
    {
        const auto snapshot = test::sampleSnapshot();
        StateHistory history;
        history.add({test::sampleEvent("webhook", kind::notificationReceived,
            {{"alertname", std::string("<b>%1\nDown")}, {"from", std::string("alertmanager-1")}})});
        auto later = std::make_shared<lab::Snapshot>(*snapshot);
        later->now += std::chrono::hours{24};
        TopologyView plain, view;
        for (auto* one : {&plain, &view}) {
            one->setMinimumSize(1, 1);
            one->resize(430, 130);
        }
        plain.showSnapshot(later);
        view.showSnapshot(later, history.at(*later, {.samples = true, .log = true, .silences = true, .phone = true}));
        QVERIFY(!view.showsState() && !view.showsBands());
        QCOMPARE(view.grab().toImage(), plain.grab().toImage());
        const auto told = QAccessible::queryAccessibleInterface(&view)->child(4)->text(QAccessible::Description);
        QVERIFY2(told.contains(u"1 notification. <b>%1") && !told.contains(u'\n'), qPrintable(told));
    }

    void timeAloneIsNotPainted()
    {
        TopologyView view;
        view.resize(1080, 700);
        const StateHistory history;
        const auto show = [&](int second) {
            auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
            snapshot->now += std::chrono::seconds{second};
            view.showSnapshot(snapshot, history.at(*snapshot, {.samples = true, .log = true, .phone = true}));
            QCoreApplication::processEvents();
        };
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        show(0);
        QVERIFY(view.showsState());
        view.installEventFilter(this);
        for (int second = 1; second <= 10; ++second)
            show(second);
        QCOMPARE(m_paints, 0);
    }

    void inALessonItsPastAndItsRecording()
    {
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("lose-one-prometheus"));
        auto& picture = *lab.page().topology();
        auto& playhead = lab.page().rewind()->playhead();
        const auto before = student.snapshot()->now;
        QVERIFY2(student.getsStepSolved(), student.story());
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY2(student.getsStepSolved(), student.story());
        QVERIFY(student.waitFor([&] { return received(picture) == 1; }));
        QVERIFY(picture.showsState() && picture.state().parts.samples); // the finished step is still on the screen
        lab.pictures(QStringLiteral("state-lesson-1440"));
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY(student.waitFor([&] { return picture.state().parts.log; }));
        lab.window().resize(1366, 768);
        student.clickNode(QStringLiteral("webhook"));
        lab.pictures(QStringLiteral("state-lesson-1366"));

        std::vector<Duration> agos;
        const QObject listener;
        connect(&playhead, &Playhead::moved, &listener, [&] { agos.push_back(playhead.end() - playhead.moment()); });
        student.click(student.find(QStringLiteral("replaySeconds")));
        QVERIFY(!agos.empty() && agos.front() == Replay::length);
        QVERIFY(student.waitFor([&] { return playhead.isLive(); }));
        student.click(student.find(QStringLiteral("replaySeconds")));
        playhead.goTo(before); // seeking ends the replay
        QVERIFY(student.waitFor([&] { return received(picture) == 0; }));
        QVERIFY(picture.state().parts.samples && playhead.moment() == before);

        QByteArray bytes;
        lab.window().controller().recording(&lab.window(), [&](const QByteArray& file) { bytes = file; });
        QVERIFY(student.waitFor([&] { return !bytes.isEmpty(); }));
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("run.halab")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
        file.close();
        RecordingPage page;
        QVERIFY(page.open(file.fileName()).has_value());
        const auto& recorded = *page.findChild<TopologyView*>();
        QVERIFY(student.waitFor([&] { return received(recorded) == 1; }));
        QVERIFY(recorded.state().parts.log && recorded.state().of("alertmanager-2")->log->newest);
    }
};

HALAB_TEST(StatePictureTest, "state_picture")
#include "state_picture_test.moc"
