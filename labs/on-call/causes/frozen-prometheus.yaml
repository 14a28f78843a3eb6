complaint: missing-in-upgrade
stage: rule
exercise: lose-one-prometheus
title: "{{prometheus-2}} had been frozen for a while"
text: >-
  Its process existed, but did nothing. {{prometheus-1}} did all the work, heartbeat included. A pair hides its first
  failure, unless the servers watch each other.
hint: Does each server on {{mon-2}} answer?
setup: [{pause: prometheus-2}]
repair: [{resume: prometheus-2}]
proof:
  run: >-
    curl -sS -m 3 127.0.0.1:9091/-/healthy
  prints: timed out
warning: >-
  up{job="monitoring"} == 0
