# What looks like the right deed and is not.
- step: first
  name: both apps are stopped
  do: [{stop: app-1}, {stop: app-2}]
  for: 12s
  not: [c1]
- step: first
  name: the second app is stopped before the first
  do: [{stop: app-2}, {wait: 7s}, {stop: app-1}]
  for: 10s
  not: [c1, c2]
- step: second
  name: only a reminder about the first app arrives
  do: [{wait: 1s}]
  for: 20s
  not: [c2]
- step: second
  name: the second app is restarted
  do: [{restart: app-2}]
  for: 12s
  not: [c2]
- step: reminder
  name: a new alert brings the next notification
  do: [{start: app-2}, {wait: 6s}, {stop: app-2}]
  for: 12s
  not: [c3, c4]
- step: second
  name: the other Alertmanager is stopped before its turn
  do: [{stop: {node: alertmanager-2}}]
  for: 8s
  not: [once]
- step: reminder
  name: a reminder arrives after the step has failed
  do: [{stop: webhook}, {wait: 20s}, {start: webhook}]
  for: 15s
  not: [c3]
