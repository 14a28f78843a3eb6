# What looks like the right deed and is not.
- step: gap
  name: the other Prometheus is stopped
  do: [{stop: prometheus-2}, {stop: app}, {wait: 3s}, {start: app}]
  for: 5s
  not: [c3, c4]
- step: gap
  name: the app is back before a scrape has failed
  do: [{stop: prometheus-1}, {restart: app}]
  for: 10s
  not: [c3, c4]
- step: gap
  name: prometheus-1 starts while the app is down
  do:
    - stop: prometheus-1
    - stop: app
    - wait: 3s
    - start: prometheus-1
    - wait: 8s
    - stop: prometheus-1
    - start: app
  for: 10s
  not: [c4]
- step: gap
  name: prometheus-1 is stopped too late
  do: [{stop: app}, {wait: 3s}, {stop: prometheus-1}, {start: app}]
  for: 5s
  not: [blind]
  says: prometheus-1 was running and has recorded a failed scrape
- step: back
  name: the other Prometheus is restarted
  do: [{restart: prometheus-2}]
  for: 15s
  not: [c5]
- step: away
  name: prometheus-1 has seen the app down until it stopped, in an earlier attempt
  do:
    - stop: app
    - wait: 3s
    - stop: prometheus-1
    - start: app
    - wait: 3s
    - answer: {id: strip, value: hole}
    - wait: 1s
    - stop: app
    - wait: 3s
    - start: app
  for: 15s
  not: [c4]
  says: has already recorded a failure
- step: ask
  name: the chart is said to have a gap
  do: [{answer: {id: drawn, value: gap}}]
  for: 1s
  not: [c6]
  says: A gap opens only 5 minutes after the last sample
- step: ask
  name: a later failure does not change the chart of the gap
  do: [{stop: app}, {wait: 10s}, {answer: {id: drawn, value: one}}]
  for: 1s
  ticks: [c6]
- step: goal
  name: one server is restarted twice
  do: [{restart: prometheus-1}, {wait: 9s}, {restart: prometheus-1}]
  for: 15s
  not: [updated]
- step: goal
  name: both servers are restarted at once
  do: [{restart: prometheus-1}, {restart: prometheus-2}]
  for: 15s
  not: [updated]
  says: neither server scraped
