name: Not reloaded
level: 1
case: sale
complaint: missing
stage: rule
exercise: half-a-reload
answers: {where: rule}
title: The corrected rule was never reloaded
text: >-
  The files were right, but both servers still ran an older rule with another job. Prometheus reads its files only at
  a start or a reload.
hint: Compare the rules that Prometheus has loaded with those in its files.
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: 'job="shop"'
    with: 'job="shop-v1"'
setup:
  - wait: 1s # the files change only after the start
  - config.set: {node: prometheus-1, file: /etc/prometheus/apps.yml, path: groups.0.rules.0.expr, value: 'up{job="shop"} == 0'}
  - config.set: {node: prometheus-2, file: /etc/prometheus/apps.yml, path: groups.0.rules.0.expr, value: 'up{job="shop"} == 0'}
repair: [{reload: prometheus-1}, {reload: prometheus-2}]
prevention: No metric compares a file with what is loaded. A deployment must reload, and check that it worked.
evidence:
  - 'shop-v1'
  - 'prometheus_config_last_reload_success_timestamp'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"query":"[^,]*'
  prints: 'shop-v1'
