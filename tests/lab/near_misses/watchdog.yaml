# What looks like the right deed and is not.
- step: count
  name: the heartbeat stops too early
  do: [{stop: prometheus-1}, {stop: prometheus-2}]
  for: 15s
  not: [c1]
- step: one
  name: an Alertmanager is stopped instead
  do: [{stop: alertmanager-1}]
  for: 15s
  not: [c2]
- step: both
  name: the same Prometheus is stopped again
  do: [{start: prometheus-1}, {wait: 2s}, {stop: prometheus-1}]
  for: 16s
  not: [c3]
- step: back
  name: an Alertmanager is started
  do: [{restart: alertmanager-1}]
  for: 15s
  not: [c4]
- step: half
  name: a Prometheus is stopped
  do: [{stop: prometheus-1}]
  for: 15s
  not: [c5]
- step: silence
  name: the same Alertmanager is stopped again
  do: [{start: alertmanager-1}, {wait: 3s}, {stop: alertmanager-1}]
  for: 16s
  not: [c6]
- step: one
  name: a Prometheus is restarted
  do: [{restart: prometheus-1}]
  for: 15s
  not: [c2]
- step: back
  name: only one Prometheus is started
  do: [{start: prometheus-1}]
  for: 15s
  not: [c7]
- step: half
  name: an Alertmanager is restarted
  do: [{restart: alertmanager-1}]
  for: 15s
  not: [c5]
