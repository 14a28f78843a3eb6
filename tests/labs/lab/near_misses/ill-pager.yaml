# What looks like the right deed and is not.
- step: down
  name: the receiver is still running
  do: [{stop: app-1}]
  for: 12s
  not: [c1]
- step: down
  name: the failed deliveries are about another app
  do: [{stop: webhook}, {stop: app-2}, {wait: 10s}, {stop: app-1}]
  for: 2s
  not: [c1]
- step: back
  name: the app is started instead of the receiver
  do: [{start: app-1}]
  for: 20s
  not: [c2, c2b]
- step: slow
  name: the receiver answers at once
  do: [{stop: app-2}]
  for: 12s
  not: [c3]
- step: repair
  name: both Alertmanagers start again with the old value
  do: [{restart: alertmanager-1}, {wait: 5s}, {restart: alertmanager-2}]
  for: 10s
  not: [c4]
- step: third
  name: the old value is back
  do:
    - args.set: {node: alertmanager-1, args: {cluster.peer-timeout: 1s}}
    - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 1s}}
    - restart: alertmanager-1
    - restart: alertmanager-2
    - wait: 5s
    - stop: app-3
  for: 15s
  not: [c5]
- step: repair
  name: a reload is tried for a flag
  do: [{args.set: {node: alertmanager-1, args: {cluster.peer-timeout: 4s}}}, {reload: alertmanager-1}]
  for: 3s
  not: [c4]
  says: A changed flag needs a restart
- step: repair
  name: the Alertmanager at position 0 waits for minutes
  do:
    - args.set: {node: alertmanager-1, args: {cluster.peer-timeout: 5m}}
    - restart: alertmanager-1
    - wait: 5s
    - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 4s}}
    - restart: alertmanager-2
  for: 10s
  not: [c4]
  says: a peer timeout this long
