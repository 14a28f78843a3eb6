#pragma once

// Configuration fixtures for setup_test.cpp, and helpers that wrap them as documents and files. They are in a header
// because moc misparses raw strings.

#include "deploy/sources/source.h"

namespace halab::test::deployed {

using namespace halab::deploy;

inline SourceDocument parseYamlDocument(const std::string& text, const std::string& file)
{
    SourceDocument out{.text = text, .location = {.file = file, .line = 1, .column = 1}, .root = nullptr};
    if (auto root = yaml::load(text, file, yaml::Dialect::GoV2))
        out.root = std::make_shared<const yaml::Node>(std::move(*root));
    return out;
}

inline ServerFile makeYamlFile(const std::string& path, const std::string& text)
{
    return {.path = path, .document = parseYamlDocument(text, path.substr(path.rfind('/') + 1)), .mountLocation = {}};
}

/// A prometheus.yml that includes keys which our own Prometheus implementation rejects.
inline constexpr auto prometheusConfig = R"yaml(global:
  scrape_interval: 15s
  scrape_protocols: [OpenMetricsText1.0.0]
  external_labels: {replica: "${HOSTNAME}", cluster: eu}
otlp: {promote_resource_attributes: [a]}
alerting:
  alert_relabel_configs:
  - {regex: replica, action: labeldrop}
  alertmanagers:
  - path_prefix: /am
    static_configs:
    - targets: [am-1:9093, "${OTHER}:9093"]
  - dns_sd_configs: [{names: [tasks.am], type: A, port: 9093}]
    alert_relabel_configs: [{regex: "[", action: labeldrop}]
rule_files: [rules/*.yml, ./more.yml, gone.yml]
scrape_config_files: [jobs/*.yml]
remote_write: [{url: http://mimir/api/v1/push}]
scrape_configs:
- job_name: nodes
  scrape_interval: 1m
  kubernetes_sd_configs: [{role: node}]
  relabel_configs:
  - {source_labels: [__address__], modulus: 2, target_label: __tmp, action: hashmod}
)yaml";

inline constexpr auto alertmanagerConfig = R"yaml(route:
  receiver: all
  group_by: [job]
  repeat_interval: 1d
  routes:
  - match: {severity: page}
    receiver: pager
    continue: true
  - matchers: [team =~ "a|b", severity != "none"]
    group_interval: 1m
    receiver: teams
receivers:
- name: all
- name: pager
  webhook_configs: [{url: http://pager/, timeout: 5s}]
- name: teams
  msteamsv2_configs: [{webhook_url_file: /secret}]
)yaml";

} // namespace halab::test::deployed
