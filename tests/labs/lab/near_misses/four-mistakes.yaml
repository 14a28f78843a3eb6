# What looks like the right deed and is not.
- step: test
  name: both Alertmanagers are running
  do: [{stop: {node: app}}]
  not: [c1]

- step: back
  name: the app is still stopped
  do: [{start: {node: alertmanager-1}}]
  not: [c2]

- step: files
  name: one file is repaired, and the rule has only a new name
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.1, value: "alertmanager-2:9093"}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.alert, value: AppDown}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.alert, value: AppDown}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  not: [c4, c5]

- step: flags
  name: the flags are set and not read
  do:
    - args.set: {node: prometheus-2, args: {storage.tsdb.path: /data-2}}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
  not: [c6, c7]

- step: proof
  name: both Alertmanagers are running
  do: [{stop: {node: app}}]
  not: [c8]
- step: test
  name: the app is only restarted, and alertmanager-1 keeps running
  do: [{restart: app}]
  for: 20s
  not: [c1]
- step: test
  name: the app is back at once
  do: [{stop: alertmanager-1}, {wait: 1s}, {restart: app}]
  for: 20s
  not: [c1]
- step: files
  name: the job is deleted, and its alert lingers
  do: &withoutTheJob
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: scrape_configs, value: "[{job_name: app, static_configs: [{targets: ['app:8080']}]}]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: scrape_configs, value: "[{job_name: app, static_configs: [{targets: ['app:8080']}]}]"}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  for: 3s
  not: [c5]
  says: The whole job is gone
- step: files
  name: the job is deleted, and five minutes pass
  do: *withoutTheJob
  for: 320s
  ticks: [c5]
- step: files
  name: the target stays, and the rule ignores it
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'up{job="app"} == 0'}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: 'up{job="app"} == 0'}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 10s
  not: [c5]
  says: still has the target app:9100
- step: files
  name: only the target is removed, and its alert ends soon
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: scrape_configs.1.static_configs.0.targets, value: "[]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: scrape_configs.1.static_configs.0.targets, value: "[]"}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 15s
  ticks: [c5]
- step: files
  name: the files are repaired, but one rule can no longer fire
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-mended.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-mended.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: up < 0}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 40s
  ticks: [c4, c5]
  not: [reports]
- step: files
  name: the addresses are right, but the path is wrong
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers, value: "[{path_prefix: /am, static_configs: [{targets: [alertmanager-1:9093, alertmanager-2:9093]}]}]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers, value: "[{path_prefix: /am, static_configs: [{targets: [alertmanager-1:9093, alertmanager-2:9093]}]}]"}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 15s
  not: [c4]
  says: could not deliver
- step: files
  name: the list has IP addresses
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[172.18.0.3:9093, 172.18.0.4:9093]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[172.18.0.3:9093, 172.18.0.4:9093]"}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 15s
  ticks: [c4]
