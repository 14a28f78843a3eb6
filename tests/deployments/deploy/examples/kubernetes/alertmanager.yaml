# Gives every member a name of its own: alertmanager-1.alertmanager, alertmanager-2.alertmanager. It is no load
# balancer, and there must be none between Prometheus and the Alertmanagers.
apiVersion: v1
kind: Service
metadata:
  name: alertmanager
  labels: {app.kubernetes.io/name: alertmanager}
spec:
  clusterIP: None
  # Members have to find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: alertmanager}
  ports:
  - {name: web, port: 9093}
  # Gossip needs both: probes go over UDP, whole states over TCP.
  - {name: gossip-tcp, port: 9094, protocol: TCP}
  - {name: gossip-udp, port: 9094, protocol: UDP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: alertmanager
spec:
  # A drained node may take one member with it, never both.
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: alertmanager}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: alertmanager
  labels: {app.kubernetes.io/name: alertmanager}
spec:
  serviceName: alertmanager
  replicas: 2
  # The lab counts from 1. Needs Kubernetes 1.27; before it the pods are -0 and -1, also in the configuration.
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # A new member gets the list of what was sent before the next one goes.
  minReadySeconds: 30
  selector:
    matchLabels: {app.kubernetes.io/name: alertmanager}
  template:
    metadata:
      labels: {app.kubernetes.io/name: alertmanager}
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          # Never two on one node. On a cluster of a single node the second pod waits for ever: say preferred there.
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: alertmanager}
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
        # The pod's address, said outright: left alone, Alertmanager looks for one of a private range, which the pods of
        # some clusters do not have.
        - --cluster.advertise-address=$(POD_IP):9094
        - --cluster.peer=alertmanager-1.alertmanager:9094
        - --cluster.peer=alertmanager-2.alertmanager:9094
        # Pods' addresses are used again. The label keeps strangers out; the timeout forgets a dead address after
        # minutes, not after six hours.
        - --cluster.label=monitoring/alertmanager
        - --cluster.reconnect-timeout=5m
        env:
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
          limits: {memory: 256Mi}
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
  # A volume for each member: it holds the silences and the list of what was sent.
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
