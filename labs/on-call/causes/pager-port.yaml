name: Wrong port
level: 1
case: rota
complaint: missing
stage: delivery
exercise: ill-pager
answers: {where: receiver}
change: The addresses of the receivers were updated.
title: The receiver had a wrong port
text: >-
  The pager listens on port 8080, so every request was refused. The heartbeat uses another receiver, and proves
  nothing about this one.
hint: Read the log of an Alertmanager, and compare it with the address of the pager.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: 'pager:8080'
    with: 'pager:8008'
evidence:
  - 'pager:8008'
  - 'log: .*Notify (attempt|for alerts) failed'
  - 'alertmanager_notification(s|_requests)_failed_total.* [1-9]'
proof:
  run: >-
    t=T$(date +%s); amtool --alertmanager.url=http://127.0.0.1:9094 alert add $t severity=critical; sleep 5;
    curl -s 127.0.0.1:5001/api/notifications | grep -q $t && echo arrived || echo lost
  prints: 'lost'
  repaired: 'arrived'
warning: >-
  increase(alertmanager_notification_requests_failed_total[10m]) > 0
