apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kube-prometheus-stack, namespace: monitoring}
spec:
  interval: 1h
  chart:
    spec:
      chart: kube-prometheus-stack
      version: 88.x
      sourceRef: {kind: HelmRepository, name: prometheus-community}
  values:
    grafana: {enabled: false}
    prometheus:
      podDisruptionBudget: {enabled: true}
      prometheusSpec:
        replicas: 2
        podAntiAffinity: hard
        retention: 10d
        storageSpec: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}}
    alertmanager:
      podDisruptionBudget: {enabled: true}
      alertmanagerSpec:
        replicas: 3
        podAntiAffinity: hard
        secrets: [slack]
        storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}
      config:
        route:
          group_by: [namespace]
          receiver: slack
          routes:
          - {receiver: heartbeat, matchers: ['alertname = "Watchdog"'], repeat_interval: 5m}
        receivers:
        - name: "null"
        - name: slack
          slack_configs: [{api_url_file: /etc/alertmanager/secrets/slack/url, channel: '#ops'}]
        - name: heartbeat
          webhook_configs: [{url: 'https://heartbeat.example.com'}]
