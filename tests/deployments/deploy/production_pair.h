#pragma once

// A Compose deployment with the settings that an export must not lose, and helpers to export it.

#include "base/text.h"
#include "export/export_cases.h"

#include <string>
#include <vector>

namespace halab::test {

inline FileTextsByPath productionPairFiles()
{
    auto files = composePairFiles(
        {.prometheusFlags = ", '--storage.tsdb.retention.size=80GB', '--no-storage.tsdb.wal-compression', "
                            "'--query.max-samples=900', '--rules.alert.resend-delay=20s', '--web.enable-admin-api', "
                            "'--enable-feature=exemplar-storage'",
            .alertmanagerFlags = ", '--web.config.file=/etc/alertmanager/web.yml', '--cluster.peer-timeout=9s', "
                                 "'--cluster.tls-config=/etc/alertmanager/mesh.yml', '--log.level=warn'",
            .prometheusConfig = R"(global:
  sample_limit: 5000
  external_labels: {quay: 7}
rule_files: [./tides/*.yml]
scrape_config_files: [more.yml]
alerting:
  alert_relabel_configs:
  - {source_labels: [berth], regex: 12, action: drop}
  alertmanagers:
  - scheme: https
    tls_config: {ca_file: harbour.pem, server_name: horn}
    timeout: 7s
    static_configs: [{targets: ['alertmanager-1:9093', 'alertmanager-2:9093']}]
  - static_configs: [{targets: ['central.example:9093']}]
scrape_configs:
- job_name: cranes
  relabel_configs: &tag [{target_label: note, replacement: '{{ crane }}'}]
  file_sd_configs: [{files: [lists/*.json]}]
- job_name: ferries
  relabel_configs: *tag
  static_configs: [{targets: ['ferry.example:80']}]
remote_write:
- url: https://store.example/push
  basic_auth: {username: harbour, password: Sw0rdfishAtDawn7}
  queue_config: {max_shards: 4, retry_on_http_429: true}
  write_relabel_configs: [{source_labels: [__name__], regex: go_.*, action: drop}]
)",
            .alertmanagerConfig = R"(---
templates: [/etc/alertmanager/*.tmpl]
route:
  receiver: crew
  routes:
  - {match: {urgent: yes}, receiver: crew, repeat_interval: 1h}
receivers:
- name: crew
  webhook_configs: [{url: 'https://bell.example/'}]
)"});
    replaceAll(files["compose.yaml"], "    environment: {",
        "    mem_limit: 6g\n    cpus: 1.5\n    environment: {GOGC: 60, BERTH: north, ");
    files["conf/tides/high.yml"] =
        "groups:\n- name: tide\n  rules:\n  - {alert: High, expr: tide > 4, labels: {rank: 1}}\n";
    files["conf/tides/low.yml"] = "groups:\n- name: tide\n  rules:\n  - {alert: Low, expr: tide < 1, for: 0}\n";
    files["conf/more.yml"] = "scrape_configs:\n- {job_name: buoys, static_configs: [{targets: ['buoy.example:80']}]}\n";
    files["conf/lists/north.json"] = R"([{"targets": ["crane.example:80"]}])";
    files["conf/bell.tmpl"] = "  {{ define \"bell\" }}ring\n{{ end }}\n";
    files["conf/web.yml"] = "tls_server_config: {cert_file: horn.pem, key_file: horn.key}\n";
    files["conf/mesh.yml"] =
        files["conf/web.yml"] + "tls_client_config: {cert_file: horn.pem, key_file: horn.key, ca_file: harbour.pem}\n";
    return files;
}

inline Result<exports::ExportResult> exportFiles(
    const FileTextsByPath& files, const std::string& target, const exports::ExportOptions& options = {})
{
    return exports::exportDeployment(
        deploy::readDeployment(files).deployment, *exports::findExportTarget(target), options);
}

/// Returns the paths of the secret files that the README asks for.
inline std::vector<std::string> requestedSecretFiles(const exports::ExportResult& exported)
{
    std::vector<std::string> out;
    for (const exports::MissingValue& value : exported.missingValues)
        if (value.kind == exports::MissingValue::Kind::SecretFile)
            out.push_back(value.name);
    return out;
}

} // namespace halab::test
