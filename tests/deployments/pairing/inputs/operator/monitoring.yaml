apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: main
  namespace: harbour
spec:
  ruleSelector: {}
  serviceMonitorSelector: {}
  remoteWrite:
    - url: http://store.example.org/write
  alerting:
    alertmanagers:
      - {namespace: harbour, name: alertmanager-operated, port: web}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: main
  namespace: harbour
spec:
  replicas: 1 # so far
---
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager-main
  namespace: harbour
stringData:
  alertmanager.yaml: |
    route:
      receiver: pager
      group_by: [alertname]
      group_wait: 5s
      group_interval: 20s
      routes:
        - {matchers: ['alertname =~ "Flood|Fog"'], repeat_interval: 30s}
    receivers:
      - name: pager
        webhook_configs:
          - url: http://pager.example.org:8080/
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: quay
  namespace: harbour
spec:
  groups:
    - name: quay
      rules:
        - {alert: Flood, expr: absent(tide), labels: {severity: page}} # must notify throughout
        - {alert: Fog, expr: absent(sight), labels: {severity: page}} # must stay silenced
        - {alert: ServerDown, expr: up == 0, for: 2m, labels: {severity: page}}
