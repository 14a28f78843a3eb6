# The operator starts the members with each other's names, the pods' addresses and a cluster label.
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: ha
  namespace: monitoring
spec:
  version: v0.34.0
  # Two are a pair. A third one keeps it a pair while a node is drained.
  replicas: 3
  configSecret: alertmanager-ha
  # Longer than the longest repeat_interval: a forgotten notification is sent again.
  retention: 120h
  affinity:
    podAntiAffinity:
      # Never two on one node. With fewer than three nodes say preferred, or take two replicas.
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/name: alertmanager, alertmanager: ha}
  resources:
    requests: {cpu: 10m, memory: 64Mi}
    limits: {memory: 256Mi}
  # Without it the silences and the list of what was sent live as long as the pods.
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests: {storage: 1Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: alertmanager-ha
  namespace: monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: alertmanager, alertmanager: ha}
---
# The lab's alertmanager.yml as it is. An AlertmanagerConfig would add a matcher for its namespace to every route, and
# the alerts of this pair have no namespace.
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager-ha
  namespace: monitoring
stringData:
  alertmanager.yaml: |
    # The same file on every Alertmanager: they tell each other what was sent by the names of routes and receivers.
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
