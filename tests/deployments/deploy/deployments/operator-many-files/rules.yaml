apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: general, namespace: monitoring}
spec:
  groups:
  - name: general.rules
    rules:
    - alert: Watchdog
      expr: vector(1)
      labels: {severity: none}
    - alert: TargetDown
      expr: 100 * (count(up == 0) BY (cluster, job, namespace, service) / count(up) BY (cluster, job, namespace, service)) > 10
      for: 10m
      labels: {severity: warning}
