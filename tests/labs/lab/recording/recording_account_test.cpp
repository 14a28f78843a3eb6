// Tests summarizing, comparing and resuming recorded runs, reading format version 1, and the text diffs in recordings.

#include "lab/recording/comparison.h"
#include "lab/recording/regrader.h"
#include "lab/recording/resume_recording.h"
#include "lab/recording/text_delta.h"
#include "lab/support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Recording;
using halab::lab::RecordingSummary;
using halab::lab::Session;
namespace lt = halab::test::lab;

class RecordingAccountTest : public QObject {
    Q_OBJECT

    static std::unique_ptr<Session> openSession()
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
    static bool runFor(Session& session, halab::Duration time)
    {
        return session.world().runUntil([] { return false; }, time);
    }

    static inline std::unique_ptr<lt::LabFolder> folder;

private Q_SLOTS:
    void initTestCase() { folder = std::make_unique<lt::LabFolder>(lt::smallLab()); }
    void cleanupTestCase() { folder.reset(); }

    void summarizesRecordedRun()
    {
        const auto session = openSession();
        QVERIFY(session);
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 1min));
        runFor(*session, 1s); // so that a snapshot shows the node running
        QVERIFY(lt::act(*session, "stop", "hook").has_value());
        runFor(*session, 5s);
        session->answer("what", "it sang");
        session->answer("what", "it stopped");
        runFor(*session, 5s);
        const auto recording = recordingOf(*session);
        QCOMPARE(recording.result.journal, std::string("{}"));
        const auto summary = halab::lab::summarizeRecording(recording);
        QVERIFY(summary.has_value());
        QVERIFY(summary->matchesRecordedResult);
        QCOMPARE(summary->guide.score, 80);
        const auto& stop = summary->steps.front();
        QVERIFY(!stop.moments.empty());
        QCOMPARE(stop.moments.front().text, std::string("You stopped hook"));
        QVERIFY(!stop.decisiveMoments.empty());
        // The recorded view shows the node running before the command and stopped after it.
        const auto stateAt = [&](halab::Time at) {
            return halab::lab::picturesAt(recording, {at}, {}).at(at).snapshot.nodes.front().state;
        };
        QCOMPARE(int(stateAt(stop.moments.front().at - 200ms)), int(halab::lab::NodeState::Running));
        QCOMPARE(int(stateAt(stop.moments.front().at + 500ms)), int(halab::lab::NodeState::Stopped));
    }

    void comparesTwoRuns()
    {
        const auto summaryAfter = [](bool stops) {
            const auto session = openSession();
            session->world().runUntil([&] { return session->runner().isReady(); }, 1min);
            (void)(stops ? lt::act(*session, "stop", "hook") : lt::act(*session, "kill", "spare"));
            runFor(*session, 5s);
            return halab::lab::summarizeRecording(recordingOf(*session)).value_or(RecordingSummary());
        };
        const auto baseline = summaryAfter(true), same = summaryAfter(true), other = summaryAfter(false);
        const auto equal = halab::lab::compareRuns(baseline, same);
        QVERIFY(equal && !equal->firstDifference);
        const auto different = halab::lab::compareRuns(baseline, other);
        QVERIFY(different && different->firstDifference);
        QCOMPARE(different->firstDifference->left.text, std::string("You stopped hook"));
        QCOMPARE(different->firstDifference->right.text, std::string("You killed spare"));
        QCOMPARE(different->checks.front().left.earnedPoints, 60);
        QCOMPARE(different->checks.front().right.earnedPoints, 0);
        auto foreign = baseline;
        foreign.lab.id = "another";
        QVERIFY(!halab::lab::compareRuns(baseline, foreign));
    }

    /// Resuming must not need the original lab folder. The lab is extracted from the recording into an empty folder.
    void resumesSimulatedRunFromRecording()
    {
        const auto before = halab::lab::journal::open(
            {.labFolder = folder->path(), .runtime = "simulated", .headless = true, .records = true});
        QVERIFY(before.has_value());
        auto& run = **before;
        QVERIFY(run.world().runUntil([&] { return run.runner().isReady(); }, 1min));
        QVERIFY(lt::act(run, "stop", "hook").has_value());
        runFor(run, 5s);
        const auto recording = halab::lab::readRecording(run.recording({}).value_or(""));
        QVERIFY2(recording.has_value(), recording ? "" : recording.error().toString().c_str());
        run.answer("what", "it stopped");
        runFor(run, 10s);

        const QTemporaryDir folder;
        const auto machine = halab::makeMachineHost();
        const auto lab =
            halab::lab::extractRecordedLab(machine->host().disk(), folder.path().toStdString(), recording->lab);
        QVERIFY(lab.has_value());
        const auto resumed = halab::lab::resumeRecordingAt(*recording, recording->result.at, {.labFolder = *lab});
        QVERIFY2(resumed.has_value(), resumed ? "" : resumed.error().toString().c_str());
        auto& next = **resumed;
        QCOMPARE(next.runner().score(), 60);
        next.answer("what", "it stopped");
        runFor(next, 10s);
        QCOMPARE(next.world().trace().digest(), run.world().trace().digest());
        QCOMPARE(next.runner().score(), 100);
        auto real = *recording;
        real.lab.runtime = "loopback";
        QVERIFY(!halab::lab::resumeRecordingAt(real, real.result.at, {.labFolder = *lab}).has_value());
    }

    /// Checks that a recording in file format version 1 loads. That format must remain readable in all future releases.
    void readsVersionOneRecording()
    {
        const auto machine = halab::makeMachineHost();
        const auto recording = halab::lab::readRecordingFile(
            machine->host().disk(), lt::sourceFolder() + "/tests/labs/lab/recordings/version-1.halab");
        QVERIFY2(recording.has_value(), recording ? "" : recording.error().toString().c_str());
        QCOMPARE(recording->lab.id, std::string("silence-sync"));
        const auto summary = halab::lab::summarizeRecording(*recording);
        QVERIFY2(summary.has_value(), summary ? "" : summary.error().toString().c_str());
        QCOMPARE(summary->guide.score, recording->result.score);
        QCOMPARE(summary->guide.score, 95);
        QVERIFY(summary->guide.finished);
    }

    void textDiffRoundTrips_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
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
    void textDiffRoundTrips()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        const auto change = halab::lab::computeTextDelta(before.toStdString(), after.toStdString());
        std::string out;
        QVERIFY(halab::lab::applyTextDelta(before.toStdString(), change, out));
        QCOMPARE(out, after.toStdString());
        QVERIFY(!halab::lab::applyTextDelta("a", {std::pair<std::size_t, std::size_t>{1, 5}}, out));
    }
};

HALAB_TEST(RecordingAccountTest, "recording_account")
#include "recording_account_test.moc"
