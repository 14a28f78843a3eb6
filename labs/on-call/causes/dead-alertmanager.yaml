name: Dead Alertmanager
level: 1
case: upgrade
complaint: missing-in-upgrade
stage: servers
exercise: three-ways-to-leave
answers: {where: process}
change: A machine got a lower memory limit.
title: "{{alertmanager-2}} had crashed, and nobody knew"
text: >-
  Nothing restarted it, and no rule watched it. The upgrade then stopped the only Alertmanager that was left.
hint: Does each server on {{mon-2}} answer?
setup: [{kill: alertmanager-2}]
repair: [{start: alertmanager-2}]
evidence:
  - '^alertmanager-2 metrics: \(no response\)'
  - 'log: .*Error sending alerts.*alertmanager-2'
  - 'prometheus_notifications_errors_total.*alertmanager-2.* [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/query -d 'query=up{instance="alertmanager-2:9093"}'
  prints: '"0"]'
  repaired: '"1"]'
warning: >-
  up{job="monitoring"} == 0
