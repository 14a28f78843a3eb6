name: Renamed job
level: 1
case: sale
complaint: missing
stage: rule
exercise: watch-the-watchers
answers: {where: [scrape, rule]}
change: The jobs got more specific names.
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
evidence:
  - 'job_name: shop-web'
  - 'up\{job="shop"\} == 0'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/targets | grep -o '"scrapePool":"[^,]*'
  prints: '"shop-web"'
  repaired: '"shop"'
warning: >-
  absent(up{job="shop"})
