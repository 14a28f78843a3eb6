apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: ha
  namespace: monitoring
spec:
  version: v3.13.2
  # Two servers that share nothing: each scrapes everything and evaluates every rule.
  replicas: 2
  externalLabels:
    cluster: high-availability
  # The operator gives this label the pod's name, and drops it from alerts so that Alertmanager sees one alert, not two.
  replicaExternalLabelName: replica
  scrapeInterval: 30s
  scrapeTimeout: 10s
  evaluationInterval: 30s
  retention: 15d
  retentionSize: 16GB
  alerting:
    alertmanagers:
    # The headless service that the operator makes: Prometheus finds every member in it and tells them all.
    - {namespace: monitoring, name: alertmanager-operated, port: web}
  serviceAccountName: prometheus-ha
  ruleSelector:
    matchLabels: {prometheus: ha}
  scrapeConfigSelector:
    matchLabels: {prometheus: ha}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/name: prometheus, prometheus: ha}
  # The new one has scraped and evaluated before the other one goes.
  minReadySeconds: 120
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 2Gi}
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
    matchLabels: {app.kubernetes.io/name: prometheus, prometheus: ha}
---
# The targets by name and not by discovery: a pod that is gone leaves a discovered list, and nobody would see it down.
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: prometheus
  namespace: monitoring
  labels: {prometheus: ha}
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
  labels: {prometheus: ha}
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

  - name: high-availability
    rules:
    - alert: Watchdog
      # Always fires. Its notification is a heartbeat: when it stays away, nobody is left who could tell you.
      expr: vector(1)
      labels:
        severity: none
      annotations:
        summary: Alerting works from end to end.

    - alert: AlertmanagerAlone
      expr: max_over_time(alertmanager_cluster_members[5m]) < 3
      for: 5m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} sees {{ $value }} of 3 members of its cluster: notifications may come twice."

    - alert: AlertmanagerCannotNotify
      expr: sum by (instance, integration) (increase(alertmanager_notifications_failed_total[15m])) > 0
      for: 1m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} has given up a notification by {{ $labels.integration }}."

    - alert: AlertmanagerConfigsDiffer
      expr: count(count_values("config_hash", alertmanager_config_hash)) > 1
      for: 20m
      labels:
        severity: page
      annotations:
        summary: The Alertmanagers run with different configurations.

    - alert: PrometheusMissesAlertmanagers
      expr: max_over_time(prometheus_notifications_alertmanagers_discovered[5m]) < 3
      for: 10m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} knows {{ $value }} of 3 Alertmanagers."

    - alert: PrometheusCannotNotify
      expr: rate(prometheus_notifications_errors_total[5m]) > 0
      for: 15m
      labels:
        severity: page
      annotations:
        summary: "{{ $labels.instance }} cannot deliver alerts to {{ $labels.alertmanager }}."
---
# Prometheus looks up the members of alertmanager-operated.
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
