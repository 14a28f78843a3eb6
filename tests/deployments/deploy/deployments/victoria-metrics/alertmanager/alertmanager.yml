route: {receiver: oncall, group_by: [alertname]}
receivers:
- name: oncall
  pagerduty_configs: [{routing_key_file: /config/key}]
