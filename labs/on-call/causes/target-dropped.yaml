name: Dropped target
level: 2
case: taxis
complaint: resolved-in-upgrade
stage: rule
exercise: two-opinions
answers: {where: scrape}
title: "{{prometheus-2}} did not scrape {{shop}}"
text: >-
  Its `relabel_configs` dropped the target, because a regular expression must match the whole address. When
  {{prometheus-1}} stopped, nobody renewed the alert, and Alertmanager let it expire.
hint: Compare the targets of both Prometheus servers.
edits:
  - at: prometheus-2
    file: prometheus.yml
    replace: '- job_name: shop'
    with: "- job_name: shop\n    relabel_configs:\n      - {action: keep, source_labels: [__address__], regex: shop}"
evidence:
  - 'action: keep, source_labels'
  - '^prometheus-2 prometheus\.yml.* relabel_configs:'
proof:
  run: >-
    curl -s '127.0.0.1:9091/api/v1/targets?state=dropped'
  prints: 'shop:8080'
warning: >-
  absent(up{job="shop"})
