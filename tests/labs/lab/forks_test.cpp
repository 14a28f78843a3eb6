// Tests the “What if” forks at the end of an exercise. A fork replays the run with one change. Each tested fork must
// produce the number of firing notifications given in its data row.

#include "exercise/exercise.h"
#include "host/vocabulary.h"
#include "lab/journal/replay.h"
#include "support.h"
#include "support/registry.h"

#include <algorithm>

namespace journal = halab::lab::journal;
namespace lt = halab::test::lab;
using halab::Event;
using halab::Time;
using namespace std::chrono_literals;

class ForksTest : public QObject {
    Q_OBJECT

    static int firingNotificationsSince(const std::vector<Event>& events, Time since)
    {
        return int(std::ranges::count_if(events, [&](const Event& event) {
            return event.at >= since && event.kind == halab::kind::notificationReceived &&
                event.fieldText("status") == "firing";
        }));
    }

private Q_SLOTS:
    void forkChangesNotificationCountAsDescribed_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("fork");
        QTest::addColumn<int>("messages"); // firing notifications in the original run
        QTest::addColumn<int>("forkMessages");
        QTest::addColumn<int>("seconds"); // extra run time for the fork
        QTest::newRow("the Alertmanagers cannot hear each other") << "lose-one-prometheus" << 0 << 1 << 2 << 0;
        QTest::newRow("the first in line dies")
            << "lose-one-prometheus" << 1 << 1 << 2 << 60; // its own outage raises an alert a little later
        QTest::newRow("both apps at once") << "when-will-it-ring" << 0 << 3 << 2 << 0;
        QTest::newRow("grouped by name") << "one-label-too-many" << 0 << 3 << 1 << 0;
        QTest::newRow("one way is cut") << "split-brain" << 0 << 4 << 1 << 0;
    }

    void forkChangesNotificationCountAsDescribed()
    {
        QFETCH(QString, lab);
        QFETCH(int, fork);
        QFETCH(int, messages);
        QFETCH(int, forkMessages);
        QFETCH(int, seconds);
        const auto extraTime = std::chrono::seconds{seconds};
        for (const auto* timing : {"classroom", "workshop"}) {
            std::vector<Event> events, forkEvents;
            halab::lab::SessionOptions options{.labFolder = lt::sourceFolder() + "/labs/" + lab.toStdString(),
                .runtime = "simulated",
                .timing = timing,
                .listener = [&](const Event& event) { events.push_back(event); }};
            const auto run = journal::open(options);
            QVERIFY(run);
            QVERIFY2(lt::playSolved(**run, 60min), lt::describe(**run).constData());
            const auto& forkSpec = (*run)->exercise().forks.at(std::size_t(fork));
            const auto stepStart = std::ranges::find_if(events, [&](const Event& event) {
                return event.kind == halab::kind::stepStarted && event.fieldText("step") == forkSpec.from;
            });
            QVERIFY(stepStart != events.end());
            const auto from = stepStart->at;

            options.listener = [&](const Event& event) { forkEvents.push_back(event); };
            const auto forked = journal::replay(
                (*run)->journal(), journal::JournalPosition::endOf(from - (*run)->startedAt()), options);
            QVERIFY(forked);
            QVERIFY((*forked)->tryFork(std::size_t(fork)));
            const auto end = (*run)->position().at + extraTime; // the window shows both runs side by side
            QVERIFY(journal::continueReplay(
                **forked, journal::Journal((*forked)->journal()), journal::JournalPosition::endOf(end)));
            QCOMPARE(firingNotificationsSince(events, from), messages);
            QCOMPARE(firingNotificationsSince(forkEvents, from), forkMessages);
        }
    }

    void offersForksOnlyAfterFinish()
    {
        const auto run = journal::open({.labFolder = lt::sourceFolder() + "/labs/lose-one-prometheus",
            .runtime = "simulated",
            .timing = "classroom"});
        QVERIFY(run);
        QVERIFY((*run)->snapshot().guide.forks.empty());
        QVERIFY(lt::playSolved(**run, 60min));
        const auto forks = (*run)->snapshot().guide.forks;
        QCOMPARE(forks.size(), std::size_t(2));
        QVERIFY(forks[1].description.contains("3 s")); // the value in the classroom timing
        QVERIFY(!(*run)->tryFork(2));
    }

    void rejectsInvalidFork_data()
    {
        QTest::addColumn<QByteArray>("fork");
        QTest::addColumn<QByteArray>("expectedText");
        QTest::newRow("no step") << QByteArray("{title: A, from: later, do: [{stop: hook}]}")
                                 << QByteArray("“from” names the step “later”, which does not exist");
        QTest::newRow("an answer") << QByteArray("{title: A, do: [{answer: {id: what, value: it sang}}]}")
                                   << QByteArray("a fork cannot contain “answer” or “ui.open”");
        QTest::newRow("nobody") << QByteArray("{title: A, do: [{stop: nobody}]}")
                                << QByteArray("there is no node “nobody”");
        QTest::newRow("nothing to do") << QByteArray("{title: A}") << QByteArray("do");
    }

    void rejectsInvalidFork()
    {
        QFETCH(QByteArray, fork);
        QFETCH(QByteArray, expectedText);
        const auto text = lt::with(lt::smallLab(), "finish: {text: The end.}",
            "finish: {text: The end., forks: [" + fork.toStdString() + "]}");
        const auto loaded = lt::load(text);
        QVERIFY(!loaded);
        QVERIFY2(loaded.error().message.contains(expectedText.toStdString()), loaded.error().message.c_str());
    }
};

HALAB_TEST(ForksTest, "forks")
#include "forks_test.moc"
