# Gives each Alertmanager its own name: alertmanager-1.alertmanager, alertmanager-2.alertmanager.
# This is not a load balancer. Do not put one between Prometheus and the Alertmanagers.
apiVersion: v1
kind: Service
metadata:
  name: alertmanager
  labels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
spec:
  clusterIP: None
  # The Alertmanagers must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
  ports:
  - {name: web, port: 9093}
  # Gossip needs both: UDP for probes, TCP for full state syncs.
  - {name: gossip-tcp, port: 9094, protocol: TCP}
  - {name: gossip-udp, port: 9094, protocol: UDP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: alertmanager
spec:
  # Draining nodes stops only one Alertmanager at a time.
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: alertmanager
  labels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
spec:
  serviceName: alertmanager
  replicas: 2
  # Numbers the pods from 1, as in the lab. This needs Kubernetes 1.27. Older versions start with 0. Then also change
  # the numbers in the configuration.
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # A new pod has time to get the notification log before the next one stops.
  minReadySeconds: 30
  selector:
    matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
  template:
    metadata:
      labels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          # Never two on one node. If your cluster has only one node, the second pod never starts. Use
          # preferredDuringSchedulingIgnoredDuringExecution there.
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 60
      containers:
      - name: alertmanager
        image: prom/alertmanager
        args:
        - --config.file=/etc/alertmanager/alertmanager.yml
        - --storage.path=/alertmanager
        # Without this flag, Alertmanager looks for a private address. In some clusters, pods have none.
        # The brackets suit IPv4 and IPv6.
        - --cluster.advertise-address=[$(POD_IP)]:9094
        - --cluster.peer=alertmanager-1.alertmanager:9094
        - --cluster.peer=alertmanager-2.alertmanager:9094
        # Pod addresses are reused. The label keeps Alertmanagers of other clusters out. The timeout makes Alertmanager
        # forget a dead address after 5 minutes, not after 6 hours.
        - --cluster.label=monitoring/alertmanager
        - --cluster.reconnect-timeout=5m
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        ports:
        - {name: web, containerPort: 9093}
        - {name: gossip-tcp, containerPort: 9094, protocol: TCP}
        - {name: gossip-udp, containerPort: 9094, protocol: UDP}
        readinessProbe:
          httpGet: {path: /-/ready, port: web}
        livenessProbe:
          httpGet: {path: /-/healthy, port: web}
          failureThreshold: 10
        resources:
          requests: {cpu: 10m, memory: 64Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: config, mountPath: /etc/alertmanager, readOnly: true}
        - {name: data, mountPath: /alertmanager}
      volumes:
      - name: config
        secret: {secretName: alertmanager}
  # Each Alertmanager needs its own volume, for silences and the notification log.
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
