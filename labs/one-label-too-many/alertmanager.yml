route:
  # '...' stands for all labels: each
  # alert is a group of its own.
  group_by: ['...']
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 4h
  receiver: webhook

receivers:
- name: webhook
  webhook_configs:
  - url: http://webhook:8080/
