# Unit tests of ha.yml, which every export holds. Put them beside it: promtool test rules ha.test.yml
rule_files: [ha.yml]
evaluation_interval: 30s
tests:
- name: A healthy pair is quiet beside other servers, and the heartbeat beats
  interval: 30s
  input_series:
  - {series: 'alertmanager_cluster_members{job="prometheus", instance="alertmanager-1:9093"}', values: 2x60}
  - {series: 'alertmanager_cluster_members{job="prometheus", instance="alertmanager-2:9093"}', values: 2x60}
  - {series: 'alertmanager_config_hash{job="prometheus", instance="alertmanager-1:9093"}', values: 7x60}
  - {series: 'alertmanager_config_hash{job="prometheus", instance="alertmanager-2:9093"}', values: 7x60}
  - {series: 'prometheus_notifications_alertmanagers_discovered{job="prometheus", instance="prometheus-1:9090"}', values: 2x60}
  - {series: 'prometheus_notifications_errors_total{job="prometheus", instance="prometheus-1:9090", alertmanager="http://alertmanager-1:9093/api/v2/alerts"}', values: 0x60}
  - {series: 'alertmanager_notifications_failed_total{job="prometheus", instance="alertmanager-1:9093", integration="webhook", reason="other"}', values: 3x60}
  - {series: 'alertmanager_cluster_members{job="staging", instance="staging:9093"}', values: 1x60}
  - {series: 'alertmanager_config_hash{job="staging", instance="staging:9093"}', values: 9x60}
  - {series: 'prometheus_config_last_reload_successful{job="staging", instance="staging:9090"}', values: 0x60}
  alert_rule_test:
  - {eval_time: 30m, alertname: PrometheusReloadFailed, exp_alerts: []}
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
  - {series: 'alertmanager_cluster_members{job="prometheus", instance="alertmanager-1:9093"}', values: 1x60}
  - {series: 'alertmanager_config_hash{job="prometheus", instance="alertmanager-1:9093"}', values: 7x60}
  - {series: 'alertmanager_config_hash{job="prometheus", instance="alertmanager-2:9093"}', values: 8x60}
  - {series: 'prometheus_notifications_alertmanagers_discovered{job="prometheus", instance="prometheus-1:9090"}', values: 1x60}
  - {series: 'alertmanager_notifications_failed_total{job="prometheus", instance="alertmanager-1:9093", integration="webhook", reason="other"}', values: 0x40 1x19}
  alert_rule_test:
  - eval_time: 25m
    alertname: AlertmanagerAlone
    exp_alerts:
    - exp_labels: {severity: page, job: prometheus, instance: "alertmanager-1:9093"}
      exp_annotations: {summary: "alertmanager-1:9093 sees 1 of 2 members of its cluster: notifications may come twice."}
  - eval_time: 25m
    alertname: AlertmanagerConfigsDiffer
    exp_alerts: [{exp_labels: {severity: page}, exp_annotations: {summary: The Alertmanagers run with different configurations.}}]
  - eval_time: 25m
    alertname: PrometheusMissesAlertmanagers
    exp_alerts:
    - exp_labels: {severity: page, job: prometheus, instance: "prometheus-1:9090"}
      exp_annotations: {summary: "prometheus-1:9090 knows 1 of 2 Alertmanagers."}
  - eval_time: 25m
    alertname: AlertmanagerCannotNotify
    exp_alerts:
    - exp_labels: {severity: page, instance: "alertmanager-1:9093", integration: webhook}
      exp_annotations: {summary: "alertmanager-1:9093 has given up a notification by webhook."}
- name: Failed deliveries, reloads and rules are told
  interval: 30s
  input_series:
  - {series: 'alertmanager_cluster_members{job="prometheus", instance="alertmanager-2:9093"}', values: 2x60}
  - {series: 'prometheus_notifications_errors_total{job="prometheus", instance="prometheus-1:9090", alertmanager="http://alertmanager-1:9093/api/v2/alerts"}', values: 0+1x60}
  - {series: 'prometheus_config_last_reload_successful{job="prometheus", instance="prometheus-1:9090"}', values: 0x60}
  - {series: 'alertmanager_config_last_reload_successful{job="prometheus", instance="alertmanager-1:9093"}', values: 0x60}
  - {series: 'prometheus_rule_evaluation_failures_total{job="prometheus", instance="prometheus-1:9090", rule_group="a"}', values: 0+1x60}
  promql_expr_test:
  - expr: count by (alertname) (ALERTS{alertstate="firing", alertname=~".+Fail.*"})
    eval_time: 25m
    exp_samples:
    - {labels: '{alertname="AlertmanagerReloadFailed"}', value: 1}
    - {labels: '{alertname="PrometheusReloadFailed"}', value: 1}
    - {labels: '{alertname="PrometheusRulesFail"}', value: 1}
  alert_rule_test:
  - eval_time: 12m # within the 15 minutes that the drill allows
    alertname: PrometheusCannotNotify
    exp_alerts:
    - exp_labels: {severity: page, job: prometheus, instance: "prometheus-1:9090", alertmanager: "http://alertmanager-1:9093/api/v2/alerts"}
      exp_annotations: {summary: "prometheus-1:9090 cannot deliver alerts to http://alertmanager-1:9093/api/v2/alerts."}
- name: A dead machine is left to the alert for its Prometheus
  interval: 30s
  input_series:
  - {series: 'up{job="prometheus", instance="prometheus-1:9090"}', values: 1x60}
  - {series: 'up{job="prometheus", instance="prometheus-2:9090"}', values: 0x60}
  - {series: 'alertmanager_cluster_members{job="prometheus", instance="alertmanager-1:9093"}', values: 1x60}
  - {series: 'prometheus_notifications_errors_total{job="prometheus", instance="prometheus-1:9090", alertmanager="http://alertmanager-2:9093/api/v2/alerts"}', values: 0+1x60}
  promql_expr_test:
  - {expr: 'ALERTS{alertname!="Watchdog"}', eval_time: 25m, exp_samples: []}
