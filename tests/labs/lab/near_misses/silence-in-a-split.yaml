# What looks like the right deed and is not.
- step: cut
  name: an Alertmanager is stopped instead of cut off
  do: [{stop: {node: alertmanager-2}}]
  for: 15s
  not: [c1]
- step: cut
  name: the silence is created on the other Alertmanager
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - silence.create: {at: alertmanager-1, match: {alertname: AppDown}}
  for: 10s
  not: [made]
  says: create the silence on alertmanager-2 only
- step: cut
  name: the silence is created before the cut
  do:
    - silence.create: {at: alertmanager-2, match: {alertname: AppDown}}
    - wait: 2s
    - partition: {a: alertmanager-1, b: alertmanager-2}
  for: 10s
  not: [made]
  says: cut the link before you create it
- step: silence
  name: the link is restored first
  do: [{heal: {a: alertmanager-1, b: alertmanager-2}}, {wait: 8s}, {stop: app}]
  for: 20s
  not: [c2, c2b]
- step: silence
  name: the silence is expired first
  do: [{silence.expire: {at: alertmanager-2, match: {alertname: AppDown}}}, {stop: app}]
  for: 20s
  not: [c2b]
  says: alertmanager-2 has no active silence
- step: heal
  name: only one direction works again
  do: [{link: {from: alertmanager-1, to: alertmanager-2}}]
  not: [c3]
- step: repair
  name: the silence ends before the app is back
  do:
    - silence.expire: {at: alertmanager-2, match: {alertname: AppDown}}
    - start: {node: app}
  not: [c5]
- step: expire
  name: another silence is expired
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: Other}}
    - silence.expire: {at: alertmanager-1, match: {alertname: Other}}
  not: [c6]
- step: heal
  name: both Alertmanagers are stopped, so none could notify
  do: [{heal: {a: alertmanager-1, b: alertmanager-2}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 20s
  not: [c4]
- step: heal
  name: the app is back before the link is
  do: [{start: {node: app}}, {wait: 8s}, {heal: {a: alertmanager-1, b: alertmanager-2}}]
  for: 15s
  not: [c4]
- step: repair
  name: the app is stopped again at once
  do: [{start: app}, {wait: 500ms}, {stop: app}]
  for: 15s
  not: [c5]
- step: cut
  name: another alert is silenced
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - silence.create: {at: alertmanager-2, match: {alertname: InstanceDown}}
  for: 2s
  not: [made]
  says: it does not match the alert about app
- step: cut
  name: the silence names the instance by a regular expression
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - silence.create: {at: alertmanager-2, matchers: '{instance=~"app:.*"}'}
    - wait: 10s
    - answer: {id: guess, value: first}
    - stop: app
  for: 15s
  ticks: [made, c2, c2b]
- step: cut
  name: everything that pages is silenced
  silence: too_wide
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - silence.create: {at: alertmanager-2, matchers: '{severity="page"}'}
  for: 3s
  not: [made]
  says: other alerts
- step: cut
  name: the instance lacks its port
  silence: too_narrow
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - silence.create: {at: alertmanager-2, matchers: '{alertname="AppDown", instance="app"}'}
  for: 3s
  not: [made]
  says: does not match
- step: cut
  name: the silence names the job
  silence: respelled
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - silence.create: {at: alertmanager-2, matchers: '{job="app"}'}
  for: 3s
  ticks: [made]
- step: expire
  name: a silence for the whole job is left
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-1, matchers: '{job="app"}'}
    - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
  for: 20s
  not: [c6]
  says: is still active
- step: expire
  name: a silence for this one instance is left
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname=~"App.*", instance="app:8080"}'}
    - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
  for: 20s
  not: [c6]
  says: is still active
- step: expire
  name: a regular expression takes over, and is expired
  silence: respelled
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname=~"App.*"}'}
    - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
    - wait: 1s
    - silence.expire: {at: alertmanager-2, match: {alertname: "App.*"}}
  for: 20s
  ticks: [c6]
