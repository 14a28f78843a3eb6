# Gives each server its own name: prometheus-1.prometheus, prometheus-2.prometheus.
apiVersion: v1
kind: Service
metadata:
  name: prometheus
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
  ports:
  - {name: web, port: 9090}
---
# For dashboards. The two hold slightly different samples. Without affinity, graphs would jump at each refresh.
apiVersion: v1
kind: Service
metadata:
  name: prometheus-query
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
spec:
  sessionAffinity: ClientIP
  selector: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
  ports:
  - {name: web, port: 9090, targetPort: web}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: prometheus
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
spec:
  serviceName: prometheus
  replicas: 2
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # A new server has time to scrape and evaluate before the next one stops.
  minReadySeconds: 120
  selector:
    matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
  template:
    metadata:
      labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 300
      containers:
      - name: prometheus
        image: prom/prometheus
        args:
        - --config.file=/etc/prometheus/prometheus.yml
        - --storage.tsdb.path=/prometheus
        - --storage.tsdb.retention.time=15d
        # Deletes the oldest blocks before the volume is full.
        - --storage.tsdb.retention.size=16GB
        env:
        # Becomes the label that tells the two apart. Everything else is the same.
        - name: REPLICA
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        ports:
        - {name: web, containerPort: 9090}
        # Replaying the write-ahead log can take minutes. Until then, Kubernetes must not restart the server.
        startupProbe:
          httpGet: {path: /-/ready, port: web}
          periodSeconds: 15
          failureThreshold: 60
        readinessProbe:
          httpGet: {path: /-/ready, port: web}
        livenessProbe:
          httpGet: {path: /-/healthy, port: web}
          failureThreshold: 6
        resources:
          requests: {cpu: 100m, memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: config, mountPath: /etc/prometheus, readOnly: true}
        - {name: data, mountPath: /prometheus}
      volumes:
      - name: config
        configMap: {name: prometheus}
  # Each server needs its own volume. Never share one, and never use NFS.
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 20Gi}
