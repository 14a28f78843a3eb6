# Use the same file on both Prometheus servers. Only the variable REPLICA differs.
global:
  scrape_interval: 30s
  scrape_timeout: 10s
  # As often as new samples arrive. The default is 1m.
  evaluation_interval: 30s
  external_labels:
    cluster: high-availability
    # Tells the servers apart in remote write, Thanos and federation. It also makes them scrape at different
    # times.
    replica: ${REPLICA}

alerting:
  alert_relabel_configs:
  # Removes the label from alerts. Otherwise Alertmanager sees two different alerts, and notifies twice.
  - regex: replica
    action: labeldrop
  alertmanagers:
  - static_configs:
    # List every Alertmanager here. Do not use a load balancer: Alertmanagers do not share alerts with each other.
    - targets:
      - 192.0.2.11:9093
      - 192.0.2.12:9093

rule_files:
- rules.yml
- ha.yml

scrape_configs:
- job_name: prometheus
  static_configs:
  # Each Prometheus watches the other one, and both watch the Alertmanagers.
  - targets:
    - 192.0.2.11:9090
    - 192.0.2.12:9090
    - 192.0.2.11:9093
    - 192.0.2.12:9093
  # Gives the servers their names in graphs and alerts.
  relabel_configs:
  - {source_labels: [__address__], regex: '192.0.2.11:9090', target_label: instance, replacement: 'prometheus-1:9090'}
  - {source_labels: [__address__], regex: '192.0.2.12:9090', target_label: instance, replacement: 'prometheus-2:9090'}
  - {source_labels: [__address__], regex: '192.0.2.11:9093', target_label: instance, replacement: 'alertmanager-1:9093'}
  - {source_labels: [__address__], regex: '192.0.2.12:9093', target_label: instance, replacement: 'alertmanager-2:9093'}
