// Tests release differences in scraping. Expected headers and errors match the real programs byte for byte.

#include "bench.h"
#include "host/vocabulary.h"
#include "prometheus/scrape/formats.h"
#include "prometheus/scrape/target.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;
using namespace halab::prometheus;

namespace {

constexpr char singleTargetConfig[] = "scrape_configs:\n"
                                      "- job_name: page\n"
                                      "  scrape_interval: 10s\n"
                                      "  scrape_timeout: 5s\n"
                                      "  static_configs: [{targets: ['page:80']}]\n";

} // namespace

class ScrapeReleasesTest : public QObject {
    Q_OBJECT

    static const Traits& traits(const QString& release) { return *findRelease(release.toStdString()); }

private Q_SLOTS:
    void buildsAcceptHeader_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QStringList>("protocols");
        QTest::addColumn<QString>("escaping");
        QTest::addColumn<QString>("accept");
        const QStringList defaultProtocols;
        QTest::newRow("2.42")
            << "2.42" << defaultProtocols << ""
            << "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;"
               "q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";
        QTest::newRow("2.53") << "2.53" << defaultProtocols << ""
                              << "application/openmetrics-text;version=1.0.0;q=0.5,application/"
                                 "openmetrics-text;version=0.0.1;q=0.4,text/plain;version=0.0.4;q=0.3,*/*;q=0.2";
        QTest::newRow("3.5")
            << "3.5" << defaultProtocols << ""
            << "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,application/"
               "openmetrics-text;version=0.0.1;q=0.5,text/plain;version=1.0.0;escaping=allow-utf-8;q=0."
               "4,text/plain;version=0.0.4;q=0.3,*/*;q=0.2";
        QTest::newRow("2.53, one") << "2.53" << QStringList("PrometheusText0.0.4") << ""
                                   << "text/plain;version=0.0.4;q=0.5,*/*;q=0.4";
        QTest::newRow("3.5, one") << "3.5" << QStringList("PrometheusText0.0.4") << ""
                                  << "text/plain;version=0.0.4;q=0.6,*/*;q=0.5";
        QTest::newRow("3.5, escaped") << "3.5" << QStringList{"PrometheusText1.0.0", "OpenMetricsText0.0.1"} << "dots"
                                      << "text/plain;version=1.0.0;escaping=dots;q=0.6,application/"
                                         "openmetrics-text;version=0.0.1;q=0.5,*/*;q=0.4";
    }
    void buildsAcceptHeader()
    {
        QFETCH(QString, release);
        QFETCH(QStringList, protocols);
        QFETCH(QString, escaping);
        ScrapeFormats formats;
        formats.escapingScheme = escaping.toStdString();
        for (const QString& protocol : protocols)
            formats.protocols.push_back(protocol.toStdString());
        QTEST(QString::fromStdString(scrapeAcceptHeader(formats, traits(release))), "accept");
    }

    /// Before 3.0, any response that is not OpenMetrics is parsed as the text format.
    void selectsFormatByContentType_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("fallback");
        /// The exposition format that Prometheus 3.5 must select, or the expected error message.
        QTest::addColumn<QString>("expectedFormat");
        QTest::newRow("text") << "text/plain"
                              << ""
                              << "text";
        QTest::newRow("OpenMetrics") << "application/openmetrics-text; version=1.0.0"
                                     << ""
                                     << "OpenMetrics";
        QTest::newRow("none")
            << ""
            << ""
            << "non-compliant scrape target sending blank Content-Type and no fallback_scrape_protocol "
               "specified for target";
        QTest::newRow("a page for people") << "text/html"
                                           << ""
                                           << "received unsupported Content-Type \"text/html\" and no "
                                              "fallback_scrape_protocol specified for target";
        QTest::newRow("broken")
            << "text/plain; version"
            << ""
            << "cannot parse Content-Type \"text/plain; version\" and no fallback_scrape_protocol for "
               "target\nmime: invalid media parameter";
        QTest::newRow("none, with a fallback") << ""
                                               << "OpenMetricsText1.0.0"
                                               << "OpenMetrics";
        QTest::newRow("a page for people, with a fallback") << "text/html"
                                                            << "PrometheusText0.0.4"
                                                            << "text";
        QTest::newRow("known, with another fallback") << "text/plain"
                                                      << "OpenMetricsText1.0.0"
                                                      << "text";
    }
    void selectsFormatByContentType()
    {
        QFETCH(QString, type);
        QFETCH(QString, fallback);
        ScrapeFormats formats;
        formats.fallbackProtocol = fallback.toStdString();
        const auto selectedFormat = [&](const char* release) {
            const auto format = scrapeResponseFormat(type.toStdString(), formats, traits(release));
            if (!format)
                return QString::fromStdString(format.error().message);
            return QString(*format == exposition::Format::Text ? "text" : "OpenMetrics");
        };
        QTEST(selectedFormat("3.5"), "expectedFormat");
        QCOMPARE(selectedFormat("2.53"), QString(type.contains("openmetrics") ? "OpenMetrics" : "text"));
    }

    void addsOrRemovesDefaultPort_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("added");
        QTest::addColumn<QString>("removed");
        QTest::newRow("without") << "page"
                                 << "page:80"
                                 << "page";
        QTest::newRow("the usual one") << "page:80"
                                       << "page:80"
                                       << "page";
        QTest::newRow("another") << "page:81"
                                 << "page:81"
                                 << "page:81";
    }
    void addsOrRemovesDefaultPort()
    {
        QFETCH(QString, address);
        ScrapeConfig config;
        config.scrapeInterval = config.scrapeTimeout = 10s;
        const auto instance = [&](const char* release, UsualPorts ports) {
            const auto built = buildTarget(config, {}, address.toStdString(), traits(release), ports);
            return built ? QString::fromStdString(std::string(built->target->publicLabels.get("instance")))
                         : QString::fromStdString(built.error().message);
        };
        QTEST(instance("2.42", UsualPorts::Added), "added");
        QTEST(instance("2.42", UsualPorts::Removed), "removed");
        QCOMPARE(instance("3.5", UsualPorts::AsGiven), address);
    }

    /// Covers addresses that form an invalid or unreachable URL. Expected URLs and errors come from real Prometheus.
    void reportsErrorsForInvalidAddresses_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("fault"); // %1: the URL
        const auto row = [](const char* address, const char* url, const char* fault) {
            QTest::addRow("%s", address) << address << url << fault;
        };
        row("${NODE}:9100", "http://$%7BNODE%7D:9100/metrics", "parse \"%1\": invalid URL escape \"%7B\"");
        row("{{ node }}:1", "http://%7B%7B%20node%20%7D%7D:1/metrics", "parse \"%1\": invalid URL escape \"%7B\"");
        row("db-1:9100 ", "http://db-1:9100%20/metrics", "parse \"%1\": invalid port \":9100%20\" after host");
        row("me@db-1:80", "http://me%40db-1:80/metrics", "parse \"%1\": invalid URL escape \"%40\"");
        row("db-1?a=b:80", "http://db-1%3Fa=b:80/metrics", "parse \"%1\": invalid URL escape \"%3F\"");
        row("db-1:http", "http://db-1:http/metrics", "parse \"%1\": invalid port \":http\" after host");
        row("[::1", "http://[::1/metrics", "parse \"%1\": missing ']' in host");
        row("db-1:70000", "http://db-1:70000/metrics", "Get \"%1\": dial tcp: address 70000: invalid port");
        row("db-1:0", "http://db-1:0/metrics", "Get \"%1\": dial tcp db-1:0: connect: connection refused");
        row("10.0.0.1:80:90", "http://10.0.0.1:80:90/metrics", "");
        row("köln:80", "http://k%C3%B6ln:80/metrics", "");
        row("\"a\":80", "http://\"a\":80/metrics", "");
        row("[::1]:80", "http://[::1]:80/metrics", "");
    }
    void reportsErrorsForInvalidAddresses()
    {
        QFETCH(QString, address);
        QFETCH(QString, url);
        QFETCH(QString, fault);
        ScrapeConfig config;
        config.scrapeInterval = config.scrapeTimeout = 10s;
        for (const char* release : {"2.42", "3.5"}) {
            const auto built = buildTarget(config, {}, address.toStdString(), traits(release));
            QVERIFY2(built, built ? "" : built.error().message.c_str());
            QCOMPARE(QString::fromStdString(built->target->place.text), url);
            QCOMPARE(QString::fromStdString(built->target->place.error), fault.replace("%1", url));
        }
    }

    /// Targets with invalid addresses remain in the list of active targets.
    void targetsWithInvalidAddressesAreDown()
    {
        Bench bench;
        std::string page = singleTargetConfig;
        page.replace(page.find("'page:80'"), 9, "'${NODE}:9100', '10.0.0.1:80:90'");
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", page}}, like("3.5")));
        bench.pass(25s);
        QCOMPARE(bench.query("p", "count(up == 0)"), QStringList("{} 2"));
        QString errors;
        const auto targets = bench.data("p", "/api/v1/targets");
        for (std::size_t i = 0; i < 2; ++i)
            errors += QString::fromStdString(targets["activeTargets"].at(i)["lastError"].text()) + "\n";
        QVERIFY2(errors.contains("address 10.0.0.1:80:90: too many colons in address"), qPrintable(errors));
        QVERIFY2(errors.contains("invalid URL escape \"%7B\""), qPrintable(errors));
    }

    void targetParamsOverrideJobParamsIn3x()
    {
        ScrapeConfig config;
        config.scrapeInterval = config.scrapeTimeout = 10s;
        config.params["x"] = {"1"};
        const TargetGroup group{{"page:80"}, {{"__param_x", "2"}}};
        const auto query = [&](const char* release) {
            return QString::fromStdString(
                buildTarget(config, group, "page:80", traits(release))->target->place.url.query);
        };
        QCOMPARE(query("2.42"), "x=1");
        QCOMPARE(query("2.53"), "x=1");
        QCOMPARE(query("3.5"), "x=2");
    }

    /// 3.x stores le="1" as le="1.0". A pair of one 2.x and one 3.x server therefore stores different series for the
    /// same histogram.
    void normalizesLeLabelIn3x()
    {
        Bench bench;
        bench.page(
            "page", 80, "# TYPE h histogram\nh_bucket{le=\"1\"} 1\nh_bucket{le=\"+Inf\"} 1\nh_sum 1\nh_count 1\n");
        for (const char* release : {"2.42", "2.53", "3.5"})
            QVERIFY(bench.prometheus(release, {{"prometheus.yml", singleTargetConfig}}, like(release)));
        bench.pass(20s);
        for (const char* release : {"2.42", "2.53"})
            QCOMPARE(
                bench.query(release, "count by (le) (h_bucket)"), (QStringList{"{le=\"+Inf\"} 1", "{le=\"1\"} 1"}));
        QCOMPARE(bench.query("3.5", "count by (le) (h_bucket)"), (QStringList{"{le=\"+Inf\"} 1", "{le=\"1.0\"} 1"}));
    }

    /// Only 3.x rejects a response without Content-Type. The trace event's "why" field must explain this to a reader
    /// who does not know that header.
    void missingContentTypeFailsScrapeIn3x()
    {
        Bench bench;
        bench.page("page", 80, "a 1\n").contentType.clear();
        QVERIFY(bench.prometheus("old", {{"prometheus.yml", singleTargetConfig}}, like("2.53")));
        QVERIFY(bench.prometheus("new", {{"prometheus.yml", singleTargetConfig}}, like("3.5")));
        const Event* down = bench.await(kind::targetDown, "to", "page", 20s);
        QVERIFY(down);
        QCOMPARE(QString::fromStdString(down->node), "new");
        QVERIFY(down->fieldText("error").starts_with("non-compliant scrape target"));
        QVERIFY(down->fieldText("why").starts_with("the answer does not say that it contains metrics"));
        QVERIFY(bench.await(kind::scrapeOk, "to", "page", 20s));
        QCOMPARE(bench.query("old", "a").size(), 1);
        QCOMPARE(bench.query("new", "a").size(), 0);
    }

    void countsDuplicateSeries()
    {
        Bench bench;
        Page& page = bench.page("page", 80, "a 1\na 2\n{\"b\"} 1\n{\"b\"} 1\n");
        for (const char* release : {"2.53", "3.5"})
            QVERIFY(bench.prometheus(release, {{"prometheus.yml", singleTargetConfig}}, like(release)));
        bench.pass(30s);
        QVERIFY(page.requests.size() >= 4);
        const auto duplicateCount = [&](const char* node) {
            const QString metrics = QString::fromStdString(bench.ask(node, "/metrics").body);
            const QString name = "\nprometheus_target_scrapes_sample_duplicate_timestamp_total ";
            return metrics.mid(metrics.indexOf(name) + name.size()).section('\n', 0, 0).toInt();
        };
        const auto scrapes = [&](const char* node) {
            return bench.query(node, "count_over_time(up[1h])").value(0).section(' ', -1).toInt();
        };
        for (const char* release : {"2.53", "3.5"}) {
            QCOMPARE(bench.query(release, "a"), QStringList("a{instance=\"page:80\", job=\"page\"} 1"));
            QVERIFY(scrapes(release) > 1);
            QCOMPARE(duplicateCount(release), 2 * scrapes(release));
        }
        // A series from a failed scrape does not count as a duplicate in the next scrape.
        const int before = duplicateCount("3.5");
        page.body = "c 1\nbroken\n";
        bench.pass(10s);
        page.body = "c 1\n";
        bench.pass(10s);
        QCOMPARE(bench.query("3.5", "c").size(), 1);
        QCOMPARE(duplicateCount("3.5"), before);
        // 2.53 does treat it as a duplicate, so it loses a sample of the first valid scrape.
        const auto samples = [&](const char* node) { return bench.query(node, "count_over_time(c[1h])").value(0); };
        QVERIFY(samples("2.53") != samples("3.5"));
    }

    /// Tests two invalid label sets in a scrape. In the first, a series has the label `job` twice, and `job` is also a
    /// target label. 2.53 replaces both occurrences and succeeds, while 3.5 replaces only the first and fails. In the
    /// second, a label name is empty, which both releases reject.
    void handlesDuplicateAndEmptyLabelNames_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("errorInV2"); // the expected scrape error in 2.53; "errorInV3" has the error in 3.5
        QTest::addColumn<QString>("errorInV3");
        QTest::newRow("twice, and of the target") << "a{job=\"x\",job=\"y\"} 1"
                                                  << ""
                                                  << "label name \"job\" is not unique: invalid sample";
        QTest::newRow("empty") << "{\"a\",\"\"=\"x\"} 1"
                               << "invalid metric name or label names: {=\"x\", __name__=\"a\", instance=\"page:80\", "
                                  "job=\"page\"}"
                               << "invalid metric name or label names: {\"\"=\"x\", __name__=\"a\", "
                                  "instance=\"page:80\", job=\"page\"}";
    }
    void handlesDuplicateAndEmptyLabelNames()
    {
        QFETCH(QString, line);
        Bench bench;
        bench.page("page", 80, line.toStdString() + "\n");
        for (const char* release : {"2.53", "3.5"})
            QVERIFY(bench.prometheus(release, {{"prometheus.yml", singleTargetConfig}}, like(release)));
        bench.pass(20s);
        const auto lastError = [&](const char* node) {
            return QString::fromStdString(
                bench.data(node, "/api/v1/targets")["activeTargets"].at(0)["lastError"].text());
        };
        QTEST(lastError("2.53"), "errorInV2");
        QTEST(lastError("3.5"), "errorInV3");
    }

    void declaresEscapingSchemeInContentType()
    {
        Bench bench;
        bench.page("page", 80, "{\"a.b\",\"c.d\"=\"1\"} 1\n");
        QVERIFY(bench.prometheus("old", {{"prometheus.yml", singleTargetConfig}}, like("2.42")));
        QVERIFY(bench.prometheus("new", {{"prometheus.yml", singleTargetConfig}}, like("3.5")));
        bench.pass(20s);
        const auto type = [&](const char* node, const char* target) {
            return QString::fromStdString(bench.ask(node, target).headers.value("Content-Type"));
        };
        const QString text = "text/plain; version=0.0.4; charset=utf-8";
        QCOMPARE(type("old", "/metrics"), text);
        QCOMPARE(type("new", "/metrics"), text + "; escaping=underscores");
        const char* federate = "/federate?match[]={c_d!=\"x\",job=\"page\"}";
        QCOMPARE(type("new", federate), text + "; escaping=underscores");
        const QString page = QString::fromStdString(bench.ask("new", federate).body);
        QVERIFY2(
            page.contains("# TYPE a_b untyped\na_b{c_d=\"1\",instance=\"page:80\",job=\"page\"} 1 "), qPrintable(page));
    }
};

HALAB_TEST(ScrapeReleasesTest, "scrape_releases")
#include "scrape_releases_test.moc"
