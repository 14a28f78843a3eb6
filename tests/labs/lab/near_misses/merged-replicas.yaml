# What looks like the right deed and is not.
- step: upgrade
  name: only one server restarts
  do: [{restart: {node: prometheus-1}}]
  not: [gap]
- step: spike
  name: the same upgrade with right clocks
  do: [{restart: {node: prometheus-2}}, {wait: 20s}, {restart: {node: prometheus-1}}]
  not: [spike]
- step: spike
  name: the clock is wrong, and the app restarts instead of the other server
  do: [{skew: {node: prometheus-2, by: 10s}}, {restart: {node: prometheus-2}}, {wait: 20s}, {restart: {node: app}}]
  not: [spike]
- step: correct
  name: the store restarts with its old flag
  do: [{restart: {node: store}}]
  not: [corrected]
  says: still names replica
- step: correct
  name: the flag is changed without a restart
  do: [{args.set: {node: store, args: {replica-label: prometheus_replica}}}, {reload: {node: store}}]
  not: [corrected]
- step: correct
  name: the store stops merging
  do: [{args.set: {node: store, args: {replica-label: prometheus_replica, replicas: keep}}}, {restart: {node: store}}]
  not: [corrected]
  says: no longer merges
- step: correct
  name: another wrong label
  do: [{args.set: {node: store, args: {replica-label: other}}}, {restart: {node: store}}]
  ticks: [corrected]
- step: victoria
  name: the labels stay different
  do: [{args.set: {node: store, args: {replicas: dedup}}}, {restart: {node: store}}]
  not: [single]
  says: a series of its own for each server
- step: victoria
  name: one server is stopped
  do: [{args.set: {node: store, args: {replicas: dedup}}}, {restart: {node: store}}, {stop: {node: prometheus-2}}]
  for: 40s
  not: [single]
- step: victoria
  name: only one server loses its label
  do:
    - args.set: {node: store, args: {replicas: dedup}}
    - restart: {node: store}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{}"}
    - reload: {node: prometheus-2}
  for: 40s
  not: [single]
  says: If two series remain
- step: victoria
  name: the labels are equal, and the store still merges
  do:
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - reload: {node: prometheus-2}
  for: 40s
  not: [single]
  says: does not imitate VictoriaMetrics
- step: victoria
  name: the interval is switched off
  do:
    - args.set: {node: store, args: {replicas: dedup, dedup.minScrapeInterval: 0s}}
    - restart: {node: store}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - reload: {node: prometheus-2}
  for: 40s
  not: [single]
  says: has to be the scrape interval
- step: victoria
  name: both servers lose their label
  do:
    - args.set: {node: store, args: {replicas: dedup}}
    - restart: {node: store}
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{}"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{}"}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  for: 40s
  ticks: [single]
  not: [clock]
- step: victoria
  name: both servers drop the label when they send
  do:
    - args.set: {node: store, args: {replicas: dedup}}
    - restart: {node: store}
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: remote_write.0.write_relabel_configs, value: "[{action: labeldrop, regex: replica}]"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: remote_write.0.write_relabel_configs, value: "[{action: labeldrop, regex: replica}]"}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  for: 40s
  ticks: [single]

- step: victoria
  name: one server drops its samples
  do:
    - skew: {node: prometheus-2, by: 0s}
    - args.set: {node: store, args: {replicas: dedup}}
    - restart: store
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: remote_write.0.write_relabel_configs, value: "[{action: drop}]"}
    - reload: prometheus-2
  for: 40s
  not: [survives]
  says: Each server has to send its samples
