name: Broken template
level: 2
case: green
first_number: 100000
variant: gateway
complaint: missing
stage: delivery
answers: {where: receiver}
title: The receiver used a template that does not exist
text: >-
  The URL of the pager calls a template that no file defines. The configuration loads all the same, because templates
  run only for a notification.
hint: Read the log of an Alertmanager. Does a request leave it at all?
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: http://pager:8080/
    with: '''http://pager:8080/{{ template "team.path" . }}'''
evidence:
  - 'team\.path'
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
