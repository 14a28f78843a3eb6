name: Early reminder
level: 1
case: echo
complaint: twice
stage: routing
exercise: when-will-it-ring
answers: {where: route}
change: The timers were shortened for a test.
title: The second page was a reminder
text: "`repeat_interval` was 2 seconds instead of some hours. The route for the pager inherits it from the root."
hint: Who sent the pages, and how much time lay between them?
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: 'repeat_interval: 4h'
    with: 'repeat_interval: 2s'
evidence:
  - 'repeat_interval(: |=)2s'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 config show | grep repeat_interval
  prints: 'repeat_interval: 2s'
  repaired: 'repeat_interval: 4h'
