# helm install mon prometheus-community/prometheus -f values.yaml
server:
  replicaCount: 2
  statefulSet: {enabled: true}
  podDisruptionBudget: {enabled: true, maxUnavailable: 1}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            app.kubernetes.io/instance: mon
            app.kubernetes.io/component: server
  persistentVolume: {enabled: true, size: 50Gi}
  service: {sessionAffinity: ClientIP}
alertmanager:
  replicaCount: 2
  podDisruptionBudget: {maxUnavailable: 1}
  extraArgs: {cluster.label: mon, cluster.reconnect-timeout: 5m}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app.kubernetes.io/instance: mon, app.kubernetes.io/name: alertmanager}}
  config:
    route: {receiver: ops, routes: [{receiver: hb, matchers: ['alertname="Watchdog"'], repeat_interval: 5m}]}
    receivers:
    - {name: ops, webhook_configs: [{url: 'https://ops.example.com/x'}]}
    - {name: hb, webhook_configs: [{url: 'https://hb.example.com/x'}]}
