global: {smtp_smarthost: mail.example.org:25, smtp_from: alerts@example.org}
route:
  receiver: team
  routes:
  - {matchers: [alertname = Heartbeat], receiver: outside, repeat_interval: 5m}
receivers:
- {name: team, email_configs: [{to: team@example.org}]}
- {name: outside, webhook_configs: [{url: 'https://beat.example.org'}]}
