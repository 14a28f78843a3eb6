#
# Ansible managed
#
global:
  evaluation_interval: 15s
  scrape_interval: 15s
  scrape_timeout: 10s
  external_labels:
    environment: production
    prometheus: mon02

rule_files:
  - /etc/prometheus/rules/*.rules

alerting:
  alert_relabel_configs:
  - action: labeldrop
    regex: prometheus
  alertmanagers:
  - scheme: http
    static_configs:
    - targets:
      - 10.20.0.11:9093
      - 10.20.0.12:9093

scrape_configs:
  - job_name: prometheus
    metrics_path: /metrics
    static_configs:
    - targets:
      - mon01.example.net:9090
      - mon02.example.net:9090
  - job_name: alertmanager
    static_configs:
    - targets:
      - 10.20.0.11:9093
      - 10.20.0.12:9093
  - job_name: node
    file_sd_configs:
    - files:
      - /etc/prometheus/file_sd/node.yml
