- step: goal
  name: the link between the Alertmanagers is cut, after a first look
  do: [{play: {}}, {wait: 23s}, {partition: {a: alertmanager-1, b: alertmanager-2}}, {play: {}}]
  for: 15s
  ticks: [twice]
- step: goal
  name: the webhook answers slowly
  do: [{receiver.slow: {node: webhook, by: 20s}}, {play: {}}]
  for: 15s
  ticks: [twice]
- step: goal
  name: one Alertmanager groups in another way
  do:
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.0, value: instance}
    - reload: alertmanager-2
    - play: {}
  for: 15s
  ticks: [twice]
- step: goal
  name: two outages, without any action
  do: [{play: {}}, {wait: 23s}, {play: {}}]
  for: 20s
  not: [twice]
  says: did not receive a notification from each
- step: goal
  name: the sender of the first outage is stopped before the second
  do: [{play: {}}, {wait: 23s}, {stop: alertmanager-1}, {play: {}}]
  for: 20s
  not: [twice]
  says: at most one can notify
- step: goal
  name: a Prometheus is stopped
  do: [{stop: prometheus-1}, {play: {}}]
  for: 20s
  not: [twice]
  says: That changes nothing
- step: goal
  name: the right action comes second
  do: [{restart: prometheus-1}, {partition: {a: alertmanager-1, b: alertmanager-2}}, {play: {}}]
  for: 15s
  not: [twice]
  says: This challenge allows only 1 action.
- step: goal
  name: each Alertmanager gets an alert by hand
  do:
    - play: {}
    - alert.post: {at: alertmanager-1, labels: {alertname: One, instance: "app:8080"}}
    - alert.post: {at: alertmanager-2, labels: {alertname: Two, instance: "app:8080"}}
  for: 15s
  not: [twice]
  says: sent by hand does not count
- step: goal
  name: the link is cut after the first notification
  do: [{play: {}}, {wait: 11s}, {partition: {a: alertmanager-1, b: alertmanager-2}}]
  for: 15s
  not: [twice]
  says: You acted during the outage
