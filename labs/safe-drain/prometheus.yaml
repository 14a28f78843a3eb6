apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
spec:
  replicas: 2
  serviceName: prometheus
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: prometheus
  template:
    metadata:
      labels:
        app: prometheus
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app: prometheus
      containers:
      - name: prometheus
        image: quay.io/prometheus/prometheus:v3.5.0
        readinessProbe:
          httpGet:
            path: /-/healthy
            port: 9090
          periodSeconds: 2
# A real cluster also needs volumeClaimTemplates.
# Here, the lab gives each pod its volume.
