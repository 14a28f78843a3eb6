name: One Alertmanager
level: 1
case: upgrade
complaint: missing-in-upgrade
stage: sending
exercise: tell-every-one
answers: {where: sending}
title: Prometheus knew only {{alertmanager-1}}
text: >-
  Gossip shares silences and the notification log, but no alerts. So {{alertmanager-2}} never had the alert. Each
  Prometheus must list every Alertmanager.
hint: Which Alertmanagers does {{prometheus-2}} send to, and what does its log say?
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: "            - alertmanager-2:9093\n"
    with: ''
evidence:
  - 'prometheus\.yml.* - alertmanager-1:9093$'
  - 'prometheus_notifications_alertmanagers_discovered 1$'
proof:
  run: >-
    curl -s 127.0.0.1:9091/metrics | grep ^prometheus_notifications_alertmanagers
  prints: discovered 1
  repaired: 'discovered 2'
warning: >-
  prometheus_notifications_alertmanagers_discovered < 2
