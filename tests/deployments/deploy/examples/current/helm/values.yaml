# For the chart kube-prometheus-stack 88.5.3, installed as the release monitoring.
fullnameOverride: monitoring-kube-prometheus
namespaceOverride: monitoring
prometheusOperator:
  # Set this to false if your cluster has an operator already.
  enabled: true
  # Keeps this operator away from the servers of others.
  prometheusInstanceSelector: release=monitoring
  alertmanagerInstanceSelector: release=monitoring
  thanosRulerInstanceSelector: release=monitoring

# The chart's other parts and its own alerts are on only if you had them before.
defaultRules:
  create: false
grafana:
  enabled: false
kubeStateMetrics:
  enabled: false
nodeExporter:
  enabled: false
kubernetesServiceMonitors:
  enabled: false

prometheus:
  prometheusSpec:
    image: {tag: v3.13.2}
    # The default of the chart is a single server.
    replicas: 2
    # Never two on one node. If your cluster has only one node, use "soft".
    podAntiAffinity: hard
    resources:
      requests: {cpu: 100m, memory: 512Mi}
    externalLabels:
      cluster: high-availability
    scrapeInterval: 30s
    scrapeTimeout: 10s
    evaluationInterval: 30s
    retention: 15d
    retentionSize: 16GB
    replicaExternalLabelName: replica
    prometheusExternalLabelNameClear: true
    alertingEndpoints:
      - namespace: monitoring
        name: monitoring-kube-prometheus-alertmanager
        port: http-web
    # Keeps the samples when the pod is deleted.
    storageSpec:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 20Gi}
  podDisruptionBudget:
    enabled: true
  service:
    # The servers hold slightly different samples. Without affinity, graphs would jump at each refresh.
    sessionAffinity: ClientIP

alertmanager:
  alertmanagerSpec:
    image: {tag: v0.34.0}
    # With three Alertmanagers, two are still running while a node is drained.
    replicas: 3
    podAntiAffinity: hard
    resources:
      requests: {cpu: 10m, memory: 64Mi}
    # By default, every AlertmanagerConfig of the cluster would add its routes.
    alertmanagerConfigSelector:
      matchLabels: {release: monitoring}
    retention: 120h
    storage:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 1Gi}
  podDisruptionBudget:
    enabled: true
    minAvailable: 2
  # Helm merges this into the chart's own configuration, so it sets every key that the chart has a value for.
  config:
    global:
      resolve_timeout: 5m

    route:
      group_by: ['job']
      group_wait: 30s
      # Longer than the last Alertmanager waits for the others: (Alertmanagers - 1) x --cluster.peer-timeout.
      group_interval: 5m
      # Shorter than --data.retention (120h). Then Alertmanager forgets a notification, and sends it again.
      repeat_interval: 4h
      receiver: 'web.hook'
      routes:
      - matchers: ['alertname = "Watchdog"']
        receiver: heartbeat
        group_interval: 1m
        repeat_interval: 5m

    receivers:
    - name: 'web.hook'
      webhook_configs:
      - url: 'http://webhook:8080/'

    - name: heartbeat
      webhook_configs:
      # Use a service outside your network here. It must alert you when no heartbeat has come for 15 minutes.
      - url: 'http://webhook:8080/heartbeat/'
        send_resolved: false
    inhibit_rules: []
    templates: []

additionalPrometheusRulesMap:
  ha:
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
          max_over_time(alertmanager_cluster_members{namespace="monitoring", pod=~"alertmanager-monitoring-kube-prometheus-alertmanager-[0-9]+", endpoint="http-web"}[5m]) < 3
          unless on () count(up{namespace="monitoring", pod=~"prometheus-monitoring-kube-prometheus-prometheus-[0-9]+", endpoint="http-web"} == 1) < 2
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} sees {{ $value }} of 3 members of its cluster: notifications may come twice."

      - alert: AlertmanagerCannotNotify
        expr: |-
          sum by (instance, integration) (
            increase(alertmanager_notifications_failed_total{namespace="monitoring", pod=~"alertmanager-monitoring-kube-prometheus-alertmanager-[0-9]+", endpoint="http-web"}[15m])
          ) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} has given up a notification by {{ $labels.integration }}."

      - alert: AlertmanagerConfigsDiffer
        expr: |-
          count(count_values("config_hash", alertmanager_config_hash{namespace="monitoring", pod=~"alertmanager-monitoring-kube-prometheus-alertmanager-[0-9]+", endpoint="http-web"})) > 1
        for: 20m
        labels:
          severity: page
        annotations:
          summary: The Alertmanagers run with different configurations.

      - alert: AlertmanagerReloadFailed
        expr: |-
          alertmanager_config_last_reload_successful{namespace="monitoring", pod=~"alertmanager-monitoring-kube-prometheus-alertmanager-[0-9]+", endpoint="http-web"} == 0
        for: 10m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} has refused its files. It runs with the old ones, and would not start again."

      - alert: PrometheusMissesAlertmanagers
        expr: |-
          max_over_time(prometheus_notifications_alertmanagers_discovered{namespace="monitoring", pod=~"prometheus-monitoring-kube-prometheus-prometheus-[0-9]+", endpoint="http-web"}[5m]) < 3
        for: 10m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} knows {{ $value }} of 3 Alertmanagers."

      - alert: PrometheusCannotNotify
        expr: |-
          rate(prometheus_notifications_errors_total{namespace="monitoring", pod=~"prometheus-monitoring-kube-prometheus-prometheus-[0-9]+", endpoint="http-web"}[5m]) > 0
          unless on () min(alertmanager_cluster_members{namespace="monitoring", pod=~"alertmanager-monitoring-kube-prometheus-alertmanager-[0-9]+", endpoint="http-web"}) < 3
        for: 10m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} cannot deliver alerts to {{ $labels.alertmanager }}."

      - alert: PrometheusReloadFailed
        expr: |-
          prometheus_config_last_reload_successful{namespace="monitoring", pod=~"prometheus-monitoring-kube-prometheus-prometheus-[0-9]+", endpoint="http-web"} == 0
        for: 10m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} has refused its files. It runs with the old ones, and would not start again."

      - alert: PrometheusRulesFail
        expr: |-
          sum by (instance, rule_group) (
            increase(prometheus_rule_evaluation_failures_total{namespace="monitoring", pod=~"prometheus-monitoring-kube-prometheus-prometheus-[0-9]+", endpoint="http-web"}[10m])
          ) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} cannot evaluate a rule of {{ $labels.rule_group }}, so that rule cannot fire."
  rules:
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
  servers:
    groups:
    - name: servers
      rules:
      - alert: PrometheusDown
        expr: count(up{job=~".+-prometheus", endpoint="http-web"} == 1) < 2
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "Only {{ $value }} of 2 Prometheus servers are up."
