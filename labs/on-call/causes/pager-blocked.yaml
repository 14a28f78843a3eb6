name: Pager blocked
level: 2
case: spare
complaint: missing-in-upgrade
stage: delivery
exercise: ill-pager
answers: {where: network}
title: A firewall kept {{alertmanager-2}} from the pager
text: >-
  Only {{mon-1}} was allowed to reach the pager. As long as {{alertmanager-1}} ran, each page still arrived.
hint: >-
  A firewall is at work between {{alertmanager-2}} and pager. To open it, {{do heal $alertmanager-2 pager}}.
setup:
  - block.port: {a: alertmanager-2, b: pager, port: 8080}
repair:
  - heal: {a: alertmanager-2, b: pager}
evidence:
  - '^alertmanager-2 log: .*Notify (attempt|for alerts) failed'
  - '^alertmanager-2 .*alertmanager_notification(s|_requests)_failed_total.* [1-9]'
proof:
  run: >-
    t=T$(date +%s); amtool --alertmanager.url=http://127.0.0.1:9094 alert add $t severity=critical; sleep 5;
    curl -s 127.0.0.1:5001/api/notifications | grep -q $t && echo arrived || echo lost
  prints: 'lost'
  repaired: 'arrived'
warning: >-
  increase(alertmanager_notification_requests_failed_total[10m]) > 0
