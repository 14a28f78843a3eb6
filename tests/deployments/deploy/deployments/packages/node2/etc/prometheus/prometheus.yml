global:
  scrape_interval: 1m
  evaluation_interval: 1m
  external_labels:
    replica: ${REPLICA}
alerting:
  alert_relabel_configs:
    - action: labeldrop
      regex: ^replica$
  alertmanagers:
    - static_configs:
        - targets: ['203.0.113.1:9093', '203.0.113.2:9093']
rule_files:
  - alerts/*.rules
scrape_configs:
  - job_name: node
    static_configs:
      - targets: ['203.0.113.1:9100', '203.0.113.2:9100']
  - job_name: prometheus
    static_configs:
      - targets: ['203.0.113.1:9090', '203.0.113.2:9090']
  - job_name: alertmanager
    static_configs:
      - targets: ['203.0.113.1:9093', '203.0.113.2:9093']
