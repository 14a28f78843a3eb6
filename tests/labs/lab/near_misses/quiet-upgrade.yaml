- step: goal
  name: a start delay, and the test at once
  do:
    - args.set: {node: alertmanager-1, args: {like: "0.33", dispatch.start-delay: 16s}}
    - restart: alertmanager-1
    - wait: 17s
    - args.set: {node: alertmanager-2, args: {like: "0.33", dispatch.start-delay: 16s}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33", dispatch.start-delay: 16s}}
    - restart: alertmanager-3
    - wait: 4s
    - play: {}
  for: 25s
  ticks: [upgraded, alive, survives]
- step: goal
  name: the symptom is silenced meanwhile
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: NoOrders}}
    - wait: 1s
    - args.set: {node: alertmanager-1, args: {like: "0.33"}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33"}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33"}}
    - restart: alertmanager-3
    - wait: 4s
    - wait: 15s
    - silence.expire: {at: alertmanager-1, match: {alertname: NoOrders}}
    - wait: 1s
    - play: {}
  for: 25s
  ticks: [upgraded, alive, survives]
- step: goal
  name: one at a time, without a start delay
  do:
    - args.set: {node: alertmanager-1, args: {like: "0.33"}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33"}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33"}}
    - restart: alertmanager-3
    - wait: 4s
    - play: {}
  for: 19s
  not: [upgraded, alive]
  says: sent NoOrders
- step: goal
  name: a start delay, but all three are stopped together
  do:
    - stop: alertmanager-1
    - stop: alertmanager-2
    - stop: alertmanager-3
    - wait: 1s
    - args.set: {node: alertmanager-1, args: {like: "0.33", dispatch.start-delay: 16s}}
    - start: alertmanager-1
    - args.set: {node: alertmanager-2, args: {like: "0.33", dispatch.start-delay: 16s}}
    - start: alertmanager-2
    - args.set: {node: alertmanager-3, args: {like: "0.33", dispatch.start-delay: 16s}}
    - start: alertmanager-3
    - wait: 20s
    - play: {}
  for: 5s
  not: [upgraded, alive]
  says: nobody could notify
- step: goal
  name: the silence is left
  do:
    - silence.create: {at: alertmanager-1, match: {alertname: NoOrders}}
    - wait: 1s
    - args.set: {node: alertmanager-1, args: {like: "0.33"}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33"}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33"}}
    - restart: alertmanager-3
    - wait: 4s
    - play: {}
  for: 19s
  not: [upgraded]
  says: A silence was still active
- step: goal
  name: the start delay never ends
  do:
    - args.set: {node: alertmanager-1, args: {like: "0.33", dispatch.start-delay: 24h}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33", dispatch.start-delay: 24h}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33", dispatch.start-delay: 24h}}
    - restart: alertmanager-3
    - wait: 4s
    - play: {}
  for: 21s
  not: [alive]
  says: nobody could notify
- step: goal
  name: the flags are changed, but nobody is restarted
  do:
    - args.set: {node: alertmanager-1, args: {like: "0.33"}}
    - args.set: {node: alertmanager-2, args: {like: "0.33"}}
    - args.set: {node: alertmanager-3, args: {like: "0.33"}}
    - play: {}
  for: 19s
  not: [upgraded]
  says: Not all three ran release 0.33
- step: goal
  name: the start delays overlap
  do:
    - args.set: {node: alertmanager-1, args: {like: "0.33", dispatch.start-delay: 16s}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33", dispatch.start-delay: 16s}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33", dispatch.start-delay: 16s}}
    - restart: alertmanager-3
    - wait: 4s
    - play: {}
  for: 25s
  not: [upgraded, alive]
  says: nobody could notify
- step: goal
  name: a silence for all critical alerts
  do: [{silence.create: {at: alertmanager-1, match: {severity: critical}}}]
  for: 3s
  not: [alive]
  says: also covers CanaryDown
- step: goal
  name: a regular expression for every alert
  silence: too_wide
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname=~".+"}'}
  for: 3s
  not: [alive]
  says: also covers CanaryDown
- step: goal
  name: the silence misses the symptom
  silence: too_narrow
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname="NoOrders", instance="shop"}'}
    - wait: 1s
    - args.set: {node: alertmanager-1, args: {like: "0.33"}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33"}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33"}}
    - restart: alertmanager-3
    - wait: 4s
  for: 15s
  not: [upgraded, alive]
  says: sent NoOrders
- step: goal
  name: the symptom is silenced by a regular expression
  silence: respelled
  do:
    - silence.create: {at: alertmanager-1, matchers: '{alertname=~"No.*"}'}
    - wait: 1s
    - args.set: {node: alertmanager-1, args: {like: "0.33"}}
    - restart: alertmanager-1
    - wait: 4s
    - args.set: {node: alertmanager-2, args: {like: "0.33"}}
    - restart: alertmanager-2
    - wait: 4s
    - args.set: {node: alertmanager-3, args: {like: "0.33"}}
    - restart: alertmanager-3
    - wait: 4s
    - wait: 15s
    - silence.expire: {at: alertmanager-1, match: {alertname: "No.*"}}
    - wait: 1s
    - play: {}
  for: 25s
  ticks: [upgraded, alive, survives]
