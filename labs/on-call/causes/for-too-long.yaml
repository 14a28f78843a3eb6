name: Long wait
level: 1
case: sale
complaint: missing
stage: rule
exercise: when-will-it-ring
answers: {where: rule}
change: The rules were made less sensitive.
title: The alert never got past pending
text: "The rule had `for: 4m`, which is longer than the outage. Prometheus does not send a pending alert."
hint: Query `count_over_time(ALERTS[1h])`. Which states did the alert reach? The outage lasts 15 s.
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'for: 4s'
    with: 'for: 4m'
evidence:
  - 'for: 4m'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"duration":[0-9]*'
  prints: '"duration":240'
