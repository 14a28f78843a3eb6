apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: monitoring
resources:
- namespace.yaml
- alertmanager.yaml
- prometheus.yaml
- network-policy.yaml
# The names get a hash of the content: a changed file rolls the pods, one at a time.
configMapGenerator:
- name: prometheus
  files: [conf/prometheus.yml, conf/rules.yml, conf/ha.yml]
secretGenerator:
# A Secret, because the addresses of receivers usually are one.
- name: alertmanager
  files: [conf/alertmanager.yml]
images:
- name: prom/prometheus
  newTag: v3.13.2
- name: prom/alertmanager
  newTag: v0.34.0
