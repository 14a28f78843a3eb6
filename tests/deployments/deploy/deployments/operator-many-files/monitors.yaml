apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: prometheus-k8s, namespace: monitoring}
spec: {endpoints: [{port: web}], selector: {matchLabels: {prometheus: k8s}}}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: alertmanager-main, namespace: monitoring}
spec: {endpoints: [{port: web}], selector: {matchLabels: {alertmanager: main}}}
