name: Inhibited by the heartbeat
level: 2
case: quiet
complaint: missing
stage: routing
exercise: rolling-upgrade
answers: {where: route}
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
evidence:
  - 'source_matchers: .severity!~'
  - 'equal: \[site\]'
proof:
  run: >-
    t=T$(date +%s); amtool --alertmanager.url=http://127.0.0.1:9094 alert add $t severity=warning;
    amtool --alertmanager.url=http://127.0.0.1:9094 alert query --active --inhibited $t
  prints: 'suppressed'
  repaired: 'active'
