global:
  scrape_interval: 20s
  external_labels:
    replica: ${REPLICA}
alerting:
  alert_relabel_configs:
    - regex: replica
      action: labeldrop
  alertmanagers:
    - dns_sd_configs:
        - names: [tasks.alertmanager]
          type: A
          port: 9093
rule_files: [rules.yml]
scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: [prometheus-a:9090, prometheus-b:9090]
  - job_name: alertmanager
    dns_sd_configs:
      - {names: [tasks.alertmanager], type: A, port: 9093}
