# What looks like the right deed and is not.
- step: cut
  name: an Alertmanager is stopped instead of cut off
  do: [{stop: {node: alertmanager-2}}]
  for: 15s
  not: [c1]
- step: silence
  name: the silence is created on the other Alertmanager
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: AppDown}}
    - stop: {node: app}
  for: 20s
  not: [c2, c2b]
- step: silence
  name: another alert is silenced
  do:
    - silence.create: {at: alertmanager-2, match: {alertname: Other}}
    - stop: {node: app}
  for: 20s
  not: [c2b]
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
- step: silence
  name: another alert is silenced, and the guide says so before the app is stopped
  do: [{silence.create: {at: alertmanager-2, match: {alertname: InstanceDown}}}]
  for: 2s
  not: [c2b]
  says: it does not match the alert about app
- step: silence
  name: the silence names the instance by a regular expression
  do: [{silence.create: {at: alertmanager-2, matchers: '{instance=~"app:.*"}'}}, {wait: 1s}, {stop: app}]
  for: 15s
  ticks: [c2, c2b]
