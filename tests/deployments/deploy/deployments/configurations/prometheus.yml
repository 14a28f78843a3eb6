global:
  scrape_interval: 1m
  external_labels: {site: fra1}
alerting:
  alertmanagers:
  - static_configs:
    - targets: [am1.example.org:9093, am2.example.org:9093]
rule_files: [alerts/*.yml]
scrape_configs:
- job_name: node
  ec2_sd_configs: [{region: eu-central-1, port: 9100}]
