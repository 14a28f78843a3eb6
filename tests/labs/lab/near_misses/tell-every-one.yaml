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
- step: repair
  name: the list has the published ports
  do:
    - start: holder
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[127.0.0.1:9093, 127.0.0.1:9094]"}
    - reload: prometheus-1
  not: [c4]
  says: lead to Prometheus itself
- step: repair
  name: the list has the nodes' IP addresses, and one node is still down
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[172.18.0.3:9093, 172.18.0.4:9093]"}
    - reload: prometheus-1
  ticks: [c4, survives]
- step: repair
  name: the addresses are right, but the path is wrong
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-with-list.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.path_prefix, value: /alertmanager}
    - reload: prometheus-1
  not: [c4]
  says: could not deliver
- step: repair
  name: the list is right, and no alert is left to send
  do:
    - start: app-1
    - start: app-2
    - wait: 3s
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-with-list.yml}
    - reload: prometheus-1
  for: 8s
  ticks: [c4]
- step: goal
  name: the file is changed without a reload
  do: [{config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-with-list.yml}}, {play: {}}]
  for: 25s
  not: [both, in-time]
  says: has not read it yet
