groups:
  - name: heartbeat
    rules:
      - alert: Watchdog
        expr: vector(1)
        labels:
          severity: none
