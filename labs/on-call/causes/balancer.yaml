name: Load balancer
level: 1
case: upgrade
first_number: 100000
variant: balancer
complaint: missing-in-maintenance
stage: sending
exercise: tell-every-one
answers: {where: sending}
title: All alerts went through one load balancer
text: >-
  The balancer runs on {{mon-1}}, and was stopped with it. It may serve people, but Prometheus must send each alert to
  every Alertmanager itself.
hint: Which Alertmanagers does {{prometheus-2}} send to, and what does its log say?
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: "            - alertmanager-1:9093\n"
    with: ''
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: '- alertmanager-2:9093'
    with: '- balancer:9093'
evidence:
  - '^prometheus.*balancer:9093'
  - 'prometheus_notifications_alertmanagers_discovered 1$'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/alertmanagers
  prints: 'balancer'
  repaired: 'alertmanager-2'
warning: >-
  prometheus_notifications_alertmanagers_discovered < 2
