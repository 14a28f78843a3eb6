# The harbour's only Prometheus
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [rules.yml, high-availability.yml]
alerting:
  alertmanagers:
    - static_configs:
        - targets: ['alertmanager:9093', "alertmanager-2:9093"]
scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: ['localhost:9090']
  - job_name: cranes
    metrics_path: /metrics.txt
    static_configs:
      - targets: ['exporter:9100']
  # The servers watch each other.
  - job_name: high-availability
    static_configs:
      - targets:
          - prometheus:9090
          - alertmanager:9093
          - prometheus-2:9090
          - alertmanager-2:9093
