// Tests Prometheus's own metrics. The series that common rules and dashboards use must exist, and selected values must
// reflect the server's state.

#include "bench.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace halab::test::own_metrics {

constexpr char selfScrapeConfig[] = R"(
global: {scrape_interval: 2s, scrape_timeout: 2s, evaluation_interval: 2s}
rule_files: [rules.yml]
scrape_configs:
- job_name: itself
  static_configs: [{targets: ['p:9090']}]
- job_name: page
  static_configs: [{targets: ['page:80']}]
)";

constexpr char templatedAlertRules[] = R"(
groups:
- name: g
  rules:
  - {alert: A, expr: vector(1), annotations: {good: "{{ $value }}", bad: "{{ .Nope }}"}}
)";

} // namespace halab::test::own_metrics

class OwnMetricsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Bench> m_bench;

private Q_SLOTS:
    void initTestCase()
    {
        m_bench = std::make_unique<Bench>();
        Page& page = m_bench->page("page", 80, {});
        const Status started = m_bench->prometheus(
            "p", {{"prometheus.yml", own_metrics::selfScrapeConfig}, {"rules.yml", own_metrics::templatedAlertRules}});
        QVERIFY2(started.has_value(), started ? "" : started.error().message.c_str());
        const auto now = unixMilliseconds(m_bench->world->host("p")->clock().now());
        page.body = "a 1 " + std::to_string(now) + "\na 1 " + std::to_string(now - 1000) + "\n"; // out of order
        m_bench->pass(30s);
    }
    void cleanupTestCase() { m_bench.reset(); }

    void exposesCommonlyUsedSeries_data()
    {
        QTest::addColumn<QString>("series");
        for (const char* series : {"process_cpu_seconds_total", "process_max_fds", "process_open_fds",
                 "process_resident_memory_bytes", "process_virtual_memory_bytes", "prometheus_api_remote_read_queries",
                 "prometheus_notifications_dropped_total", "prometheus_remote_storage_highest_timestamp_in_seconds",
                 "prometheus_remote_storage_samples_in_total", "prometheus_sd_failed_configs",
                 "prometheus_sd_file_scan_duration_seconds_count", "prometheus_target_metadata_cache_entries",
                 "prometheus_target_scrape_pool_reloads_failed_total", "prometheus_target_sync_failed_total",
                 "prometheus_target_sync_length_seconds_sum", "prometheus_template_text_expansion_failures_total",
                 "prometheus_tsdb_blocks_loaded", "prometheus_tsdb_compaction_chunk_range_seconds_bucket",
                 "prometheus_tsdb_compactions_failed_total", "prometheus_tsdb_head_gc_duration_seconds_count",
                 "prometheus_tsdb_head_series_created_total", "prometheus_tsdb_lowest_timestamp_seconds",
                 "prometheus_tsdb_reloads_failures_total", "prometheus_tsdb_storage_blocks_bytes",
                 "prometheus_tsdb_symbol_table_size_bytes", "prometheus_tsdb_tombstone_cleanup_seconds_sum",
                 "prometheus_tsdb_too_old_samples_total", "prometheus_tsdb_wal_fsync_duration_seconds_count",
                 "prometheus_tsdb_wal_truncate_duration_seconds_sum", "prometheus_web_federation_errors_total",
                 "promhttp_metric_handler_requests_total"})
            QTest::newRow(series) << series;
    }
    void exposesCommonlyUsedSeries()
    {
        QFETCH(QString, series);
        QVERIFY(!m_bench->query("p", series.toStdString() + "{job='itself'}").isEmpty());
    }

    /// A metric family must be exposed from the release `since` on, and not before. 253 means 2.53, 305 means 3.5, and
    /// 0 means every release.
    void exposesFamiliesByRelease_data()
    {
        QTest::addColumn<QString>("family");
        QTest::addColumn<int>("since");
        const auto row = [](const char* family, int since) { QTest::newRow(family) << family << since; };
        row("prometheus_target_scrape_pool_target_limit", 253);
        row("prometheus_tsdb_retention_limit_seconds", 253);
        row("prometheus_tsdb_wal_storage_size_bytes", 253);
        row("prometheus_sd_kubernetes_events_total", 253);
        row("prometheus_sd_updates_delayed_total", 253);
        row("prometheus_api_notification_active_subscribers", 305);
        row("prometheus_remote_read_handler_queries", 305);
        row("prometheus_rule_group_last_rule_duration_sum_seconds", 305);
        row("prometheus_tsdb_wal_record_bytes_saved_total", 305);
        row("prometheus_tsdb_out_of_order_wbl_segment_current", 0); // requires an out-of-order time window
        row("prometheus_wal_watcher_records_read_total", 0);
    }
    void exposesFamiliesByRelease()
    {
        QFETCH(QString, family);
        QFETCH(int, since);
        const std::string config = std::string(own_metrics::selfScrapeConfig) +
            "storage: {tsdb: {out_of_order_time_window: 10m}}\nremote_write: [{url: 'http://page/'}]\n";
        Bench bench;
        bench.page("page", 80, {});
        for (const auto& [release, number] : {std::pair("2.42", 242), std::pair("2.53", 253), std::pair("3.5", 305)}) {
            const Status started = bench.prometheus(
                release, {{"prometheus.yml", config}, {"rules.yml", own_metrics::templatedAlertRules}}, like(release));
            QVERIFY2(started.has_value(), started ? "" : started.error().message.c_str());
            bench.pass(10s);
            const bool isExposed = bench.ask(release, "/metrics").body.contains("\n" + family.toStdString());
            QCOMPARE(isExposed, number >= since);
        }
    }

    /// When a reload removes a job, rule group or remote-write queue, its series must disappear from /metrics. Newer
    /// Prometheus releases keep some of these series. For such a series, `staysSince` is the first release that keeps
    /// it.
    void removesObsoleteSeriesAfterReload_data()
    {
        QTest::addColumn<QString>("series");
        QTest::addColumn<int>("retainedSinceRelease");
        const auto row = [](const char* series, int staysSince = 10'000) {
            QTest::newRow(series) << series << staysSince;
        };
        for (const char* family : {"prometheus_target_scrape_pool_sync_total", "prometheus_target_scrape_pool_targets",
                 "prometheus_target_sync_failed_total", "prometheus_target_sync_length_seconds_count",
                 "prometheus_target_metadata_cache_entries"})
            row((std::string(family) + "{scrape_job=\"listed\"}").c_str());
        row("prometheus_sd_discovered_targets{config=\"listed\",name=\"scrape\"}", 253);
        row("prometheus_rule_group_rules{rule_group=\"rules.yml;g\"}");
        row("prometheus_remote_storage_shards{remote_name=\"far\",url=\"http://page/\"}");
    }
    void removesObsoleteSeriesAfterReload()
    {
        QFETCH(QString, series);
        QFETCH(int, retainedSinceRelease);
        const std::string extraConfig = "- {job_name: listed, file_sd_configs: [{files: [list.json]}]}\n"
                                        "remote_write: [{url: 'http://page/', name: far}]\n";
        Bench bench;
        bench.page("page", 80, {});
        for (const auto& [release, number] : {std::pair("2.42", 242), std::pair("2.53", 253), std::pair("3.5", 305)}) {
            const Status started = bench.prometheus(release,
                {{"prometheus.yml", own_metrics::selfScrapeConfig + extraConfig},
                    {"rules.yml", own_metrics::templatedAlertRules}, {"list.json", "[{\"targets\": [\"page:80\"]}]"}},
                like(release));
            QVERIFY2(started.has_value(), started ? "" : started.error().message.c_str());
            const auto isExposed = [&, node = release] {
                return bench.ask(node, "/metrics").body.contains("\n" + series.toStdString() + " ");
            };
            bench.pass(12s);
            QVERIFY(isExposed());
            Disk& disk = bench.world->host(release)->disk();
            QVERIFY(disk.replace("prometheus.yml", own_metrics::selfScrapeConfig));
            QVERIFY(disk.replace("rules.yml", "groups: []\n"));
            QVERIFY(bench.nodes[release]->reload());
            bench.pass(2min); // a remote-write queue first flushes its pending samples
            QCOMPARE(isExposed(), number >= retainedSinceRelease);
        }
    }

    void valuesReflectServerState_data()
    {
        QTest::addColumn<QString>("expression"); // passes if the result is not empty
        for (const char* expression : {"prometheus_tsdb_head_series_created_total == prometheus_tsdb_head_series > 100",
                 "prometheus_tsdb_head_chunks_created_total >= prometheus_tsdb_head_chunks > 100",
                 "prometheus_tsdb_out_of_order_samples_total{type='float'} > 3",
                 "time() - prometheus_remote_storage_highest_timestamp_in_seconds < 5",
                 "prometheus_tsdb_head_max_time / 1000 == prometheus_tsdb_head_max_time_seconds",
                 "prometheus_target_metadata_cache_entries{scrape_job='itself'} > 100",
                 "prometheus_target_metadata_cache_bytes{scrape_job='page'} == 0",
                 "prometheus_target_sync_length_seconds_count{scrape_job='page'} == 1",
                 "prometheus_sd_updates_total{name='scrape'} == 1",
                 "prometheus_sd_received_updates_total{name='scrape'} == 4",
                 "prometheus_template_text_expansions_total == 2 * prometheus_template_text_expansion_failures_total > "
                 "4",
                 "prometheus_tsdb_wal_fsync_duration_seconds_count > 5",
                 "promhttp_metric_handler_requests_total{code='200'} > 5"})
            QTest::newRow(expression) << expression;
    }
    void valuesReflectServerState()
    {
        QFETCH(QString, expression);
        QVERIFY(!m_bench->query("p", expression.toStdString()).isEmpty());
    }
};

HALAB_TEST(OwnMetricsTest, "own_metrics")
#include "own_metrics_test.moc"
