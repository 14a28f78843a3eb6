// Tests regrading and reading recording files. Regrading from the file alone must reproduce the guide's texts, verdicts
// and points. Invalid files must be rejected.

#include "base/compression.h"
#include "base/gzip_stream.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "lab/recording/recorded_snapshot_builder.h"
#include "lab/recording/recording.h"
#include "lab/recording/recording_writer.h"
#include "lab/recording/regrader.h"
#include "recording_helpers.h"
#include "support/heap_usage.h"
#include "support/registry.h"

#include <QRandomGenerator>
#include <QTemporaryDir>

#include <cmath>

using namespace std::chrono_literals;
using halab::lab::Regrader;
using halab::lab::Session;
namespace lt = halab::test::lab;
namespace recorded = halab::test::lab::recorded;

class RecordingFileTest : public QObject {
    Q_OBJECT

    static std::string gzipped(const std::string& text) { return halab::gzip(text); }

    /// Formats what the topology view shows, with message rates at the precision of a recording.
    static std::string formatPicture(const halab::lab::Snapshot& snapshot)
    {
        std::string out;
        for (const auto& node : snapshot.nodes)
            out += node.name + ": " + node.stateText + ", " + node.badge + "\n";
        for (const auto& link : snapshot.links)
            out += link.from + " to " + link.to + ": " + std::to_string(std::lround(2 * link.messagesPerSecond)) +
                ", " + link.fault + link.deadEnd + "\n";
        return out;
    }

private Q_SLOTS:
    void recordsEveryPictureThatLasts_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::newRow("waits and pending alerts") << "lose-one-prometheus";
        QTest::newRow("failed joins") << "name-each-other";
        QTest::newRow("a pod's back-off") << "killed-by-a-probe";
    }

    /// The session skips snapshots while nothing changes. The recording must still follow the live picture.
    void recordsEveryPictureThatLasts()
    {
        QFETCH(const QString, lab);
        const auto session = recorded::openRecordedSession(lab.toStdString(), "simulated", "classroom");
        QVERIFY(session);
        constexpr auto interval = 50ms;
        constexpr int lastingSamples = 5; // longer than the interval between two recorded snapshots
        std::vector<std::pair<halab::Time, std::string>> lasting;
        std::string previous;
        int repeats = 0, solvedStep = -1;
        for (const auto& runner = session->runner(); !runner.isFinished();) {
            QVERIFY(session->solveError().empty());
            if (runner.isReady() && !session->isSolving() && runner.currentStep() > solvedStep) {
                solvedStep = runner.currentStep();
                (void)session->solveStep();
            }
            session->world().runUntil([] { return false; }, interval);
            const auto picture = formatPicture(session->snapshot());
            repeats = std::exchange(previous, picture) == picture ? repeats + 1 : 0;
            if (repeats == lastingSamples)
                lasting.emplace_back(session->world().now(), picture);
        }
        QVERIFY(lasting.size() > 10);

        const auto recording = recorded::roundTripRecording(*session);
        halab::lab::RecordedSnapshotBuilder builder(recording.lab);
        auto entry = recording.entries.begin();
        for (const auto& [at, picture] : lasting) {
            for (; entry != halab::lab::RecordedEntries::end(); ++entry) {
                const auto* change = std::get_if<halab::lab::ViewChange>(&*entry);
                if (change && change->at > at)
                    break;
                if (change)
                    builder.apply(*change);
            }
            QCOMPARE(QString::fromStdString(formatPicture(builder.snapshot())), QString::fromStdString(picture));
        }
    }

    /// Grading a recording again must give the original result, even with wrong answers, hints, skipped steps and an
    /// unfinished run.
    void regradeReproducesMistakes()
    {
        const auto session = recorded::openRecordedSession("lose-one-prometheus", "simulated", "classroom");
        QVERIFY(session);
        const auto runUntil = [&](const std::function<bool()>& done) { return session->world().runUntil(done, 2min); };
        QVERIFY(runUntil([&] { return session->runner().isReady(); }));
        session->answer("notifications", "7");
        (void)session->showHint(0);
        runUntil([] { return false; });
        session->answer("notifications", "2");
        session->answer("seconds", "3");
        QVERIFY(lt::act(*session, "stop", "alertmanager-1").has_value());
        runUntil([] { return false; });
        QVERIFY(lt::act(*session, "start", "alertmanager-1").has_value());
        (void)session->skipStep();
        runUntil([] { return false; });
        const auto recording = recorded::roundTripRecording(*session);
        auto regrade = Regrader::create(recording);
        QVERIFY(regrade.has_value());
        (*regrade)->finish();
        QCOMPARE(recorded::formatGuide((*regrade)->guide()), recorded::formatGuide(session->snapshot().guide));
        QVERIFY(!recording.result.isFinished);
    }

    /// Regrading a recording must match the live run if a step's `play` actions were started twice. The second start
    /// happens while the first attempt could still succeed.
    void regradeReproducesRepeatedPlay()
    {
        const auto session = recorded::openRecordedSession("ghost", "simulated", "classroom");
        QVERIFY(session);
        const auto runFor = [&](halab::Duration time) { session->world().runUntil([] { return false; }, time); };
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 2min));
        QVERIFY(session->skipStep());
        QVERIFY(session->play());
        runFor(4s);
        QVERIFY(session->play());
        runFor(6s);
        const auto liveGuide = session->snapshot().guide;
        QVERIFY(liveGuide.steps.at(1).checks.front().elapsed < 7s);
        const auto recording = recorded::roundTripRecording(*session);
        auto regrade = Regrader::create(recording);
        QVERIFY(regrade.has_value());
        (*regrade)->finish();
        QCOMPARE(recorded::formatGuide((*regrade)->guide()), recorded::formatGuide(liveGuide));
    }

    /// The file is larger than Disk::read() allows.
    void longRunIsCompleteAndTakesConstantMemory()
    {
        constexpr int responses = 300;
        constexpr std::int64_t memoryMax = 8L * 1024 * 1024;
        const auto bodyOf = [](int number) { // incompressible
            QByteArray noise(256 * 1024, Qt::Uninitialized);
            QRandomGenerator(number).fillRange(reinterpret_cast<quint32*>(noise.data()), noise.size() / 4);
            return noise.toBase64().toStdString();
        };
        const halab::Time start{1h};
        halab::lab::RecordingWriter writer({.id = "long",
            .title = {},
            .runtime = "loopback",
            .timing = {},
            .isCluster = true,
            .startedAt = start,
            .files = {{"lab.yaml", "halab: 2\n"}}});
        auto before = halab::test::allocatedBytes();
        for (int number = 0; number < responses; ++number) {
            halab::lab::ApiResponse response;
            response.requestedAt = start + number * 1s;
            response.text = bodyOf(number);
            writer.add("node", "/metrics", &response);
        }
        QVERIFY(halab::test::allocatedBytes() - before < memoryMax);

        const QTemporaryDir folder;
        const auto path = folder.filePath("long.halab").toStdString();
        const auto machine = halab::makeMachineHost();
        auto& disk = machine->host().disk();
        QVERIFY(disk.append(path, writer.serialize({.at = start + responses * 1s}).value()));
        QVERIFY(!disk.read(path));
        before = halab::test::allocatedBytes() + std::int64_t(disk.size(path).value());
        const auto recording = halab::lab::readRecordingFile(disk, path);
        QVERIFY2(recording, recording ? "" : recording.error().message.c_str());
        int count = 0;
        for (const auto& entry : recording->entries) {
            QVERIFY(*std::get<halab::lab::RecordedApiResponse>(entry).body == bodyOf(count++));
            QVERIFY(halab::test::allocatedBytes() - before < memoryMax);
        }
        QCOMPARE(count, responses);
    }

    void distinguishesForeignDamagedAndNewerFiles_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("expectedText");
        const lt::LabFolder folder(lt::smallLab());
        auto session = Session::open({.labFolder = folder.path(), .runtime = "simulated", .records = true});
        QVERIFY(session.has_value());
        QVERIFY(lt::playSolved(**session, 5min));
        const auto good = (*session)->recording({}).value_or("");
        const auto addRow = [](const char* name, const std::string& bytes, const char* expectedError) {
            QTest::newRow(name) << QByteArray::fromStdString(bytes) << QString::fromUtf8(expectedError);
        };
        std::string text;
        QVERIFY(halab::forEachGzipLine(
            good, {.textBytesMax = 1 << 30, .lineBytesMax = 1 << 30}, [&](std::string_view line) {
                text += std::string(line) + "\n";
                return halab::Status{};
            }));
        auto corrupted = good;
        corrupted[corrupted.size() / 2] = char(~corrupted[corrupted.size() / 2]);
        auto newerVersion = text, outside = text, unknown = text;
        newerVersion.replace(newerVersion.find("\"halab_recording\":1"), 19, "\"halab_recording\":2");
        outside.replace(outside.find("\"file\":\"lab.yaml\""), 17, "\"file\":\"../../../x\"");
        unknown.insert(unknown.find("{\"look\""), "{\"sings\":true}\n");
        addRow("empty", "", "this is not a recording of HA Lab");
        addRow("a text", "groups: []\n", "this is not a recording of HA Lab");
        addRow("another gzip", gzipped("hello\n"), "this is not a recording of HA Lab");
        addRow("JSON of somebody else", gzipped("{\"halab\":1}\n"), "this is not a recording of HA Lab");
        addRow("cut", good.substr(0, good.size() / 2), "this recording is damaged: it ends too early");
        addRow("a byte is another", corrupted, "this recording is damaged: ");
        addRow("without its end", gzipped(text.substr(0, text.rfind("{\"end\""))),
            "this recording is damaged: its end is missing");
        addRow("with an unknown line", gzipped(unknown), "this recording is damaged: line ");
        std::string expanding = text.substr(0, text.find('\n') + 1); // each body repeats the 4 MB of the first
        expanding += "{\"body\":1,\"text\":\"" + std::string(4'000'000, 'x') + "\\n\"}\n";
        for (int body = 2; body < 2000; ++body)
            expanding += QStringLiteral("{\"body\":%1,\"like\":%2,\"lines\":[[0,1]]}\n"
                                        "{\"api\":\"a\",\"path\":\"/\",\"at\":1,\"status\":200,\"body\":%1}\n")
                             .arg(body)
                             .arg(body - 1)
                             .toStdString();
        addRow("expanding without end", gzipped(expanding), "this recording is damaged: its responses are too large");
        addRow("a file outside", gzipped(outside), "this recording is damaged: line 2");
        addRow("from a later version", gzipped(newerVersion),
            "this recording was made by a newer version of HA Lab: it has format 2, and this version reads format 1");
    }

    void distinguishesForeignDamagedAndNewerFiles()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, expectedText);
        const auto recording = halab::lab::readRecording(bytes.toStdString());
        QVERIFY(!recording.has_value());
        QVERIFY2(QString::fromStdString(recording.error().message).startsWith(expectedText),
            recording.error().message.c_str());
    }
};

HALAB_TEST(RecordingFileTest, "recording")
#include "recording_test.moc"
