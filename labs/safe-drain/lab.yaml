halab: 2
id: safe-drain
title: "Challenge: a safe drain"
locale: en
level: advanced
minutes: 10
objectives:
  - Find out why a disruption budget and a readiness probe do not protect a pair
runtimes: [loopback, simulated]
seed: 42

timings:
  workshop: {}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s}

like: {prometheus: "3.5"}

# The budget selects no pod, and the readiness probe asks a path that answers during the replay.
topology:
  machines: {worker-a: {}, worker-b: {}}
  defaults:
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    kubernetes:
      kind: kubernetes
      files: {/manifests/prometheus.yaml: prometheus.yaml, /manifests/budget.yaml: budget.yaml}
    prometheus-0:
      kind: prometheus
      machine: worker-a
      localhost: own
      replay: 10s
      publish: {9090: 9090}
    prometheus-1:
      kind: prometheus
      machine: worker-b
      localhost: own
      replay: 10s
      publish: {9090: 9091}
    app: {kind: receiver}

ready:
  - id: r1
    title: both pods are ready
    newest: {kind: statefulset.status, is: {ready: "2", serving: "2"}}
    eventually: {within: 2m}

# kubernetes.io/docs/tasks/run-application/configure-pdb: a budget covers the pods that its selector takes, and counts
# those whose condition Ready is true. kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle: readiness and startup
# probes. kubernetes.io/docs/concepts/workloads/controllers/statefulset: a changed template replaces the pods in turn.
# prometheus.io/docs/prometheus/latest/management_api: /-/healthy always answers 200, /-/ready only when it serves.
# kubernetes.io/docs/concepts/workloads/pods/disruptions: no budget limits the rolling update of a StatefulSet.
steps:
  - id: goal
    pane: low
    title: Upgrade both nodes without an outage
    text: |-
      These two pods have anti-affinity, a readiness probe and a disruption budget. Yet during the last node upgrade, no Prometheus answered.

      Your goal: one Prometheus answers queries throughout an upgrade, which ends within 40 s.

      1. {{do edit kubernetes FILE}}. Repair the manifests of this model of the control plane. Change as few lines as possible, and nothing else.
      2. {{do apply}}.
      3. {{do play goal}}. It drains one node after the other. Try as often as you like.
    kind: challenge
    moves: {count: lines, fewest: 2, only: [config.set, reload], spare: [prometheus-0, prometheus-1]}
    anchor: {kind: machine.cordoned, match: {machine: worker-a}}
    play:
      title: Upgrade the nodes
      do:
        - machine.upgrade: worker-a
        - machine.upgrade: worker-b
        - wait: 25s
    solve:
      - config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, value: prometheus}
      - config.set: {node: kubernetes, file: /manifests/prometheus.yaml, path: spec.template.spec.containers.0.readinessProbe.httpGet.path, value: /-/ready}
      - reload: kubernetes
      - wait: 30s
      - play: {}
      - run_until: {check: served}
    ways:
      - when: {config: {at: kubernetes, file: /manifests/prometheus.yaml, path: spec.template.spec.containers.0.readinessProbe.httpGet.path, equals: /-/ready, in_use: true}}
        say: "**Your readiness probe asks `/-/ready`.** So the budget counts a pod only after its WAL replay."
      - when: {config: {at: kubernetes, file: /manifests/prometheus.yaml, path: spec.template.spec.containers.0.startupProbe.httpGet.path, equals: /-/ready, in_use: true}}
        say: "**Your startup probe asks `/-/ready`.** Kubernetes runs no readiness probe until that one has passed."
    checks:
      - id: served
        title: One Prometheus answers all the time
        points: 60
        not: {any: [{newest: {kind: statefulset.status, is: {serving: "0"}}}, {event: {kind: config.reloaded, at: kubernetes}}]}
        always: {for: 40s}
        pass: At every moment, at least one pod was running and had finished its WAL replay.
        fail:
          - when: {event: {kind: config.reloaded, at: kubernetes}}
            say: You applied the manifests during the upgrade. They have to work without your help, so upgrade again.
          - when: {event: {kind: pod.replaced}}
            say: No Prometheus answered. Kubernetes replaced a pod for your new manifest, and no budget limits that. Wait until both answer, and upgrade again.
          - when: {not: {event: {kind: machine.cordoned, match: {machine: worker-b}}}}
            say: No Prometheus answered, because one pod was not back from its last restart. Wait until both answer, and upgrade again.
          - when: {newest: {kind: statefulset.status, is: {ready: "0"}}}
            say: No Prometheus answered. Kubernetes evicted the second pod although it knew that the first one was not ready.
          - say: No Prometheus answered. Kubernetes evicted the second pod while it took the first one for ready.
      - id: upgraded
        title: Both nodes are upgraded
        points: 40
        event: {kind: machine.uncordoned, match: {machine: worker-b}}
        eventually: {within: 40s}
        pass: The upgrade took {{elapsed}}.
        fail:
          - when: {event: {kind: eviction.refused}}
            say: The upgrade did not end in time, because the budget kept a pod from leaving.
          - say: The upgrade did not end in time.
      - id: lasting
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: An upgrade when the WAL replay takes a minute
              replay: 1m
              do:
                - machine.upgrade: worker-a
                - machine.upgrade: worker-b
              anchor: {kind: machine.cordoned, match: {machine: worker-a}}
              checks:
                - id: serving
                  not: {newest: {kind: statefulset.status, is: {serving: 0}}}
                  always: {for: 100s}
                  fail: [{say: "No Prometheus answered. A probe has to ask whether the WAL replay is over. A fixed delay works only until the WAL has grown."}]
                - id: done
                  event: {kind: machine.uncordoned, match: {machine: worker-b}}
                  eventually: {within: 3m}
                  fail: [{say: "The upgrade did not end. The probes have to give the WAL replay enough time."}]
            - title: worker-b loses power after an upgrade of worker-a
              do:
                - machine.upgrade: worker-a
                - wait: 30s
                - machine.off: worker-b
              anchor: {kind: fault, match: {fault: machine.off}}
              checks:
                - id: serving
                  not: {newest: {kind: statefulset.status, is: {serving: 0}}}
                  always: {for: 5s}
                  fail: [{say: "No Prometheus answered. The anti-affinity rule has to keep the pods on different nodes."}]
        pass: One Prometheus answered throughout both drills.
    hints:
      - {after: 2m, say: "Two things have to be right. Which pods does the budget cover? And when does it count a pod as ready?"}
      - {after: 4m, cost: 5, say: "A budget counts the ready pods that its selector takes. When does this probe call a Prometheus ready, and when does it answer queries?"}
      - {after: 6m, cost: 15, say: "Compare the label in `budget.yaml` with that of the pods. And during the WAL replay, Prometheus answers `/-/healthy` with 200, but `/-/ready` with 503."}

finish:
  text: |-
    A budget protects only the pods that it selects, and it trusts their readiness probe. This budget selected no pod, and the probe passed during the WAL replay.

    On a real cluster, `kubectl get pdb` shows how many disruptions a budget allows.

grading: {pass: 70}
