name: Failing rule
level: 2
case: green
complaint: missing
stage: rule
answers: {where: rule}
title: Each evaluation of the rule failed
text: >-
  The rule joins with a selector that must find one series, but a pair has two. The file loads, and the error comes
  only at each evaluation.
hint: Read the health of the rule, and the log of Prometheus.
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'up{job="shop"} == 0'
    with: 'up{job="shop"} * on() group_left(version) prometheus_build_info == 0'
setup: [{wait: 12s}] # until both servers have been scraped
evidence:
  - 'health=err'
  - 'group_left\(version\)'
  - 'log: .*Evaluating rule failed'
  - 'prometheus_rule_evaluation_failures_total.* [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"health":"[a-z]*"'
  prints: '"health":"err"'
warning: >-
  increase(prometheus_rule_evaluation_failures_total[10m]) > 0
