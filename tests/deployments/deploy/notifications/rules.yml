groups:
  - name: hosts
    rules:
      - alert: HostDown
        expr: up == 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} is down"}
  - name: disks
    interval: 10m
    rules:
      - alert: DiskFull
        expr: disk_free == 0
        labels: {severity: warning}
