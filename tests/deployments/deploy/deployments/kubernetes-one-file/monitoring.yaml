apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus-config, namespace: monitoring}
data:
  prometheus.yml: |
    global:
      scrape_interval: 30s
      evaluation_interval: 30s
      external_labels:
        cluster: prod
        replica: $(POD_NAME)
    alerting:
      alert_relabel_configs:
      - regex: replica
        action: labeldrop
      alertmanagers:
      - dns_sd_configs:
        - names: [alertmanager-headless.monitoring.svc.cluster.local]
          type: A
          port: 9093
    rule_files: [/etc/prometheus/rules/*.yaml]
    scrape_configs:
    - job_name: prometheus
      static_configs:
      - targets: [prometheus-0.prometheus-headless:9090, prometheus-1.prometheus-headless:9090]
    - job_name: alertmanager
      static_configs:
      - targets: [alertmanager-0.alertmanager-headless:9093, alertmanager-1.alertmanager-headless:9093, alertmanager-2.alertmanager-headless:9093]
    - job_name: kubernetes-pods
      kubernetes_sd_configs: [{role: pod}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape]
        action: keep
        regex: "true"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus-rules, namespace: monitoring}
data:
  meta.yaml: |
    groups:
    - name: meta
      rules:
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none}
      - alert: MonitoringDown
        expr: up{job=~"prometheus|alertmanager"} == 0
        for: 5m
        labels: {severity: critical}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: alertmanager-config, namespace: monitoring}
data:
  alertmanager.yml: |
    route:
      receiver: slack
      group_by: [alertname, namespace]
      routes:
      - receiver: deadman
        matchers: [alertname="Watchdog"]
        repeat_interval: 5m
    receivers:
    - name: slack
      slack_configs:
      - api_url_file: /etc/secrets/slack
        channel: '#ops'
    - name: deadman
      webhook_configs:
      - url: https://events.pagerduty.com/x-ere/heartbeat
---
apiVersion: v1
kind: Service
metadata: {name: prometheus-headless, namespace: monitoring}
spec:
  clusterIP: None
  selector: {app: prometheus}
  ports: [{name: http, port: 9090}]
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring}
spec:
  sessionAffinity: ClientIP
  selector: {app: prometheus}
  ports: [{name: http, port: 9090}]
---
apiVersion: v1
kind: Service
metadata: {name: alertmanager-headless, namespace: monitoring}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: alertmanager}
  ports:
  - {name: http, port: 9093}
  - {name: mesh-tcp, port: 9094, protocol: TCP}
  - {name: mesh-udp, port: 9094, protocol: UDP}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: prometheus, namespace: monitoring}
spec:
  serviceName: prometheus-headless
  replicas: 2
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      securityContext: {runAsUser: 65534, fsGroup: 65534}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {app: prometheus}}
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config
        image: busybox:1.36
        command: [sh, -c, 'sed "s/\$(POD_NAME)/$POD_NAME/" /config/prometheus.yml > /out/prometheus.yml']
        env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        volumeMounts: [{name: config, mountPath: /config}, {name: out, mountPath: /out}]
      containers:
      - name: prometheus
        image: prom/prometheus:v2.55.0
        args: [--config.file=/out/prometheus.yml, --storage.tsdb.path=/data, --storage.tsdb.retention.time=15d]
        ports: [{containerPort: 9090}]
        volumeMounts:
        - {name: out, mountPath: /out}
        - {name: rules, mountPath: /etc/prometheus/rules}
        - {name: data, mountPath: /data}
      volumes:
      - {name: out, emptyDir: {}}
      - {name: config, configMap: {name: prometheus-config}}
      - {name: rules, configMap: {name: prometheus-rules}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: alertmanager, namespace: monitoring}
spec:
  serviceName: alertmanager-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: alertmanager}}
  template:
    metadata: {labels: {app: alertmanager}}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: alertmanager}}
      containers:
      - name: alertmanager
        image: prom/alertmanager:v0.27.0
        env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
        args:
        - --config.file=/etc/alertmanager/alertmanager.yml
        - --storage.path=/data
        - --cluster.advertise-address=$(POD_IP):9094
        - --cluster.peer=alertmanager-headless:9094
        - --cluster.label=monitoring/alertmanager
        - --cluster.reconnect-timeout=5m
        volumeMounts: [{name: config, mountPath: /etc/alertmanager}, {name: data, mountPath: /data}]
      volumes:
      - {name: config, configMap: {name: alertmanager-config}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: prometheus, namespace: monitoring}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: prometheus}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: alertmanager, namespace: monitoring}
spec: {minAvailable: 2, selector: {matchLabels: {app: alertmanager}}}
