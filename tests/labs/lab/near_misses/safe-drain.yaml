- step: goal
  name: the probe asks /-/ready, after a first look
  do:
    - play: {}
    - wait: 30s
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
    - config.set: {node: kubernetes, file: /manifests/prometheus.yaml, path: spec.template.spec.containers.0.readinessProbe.httpGet.path, value: /-/ready}
    - reload: kubernetes
    - wait: 35s
    - play: {}
  for: 45s
  ticks: [served, upgraded, lasting]
- step: goal
  name: the probe waits longer than the replay, after a first look
  do:
    - play: {}
    - wait: 30s
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
    - config.set: {node: kubernetes, file: /manifests/prometheus.yaml, path: spec.template.spec.containers.0.readinessProbe.initialDelaySeconds, value: "14"}
    - reload: kubernetes
    - wait: 35s
    - play: {}
  for: 45s
  not: [lasting]
  says: until the WAL has grown
- step: goal
  name: a startup probe
  do:
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
    - config.set: {node: kubernetes, file: /manifests/prometheus.yaml, source: prometheus-startup.yaml}
    - reload: kubernetes
    - wait: 35s
    - play: {}
  for: 45s
  ticks: [served, upgraded, lasting]
- step: goal
  name: only the budget is right
  do:
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
    - reload: kubernetes
    - play: {}
  for: 45s
  not: [served]
  says: took the first one for ready
- step: goal
  name: only the probe is right
  do:
    - config.set: {node: kubernetes, file: /manifests/prometheus.yaml, path: spec.template.spec.containers.0.readinessProbe.httpGet.path, value: /-/ready}
    - reload: kubernetes
    - wait: 35s
    - play: {}
  for: 45s
  not: [served]
  says: although it knew
- step: goal
  name: the budget lets no pod go
  do:
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.minAvailable, value: "2"}
    - reload: kubernetes
    - play: {}
  for: 45s
  not: [upgraded]
  says: the budget kept a pod from leaving
- step: goal
  name: the machines are upgraded by hand, with a rest between them
  do: [{machine.upgrade: worker-a}, {wait: 22s}, {machine.upgrade: worker-b}]
  for: 28s
  not: [served, upgraded]
  says: against the rules
- step: goal
  name: the budget is tightened by hand while the first pod replays
  do:
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
    - reload: kubernetes
    - play: {}
    - wait: 2s
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.minAvailable, value: "2"}
    - reload: kubernetes
    - wait: 18s
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.minAvailable, value: "1"}
    - reload: kubernetes
  for: 25s
  not: [served]
  says: work without your help
