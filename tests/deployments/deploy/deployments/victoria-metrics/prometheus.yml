scrape_configs:
- job_name: alertmanager
  static_configs: [{targets: ['alertmanager-a:9093', 'alertmanager-b:9093']}]
- job_name: node
  static_configs: [{targets: ['10.0.0.4:9100']}]
