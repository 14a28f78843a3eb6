- step: goal
  name: the gossip port of both links is blocked
  do:
    - block.port: {a: alertmanager-2, b: alertmanager-1, port: 9094}
    - block.port: {a: alertmanager-2, b: alertmanager-3, port: 9094}
    - play: {}
  for: 16s
  ticks: [through]
- step: goal
  name: both links are too slow towards alertmanager-2
  do:
    - link: {from: alertmanager-1, to: alertmanager-2, delay: 30s}
    - link: {from: alertmanager-3, to: alertmanager-2, delay: 30s}
    - play: {}
  for: 16s
  ticks: [through]
- step: goal
  name: nothing is done
  do: [{play: {}}]
  for: 18s
  not: [through]
  says: Which Alertmanagers got a silence from the script
- step: goal
  name: one link is cut
  do: [{partition: {a: alertmanager-1, b: alertmanager-2}}, {play: {}}]
  for: 18s
  not: [through]
  says: still got a silence
- step: goal
  name: an Alertmanager that the script asks is cut off
  do: [{partition: {a: alertmanager-1, b: alertmanager-2}}, {partition: {a: alertmanager-1, b: alertmanager-3}}, {play: {}}]
  for: 18s
  not: [through]
  says: each part had a silence
- step: goal
  name: all three links are cut
  do:
    - partition: {a: alertmanager-1, b: alertmanager-2}
    - partition: {a: alertmanager-1, b: alertmanager-3}
    - partition: {a: alertmanager-2, b: alertmanager-3}
    - play: {}
  for: 16s
  not: [through]
  says: This challenge allows only 2 actions.
- step: goal
  name: the silences are expired
  do:
    - play: {}
    - wait: 1s
    - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
    - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
  for: 16s
  not: [through]
  says: against the rules
