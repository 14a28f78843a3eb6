groups:
- name: node
  rules:
  - {alert: Heartbeat, expr: vector(1)}
  - {alert: Full, expr: node_filesystem_avail_bytes < 1e9, for: 10m}
