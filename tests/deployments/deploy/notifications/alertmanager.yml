route:
  receiver: mail
  group_by: [alertname]
  routes:
    - matchers: [severity="page"]
      receiver: pager
      continue: true
    - matchers: [team="db"]
      receiver: db-chat
      group_by: [alertname, instance]
      routes:
        - matchers: [severity="info"]
          mute_time_intervals: [weekend]
    - matchers: [team=~"db|web"]
      receiver: web-hook
      active_time_intervals: [office]
    - matchers: [alertname="Watchdog"]
      receiver: nobody
inhibit_rules:
  - source_matchers: [severity="page"]
    target_matchers: [severity="warning"]
    equal: [instance]
receivers:
  - name: mail
    email_configs:
      - {to: ops@example.org, from: alerts@example.org, smarthost: "mail.example.org:25", auth_password: SECRET-mail}
  - name: pager
    pagerduty_configs:
      - routing_key: SECRET-pager
  - name: db-chat
    slack_configs:
      - api_url_file: /run/secrets/slack
        channel: "#db"
        text: '{{ template "summaries" . }}'
  - name: web-hook
    webhook_configs:
      - url: https://hooks.example.org/SECRET-hook
  - name: nobody
time_intervals:
  - name: weekend
    time_intervals: [{weekdays: [saturday, sunday]}]
  - name: office
    time_intervals: [{times: [{start_time: "09:00", end_time: "17:00"}], location: Europe/Berlin}]
templates: ["*.tmpl"]
