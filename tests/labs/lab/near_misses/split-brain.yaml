# What looks like the right deed and is not.
- step: cut
  name: the link between the Alertmanagers still works
  do: [{stop: {node: app-1}}]
  for: 15s
  not: [c1]
- step: alone
  name: an Alertmanager is stopped instead of cut off
  do:
    - heal: {a: alertmanager-1, b: alertmanager-2}
    - stop: {node: alertmanager-2}
  not: [c2]
- step: noticed
  name: the link works again when the app stops
  do:
    - heal: {a: alertmanager-1, b: alertmanager-2}
    - wait: 8s
    - stop: {node: app-2}
  for: 15s
  not: [c3]
- step: heal
  name: only one direction works again
  do: [{link: {from: alertmanager-1, to: alertmanager-2}}]
  not: [c4]
- step: heal
  name: both Alertmanagers are stopped, so none could notify
  do: [{heal: {a: alertmanager-1, b: alertmanager-2}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 20s
  not: [c5]
- step: third
  name: the pair is cut again instead
  do: [{partition: {a: alertmanager-1, b: alertmanager-2}}]
  for: 10s
  not: [three]
- step: goal
  name: the link is cut in advance
  do: [{partition: {a: alertmanager-1, b: alertmanager-2}}, {play: {}}]
  for: 15s
  not: [single]
- step: goal
  name: the webhook is taken away, so that nothing arrives
  do: [{stop: webhook}, {play: {}}]
  for: 15s
  not: [single]
