global:
  scrape_interval: 15s
  evaluation_interval: 15s
  external_labels:
    replica: b

alerting:
  alert_relabel_configs:
  - action: labeldrop
    regex: replica
  alertmanagers:
  - static_configs:
    - targets:
      - alertmanager-1:9093
      - alertmanager-2:9093

rule_files:
- rules.yml

scrape_configs:
- job_name: app
  static_configs:
  - targets:
    - app:8080

remote_write:
- url: http://store:9090/api/v1/write
