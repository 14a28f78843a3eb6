# What looks like the right deed and is not.
- step: play
  name: only two Alertmanagers are running
  do:
    - stop: {node: alertmanager-3}
    - wait: 1s
    - alert.post: {at: [alertmanager-1, alertmanager-2], labels: {alertname: Ghost}, lasts: 2500ms}
  for: 15s
  not: [c1, c2]
- step: repair
  name: the alert is played with the old settings
  do: [{alert.post: {at: [alertmanager-1, alertmanager-2, alertmanager-3], labels: {alertname: SecondGhost}, lasts: 2500ms}}]
  for: 20s
  not: [c3, c4]
- step: repair
  name: the settings are right, and no Alertmanager has read them
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
    - config.set: {node: alertmanager-3, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
    - alert.post: {at: [alertmanager-1, alertmanager-2, alertmanager-3], labels: {alertname: SecondGhost}, lasts: 2500ms}
  for: 20s
  not: [c3, c4]
- step: repair
  name: only one Alertmanager has the new setting, and by luck no ghost comes
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
    - reload: {node: alertmanager-1}
    - alert.post: {at: [alertmanager-1, alertmanager-2, alertmanager-3], labels: {alertname: SecondGhost}, lasts: 2500ms}
  for: 20s
  not: [c3, c4]
- step: repair
  name: the right settings are tested soon after a failed attempt
  do:
    - play: {}
    - wait: 40s
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 10s}
    - reload: alertmanager-1
    - wait: 8s
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 10s}
    - reload: alertmanager-2
    - wait: 8s
    - config.set: {node: alertmanager-3, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 10s}
    - reload: alertmanager-3
    - wait: 2s
    - play: {}
  ticks: [c3, c3b, c4]
