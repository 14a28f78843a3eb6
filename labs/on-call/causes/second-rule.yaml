name: Second rule
level: 2
case: deployment
complaint: silenced
stage: rule
exercise: silence-sync
answers: {where: [rule, silence]}
change: A general rule from a template was added.
title: A second rule paged for the same outage
text: TargetMissing also covers {{shop}}. The silence named only {{ShopDown}}, so it did not match that alert.
hint: Compare the labels of the first page with the matchers of the silence.
edits:
  - at: [prometheus-1, prometheus-2]
    file: heartbeat.yml
    replace: 'severity: none'
    with: "severity: none\n\n      - alert: TargetMissing\n        expr: up{job!~\"monitoring|wiki\"} < 1\n        for: 4s\n        labels:\n          severity: critical"
evidence:
  - 'TargetMissing'
  - 'expr: up\{job!~'
  - 'silence: .*alertname="ShopDown", ?env="production"'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"name":"[A-Z][A-Za-z]*'
  prints: 'TargetMissing'
