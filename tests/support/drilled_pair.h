#pragma once

// A Docker Compose deployment of an HA pair that is quick to drill. Its flaw is that neither Prometheus sends alerts to
// the second Alertmanager.

#include <map>
#include <string>

namespace halab::test {

/// Returns the deployment's file contents, keyed by path.
inline std::map<std::string, std::string> flawedPairFiles()
{
    return {{"alertmanager.yml",
                "route: {receiver: pager}\n"
                "receivers:\n"
                "- name: pager\n"
                "  webhook_configs: [{url: 'http://pager.example/ping/0000-1111-2222-s3cr3t-t0ken'}]\n"},
        {"conf/rules.yml",
            "groups:\n"
            "- name: disks\n"
            "  rules:\n"
            "  - alert: DiskFull\n"
            "    expr: disk_free_ratio{job=\"node\"} < 0\n"
            "    for: 1m\n"},
        {"conf/prometheus.yml",
            "global: {scrape_interval: 30s, evaluation_interval: 30s}\n"
            "rule_files: [rules.yml]\n"
            "alerting:\n"
            "  alertmanagers:\n"
            "  - static_configs:\n"
            "    - targets: ['alertmanager-1:9093']\n"
            "scrape_configs:\n"
            "- job_name: node\n"
            "  static_configs: [{targets: ['db-1:9100']}]\n"},
        {"compose.yaml",
            "services:\n"
            "  prometheus-1: &prometheus\n"
            "    image: prom/prometheus:v2.42.0\n"
            "    volumes: ['./conf:/etc/prometheus']\n"
            "  prometheus-2: *prometheus\n"
            "  alertmanager-1: &alertmanager\n"
            "    image: prom/alertmanager:v0.25.0\n"
            "    command:\n"
            "    - --config.file=/etc/alertmanager/alertmanager.yml\n"
            "    - --cluster.peer=alertmanager-1:9094\n"
            "    - --cluster.peer=alertmanager-2:9094\n"
            "    volumes: ['./alertmanager.yml:/etc/alertmanager/alertmanager.yml']\n"
            "  alertmanager-2: *alertmanager\n"}};
}

} // namespace halab::test
