# The operator sets the peers, the advertised address and the cluster label by itself.
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: ha
  namespace: monitoring
spec:
  version: v0.34.0
  # With three Alertmanagers, two are still running while a node is drained.
  replicas: 3
  configSecret: alertmanager-ha
  retention: 120h
  # Makes the volumes writable for the server, which does not run as root.
  securityContext:
    runAsNonRoot: true
    runAsUser: 65534
    runAsGroup: 65534
    fsGroup: 65534
    seccompProfile: {type: RuntimeDefault}
  affinity:
    podAntiAffinity:
      # Never two on one node. With fewer than three nodes, use two replicas or
      # preferredDuringSchedulingIgnoredDuringExecution.
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: ha}
  resources:
    requests: {cpu: 10m, memory: 64Mi}
  # Keeps silences and the notification log when the pods are deleted.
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
    matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: ha}
---
# Prometheus sends alerts to each pod behind this Service. The operator's own Service would also select all other
# Alertmanagers of the namespace.
apiVersion: v1
kind: Service
metadata:
  name: alertmanager-ha
  namespace: monitoring
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: ha}
  ports:
  - {name: web, port: 9093, targetPort: web}
---
# Contains alertmanager.yml. An AlertmanagerConfig would not work here: it adds a namespace matcher to each route, and
# these alerts have no namespace.
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager-ha
  namespace: monitoring
stringData:
  alertmanager.yaml: |
    # Use the same file on all Alertmanagers. Their shared notification log refers to its routes and receivers.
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
