apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  labels: {app.kubernetes.io/component: alert-router, app.kubernetes.io/instance: main, app.kubernetes.io/name: alertmanager}
  name: main
  namespace: monitoring
spec:
  image: quay.io/prometheus/alertmanager:v0.28.1
  nodeSelector: {kubernetes.io/os: linux}
  replicas: 3
  retention: 120h
  secrets: [slack]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels: {app.kubernetes.io/instance: main, app.kubernetes.io/name: alertmanager}
        topologyKey: kubernetes.io/hostname
  storage:
    volumeClaimTemplate:
      spec: {resources: {requests: {storage: 2Gi}}}
  version: 0.28.1
---
apiVersion: v1
kind: Service
metadata: {name: alertmanager-main, namespace: monitoring}
spec:
  ports:
  - {name: web, port: 9093, targetPort: web}
  selector: {app.kubernetes.io/instance: main, app.kubernetes.io/name: alertmanager}
  sessionAffinity: ClientIP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: alertmanager-main, namespace: monitoring}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/instance: main, app.kubernetes.io/name: alertmanager}
---
apiVersion: v1
kind: Secret
metadata: {name: alertmanager-main, namespace: monitoring}
stringData:
  alertmanager.yaml: |-
    "global":
      "resolve_timeout": "5m"
    "inhibit_rules":
    - "equal": ["namespace", "alertname"]
      "source_matchers": ["severity = critical"]
      "target_matchers": ["severity =~ warning|info"]
    "receivers":
    - "name": "Default"
      "slack_configs":
      - "api_url_file": "/etc/alertmanager/secrets/slack/url"
        "channel": "#alerts"
    - "name": "Watchdog"
      "webhook_configs":
      - "url": "https://watchdog.example.com/k8s"
    - "name": "null"
    "route":
      "group_by": ["namespace"]
      "group_interval": "5m"
      "group_wait": "30s"
      "receiver": "Default"
      "repeat_interval": "12h"
      "routes":
      - "matchers": ["alertname = Watchdog"]
        "receiver": "Watchdog"
        "repeat_interval": "5m"
      - "matchers": ["alertname = InfoInhibitor"]
        "receiver": "null"
type: Opaque
