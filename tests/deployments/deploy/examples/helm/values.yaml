# For the chart kube-prometheus-stack 88.5.3. Only what makes it highly available, and the lab's own alerts.
prometheus:
  prometheusSpec:
    # The chart's own default is a single server.
    replicas: 2
    externalLabels:
      cluster: high-availability
    # The operator gives this label the pod's name, and drops it from alerts so that Alertmanager sees one alert, not two.
    replicaExternalLabelName: replica
    # Never two on one node; "soft" on a cluster of a single node.
    podAntiAffinity: hard
    scrapeInterval: 30s
    evaluationInterval: 30s
    retention: 15d
    retentionSize: 16GB
    # Without it the samples live as long as the pod.
    storageSpec:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 20Gi}
  podDisruptionBudget:
    enabled: true
  service:
    # The two hold slightly different samples: without affinity a graph would jump at every refresh.
    sessionAffinity: ClientIP

alertmanager:
  alertmanagerSpec:
    # Two are a pair. A third one keeps it a pair while a node is drained.
    replicas: 3
    podAntiAffinity: hard
    retention: 120h
    storage:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 1Gi}
  podDisruptionBudget:
    enabled: true
    minAvailable: 2
  # The lab's file. Helm merges it into the chart's own, which sends nothing to anybody; its inhibition rules stay. Not
  # "stringConfig": the chart reads that only with "tplConfig", and then takes {{ }} for its own.
  config:
    global:
      resolve_timeout: 5m

    route:
      group_by: ['job']
      group_wait: 30s
      # Longer than the wait of the last Alertmanager in line: (members - 1) x --cluster.peer-timeout.
      group_interval: 5m
      # Shorter than --data.retention (120h): a forgotten notification is sent again.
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
      # Replace it by a service outside of your network that raises the alarm when this message stays away for 15 minutes.
      - url: 'http://webhook:8080/heartbeat/'
        send_resolved: false

# The chart has a Watchdog and rules about its own servers already.
additionalPrometheusRulesMap:
  high-availability:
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
