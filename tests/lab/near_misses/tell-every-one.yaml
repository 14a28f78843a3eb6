# What looks like the right deed and is not.
- step: first
  name: another app is stopped
  do: [{stop: app-2}]
  for: 16s
  not: [c1, c2]
- step: second
  name: another app is stopped
  do: [{stop: app-3}]
  for: 8s
  not: [h1]
- step: crash
  name: the Alertmanager with the alert is only paused
  do: [{pause: holder}]
  not: [c3]
- step: repair
  name: the file is read again, unchanged
  do: [{reload: prometheus-1}]
  for: 15s
  not: [c4]
- step: third
  name: alertmanager-1 is stopped
  do: [{start: holder}, {wait: 5s}, {stop: alertmanager-1}, {stop: app-3}]
  for: 16s
  not: [c5, c6]
- step: crash
  name: it is restarted
  do: [{restart: holder}]
  not: [c3]
- step: repair
  name: a name has a typing error
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[alertmanager-1:9093, aalertmanager-2:9093]"}
    - reload: {node: prometheus-1}
  for: 10s
  not: [c4]
  says: letter by letter
