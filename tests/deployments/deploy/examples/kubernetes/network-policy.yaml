# Who may speak to the Alertmanagers. Remove it where the network has no policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: alertmanager
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: alertmanager}
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/name: prometheus}
    ports:
    - {port: web, protocol: TCP}
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/name: alertmanager}
    ports:
    # Both, or the members keep losing each other.
    - {port: gossip-tcp, protocol: TCP}
    - {port: gossip-udp, protocol: UDP}
