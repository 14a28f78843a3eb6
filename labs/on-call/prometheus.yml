global:
  scrape_interval: 1s
  evaluation_interval: 1s
  external_labels:
    env: production
    replica: ${REPLICA}

rule_files:
  - apps.yml
  - heartbeat.yml

alerting:
  alert_relabel_configs:
    - action: labeldrop
      regex: replica
    - action: drop
      source_labels: [severity]
      regex: info|debug
  alertmanagers:
    - scheme: http
      timeout: 1s
      static_configs:
        - targets:
            - alertmanager-1:9093
            - alertmanager-2:9093

scrape_configs:
  - job_name: shop
    static_configs:
      - targets: ["shop:8080"]

  - job_name: monitoring
    scrape_interval: 10s
    static_configs:
      - targets: ["prometheus-1:9090", "prometheus-2:9090"]
      - targets: ["alertmanager-1:9093", "alertmanager-2:9093"]
