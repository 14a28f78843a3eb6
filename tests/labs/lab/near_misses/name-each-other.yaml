# What looks like the right deed and is not.
- step: leave
  name: another Alertmanager is stopped
  do: [{stop: {node: alertmanager-3}}]
  not: [c1]

- step: one
  name: the other one is restarted
  do: [{restart: {node: alertmanager-2}}]
  not: [c2]

- step: dark
  name: only one goes down
  do: [{kill: {node: alertmanager-2}}]
  not: [c3]

- step: light
  name: alertmanager-1 starts as well
  do: [{start: {node: alertmanager-1}}, {start: {node: alertmanager-2}}, {start: {node: alertmanager-3}}]
  not: [c4, c5]

- step: light
  name: only one starts
  do: [{start: {node: alertmanager-3}}]
  not: [c4, c5]

- step: twice
  name: the other app is stopped
  do: [{stop: {node: app-2}}]
  not: [c6]

- step: dark-again
  name: they go down one after the other
  do: [{kill: {node: alertmanager-2}}, {wait: 1s}, {start: {node: alertmanager-2}}, {wait: 5s}, {kill: {node: alertmanager-3}}]
  not: [c7]

- step: repair
  name: both start with their old flags
  do: [{start: {node: alertmanager-2}}, {start: {node: alertmanager-3}}]
  not: [c8, c9]

- step: repair
  name: only one has the other's address
  do: [{args.set: {node: alertmanager-3, args: {cluster.peer: "alertmanager-2:9094"}}}, {start: {node: alertmanager-2}}, {start: {node: alertmanager-3}}]
  not: [c8]

- step: once
  name: the first app is stopped once more
  do: [{start: {node: app-1}}, {wait: 15s}, {stop: {node: app-1}}]
  not: [c10]
- step: repair
  name: the peers are given by their IP addresses
  do:
    - args.set: {node: alertmanager-2, args: {cluster.peer: ["alertmanager-1:9094", "172.18.0.5:9094"]}}
    - args.set: {node: alertmanager-3, args: {cluster.peer: ["172.18.0.3:9094", "172.18.0.4:9094"]}}
    - start: alertmanager-2
    - start: alertmanager-3
  ticks: [c8, c9, survives]
