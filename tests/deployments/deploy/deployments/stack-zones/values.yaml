prometheus:
  podDisruptionBudget: {enabled: true}
  service: {sessionAffinity: ClientIP}
  prometheusSpec:
    replicas: 2
    podAntiAffinity: ""
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: topology.kubernetes.io/zone
          labelSelector: {matchExpressions: [{key: prometheus, operator: In, values: [kps-kube-prometheus-stack-prometheus]}]}
    storageSpec: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}}
alertmanager:
  podDisruptionBudget: {enabled: true}
  alertmanagerSpec:
    replicas: 2
    topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/name: alertmanager}}}
    storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}
  config:
    route: {receiver: ops, routes: [{receiver: hb, matchers: ['alertname="Watchdog"'], repeat_interval: 5m}]}
    receivers:
    - {name: ops, webhook_configs: [{url: 'https://ops.example.com/x'}]}
    - {name: hb, webhook_configs: [{url: 'https://hb.example.com/x'}]}
