#pragma once

// Two sound deployments for drill tests, one for Compose on two machines and one for prometheus-operator.

#include "base/text.h"
#include "verdict/deployment_drill.h"

#include <QtGlobal>

#include <string>

namespace halab::test::ferry {

inline constexpr char alertmanagerYml[] = R"yaml(global:
  resolve_timeout: 5m
route:
  receiver: log
  group_by: [alertname]
  group_wait: 5s
  routes:
  - {matchers: [alertname=Watchdog], receiver: pulse, group_interval: 1m, repeat_interval: 50s}
  - matchers: [severity=~critical|warning]
    receiver: mail
    continue: true
  - matchers: [severity=critical]
    receiver: pager
  - matchers: [crew=deck]
    receiver: deck
    active_time_intervals: [shift]
inhibit_rules:
- source_matchers: [severity=fatal]
  target_matchers: [severity=info]
time_intervals:
- {name: shift, time_intervals: [{weekdays: ['monday:friday'], times: [{start_time: '06:00', end_time: '18:00'}]}]}
- {name: week, time_intervals: [{weekdays: ['sunday:saturday']}]}
receivers:
- {name: log, webhook_configs: [{url: 'http://log.example/'}]}
- {name: pulse, webhook_configs: [{url: 'http://pulse.example/'}]}
- {name: deck, webhook_configs: [{url: 'http://deck.example/'}]}
- name: mail
  email_configs: [{to: a@b.example, from: c@b.example, smarthost: 'smtp.example:25', require_tls: false, html: x}]
- name: pager
  pagerduty_configs: [{routing_key: key-of-the-ferry, description: '{{ .Status }} {{ template "__subject" . }}'}]
)yaml";

inline constexpr char rulesYml[] = R"yaml(groups:
- name: ferry
  rules:
  - {alert: Watchdog, expr: vector(1), labels: {severity: none}}
  - {alert: HornGone, expr: 'up{job="horns"} == 0', labels: {severity: critical}}
  - {alert: RampOpen, expr: 'ramp_open{job="ramp"} == 1', for: 0m, labels: {severity: critical}}
  - {alert: RopeWorn, expr: 'rope_wear{job="rope"} > 3', for: 1m, labels: {severity: info, crew: deck}}
)yaml";

inline edit::FileTexts composeFiles()
{
    return {{"port.env", "HERE=10.7.0.1\nTHERE=10.7.0.2\n"}, {"starboard.env", "HERE=10.7.0.2\nTHERE=10.7.0.1\n"},
        {"conf/alertmanager.yml", alertmanagerYml}, {"conf/rules.yml", rulesYml},
        {"conf/web.yml", "basic_auth_users: {}\n"},
        {"conf/prometheus.yml", R"yaml(global: {scrape_interval: 30s, evaluation_interval: 30s}
rule_files: [rules.yml]
alerting:
  alert_relabel_configs: [{action: labeldrop, regex: replica}]
  alertmanagers:
  - scheme: http
    static_configs: [{targets: ['10.7.0.1:9093', '10.7.0.2:9093']}]
scrape_configs:
- {job_name: horns, scrape_interval: 1m, static_configs: [{targets: ['10.7.0.1:9093']}]}
- {job_name: ramp, static_configs: [{targets: ['ramp.example:9200']}]}
- {job_name: rope, scrape_interval: 20s, static_configs: [{targets: ['rope.example:9200']}]}
)yaml"},
        {"compose.yaml", R"yaml(services:
  eye:
    image: prom/prometheus:v3.5.0
    ports: ['${HERE}:9090:9090']
    volumes: ['./conf:/etc/prometheus', 'samples:/prometheus']
  horn:
    image: prom/alertmanager:v0.28.1
    command:
    - --config.file=/conf/alertmanager.yml
    - --web.config.file=/conf/web.yml
    - --storage.path=/state
    - --cluster.advertise-address=${HERE}:9094
    - --cluster.peer=${THERE}:9094
    ports: ['${HERE}:9093:9093', '${HERE}:9094:9094/tcp', '${HERE}:9094:9094/udp']
    volumes: ['./conf:/conf', 'state:/state']
volumes: {samples: {}, state: {}}
)yaml"}};
}

inline edit::FileTexts operatorFiles()
{
    const auto nested = [](const std::string& text) { return "\n    " + joined(splitAt(text, '\n'), "\n    ") + "\n"; };
    const auto object = [](const std::string& version, const std::string& kind, const std::string& name,
                            const std::string& body) {
        return "---\napiVersion: " + version + "\nkind: " + kind + "\nmetadata: {name: " + name +
            ", namespace: dock, labels: {line: ferry}}\n" + body + "\n";
    };
    const auto apart = [](const std::string& program) {
        return "\n  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: "
               "kubernetes.io/hostname, labelSelector: {matchLabels: {" +
            program + ": ferry}}}]}}";
    };
    const std::string group = "monitoring.coreos.com/v1";
    return {{"all.yaml",
        object(group, "Prometheus", "ferry",
            R"yaml(spec:
  replicas: 2 # eyes
  ruleSelector: {matchLabels: {line: ferry}}
  serviceMonitorSelector: {}
  podMonitorSelector: {}
  alerting: {alertmanagers: [{name: horns, port: api, namespace: dock}]})yaml" +
                apart("prometheus")) +
            object(group, "Alertmanager", "ferry", "spec:\n  replicas: 2 # horns" + apart("alertmanager")) +
            object(group, "PrometheusRule", "rules", "spec:" + nested(rulesYml)) +
            object(group, "ServiceMonitor", "watch",
                "spec: {selector: {matchLabels: {line: ferry}}, endpoints: [{port: api}]}") +
            object(
                "v1", "Secret", "alertmanager-ferry", "stringData:\n  alertmanager.yaml: |" + nested(alertmanagerYml)) +
            object("v1", "Service", "horns",
                "spec: {selector: {alertmanager: ferry}, ports: [{name: api, port: 80, targetPort: web}]}") +
            object("networking.k8s.io/v1", "NetworkPolicy", "fence", R"yaml(spec:
  podSelector: {matchLabels: {alertmanager: ferry}}
  ingress:
  - {from: [{podSelector: {matchLabels: {app.kubernetes.io/name: prometheus}}}], ports: [{port: 9093}]}
  - ports: [{port: 9094}, {port: 9094, protocol: UDP}])yaml")}};
}

/// Replaces the first `before` in `files` with `after`. Aborts if there is none.
inline edit::FileTexts changed(edit::FileTexts files, const std::string& before, const std::string& after)
{
    for (auto& [name, text] : files)
        if (const auto at = text.find(before); at != std::string::npos) {
            text.replace(at, before.size(), after);
            return files;
        }
    qFatal("no file has %s", before.c_str());
}

} // namespace halab::test::ferry
