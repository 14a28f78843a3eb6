// Tests the emulation of Prometheus 3.13 and later. Expected values come from upstream's source, and from running
// 3.12.

#include "bench.h"
#include "host/vocabulary.h"
#include "prometheus/config/config.h"
#include "prometheus/flags/release_flags.h"
#include "prometheus/ruletest/rule_tests.h"
#include "prometheus/template/expander.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class NewestReleaseTest : public QObject {
    Q_OBJECT

    static QString textOrError(const Result<std::string>& text)
    {
        return QString::fromStdString(text ? *text : "error: " + text.error().message);
    }
    static prometheus::Options optionsForRelease(const QString& release)
    {
        auto options = like("3.13");
        options.like = release.toStdString();
        return options;
    }
    static Status replaceFileAndReload(Bench& bench, const std::string& file, const std::string& text)
    {
        HALAB_TRY(bench.world->host("p")->disk().replace(file, text));
        return bench.nodes["p"]->reload();
    }

private Q_SLOTS:
    static void mapsVersionToClosestRelease()
    {
        using namespace prometheus;
        for (const auto& [number, name] : std::map<int, std::string_view>{{230, "2.42"}, {245, "2.53"}, {255, "2.53"},
                 {300, "3.5"}, {305, "3.5"}, {306, "3.13"}, {313, "3.13"}}) {
            QCOMPARE(closestRelease(number).name, name);
            QCOMPARE(&releaseFor(likeFlagValue(number)), findRelease(name));
        }
        for (const int number : {314, 317, 400, 99'900}) {
            QCOMPARE(&releaseFor(likeFlagValue(number)), &closestRelease(number));
            QVERIFY(closestRelease(number).isFutureRelease && closestRelease(number).name == newestRelease().name);
        }
        for (const char* version : {"3.7", "3.13", "3.", "3.017", "3.170", "-3.17", "3.17.0", "latest", ""})
            QVERIFY2(!isFutureReleaseName(version), version);
        QCOMPARE(newestVerifiedRelease().name, std::string_view("3.5")); // recordings depend on this
    }

    static void parsesNewConfigKeys_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("yaml");
        QTest::addColumn<QString>("part"); // expected substring of the printed configuration or the error
        const auto row = [](const char* release, const char* yaml, const char* part) {
            QTest::addRow("%s %s", release, yaml) << release << yaml << part;
        };
        row("3.5", "storage: {tsdb: {retention: {time: 3d}}}", "it is known since 3.8, start with --like=3.13");
        row("3.13", "storage: {tsdb: {retention: {time: 3d, size: 2GB}}}",
            "retention:\n      time: 3d\n      size: 2GiB");
        row("3.13", "storage: {tsdb: {retention: {percentage: 101}}}", "must be in the range [0, 100], got 101");
        row("3.13", "storage: {tsdb: {chunk_encoding: {floats: zip}}}", "must be 'xor' or 'xor2'");
        row("3.13", "global: {scrape_interval: 5s}",
            "scrape_timeout: 5s\n  evaluation_interval: 1m\n  metric_name_validation_scheme: utf8\n"
            "  scrape_native_histograms: false\n  extra_scrape_metrics: false\n");
        row("3.13", "{global: {scrape_native_histograms: true}, scrape_configs: [{job_name: a}]}",
            "scrape_protocols:\n  - PrometheusProto\n  - OpenMetricsText1.0.0");
        row("3.13",
            "{global: {scrape_protocols: [PrometheusText0.0.4]}, scrape_configs: [{job_name: a, "
            "scrape_native_histograms: true}]}",
            "- PrometheusText0.0.4\n  scrape_native_histograms: true\n  always_scrape");
        row("3.13", "global: {scrape_protocols: []}", "scrape_protocols cannot be empty");
        row("3.13", "scrape_configs: [{job_name: a, metric_name_validation_scheme: legacy}]", "scheme: underscores");
        row("3.13", "remote_write: [{url: 'http://s/', queue_config: {min_shards: 60}}]",
            "min_shards must not be greater than max_shards");
        row("3.13", "otlp: {promote_scope_metadata: true}", "label_name_preserve_multiple_underscores: true");
        row("3.13",
            "scrape_configs: [{job_name: a, aws_sd_configs: [{role: ec2}], kubernetes_sd_configs: [{role: pod, "
            "attach_metadata: {namespace: true, job: true}}]}]",
            "namespace: true");
        row("3.13",
            "{storage: {tsdb: {stale_series_compaction_threshold: 0.5, chunk_encoding: {floats: xor}}}, otlp: "
            "{label_name_underscore_sanitization: false}, scrape_configs: [{job_name: a, outscale_sd_configs: [{}], "
            "consul_sd_configs: [{health_filter: a}], kubernetes_sd_configs: [{role: pod, attach_metadata: {cronjob: "
            "true}}]}], "
            "remote_write: [{url: 'http://s/', azuread: {workload_identity: {}}}, {url: 'http://t/', sigv4: "
            "{external_id: a}}]}",
            "- job_name: a");
        row("3.14",
            "{scrape_configs: [{job_name: a, oci_sd_configs: [{}]}], remote_write: [{url: 'http://s/', "
            "failed_request_logging: true}]}",
            "- job_name: a");
        row("3.13", "runtime: {log_level: warn}", "it is known since 3.15, start with --like=3.15");
        row("3.17", "runtime: {log_level: warn}", "log_level: warn");
        row("3.17", "runtime: {log_level: loud}", "unrecognized log level");
        row("3.13", "global: {mood: calm}", "field mood not found");
        row("3.17", "global: {mood: calm, scrape_interval: 1s, scrape_timeout: 2s}", "timeout greater than");
    }
    static void parsesNewConfigKeys()
    {
        QFETCH(QString, release);
        QFETCH(QString, yaml);
        QFETCH(QString, part);
        const auto& traits = prometheus::releaseFor(release.toStdString());
        const auto output =
            textOrError(prometheus::readConfig(yaml.toStdString(), "p.yml", traits).transform([&](const auto& config) {
                return prometheus::printConfig(config, traits);
            }));
        QVERIFY2(output.contains(part), qPrintable(output));
    }

    static void laterReleaseLogsIgnoredKeys()
    {
        Bench bench;
        auto options = optionsForRelease("3.17");
        QVERIFY(prometheus::checkRelease(options));
        std::string level;
        options.onLogLevel = [&level](const std::string& newLevel) { level = newLevel; };
        QVERIFY(bench.prometheus("p",
            {{"prometheus.yml", "rule_files: [r.yml]\nruntime: {log_level: debug}\nglobal: {mood: calm}\n"},
                {"r.yml", "groups:\n- {name: g, weight: 2, rules: []}\n"}},
            options));
        QVERIFY(bench.find(kind::log, "runs_as", "3.13"));
        QVERIFY(bench.find(kind::log, "place", "prometheus.yml:3: mood"));
        QVERIFY(bench.find(kind::log, "place", "r.yml:2: weight"));
        QCOMPARE(level, std::string("debug"));
    }

    static void configRetentionOverridesBothFlags()
    {
        Bench bench;
        auto options = like("3.13");
        options.storage.retentionTime = 48h;
        options.autoReload = true;
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", "storage: {tsdb: {retention: {size: 512MB}}}"}}, options));
        const auto effectiveRetention = [&] {
            return bench.data("p", "/api/v1/status/runtimeinfo")["storageRetention"].text();
        };
        QCOMPARE(effectiveRetention(), std::string("512MiB"));
        QVERIFY(bench.world->host("p")->disk().replace("prometheus.yml", "{}"));
        bench.pass(31s);
        QCOMPARE(effectiveRetention(), std::string("2d"));
        QVERIFY(bench.find(kind::log, "duration", "2d"));
        QVERIFY(bench.data("p", "/api/v1/status/config")["yaml"].text().contains("      time: 2d\n"));
        QCOMPARE(bench.data("p", "/api/v1/status/flags")["storage.tsdb.retention.size"].text(), std::string("512MiB"));
        options.like = "3.5";
        QVERIFY(!prometheus::checkRelease(options));
    }

    static void enablesExtraScrapeMetricsPerJob()
    {
        Bench bench;
        bench.page("page", 80, "m 1\n");
        QVERIFY(bench.prometheus("p",
            {{"prometheus.yml",
                "global: {scrape_interval: 5s, extra_scrape_metrics: true}\nscrape_configs:\n"
                "- {job_name: a, static_configs: [{targets: ['page:80']}]}\n"
                "- {job_name: b, extra_scrape_metrics: false, static_configs: [{targets: ['page:80']}]}\n"}},
            like("3.13")));
        bench.pass(15s);
        QCOMPARE(bench.query("p", "sum by (job) (scrape_timeout_seconds)"), QStringList{"{job=\"a\"} 5"});
        const auto target = bench.data("p", "/api/v1/targets")["activeTargets"].at(0);
        QCOMPARE(target["discoveredLabels"]["__scrape_native_histograms__"].text(), std::string("false"));
    }

    static void gatesNewPromqlByReleaseAndFeature_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("feature");
        QTest::addColumn<QString>("query"); // run as a range query from 600 s to 900 s with a step of 100 s
        QTest::addColumn<QString>("part");
        const auto row = [](const char* release, const char* feature, const char* query, const char* part) {
            QTest::addRow("%s %s %s", release, feature, query) << release << feature << query << part;
        };
        const char* const first = "first_over_time(vector(time())[60:10])";
        row("3.5", "promql-experimental-functions", first, "unknown function");
        row("3.13", "", first, "is not enabled");
        row("3.13", "promql-experimental-functions", first, "[600,\"550\"]");
        row("3.14", "", first, "[600,\"550\"]");
        row("3.13", "", "count_over_time(vector(1)[step():10])", "is not enabled");
        row("3.13", "promql-duration-expr", "count_over_time(vector(1)[step():10])", "[600,\"10\"]");
        row("3.14", "", "count_over_time(vector(1)[range() - 1m:min_of(step(), 2 * 10)])", "[600,\"12\"]");
        row("3.14", "", "max_over_time(vector(time())[10:10] offset max_of(step(), 5))", "[600,\"500\"]");
        row("3.14", "", "m[max_of(1m)]", "parse error");
        row("3.14", "", "m[soon()]", "parse error");
    }
    static void gatesNewPromqlByReleaseAndFeature()
    {
        QFETCH(QString, release);
        QFETCH(QString, feature);
        QFETCH(QString, query);
        QFETCH(QString, part);
        Bench bench;
        auto options = optionsForRelease(release);
        options.features = {feature.toStdString()};
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", "{}"}}, options));
        const auto output = textOrError(
            bench.ask("p", "/api/v1/query_range?start=600&end=900&step=100&query=" + queryEscape(query.toStdString()))
                .body);
        QVERIFY2(output.contains(part), qPrintable(output));
    }

    static void supportsNewTemplateFunctions()
    {
        prometheus::TemplateData data;
        data.release = &prometheus::newestRelease();
        data.time = 86'400'500;
        data.value = 3'690;
        const char* const text =
            "{{ now }} {{ $value | toDuration }} {{ ((toTime 0).Add (toDuration \"90\")).Minute }} "
            "{{ urlQueryEscape \"a b/c\" }} {{ parseDuration \"-1m\" }}";
        QCOMPARE(QString::fromStdString(prometheus::expandOrError("t", text, data)),
            QString("86400.5 1h1m30s 1 a+b%2Fc -60"));
        QVERIFY(prometheus::checkTemplate("t", text, *data.release));
        QVERIFY(!prometheus::checkTemplate("t", text, prometheus::newestVerifiedRelease()));
    }

    static void ruleTestHonorsStartTimestamp_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("start");
        QTest::addColumn<bool>("passes");
        QTest::newRow("seconds") << "3.13"
                                 << "86400" << true;
        QTest::newRow("a date") << "3.13"
                                << "1970-01-02T01:00:00+01:00" << true;
        QTest::newRow("another time") << "3.13"
                                      << "0" << false;
        QTest::newRow("no time") << "3.13"
                                 << "noon" << false;
        QTest::newRow("too far") << "3.13"
                                 << "1e30" << false;
        QTest::newRow("3.5") << "3.5"
                             << "86400" << false;
    }
    static void ruleTestHonorsStartTimestamp()
    {
        QFETCH(QString, release);
        QFETCH(QString, start);
        const auto world = makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk",
            .publishedPorts = {},
            .mountedFiles = {{"r.yml", "groups: [{name: g, rules: [{record: seen, expr: timestamp(m) + m}]}]"},
                {"t.yml",
                    "rule_files: [r.yml]\ntests:\n- start_timestamp: " + start.toStdString() +
                        "\n  interval: 1m\n  input_series: [{series: m, values: 1 2 3}]\n  promql_expr_test:\n"
                        "  - {expr: seen, eval_time: 2m, exp_samples: [{labels: seen, value: 86523}]}\n"}}});
        const auto ignore = [](std::string_view) {};
        const auto suites =
            prometheus::runRuleTests(host, {"t.yml"}, {.out = ignore, .error = ignore}, optionsForRelease(release), {});
        QTEST(suites.value().front().hasPassed(), "passes");
    }

    static void alertRuleStateDependsOnRelease_data()
    {
        QTest::addColumn<QString>("release");
        // the rule's state before the first evaluation, after a restart, and after a reload that raises `for`
        QTest::addColumn<QString>("states");
        QTest::newRow("2.42") << "2.42"
                              << "inactive firing firing";
        QTest::newRow("3.5") << "3.5"
                             << "inactive pending firing";
        QTest::newRow("3.13") << "3.13"
                              << "unknown firing pending";
    }
    static void alertRuleStateDependsOnRelease()
    {
        QFETCH(QString, release);
        const auto file = [](const std::string& forDuration) {
            return "groups: [{name: g, rules: [{alert: A, expr: vector(1), labels: {l: '{{ 1 }}'}, for: " +
                forDuration + "}]}]";
        };
        Bench bench;
        QVERIFY(bench.prometheus(
            "p", {{"prometheus.yml", "rule_files: [r.yml]"}, {"r.yml", file("10m")}}, optionsForRelease(release)));
        QStringList states;
        const auto recordStateAfter = [&](Duration delay) {
            bench.pass(delay);
            states << textOrError(bench.data("p", "/api/v1/rules")["groups"].at(0)["rules"].at(0)["state"].text());
        };
        recordStateAfter({});
        bench.pass(15min);
        bench.kill("p");
        QVERIFY(bench.start("p"));
        recordStateAfter(4min);
        bench.pass(10min);
        QVERIFY(replaceFileAndReload(bench, "r.yml", file("2h")));
        recordStateAfter(2min);
        QTEST(states.join(' '), "states");
    }

    static void listsEmptyLabelsOfRecordingRule()
    {
        Bench bench;
        QVERIFY(bench.prometheus("p",
            {{"prometheus.yml", "rule_files: [r.yml]"},
                {"r.yml", "groups: [{name: g, rules: [{record: a, expr: vector(1)}]}]"}},
            optionsForRelease("3.13")));
        QVERIFY(bench.data("p", "/api/v1/rules")["groups"].at(0)["rules"].at(0)["labels"].object());
    }

    static void remoteWriteQueueExposesHighestTimestamp()
    {
        Bench bench;
        bench.page("store", 80, "").status = 503;
        QVERIFY(bench.prometheus("p",
            {{"prometheus.yml", "rule_files: [r.yml]\nremote_write: [{url: 'http://store:80/', name: s}]"},
                {"r.yml", "groups: [{name: g, rules: [{record: one, expr: vector(1)}]}]"}},
            like("3.13")));
        bench.pass(90s);
        const auto page = textOrError(bench.ask("p", "/metrics").body);
        const auto valueOf = [&](const QString& name) {
            return page.section("\nprometheus_remote_storage_" + name, 1)
                .section('\n', 0, 0)
                .section(' ', -1)
                .toDouble();
        };
        QVERIFY(valueOf("queue_highest_timestamp_seconds") > 0);
        QCOMPARE(valueOf("queue_highest_timestamp_seconds"), valueOf("highest_timestamp_in_seconds"));
    }
};

HALAB_TEST(NewestReleaseTest, "newest_release")
#include "newest_release_test.moc"
