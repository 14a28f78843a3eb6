# What looks like the right deed and is not.
- step: first
  name: the link of the other server is cut
  do: [{partition: {a: prometheus-2, b: app}}]
  for: 10s
  not: [c0]
- step: second
  name: the first link works again before the second is cut
  do: [{heal: {a: prometheus-1, b: app}}, {wait: 5s}, {partition: {a: prometheus-2, b: prometheus-1}}]
  for: 15s
  not: [c1, c2]
- step: heal
  name: both links work again
  do: [{heal: {a: prometheus-1, b: app}}, {heal: {a: prometheus-2, b: app}}]
  for: 20s
  not: [c3, c3b, flaps, c6, c7]
- step: agree
  name: the alert is silenced, and the other link is cut
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: AppDown}}
    - partition: {a: prometheus-1, b: app}
    - wait: 3s
    - heal: {a: prometheus-2, b: app}
  for: 15s
  not: [c6, c7]
- step: agree
  name: both Alertmanagers are stopped, so none could notify
  do: [{heal: {a: prometheus-2, b: app}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 20s
  not: [c7]
- step: first
  name: the app is stopped and started, and no link is cut
  do: [{stop: {node: app}}, {wait: 3s}, {start: {node: app}}]
  for: 10s
  not: [c0, c2]
- step: ask
  name: both links have changed, and the true answers count
  do:
    - heal: {a: prometheus-2, b: app}
    - partition: {a: prometheus-1, b: app}
    - wait: 5s
    - answer: {id: one, value: "0"}
    - answer: {id: two, value: "1"}
  for: 1s
  ticks: [c4, c5]
- step: agree
  name: a silence on another label hides the alert
  do: [{silence.create: {at: alertmanager-1, match: {job: app}}}, {heal: {a: prometheus-2, b: app}}]
  for: 15s
  not: [c7]
  says: A silence hides the alert
- step: agree
  name: the link of prometheus-1 is cut again, so its alert keeps firing
  do: [{partition: {a: prometheus-1, b: app}}, {wait: 4s}, {heal: {a: prometheus-2, b: app}}]
  for: 15s
  not: [c6, c7]
