apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: alertmanager-main, namespace: monitoring}
spec: {maxUnavailable: 1, selector: {matchLabels: {alertmanager: main}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: prometheus-k8s, namespace: monitoring}
spec: {minAvailable: 1, selector: {matchLabels: {prometheus: k8s}}}
