global:
  scrape_interval: 15s
rule_files: [rules.yml]
alerting:
  alertmanagers:
  - static_configs:
    - targets: ['alertmanager:9093', 'alertmanager-2:9093']
scrape_configs:
- job_name: servers
  static_configs:
  - targets: ['prometheus:9090', 'prometheus-2:9090', 'alertmanager:9093', 'alertmanager-2:9093']
