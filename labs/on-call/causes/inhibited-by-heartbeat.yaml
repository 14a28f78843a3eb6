complaint: missing
stage: routing
exercise: rolling-upgrade
title: The heartbeat inhibited every alert
text: >-
  Watchdog always fires, and matched the source of the inhibition rule. `equal: [site]` was no limit: a label that
  both alerts lack counts as equal.
hint: Stop {{shop}}, and read the state of its alert on an Alertmanager.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: 'alertname="SiteDown"'
    with: 'severity!~"warning|critical"'
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep 'suppressed_total.* [1-9]'
  prints: 'reason="inhibition"'
