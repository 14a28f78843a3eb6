#pragma once

// Realistic monitoring setups for situations_test.cpp. Each setup has scrape settings, metrics, rules and the queries
// to compare. All setups run in one Prometheus, each as its own job.

#include <string>
#include <vector>

namespace halab::test {

struct MonitoringSituation {
    std::string name; ///< The situation's name. It is also the name of the situation's scrape job and rule group.
    std::string metricsText; ///< What the target exposes, in the Prometheus text format.
    std::string jobYaml; ///< Extra lines of the scrape job, indented by two spaces.
    std::string rulesYaml; ///< The rules of this situation's group, indented by two spaces.
    std::vector<std::string> queries;
};

inline std::vector<MonitoringSituation> monitoringSituations()
{
    return {
        {"disk-almost-full",
            R"(# TYPE node_filesystem_avail_bytes gauge
node_filesystem_avail_bytes{device="/dev/sda1",fstype="ext4",mountpoint="/"} 4.2e+09
node_filesystem_avail_bytes{device="tmpfs",fstype="tmpfs",mountpoint="/run"} 100
# TYPE node_filesystem_size_bytes gauge
node_filesystem_size_bytes{device="/dev/sda1",fstype="ext4",mountpoint="/"} 6.4e+10
node_filesystem_size_bytes{device="tmpfs",fstype="tmpfs",mountpoint="/run"} 1000
)",
            "",
            R"(  - alert: DiskAlmostFull
    expr: node_filesystem_avail_bytes{fstype!~"tmpfs|overlay"} / node_filesystem_size_bytes * 100 < 10
    labels: {severity: warning}
    annotations:
      summary: 'Disk {{ $labels.mountpoint }} of {{ $labels.instance }} has {{ printf "%.1f" $value }}% left'
      free: '{{ with query "node_filesystem_avail_bytes{mountpoint=\"/\"}" }}{{ . | first | value | humanize1024 }}B{{ end }}'
)",
            {"100 - node_filesystem_avail_bytes / node_filesystem_size_bytes * 100",
                "ALERTS{alertname=\"DiskAlmostFull\"}"}},
        {"no-go-metrics", "go_goroutines 12\ngo_info{version=\"go1.19\"} 1\napp_requests 5\n",
            "  metric_relabel_configs: [{source_labels: [__name__], regex: 'go_.*', action: drop}]\n", "",
            {"{job=\"no-go-metrics\",__name__!~\"scrape_.*\"}"}},
        {"only-some-metrics", "a_total 1\nb_total 2\nc_total 3\n",
            "  metric_relabel_configs: [{source_labels: [__name__], regex: a_total|c_total, action: keep}]\n", "",
            {"{job=\"only-some-metrics\",__name__!=\"scrape_duration_seconds\"}",
                "scrape_samples_post_metric_relabeling{job=\"only-some-metrics\"}"}},
        {"short-instance", "x 1\n",
            "  relabel_configs:\n"
            "  - {source_labels: [__address__], regex: '([^:]+):.*', target_label: instance, replacement: '$1'}\n",
            "", {"x"}},
        {"pod-labels", "pod_up 1\n",
            "  relabel_configs:\n"
            "  - {target_label: __meta_kubernetes_pod_label_app, replacement: shop}\n"
            "  - {target_label: __meta_kubernetes_pod_label_tier, replacement: back}\n"
            "  - {action: labelmap, regex: __meta_kubernetes_pod_label_(.+)}\n",
            "", {"pod_up"}},
        {"pushed", "push_time_seconds{job=\"backup\",instance=\"db-1\"} 1.7e+09\nbackup_ok{job=\"backup\"} 1\n",
            "  honor_labels: true\n", "", {"push_time_seconds", "backup_ok", "up{job=\"pushed\"}"}},
        {"not-honoured", "pushed_size{job=\"backup\",instance=\"db-1\"} 7\n", "", "", {"pushed_size"}},
        {"secret-label", "login_total{user=\"anna\",code=\"200\"} 3\nlogin_total{user=\"anna\",code=\"401\"} 1\n",
            "  metric_relabel_configs: [{regex: user, action: labeldrop}]\n", "", {"login_total"}},
        {"half-of-the-targets", "shard 1\n",
            "  relabel_configs:\n"
            "  - {source_labels: [__address__], modulus: 1, target_label: __tmp_hash, action: hashmod}\n"
            "  - {source_labels: [__tmp_hash], regex: '0', action: keep}\n",
            "", {"shard"}},
        {"latency",
            R"(# TYPE http_seconds histogram
http_seconds_bucket{path="/",le="0.1"} 80
http_seconds_bucket{path="/",le="0.5"} 95
http_seconds_bucket{path="/",le="1"} 99
http_seconds_bucket{path="/",le="+Inf"} 100
http_seconds_sum{path="/"} 17.5
http_seconds_count{path="/"} 100
)",
            "",
            "  - {record: 'path:http_seconds:p95', expr: 'histogram_quantile(0.95, sum by (path, le) "
            "(http_seconds_bucket))'}\n",
            {"path:http_seconds:p95", "histogram_quantile(0.5, http_seconds_bucket)",
                "http_seconds_sum / http_seconds_count", "http_seconds_bucket{le=~\"1|1.0\"}"}},
        {"summary",
            "# TYPE rpc_seconds summary\nrpc_seconds{quantile=\"0.5\"} 0.05\nrpc_seconds{quantile=\"1\"} 1.5\n"
            "rpc_seconds_sum 12\nrpc_seconds_count 200\n",
            "", "", {"rpc_seconds"}},
        {"gone", "", "  metrics_path: /999\n",
            "  - {alert: TargetDown, expr: 'up == 0', annotations: {summary: '{{ $labels.job }} is down'}}\n"
            "  - {alert: NobodyThere, expr: 'absent(up{job=\"typo\"})', labels: {team: ops}}\n",
            {"up{job=\"gone\"}", "ALERTS{alertname=~\"TargetDown|NobodyThere\"}"}},
        {"version-join",
            "app_build_info{version=\"1.2\",pod=\"a\"} 1\napp_build_info{version=\"1.3\",pod=\"b\"} 1\n"
            "app_errors{pod=\"a\"} 4\napp_errors{pod=\"b\"} 6\n",
            "", "",
            {"app_errors * on (pod, instance) group_left (version) app_build_info",
                "count by (version) (app_build_info)", "count_values(\"errors\", app_errors)"}},
        {"maintenance", "host_load{host=\"a\"} 9\nhost_load{host=\"b\"} 8\nhost_in_maintenance{host=\"b\"} 1\n", "",
            "  - alert: LoadTooHigh\n"
            "    expr: host_load > 5 unless on (host) host_in_maintenance == 1\n"
            "    annotations: {summary: 'Load of {{ $labels.host }} is {{ $value }}', runbook: 'https://wiki/{{ "
            "$labels.host | toUpper }}'}\n",
            {"ALERTS{alertname=\"LoadTooHigh\"}"}},
        {"nothing-is-zero", "jobs_failed{queue=\"mail\"} 2\n", "", "",
            {"sum(jobs_failed{queue=\"print\"}) or vector(0)", "sum(jobs_failed) or vector(0)"}},
        {"host-of-url", "probe_success{target=\"https://shop.example/cart\"} 1\n", "", "",
            {"label_replace(probe_success, \"host\", \"$1\", \"target\", \"https?://([^/]+).*\")"}},
        {"worst-of-each",
            "queue_size{team=\"a\",q=\"1\"} 5\nqueue_size{team=\"a\",q=\"2\"} 9\nqueue_size{team=\"b\",q=\"3\"} 7\n",
            "", "", {"topk by (team) (1, queue_size)", "max by (team) (queue_size)", "quantile(0.5, queue_size)"}},
        {"umlauts", "room_degrees{room=\"Küche\",note=\"say \\\"hi\\\"\\nthere\"} 21.5\n", "",
            "  - alert: TooWarm\n    expr: room_degrees > 20\n    annotations: {text: 'In {{ $labels.room }}: {{ "
            "$value }} °C, "
            "{{ $labels.note }}'}\n",
            {"room_degrees{room=~\"K.che\"}", "ALERTS{alertname=\"TooWarm\"}"}},
        {"windows-lines",
            "# HELP w_free C:\\\\temp\\n free\nw_free{volume=\"C:\"} 1e+10\nw_free{volume=\"HarddiskVolume1\"} 5\n",
            "  metric_relabel_configs: [{source_labels: [volume], regex: 'Harddisk.*', action: drop}]\n", "",
            {"w_free"}},
        {"levels", "temperature 75\n", "",
            "  - {alert: Hot, expr: 'temperature > 70', labels: {severity: '{{ if gt $value 80.0 }}critical{{ else "
            "}}warning{{ end }}'}}\n"
            "  - {alert: Hotter, expr: 'temperature > bool 70 == 1', labels: {severity: info}, annotations: {d: '{{ "
            "humanizeDuration 3725 }} {{ humanize 1234567 }} {{ humanizePercentage 0.123 }}'}}\n",
            {"ALERTS{alertname=~\"Hot.*\"}"}},
        {"renamed", "old_name_total{kind=\"x\"} 3\n",
            "  metric_relabel_configs: [{source_labels: [__name__], regex: old_name_(.*), target_label: __name__, "
            "replacement: 'new_name_$1'}]\n",
            "", {"{__name__=~\"(old|new)_name_total\"}"}},
        {"cluster-label", "c 1\n", "  static_configs: []\n", "", {"count(up{job=\"cluster-label\"}) or vector(0)"}},
    };
}

} // namespace halab::test
