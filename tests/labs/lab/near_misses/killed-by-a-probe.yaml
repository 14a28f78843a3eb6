# What looks like the right deed and is not, and other ways that are right.
- step: crash
  name: the other pod is killed
  do: [{kill: {node: prometheus-0}}]
  for: 15s
  not: [c1]
  says: That was prometheus-0

- step: repair
  name: the change is not applied
  do: [{config.set: {node: kubernetes, file: &file /manifests/statefulset.yaml, path: spec.template.spec.containers.0.livenessProbe.httpGet.path, value: /-/healthy}}]
  for: 5s
  not: [c2]
  says: has not applied

- step: repair
  name: the readiness probe gets more time
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.readinessProbe.failureThreshold, value: "60"}}, &apply {reload: {node: kubernetes}}]
  for: 60s
  not: [c2]
  says: stopped a new pod

- step: repair
  name: both probes ask /-/healthy
  do:
    - config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.livenessProbe.httpGet.path, value: /-/healthy}
    - config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.readinessProbe.httpGet.path, value: /-/healthy}
    - *apply
  for: 40s
  not: [c2]
  says: Keep the readinessProbe

- step: repair
  name: the liveness probe is removed
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.livenessProbe, value: "{tcpSocket: {port: 9090}}"}}, *apply]
  for: 60s
  not: [c2]
  says: Keep a livenessProbe

- step: repair
  name: a startup probe
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.startupProbe, value: "{httpGet: {path: /-/ready, port: 9090}, periodSeconds: 2, failureThreshold: 99}"}}, *apply]
  for: 65s
  ticks: [c2, lasting]

- step: repair
  name: a delay
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.livenessProbe.initialDelaySeconds, value: "30"}}, *apply]
  for: 65s
  ticks: [c2]
  not: [lasting]
  says: outlast the WAL replay

- step: hang
  name: the pod is resumed
  do: [{pause: {node: prometheus-0}}, {wait: 2s}, {resume: {node: prometheus-0}}]
  for: 20s
  not: [c3]
  says: The hang ended

- step: hang
  name: the liveness probe is too patient
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.livenessProbe.failureThreshold, value: "20"}}, *apply, {wait: 70s}, {pause: {node: prometheus-0}}]
  for: 90s
  not: [c3]

- step: repair
  name: the liveness probe asks /-/ready 10 times
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.livenessProbe.failureThreshold, value: "10"}}, *apply]
  for: 65s
  not: [lasting]
  says: outlast the WAL replay

- step: repair
  name: the liveness probe asks /-/ready 25 times
  do: [{config.set: {node: kubernetes, file: *file, path: spec.template.spec.containers.0.livenessProbe.failureThreshold, value: "25"}}, *apply]
  for: 65s
  not: [lasting]
  says: too patient
