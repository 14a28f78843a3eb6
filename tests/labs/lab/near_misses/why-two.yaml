# Plausible but wrong actions, which must not pass a check.
- step: stop
  name: Prometheus is stopped instead
  do: [{stop: {node: prometheus-1}}]
  not: [gone]
- step: silent
  name: Prometheus is stopped together with the app
  do: [{stop: {node: prometheus-1}}, {stop: {node: app}}]
  for: 15s
  not: [fires, quiet]
- step: silent
  name: alertmanager-1 runs again
  do: [{start: {node: alertmanager-1}}, {stop: {node: app}}]
  for: 15s
  not: [quiet]
- step: second
  name: the first Alertmanager is started instead
  do: [{start: {node: alertmanager-1}}]
  for: 15s
  not: [rings]
