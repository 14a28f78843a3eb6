groups:
- name: watchers
  rules:
  - alert: ProgramDown
    expr: up{job="ha"} == 0
    annotations:
      summary: A Prometheus or an Alertmanager is down (job="ha")

  - alert: ClusterTooSmall
    expr: alertmanager_cluster_members < 2
    annotations:
      summary: An Alertmanager sees fewer than two members

  - alert: ConfigsDiffer
    expr: count(count_values("hash", alertmanager_config_hash)) > 1
    annotations:
      summary: The Alertmanagers run with different configurations

  - alert: TooFewAddresses
    expr: prometheus_notifications_alertmanagers_discovered < 2
    annotations:
      summary: A Prometheus knows fewer than two Alertmanagers
