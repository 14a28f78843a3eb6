apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The namespace is not among the resources, so that removing them leaves it alone.
namespace: monitoring
resources:
- alertmanager.yaml
- prometheus.yaml
- network-policy.yaml
# The generated names contain a hash of the content. If you change a file, the pods restart one by one.
configMapGenerator:
- name: prometheus
  files: [conf/prometheus.yml, conf/rules.yml, conf/ha.yml]
secretGenerator:
# A Secret, because the URLs of receivers are usually secret.
- name: alertmanager
  files: [conf/alertmanager.yml]
images:
- name: prom/prometheus
  newTag: v3.13.2
- name: prom/alertmanager
  newTag: v0.34.0
