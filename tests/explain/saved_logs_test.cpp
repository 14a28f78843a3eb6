// Tests that the cluster members and the cause of a duplicate are found in every format of saved logs.

#include "base/text.h"
#include "explain/files.h"
#include "explain/report.h"
#include "explain/saved_logs.h"
#include "support/registry.h"

namespace history = halab::explain;

class SavedLogsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void forms_data()
    {
        QTest::addColumn<std::string>("file");
        QTest::addColumn<std::string>("members");
        halab::test::saveLogs([](const char* name, const std::string& file, const char* members) {
            QTest::newRow(name) << file << std::string(members);
        });
    }

    static void forms()
    {
        QFETCH(std::string, file);
        QFETCH(std::string, members);
        const auto account = explained({{"all.log", file}});
        const auto page = pageOf(account);
        QVERIFY2(halab::joined(account.members, ", ", [](const auto& member) { return member.first; }) == members,
            page.c_str());
        QVERIFY2(account.stories.size() == 1 && account.stories.front().messages.size() == 2, page.c_str());
        QVERIFY2(account.stories.front().explanations.front().cause == "short-turn", page.c_str());
        QVERIFY2(page.find("(2) waited") != std::string::npos || page.find("am-1 waited") != std::string::npos,
            page.c_str());
    }

    static void threeWithoutNames_data()
    {
        QTest::addColumn<double>("answer");
        QTest::addColumn<bool>("isMixed");
        QTest::addColumn<std::size_t>("messages");
        QTest::newRow("a slow receiver, mixed") << 4.0 << true << std::size_t{3};
        QTest::newRow("a slow receiver, one log behind the other") << 4.0 << false << std::size_t{3};
        QTest::newRow("nothing wrong, mixed") << 0.1 << true << std::size_t{1};
        QTest::newRow("nothing wrong, one log behind the other") << 0.1 << false << std::size_t{1};
    }

    /// Such logs come from `kubectl logs -f -l` (interleaved) and from `cat` of three files (consecutive).
    static void threeWithoutNames()
    {
        QFETCH(double, answer);
        QFETCH(bool, isMixed);
        QFETCH(std::size_t, messages);
        auto lines = halab::test::threePods(answer);
        if (!isMixed)
            lines = halab::test::onePodAfterTheOther(std::move(lines));
        const auto account =
            explained({{"all.log", halab::test::written(lines, [](const auto& line) { return line.text + "\n"; })}});
        const auto page = pageOf(account);
        QVERIFY2(account.members.size() == 3 && account.members.contains("all (3)"), page.c_str());
        QVERIFY2(account.stories.size() == 1 && account.stories.front().messages.size() == messages, page.c_str());
        for (const auto& explanation : account.stories.front().explanations)
            QVERIFY2(explanation.cause == "short-turn", page.c_str());
    }

    /// The same log in two formats must still yield one notification per member.
    static void theSameLogTwice()
    {
        const auto lines = halab::test::podLines();
        const auto kubectl = halab::test::written(
            lines, [](const auto& line) { return "[pod/" + line.pod + "/alertmanager] " + line.text + "\n"; });
        const auto compose =
            halab::test::written(lines, [](const auto& line) { return line.pod + "  | " + line.text + "\n"; });
        const auto account = explained({{"a.log", kubectl}, {"b.log", compose}});
        QVERIFY2(account.stories.front().messages.size() == 2, pageOf(account).c_str());
    }

    /// Files with the same name in two folders belong to two members, unless one continues where the other ends.
    static void filesOfOneName()
    {
        const auto lines = halab::test::podLines();
        HistoryLogs logs;
        for (const auto& line : lines)
            logs[line.pod + "/pod.log"] += line.text + "\n";
        const auto account = explained(logs);
        QVERIFY2(account.members.contains("am-0/pod") && account.members.contains("am-1/pod"), pageOf(account).c_str());
        HistoryLogs rotated;
        for (const auto& line : lines)
            if (line.pod == "am-0")
                rotated[line.text.find(":01:") == std::string::npos ? "am.log.1" : "am.log"] += line.text + "\n";
        QCOMPARE(rotated.size(), std::size_t{2});
        QCOMPARE(explained(rotated).members.size(), std::size_t{1});
    }

    static void otherProgramsAreNoMembers()
    {
        auto file = halab::test::written(halab::test::podLines(),
            [](const auto& line) { return "[pod/" + line.pod + "/alertmanager] " + line.text + "\n"; });
        file += "[pod/prometheus-0/prometheus] ts=2026-12-18T10:00:00.000Z level=info component=tsdb msg=\"Head GC\"\n"
                "[pod/prometheus-0/prometheus] ts=2026-12-18T10:01:00.000Z level=info msg=\"Completed loading of "
                "configuration file\"\n";
        QCOMPARE(explained({{"all.log", file}}).members.size(), std::size_t{2});
    }

    static void whatIsPackedIsBounded()
    {
        const auto read = [](const std::string& file, const history::FileLimits& limits = {}) {
            const auto world = halab::makeSimulatedWorld();
            auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = {{"am.log", file}}});
            const auto record = history::readFiles(host.disk(), {"am.log"}, limits);
            return record ? std::string("read") : record.error().toString();
        };
        const auto log = halab::gzip(std::string(20'000, ' ') + "ts=2026-12-18T10:00:00Z level=info\n");
        QCOMPARE(read(log), std::string("read"));
        QVERIFY(read(log, {.files = 1, .bytes = 10'000}).find("too large") != std::string::npos);
        QVERIFY(read(halab::gzip(std::string(std::size_t{30} * 1024 * 1024, ' '), 9)).find("1,000 times") !=
            std::string::npos);
        QVERIFY(read(log.substr(0, log.size() / 2)).find("damaged") != std::string::npos);
        QVERIFY(read("BZh91AY&SY").find("bzip2 -d") != std::string::npos);
    }

private:
    using HistoryLogs = std::map<std::string, std::string>;

    static history::Account explained(const HistoryLogs& logs)
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = logs});
        std::vector<std::string> names;
        for (const auto& [name, text] : logs)
            names.push_back(name);
        auto record = history::readFiles(host.disk(), names);
        if (!record)
            qFatal("%s", record.error().toString().c_str());
        return history::explain(std::move(*record));
    }

    static std::string pageOf(const history::Account& account)
    {
        return halab::joined(history::writeText(account), "\n");
    }
};

HALAB_TEST(SavedLogsTest, "saved_logs")
#include "saved_logs_test.moc"
