# For https://pre-commit.com: see docs/check.md. A deployment is checked as a whole, not file by file.
- id: halab-check
  name: high availability of Prometheus and Alertmanager
  description: Says what is not highly available in compose files, units, manifests and configurations.
  entry: halab check
  language: system
  pass_filenames: false
  files: '\.(ya?ml|env|sh|service|conf|rules|container|tmpl)$|(^|/)(default/|Dockerfile)'
