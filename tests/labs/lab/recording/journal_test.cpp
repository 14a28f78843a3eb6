// Tests that a simulated run can be replayed from its journal to any moment, with an identical trace. HALAB_MOMENTS
// sets the number of random moments, and HALAB_SEED the seed.

#include "exercise/exercise.h"
#include "host/random.h"
#include "lab/journal/replay.h"
#include "lab/journal/step_restart.h"
#include "lab/recording/recording.h"
#include "lab/runner/runner.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QElapsedTimer>

#include <array>

namespace journal = halab::lab::journal;
namespace lt = halab::test::lab;
using halab::lab::Actor;
using halab::lab::RunUntil;
using namespace std::chrono_literals;

namespace {

constexpr std::array replayedLabs{"silence-sync", "lose-one-prometheus", "split-brain", "watchdog", "ghost",
    "three-ways-to-leave", "silence-in-a-split", "two-opinions", "half-a-reload", "name-the-cause"};

std::uint64_t journalTestSeed()
{
    return qEnvironmentVariableIsSet("HALAB_SEED") ? qEnvironmentVariable("HALAB_SEED").toULongLong() : 1;
}

halab::lab::SessionOptions simulatedLabOptions(const std::string& lab)
{
    return {.labFolder = lt::sourceFolder() + "/labs/" + lab, .runtime = "simulated"};
}

/// Simulates a student who performs random actions and takes frequent snapshots.
class RandomStudent {
public:
    RandomStudent(journal::JournaledSession& run, std::uint64_t seed)
        : m_session(run)
        , m_random(seed)
    {
    }

    void playFor(halab::Duration time)
    {
        const auto end = m_session.world().now() + time;
        while (m_session.world().now() < end) {
            m_session.run(
                double(1 + m_random.below(50)), m_random.below(3) == 0 ? RunUntil::NextEvent : RunUntil::Nothing);
            m_session.world().runUntil([] { return false; }, std::chrono::milliseconds{m_random.below(15'000)});
            for (auto snapshots = m_random.below(4); snapshots > 0; --snapshots)
                (void)m_session.snapshot();
            performRandomAction();
        }
    }

private:
    std::string randomNode()
    {
        const auto& nodes = m_session.exercise().nodes;
        return nodes[m_random.below(nodes.size())].name;
    }
    void performRandomAction()
    {
        static constexpr std::array commands{"stop", "start", "start", "kill", "pause", "resume", "resume", "reload"};
        switch (m_random.below(8)) {
        case 0:
            (void)m_session.solveStep();
            break;
        case 1:
            (void)lt::setLink(m_session, randomNode(), randomNode(), {.delay = 30ms, .jitter = 20ms, .loss = 0.1});
            break;
        case 2:
            (void)m_session.perform({.fault = "heal", .node = randomNode(), .otherNode = randomNode()}, Actor::Student);
            break;
        case 3:
            m_session.opened(randomNode() + "/status");
            break;
        case 4:
            (void)m_session.showHint(0);
            break;
        case 5: {
            halab::http::Request request;
            request.path = "/metrics";
            const auto requestId = m_session.request(randomNode(), std::move(request), 5s, [](const auto&) {});
            if (m_random.below(2) == 0)
                m_session.cancelRequest(requestId);
            break;
        }
        default:
            (void)m_session.perform(
                {.fault = commands.at(m_random.below(commands.size())), .node = randomNode(), .otherNode = {}},
                Actor::Student);
        }
    }

    journal::JournaledSession& m_session;
    halab::Random m_random;
};

} // namespace

class JournalTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void replaysToAnyMoment_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto* lab : replayedLabs)
            QTest::newRow(lab) << QString::fromUtf8(lab);
    }

    /// Replays the journal up to a random point in time. Continuing the replay from there must reproduce the original
    /// run.
    void replaysToAnyMoment()
    {
        QFETCH(QString, lab);
        const auto options = simulatedLabOptions(lab.toStdString());
        const auto seed = journalTestSeed();
        auto original = journal::open(options);
        QVERIFY2(original, original ? "" : original.error().message.c_str());
        RandomStudent(**original, seed).playFor(3min);
        const auto end = (*original)->position();
        const auto digest = (*original)->world().trace().digest();
        const auto text = journal::toJson((*original)->journal());
        const auto parsed = journal::parseJournal(text);
        QVERIFY2(parsed, parsed ? "" : parsed.error().message.c_str());
        QCOMPARE(journal::toJson(*parsed), text);

        halab::Random random(seed + 1);
        const int moments = std::max(1, qEnvironmentVariableIntValue("HALAB_MOMENTS") / int(replayedLabs.size()));
        for (int i = 0; i < moments; ++i) {
            const auto moment = halab::Duration(random.below(std::uint64_t(end.at.count())));
            const auto context = "seed " + std::to_string(seed) + ", at " + std::to_string(moment.count()) + " ns";
            auto replayed = journal::replay(*parsed, journal::JournalPosition::endOf(moment), options);
            QVERIFY2(replayed, replayed ? "" : (context + ": " + replayed.error().message).c_str());
            QCOMPARE((*replayed)->position().at, moment);
            const auto followed = journal::continueReplay(**replayed, *parsed, end);
            QVERIFY2(followed, followed ? "" : (context + ": " + followed.error().message).c_str());
            QVERIFY2((*replayed)->world().trace().digest() == digest, context.c_str());
            QVERIFY((*replayed)->position() == end);
            QCOMPARE(journal::toJson((*replayed)->journal()), text);
        }
    }

    /// Two runs get the same command, but only one run pauses at events and takes snapshots. Both must produce the same
    /// trace.
    void snapshotsAndPausesDoNotChangeTrace()
    {
        std::array<std::uint64_t, 2> digests{};
        for (const bool takesSnapshots : {false, true}) {
            auto run = journal::open(simulatedLabOptions("lose-one-prometheus"));
            QVERIFY(run);
            auto& session = **run;
            for (int second = 0; second < 200; ++second) {
                if (second == 50)
                    QVERIFY(lt::act(session, "stop", "prometheus-2"));
                session.run(takesSnapshots ? 5 : 1, takesSnapshots ? RunUntil::NextEvent : RunUntil::Nothing);
                const auto until = session.startedAt() + std::chrono::seconds{second + 1};
                while (session.world().now() < until) {
                    session.world().runUntil([] { return false; }, until - session.world().now());
                    if (takesSnapshots)
                        (void)session.snapshot();
                    session.run(1, RunUntil::Nothing);
                }
            }
            digests.at(std::size_t(takesSnapshots)) = session.world().trace().digest();
        }
        QCOMPARE(digests[0], digests[1]);
    }

    void replayCanBeCancelled()
    {
        auto run = journal::open(simulatedLabOptions("silence-sync"));
        QVERIFY(run);
        (*run)->world().runUntil([] { return false; }, 1min);
        std::vector<double> progress;
        const auto replayed = journal::replay(
            (*run)->journal(), (*run)->position(), simulatedLabOptions("silence-sync"), [&](double done) {
                progress.push_back(done);
                return progress.size() < 5;
            });
        QVERIFY(!replayed);
        QVERIFY(replayed.error().kind == halab::ErrorKind::Canceled);
        QCOMPARE(progress.size(), std::size_t(5));
        QVERIFY(std::ranges::is_sorted(progress) && progress.back() > progress.front() && progress.back() < 1);
    }

    /// The lab file has changed since the journal was written, so the replay diverges.
    void replayDetectsChangedLab()
    {
        const lt::LabFolder before(lt::smallLab());
        const lt::LabFolder after(lt::with(lt::smallLab(), "    spare: {kind: receiver}\n",
            "    spare: {kind: receiver}\n    more: {kind: receiver}\n"));
        auto run = journal::open({.labFolder = before.path(), .runtime = "simulated"});
        QVERIFY(run);
        (*run)->world().runUntil([] { return false; }, 10s);
        QVERIFY(lt::act(**run, "stop", "hook"));
        const auto replayed = journal::replay((*run)->journal(), (*run)->position(), {.labFolder = after.path()});
        QVERIFY(!replayed);
        QVERIFY2(replayed.error().message.contains("another version"), replayed.error().message.c_str());
    }

    /// An inspector page that stays open fills the journal. It must not grow further, and must not lose an action.
    void fullJournalKeepsActionsAndIsNotReplayed()
    {
        const lt::LabFolder folder(lt::smallLab());
        const auto run = journal::open({.labFolder = folder.path(), .runtime = "simulated", .records = true}).value();
        QVERIFY(run->world().runUntil([&] { return run->runner().currentStep() == 0; }, 1min));
        for (std::size_t input = 0; input < journal::journalEntriesMax + 10; ++input)
            run->cancelRequest(input);
        QVERIFY(lt::act(*run, "stop", "hook"));
        QCOMPARE(run->journal().entries.size(), journal::journalEntriesMax + 1);
        QVERIFY(journal::isCurrentStepDirty(*run));
        QVERIFY(!journal::planStepRestart(*run).value().until);
        QVERIFY(halab::lab::readRecording(run->recording({}).value()).value().result.journal.empty());
    }

    void rejectsReplayOfRealTimeRun()
    {
        const auto replayed =
            journal::replay({.lab = "silence-sync", .runtime = "loopback"}, {}, simulatedLabOptions("silence-sync"));
        QVERIFY(!replayed && replayed.error().kind == halab::ErrorKind::Unsupported);
    }

    void rejectsInvalidJournal_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("expectedText");
        const auto entry = [](const QByteArray& members) {
            return QByteArray(R"({"halab_journal":1,"lab":"a","runtime":"simulated","entries":[{"at":5,)") + members +
                "}]}";
        };
        QTest::newRow("no JSON") << QByteArray("{") << QByteArray("unexpected EOF");
        QTest::newRow("foreign") << QByteArray(R"({"a":1})")
                                 << QByteArray("this is not the journal of a lab, or this version cannot read it");
        QTest::newRow("newer") << QByteArray(R"({"halab_journal":2})")
                               << QByteArray("this is not the journal of a lab, or this version cannot read it");
        QTest::newRow("unknown member") << QByteArray(R"({"halab_journal":1,"speed":1})")
                                        << QByteArray("unknown key “speed”");
        QTest::newRow("unknown command") << entry(R"("do":"sing")") << QByteArray("entries 1: unknown action “sing”");
        QTest::newRow("unknown in a command")
            << entry(R"("do":"solve","node":"a")") << QByteArray("entries 1: unknown key “node”");
        QTest::newRow("a number for a text")
            << entry(R"("do":"opened","what":5)") << QByteArray("entries 1: “what” must be a text");
        QTest::newRow("half a hint") << entry(R"("do":"hint","index":0.5)")
                                     << QByteArray("entries 1: “index” must be a whole number");
        QTest::newRow("a deep one") << entry(R"("do":"perform","link":{"cut":1})")
                                    << QByteArray("entries 1, link: “cut” must be true or false");
        QTest::newRow("nobody") << entry(R"("do":"remove","by":"me")")
                                << QByteArray("entries 1: “by” must be the name of an actor");
        QTest::newRow("backwards") << entry(R"("do":"solve"},{"at":4,"do":"solve")")
                                   << QByteArray("entries 2: this entry is earlier than the one before it");
    }

    void rejectsInvalidJournal()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, expectedText);
        const auto parsed = journal::parseJournal(text.toStdString());
        QVERIFY(!parsed);
        QCOMPARE(QByteArray::fromStdString(parsed.error().message), expectedText);
    }

    void cleanupTestCase()
    {
        if (qEnvironmentVariableIsSet("HALAB_MOMENTS"))
            printHalfHourReplayTimes();
    }

private:
    /// Prints how long each lab takes to replay 30 minutes. The target of two seconds is not asserted.
    static void printHalfHourReplayTimes()
    {
        for (const auto* lab : replayedLabs) {
            auto run = journal::open(simulatedLabOptions(lab));
            QVERIFY(run);
            (*run)->world().runUntil([] { return false; }, 30min);
            QElapsedTimer clock;
            clock.start();
            const auto replayed = journal::replay((*run)->journal(), (*run)->position(), simulatedLabOptions(lab));
            QVERIFY(replayed);
            qInfo("%s: %lld ms", lab, clock.elapsed());
        }
    }
};

HALAB_TEST(JournalTest, "journal")
#include "journal_test.moc"
