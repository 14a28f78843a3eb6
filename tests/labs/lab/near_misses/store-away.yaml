# What looks like the right deed and is not.
- step: stop
  name: the app is stopped instead
  do: [{stop: {node: app}}]
  not: [waiting]
- step: back
  name: a server is restarted instead
  do: [{kill: {node: prometheus-1}}, {start: {node: prometheus-1}}]
  not: [back]
- step: back
  name: the store is started while a server is away
  do: [{kill: {node: prometheus-1}}, {start: {node: store}}]
  not: [back]
  says: A server is down
- step: count
  name: samples were lost already, and the true answer counts
  do:
    - stop: {node: store}
    - wait: 10s
    - kill: {node: prometheus-2}
    - start: {node: prometheus-2}
    - start: {node: store}
    - wait: 15s
    - answer: {id: missing, value: some}
  for: 2s
  ticks: [missing]
- step: lose
  name: only the store is away
  do: [{stop: {node: store}}, {wait: 20s}, {start: {node: store}}]
  not: [lost]
  says: prometheus-1 kept running
- step: lose
  name: only the server is away
  do: [{kill: {node: prometheus-1}}, {wait: 20s}, {start: {node: prometheus-1}}]
  not: [lost]
  says: fewer than 5 samples
- step: lose
  name: the server ends before the store
  do: [{kill: {node: prometheus-1}}, {stop: {node: store}}, {wait: 20s}, {start: {node: store}}, {start: {node: prometheus-1}}]
  not: [lost]
- step: lose
  name: the store is back while the server is still stopping
  do: [{stop: {node: store}}, {wait: 15s}, {restart: {node: prometheus-1}}, {wait: 10s}, {start: {node: store}}]
  not: [lost]
- step: lose
  name: the disk of the store is wiped
  do: [{stop: {node: store}}, {wait: 1s}, {wipe: {node: store}}, {start: {node: store}}, {restart: {node: prometheus-1}}]
  not: [lost]
  says: Wiping a disk does not count
- step: lose
  name: the server is restarted normally, and gives up after a minute
  do: [{stop: {node: store}}, {wait: 15s}, {restart: {node: prometheus-1}}, {wait: 65s}, {start: {node: store}}]
  ticks: [lost]
