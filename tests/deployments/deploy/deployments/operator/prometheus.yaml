apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  labels: {app.kubernetes.io/component: prometheus, app.kubernetes.io/instance: k8s, app.kubernetes.io/name: prometheus}
  name: k8s
  namespace: monitoring
spec:
  alerting:
    alertmanagers:
    - {apiVersion: v2, name: alertmanager-main, namespace: monitoring, port: web}
  enableFeatures: []
  externalLabels: {}
  image: quay.io/prometheus/prometheus:v3.5.0
  podMonitorNamespaceSelector: {}
  podMonitorSelector: {}
  probeNamespaceSelector: {}
  probeSelector: {}
  replicas: 2
  retention: 15d
  ruleNamespaceSelector: {}
  ruleSelector: {}
  serviceAccountName: prometheus-k8s
  serviceMonitorNamespaceSelector: {}
  serviceMonitorSelector: {}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels: {app.kubernetes.io/instance: k8s, app.kubernetes.io/name: prometheus}
        topologyKey: kubernetes.io/hostname
  storage:
    volumeClaimTemplate:
      spec: {resources: {requests: {storage: 50Gi}}}
  version: 3.5.0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: prometheus-k8s, namespace: monitoring}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app.kubernetes.io/instance: k8s, app.kubernetes.io/name: prometheus}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: alertmanager-main, namespace: monitoring}
spec:
  endpoints: [{interval: 30s, port: web}]
  selector: {matchLabels: {app.kubernetes.io/name: alertmanager}}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: general, namespace: monitoring, labels: {role: alert-rules}}
spec:
  groups:
  - name: general.rules
    rules:
    - alert: TargetDown
      expr: 100 * (count(up == 0) BY (cluster, job, namespace, service) / count(up) BY (cluster, job, namespace, service)) > 10
      for: 10m
      labels: {severity: warning}
    - alert: Watchdog
      expr: vector(1)
      labels: {severity: none}
    - alert: InfoInhibitor
      expr: ALERTS{severity = "info"} == 1 unless on(namespace) ALERTS{alertname != "InfoInhibitor", severity =~ "warning|critical", alertstate="firing"} == 1
      labels: {severity: none}
