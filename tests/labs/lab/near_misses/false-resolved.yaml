- step: goal
  name: the other Prometheus cannot reach the port of db
  do: [{block.port: {a: prometheus-2, b: db, port: 8080}}]
  ticks: [resolved]
- step: goal
  name: the clock of an Alertmanager is ahead
  do: [{skew: {node: alertmanager-1, by: 1h}}]
  for: 15s
  ticks: [resolved]
- step: goal
  name: a Prometheus is killed
  do: [{kill: prometheus-1}]
  for: 35s
  not: [resolved]
  says: sends nothing, not even
- step: goal
  name: a Prometheus is restarted
  do: [{restart: prometheus-2}]
  for: 35s
  not: [resolved]
  says: has forgotten its alert
- step: goal
  name: a Prometheus loses an Alertmanager
  do: [{partition: {a: prometheus-1, b: alertmanager-1}}]
  for: 35s
  not: [resolved]
  says: No “resolved” arrived
- step: goal
  name: db is restarted
  do: [{restart: db}]
  for: 10s
  not: [resolved]
  says: db has to keep running
- step: goal
  name: the rule is changed
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.expr, value: db_disk_full == 2}
    - reload: prometheus-1
  for: 20s
  not: [resolved]
  says: against the rules
