name: Frozen Prometheus
level: 1
case: upgrade
complaint: missing-in-upgrade
stage: servers
exercise: lose-one-prometheus
answers: {where: process}
title: "{{prometheus-2}} had been frozen for a while"
text: >-
  Its process existed, but did nothing. {{prometheus-1}} did all the work, heartbeat included. A pair hides its first
  failure, unless the servers watch each other.
hint: Does each server on {{mon-2}} answer?
setup: [{pause: prometheus-2}]
repair: [{resume: prometheus-2}]
evidence:
  - '^prometheus-2 metrics: \(no response\)'
proof:
  run: >-
    curl -sS -m 3 127.0.0.1:9091/-/healthy
  prints: timed out
  repaired: 'Healthy'
warning: >-
  up{job="monitoring"} == 0
