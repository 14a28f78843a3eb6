# What looks like the right deed and is not.
- step: one
  name: an Alertmanager is stopped instead
  do: [{stop: alertmanager-1}]
  for: 15s
  not: [c2, most]
- step: one
  name: the other two are stopped, in the other order
  do: [{stop: alertmanager-2}, {wait: 3s}, {stop: prometheus-2}]
  for: 15s
  ticks: [c2, most]
- step: one
  name: both Alertmanagers are stopped
  do: [{stop: alertmanager-1}, {stop: alertmanager-2}, {wait: 1s}, {stop: prometheus-1}]
  for: 15s
  not: [c2, most]
  says: You stopped both Alertmanagers
- step: both
  name: the same Prometheus is stopped again
  do: [{start: prometheus-1}, {wait: 2s}, {stop: prometheus-1}]
  for: 16s
  not: [c3]
- step: back
  name: an Alertmanager is started
  do: [{start: alertmanager-1}]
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
- step: half
  name: an Alertmanager is stopped, not killed
  do: [{stop: alertmanager-1}]
  for: 15s
  not: [c5]
  says: that is no crash
- step: half
  name: the other Alertmanager is killed, which the text allows
  do: [{kill: alertmanager-2}]
  for: 15s
  ticks: [c5]
- step: limit
  name: the heartbeat is back, but nothing has crashed
  do: [{start: alertmanager-2}]
  for: 15s
  not: [gap]
- step: goal
  name: only one Alertmanager is taken away
  do: [{stop: alertmanager-1}, {play: {}}]
  for: 20s
  not: [mute]
  says: can send them alone
