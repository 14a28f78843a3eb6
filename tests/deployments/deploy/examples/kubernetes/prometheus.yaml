# Gives each server a name of its own: prometheus-1.prometheus, prometheus-2.prometheus.
apiVersion: v1
kind: Service
metadata:
  name: prometheus
  labels: {app.kubernetes.io/name: prometheus}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: prometheus}
  ports:
  - {name: web, port: 9090}
---
# For dashboards. The two hold slightly different samples: without affinity a graph would jump at every refresh.
apiVersion: v1
kind: Service
metadata:
  name: prometheus-query
  labels: {app.kubernetes.io/name: prometheus}
spec:
  sessionAffinity: ClientIP
  selector: {app.kubernetes.io/name: prometheus}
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
    matchLabels: {app.kubernetes.io/name: prometheus}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
  labels: {app.kubernetes.io/name: prometheus}
spec:
  serviceName: prometheus
  replicas: 2
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # The new one has scraped and evaluated before the other one goes.
  minReadySeconds: 120
  selector:
    matchLabels: {app.kubernetes.io/name: prometheus}
  template:
    metadata:
      labels: {app.kubernetes.io/name: prometheus}
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: prometheus}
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
        # Before the volume is full the oldest blocks go.
        - --storage.tsdb.retention.size=16GB
        env:
        # Becomes the label that tells the two apart; everything else is the same.
        - name: REPLICA
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        ports:
        - {name: web, containerPort: 9090}
        # Reading the write-ahead log back can take minutes. Until then nobody may call the server dead.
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
          limits: {memory: 2Gi}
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
  # A volume for each server, never a shared one and never NFS.
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 20Gi}
