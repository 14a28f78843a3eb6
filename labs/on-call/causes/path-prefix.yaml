name: Path prefix
level: 2
case: spare
complaint: missing-in-upgrade
stage: sending
exercise: tell-every-one
answers: {where: sending}
change: A proxy was taken out of service.
title: "{{prometheus-2}} sent its alerts to a wrong path"
text: >-
  Its `path_prefix` belonged to a proxy that is gone, so each request got a 404. {{prometheus-1}} hid that, and kept
  the heartbeat alive.
hint: Which Alertmanagers does {{prometheus-2}} send to, and what does its log say?
edits:
  - at: prometheus-2
    file: prometheus.yml
    replace: '- scheme: http'
    with: "- scheme: http\n      path_prefix: /alerting"
evidence:
  - 'path_prefix: /alerting'
  - 'log: .*Error sending alerts.*/alerting/'
  - 'prometheus_notifications_errors_total.*/alerting/.* [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/alertmanagers
  prints: '/alerting/api/v2/alerts'
warning: >-
  rate(prometheus_notifications_errors_total[30s]) > 0
