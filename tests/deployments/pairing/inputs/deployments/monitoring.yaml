apiVersion: apps/v1
kind: Deployment
metadata:
  name: prometheus
  namespace: harbour
spec:
  replicas: 1
  selector:
    matchLabels: {app: prometheus}
  template:
    metadata:
      labels: {app: prometheus}
    spec:
      containers:
        - name: server
          image: prom/prometheus:v3.5.3
          volumeMounts:
            - {name: config, mountPath: /etc/prometheus}
            - {name: data, mountPath: /prometheus}
      volumes:
        - {name: config, configMap: {name: monitoring}}
        - {name: data, persistentVolumeClaim: {claimName: prometheus}}
---
apiVersion: v1
kind: Service
metadata:
  name: prometheus
  namespace: harbour
spec:
  selector: {app: prometheus}
  ports: [{port: 9090}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: prometheus
  namespace: harbour
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 5Gi}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: monitoring
  namespace: harbour
data:
  prometheus.yml: |
    # The harbour's only Prometheus
    global:
      scrape_interval: 15s
      evaluation_interval: 15s
    rule_files: [rules.yml]
    alerting:
      alertmanagers:
        - static_configs:
            - targets: ['alertmanager:9093']
    scrape_configs:
      - job_name: prometheus
        static_configs:
          - targets: ['localhost:9090']
      - job_name: cranes
        metrics_path: /metrics.txt
        static_configs:
          - targets: ['exporter:9100']
  rules.yml: |
    groups:
      - name: quay
        rules:
          - {alert: Flood, expr: absent(tide), labels: {severity: page}} # must notify throughout
          - {alert: Fog, expr: absent(sight), labels: {severity: page}} # must stay silenced
          - {alert: ServerDown, expr: up == 0, for: 2m, labels: {severity: page}}
  alertmanager.yml: |
    route:
      receiver: pager
      group_by: [alertname]
      group_wait: 5s
      group_interval: 20s
      routes:
        - {matchers: ['alertname =~ "Flood|Fog"'], repeat_interval: 30s}
    receivers:
      - name: pager
        webhook_configs:
          - url: http://pager.example.org:8080/
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: alertmanager
  namespace: harbour
spec:
  replicas: 1
  selector:
    matchLabels: {app: alertmanager}
  template:
    metadata:
      labels: {app: alertmanager}
    spec:
      containers:
        - name: server
          image: prom/alertmanager:v0.33.1
          volumeMounts:
            - {name: config, mountPath: /etc/alertmanager}
            - {name: data, mountPath: /alertmanager}
      volumes:
        - {name: config, configMap: {name: monitoring}}
        - {name: data, persistentVolumeClaim: {claimName: alertmanager}}
---
apiVersion: v1
kind: Service
metadata:
  name: alertmanager
  namespace: harbour
spec:
  selector: {app: alertmanager}
  ports: [{port: 9093}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: alertmanager
  namespace: harbour
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 5Gi}}
