groups:
  - name: apps
    rules:
      - alert: ShopDown
        expr: up{job="shop"} == 0
        for: 4s
        labels:
          severity: critical
          team: sales
        annotations:
          summary: shop does not answer

      - alert: SlowScrapes
        expr: scrape_duration_seconds > 0.8
        for: 10m
        labels:
          severity: warning
