apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus-config, namespace: observability}
data:
  prometheus.yaml.tmpl: |
    global:
      scrape_interval: 30s
      external_labels:
        cluster: prod
        prometheus_replica: $(POD_NAME)
    alerting:
      alert_relabel_configs:
      - {regex: prometheus_replica, action: labeldrop}
      alertmanagers:
      - kubernetes_sd_configs: [{role: endpoints, namespaces: {names: [observability]}}]
        relabel_configs:
        - {source_labels: [__meta_kubernetes_service_name], regex: alertmanager, action: keep}
    scrape_configs:
    - job_name: pods
      kubernetes_sd_configs: [{role: pod}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: prometheus, namespace: observability, labels: {app: prometheus}}
spec:
  replicas: 2
  serviceName: prometheus
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: prometheus}}
      containers:
      - name: prometheus
        image: quay.io/prometheus/prometheus:v2.54.1
        args:
        - --config.file=/etc/prometheus-shared/prometheus.yaml
        - --storage.tsdb.path=/var/prometheus
        - --storage.tsdb.min-block-duration=2h
        - --storage.tsdb.max-block-duration=2h
        - --web.enable-lifecycle
        volumeMounts:
        - {name: config-shared, mountPath: /etc/prometheus-shared}
        - {name: data, mountPath: /var/prometheus}
      - name: thanos
        image: quay.io/thanos/thanos:v0.36.1
        args:
        - sidecar
        - --tsdb.path=/var/prometheus
        - --prometheus.url=http://127.0.0.1:9090
        - --reloader.config-file=/etc/prometheus/prometheus.yaml.tmpl
        - --reloader.config-envsubst-file=/etc/prometheus-shared/prometheus.yaml
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        volumeMounts:
        - {name: config, mountPath: /etc/prometheus}
        - {name: config-shared, mountPath: /etc/prometheus-shared}
        - {name: data, mountPath: /var/prometheus}
      volumes:
      - {name: config, configMap: {name: prometheus-config}}
      - {name: config-shared, emptyDir: {}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: prometheus, namespace: observability}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: prometheus}}}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: observability}
spec: {clusterIP: None, selector: {app: prometheus}, ports: [{name: http, port: 9090}, {name: grpc, port: 10901}]}
