route: {receiver: sms, routes: [{matchers: [alertname=Watchdog], receiver: beat, repeat_interval: 5m}]}
receivers:
- {name: sms, webhook_configs: [{url: 'https://sms.example.com'}]}
- {name: beat, webhook_configs: [{url: 'https://beat.example.com'}]}
