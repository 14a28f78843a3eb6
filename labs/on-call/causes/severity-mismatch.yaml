name: Capital letter
level: 1
case: rota
complaint: missing
stage: rule
answers: {where: [rule, route]}
title: No route matched the alert's severity
text: >-
  The rule said `Critical`, and the route `critical`. Matchers are case-sensitive, so the alert went to the default
  receiver, the chat.
hint: Take the labels of the alert through the routes, from the top.
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'severity: critical'
    with: 'severity: Critical'
evidence:
  - 'severity(: |=")Critical'
  - 'matchers: \[severity="critical"\]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"severity":"[A-Za-z]*"'
  prints: '"Critical"'
  repaired: '"critical"'
warning: >-
  count_over_time(ALERTS{severity!~"critical|warning|none"}[1h])
