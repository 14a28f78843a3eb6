# What looks like the right deed and is not.
- step: break-1
  name: another app is stopped
  do: [{stop: app-2}]
  for: 8s
  not: [h1]
- step: stop
  name: alertmanager-1 is killed
  do: [{kill: alertmanager-1}]
  for: 15s
  not: [s1]
- step: stop
  name: the other Alertmanager is stopped
  do: [{stop: alertmanager-2}]
  for: 15s
  not: [s1]
- step: break-2
  name: alertmanager-1 is still stopped
  do: [{stop: app-2}]
  for: 8s
  not: [h2]
- step: crash
  name: alertmanager-1 is stopped
  do: [{stop: alertmanager-1}]
  for: 15s
  not: [k2]
- step: break-3
  name: alertmanager-1 is still away
  do: [{stop: app-3}]
  for: 8s
  not: [h3]
- step: sleep
  name: the other Alertmanager is paused
  do: [{pause: alertmanager-2}]
  for: 15s
  not: [z2]
- step: wake
  name: alertmanager-1 starts again instead of continuing
  do: [{kill: alertmanager-1}, {start: alertmanager-1}]
  for: 10s
  not: [z3, z3b]
- step: wake
  name: its alert has run out when it continues
  do: [{wait: 30s}, {resume: alertmanager-1}]
  for: 10s
  not: [z3, z3b]
  says: sent a false “resolved”
- step: break-3
  name: it reads the entry of its peer before it flushes, as the real program may
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_wait, value: 13s}
    - start: alertmanager-1
    - wait: 5s
    - stop: app-3
    - run_until: {check: h3}
    - pause: alertmanager-1
    - run_until: {check: z2}
    - resume: alertmanager-1
  for: 10s
  ticks: [z3, z3b]
- step: stop
  name: the student waits until alertmanager-1 has notified
  do: [{wait: 10s}]
  for: 5s
  not: [s1]
  says: You are too late
- step: crash
  name: the student waits until alertmanager-1 has notified
  do: [{wait: 10s}]
  for: 5s
  not: [k2]
  says: You are too late
- step: sleep
  name: the student waits until alertmanager-1 has notified
  do: [{wait: 10s}]
  for: 5s
  not: [z2]
  says: You are too late
- step: goal
  name: the flag is changed on the server that crashes
  do: [{args.set: {node: alertmanager-1, args: {cluster.peer-timeout: 1s}}}, {restart: alertmanager-1}, {play: {}}]
  for: 25s
  not: [sooner]
  says: still waits too long
- step: goal
  name: the flag is changed without a restart
  do: [{args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 1s}}}, {play: {}}]
  for: 25s
  not: [sooner]
  says: needs a restart
