# What looks like the right deed and is not.
- step: write
  name: one rule keeps its old expression
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'up{job="ha"} == 0'}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.1.expr, value: alertmanager_cluster_members < 2}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, value: prometheus_notifications_alertmanagers_discovered < 2}
    - reload: {node: prometheus-1}
  not: [c1, c2]
- step: both
  name: prometheus-2 reads its old file again
  do: [{reload: {node: prometheus-2}}]
  for: 10s
  not: [c3]
- step: death
  name: the Alertmanager is only restarted
  do: [{restart: {node: alertmanager-2}}]
  for: 15s
  not: [c4, c5]
- step: back
  name: the Alertmanager is back, and a Prometheus is stopped
  do: [{stop: {node: prometheus-2}}, {start: {node: alertmanager-2}}]
  not: [c5]
- step: cut
  name: another link is cut
  do: [{partition: {a: prometheus-1, b: prometheus-2}}]
  for: 20s
  not: [c7]
- step: differ
  name: nothing has changed in the file, and the link is still cut
  do: [{reload: {node: alertmanager-2}}]
  for: 15s
  not: [c8, c10]
- step: forget
  name: nothing has changed in the file
  do: [{reload: {node: prometheus-1}}]
  for: 15s
  not: [c9]
- step: write
  name: the Prometheus with the rules is stopped, so none could fire
  do: [{config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: rules-written.yml}}, {reload: {node: prometheus-1}}, {stop: {node: prometheus-1}}]
  for: 15s
  not: [c2]
- step: write
  name: a metric is misspelt
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'up{job="ha"} == 0'}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.1.expr, value: alertmanager_cluster_members < 2}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.2.expr, value: 'min(alertmanager_config_hash) != max(alertmanager_confg_hash)'}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, value: prometheus_notifications_alertmanagers_discovered < 2}
    - reload: {node: prometheus-1}
  for: 12s
  not: [c1]
  says: for which there is no series
- step: write
  name: other expressions with the same effect
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'up{job!="app"} < 1'}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.1.expr, value: 'max_over_time(alertmanager_cluster_members[3s]) != 2'}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.2.expr, value: 'min(alertmanager_config_hash) != max(alertmanager_config_hash)'}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, value: prometheus_notifications_alertmanagers_discovered <= 1}
    - reload: {node: prometheus-1}
  for: 12s
  ticks: [c1, c2]
- step: forget
  name: the rule fires only while no Alertmanager is known
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, value: prometheus_notifications_alertmanagers_discovered < 1}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, value: prometheus_notifications_alertmanagers_discovered < 1}
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-one-address.yml}
    - reload: {node: prometheus-2}
    - reload: {node: prometheus-1}
  for: 20s
  not: [c9]

- step: write
  name: "delta(alertmanager_config_hash[5m]) != 0"
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: rules-written.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.2.expr, value: "delta(alertmanager_config_hash[5m]) != 0"}
    - reload: prometheus-1
  not: [reports]
  says: although both files were equal

- step: write
  name: "1 == prometheus_notifications_alertmanagers_discovered"
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: rules-written.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, value: "1 == prometheus_notifications_alertmanagers_discovered"}
    - reload: prometheus-1
  not: [reports]
  says: no Alertmanager at all

- step: write
  name: ProgramDown covers only the Prometheus servers
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: rules-written.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'up{instance=~"prometheus.*"} == 0'}
    - reload: prometheus-1
  not: [reports]
  says: It has to cover the Alertmanagers, too

- step: both
  name: the copy of ProgramDown does not name the instance
  do:
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, source: rules-written.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'sum(up{job="ha"}) < 4'}
    - reload: prometheus-2
  not: [reports-too]
  says: did not name the program that is down

- step: forget
  name: the other address is deleted
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: '["alertmanager-2:9093"]'}
    - reload: prometheus-1
  for: 15s
  ticks: [c9]

- step: forget
  name: both addresses are deleted
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, value: "{}"}
    - reload: prometheus-1
  for: 16s
  not: [c9]
  says: has no Alertmanager left
