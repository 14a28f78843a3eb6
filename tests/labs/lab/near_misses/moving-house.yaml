# What looks like the right deed and is not.
- step: silence
  name: the matcher has a small letter
  do: [{silence.create: {at: alertmanager-2, match: {alertname: backup}}}]
  not: [c1]

- step: in
  name: an old Alertmanager is restarted
  do: [{restart: {node: alertmanager-2}}]
  not: [c2, c3]

- step: servers
  name: the new address takes the place of the old one
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.1, value: "alertmanager-3:9093"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.1, value: "alertmanager-3:9093"}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  for: 60s
  not: [c4, c12]
  says: dropped alertmanager-2 too early

- step: servers
  name: the new address has the published port
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[alertmanager-1:9093, alertmanager-2:9093, alertmanager-3:9095]"}
    - reload: prometheus-1
  for: 3s
  not: [c4]
  says: receives alerts on port 9093

- step: names
  name: the flag is set and not read
  do: [{args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-3:9094"}}}, {restart: {node: alertmanager-3}}]
  not: [c6, c7]

- step: out
  name: the new Alertmanager is stopped
  do: [{stop: {node: alertmanager-3}}]
  not: [c8]

- step: address
  name: the files are right and refused for another mistake
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.1, value: "alertmanager-3:9093"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.1, value: "alertmanager-3:9093"}
    - reload: {node: prometheus-1}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.scrape_interval, value: soon}
    - reload: {node: prometheus-2}
  not: [c5]

- step: clear
  name: alertmanager-1 is still running
  do: [{start: {node: app}}]
  not: [c10]

- step: ring
  name: alertmanager-1 is running again
  do: [{start: {node: alertmanager-1}}, {wait: 10s}, {stop: {node: app}}]
  not: [c11]

- step: out
  name: all Alertmanagers are stopped, so none could notify
  do: [{stop: {node: alertmanager-2}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-3}}]
  for: 20s
  not: [c9]
- step: names
  name: it is restarted with the old flag
  do: [{restart: alertmanager-1}]
  for: 15s
  not: [c6, c7]
- step: silence
  name: the firing alert is silenced, too
  do:
    - silence.create: {at: alertmanager-2, match: {alertname: AppDown}}
    - silence.create: {at: alertmanager-2, match: {alertname: Backup}}
  for: 3s
  not: [c1]
  says: A silence hides the alert AppDown
- step: silence
  name: a letter is missing in the matcher
  do: [{silence.create: {at: alertmanager-2, match: {alertname: Bakup}}}]
  for: 3s
  not: [c1]
  says: letter by letter
- step: clear
  name: a silence holds back “resolved”
  do: [{silence.create: {at: alertmanager-3, match: {job: app}}}, {stop: alertmanager-1}, {start: app}]
  for: 20s
  not: [c10]
  says: keeps alertmanager-3 from notifying
- step: names
  name: the port has a digit too many
  do: [{args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-3:90944"}}}, {restart: alertmanager-1}]
  for: 10s
  not: [c6, c7]
  says: listens for its peers on port 9094
- step: servers
  name: the new address is an IP address
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[alertmanager-1:9093, alertmanager-2:9093, 172.18.0.5:9093]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets, value: "[alertmanager-1:9093, alertmanager-2:9093, 172.18.0.5:9093]"}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 15s
  ticks: [c4]
- step: address
  name: the addresses are right, but the path is wrong
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers, value: "[{path_prefix: /am, static_configs: [{targets: [alertmanager-1:9093, alertmanager-3:9093]}]}]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers, value: "[{path_prefix: /am, static_configs: [{targets: [alertmanager-1:9093, alertmanager-3:9093]}]}]"}
    - reload: prometheus-1
    - reload: prometheus-2
  for: 15s
  not: [c5]
  says: could not deliver
- step: names
  name: the address is right, but the peers refuse another cluster label
  do: [{args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-3:9094", cluster.label: new}}}, {restart: alertmanager-1}]
  for: 10s
  not: [c7]
  says: has not found alertmanager-3
- step: silence
  name: all alerts but the firing one are silenced
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"[B-Z].*"}'}
  for: 3s
  not: [c1]
  says: hides other alerts
- step: silence
  name: the silence also names a job
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname="Backup", job="db"}'}
  for: 3s
  not: [c1]
  says: only some Backup alerts
- step: silence
  name: a regular expression
  silence: respelled
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"[Bb]ackup.*"}'}
  for: 3s
  ticks: [c1]
