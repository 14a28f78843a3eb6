name: Two webhooks
level: 1
case: echo
first_number: 100000
variant: gateway
complaint: twice
stage: delivery
answers: {where: receiver}
title: The receiver listed the pager twice
text: >-
  Each entry of `webhook_configs` is an integration with its own entry in the notification log. Gossip worked, and one
  Alertmanager sent both pages.
hint: Who sent the pages, and how much time lay between them?
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: http://pager:8080/
    with: "http://pager:8080/\n      - url: http://pager:8080/v2"
evidence:
  - 'pager:8080/v2'
  - 'receiver=pager integration=webhook\[1\]'
proof:
  run: >-
    t=T$(date +%s); for a in 127.0.0.1:9093 127.0.0.1:9094; do amtool --alertmanager.url=http://$a alert add $t
    severity=critical --end=2099-01-01T00:00:00Z; done; sleep 7;
    echo pages: $(curl -s 127.0.0.1:5001/api/notifications | grep -o '"groupKey":[^,]*' | grep -c $t)
  prints: 'pages: 2'
  repaired: 'pages: 1'
