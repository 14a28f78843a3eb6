# What looks like the right deed and is not.
- step: cause
  name: the other app is stopped
  do: [{stop: {node: app-2}}]
  not: [c1, c2]

- step: arrow
  name: only the symptom arrives
  do: [{stop: {node: prometheus-1}}, {stop: {node: prometheus-2}}, {answer: {id: resend, value: evaluation}}]
  for: 15s
  not: [c3]

- step: arrow
  name: the student is still reading
  do: [{wait: 1s}]
  for: 15s
  not: [c3]

- step: arrow
  name: the right answer comes late, after a wrong one
  do: [{answer: {id: resend, value: scrape}}, {wait: 20s}, {answer: {id: resend, value: evaluation}}]
  for: 11s
  ticks: [resend, c3]

- step: restart
  name: the other Alertmanager is restarted
  do: [{restart: {node: alertmanager-1}}]
  for: 20s
  not: [c4]

- step: restart
  name: AppDown arrives before the restarted Alertmanager may notify
  do: [{wait: 8s}, {restart: {node: alertmanager-2}}]
  for: 15s
  not: [c4]

- step: second
  name: the first app is stopped once more
  do: [{start: {node: app-1}}, {wait: 3s}, {stop: {node: app-1}}]
  not: [c5]

- step: upgrade-1
  name: the other Alertmanager gets the flag
  do: [{args.set: {node: alertmanager-1, args: {dispatch.start-delay: 12s}}}, {restart: {node: alertmanager-1}}]
  not: [c6]

- step: upgrade-1
  name: the delay is too short
  do: [{args.set: {node: alertmanager-2, args: {dispatch.start-delay: 5s}}}, {restart: {node: alertmanager-2}}]
  not: [c6]

- step: upgrade-2
  name: the flag is set after the restart
  do: [{restart: {node: alertmanager-1}}, {wait: 3s}, {args.set: {node: alertmanager-1, args: {dispatch.start-delay: 12s}}}]
  not: [c8]

- step: upgrade-1
  name: both Alertmanagers are stopped, so none could notify
  do: [{args.set: {node: alertmanager-2, args: {dispatch.start-delay: 10s}}}, {restart: {node: alertmanager-2}}, {wait: 3s}, {stop: {node: alertmanager-1}}, {stop: {node: alertmanager-2}}]
  for: 30s
  not: [c7]
- step: upgrade-1
  name: it is stopped again at once
  do: [{args.set: {node: alertmanager-2, args: {dispatch.start-delay: 12s}}}, {restart: alertmanager-2}, {wait: 1s}, {stop: alertmanager-2}]
  for: 25s
  not: [c7]

- step: upgrade-2
  name: alertmanager-2 is still in a longer start delay
  do:
    - args.set: {node: alertmanager-2, args: {dispatch.start-delay: 135s}}
    - restart: alertmanager-2
    - wait: 25s
    - args.set: {node: alertmanager-1, args: {dispatch.start-delay: 135s}}
    - restart: alertmanager-1
  not: [c9]
  says: alertmanager-2 is in its start delay

- step: upgrade-2
  name: alertmanager-2 is stopped
  do: [{stop: alertmanager-2}, {wait: 2s}, {args.set: {node: alertmanager-1, args: {dispatch.start-delay: 12s}}}, {restart: alertmanager-1}]
  not: [c9]
  says: alertmanager-2 is down

- step: upgrade-2
  name: the restart is repeated after the longer start delay
  do:
    - args.set: {node: alertmanager-2, args: {dispatch.start-delay: 40s}}
    - restart: alertmanager-2
    - wait: 20s
    - args.set: {node: alertmanager-1, args: {dispatch.start-delay: 12s}}
    - restart: alertmanager-1
    - wait: 25s
    - restart: alertmanager-1
  for: 25s
  ticks: [c8, c9]

- step: upgrade-2
  name: a delay that is too long is replaced by one that is too short
  do:
    - args.set: {node: alertmanager-1, args: {dispatch.start-delay: 12m}}
    - restart: alertmanager-1
    - wait: 40s
    - args.set: {node: alertmanager-1, args: {dispatch.start-delay: 2s}}
    - restart: alertmanager-1
  for: 5s
  not: [still-survives]
  says: Without a delay that is long enough
- step: second
  name: a silence holds PageSlow back instead of the inhibition
  do: [{silence.create: {at: alertmanager-2, match: {severity: warning}}}, {stop: app-2}]
  not: [c5]
  says: cannot see the inhibition
