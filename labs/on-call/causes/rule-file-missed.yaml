name: Missed rule file
level: 1
case: sale
complaint: missing
stage: rule
answers: {where: rule}
title: The file with the rule was never loaded
text: >-
  `rule_files` named `apps.yaml`, but the file is `apps.yml`. A pattern that matches no file is no error. The
  heartbeat has its own file, so it went on.
hint: Compare the rules that Prometheus has loaded with those in its files.
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: '- apps.yml'
    with: '- apps.yaml'
evidence:
  - '- apps\.yaml'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -c ShopDown
  prints: '0'
  repaired: '1'
warning: >-
  absent(prometheus_rule_group_rules{rule_group=~".*;apps"})
