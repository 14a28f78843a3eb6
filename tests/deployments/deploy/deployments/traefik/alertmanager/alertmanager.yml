route:
  receiver: telegram
  group_by: [alertname]
  routes:
    - matchers: ['alertname="DeadMansSwitch"']
      receiver: healthchecks
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m

receivers:
  - name: telegram
    telegram_configs:
      - bot_token_file: /etc/alertmanager/telegram.token
        chat_id: 123456
  - name: healthchecks
    webhook_configs:
      - url: https://hc.example.com/ping/1b2c
        send_resolved: false
