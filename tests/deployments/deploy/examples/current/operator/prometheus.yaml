apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: ha
  namespace: monitoring
spec:
  version: v3.13.2
  # The servers are independent: each one scrapes all targets and evaluates all rules.
  replicas: 2
  externalLabels:
    cluster: high-availability
  scrapeInterval: 30s
  scrapeTimeout: 10s
  evaluationInterval: 30s
  retention: 15d
  retentionSize: 16GB
  alerting:
    alertmanagers:
      - namespace: monitoring
        name: alertmanager-ha
        port: web
  replicaExternalLabelName: replica
  prometheusExternalLabelName: ""
  serviceAccountName: prometheus-ha
  # Makes the volumes writable for the server, which does not run as root.
  securityContext:
    runAsNonRoot: true
    runAsUser: 65534
    runAsGroup: 65534
    fsGroup: 65534
    seccompProfile: {type: RuntimeDefault}
  ruleSelector:
    matchLabels: {app.kubernetes.io/instance: halab-ha}
  scrapeConfigSelector:
    matchLabels: {app.kubernetes.io/instance: halab-ha}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: ha}
  # A new server has time to scrape and evaluate before the next one stops.
  minReadySeconds: 120
  resources:
    requests: {cpu: 100m, memory: 512Mi}
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests: {storage: 20Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: prometheus-ha
  namespace: monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: ha}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: ha-prometheus
  namespace: monitoring
  labels: {app.kubernetes.io/instance: halab-ha, halab.export: ha}
spec:
  jobName: prometheus
  staticConfigs:
    - targets:
        - prometheus-ha-0.prometheus-operated:9090
        - prometheus-ha-1.prometheus-operated:9090
        - alertmanager-ha-0.alertmanager-operated:9093
        - alertmanager-ha-1.alertmanager-operated:9093
        - alertmanager-ha-2.alertmanager-operated:9093
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: ha
  namespace: monitoring
  labels: {app.kubernetes.io/instance: halab-ha, halab.export: ha}
spec:
  groups:
  - name: high-availability
    rules:
    - alert: Watchdog
      # Always fires. Its notifications are a heartbeat: if they stop, alerting no longer works.
      expr: vector(1)
      labels:
        severity: none
      annotations:
        summary: Alerting works from end to end.

    - alert: AlertmanagerAlone
      expr: |-
        max_over_time(alertmanager_cluster_members{job="prometheus", instance=~"alertmanager-ha-0.alertmanager-operated:9093|alertmanager-ha-1.alertmanager-operated:9093|alertmanager-ha-2.alertmanager-operated:9093"}[5m]) < 3
        unless on () count(up{job="prometheus", instance=~"prometheus-ha-0.prometheus-operated:9090|prometheus-ha-1.prometheus-operated:9090"} == 1) < 2
      for: 5m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} sees {{ $value }} of 3 members of its cluster: notifications may come twice."

    - alert: AlertmanagerCannotNotify
      expr: |-
        sum by (instance, integration) (
          increase(alertmanager_notifications_failed_total{job="prometheus", instance=~"alertmanager-ha-0.alertmanager-operated:9093|alertmanager-ha-1.alertmanager-operated:9093|alertmanager-ha-2.alertmanager-operated:9093"}[15m])
        ) > 0
      for: 1m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} has given up a notification by {{ $labels.integration }}."

    - alert: AlertmanagerConfigsDiffer
      expr: |-
        count(count_values("config_hash", alertmanager_config_hash{job="prometheus", instance=~"alertmanager-ha-0.alertmanager-operated:9093|alertmanager-ha-1.alertmanager-operated:9093|alertmanager-ha-2.alertmanager-operated:9093"})) > 1
      for: 20m
      labels:
        severity: page
      annotations:
        summary: The Alertmanagers run with different configurations.

    - alert: AlertmanagerReloadFailed
      expr: |-
        alertmanager_config_last_reload_successful{job="prometheus", instance=~"alertmanager-ha-0.alertmanager-operated:9093|alertmanager-ha-1.alertmanager-operated:9093|alertmanager-ha-2.alertmanager-operated:9093"} == 0
      for: 10m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} has refused its files. It runs with the old ones, and would not start again."

    - alert: PrometheusMissesAlertmanagers
      expr: |-
        max_over_time(prometheus_notifications_alertmanagers_discovered{job="prometheus", instance=~"prometheus-ha-0.prometheus-operated:9090|prometheus-ha-1.prometheus-operated:9090"}[5m]) < 3
      for: 10m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} knows {{ $value }} of 3 Alertmanagers."

    - alert: PrometheusCannotNotify
      expr: |-
        rate(prometheus_notifications_errors_total{job="prometheus", instance=~"prometheus-ha-0.prometheus-operated:9090|prometheus-ha-1.prometheus-operated:9090"}[5m]) > 0
        unless on () min(alertmanager_cluster_members{job="prometheus", instance=~"alertmanager-ha-0.alertmanager-operated:9093|alertmanager-ha-1.alertmanager-operated:9093|alertmanager-ha-2.alertmanager-operated:9093"}) < 3
      for: 10m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} cannot deliver alerts to {{ $labels.alertmanager }}."

    - alert: PrometheusReloadFailed
      expr: |-
        prometheus_config_last_reload_successful{job="prometheus", instance=~"prometheus-ha-0.prometheus-operated:9090|prometheus-ha-1.prometheus-operated:9090"} == 0
      for: 10m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} has refused its files. It runs with the old ones, and would not start again."

    - alert: PrometheusRulesFail
      expr: |-
        sum by (instance, rule_group) (
          increase(prometheus_rule_evaluation_failures_total{job="prometheus", instance=~"prometheus-ha-0.prometheus-operated:9090|prometheus-ha-1.prometheus-operated:9090"}[10m])
        ) > 0
      for: 15m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} cannot evaluate a rule of {{ $labels.rule_group }}, so that rule cannot fire."
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: ha-rules
  namespace: monitoring
  labels: {app.kubernetes.io/instance: halab-ha, halab.export: ha}
spec:
  groups:
  - name: core
    rules:
    - alert: InstanceDown
      expr: up == 0
      for: 1m
      labels:
        severity: page
      annotations:
        summary: "Instance {{ $labels.instance }} down"
        description: "{{ $labels.instance }} of job {{ $labels.job }} has been down for more than 1 minute."
---
# Prometheus needs these rights to find the Alertmanagers behind their Service.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus-ha
  namespace: monitoring
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prometheus-ha
  namespace: monitoring
rules:
- apiGroups: [""]
  resources: [services, endpoints, pods]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prometheus-ha
  namespace: monitoring
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: prometheus-ha}
subjects:
- {kind: ServiceAccount, name: prometheus-ha, namespace: monitoring}
