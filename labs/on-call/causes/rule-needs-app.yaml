name: Rule needs the app
level: 2
case: sleep
complaint: resolved
stage: rule
answers: {where: rule}
change: An alert was limited to apps that have traffic.
title: The rule needed a metric of the failed app
text: >-
  A target that is down delivers no metrics. When its last sample had left the range, the rule found nothing, and the
  alert resolved.
hint: Stop {{shop}} for 20 s, and query each part of the rule's expression.
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'up{job="shop"} == 0'
    with: 'up{job="shop"} == 0 and on(instance) max_over_time(http_requests_total[13s]) > 0'
setup: [{wait: 2s}] # until both servers have seen it up
evidence:
  - 'max_over_time\(http_requests_total'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"query":"[^,]*'
  prints: 'http_requests_total[13s]'
