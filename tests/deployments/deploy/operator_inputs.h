#pragma once

// Deployments that are hard to export for prometheus-operator. The tests with and without the real operator share them.

#include "deploy/production_pair.h"

#include <string>

namespace halab::test {

/// Returns a deployment with one integration of each kind that Alertmanager 0.34 has.
inline FileTextsByPath everyReceiverFiles()
{
    auto files = composePairFiles({.alertmanagerFlags = ", '--data.retention=130.5h', '--cluster.gossip-interval=0.2s'",
        .alertmanagerConfig = R"(route: {receiver: crew}
inhibit_rules:
- {name: storm, source_matchers: [alertname = Storm], target_matchers: [alertname = Spray]}
receivers:
- name: crew
  discord_configs: [{webhook_url: 'https://discord.example/api/webhooks/1/Kq7Zt2Lm9Xw4'}]
  email_configs: [{to: crew@harbour.example, from: horn@harbour.example, smarthost: 'mail.example:25', auth_username: horn, auth_password: Kq7Zt2Lm9Xw5}]
  incidentio_configs: [{url: 'https://incident.example/v2/alert_events', alert_source_token: Kq7Zt2Lm9Xw6}]
  jira_configs: [{api_url: 'https://jira.example/rest/api/2/', project: QUAY, issue_type: Bug}]
  mattermost_configs: [{webhook_url: 'https://chat.example/hooks/Kq7Zt2Lm9Xw7'}]
  msteams_configs: [{webhook_url: 'https://teams.example/webhookb2/Kq7Zt2Lm9Xw8'}]
  msteamsv2_configs: [{webhook_url: 'https://flow.example/invoke?sig=Kq7Zt2Lm9Xw9'}]
  opsgenie_configs: [{api_key: Kq7Zt2Lm9Xx1}]
  pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]
  pushover_configs: [{user_key: Kq7Zt2Lm9Xx3, token: Kq7Zt2Lm9Xx4}]
  rocketchat_configs: [{token: Kq7Zt2Lm9Xx5, token_id: Kq7Zt2Lm9Xx6, channel: quay}]
  slack_configs: [{api_url: 'https://hooks.slack.example/services/Kq7Zt2Lm9Xx7', channel: quay}]
  sns_configs: [{topic_arn: 'arn:aws:sns:eu-north-1:1:quay', sigv4: {region: eu-north-1}}]
  telegram_configs: [{bot_token: Kq7Zt2Lm9Xx8, chat_id: 7}]
  victorops_configs: [{api_key: Kq7Zt2Lm9Xx9, routing_key: crew}]
  webex_configs: [{room_id: quay, http_config: {authorization: {credentials: Kq7Zt2Lm9Xy1}}}]
  webhook_configs: [{url: 'https://bell.example/ring/Kq7Zt2Lm9Xy2'}]
  wechat_configs: [{api_secret: Kq7Zt2Lm9Xy3, corp_id: quay, agent_id: '7', to_party: crew}]
)"});
    replaceAll(files["compose.yaml"], "v0.28.1", "v0.34.0");
    return files;
}

/// Returns a deployment whose rule file has about 600 bytes for each of its 1,000 alerts.
inline FileTextsByPath thousandRulesFiles(int groupCount)
{
    std::string rules = "groups:\n";
    for (int i = 0; i < 1000; ++i) {
        const std::string number = std::to_string(i);
        if (i % (1000 / groupCount) == 0)
            rules += "- name: berths-" + number + "\n  rules:\n";
        rules += "  - alert: Berth" + number + "Blocked\n    expr: berth_blocked{berth=\"" + number +
            "\"} > 0\n    annotations:\n      description: " + std::string(500, 'x') + "\n";
    }
    return composePairFiles({.prometheusFlags = ", '--storage.tsdb.retention.time=400d'",
        .prometheusConfig = "rule_files: [rules.yml]\n",
        .rules = rules});
}

/// Returns the monitors and rules of a team, with these `labels` in flow style.
inline std::string teamResources(const std::string& labels)
{
    return "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: cranes, namespace: quay, "
           "labels: " +
        labels +
        "}\nspec: {selector: {matchLabels: {app: crane}}, endpoints: [{port: metrics}]}\n---\n"
        "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: cranes, namespace: quay, "
        "labels: " +
        labels +
        "}\nspec:\n  groups:\n  - name: cranes\n    rules:\n"
        "    - {alert: CraneDown, expr: 'up{job=\"cranes\"} == 0'}\n";
}

/// Returns operator resources in the namespace quay, whose Prometheus selects teamResources() by a label.
inline FileTextsByPath operatorWithMonitorsFiles()
{
    return {{"team.yaml", teamResources("{team: quay}")}, {"servers.yaml", R"(apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: eye, namespace: quay}
spec:
  replicas: 2
  retention: 90d
  serviceMonitorSelector: {matchLabels: {team: quay}}
  ruleSelector:
    matchExpressions: [{key: team, operator: In, values: [quay, dock]}]
  alerting: {alertmanagers: [{name: alertmanager-operated, port: web}]}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: horn, namespace: quay}
spec: {replicas: 3}
---
apiVersion: v1
kind: Secret
metadata: {name: alertmanager-horn, namespace: quay}
stringData:
  alertmanager.yaml: |
    route: {receiver: crew}
    receivers: [{name: crew, pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]}]
)"}};
}

/// Returns the values of a release "tower" of kube-prometheus-stack, which selects teamResources() by default.
inline FileTextsByPath chartWithMonitorsFiles()
{
    return {{"team.yaml", teamResources("{release: tower}")}, {"values.yaml", R"(prometheus:
  prometheusSpec: {replicas: 2}
  additionalServiceMonitors:
  - {name: ferries, selector: {matchLabels: {app: ferry}}, endpoints: [{port: metrics}]}
alertmanager:
  alertmanagerSpec: {replicas: 3}
  config:
    route: {receiver: crew}
    receivers: [{name: 'null'}, {name: crew, pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]}]
grafana: {enabled: false}
kubeEtcd: {endpoints: [10.7.0.4]}
)"}};
}

} // namespace halab::test
