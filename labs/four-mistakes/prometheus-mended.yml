global:
  scrape_interval: 15s
  evaluation_interval: 15s

alerting:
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

- job_name: node
  static_configs:
  - targets:
