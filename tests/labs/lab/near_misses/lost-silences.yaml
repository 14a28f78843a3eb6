# What looks like the right deed and is not.
- step: silence
  name: the port is missing in the matcher
  do: [{silence.create: {at: alertmanager-1, match: {instance: app-old}}}]
  not: [c1]

- step: wipe
  name: the other disk is wiped
  do: [{stop: {node: alertmanager-1}}, {wait: 2s}, {wipe: {node: alertmanager-1}}]
  not: [c2]

- step: again
  name: the other Alertmanager is restarted
  do: [{restart: {node: alertmanager-1}}]
  not: [c3]

- step: save
  name: the silences are only looked at
  do: [{ui.open: alertmanager-1/silences}]
  not: [c9]

- step: crash
  name: both are stopped properly
  do: [{stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  not: [c10]

- step: lost
  name: only one starts
  do: [{start: {node: alertmanager-1}}]
  not: [c5]

- step: lost
  name: nobody sends the alert
  do: [{stop: {node: prometheus-1}}, {start: {node: alertmanager-1}}, {start: {node: alertmanager-2}}]
  not: [c6]

- step: restore
  name: a silence for something else
  do: [{silence.create: {at: alertmanager-1, match: {instance: "app:8080"}}}]
  not: [c7, c8]

- step: again
  name: both Alertmanagers are stopped, so none could notify
  do: [{start: {node: alertmanager-2}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 15s
  not: [c4]
- step: restore
  name: a silence for everything
  do: [{silence.create: {at: alertmanager-1, matchers: '{alertname=~".+"}', for: 2h}}]
  for: 10s
  not: [c7, c8]
- step: silence
  name: a regular expression
  do: [{silence.create: {at: alertmanager-1, matchers: '{instance=~"app-old.*"}'}}]
  for: 3s
  ticks: [c1]
- step: silence
  name: the alert is silenced for every machine
  do: [{silence.create: {at: alertmanager-1, match: {alertname: AppDown}}}]
  for: 3s
  not: [c1]
  says: hides AppDown of other machines
- step: silence
  name: a second matcher keeps the silence from matching
  do: [{silence.create: {at: alertmanager-1, match: {instance: "app-old:8080", alertname: InstanceDown}}}]
  for: 3s
  not: [c1]
  says: does not match the alert about app-old

- step: crash
  name: alertmanager-1 writes a snapshot before both are killed
  do: [{stop: alertmanager-1}, {wait: 2s}, {start: alertmanager-1}, {wait: 3s}, {kill: alertmanager-1}, {kill: alertmanager-2}]
  for: 5s
  not: [c10]
  says: You stopped or restarted an Alertmanager

- step: crash
  name: alertmanager-2 writes a snapshot before both are killed
  do: [{restart: alertmanager-2}, {wait: 3s}, {kill: alertmanager-1}, {kill: alertmanager-2}]
  for: 5s
  not: [c10]
  says: You stopped or restarted an Alertmanager

- step: crash
  name: another node is restarted before both are killed
  do: [{restart: prometheus-1}, {wait: 3s}, {kill: alertmanager-2}, {kill: alertmanager-1}]
  for: 5s
  ticks: [c10]
- step: silence
  name: every app with a suffix is silenced
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-1, matchers: '{instance=~"app-.*"}'}
  for: 5s
  not: [c1]
  says: of other machines
- step: silence
  name: only one app is let through
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname="AppDown", instance!="app:8080"}'}
  for: 5s
  not: [c1]
  says: of other machines
- step: silence
  name: the silence asks for another severity
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-1, matchers: '{instance="app-old:8080", severity="warning"}'}
  for: 5s
  not: [c1]
- step: silence
  name: any port of the old app
  silence: respelled
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname=~"App.*", instance=~"app-old:[0-9]+"}'}
  for: 10s
  ticks: [c1]
- step: restore
  name: every app with a suffix is silenced
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-1, matchers: '{instance=~"app-.*"}'}
  for: 5s
  not: [c7]
  says: of other machines
- step: restore
  name: only one app is let through
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname="AppDown", instance!="app:8080"}'}
  for: 5s
  not: [c7]
  says: of other machines
- step: restore
  name: the silence asks for another severity
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-1, matchers: '{instance="app-old:8080", severity="warning"}'}
  for: 5s
  not: [c7]
- step: restore
  name: any port of the old app
  silence: respelled
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname=~"App.*", instance=~"app-old:[0-9]+"}'}
  for: 10s
  ticks: [c7, c8]
