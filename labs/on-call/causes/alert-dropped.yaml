name: Alert dropped
level: 2
case: green
complaint: missing
stage: sending
exercise: one-label-too-many
answers: {where: labels}
title: Prometheus dropped the alert before sending it
text: >-
  `alert_relabel_configs` kept only some severities, and `critical` was not among them. The alert fired, and no log or
  error counter noticed its loss.
hint: Apply `alert_relabel_configs` to the labels of the alert.
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: 'action: drop'
    with: 'action: keep'
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: info|debug
    with: page|warning|none
evidence:
  - 'action: keep$'
  - 'regex: page\|warning\|none'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/status/config | grep -o 'action: [a-z]*'
  prints: 'action: keep'
  repaired: 'action: drop'
