groups:
  - name: monitoring
    rules:
      - {alert: Watchdog, expr: vector(1), labels: {severity: none}}
      - {alert: PrometheusDown, expr: 'up{job="prometheus"} == 0', for: 2m, labels: {severity: critical}}
      - {alert: AlertmanagersMissing, expr: 'count(up{job="alertmanager"} == 1) < 3', for: 5m, labels: {severity: critical}}
