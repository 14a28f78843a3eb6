complaint: missing
stage: rule
exercise: watch-the-watchers
title: The rule asks for a job that was renamed
text: >-
  The job got a new name, and the rule kept the old one. A selector that finds no series is no error, so the rule
  looked healthy.
hint: Run the rule's selector as a query, without `== 0`.
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: 'job_name: shop'
    with: 'job_name: shop-web'
proof:
  run: >-
    promtool query instant http://127.0.0.1:9091 'up{instance="shop:8080"}'
  prints: 'job="shop-web"'
warning: >-
  absent(up{job="shop"})
