route:
  receiver: mail
  group_by: [alertname, job]
  routes:
    - matchers: [alertname = Watchdog]
      receiver: snitch
      repeat_interval: 10m
receivers:
  - name: mail
    email_configs: [{to: ops@example.com, from: alerts@example.com, smarthost: 'mail.example.com:587'}]
  - name: snitch
    webhook_configs: [{url: 'https://snitch.example.com/abc'}]
