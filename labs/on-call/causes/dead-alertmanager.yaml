complaint: missing-in-upgrade
stage: sending
exercise: three-ways-to-leave
title: "{{alertmanager-2}} had crashed, and nobody knew"
text: >-
  Nothing restarted it, and no rule watched it. The upgrade then stopped the only Alertmanager that was left.
hint: Does each server on {{mon-2}} answer?
setup: [{kill: alertmanager-2}]
repair: [{start: alertmanager-2}]
proof:
  run: >-
    promtool query instant http://127.0.0.1:9091 'up{instance="alertmanager-2:9093"}'
  prints: '=> 0'
warning: >-
  up{job="monitoring"} == 0
