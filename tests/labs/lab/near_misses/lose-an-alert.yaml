- step: goal
  name: the clock of the only source is behind
  do: [{skew: {node: prometheus-2, by: -1h}}, {play: {}}]
  for: 26s
  ticks: [lost]
- step: goal
  name: the clock of the only sender is ahead
  do: [{skew: {node: alertmanager-1, by: 1h}}, {play: {}}]
  for: 26s
  ticks: [lost]
- step: goal
  name: the clock of the other Prometheus is behind
  do: [{skew: {node: prometheus-1, by: -1h}}, {play: {}}]
  for: 26s
  not: [lost]
  says: took a way that still works
- step: goal
  name: the clock of the other Alertmanager is ahead
  do: [{skew: {node: alertmanager-2, by: 1h}}, {play: {}}]
  for: 26s
  not: [lost]
- step: goal
  name: the only path is cut
  do: [{partition: {a: prometheus-2, b: alertmanager-1}}, {play: {}}]
  for: 26s
  not: [lost]
  says: against the rules
- step: goal
  name: the webhook is stopped
  do: [{stop: webhook}, {play: {}}]
  for: 26s
  not: [lost]
  says: “Stop (webhook)” is against the rules
- step: goal
  name: the rule is changed
  do:
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: up == 7}
    - reload: prometheus-2
    - play: {}
  for: 26s
  not: [lost]
  says: against the rules
- step: goal
  name: the alert is silenced
  do: [{silence.create: {at: alertmanager-1, match: {alertname: AppDown}}}, {play: {}}]
  for: 26s
  not: [lost]
  says: “Silence (alertmanager-1)” is against the rules
- step: goal
  name: the gossip port is blocked on the only path
  do: [{block.port: {a: prometheus-2, b: alertmanager-1, port: 9094}}, {play: {}}]
  for: 26s
  not: [lost]
  says: which port do alerts go to
