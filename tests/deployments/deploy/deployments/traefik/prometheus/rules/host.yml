groups:
  - name: host
    rules:
      - alert: DeadMansSwitch
        expr: vector(1)
        labels:
          severity: none
      - alert: HostDown
        expr: up{job="node"} == 0
        for: 3m
        labels:
          severity: critical
      - alert: DiskFull
        expr: node_filesystem_avail_bytes{fstype!~"tmpfs|overlay"} / node_filesystem_size_bytes < 0.08
        for: 15m
        labels:
          severity: warning
