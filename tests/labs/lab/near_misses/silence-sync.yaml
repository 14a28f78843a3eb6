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
- step: create
  name: every alert is silenced
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~".+"}'}
  for: 8s
  not: [c1]
  says: hides other alerts
- step: create
  name: a silence for two jobs stands beside the right one
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-2, matchers: '{job=~"web|test"}'}
    - silence.create: {at: alertmanager-2, matchers: '{alertname="InstanceDown"}'}
  for: 8s
  not: [c1]
  says: hides other alerts
- step: create
  name: the silence also names an instance
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname="InstanceDown", instance="web-1"}'}
  for: 8s
  not: [c1]
  says: only some of the servers
- step: create
  name: the silence covers only the first test alert
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname="InstanceDown", job="test"}'}
  for: 8s
  not: [c1]
  says: only some of the servers
- step: create
  name: a regular expression
  silence: respelled
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"Instance.*"}'}
  for: 8s
  ticks: [c1, c2]
- step: create
  name: a second matcher excludes only another job
  silence: respelled
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"(?i)instancedown", job!="db"}'}
  for: 8s
  ticks: [c1, c2]
- step: create
  name: a wide silence is expired on the peer, and replaced
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~".+"}'}
    - wait: 8s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
    - wait: 8s
    - silence.create: {at: alertmanager-2, matchers: '{alertname="InstanceDown"}'}
    - wait: 3s
    - answer: {id: how, value: gossip}
    - wait: 3s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
  for: 8s
  ticks: [c1, c2, c5, c6]
- step: create
  name: the wide one of two silences is expired
  do:
    - silence.create: {at: alertmanager-2, matchers: '{job=~".+"}'}
    - silence.create: {at: alertmanager-2, matchers: '{alertname="InstanceDown"}'}
    - wait: 8s
    - silence.expire: {at: alertmanager-2, match: {job: web}}
  for: 8s
  ticks: [c1, c2]
- step: look
  name: the silence has ended before the test
  do:
    - silence.expire: {at: alertmanager-2, match: {alertname: InstanceDown}}
    - wait: 1s
    - play: {}
    - wait: 1s
    - answer: {id: how, value: gossip}
  for: 8s
  not: [scripted]
  says: had no active silence
- step: expire
  name: a silence with a regular expression is left
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"Instance.*"}'}
    - wait: 2s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
  for: 8s
  not: [c6]
  says: Another silence
- step: expire
  name: a silence for the whole job is left
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-2, matchers: '{job="web"}'}
    - wait: 2s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
  for: 8s
  not: [c6]
  says: Another silence
- step: expire
  name: a silence for one server is left
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"Instance.*", instance="web-1"}'}
    - wait: 2s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
  for: 8s
  not: [c6]
  says: Another silence
- step: create
  name: a regular expression is expired
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"Instance.*"}'}
    - wait: 3s
    - answer: {id: how, value: gossip}
    - wait: 1s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
  for: 8s
  ticks: [c5, c6]
- step: expire
  name: a second silence with a regular expression is expired, too
  silence: respelled
  do:
    - silence.create: {at: alertmanager-2, matchers: '{alertname=~"Instance.*"}'}
    - wait: 2s
    - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
    - silence.expire: {at: alertmanager-1, match: {alertname: "Instance.*"}}
  for: 8s
  ticks: [c5, c6]
- step: goal
  name: the silence covers every server
  silence: too_wide
  do: [{silence.create: {at: alertmanager-1, matchers: '{instance=~".+"}'}}, {play: {}}]
  for: 10s
  not: [loud]
  says: also hides the alert about web-1
- step: goal
  name: the silence covers only one alert of the server
  silence: too_narrow
  do: [{silence.create: {at: alertmanager-1, matchers: '{alertname="InstanceDown", instance="db-1"}'}}, {play: {}}]
  for: 10s
  not: [quiet]
  says: whatever the alert is called
- step: goal
  name: a regular expression names the server
  silence: respelled
  do: [{silence.create: {at: alertmanager-1, matchers: '{instance=~"db-1"}'}}, {play: {}}]
  for: 10s
  ticks: [quiet, loud]
