apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: k8s, namespace: monitoring}
spec:
  replicas: 2
  version: v3.2.1
  retention: 15d
  serviceAccountName: prometheus-k8s
  alerting:
    alertmanagers:
    - {name: alertmanager-main, namespace: monitoring, port: web, apiVersion: v2}
  ruleSelector: {}
  serviceMonitorSelector: {}
  topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: DoNotSchedule
    labelSelector: {matchLabels: {prometheus: k8s}}
  storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 100Gi}}}}}
