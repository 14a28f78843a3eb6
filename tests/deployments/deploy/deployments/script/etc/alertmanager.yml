route: {receiver: ntfy, routes: [{matchers: [alertname=Watchdog], receiver: hc, repeat_interval: 5m}]}
receivers:
- {name: ntfy, webhook_configs: [{url: 'https://ntfy.example.com/alerts'}]}
- {name: hc, webhook_configs: [{url: 'https://hc.example.com/ping/x'}]}
