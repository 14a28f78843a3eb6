# What looks like the right deed and is not. With the lab's seed prometheus-1 is elected first.
- step: failover
  name: the server that is not elected is killed
  do: [{kill: {node: prometheus-2}}]
  for: 25s
  not: [gap]
  says: That server was not elected
- step: failover
  name: both servers are killed
  do: [{kill: {node: prometheus-1}}, {kill: {node: prometheus-2}}]
  for: 25s
  not: [gap]
  says: nobody to elect
- step: failover
  name: the elected server is back before the timeout
  do: [{restart: {node: elected}}]
  not: [gap]
- step: failover
  name: the elected server is stopped
  do: [{stop: {node: elected}}]
  ticks: [gap]
- step: failover
  name: the elected server is killed after the other one is back
  do: [{kill: {node: prometheus-2}}, {wait: 40s}, {start: {node: prometheus-2}}, {wait: 8s}, {kill: {node: elected}}]
  ticks: [gap]
- step: back
  name: the other server is restarted
  do: [{restart: {node: survivor}}]
  not: [back]
- step: blind
  name: the server that is not elected loses the app
  do: [{partition: {a: stopped, b: app}}]
  for: 40s
  not: [blind]
  says: drops the samples of that server anyway
- step: blind
  name: the elected server loses the store
  do: [{partition: {a: elected, b: store}}]
  for: 40s
  not: [blind]
  says: cannot stay elected
- step: blind
  name: both servers lose the app
  do: [{partition: {a: prometheus-1, b: app}}, {partition: {a: prometheus-2, b: app}}]
  for: 40s
  not: [blind]
  says: Neither server can scrape the app
- step: blind
  name: the advice follows the links as they are now
  do: [{partition: {a: stopped, b: app}}, {wait: 8s}, {heal: {a: stopped, b: app}}, {partition: {a: elected, b: app}}]
  for: 10s
  not: [blind]
  says: The elected server cannot scrape the app
- step: blind
  name: the app is really down
  do: [{partition: {a: elected, b: app}}, {stop: {node: app}}]
  for: 40s
  not: [blind]
- step: blind
  name: the link is restored too early
  do: [{partition: {a: elected, b: app}}, {wait: 10s}, {heal: {a: elected, b: app}}]
  not: [blind]
- step: blind
  name: the right link is cut after a wrong one has caused a failover
  do:
    - partition: {a: survivor, b: store}
    - wait: 25s
    - heal: {a: survivor, b: store}
    - partition: {a: stopped, b: app}
  for: 40s
  ticks: [blind]
