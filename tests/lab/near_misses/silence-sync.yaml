# What looks like the right deed and is not.
- step: create
  name: the silence is created on the other Alertmanager
  do: [{silence.create: {at: alertmanager-1, match: {alertname: InstanceDown}}}]
  for: 8s
  not: [c1, c2]
- step: create
  name: the silence is for another alert
  do: [{silence.create: {at: alertmanager-2, match: {alertname: AppDown}}}]
  for: 8s
  not: [c1, c2]
- step: expire
  name: the silence is expired where it was created
  do: [{silence.expire: {at: alertmanager-2, match: {alertname: InstanceDown}}}]
  for: 8s
  not: [c5, c6]
- step: expire
  name: another silence is expired
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: AppDown}}
    - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
  for: 8s
  not: [c5, c6]
- step: verify
  name: the alert is silenced again
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: InstanceDown}}
    - alert.post: {at: alertmanager-2, labels: {alertname: InstanceDown, job: web}, lasts: 1m}
  for: 10s
  not: [c7]
  says: is active again
