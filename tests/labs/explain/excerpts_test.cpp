// Tests what the report says about pasted lines, unreadable files, harmless repeats and states that a log lacks.

#include "base/text.h"
#include "explain/alertmanager_log.h"
#include "explain/logs/files.h"
#include "explain/report.h"
#include "support/registry.h"

namespace excerpts {

using Log = halab::test::AlertmanagerLogBuilder;

struct Case {
    const char* name;
    std::map<std::string, std::string> files;
    const char* expected;
    const char* forbidden = "\n\n\n";
};

const std::string group = "{}:{job=\"app\"}", firing = "Down[a79d30d][active]", resolved = "Down[a79d30d][resolved]";

/// Adds a flush as 0.33 logs it, without states.
Log& countedFlush(Log& log, double at, int count = 1)
{
    const std::string number = std::to_string(count);
    return log.line(at,
        "level=debug component=dispatcher msg=flushing aggrGroup=" + Log::quoted(group) + " numAlerts=" + number +
            " alerts=\"Down: " + number + "\"");
}

/// Returns a log in which the alert is last received at 10 s, and the flush at 280 s notifies again.
Log silentAlertLog()
{
    Log log;
    countedFlush(log.start(1, "").alert(10, firing), 40).notifiedForGroup(40, group);
    for (const double at : {100, 160, 220, 280})
        countedFlush(log, at);
    return log.notifiedForGroup(280, group);
}

std::string errorLine(const std::string& message, const std::string& error)
{
    return "level=warn component=dispatcher msg=" + Log::quoted(message) + " err=" + Log::quoted(error);
}

std::vector<Case> inferenceCases()
{
    Log continued = silentAlertLog(), returned = silentAlertLog(), resent;
    countedFlush(continued, 340).line(400, "level=debug msg=idle");
    countedFlush(returned.alert(290, firing), 340).line(400, "level=debug msg=idle");
    const std::string other = "Down[1234567][active]";
    resent.start(1, "").flush(40, group, firing + " " + other).notifiedForGroup(40, group);
    resent.flush(100, group, resolved + " " + other).notifiedForGroup(100, group);
    resent.flush(160, group, resolved + " " + other + " Down[7654321][active]").notifiedForGroup(160, group);
    Log flapping;
    flapping.start(1, "");
    for (const double at : {40, 160})
        flapping.alert(at - 5, firing)
            .flush(at, group, firing)
            .notifiedForGroup(at, group)
            .alert(at + 50, resolved)
            .flush(at + 60, group, resolved)
            .notifiedForGroup(at + 60, group);
    const auto inhibited = [](Log& log, double at) -> Log& {
        return log.flush(at, group, firing)
            .line(at,
                "level=debug msg=\"Notifications will not be sent for muted alerts\" alerts=[" + firing +
                    "] reason=inhibition");
    };
    Log lapsed, ended;
    for (Log* log : {&lapsed, &ended})
        inhibited(log->start(1, ""), 10).start(20, "").flush(25, group, firing).notifiedForGroup(25, group);
    inhibited(lapsed, 85);
    const std::string expired = silentAlertLog().line(400, "level=debug msg=idle").text();
    return {
        {"the group ends", {{"am.log", expired}}, "the alert only ran out"},
        {"expiry is marked", {{"am.log", expired}}, "1 alert, 1 resolved  concluded"},
        {"a script may post it", {{"am.log", expired}}, "resolve_timeout"},
        {"the group goes on", {{"am.log", continued.text()}}, "this release does not log that", "ran out"},
        {"the alert returns in time", {{"am.log", returned.text()}}, "this release does not log that", "ran out"},
        {"the log ends too soon", {{"am.log", silentAlertLog().text()}}, "this release does not log that",
            "say the same"},
        {"resolved twice", {{"am.log", resent.text()}}, "Prometheus resends ended alerts"},
        {"flapping", {{"am.log", flapping.text()}}, "keep_firing_for"},
        {"inhibition lapses", {{"am.log", lapsed.text()}}, "--dispatch.start-delay"},
        {"inhibition may have ended", {{"am.log", ended.text()}}, "notified once", "inhibition"},
        {"unparsed flush", {{"am.log", Log().flush(1, group, "odd").line(60, "msg=idle").text()}}, "flushed the group",
            "0 alerts"},
    };
}

std::vector<Case> pastedCases()
{
    const std::string join =
        errorLine("failed to join cluster", "* Failed to resolve am:9094: lookup am: no such host");
    Log late;
    late.start(1, "A").line(1, join).line(16, join).line(31, join);
    const auto failure = [](const std::string& error) {
        return Log().line(1, errorLine("Notify attempt failed, will retry later", error)).text();
    };
    return {
        {"lone failure to join", {{"am.log", Log().line(1, join).text()}}, "could not join the peer am:9094"},
        {"failures last", {{"am.log", late.text()}}, "Check its spelling"},
        {"cluster forms", {{"am.log", Log(late).peerEvent(46, "B").text()}}, "formed at 10:00:46", "spelling"},
        {"failures end", {{"am.log", Log(late).line(90, "msg=idle").text()}}, "failures ended", "formed"},
        {"restart is no cluster", {{"am.log", Log(late).start(35, "C").text()}}, "Check its spelling", "formed"},
        {"no timestamp", {{"am.log", "[WARN] memberlist: Was able to connect to A but other probes failed\n"}},
            "over TCP, but not over UDP", "1970"},
        {"failure to reconnect", {{"am.log", "[DEBUG] memberlist: Failed to join 10.0.0.2: i/o timeout\n"}},
            "cannot reach a peer"},
        {"refresh without an error",
            {{"am.log", Log().line(1, "level=warn component=cluster msg=refresh result=failure addr=b:9094").text()}},
            "could not join the peer b:9094"},
        {"state too large",
            {{"am.log", "[ERR] memberlist: Failed to read remote state: user state length (23068672) exceeds limit\n"}},
            "too large for a full exchange"},
        {"peer at the web port",
            {{"am.log", "[DEBUG] memberlist: Failed to join 10.0.0.2: received invalid msgType (72)\n"}},
            "Put the cluster port"},
        {"old Prometheus", {{"p.log", Log().line(1, "level=error msg=\"Error sending alert\" count=0 err=EOF").text()}},
            "could not send its alerts"},
        {"unknown warning", {{"am.log", Log().line(1, errorLine("Something new", "odd")).text()}},
            "am.log:1: Something new: odd"},
        {"known warning", {{"am.log", errorLine("unable to start", "no private IP address found")}},
            "--cluster.advertise-address"},
        {"another program's warning",
            {{"all.log", "am | " + failure("EOF") + "db | " + Log().line(2, "level=warn msg=Vacuum").text()}}, "EOF",
            "Vacuum"},
        {"unread file",
            {{"a.log", late.text()},
                {"b.log.xz",
                    "\xfd"
                    "7zXZ"}},
            "not complete, because a file was not read: logs/b.log.xz"},
        {"sender without a log", {{"am.log", Log().gossipEntry(2, 1, group).text()}}, "Add the log of each one"},
        {"the API of Alertmanager", {{"am.log", failure("Post http://am.example/api/v1/alerts: EOF")}},
            "/api/v1/alerts: EOF"},
        {"token in a path", {{"am.log", failure("Post \"https://chat.example/in/S3cr3t\": EOF")}}, "chat.example",
            "S3cr3t"},
        {"token in a query", {{"am.log", failure("Post \"http://chat/?token=S3cr3t\": EOF")}}, "chat/", "S3cr3t"},
        {"token in a warning", {{"am.log", errorLine("Odd", "GET https://u:S3cr3t@chat.example/ password=S3cr3t")}},
            "Odd", "S3cr3t"},
        {"password in a group", {{"am.log", Log().notifiedForGroup(1, "{}:{instance=\"http://u:S3cr3t@db/\"}").text()}},
            "@db", "S3cr3t"},
    };
}

std::vector<Case> cases()
{
    auto out = inferenceCases();
    std::ranges::move(pastedCases(), std::back_inserter(out));
    return out;
}

} // namespace excerpts

class ExcerptsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void reportsWhatTheLinesShow_data()
    {
        QTest::addColumn<int>("index");
        for (int index = 0; const auto& entry : excerpts::cases())
            QTest::newRow(entry.name) << index++;
    }
    static void reportsWhatTheLinesShow()
    {
        QFETCH(const int, index);
        const auto entry = excerpts::cases().at(static_cast<std::size_t>(index));
        const auto world = halab::makeSimulatedWorld();
        auto& disk = world->addHost({.name = "desk"}).disk();
        for (const auto& [name, text] : entry.files)
            QVERIFY(disk.replace("logs/" + name, text));
        auto history = halab::explain::readFiles(disk, {"logs"});
        QVERIFY2(history, history ? "" : history.error().toString().c_str());
        const auto report = halab::explain::explain(std::move(*history));
        const std::string text = halab::joined(halab::explain::writeText(report), "\n");
        QVERIFY2(text.contains(entry.expected), text.c_str());
        QVERIFY2(!text.contains(entry.forbidden), text.c_str());
        const std::string json = halab::explain::writeJson(report);
        QVERIFY2(!json.contains("S3cr3t"), json.c_str());
        QCOMPARE(json.contains("\"complete\":true"), report.unreadFiles.empty());
    }
};

HALAB_TEST(ExcerptsTest, "excerpts")
#include "excerpts_test.moc"
