// Tests that the query log records the origin, expression and timings of each query in the format of each release.

#include "bench.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

constexpr char configWithQueryLog[] = R"(
global: {scrape_interval: 1h, evaluation_interval: 10s, query_log_file: query.log}
rule_files: [rules.yml]
)";
constexpr char configWithoutQueryLog[] = R"(
global: {scrape_interval: 1h, evaluation_interval: 10s}
)";
constexpr char queryLogRules[] = R"(
groups:
- name: own
  rules: [{record: one, expr: vector(1)}]
)";

} // namespace

class QueryLogTest : public QObject {
    Q_OBJECT

    static QStringList readLines(Host& host, const std::string& file)
    {
        const auto text = host.disk().read(file);
        return QString::fromStdString(text.value_or("")).split('\n', Qt::SkipEmptyParts);
    }

private Q_SLOTS:
    void writesALineForEachQuery_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("expectedPrefix"); ///< Expected prefix of the log line for an HTTP query.
        QTest::newRow("2.42") << "2.42"
                              << "{\"httpRequest\":{";
        QTest::newRow("3.5") << "3.5"
                             << "{\"time\":\"2026-01-01T";
    }
    void writesALineForEachQuery()
    {
        QFETCH(QString, release);
        QFETCH(QString, expectedPrefix);
        Bench bench;
        prometheus::Options options{prometheus::defaultRelease()};
        options.like = release.toStdString();
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", configWithQueryLog}, {"rules.yml", queryLogRules}}, options));
        Host& host = *bench.world->host("p");
        bench.ask("p", "/api/v1/query?query=" + queryEscape("up{a=\"<b>\"}") + "&time=10.25");
        QStringList lines = readLines(host, "query.log");
        QCOMPARE(lines.size(), 1);
        QVERIFY2(lines[0].startsWith(expectedPrefix), qPrintable(lines[0]));
        const auto line = json::parse(lines[0].toStdString());
        QVERIFY(line);
        QCOMPARE((*line)["params"]["query"].text(), std::string("up{a=\"<b>\"}"));
        QCOMPARE((*line)["params"]["start"].text(), std::string("1970-01-01T00:00:10.250Z"));
        QCOMPARE((*line)["httpRequest"]["path"].text(), std::string("/api/v1/query"));
        QVERIFY((*line)["stats"]["timings"]["evalTotalTime"].number());

        bench.pass(20s);
        lines = readLines(host, "query.log");
        QVERIFY(lines.size() > 1);
        const auto rule = json::parse(lines.last().toStdString());
        QCOMPARE((*rule)["ruleGroup"]["name"].text(), std::string("own"));
        QCOMPARE((*rule)["params"]["query"].text(), std::string("vector(1)"));
    }

    /// A reload creates a new file after log rotation, and stops logging if query_log_file was removed.
    void reopensLogOnReload()
    {
        Bench bench;
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", configWithQueryLog}, {"rules.yml", "\ngroups: []\n"}}));
        Disk& disk = bench.world->host("p")->disk();
        bench.ask("p", "/api/v1/query?query=1");
        QVERIFY(disk.rename("query.log", "old.log"));
        QVERIFY(bench.nodes["p"]->reload());
        bench.ask("p", "/api/v1/query?query=2");
        QCOMPARE(readLines(*bench.world->host("p"), "old.log").size(), 1);
        QCOMPARE(readLines(*bench.world->host("p"), "query.log").size(), 1);
        QVERIFY(disk.replace("prometheus.yml", configWithoutQueryLog));
        QVERIFY(bench.nodes["p"]->reload());
        bench.ask("p", "/api/v1/query?query=3");
        QCOMPARE(readLines(*bench.world->host("p"), "query.log").size(), 1);
    }
};

HALAB_TEST(QueryLogTest, "query_log")
#include "query_log_test.moc"
