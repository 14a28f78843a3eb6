# What looks like the right deed and is not, and other ways that are right.
- step: play
  name: one alert is sent by hand
  do: [{alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test1}, lasts: 6s}}]
  for: 20s
  not: [c1]

- step: repair
  name: the link is restored by hand
  do: [{heal: {a: alertmanager-0, b: alertmanager-1}}]
  for: 2s
  not: [c2]

- step: repair
  name: UDP takes the place of TCP
  do: [{config.set: {node: kubernetes, file: &file /manifests/policy.yaml, path: spec.ingress.1.ports.0.protocol, value: UDP}}, &apply {reload: {node: kubernetes}}]
  for: 2s
  not: [c2]
  says: but TCP does not

- step: repair
  name: the policy selects nobody
  do: [{config.set: {node: kubernetes, file: *file, path: spec.podSelector.matchLabels.app, value: nobody}}, *apply]
  for: 2s
  not: [c2]
  says: app can reach

- step: repair
  name: UDP is opened for Prometheus
  do: [{config.set: {node: kubernetes, file: *file, path: spec.ingress.0.ports, value: "[{port: 9093}, {port: 9094, protocol: UDP}]"}}, *apply]
  for: 2s
  not: [c2]
  says: Check the rule for Prometheus

- step: repair
  name: ports by their names
  do: [{config.set: {node: kubernetes, file: *file, path: spec.ingress.1.ports, value: "[{port: mesh-tcp}, {port: mesh-udp, protocol: UDP}]"}}, *apply]
  for: 2s
  ticks: [c2]

- step: repair
  name: peers may use every port
  do: [{config.set: {node: kubernetes, file: *file, path: spec.ingress.1.ports, value: "[]"}}, *apply]
  for: 2s
  not: [c2]
  says: ports that they do not need

- step: proof
  name: the old policy is back
  do:
    - config.set: {node: kubernetes, file: *file, path: spec.ingress.1.ports, value: "[{port: 9094}]"}
    - *apply
    - wait: 1s
    - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof1}, lasts: 6s}
  for: 20s
  not: [c3]
  says: blocks gossip again
- step: repair
  name: the port is named after UDP, but has no protocol
  do:
    - config.set: {node: kubernetes, file: /manifests/policy.yaml, path: spec.ingress.1.ports, value: "[{port: 9094}, {port: mesh-udp}]"}
    - reload: kubernetes
  for: 5s
  not: [c2]
  says: means TCP
