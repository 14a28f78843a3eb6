// Tests recordings of runs on real sockets.

#include "base/gzip_stream.h"
#include "lab/journal/journaled_session.h"
#include "recording_helpers.h"
#include "support/real_time.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;
namespace recorded = halab::test::lab::recorded;

class RecordingLoopbackTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void regradeMatchesOriginalRun()
    {
        const auto session = recorded::openRecordedSession("silence-sync", "loopback", "classroom", 5);
        QVERIFY(session);
        QVERIFY2(halab::test::lab::playSolved(*session, std::chrono::hours{1}),
            halab::test::lab::describe(*session).constData());
        recorded::verifyRegradeMatchesRun(*session);
    }

    void journalOfRealTimeRunHasOnlyActions()
    {
        const auto run =
            halab::lab::journal::open({.labFolder = lt::sourceFolder() + "/labs/silence-sync", .timing = "classroom"})
                .value();
        halab::http::Request poll;
        poll.path = "/api/v2/status";
        run->cancelRequest(run->request("alertmanager-1", poll, 1s, [](const auto&) {}));
        QVERIFY(lt::act(*run, "kill", "alertmanager-1").has_value());
        QCOMPARE(run->journal().entries.size(), std::size_t{1});
    }

    void recordingHasNoLocalPathsOrHostname()
    {
        const auto session = recorded::openRecordedSession("silence-sync", "loopback", "classroom", 10);
        QVERIFY(session);
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 2min));
        QVERIFY(lt::act(*session, "kill", "alertmanager-1").has_value());
        session->world().runUntil([] { return false; }, 20s);
        const auto bytes = session->recording({});
        QVERIFY(bytes.has_value());
        const std::vector<QString> privateStrings{QDir::tempPath() + u'/', QDir::homePath() + u'/',
            QSysInfo::machineHostName(), QString::fromStdString(lt::sourceFolder())};
        QVERIFY(halab::forEachGzipLine(
            *bytes, {.textBytesMax = 1 << 30, .lineBytesMax = 1 << 30}, [&](std::string_view line) {
                for (const auto& privateString : privateStrings) {
                    if (privateString.size() > 2 && line.contains(privateString.toStdString()))
                        return halab::Status(
                            halab::fail(halab::ErrorKind::InvalidInput, std::string(line.substr(0, 2000))));
                }
                return halab::Status{};
            }));
    }
};

HALAB_REAL_TIME_TEST(RecordingLoopbackTest, "recording_loopback")
#include "recording_loopback_test.moc"
