route:
  receiver: pager
  group_by: [alertname]
  group_wait: 5s
  group_interval: 20s
  routes:
  - {matchers: ['alertname =~ "Flood|Fog"'], repeat_interval: 30s}
  - {matchers: ['team = "cranes"'], receiver: chat}
receivers:
- name: pager
  webhook_configs:
  - url: http://webhook:8080/
- name: chat
  webhook_configs:
  - url: http://webhook:8080/
