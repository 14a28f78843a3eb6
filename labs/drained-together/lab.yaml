# Kubernetes is a model here (docs/kubernetes.md). It was written from these sources, and not compared with a cluster:
#
# [drain]        https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
# [assign]       https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
# [budget]       https://kubernetes.io/docs/tasks/run-application/configure-pdb/
# [disruptions]  https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
# [sets]         https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates
# [pod]          https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#PodAntiAffinity
# [kubectl]      github.com/kubernetes/kubectl, pkg/drain/drain.go and pkg/cmd/drain/drain.go
#
# The pods have volumes that follow them to any machine. Their replay is played (`replay`), also with the real programs.
halab: 2
id: drained-together
title: Two pods and a drain
locale: en
level: advanced
minutes: 12
objectives:
  - Keep two replicas on different machines with anti-affinity
  - Make a drain wait for the other replica with a disruption budget
runtimes: [loopback, simulated]
seed: 42
picture: [samples]

timings:
  workshop: {}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 2s}

like: {prometheus: "3.5"}

topology:
  machines: {worker-a: {}, worker-b: {}}
  defaults:
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    app: {kind: target}
    prometheus-0: {kind: prometheus, machine: worker-a, localhost: own, replay: 10s, publish: {9090: 9090}}
    prometheus-1: {kind: prometheus, machine: worker-b, localhost: own, replay: 10s, publish: {9090: 9091}}
    kubernetes:
      kind: kubernetes
      files: {/manifests/statefulset.yaml: statefulset.yaml, /manifests/budget.yaml: budget.yaml}

ready:
  - id: r1
    title: both Prometheus pods are ready
    newest: {kind: statefulset.status, is: {ready: 2, serving: 2}}
    eventually: {within: 30s}

narration:
  # [assign] A pod whose required rules no machine meets is not scheduled.
  - on: {kind: pod.pending}
    say: No machine fits this pod. It stays Pending until one does.
  # [disruptions] kubectl drain tries a refused eviction again. [kubectl] evictPods: "will retry after 5s".
  - on: {kind: eviction.refused}
    say: The budget forbids this eviction for now. The drain tries again every 5 seconds.

steps:
  - id: first
    title: Drain a machine
    # [kubectl] RunDrain cordons the machine, then evicts its pods. [drain] kubectl uncordon lets it take pods again.
    text: |-
      The node **kubernetes** is a small model of Kubernetes, not the real one. It runs two Prometheus pods on two machines, which both need an upgrade. A drain closes a machine for new pods, and evicts the pods that it has.

      Right-click the frame of **worker-a** and choose *Drain*. When it is empty, choose *Uncordon* there to open it again.
    kind: do
    production: kubectl drain worker-a --ignore-daemonsets && kubectl uncordon worker-a
    solve:
      - machine.drain: {machine: worker-a}
      - run_until: {check: c1}
      - wait: 2s
      - machine.uncordon: {machine: worker-a}
      - run_until: {check: c2}
    checks:
      - id: c1
        title: worker-a is empty
        points: 4
        event: {kind: machine.drained, match: {machine: worker-a}}
        eventually: {within: 30m}
        pass: Kubernetes has evicted its pod.
        fail:
          - when: {event: {kind: machine.cordoned, match: {machine: worker-b}}}
            say: You drained worker-b. Press “Try this step again”, and begin with worker-a.
          - say: Drain worker-a.
      - id: c2
        title: worker-a is open again, and both pods are ready
        points: 6
        all:
          - event: {kind: machine.uncordoned, match: {machine: worker-a}}
          - newest: {kind: statefulset.status, is: {ready: 2, serving: 2, machines: 1}}
        eventually: {within: 30m}
        # [assign] "IgnoredDuringExecution": a pod that runs stays where it is.
        pass: Both pods are ready. Kubernetes does not move a running pod back.
        fail:
          - when: {all: [{event: {kind: machine.uncordoned, match: {machine: worker-a}}}, {newest: {kind: statefulset.status, is: {ready: 2, machines: 2}}}]}
            say: The pods are still on different machines. Press “Try this step again”, and only drain and uncordon worker-a.
          - when: {event: {kind: machine.uncordoned, match: {machine: worker-a}}}
            say: Wait until both pods are ready.
          - when: {event: {kind: machine.drained, match: {machine: worker-a}}}
            say: Now right-click worker-a and choose “Uncordon”.
          - say: Drain worker-a first.

  - id: second
    title: Drain the other machine
    text: Now *Drain* **worker-b**, and watch the samples of both pods. When worker-b is empty, *Uncordon* it.
    kind: do
    solve:
      - machine.drain: {machine: worker-b}
      - run_until: {check: c3}
      - wait: 2s
      - machine.uncordon: {machine: worker-b}
      - run_until: {check: c4}
    checks:
      - id: c3
        title: What the drain does to the pods
        points: 6
        all:
          - event: {kind: pod.evicted, at: prometheus-0, match: {machine: worker-b}}
          - event: {kind: pod.evicted, at: prometheus-1, match: {machine: worker-b}}
          - event: {kind: statefulset.status, match: {serving: 0}}
        eventually: {within: 30m}
        pass: It took both replicas at once. Until a replay is over, nothing is scraped and no rule is evaluated.
        fail:
          - when: {event: {kind: machine.cordoned, match: {machine: worker-b}}}
            say: The drain has not taken both pods. Press “Try this step again”, and leave the manifests as they are.
          - say: Drain worker-b.
      - id: c4
        title: worker-b is open again, and both pods are ready
        points: 4
        all:
          - event: {kind: machine.uncordoned, match: {machine: worker-b}}
          - newest: {kind: statefulset.status, is: {ready: 2, serving: 2}}
        eventually: {within: 30m}
        pass: Both are back, and both have a gap in their samples at the same time.
        fail:
          - when: {event: {kind: machine.uncordoned, match: {machine: worker-b}}}
            say: Wait until both pods are ready.
          - say: When worker-b is empty, right-click it and choose “Uncordon”.

  - id: apart
    title: Give each pod its own machine
    # [assign] "Types of inter-pod affinity and anti-affinity": a preferred rule that no machine meets gives way.
    # [pod] Only the preferred kind has weight and podAffinityTerm.
    text: |-
      Open *Configuration* of **kubernetes**. `statefulset.yaml` has an anti-affinity rule already, and yet both pods share a machine. Find out why, and make that impossible. Press *Apply*.

      The strict rule is named `requiredDuringSchedulingIgnoredDuringExecution`. Its items have neither `weight` nor `podAffinityTerm`:

      ```
      - topologyKey: …
        labelSelector: …
      ```
    kind: repair
    production: kubectl get pods -l app=prometheus -o wide
    solve:
      - config.set: {node: kubernetes, file: /manifests/statefulset.yaml, source: statefulset-solved.yaml}
      - reload: {node: kubernetes}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: The pods cannot share a machine
        points: 25
        newest: {kind: statefulset.status, is: {kept_apart: true, updated: 2, ready: 2, serving: 2, machines: 2}, not_followed_by: config.reloaded}
        eventually: {within: 30m}
        pass: A preferred rule gives way when only one machine is open. Your rule does not.
        fail:
          - when: {not: {config: {at: kubernetes, file: /manifests/statefulset.yaml, path: kind, has: StatefulSet, in_use: true}}}
            say: Kubernetes has not applied your changes. Correct any errors, and press “Apply”.
          - when: {newest: {kind: statefulset.status, is: {pending: 1}}}
            say: A pod is Pending. If it stays so, uncordon the machine that is closed.
          - when: {newest: {kind: statefulset.status, is: {updated: 2, kept_apart: false}, not_followed_by: config.reloaded}}
            say: Kubernetes may still put both pods on one machine. You need a required rule whose labelSelector matches the labels of the pods.
          # [sets] An update waits until a pod is running and ready before it takes the next.
          - say: Kubernetes replaces the pods one by one, and waits until each is ready.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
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
                  fail: [{say: "No Prometheus answered. The anti-affinity rule has to keep the pods on different machines."}]
        pass: The pod on worker-a kept answering.
    hints:
      - {after: 60s, say: "A preferred rule is only a wish. During the first drain, worker-b was the only open machine."}
      - {after: 120s, cost: 5, say: "Replace `preferred` with `required`. Delete the line with `podAffinityTerm`. Then delete `weight: 100`, but keep its dash."}

  - id: predict
    title: Predict
    text: >-
      Upgrades are usually automatic. A tool drains worker-a, upgrades it in 5 seconds and uncordons it. Then it goes on to worker-b at once. A Prometheus needs 10 seconds to get ready.
    kind: predict
    solve:
      - answer: {id: guess, value: outage}
    checks:
      - id: q1
        title: Your prediction
        points: 5
        answer:
          id: guess
          ask: Each pod has its own machine now. Is one Prometheus working at every moment of the upgrade?
          choices:
            safe: Yes, the drain takes only one pod at a time
            outage: No, both are away for a while
            stuck: Yes, but the upgrade never ends
          one_of: [safe, outage, stuck]
          truth: {choice: outage, check: c6}
        pass: Saved. Now try it.

  - id: upgrade
    title: Upgrade both machines
    text: Press *Upgrade both machines*, and watch the two pods.
    kind: do
    anchor: &upgrade {kind: fault, match: {fault: machine.upgrade, place: worker-a}}
    play:
      title: Upgrade both machines
      do: [{machine.upgrade: {machine: worker-a}}, {machine.upgrade: {machine: worker-b}}]
    solve:
      - machine.upgrade: {machine: worker-a}
      - machine.upgrade: {machine: worker-b}
      - run_until: {check: c6}
    checks:
      - id: c6
        title: What the upgrade does to the pods
        points: 5
        all:
          - event: &outage {kind: statefulset.status, match: {serving: 0}}
          - event: &over {kind: machine.uncordoned, match: {machine: worker-b}}
          - newest: &whole {kind: statefulset.status, is: {ready: 2, serving: 2}}
        eventually: {within: 30m}
        # [drain] It ends when the pods are gone. [kubectl] waitForDelete does not wait for those that replace them.
        pass: Both were away. The second drain began while the first pod was still replaying its log. Anti-affinity says where a pod runs, not when it may go.
        fail:
          - when: {all: [{newest: {kind: eviction.refused}}, {not: {event: *outage}}]}
            say: Your budget is at work already. This step needs the original budget.yaml, so press “Try this step again”.
          - say: Wait until both machines are upgraded and both pods are ready.

  - id: budget
    title: Make the drain wait
    # [budget] "Specifying a PodDisruptionBudget"
    text: |-
      A PodDisruptionBudget refuses an eviction that would leave too few ready pods. `budget.yaml` on **kubernetes** has one, but it has refused nothing so far.

      Find out why, repair it, and press *Apply*. Then press *Upgrade both machines* again. One Prometheus must work at every moment, and the upgrade must finish.
    kind: repair
    production: kubectl apply -f budget.yaml && kubectl get pdb
    anchor: *upgrade
    play:
      title: Upgrade both machines
      do: [{machine.upgrade: {machine: worker-a}}, {machine.upgrade: {machine: worker-b}}]
    solve:
      - config.set: {node: kubernetes, file: /manifests/budget.yaml, source: budget-solved.yaml}
      - reload: {node: kubernetes}
      - wait: 1s
      - machine.upgrade: {machine: worker-a}
      - machine.upgrade: {machine: worker-b}
      - run_until: {check: c7}
    checks:
      - id: c7
        title: An upgrade with one Prometheus working throughout
        points: 30
        all:
          - event: {kind: eviction.refused}
          - event: {kind: machine.drained, match: {machine: worker-a}}
          - event: {kind: machine.drained, match: {machine: worker-b}}
          - event: *over
          - newest: *whole
          - not: {event: *outage}
        eventually: {within: 30m}
        pass: Your budget held the eviction back until the other pod was ready.
        fail:
          - when: {not: {config: {at: kubernetes, file: /manifests/budget.yaml, in_use: true}}}
            say: Kubernetes has not applied your changes. Correct any errors, and press “Apply”.
          # [budget] With zero voluntary evictions "the drain never completes".
          - when:
              all:
                - newest: {kind: eviction.refused, not_followed_by: config.reloaded}
                - not: {newest: {kind: eviction.refused, is: {needed: 1}}}
                - newest: *whole
            say: Both pods are ready, and your budget still refuses the eviction. This drain would never end. Let one pod go, and press “Apply”.
          - when:
              all:
                - all: &failed [{event: *outage}, {newest: {kind: statefulset.status, match: {serving: 0}, not_followed_by: config.reloaded}}]
                - not: {config: {at: kubernetes, file: /manifests/budget.yaml, path: spec.selector, equals: prometheus}}
            say: Both pods were away. Compare the selector of the budget with the labels of the pods. Then upgrade again.
          - when: {all: *failed}
            say: Both pods were away. Check how many ready pods the budget demands. When both are ready, upgrade again.
          - when: {any: [{newest: {kind: machine.cordoned, not_followed_by: machine.uncordoned}}, {not: {newest: *whole}}]}
            say: Wait until both machines are upgraded and both pods are ready.
          - say: Press “Upgrade both machines” to test your budget.
      - id: lasting
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: An upgrade when the replay takes a minute
              replay: 1m
              do:
                - machine.upgrade: worker-a
                - machine.upgrade: worker-b
              anchor: {kind: machine.cordoned, match: {machine: worker-a}}
              checks:
                - id: serving
                  not: {newest: {kind: statefulset.status, is: {serving: 0}}}
                  always: {for: 100s}
                  fail: [{say: "No Prometheus answered. A probe has to ask whether the replay is over. A fixed delay works only until the log has grown."}]
                - id: done
                  event: {kind: machine.uncordoned, match: {machine: worker-b}}
                  eventually: {within: 3m}
                  fail: [{say: "The upgrade did not end. The probes have to give the replay enough time."}]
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
                  fail: [{say: "No Prometheus answered. The anti-affinity rule has to keep the pods on different machines."}]
        pass: One Prometheus answered throughout both trials.
    hints:
      - {after: 60s, say: "The budget has two mistakes. Which pods does it select, and how many of them does it keep?"}
      - {after: 120s, cost: 5, say: "Select `app: prometheus`, and set `minAvailable: 1`."}

  - id: both
    title: Do you need both?
    text: A colleague wants to remove the anti-affinity rule, because the budget alone gets the pair through an upgrade.
    kind: explain
    solve:
      - answer: {id: both, value: power}
    checks:
      - id: e1
        title: The budget alone
        points: 15
        # [disruptions] A budget cannot prevent involuntary disruptions. [sets] An update waits for each pod by itself.
        answer:
          id: both
          ask: What could then take both replicas at once?
          choices:
            power: A power failure of one machine
            drain: A drain of a machine that has both pods
            update: A rolling update of the StatefulSet
          is: power
          wrong:
            drain: The budget lets one pod go, and keeps the other until the first is ready again.
            update: You saw one when you changed the rule. It replaces a pod only when the one before it is ready.
        pass: Right. A budget limits only evictions. After a drain both pods would share a machine again, and fail with it.

# [budget] "Healthiness of a Pod": a budget counts the pods that are Ready.
# "Check the status of the PDB": kubectl shows ALLOWED DISRUPTIONS.
finish:
  text: |-
    - Required anti-affinity keeps the replicas on different machines. A preferred rule gives way during a drain.
    - A disruption budget makes a drain wait until the other replica is ready. It needs a selector that matches, and a `readinessProbe`.
    - A budget that lets no pod go blocks every drain.

    In a real cluster, `kubectl get pdb` shows how many evictions a budget allows now. `halab check` finds both gaps in your manifests.
grading: {pass: 70}
