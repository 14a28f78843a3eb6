alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager:9093']}]}]}
rule_files: [rules.yml]
scrape_configs:
- job_name: all
  scrape_interval: 30s
  static_configs: [{targets: ['localhost:9090', 'alertmanager:9093', '172.17.0.1:9100']}]
