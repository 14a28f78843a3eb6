route:
  receiver: chat
  group_by: ["..."]
  group_wait: 2s
  group_interval: 3s
  repeat_interval: 4h
  routes:
    - matchers: [alertname="Watchdog"]
      receiver: heartbeat
      repeat_interval: 1m
    - matchers: [team=~"data|qa"]
      receiver: chat
    - matchers: [severity="critical"]
      receiver: pager
      mute_time_intervals: [migration]

inhibit_rules:
  - source_matchers: [alertname="SiteDown"]
    target_matchers: [severity=~"warning|critical"]
    equal: [site]

time_intervals:
  - name: migration
    time_intervals:
      - years: ["2021"]
        months: [march]

receivers:
  - name: pager
    webhook_configs:
      - url: http://pager:8080/
  - name: chat
    webhook_configs:
      - url: http://chat:8080/
  - name: heartbeat
    webhook_configs:
      - url: http://heartbeat:8080/
        send_resolved: false
