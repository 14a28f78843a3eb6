name: Rule sees a change
level: 2
case: sleep
complaint: resolved
stage: rule
answers: {where: rule}
title: The rule saw only the start of the outage
text: >-
  It required a change of `up` within 12 s. Once the outage was older, the rule was no longer true. “Resolved” means
  only that.
hint: Stop {{shop}} for 20 s, and query each part of the rule's expression.
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'up{job="shop"} == 0'
    with: 'up{job="shop"} == 0 and changes(up[12s]) > 0'
setup: [{wait: 2s}] # until both servers have seen it up
evidence:
  - 'changes\(up'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"query":"[^,]*'
  prints: 'changes(up[12s])'
