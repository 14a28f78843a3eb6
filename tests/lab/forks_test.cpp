// Tests the “What if” forks at the end of an exercise. Replaying the run with the fork's change must give the outcome
// that the lab describes.

#include "exercise/exercise.h"
#include "host/vocabulary.h"
#include "lab/journal/repeat.h"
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

    static int messagesSince(const std::vector<Event>& events, Time since)
    {
        return int(std::ranges::count_if(events, [&](const Event& event) {
            return event.at >= since && event.kind == halab::kind::notificationReceived &&
                event.fieldText("status") == "firing";
        }));
    }

private Q_SLOTS:
    void eachChangesWhatItSays_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("fork");
        QTest::addColumn<int>("messages"); // firing notifications in the original run
        QTest::addColumn<int>("otherwise");
        QTest::addColumn<int>("seconds"); // extra run time for the fork
        QTest::newRow("the Alertmanagers cannot hear each other") << "lose-one-prometheus" << 0 << 1 << 2 << 0;
        QTest::newRow("the first in line dies")
            << "lose-one-prometheus" << 1 << 1 << 2 << 60; // its own outage raises an alert a little later
        QTest::newRow("both apps at once") << "when-will-it-ring" << 0 << 3 << 2 << 0;
        QTest::newRow("grouped by name") << "one-label-too-many" << 0 << 3 << 1 << 0;
        QTest::newRow("one way is cut") << "split-brain" << 0 << 4 << 1 << 0;
    }

    void eachChangesWhatItSays()
    {
        QFETCH(QString, lab);
        QFETCH(int, fork);
        QFETCH(int, messages);
        QFETCH(int, otherwise);
        QFETCH(int, seconds);
        const auto later = std::chrono::seconds{seconds};
        for (const auto* timing : {"classroom", "workshop"}) {
            std::vector<Event> events, others;
            halab::lab::SessionOptions options{.labFolder = lt::sourceFolder() + "/labs/" + lab.toStdString(),
                .runtime = "simulated",
                .timing = timing,
                .listener = [&](const Event& event) { events.push_back(event); }};
            const auto run = journal::open(options);
            QVERIFY(run);
            QVERIFY2(lt::playSolved(**run, 60min), lt::describe(**run).constData());
            const auto& wanted = (*run)->exercise().forks.at(std::size_t(fork));
            const auto begins = std::ranges::find_if(events, [&](const Event& event) {
                return event.kind == halab::kind::stepStarted && event.fieldText("step") == wanted.from;
            });
            QVERIFY(begins != events.end());
            const auto from = begins->at;

            options.listener = [&](const Event& event) { others.push_back(event); };
            const auto again =
                journal::repeat((*run)->journal(), journal::Place::endOf(from - (*run)->startedAt()), options);
            QVERIFY(again);
            QVERIFY((*again)->tryFork(std::size_t(fork)));
            const auto end = (*run)->place().at + later; // the window shows both runs side by side
            QVERIFY(journal::follow(**again, journal::Journal((*again)->journal()), journal::Place::endOf(end)));
            QCOMPARE(messagesSince(events, from), messages);
            QCOMPARE(messagesSince(others, from), otherwise);
        }
    }

    void itIsOfferedAtTheEnd()
    {
        const auto run = journal::open({.labFolder = lt::sourceFolder() + "/labs/lose-one-prometheus",
            .runtime = "simulated",
            .timing = "classroom"});
        QVERIFY(run);
        QVERIFY((*run)->snapshot().guide.forks.empty());
        QVERIFY(lt::playSolved(**run, 60min));
        const auto forks = (*run)->snapshot().guide.forks;
        QCOMPARE(forks.size(), std::size_t(2));
        QCOMPARE(forks[0].from, std::string("stop"));
        QVERIFY(forks[1].say.find("3 s") != std::string::npos); // the value in the classroom timing
        QVERIFY(!(*run)->tryFork(2));
    }

    void whatAnAuthorGetsWrong_data()
    {
        QTest::addColumn<QByteArray>("fork");
        QTest::addColumn<QByteArray>("says");
        QTest::newRow("no step") << QByteArray("{title: A, from: later, do: [{stop: hook}]}")
                                 << QByteArray("“from” names the step “later”, which does not exist");
        QTest::newRow("an answer") << QByteArray("{title: A, do: [{answer: {id: what, value: it sang}}]}")
                                   << QByteArray("a fork cannot contain “answer” or “ui.open”");
        QTest::newRow("nobody") << QByteArray("{title: A, do: [{stop: nobody}]}")
                                << QByteArray("there is no node “nobody”");
        QTest::newRow("nothing to do") << QByteArray("{title: A}") << QByteArray("do");
    }

    void whatAnAuthorGetsWrong()
    {
        QFETCH(QByteArray, fork);
        QFETCH(QByteArray, says);
        const auto text = lt::with(lt::smallLab(), "finish: {text: The end.}",
            "finish: {text: The end., forks: [" + fork.toStdString() + "]}");
        const auto loaded = lt::load(text);
        QVERIFY(!loaded);
        QVERIFY2(loaded.error().message.find(says.toStdString()) != std::string::npos, loaded.error().message.c_str());
    }
};

HALAB_TEST(ForksTest, "forks")
#include "forks_test.moc"
