name: Failed reload
level: 2
case: quiet
first_number: 100000
complaint: missing
stage: routing
exercise: half-a-reload
answers: {where: route}
title: The corrected routes were refused at the reload
text: >-
  The new file names a receiver that does not exist. So both Alertmanagers kept their old routes, which expect another
  severity. After a restart, neither would have come up.
hint: Compare the routes that Alertmanager has loaded with those in its file, and read its log.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: '[severity="critical"]'
    with: '[severity="page"]'
setup:
  - wait: 1s # the files change only after the start
  - config.set: {node: alertmanager-1, file: /etc/alertmanager/alertmanager.yml, path: route.routes.2.matchers.0, value: 'severity="critical"'}
  - config.set: {node: alertmanager-2, file: /etc/alertmanager/alertmanager.yml, path: route.routes.2.matchers.0, value: 'severity="critical"'}
  - config.set: {node: alertmanager-1, file: /etc/alertmanager/alertmanager.yml, path: route.routes.2.receiver, value: on-call}
  - config.set: {node: alertmanager-2, file: /etc/alertmanager/alertmanager.yml, path: route.routes.2.receiver, value: on-call}
  - reload: alertmanager-1
  - reload: alertmanager-2
repair:
  - config.set: {node: alertmanager-1, file: /etc/alertmanager/alertmanager.yml, path: route.routes.2.receiver, value: pager}
  - config.set: {node: alertmanager-2, file: /etc/alertmanager/alertmanager.yml, path: route.routes.2.receiver, value: pager}
  - reload: alertmanager-1
  - reload: alertmanager-2
evidence:
  - 'receiver: on-call'
  - 'undefined receiver "on-call"'
  - 'alertmanager_config_last_reload_successful 0'
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep ^alertmanager_config_last_reload_successful
  prints: 'successful 0'
  repaired: 'successful 1'
warning: >-
  alertmanager_config_last_reload_successful == 0
