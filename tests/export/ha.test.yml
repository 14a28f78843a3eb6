# Unit tests of ha.yml, which every export holds. Put them beside it: promtool test rules ha.test.yml
rule_files: [ha.yml]
evaluation_interval: 30s
tests:
- name: A healthy pair is quiet, and the heartbeat beats
  interval: 30s
  input_series:
  - {series: 'alertmanager_cluster_members{instance="alertmanager-1:9093"}', values: 2x60}
  - {series: 'alertmanager_cluster_members{instance="alertmanager-2:9093"}', values: 2x60}
  - {series: 'alertmanager_config_hash{instance="alertmanager-1:9093"}', values: 7x60}
  - {series: 'alertmanager_config_hash{instance="alertmanager-2:9093"}', values: 7x60}
  - {series: 'prometheus_notifications_alertmanagers_discovered{instance="prometheus-1:9090"}', values: 2x60}
  - {series: 'prometheus_notifications_errors_total{instance="prometheus-1:9090", alertmanager="http://alertmanager-1:9093/api/v2/alerts"}', values: 0x60}
  - {series: 'alertmanager_notifications_failed_total{instance="alertmanager-1:9093", integration="webhook", reason="other"}', values: 3x60}
  alert_rule_test:
  - eval_time: 0s
    alertname: Watchdog
    exp_alerts: [{exp_labels: {severity: none}, exp_annotations: {summary: Alerting works from end to end.}}]
  - {eval_time: 30m, alertname: AlertmanagerAlone, exp_alerts: []}
  - {eval_time: 30m, alertname: AlertmanagerCannotNotify, exp_alerts: []}
  - {eval_time: 30m, alertname: AlertmanagerConfigsDiffer, exp_alerts: []}
  - {eval_time: 30m, alertname: PrometheusMissesAlertmanagers, exp_alerts: []}
  - {eval_time: 30m, alertname: PrometheusCannotNotify, exp_alerts: []}
- name: Every trouble is told
  interval: 30s
  input_series:
  - {series: 'alertmanager_cluster_members{instance="alertmanager-1:9093"}', values: 1x60}
  - {series: 'alertmanager_config_hash{instance="alertmanager-1:9093"}', values: 7x60}
  - {series: 'alertmanager_config_hash{instance="alertmanager-2:9093"}', values: 8x60}
  - {series: 'prometheus_notifications_alertmanagers_discovered{instance="prometheus-1:9090"}', values: 1x60}
  - {series: 'prometheus_notifications_errors_total{instance="prometheus-1:9090", alertmanager="http://alertmanager-1:9093/api/v2/alerts"}', values: 0+1x60}
  - {series: 'alertmanager_notifications_failed_total{instance="alertmanager-1:9093", integration="webhook", reason="other"}', values: 0x40 1x19}
  alert_rule_test:
  - eval_time: 25m
    alertname: AlertmanagerAlone
    exp_alerts:
    - exp_labels: {severity: page, instance: "alertmanager-1:9093"}
      exp_annotations: {summary: "alertmanager-1:9093 sees 1 of 2 members of its cluster: notifications may come twice."}
  - eval_time: 25m
    alertname: AlertmanagerConfigsDiffer
    exp_alerts: [{exp_labels: {severity: page}, exp_annotations: {summary: The Alertmanagers run with different configurations.}}]
  - eval_time: 25m
    alertname: PrometheusMissesAlertmanagers
    exp_alerts:
    - exp_labels: {severity: page, instance: "prometheus-1:9090"}
      exp_annotations: {summary: "prometheus-1:9090 knows 1 of 2 Alertmanagers."}
  - eval_time: 25m
    alertname: PrometheusCannotNotify
    exp_alerts:
    - exp_labels: {severity: page, instance: "prometheus-1:9090", alertmanager: "http://alertmanager-1:9093/api/v2/alerts"}
      exp_annotations: {summary: "prometheus-1:9090 cannot deliver alerts to http://alertmanager-1:9093/api/v2/alerts."}
  - eval_time: 25m
    alertname: AlertmanagerCannotNotify
    exp_alerts:
    - exp_labels: {severity: page, instance: "alertmanager-1:9093", integration: webhook}
      exp_annotations: {summary: "alertmanager-1:9093 has given up a notification by webhook."}
