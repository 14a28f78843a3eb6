# Limits which pods can connect to the Alertmanagers. Remove it if your network does not support policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: alertmanager
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: halab-ha}
    ports:
    - {port: web, protocol: TCP}
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: halab-ha}
    ports:
    # Gossip needs both. With only one, the Alertmanagers lose each other.
    - {port: gossip-tcp, protocol: TCP}
    - {port: gossip-udp, protocol: UDP}
