# What looks like the right deed and is not, and other ways that are right.
- step: first
  name: the other machine is drained
  do: [{machine.drain: worker-b}, {wait: 2s}, {machine.uncordon: worker-b}]
  for: 15s
  not: [c1, c2]
  says: You drained worker-b

- step: second
  name: both pods are killed instead
  do: [{kill: {node: prometheus-0}}, {kill: {node: prometheus-1}}]
  for: 15s
  not: [c3, c4]

- step: apart
  name: another change moves the pods, and keeps nothing apart
  do: [{config.set: {node: kubernetes, file: &set /manifests/statefulset.yaml, path: spec.template.spec.terminationGracePeriodSeconds, value: "60"}}, &apply {reload: {node: kubernetes}}]
  not: [c5]
  says: may still put both pods on one node

- step: apart
  name: the required rule selects other pods
  do: [{config.set: {node: kubernetes, file: *set, path: spec.template.spec.affinity.podAntiAffinity, value: "{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: other}}}]}"}}, *apply]
  not: [c5]
  says: may still put both pods on one node

- step: apart
  name: a spread constraint
  do: [{config.set: {node: kubernetes, file: *set, path: spec.template.spec.topologySpreadConstraints, value: "[{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: prometheus}}}]"}}, *apply]
  ticks: [c5]

- step: upgrade
  name: only one machine is upgraded
  do: [&a {machine.upgrade: worker-a}]
  not: [c6]

- step: budget
  name: only the number is repaired
  do: [&one {config.set: {node: kubernetes, file: &budget /manifests/budget.yaml, path: spec.minAvailable, value: "1"}}, *apply, {wait: 1s}, *a, &b {machine.upgrade: worker-b}]
  not: [c7]
  says: Compare the selector

- step: budget
  name: only the selector is repaired
  do: [&selector {config.set: {node: kubernetes, file: *budget, path: spec.selector.matchLabels.app, value: prometheus}}, *apply, {wait: 1s}, *a, *b]
  not: [c7]
  says: how many ready pods

- step: budget
  name: no pod may go
  do: [*selector, {config.set: {node: kubernetes, file: *budget, path: spec.minAvailable, value: "2"}}, *apply, {wait: 1s}, *a, *b]
  not: [c7]
  says: would never end

- step: budget
  name: the drain goes on when the budget is loosened
  do: [*selector, {config.set: {node: kubernetes, file: *budget, path: spec.minAvailable, value: "2"}}, *apply, {wait: 1s}, *a, *b, {wait: 8s}, *one, *apply]
  for: 60s
  ticks: [c7]

- step: budget
  name: maxUnavailable in percent
  do: [{config.set: {node: kubernetes, file: *budget, path: spec, value: "{maxUnavailable: 50%, selector: {}}"}}, *apply, {wait: 1s}, *a, *b]
  for: 60s
  ticks: [c7]

- step: budget
  name: the anti-affinity rule is only preferred again
  do:
    - config.set: {node: kubernetes, file: /manifests/budget.yaml, source: budget-solved.yaml}
    - config.set: {node: kubernetes, file: /manifests/statefulset.yaml, source: statefulset.yaml}
    - reload: kubernetes
    - wait: 40s
    - play: {}
  for: 70s
  not: [lasting]
  says: on different nodes
