name: Reversed inhibition
level: 2
case: quiet
first_number: 100000
variant: two-alerts
complaint: missing
stage: routing
exercise: rolling-upgrade
answers: {where: route}
title: A warning inhibited the critical alert
text: >-
  The outage also fires MetricsMissing. An inhibition rule should hide that warning, but its source and its target had
  changed places.
hint: Stop {{shop}}, and read the state of its alert on an Alertmanager.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: 'source_matchers: [severity="critical", team'
    with: 'source_matchers: [severity="warning", team'
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: 'target_matchers: [severity="warning"]'
    with: 'target_matchers: [severity="critical"]'
evidence:
  - 'source_matchers: .severity="warning"'
  - 'target_matchers: .severity="critical"'
proof:
  run: >-
    t=T$(date +%s); for s in warning critical; do amtool --alertmanager.url=http://127.0.0.1:9094 alert add $t
    team=test severity=$s; done; amtool --alertmanager.url=http://127.0.0.1:9094 alert query --active --inhibited
    $t severity=critical
  prints: 'suppressed'
  repaired: 'active'
