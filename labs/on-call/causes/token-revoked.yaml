name: Revoked token
level: 1
case: rota
first_number: 100000
variant: gateway
complaint: missing
stage: delivery
exercise: ill-pager
answers: {where: receiver}
title: The old gateway refused each page
text: >-
  The receiver still went through the gateway, whose token had been revoked. Alertmanager does not retry a request
  that gets a 401. The pager takes pages directly, on port 8080.
hint: Read the log of an Alertmanager. Who answers its requests, and how?
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: http://pager:8080/
    with: http://gateway:8080/pager
evidence:
  - 'gateway:8080'
  - 'log: .*Notify (attempt|for alerts) failed'
  - 'alertmanager_notification(s|_requests)_failed_total.* [1-9]'
proof:
  run: >-
    t=T$(date +%s); amtool --alertmanager.url=http://127.0.0.1:9094 alert add $t severity=critical; sleep 5;
    curl -s 127.0.0.1:5001/api/notifications | grep -q $t && echo arrived || echo lost
  prints: 'lost'
  repaired: 'arrived'
warning: >-
  increase(alertmanager_notifications_failed_total[10m]) > 0
