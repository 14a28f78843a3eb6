// Tests that regrading a recording from its bytes alone reproduces the guide exactly, and that invalid files are
// rejected.

#include "base/compression.h"
#include "base/gzip_stream.h"
#include "host/vocabulary.h"
#include "lab/recording/recording.h"
#include "lab/recording/regrade.h"
#include "recorded.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Regrade;
using halab::lab::Session;
namespace lt = halab::test::lab;
namespace recorded = halab::test::lab::recorded;

class RecordingFileTest : public QObject {
    Q_OBJECT

    static std::string packed(const std::string& text) { return halab::gzip(text); }

private Q_SLOTS:
    void itIsJudgedAgainAsItWas_data()
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs")) {
            const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.folder);
            QVERIFY(exercise.has_value());
            if (std::ranges::find(exercise->runtimes, "simulated") != exercise->runtimes.end())
                QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder.substr(lab.folder.rfind('/') + 1));
        }
    }

    void itIsJudgedAgainAsItWas()
    {
        QFETCH(QString, lab);
        recorded::expectJudgedAgainAsItWas(lab.toStdString(), "simulated");
    }

    /// Covers wrong answers, hints, skipped steps and an unfinished run.
    void itKeepsWhatWentWrong()
    {
        const auto session = recorded::open("lose-one-prometheus", "simulated", "classroom");
        QVERIFY(session);
        const auto until = [&](const std::function<bool()>& done) { return session->world().runUntil(done, 2min); };
        QVERIFY(until([&] { return session->runner().isReady(); }));
        session->answer("notifications", "7");
        (void)session->showHint(0);
        until([] { return false; });
        session->answer("notifications", "2");
        session->answer("seconds", "3");
        QVERIFY(lt::act(*session, "stop", "alertmanager-1").has_value());
        until([] { return false; });
        QVERIFY(lt::act(*session, "start", "alertmanager-1").has_value());
        (void)session->skipStep();
        until([] { return false; });
        const auto recording = recorded::readAgain(*session);
        auto again = Regrade::begin(recording);
        QVERIFY(again.has_value());
        (*again)->finish();
        QCOMPARE(recorded::told((*again)->guide()), recorded::told(session->snapshot().guide));
        QVERIFY(!recording.result.isFinished);
    }

    /// The second play starts while the first could still succeed.
    void itKeepsEachPlay()
    {
        const auto session = recorded::open("ghost", "simulated", "classroom");
        QVERIFY(session);
        const auto pass = [&](halab::Duration time) { session->world().runUntil([] { return false; }, time); };
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 2min));
        QVERIFY(session->skipStep());
        QVERIFY(session->play());
        pass(4s);
        QVERIFY(session->play());
        pass(6s);
        const auto now = session->snapshot().guide;
        QVERIFY(now.steps.at(1).checks.front().elapsed < 7s);
        const auto recording = recorded::readAgain(*session);
        auto again = Regrade::begin(recording);
        QVERIFY(again.has_value());
        (*again)->finish();
        QCOMPARE(recorded::told((*again)->guide()), recorded::told(now));
    }

    void whatIsNoneIsToldApart_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("says");
        const lt::LabFolder folder(lt::smallLab());
        auto session = Session::open({.labFolder = folder.path(), .runtime = "simulated", .records = true});
        QVERIFY(session.has_value());
        QVERIFY(lt::playSolved(**session, 5min));
        const auto good = (*session)->recording({}).value_or("");
        const auto row = [](const char* name, const std::string& bytes, const char* says) {
            QTest::newRow(name) << QByteArray::fromStdString(bytes) << QString::fromUtf8(says);
        };
        std::string text;
        QVERIFY(halab::eachLineOf(good, {.textBytesMax = 1 << 30, .lineBytesMax = 1 << 30}, [&](std::string_view line) {
            text += std::string(line) + "\n";
            return halab::Status{};
        }));
        auto bent = good;
        bent[bent.size() / 2] = char(~bent[bent.size() / 2]);
        auto later = text, outside = text, unknown = text;
        later.replace(later.find("\"halab_recording\":1"), 19, "\"halab_recording\":2");
        outside.replace(outside.find("\"file\":\"lab.yaml\""), 17, "\"file\":\"../../../x\"");
        unknown.insert(unknown.find("{\"look\""), "{\"sings\":true}\n");
        row("empty", "", "this is not a recording of HA Lab");
        row("a text", "groups: []\n", "this is not a recording of HA Lab");
        row("another gzip", packed("hello\n"), "this is not a recording of HA Lab");
        row("JSON of somebody else", packed("{\"halab\":1}\n"), "this is not a recording of HA Lab");
        row("cut", good.substr(0, good.size() / 2), "this recording is damaged: it ends too early");
        row("a byte is another", bent, "this recording is damaged: ");
        row("without its end", packed(text.substr(0, text.rfind("{\"end\""))),
            "this recording is damaged: its end is missing");
        row("with an unknown line", packed(unknown), "this recording is damaged: line ");
        row("a file outside", packed(outside), "this recording is damaged: line 2");
        row("from a later version", packed(later),
            "this recording was made by a newer version of HA Lab: it has format 2, and this version reads format 1");
    }

    void whatIsNoneIsToldApart()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, says);
        const auto recording = halab::lab::readRecording(bytes.toStdString());
        QVERIFY(!recording.has_value());
        QVERIFY2(QString::fromStdString(recording.error().message).startsWith(says), recording.error().message.c_str());
    }
};

HALAB_TEST(RecordingFileTest, "recording")
#include "recording_test.moc"
