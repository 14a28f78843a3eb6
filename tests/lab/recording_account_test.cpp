// Tests summarizing, comparing and resuming recorded runs, reading format version 1, and the text diffs in recordings.

#include "lab/recording/comparison.h"
#include "lab/recording/go_on.h"
#include "lab/recording/regrade.h"
#include "lab/recording/text_change.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Account;
using halab::lab::Recording;
using halab::lab::Session;
namespace lt = halab::test::lab;

class RecordingAccountTest : public QObject {
    Q_OBJECT

    static std::unique_ptr<Session> open()
    {
        auto session = Session::open({.labFolder = folder->path(), .runtime = "simulated", .records = true});
        return session ? std::move(*session) : nullptr;
    }
    static Recording recordingOf(Session& session)
    {
        const auto bytes = session.recording("{}");
        auto recording = halab::lab::readRecording(bytes.value_or(""));
        if (!recording)
            qFatal("%s", recording.error().toString().c_str());
        return std::move(*recording);
    }
    static bool runs(Session& session, halab::Duration time)
    {
        return session.world().runUntil([] { return false; }, time);
    }

    static inline std::unique_ptr<lt::LabFolder> folder;

private Q_SLOTS:
    void initTestCase() { folder = std::make_unique<lt::LabFolder>(lt::smallLab()); }
    void cleanupTestCase() { folder.reset(); }

    void aRunIsTold()
    {
        const auto session = open();
        QVERIFY(session);
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 1min));
        runs(*session, 1s); // so that a snapshot shows the node running
        QVERIFY(lt::act(*session, "stop", "hook").has_value());
        runs(*session, 5s);
        session->answer("what", "it sang");
        session->answer("what", "it stopped");
        runs(*session, 5s);
        const auto recording = recordingOf(*session);
        QCOMPARE(recording.result.journal, std::string("{}"));
        const auto account = halab::lab::accountOf(recording);
        QVERIFY(account.has_value());
        QVERIFY(account->isSame);
        QCOMPARE(account->guide.score, 80);
        const auto& stop = account->steps.front();
        QVERIFY(!stop.moments.empty());
        QCOMPARE(stop.moments.front().text, std::string("You stopped hook"));
        QVERIFY(!stop.decisive.empty());
        // The recorded view shows the node running before the command and stopped after it.
        const auto stateAt = [&](halab::Time at) { return halab::lab::pictureAt(recording, at).nodes.front().state; };
        QCOMPARE(int(stateAt(stop.moments.front().at - 200ms)), int(halab::lab::NodeState::Running));
        QCOMPARE(int(stateAt(stop.moments.front().at + 500ms)), int(halab::lab::NodeState::Stopped));
    }

    void twoRunsAreCompared()
    {
        const auto accountAfter = [](bool stops) {
            const auto session = open();
            session->world().runUntil([&] { return session->runner().isReady(); }, 1min);
            (void)(stops ? lt::act(*session, "stop", "hook") : lt::act(*session, "kill", "spare"));
            runs(*session, 5s);
            return halab::lab::accountOf(recordingOf(*session)).value_or(Account());
        };
        const auto one = accountAfter(true), same = accountAfter(true), other = accountAfter(false);
        const auto equal = halab::lab::compare(one, same);
        QVERIFY(equal && !equal->first);
        const auto apart = halab::lab::compare(one, other);
        QVERIFY(apart && apart->first);
        QCOMPARE(apart->first->one.text, std::string("You stopped hook"));
        QCOMPARE(apart->first->other.text, std::string("You killed spare"));
        QCOMPARE(apart->checks.front().one.earned, 60);
        QCOMPARE(apart->checks.front().other.earned, 0);
        auto foreign = one;
        foreign.lab.id = "another";
        QVERIFY(!halab::lab::compare(one, foreign));
    }

    /// Uses only the recording, whose lab is unpacked into an empty folder.
    void aSimulatedRunGoesOn()
    {
        const auto before = halab::lab::journal::open(
            {.labFolder = folder->path(), .runtime = "simulated", .headless = true, .records = true});
        QVERIFY(before.has_value());
        auto& run = **before;
        QVERIFY(run.world().runUntil([&] { return run.runner().isReady(); }, 1min));
        QVERIFY(lt::act(run, "stop", "hook").has_value());
        runs(run, 5s);
        const auto recording = halab::lab::readRecording(run.recording({}).value_or(""));
        QVERIFY2(recording.has_value(), recording ? "" : recording.error().toString().c_str());
        run.answer("what", "it stopped");
        runs(run, 10s);

        const QTemporaryDir folder;
        const auto machine = halab::makeMachineHost();
        const auto lab = halab::lab::layOutLab(machine->host().disk(), folder.path().toStdString(), recording->lab);
        QVERIFY(lab.has_value());
        const auto again = halab::lab::goOnFrom(*recording, recording->result.at, {.labFolder = *lab});
        QVERIFY2(again.has_value(), again ? "" : again.error().toString().c_str());
        auto& next = **again;
        QCOMPARE(next.runner().score(), 60);
        next.answer("what", "it stopped");
        runs(next, 10s);
        QCOMPARE(next.world().trace().digest(), run.world().trace().digest());
        QCOMPARE(next.runner().score(), 100);
        auto real = *recording;
        real.lab.runtime = "loopback";
        QVERIFY(!halab::lab::goOnFrom(real, real.result.at, {.labFolder = *lab}).has_value());
    }

    /// This format must remain readable in all future releases.
    void aFileOfTheFirstVersion()
    {
        const auto machine = halab::makeMachineHost();
        const auto recording = halab::lab::readRecordingFile(
            machine->host().disk(), lt::sourceFolder() + "/tests/lab/recordings/version-1.halab");
        QVERIFY2(recording.has_value(), recording ? "" : recording.error().toString().c_str());
        QCOMPARE(recording->lab.id, std::string("silence-sync"));
        const auto account = halab::lab::accountOf(*recording);
        QVERIFY2(account.has_value(), account ? "" : account.error().toString().c_str());
        QCOMPARE(account->guide.score, recording->result.score);
        QCOMPARE(account->guide.score, 95);
        QVERIFY(account->guide.finished);
    }

    void aTextIsToldByItsChange_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("now");
        QTest::newRow("the same") << "a\nb\nc\n"
                                  << "a\nb\nc\n";
        QTest::newRow("a value") << "a 1\nb 2\nc 3\n"
                                 << "a 1\nb 5\nc 3\n";
        QTest::newRow("more") << "a\nc\n"
                              << "a\nb\nb\nc";
        QTest::newRow("less") << "a\nb\nb\nc"
                              << "c\n";
        QTest::newRow("nothing") << "a\nb"
                                 << "";
        QTest::newRow("from nothing") << ""
                                      << "\n\na\n";
        QTest::newRow("turned round") << "a\nb\nc\nd"
                                      << "d\nc\nb\na";
    }
    void aTextIsToldByItsChange()
    {
        QFETCH(QString, before);
        QFETCH(QString, now);
        const auto change = halab::lab::changeOf(before.toStdString(), now.toStdString());
        std::string out;
        QVERIFY(halab::lab::applyChange(before.toStdString(), change, out));
        QCOMPARE(out, now.toStdString());
        QVERIFY(!halab::lab::applyChange("a", {std::pair<std::size_t, std::size_t>{1, 5}}, out));
    }
};

HALAB_TEST(RecordingAccountTest, "recording_account")
#include "recording_account_test.moc"
