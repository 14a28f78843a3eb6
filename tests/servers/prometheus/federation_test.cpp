// What one Prometheus takes from another, and what it knows about metrics beside their values.

#include "bench.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QRegularExpression>

using namespace halab;
using namespace halab::test;

namespace {

constexpr char scraping[] = R"(
global:
  external_labels: {region: eu, env: prod}
scrape_configs:
- job_name: page
  honor_labels: true
  scrape_interval: 10s
  scrape_timeout: 5s
  static_configs:
  - targets: ['page:80']
)";

} // namespace

class FederationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    /// Own labels first, sorted; then the external labels that are missing, sorted, with an empty instance where there
    /// is none, so that the server that scrapes does not put its own there. Every line has the sample's time.
    void aPageOfTheNewestSamples()
    {
        Bench bench;
        bench.page("page", 80, "b{env=\"own\"} 1e9\nb{x=\"q\\\"\"} +Inf\na{instance=\"\",job=\"\"} 2\n");
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", scraping}}));
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        const auto answer = bench.ask("p", "/federate?match[]=a&match[]=%7B__name__%3D~%22a%7Cb%22%7D");
        QCOMPARE(answer.status, 200);
        QCOMPARE(answer.headers.value("Content-Type"), "text/plain; version=0.0.4; charset=utf-8");
        QString page = QString::fromStdString(answer.body);
        page.replace(QRegularExpression(" [0-9]{13}\n"), " TIME\n");
        const QStringList lines{"# TYPE a untyped", "a{env=\"prod\",instance=\"\",region=\"eu\"} 2 TIME", "# TYPE b untyped",
            "b{env=\"own\",instance=\"page:80\",job=\"page\",region=\"eu\"} 1e+09 TIME",
            "b{instance=\"page:80\",job=\"page\",x=\"q\\\"\",env=\"prod\",region=\"eu\"} +Inf TIME", ""};
        QCOMPARE(page.split('\n'), lines);
    }

    void staleSeriesAreNotShown()
    {
        Bench bench;
        Page& page = bench.page("page", 80, "a 1\nb 2\n");
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", scraping}}));
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        page.body = "a 1\n";
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        const auto body = bench.ask("p", "/federate?match[]=%7B__name__%3D~%22a%7Cb%22%7D").body;
        QVERIFY(body.find("# TYPE a untyped\n") != std::string::npos);
        QVERIFY(body.find("# TYPE b") == std::string::npos);
    }

    void selectorsAreChecked()
    {
        Bench bench;
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", scraping}}));
        const auto none = bench.ask("p", "/federate");
        QCOMPARE(none.status, 200);
        QVERIFY(none.body.empty());
        QVERIFY(bench.ask("p", "/federate?match[]=%7B%7D").body.empty());
        const auto bad = bench.ask("p", "/federate?match[]=%7B");
        QCOMPARE(bad.status, 400);
        QCOMPARE(bad.body, "1:2: parse error: unexpected end of input inside braces\n");
    }

    /// One Prometheus scrapes the other's /federate: the labels arrive as they are, and so do the times.
    void overTwoServers()
    {
        Bench bench;
        bench.page("page", 80, "a{x=\"1\"} 7\n");
        QVERIFY(bench.prometheus("lower", {{"prometheus.yml", scraping}}));
        QVERIFY(bench.prometheus("upper", {{"prometheus.yml", R"(
scrape_configs:
- job_name: federate
  honor_labels: true
  scrape_interval: 10s
  metrics_path: /federate
  params: {'match[]': ['{job="page"}']}
  static_configs:
  - targets: ['lower:9090']
)"}}));
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        QVERIFY(bench.await(kind::scrapeOk, "to", "lower", 20s));
        QVERIFY(bench.await(kind::scrapeOk, "to", "lower", 20s));
        QCOMPARE(bench.query("upper", "a"), QStringList(R"(a{env="prod", instance="page:80", job="page", region="eu", x="1"} 7)"));
    }

    /// TYPE, HELP and UNIT are kept for each target and family, as the comment line names it.
    void metadata()
    {
        Bench bench;
        Page& page = bench.page("page", 80, "# HELP a One\\n\\\\ <two>.\n# TYPE a counter\na_total 1\n# TYPE b untyped\nb 1\n");
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", scraping}}));
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        const auto ask = [&](const std::string& target) { return QString::fromStdString(bench.ask("p", "/api/v1/" + target).body); };
        const QString a = R"("type":"counter","help":"One\n\\ \u003ctwo\u003e.","unit":"")";
        const QString b = R"("type":"unknown","help":"","unit":"")";
        const QString target = R"("target":{"instance":"page:80","job":"page"},)";
        QCOMPARE(ask("metadata"), R"({"status":"success","data":{"a":[{)" + a + R"(}],"b":[{)" + b + "}]}}");
        QCOMPARE(ask("metadata?limit=1"), R"({"status":"success","data":{"a":[{)" + a + "}]}}");
        QCOMPARE(ask("metadata?metric=b"), R"({"status":"success","data":{"b":[{)" + b + "}]}}");
        QCOMPARE(ask("metadata?limit=x"), R"({"status":"error","errorType":"bad_data","error":"limit must be a number"})");
        QCOMPARE(ask("targets/metadata?metric=a"), R"({"status":"success","data":[{)" + target + a + "}]}");
        QCOMPARE(ask("targets/metadata"), R"({"status":"success","data":[{)" + target + R"("metric":"a",)" + a + "},{" + target
                + R"("metric":"b",)" + b + "}]}");
        QCOMPARE(ask("targets/metadata?match_target=%7Bjob%3D%22other%22%7D"), R"({"status":"success","data":[]})");
        // Ten scrapes after it was seen last, and one more, it is forgotten.
        page.body = "# TYPE b gauge\nb 1\n";
        bench.pass(100s);
        QVERIFY(ask("metadata").contains("counter"));
        bench.pass(25s);
        QCOMPARE(ask("metadata"), R"({"status":"success","data":{"b":[{"type":"gauge","help":"","unit":""}]}})");
    }

    /// With --enable-feature=extra-scrape-metrics each scrape writes three series more.
    void extraScrapeMetrics()
    {
        Bench bench;
        bench.page("page", 80, "a 1\n");
        prometheus::Options options{prometheus::defaultRelease()};
        options.features = {"extra-scrape-metrics"};
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", scraping}}, options));
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        const QString labels = R"({instance="page:80", job="page"} )";
        QCOMPARE(bench.query("p", "scrape_timeout_seconds"), QStringList("scrape_timeout_seconds" + labels + "5"));
        QCOMPARE(bench.query("p", "scrape_sample_limit"), QStringList("scrape_sample_limit" + labels + "0"));
        QCOMPARE(bench.query("p", "scrape_body_size_bytes"), QStringList("scrape_body_size_bytes" + labels + "4"));
    }
};

HALAB_TEST(FederationTest, "federation")
#include "federation_test.moc"
