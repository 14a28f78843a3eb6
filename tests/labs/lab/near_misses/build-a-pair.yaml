# What looks like the right deed and is not.
- step: today
  name: one Alertmanager is stopped, and the app stays down
  do: [{stop: {node: alertmanager-2}}, {stop: {node: app}}]
  not: [c1, c2]

- step: build
  name: the flags are set and not read
  do:
    - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
  not: [c3, c4]

- step: trial
  name: an outage without a trial
  do: [{stop: {node: app}}, {wait: 12s}, {start: {node: app}}]
  not: [once-1, once-2, once-3, once-4, clear-1, clear-2, clear-3, clear-4, clear-5, reached-5]

- step: build
  name: all is right, but one Prometheus is restarted with a file that it cannot read
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: built-a.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: built-b.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: built-rules.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, source: built-rules.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.scrape_interval, value: often}
    - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - restart: {node: alertmanager-1}
    - restart: {node: alertmanager-2}
    - reload: {node: prometheus-1}
    - restart: {node: prometheus-2}
  not: [c3]
- step: goal
  name: the Alertmanagers gossip, but the files of Prometheus are unchanged
  do:
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - restart: alertmanager-2
    - play: {}
  for: 40s
  not: [clean, paired]
