// Tests recordings of runs on real sockets.

#include "base/gzip_stream.h"
#include "recorded.h"
#include "support/real_time.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;
namespace recorded = halab::test::lab::recorded;

class RecordingLoopbackTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void itIsJudgedAgainAsItWas() { recorded::expectJudgedAgainAsItWas("silence-sync", "loopback"); }

    void nothingOfTheMachineIsInIt()
    {
        const auto session = recorded::open("silence-sync", "loopback", "classroom", 10);
        QVERIFY(session);
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 2min));
        QVERIFY(lt::act(*session, "kill", "alertmanager-1").has_value());
        session->world().runUntil([] { return false; }, 20s);
        const auto bytes = session->recording({});
        QVERIFY(bytes.has_value());
        const std::vector<QString> places{QDir::tempPath() + u'/', QDir::homePath() + u'/', QSysInfo::machineHostName(),
            QString::fromStdString(lt::sourceFolder())};
        QVERIFY(
            halab::eachLineOf(*bytes, {.textBytesMax = 1 << 30, .lineBytesMax = 1 << 30}, [&](std::string_view line) {
                for (const auto& place : places) {
                    if (place.size() > 2 && line.find(place.toStdString()) != std::string::npos)
                        return halab::Status(
                            halab::fail(halab::ErrorKind::InvalidInput, std::string(line.substr(0, 2000))));
                }
                return halab::Status{};
            }));
    }
};

HALAB_REAL_TIME_TEST(RecordingLoopbackTest, "recording_loopback")
#include "recording_loopback_test.moc"
