#pragma once

// Small, realistic deployments, and the texts that their exports must or must not contain.

#include "export/export_support.h"

#include <string>
#include <vector>

namespace halab::test {

/// A deployment's files and the expectations for its exports.
struct ExportCase {
    /// A text that must be present in, or absent from, the export for `target`.
    struct ExpectedText {
        const char *target, *text;
        bool isPresent = true;
    };

    const char* name;
    FileTextsByPath texts;
    std::vector<ExpectedText> expected;
};

/// The flags and config files of a Compose deployment with two Prometheus servers and two Alertmanagers.
struct ComposePairSpec {
    std::string prometheusFlags = {}, alertmanagerFlags = {}; ///< extra flags, each in the form ", '--flag=value'"
    std::string prometheusConfig =
        "scrape_configs:\n- {job_name: shop, static_configs: [{targets: ['shop.example:8080']}]}\n";
    std::string alertmanagerConfig = "route: {receiver: team}\nreceivers:\n- name: team\n"
                                     "  webhook_configs: [{url: 'https://pager.example/'}]\n";
    /// The content of rules.yml; empty for no rule file.
    std::string rules = {};
};

inline FileTextsByPath composePairFiles(const ComposePairSpec& spec)
{
    std::string compose = "services:\n";
    for (const char* number : {"1", "2"})
        compose += std::string("  prometheus-") + number + ":\n    image: prom/prometheus:v2.53.5\n" +
            "    command: ['--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/prometheus'" +
            spec.prometheusFlags + "]\n    environment: {REPLICA: '" + number + "'}\n" +
            "    volumes: ['./conf:/etc/prometheus', 'p" + number + ":/prometheus']\n  alertmanager-" + number +
            ":\n    image: prom/alertmanager:v0.28.1\n    command: "
            "['--config.file=/etc/alertmanager/alertmanager.yml'" +
            ", '--cluster.peer=alertmanager-1:9094', '--cluster.peer=alertmanager-2:9094'" + spec.alertmanagerFlags +
            "]\n    volumes: ['./conf:/etc/alertmanager', 'a" + number + ":/alertmanager']\n";
    FileTextsByPath out{{"compose.yaml", compose + "volumes: {p1: {}, p2: {}, a1: {}, a2: {}}\n"},
        {"conf/prometheus.yml", spec.prometheusConfig}, {"conf/alertmanager.yml", spec.alertmanagerConfig}};
    if (!spec.rules.empty())
        out["conf/rules.yml"] = spec.rules;
    return out;
}

/// Returns a deployment whose Prometheus loads its rules from a separately mounted folder.
inline FileTextsByPath externalRuleFolderFiles()
{
    FileTextsByPath out = composePairFiles({.prometheusConfig = "rule_files: [/srv/rules/*.yml]\n"});
    auto& compose = out["compose.yaml"];
    const std::string volume = "'./conf:/etc/prometheus'";
    for (auto at = compose.find(volume); at != std::string::npos; at = compose.find(volume, at + volume.size()))
        compose.insert(at + volume.size(), ", './rules:/srv/rules'");
    for (const char* name : {"doors", "windows"})
        out[std::string("rules/") + name + ".yml"] =
            std::string("groups: [{name: ") + name + ", rules: [{alert: Open, expr: open == 1}]}]\n";
    return out;
}

/// Returns a deployment of two sites with one Prometheus pair each. Both sites have the same jobs and rules, but
/// different targets.
inline FileTextsByPath twoSiteFiles()
{
    FileTextsByPath out;
    for (const std::string site : {"oslo", "lima"})
        for (const std::string number : {"1", "2"}) {
            const std::string folder = site + "-" + number + "/etc/";
            out[folder + "default/prometheus"] = "ARGS=\"\"\n";
            out[folder + "prometheus/prometheus.yml"] = "global:\n  external_labels: {place: " + site +
                ", copy: " + site + number + "}\nrule_files: [rules.yml]\nalerting:\n  alertmanagers:\n" +
                "  - static_configs: [{targets: ['alerts.example:9093']}]\nscrape_configs:\n- job_name: doors\n" +
                "  file_sd_configs: [{files: [doors.yml]}]\n";
            out[folder + "prometheus/doors.yml"] = "- targets: ['door." + site + ".example:9100']\n";
            out[folder + "prometheus/rules.yml"] = "groups: [{name: a, rules: [{alert: Open, expr: door == 1}]}]\n";
        }
    return out;
}

inline std::vector<ExportCase> exportCases()
{
    const std::string discoveries = R"(scrape_configs:
- job_name: a
  uyuni_sd_configs: [{server: 'https://u.example/', username: u, password: hidden}]
- job_name: b
  marathon_sd_configs: [{servers: ['https://m.example/'], auth_token: hidden}]
  basic_auth: {username: u, password: hidden}
)";
    const std::string slack = R"(route: {receiver: team}
receivers:
- name: team
  slack_configs:
  - api_url: https://slack.com/api/chat.postMessage
    channel: '#a'
    update_message: true
    http_config: {authorization: {credentials: hidden}}
)";
    const std::string newerConfig = R"(global:
  scrape_interval: 15s
  keep_dropped_targets: 10
runtime:
  gogc: 75
storage: {tsdb: {out_of_order_time_window: 10m}}
scrape_configs:
- consul_sd_configs:
  - server: consul.example:8500
    services: [a, b]
  job_name: shop
  scrape_protocols: [PrometheusText0.0.4]
- {job_name: bank, no_proxy: x.example, proxy_url: 'http://proxy.example/', static_configs: [{targets: ['bank.example:80']}]}
rule_files: [rules.yml]
)";
    const std::string newerReceivers = R"(route: {receiver: team}
receivers:
- name: team
  msteams_configs:
  - webhook_url: https://teams.example/hidden
  jira_configs: [{api_url: 'https://jira.example/', project: X, issue_type: Bug}]
  webhook_configs: [{url: 'https://pager.example/', timeout: 3s}]
  pushover_configs: [{user_key_file: /run/u, token_file: /run/t}]
)";
    const std::string newerRules = R"(groups:
- name: a
  rules:
  - alert: Slow
    expr: rate(requests_total[5m]) > 1
  - alert: Odd
    expr: histogram_avg(requests) > 1
  - {alert: Down, expr: up == 0, for: 1h}
)";
    const std::string pathPrefixConfig = R"(alerting:
  alertmanagers:
  - path_prefix: /alerts
    static_configs: [{targets: ['alertmanager-1:9093', 'alertmanager-2:9093']}]
scrape_configs:
- job_name: prometheus
  metrics_path: /metrics-of/metrics
  static_configs: [{targets: ['prometheus-1:9090']}]
)";
    const std::string pods = "scrape_configs:\n- job_name: pods\n  kubernetes_sd_configs: [{role: pod}]\n";
    return {
        {"flags",
            composePairFiles(
                {.prometheusFlags =
                        ", '--storage.tsdb.min-block-duration=2h', '--storage.tsdb.max-block-duration=2h'"
                        ", '--storage.tsdb.wal-compression', '--storage.tsdb.retention=40d', "
                        "'--web.enable-otlp-receiver'"
                        ", '--storage.tsdb.allow-overlapping-blocks', "
                        "'--enable-feature=native-histograms,otlp-deltatocumulative'"
                        ", '--enable-feature=remote-write-receiver', '--storage.tsdb.wal-compression-type=zstd'",
                    .alertmanagerFlags =
                        ", '--dispatch.start-delay=30s', '--cluster.label=ours', '--alerts.gc-interval=10m'"}),
            {{"debian", "--storage.tsdb.max-block-duration=2h"}, {"debian", "--storage.tsdb.retention.time=40d"},
                {"debian", "--enable-feature=native-histograms "}, {"debian", "--web.enable-remote-write-receiver"},
                {"debian", "zstd`: Debian 12 does not know this flag"}, {"compose", "- --web.enable-otlp-receiver"},
                {"compose", "native-histograms,otlp-deltatocumulative"}, {"compose", "--dispatch.start-delay=30s"},
                {"compose", "--cluster.label=ours"}, {"kubernetes", "--cluster.label=ours", false},
                {"compose", "- --storage.tsdb.allow-overlapping-blocks", false},
                {"operator", "name: storage.tsdb.min-block-duration"}}},
        {"size alone", composePairFiles({.prometheusFlags = ", '--storage.tsdb.retention.size=90GB'"}),
            {{"compose", "--storage.tsdb.retention.time=0"}, {"debian", "--storage.tsdb.retention.time=0"}}},
        {"discoveries", composePairFiles({.prometheusConfig = discoveries}),
            {{"compose", "password: REPLACE-ME"}, {"compose", "auth_token_file: "}, {"compose", "password_file: "},
                {"debian", "auth_token_file: "}, {"compose", "hidden", false}, {"debian", "hidden", false}}},
        {"slack's own address", composePairFiles({.alertmanagerConfig = slack}),
            {{"compose", "api_url: https://slack.com/api/chat.postMessage"}, {"compose", "credentials_file: "},
                {"debian", "\n    update_message", false}}},
        {"later than Debian",
            composePairFiles(
                {.prometheusConfig = newerConfig, .alertmanagerConfig = newerReceivers, .rules = newerRules}),
            {{"debian", "- # consul_sd_configs:"}, {"debian", "# runtime:"}, {"debian", "{job_name: bank, proxy_url:"},
                {"debian", "`Odd` in rules.yml: Debian 12"}, {"debian", "`jira_configs` in alertmanager.yml"},
                {"debian", "No notifications go there"}, {"debian", "- alert: Slow"}, {"compose", "\n  jira_configs"},
                {"compose", "token_file: /run/secrets/t"}, {"debian", "alert: PrometheusDown"}}},
        {"below a path",
            composePairFiles({.prometheusFlags = ", '--web.external-url=http://prometheus-1:9090/metrics-of/'",
                .alertmanagerFlags = ", '--web.external-url=http://alertmanager-1:9093/', '--web.route-prefix=/alerts'",
                .prometheusConfig = pathPrefixConfig}),
            {{"kubernetes", "path: /metrics-of/-/ready"}, {"kubernetes", "path: /alerts/-/ready"},
                {"kubernetes", "--web.external-url=http://$(REPLICA).prometheus:9090/metrics-of"},
                {"kubernetes", "'prometheus-1.prometheus:9090', "}, {"kubernetes", "metrics_path: /alerts/metrics"},
                {"operator", "routePrefix: /metrics-of"}, {"operator", "pathPrefix: /alerts"},
                {"helm", "routePrefix: /alerts"}, {"debian", "--web.external-url=http://192.0.2.11:9090/metrics-of"},
                {"debian", "alertmanager.url: http://192.0.2.11:9093/alerts\n"},
                {"compose", "http://127.0.0.1:9093/alerts alert add"}}},
        {"pods", composePairFiles({.prometheusConfig = pods}),
            {{"kubernetes", "serviceAccountName: prometheus\n"}, {"kubernetes", "kind: ClusterRoleBinding"},
                {"kubernetes", "  resources: [pods]\n"}, {"operator", "kind: ClusterRole\n"},
                {"compose", "outside a cluster, it finds no targets"},
                {"debian", "export with `--debian-release=13`"}}},
        {"rules elsewhere", externalRuleFolderFiles(),
            {{"compose", "\nrule_files: [doors.yml, windows.yml, ha.yml]"},
                {"debian", "\nrule_files: [doors.yml, windows.yml, ha.yml]"}}},
        {"two sites", twoSiteFiles(),
            {{"debian", "regex: copy\n"}, {"debian", "place: oslo"}, {"debian", "place: lima"},
                {"debian", "alert: PrometheusDown"}, {"kubernetes", "replicas: 2"}, {"kubernetes", "place: lima"},
                {"kubernetes", "on oslo-1`: its external labels say"}}},
        {"values of the user",
            composePairFiles({.prometheusConfig =
                                  "global: {scrape_interval: 1m}\nalerting: {alertmanagers: [{api_version: v1, "
                                  "static_configs: [{targets: ['alertmanager-1:9093']}]}]}\nrule_files: [rules.yml]\n",
                .alertmanagerConfig = "route: {receiver: team, group_interval: 10s, repeat_interval: 30d}\nreceivers:\n"
                                      "- name: team\n  email_configs: [{to: a.example, from: b, smarthost: 'c:25'}]\n",
                .rules = "groups: [{name: a, rules: [{alert: Far, expr: 'holt_winters(x[5m], 0.5, 0.5) > 1', for: "
                         "1m}]}]\n"}),
            {{"compose", "## What was changed"}, {"compose", "api_version: v2"}, {"compose", "for: 1m}"},
                {"compose", "double_exponential_smoothing("}, {"debian", "holt_winters("},
                {"operator", "securityContext:"}, {"operator", "fsGroup: 65534"}}},
    };
}

} // namespace halab::test
