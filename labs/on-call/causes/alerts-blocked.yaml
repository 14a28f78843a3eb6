name: Alerts blocked
level: 2
case: spare
complaint: missing-in-upgrade
stage: sending
exercise: tell-every-one
answers: {where: network}
title: A firewall kept {{prometheus-2}} from {{alertmanager-2}}
text: >-
  An alert has four ways to an Alertmanager, and one was blocked. Nobody noticed until the upgrade took away the other
  three.
hint: >-
  A firewall is at work between {{prometheus-2}} and {{alertmanager-2}}. To open it,
  {{do heal $prometheus-2 $alertmanager-2}}.
setup:
  - block.port: {a: prometheus-2, b: alertmanager-2, port: 9093}
repair:
  - heal: {a: prometheus-2, b: alertmanager-2}
evidence:
  - '^prometheus-2 log: .*Error sending alerts.*alertmanager-2'
  - '^prometheus-2 .*prometheus_notifications_errors_total.*alertmanager-2.* [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/targets | grep -o '"lastError":"[^,]*,'
  prints: 'alertmanager-2:9093'
warning: >-
  rate(prometheus_notifications_errors_total[30s]) > 0
