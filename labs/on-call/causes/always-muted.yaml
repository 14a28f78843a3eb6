complaint: missing
stage: routing
exercise: when-will-it-ring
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
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep 'suppressed_total.* [1-9]'
  prints: 'reason="active_time_interval"'
