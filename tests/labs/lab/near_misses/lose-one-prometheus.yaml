# What looks like the right deed and is not.
- step: stop
  name: an Alertmanager is stopped instead
  do: [{stop: alertmanager-1}]
  not: [c1, c2, c3, c4, c5]
- step: stop
  name: the link between the Alertmanagers is cut
  do: [{partition: {a: alertmanager-1, b: alertmanager-2}}, {stop: prometheus-2}]
  not: [c5, c6a]
- step: back
  name: the other Prometheus is started
  do: [{restart: prometheus-1}]
  not: [c8]
- step: stop
  name: both Alertmanagers are stopped before the second one had its turn
  do: [{stop: prometheus-2}, {wait: 9s}, {stop: alertmanager-1}, {stop: alertmanager-2}]
  for: 15s
  not: [c7]
- step: goal
  name: an Alertmanager is taken away
  do: [{stop: alertmanager-1}, {play: {}}]
  for: 20s
  not: [unnoticed]
  says: Which server noticed
