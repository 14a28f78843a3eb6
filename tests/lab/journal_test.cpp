// Tests that a simulated run can be replayed from its journal to any moment, with an identical trace. HALAB_MOMENTS
// sets the number of random moments, and HALAB_SEED the seed.

#include "exercise/exercise.h"
#include "host/random.h"
#include "lab/journal/repeat.h"
#include "support.h"
#include "support/registry.h"

#include <QElapsedTimer>

#include <array>

namespace journal = halab::lab::journal;
namespace lt = halab::test::lab;
using halab::lab::Actor;
using halab::lab::RunUntil;
using namespace std::chrono_literals;

namespace {

constexpr std::array playedLabs{"silence-sync", "lose-one-prometheus", "split-brain", "watchdog", "ghost",
    "three-ways-to-leave", "silence-in-a-split", "two-opinions", "half-a-reload", "name-the-cause"};

std::uint64_t seedOfTest()
{
    return qEnvironmentVariableIsSet("HALAB_SEED") ? qEnvironmentVariable("HALAB_SEED").toULongLong() : 1;
}

halab::lab::SessionOptions optionsFor(const std::string& lab)
{
    return {.labFolder = lt::sourceFolder() + "/labs/" + lab, .runtime = "simulated"};
}

/// Simulates a student who performs random actions and takes frequent snapshots.
class Student {
public:
    Student(journal::JournaledSession& run, std::uint64_t seed)
        : m_run(run)
        , m_random(seed)
    {
    }

    void playFor(halab::Duration time)
    {
        const auto end = m_run.world().now() + time;
        while (m_run.world().now() < end) {
            m_run.run(double(1 + m_random.below(50)), m_random.below(3) == 0 ? RunUntil::NextEvent : RunUntil::Nothing);
            m_run.world().runUntil([] { return false; }, std::chrono::milliseconds{m_random.below(15'000)});
            for (auto looks = m_random.below(4); looks > 0; --looks)
                (void)m_run.snapshot();
            act();
        }
    }

private:
    std::string anyNode()
    {
        const auto& nodes = m_run.exercise().nodes;
        return nodes[m_random.below(nodes.size())].name;
    }
    void act()
    {
        static constexpr std::array commands{"stop", "start", "start", "kill", "pause", "resume", "resume", "reload"};
        switch (m_random.below(8)) {
        case 0:
            (void)m_run.solveStep();
            break;
        case 1:
            (void)lt::setLink(m_run, anyNode(), anyNode(), {.delay = 30ms, .jitter = 20ms, .loss = 0.1});
            break;
        case 2:
            (void)m_run.perform({.fault = "heal", .node = anyNode(), .other = anyNode()}, Actor::Student);
            break;
        case 3:
            m_run.opened(anyNode() + "/status");
            break;
        case 4:
            (void)m_run.showHint(0);
            break;
        case 5: {
            halab::http::Request request;
            request.path = "/metrics";
            const auto asked = m_run.request(anyNode(), std::move(request), 5s, [](const auto&) {});
            if (m_random.below(2) == 0)
                m_run.cancelRequest(asked);
            break;
        }
        default:
            (void)m_run.perform({.fault = commands.at(m_random.below(commands.size())), .node = anyNode(), .other = {}},
                Actor::Student);
        }
    }

    journal::JournaledSession& m_run;
    halab::Random m_random;
};

} // namespace

class JournalTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anyMomentComesBack_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto* lab : playedLabs)
            QTest::newRow(lab) << QString::fromUtf8(lab);
    }

    /// Continuing from that moment must reproduce the original run.
    void anyMomentComesBack()
    {
        QFETCH(QString, lab);
        const auto options = optionsFor(lab.toStdString());
        const auto seed = seedOfTest();
        auto first = journal::open(options);
        QVERIFY2(first, first ? "" : first.error().message.c_str());
        Student(**first, seed).playFor(3min);
        const auto end = (*first)->place();
        const auto digest = (*first)->world().trace().digest();
        const auto text = journal::toJson((*first)->journal());
        const auto read = journal::journalFrom(text);
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        QCOMPARE(journal::toJson(*read), text);

        halab::Random random(seed + 1);
        const int moments = std::max(1, qEnvironmentVariableIntValue("HALAB_MOMENTS") / int(playedLabs.size()));
        for (int i = 0; i < moments; ++i) {
            const auto moment = halab::Duration(random.below(std::uint64_t(end.at.count())));
            const auto where = "seed " + std::to_string(seed) + ", at " + std::to_string(moment.count()) + " ns";
            auto again = journal::repeat(*read, journal::Place::endOf(moment), options);
            QVERIFY2(again, again ? "" : (where + ": " + again.error().message).c_str());
            QCOMPARE((*again)->place().at, moment);
            const auto followed = journal::follow(**again, *read, end);
            QVERIFY2(followed, followed ? "" : (where + ": " + followed.error().message).c_str());
            QVERIFY2((*again)->world().trace().digest() == digest, where.c_str());
            QVERIFY((*again)->place() == end);
            QCOMPARE(journal::toJson((*again)->journal()), text);
        }
    }

    /// Two runs get the same command, but only one of them pauses at events and takes snapshots.
    void lookingChangesNothing()
    {
        std::array<std::uint64_t, 2> digests{};
        for (const bool isLooking : {false, true}) {
            auto run = journal::open(optionsFor("lose-one-prometheus"));
            QVERIFY(run);
            auto& session = **run;
            for (int second = 0; second < 200; ++second) {
                if (second == 50)
                    QVERIFY(lt::act(session, "stop", "prometheus-2"));
                session.run(isLooking ? 5 : 1, isLooking ? RunUntil::NextEvent : RunUntil::Nothing);
                const auto until = session.startedAt() + std::chrono::seconds{second + 1};
                while (session.world().now() < until) {
                    session.world().runUntil([] { return false; }, until - session.world().now());
                    if (isLooking)
                        (void)session.snapshot();
                    session.run(1, RunUntil::Nothing);
                }
            }
            digests.at(std::size_t(isLooking)) = session.world().trace().digest();
        }
        QCOMPARE(digests[0], digests[1]);
    }

    void itCanBeStopped()
    {
        auto run = journal::open(optionsFor("silence-sync"));
        QVERIFY(run);
        (*run)->world().runUntil([] { return false; }, 1min);
        std::vector<double> heard;
        const auto again =
            journal::repeat((*run)->journal(), (*run)->place(), optionsFor("silence-sync"), [&](double done) {
                heard.push_back(done);
                return heard.size() < 5;
            });
        QVERIFY(!again);
        QVERIFY(again.error().kind == halab::ErrorKind::Canceled);
        QCOMPARE(heard.size(), std::size_t(5));
        QVERIFY(std::ranges::is_sorted(heard) && heard.back() > heard.front() && heard.back() < 1);
    }

    /// The lab file has changed since the journal was written, so the replay diverges.
    void anotherLabIsNoticed()
    {
        const lt::LabFolder before(lt::smallLab());
        const lt::LabFolder after(lt::with(lt::smallLab(), "    spare: {kind: receiver}\n",
            "    spare: {kind: receiver}\n    more: {kind: receiver}\n"));
        auto run = journal::open({.labFolder = before.path(), .runtime = "simulated"});
        QVERIFY(run);
        (*run)->world().runUntil([] { return false; }, 10s);
        QVERIFY(lt::act(**run, "stop", "hook"));
        const auto again = journal::repeat((*run)->journal(), (*run)->place(), {.labFolder = after.path()});
        QVERIFY(!again);
        QVERIFY2(again.error().message.find("another version") != std::string::npos, again.error().message.c_str());
    }

    void realTimeDoesNotComeBack()
    {
        const auto again =
            journal::repeat({.lab = "silence-sync", .runtime = "loopback"}, {}, optionsFor("silence-sync"));
        QVERIFY(!again && again.error().kind == halab::ErrorKind::Unsupported);
    }

    void whatIsWrongInAFile_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("says");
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

    void whatIsWrongInAFile()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, says);
        const auto read = journal::journalFrom(text.toStdString());
        QVERIFY(!read);
        QCOMPARE(QByteArray::fromStdString(read.error().message), says);
    }

    void cleanupTestCase()
    {
        if (qEnvironmentVariableIsSet("HALAB_MOMENTS"))
            measureHalfAnHour();
    }

private:
    /// Prints how long each lab takes to replay 30 minutes. The target of two seconds is not asserted.
    static void measureHalfAnHour()
    {
        for (const auto* lab : playedLabs) {
            auto run = journal::open(optionsFor(lab));
            QVERIFY(run);
            (*run)->world().runUntil([] { return false; }, 30min);
            QElapsedTimer clock;
            clock.start();
            const auto again = journal::repeat((*run)->journal(), (*run)->place(), optionsFor(lab));
            QVERIFY(again);
            qInfo("%s: %lld ms", lab, clock.elapsed());
        }
    }
};

HALAB_TEST(JournalTest, "journal")
#include "journal_test.moc"
