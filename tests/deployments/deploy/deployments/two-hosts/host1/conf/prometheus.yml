global: {scrape_interval: 15s, external_labels: {replica: '${REPLICA}'}}
alerting:
  alert_relabel_configs: [{regex: replica, action: labeldrop}]
  alertmanagers: [{static_configs: [{targets: ['10.1.1.1:9093', '10.1.1.2:9093']}]}]
rule_files: [rules.yml]
scrape_configs:
- job_name: monitoring
  static_configs: [{targets: ['10.1.1.1:9090', '10.1.1.2:9090', '10.1.1.1:9093', '10.1.1.2:9093']}]
