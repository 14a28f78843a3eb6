name: Slow pager
level: 2
case: rescuers
complaint: twice
stage: delivery
exercise: ill-pager
answers: {where: [receiver, cluster]}
title: The pager answered more slowly than the peer waits
text: >-
  The sender writes its log entry only when the pager has answered, after 1.3 s. Its peer waited for 1 s, found no
  entry, and paged again.
hint: Compare the metric `alertmanager_notification_latency_seconds` with `--cluster.peer-timeout`.
setup: [{receiver.slow: {node: pager, by: 1300ms}}]
repair:
  - args.set: {node: alertmanager-1, args: {cluster.peer-timeout: 2s}}
  - restart: alertmanager-1
  - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 2s}}
  - restart: alertmanager-2
evidence:
  - 'cluster\.peer-timeout=1s'
  - 'alertmanager_notification_latency_seconds_(sum|bucket)\{integration="webhook"'
proof:
  run: >-
    t=T$(date +%s); for a in 127.0.0.1:9093 127.0.0.1:9094; do amtool --alertmanager.url=http://$a alert add $t
    severity=critical --end=2099-01-01T00:00:00Z; done; sleep 7;
    echo pages: $(curl -s 127.0.0.1:5001/api/notifications | grep -o '"groupKey":[^,]*' | grep -c $t)
  prints: 'pages: 2'
  repaired: 'pages: 1'
warning: >-
  alertmanager_notification_latency_seconds_count > ignoring(le) alertmanager_notification_latency_seconds_bucket{le="1.0"}
