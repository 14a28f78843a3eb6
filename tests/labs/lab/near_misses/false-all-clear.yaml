# What looks like the right deed and is not.
- step: break
  name: no Prometheus is running when the app stops
  do: [{stop: {node: prometheus-1}}, {stop: {node: app}}]
  for: 20s
  not: [c1]
- step: break
  name: prometheus-1 restarts before the app stops, so the first notification is no second one
  do: [{restart: {node: prometheus-1}}, {stop: {node: app}}]
  for: 40s
  not: [c3]
- step: restart
  name: the app is running again
  do: [{start: {node: app}}, {wait: 500ms}, {restart: {node: prometheus-1}}]
  not: [c2, c3]
- step: second
  name: the app is running again
  do: [{start: {node: app}}, {start: {node: prometheus-2}}]
  not: [c4]
- step: again
  name: the second server is stopped
  do: [{stop: {node: prometheus-2}}, {restart: {node: prometheus-1}}]
  not: [c5]
- step: again
  name: both Alertmanagers are stopped, so none could notify
  do: [{restart: {node: prometheus-1}}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 25s
  not: [c5]
- step: again
  name: it is stopped again at once
  do: [{restart: prometheus-1}, {wait: 1s}, {stop: prometheus-1}]
  for: 25s
  not: [c5]
- step: again
  name: the second server has only just restarted
  do: [{restart: prometheus-2}, {wait: 1s}, {restart: prometheus-1}]
  for: 3s
  not: [c5]
  says: The alert of prometheus-2 was not firing all the time
- step: goal
  name: the server is only reloaded
  do: [{reload: prometheus-1}, {play: {}}]
  for: 50s
  not: [steady]
  says: no server sent it again in time
