apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
spec:
  replicas: 2
  serviceName: prometheus
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: prometheus}
  template:
    metadata:
      labels: {app: prometheus}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: prometheus
        image: prom/prometheus
        readinessProbe:
          httpGet: {path: /-/ready, port: 9090}
          periodSeconds: 2
          failureThreshold: 2
        livenessProbe:
          httpGet: {path: /-/healthy, port: 9090}
          periodSeconds: 3
          failureThreshold: 3
# A real cluster also needs volumeClaimTemplates.
# Here, the lab gives each pod its volume.
