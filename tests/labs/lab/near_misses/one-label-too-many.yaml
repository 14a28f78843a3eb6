# What looks like the right deed and is not.
- step: break
  name: the Prometheus servers are stopped instead
  do: [{stop: prometheus-1}, {stop: prometheus-2}]
  for: 15s
  not: [c1, c2]
- step: repair
  name: the files are read again, unchanged
  do: [{reload: prometheus-1}, {reload: prometheus-2}]
  for: 15s
  not: [c4, c5, gone]
- step: again
  name: the label is back
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs.0.regex, value: other}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs.0.regex, value: other}
    - reload: prometheus-1
    - reload: prometheus-2
    - stop: app
  for: 15s
  not: [c6, c7]
- step: again
  name: both Alertmanagers are stopped, so none has an alert
  do: [{wait: 3s}, {stop: {node: app}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 20s
  not: [c6]
- step: again
  name: the app is only restarted
  do: [{restart: app}]
  for: 15s
  not: [c6, c7]
- step: repair
  name: one server gives its alerts the other's label
  do:
    - start: app
    - wait: 10s
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, value: "[{target_label: replica, replacement: b}]"}
    - reload: prometheus-1
  for: 15s
  ticks: [c4, c5, gone, survives]
- step: repair
  name: one server gives its alerts a third label
  do:
    - start: app
    - wait: 10s
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, value: "[{target_label: replica, replacement: c}]"}
    - reload: prometheus-1
  for: 15s
  not: [c4]
- step: repair
  name: only one server drops the label
  do:
    - start: app
    - wait: 10s
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, value: "[{action: labeldrop, regex: replica}]"}
    - reload: prometheus-1
  for: 15s
  not: [c4]
- step: goal
  name: only one server drops the label
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, value: "[{action: labeldrop, regex: replica}]"}
    - reload: prometheus-1
    - play: {}
  not: [single]
  says: Compare the labels
- step: goal
  name: both servers get the same external label
  do:
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, value: a}
    - reload: prometheus-2
    - play: {}
  not: [apart]
  says: remove it only from alerts
