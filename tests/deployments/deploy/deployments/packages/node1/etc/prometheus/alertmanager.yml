route:
  receiver: telegram
  group_by: ['...']
  routes:
    - matchers: [alertname="Watchdog"]
      receiver: cronitor
      repeat_interval: 15m
receivers:
  - name: telegram
    telegram_configs: [{bot_token_file: /etc/prometheus/tg, chat_id: -100200300}]
  - name: cronitor
    webhook_configs: [{url: 'https://cronitor.link/p/abc/prom'}]
