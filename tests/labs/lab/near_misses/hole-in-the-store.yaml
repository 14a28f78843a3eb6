- step: goal
  name: the store is stopped, and both servers are restarted
  do: [{stop: store}, {wait: 21s}, {restart: prometheus-2}, {wait: 3s}, {restart: prometheus-1}, {wait: 3s}, {start: store}]
  ticks: [hole]
- step: goal
  name: one server is stopped, and the other one is cut off
  do:
    - stop: prometheus-2
    - partition: {a: prometheus-1, b: store}
    - wait: 21s
    - restart: prometheus-1
    - wait: 3s
    - heal: {a: prometheus-1, b: store}
    - start: prometheus-2
  ticks: [hole]
- step: goal
  name: the store is away, and nobody is restarted
  do: [{stop: store}, {wait: 22s}, {start: store}]
  for: 10s
  not: [hole]
  says: no hole of 20 s
- step: goal
  name: only one server is restarted
  do: [{stop: store}, {wait: 22s}, {restart: prometheus-1}, {wait: 3s}, {start: store}]
  for: 10s
  not: [hole]
  says: no hole of 20 s
- step: goal
  name: both servers stay cut off
  do: [{partition: {a: prometheus-1, b: store}}, {partition: {a: prometheus-2, b: store}}]
  for: 25s
  not: [hole]
  says: may still arrive
- step: goal
  name: nobody scrapes
  do: [{stop: prometheus-1}, {stop: prometheus-2}, {wait: 21s}, {start: prometheus-1}, {start: prometheus-2}]
  for: 15s
  not: [hole]
  says: each server has missed more than 8 s
- step: goal
  name: the disk of the store is wiped
  do: [{stop: store}, {wait: 1s}, {wipe: store}, {start: store}]
  for: 10s
  not: [hole]
  says: against the rules
