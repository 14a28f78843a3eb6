# The same file on every Alertmanager: they tell each other what was sent by the names of routes and receivers.
global:
  resolve_timeout: 5m

route:
  group_by: ['job']
  group_wait: 30s
  # Longer than the wait of the last Alertmanager in line: (members - 1) x --cluster.peer-timeout.
  group_interval: 5m
  # Shorter than --data.retention (120h): a forgotten notification is sent again.
  repeat_interval: 4h
  receiver: 'web.hook'
  routes:
  - matchers: ['alertname = "Watchdog"']
    receiver: heartbeat
    group_interval: 1m
    repeat_interval: 5m

receivers:
- name: 'web.hook'
  webhook_configs:
  - url: 'http://webhook:8080/'

- name: heartbeat
  webhook_configs:
  # Replace it by a service outside of your network that raises the alarm when this message stays away for 15 minutes.
  - url: 'http://webhook:8080/heartbeat/'
    send_resolved: false
