name: Alerts to the gossip port
level: 2
case: spare
first_number: 100000
variant: balancer
complaint: missing-in-maintenance
stage: sending
exercise: tell-every-one
answers: {where: sending}
title: Prometheus sent alerts to the gossip port of {{alertmanager-2}}
text: >-
  The API listens on port 9093, and 9094 is for peers. As long as {{alertmanager-1}} ran, nobody missed the lost
  alerts.
hint: Which Alertmanagers does {{prometheus-2}} send to, and what does its log say?
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: '- alertmanager-2:9093'
    with: '- alertmanager-2:9094'
evidence:
  - '^prometheus.* - alertmanager-2:9094'
  - 'log: .*Error sending alerts.*alertmanager-2:9094'
  - 'prometheus_notifications_errors_total.*alertmanager-2:9094.* [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/alertmanagers
  prints: 'alertmanager-2:9094'
  repaired: 'alertmanager-2:9093'
warning: >-
  rate(prometheus_notifications_errors_total[30s]) > 0
