// Tests that the cluster members and the cause of a duplicate are found in every format of saved logs.

#include "base/text.h"
#include "explain/logs/files.h"
#include "explain/report.h"
#include "explain/saved_logs.h"
#include "support/registry.h"

namespace history = halab::explain;

class SavedLogsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void diagnosesEveryFormat_data()
    {
        QTest::addColumn<std::string>("file");
        QTest::addColumn<std::string>("members");
        halab::test::forEachSavedLogFormat([](const char* name, const std::string& file, const char* members) {
            QTest::newRow(name) << file << std::string(members);
        });
    }

    static void diagnosesEveryFormat()
    {
        QFETCH(std::string, file);
        QFETCH(std::string, members);
        const auto report = diagnose({{"all.log", file}});
        const auto reportText = formatReport(report);
        QVERIFY2(halab::joined(report.members, ", ", [](const auto& member) { return member.first; }) == members,
            reportText.c_str());
        QVERIFY2(report.stories.size() == 1 && report.stories.front().notifications.size() == 2, reportText.c_str());
        QVERIFY2(report.stories.front().explanations.front().cause == "short-turn", reportText.c_str());
        QVERIFY2(reportText.contains("(2) waited") || reportText.contains("am-1 waited"), reportText.c_str());
    }

    static void separatesThreeUnnamedMembers_data()
    {
        QTest::addColumn<double>("responseSeconds");
        QTest::addColumn<bool>("isMixed");
        QTest::addColumn<std::size_t>("messages");
        QTest::newRow("a slow receiver, mixed") << 4.0 << true << std::size_t{3};
        QTest::newRow("a slow receiver, one log behind the other") << 4.0 << false << std::size_t{3};
        QTest::newRow("nothing wrong, mixed") << 0.1 << true << std::size_t{1};
        QTest::newRow("nothing wrong, one log behind the other") << 0.1 << false << std::size_t{1};
    }

    /// One file contains the lines of three members, without member names. `kubectl logs -f -l` interleaves such lines,
    /// and `cat` of three files puts the logs one after another.
    static void separatesThreeUnnamedMembers()
    {
        QFETCH(double, responseSeconds);
        QFETCH(bool, isMixed);
        QFETCH(std::size_t, messages);
        auto lines = halab::test::threePodLog(responseSeconds);
        if (!isMixed)
            lines = halab::test::groupedByPod(std::move(lines));
        const auto report =
            diagnose({{"all.log", halab::test::formatLines(lines, [](const auto& line) { return line.text + "\n"; })}});
        const auto reportText = formatReport(report);
        QVERIFY2(report.members.size() == 3 && report.members.contains("all (3)"), reportText.c_str());
        QVERIFY2(
            report.stories.size() == 1 && report.stories.front().notifications.size() == messages, reportText.c_str());
        for (const auto& explanation : report.stories.front().explanations)
            QVERIFY2(explanation.cause == "short-turn", reportText.c_str());
    }

    /// The same log in two formats must still yield one notification per member.
    static void deduplicatesLogSavedTwice()
    {
        const auto lines = halab::test::twoPodLog();
        const auto kubectl = halab::test::formatLines(
            lines, [](const auto& line) { return "[pod/" + line.pod + "/alertmanager] " + line.text + "\n"; });
        const auto compose =
            halab::test::formatLines(lines, [](const auto& line) { return line.pod + "  | " + line.text + "\n"; });
        const auto report = diagnose({{"a.log", kubectl}, {"b.log", compose}});
        QVERIFY2(report.stories.front().notifications.size() == 2, formatReport(report).c_str());
    }

    /// Logs with the same file name in two folders belong to two Alertmanagers if they cover the same time. Rotated
    /// files, such as am.log.1 and am.log, belong to one Alertmanager.
    static void distinguishesMembersFromRotatedFiles()
    {
        const auto lines = halab::test::twoPodLog();
        LogsByFileName logs;
        for (const auto& line : lines)
            logs[line.pod + "/pod.log"] += line.text + "\n";
        const auto report = diagnose(logs);
        QVERIFY2(
            report.members.contains("am-0/pod") && report.members.contains("am-1/pod"), formatReport(report).c_str());
        LogsByFileName rotated;
        for (const auto& line : lines)
            if (line.pod == "am-0")
                rotated[!line.text.contains(":01:") ? "am.log.1" : "am.log"] += line.text + "\n";
        QCOMPARE(rotated.size(), std::size_t{2});
        QCOMPARE(diagnose(rotated).members.size(), std::size_t{1});
    }

    static void otherProgramsAreNotMembers()
    {
        auto file = halab::test::formatLines(halab::test::twoPodLog(),
            [](const auto& line) { return "[pod/" + line.pod + "/alertmanager] " + line.text + "\n"; });
        file += "[pod/prometheus-0/prometheus] ts=2026-12-18T10:00:00.000Z level=info component=tsdb msg=\"Head GC\"\n"
                "[pod/prometheus-0/prometheus] ts=2026-12-18T10:01:00.000Z level=info msg=\"Completed loading of "
                "configuration file\"\n";
        QCOMPARE(diagnose({{"all.log", file}}).members.size(), std::size_t{2});
    }

    static void rejectsOversizedOrUnreadableCompressedLogs()
    {
        const auto read = [](const std::string& file, const history::LogReadLimits& limits = {}) {
            const auto world = halab::makeSimulatedWorld();
            auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = {{"am.log", file}}});
            const auto clusterHistory = history::readFiles(host.disk(), {"am.log"}, limits);
            return clusterHistory ? std::string("read") : clusterHistory.error().toString();
        };
        const auto log = halab::gzip(std::string(20'000, ' ') + "ts=2026-12-18T10:00:00Z level=info\n");
        QCOMPARE(read(log), std::string("read"));
        QVERIFY(read(log, {.filesMax = 1, .bytesMax = 10'000}).contains("too large"));
        QVERIFY(read(halab::gzip(std::string(std::size_t{30} * 1024 * 1024, ' '), 9)).contains("1,000 times"));
        QVERIFY(read(log.substr(0, log.size() / 2)).contains("damaged"));
        QVERIFY(read("BZh91AY&SY").contains("bzip2 -d"));
    }

private:
    using LogsByFileName = std::map<std::string, std::string>;

    static history::DiagnosisReport diagnose(const LogsByFileName& logs)
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = logs});
        std::vector<std::string> names;
        for (const auto& [name, text] : logs)
            names.push_back(name);
        auto clusterHistory = history::readFiles(host.disk(), names);
        if (!clusterHistory)
            qFatal("%s", clusterHistory.error().toString().c_str());
        return history::explain(std::move(*clusterHistory));
    }

    static std::string formatReport(const history::DiagnosisReport& report)
    {
        return halab::joined(history::writeText(report), "\n");
    }
};

HALAB_TEST(SavedLogsTest, "saved_logs")
#include "saved_logs_test.moc"
