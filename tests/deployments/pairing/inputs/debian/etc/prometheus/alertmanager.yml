route:
  receiver: pager
  group_by: [alertname]
  group_wait: 5s
  group_interval: 20s
  routes:
    - {matchers: ['alertname =~ "Flood|Fog"'], repeat_interval: 30s}
receivers:
  - name: pager
    webhook_configs:
      - url: http://pager.example.org:8080/
