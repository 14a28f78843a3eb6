name: Always muted
level: 2
case: quiet
complaint: missing
stage: routing
answers: {where: route}
change: The time interval of the migration was tidied up.
title: The route was active only in the past
text: >-
  The route had `active_time_intervals` instead of `mute_time_intervals`. Outside that one month of 2021, it was
  always muted.
hint: At which times may the route for the pager notify?
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: mute_time_intervals
    with: active_time_intervals
evidence:
  - 'active_time_intervals'
  - 'years: \["2021"\]'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 config show | grep -A1 _time_intervals
  prints: 'active_time_intervals'
  repaired: 'mute_time_intervals'
