name: Group keys
level: 2
case: rescuers
complaint: twice
stage: routing
exercise: half-a-reload
answers: {where: route}
title: The two Alertmanagers had different group keys
text: >-
  Both routes matched the alert, but their matchers were written differently. The matchers are part of the group key,
  so neither found the other's log entry.
hint: Compare the route for the pager on both Alertmanagers, letter by letter.
edits:
  - at: alertmanager-2
    file: alertmanager.yml
    replace: '[severity="critical"]'
    with: '[severity=~"critical|page"]'
prevention: >-
  Keep both files identical. Then an alert on different values of `alertmanager_config_hash` finds each difference.
evidence:
  - 'alertmanager\.yml.*matchers: \[severity=(~"critical\|page"|"critical")\]'
  - 'alertmanager_config_hash'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 config show | grep severity=
  prints: critical|page
