name: Wrong scheme
level: 2
case: taxis
complaint: resolved-in-upgrade
stage: sending
exercise: false-all-clear
answers: {where: sending}
title: No alert of {{prometheus-2}} ever arrived
text: >-
  It spoke HTTPS to Alertmanagers that serve plain HTTP. When {{prometheus-1}} stopped, nobody renewed the alert, and
  Alertmanager let it expire.
hint: Which Alertmanagers does {{prometheus-2}} send to, and what does its log say?
edits:
  - at: prometheus-2
    file: prometheus.yml
    replace: 'scheme: http'
    with: 'scheme: https'
evidence:
  - 'scheme: https'
  - 'log: .*Error sending alerts.*https://'
  - 'prometheus_notifications_errors_total.*https://.* [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/alertmanagers
  prints: 'https://'
warning: >-
  rate(prometheus_notifications_errors_total[30s]) > 0
