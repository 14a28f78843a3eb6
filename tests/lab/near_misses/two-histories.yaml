# What looks like the right deed and is not.
- step: away
  name: the other Prometheus is stopped
  do: [{stop: {node: prometheus-2}}]
  for: 5s
  not: [c2]
- step: gap
  name: the app is back before a scrape has failed
  do: [{restart: {node: app}}]
  for: 10s
  not: [c3, c4]
- step: gap
  name: prometheus-1 starts while the app is down
  do:
    - stop: {node: app}
    - wait: 3s
    - start: {node: prometheus-1}
    - wait: 8s
    - stop: {node: prometheus-1}
    - start: {node: app}
  for: 10s
  not: [c4]
- step: back
  name: the other Prometheus is restarted
  do: [{restart: {node: prometheus-2}}]
  for: 15s
  not: [c5]
- step: away
  name: prometheus-1 sees the app down
  do: [{stop: app}, {wait: 3s}, {start: app}]
  for: 5s
  not: [c2]
  says: prometheus-1 has seen the app down
- step: away
  name: prometheus-1 has seen the app down until it stopped, and its true answers count
  do:
    - stop: app
    - wait: 3s
    - stop: prometheus-1
    - start: app
    - wait: 3s
    - stop: app
    - run_until: {check: c3}
    - start: app
    - run_until: {check: c4}
    - start: prometheus-1
    - run_until: {check: c5}
    - answer: {id: guess, value: second}
    - wait: 2s
    - answer: {id: one, value: "0"}
    - answer: {id: two, value: "0"}
    - wait: 2s
    - answer: {id: moment, value: "0"}
  for: 1s
  ticks: [c6, c7, c8]
- step: ask
  name: the usual answer is not the one that prometheus-1 gives
  do: [{stop: app}, {wait: 4s}, {answer: {id: one, value: "1"}}]
  for: 1s
  not: [c6]
  says: prometheus-1 gives another answer
- step: moment
  name: a later failure does not change the answer for the gap
  do: [{stop: app}, {wait: 10s}, {answer: {id: moment, value: "1"}}]
  for: 1s
  ticks: [c8]
