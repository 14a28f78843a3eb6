name: Value in a label
level: 2
case: green
first_number: 100000
variant: trio
complaint: missing
stage: rule
answers: {where: rule}
title: A label changed at each evaluation
text: >-
  The rule put `$value` into a label. Each new value made a new alert, whose `for` began again, so none ever fired.
  Values belong in annotations.
hint: Query `count_over_time(ALERTS[1h])`. How many alerts were there for one outage?
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'up{job="shop"} == 0'
    with: 'timestamp(up{job="shop"} == 0)'
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'severity: critical'
    with: "severity: critical\n          seen_at: '{{ $value }}'"
evidence:
  - 'seen_at'
  - ': timestamp\('
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"labels":{[^}]*}'
  prints: '$value'
