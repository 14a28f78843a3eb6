# Ansible managed
global:
  resolve_timeout: 3m
  slack_api_url_file: /etc/alertmanager/slack
templates:
- '/etc/alertmanager/templates/*.tmpl'
receivers:
- name: slack
  slack_configs:
  - send_resolved: true
    channel: '#alerts'
- name: deadman
  webhook_configs:
  - url: https://deadman.example.net/mon
route:
  group_by: [alertname, cluster, service]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 3h
  receiver: slack
  routes:
  - match:
      alertname: Watchdog
    receiver: deadman
    repeat_interval: 5m
