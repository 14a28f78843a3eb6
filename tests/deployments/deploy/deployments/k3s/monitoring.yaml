apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus, namespace: monitoring}
data:
  prometheus.yml: |
    global: {scrape_interval: 30s}
    alerting:
      alertmanagers:
      - static_configs: [{targets: ['alertmanager:9093']}]
    rule_files: [/etc/prometheus/alerts.yml]
    scrape_configs:
    - job_name: home
      static_configs: [{targets: ['alertmanager:9093', '192.168.1.5:9100']}]
  alerts.yml: |
    groups:
    - name: home
      rules:
      - {alert: Alive, expr: vector(1)}
      - {alert: Down, expr: up == 0, for: 5m, labels: {severity: page}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: prometheus, namespace: monitoring}
spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 10Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: alertmanager, namespace: monitoring}
spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus, namespace: monitoring}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      securityContext: {fsGroup: 65534}
      containers:
      - name: prometheus
        image: prom/prometheus:v3.5.0
        args: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=60d]
        ports: [{containerPort: 9090}]
        volumeMounts: [{name: config, mountPath: /etc/prometheus}, {name: data, mountPath: /prometheus}]
      volumes:
      - {name: config, configMap: {name: prometheus}}
      - {name: data, persistentVolumeClaim: {claimName: prometheus}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: alertmanager, namespace: monitoring}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: alertmanager}}
  template:
    metadata: {labels: {app: alertmanager}}
    spec:
      containers:
      - name: alertmanager
        image: prom/alertmanager:v0.28.1
        args: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/alertmanager]
        ports: [{containerPort: 9093}]
        volumeMounts: [{name: config, mountPath: /etc/alertmanager}, {name: data, mountPath: /alertmanager}]
      volumes:
      - {name: config, secret: {secretName: alertmanager}}
      - {name: data, persistentVolumeClaim: {claimName: alertmanager}}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring}
spec: {selector: {app: prometheus}, ports: [{port: 9090}]}
---
apiVersion: v1
kind: Service
metadata: {name: alertmanager, namespace: monitoring}
spec: {selector: {app: alertmanager}, ports: [{port: 9093}]}
