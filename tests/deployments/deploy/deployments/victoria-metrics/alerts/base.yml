groups:
- name: base
  rules:
  - {alert: NodeDown, expr: up == 0, for: 5m, labels: {severity: critical}}
