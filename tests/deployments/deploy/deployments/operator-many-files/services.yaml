apiVersion: v1
kind: Service
metadata: {name: alertmanager-main, namespace: monitoring, labels: {alertmanager: main}}
spec:
  selector: {alertmanager: main}
  sessionAffinity: ClientIP
  ports: [{name: web, port: 9093, targetPort: web}]
---
apiVersion: v1
kind: Service
metadata: {name: prometheus-k8s, namespace: monitoring, labels: {prometheus: k8s}}
spec:
  selector: {prometheus: k8s}
  sessionAffinity: ClientIP
  ports: [{name: web, port: 9090, targetPort: web}]
