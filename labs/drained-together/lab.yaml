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

demo:
  intro: Two Prometheus pods run on two Kubernetes nodes. The nodes have to be drained for an upgrade.
  summary: A pair survives node upgrades only with strict anti-affinity and a disruption budget.

narration:
  # [assign] A pod whose required rules no machine meets is not scheduled.
  - on: {kind: pod.pending}
    say: No node fits this pod. It stays Pending until one does.
  # [disruptions] kubectl drain tries a refused eviction again. [kubectl] evictPods: "will retry after 5s".
  - on: {kind: eviction.refused}
    when: {newest: {kind: eviction.refused, not_followed_by: machine.uncordoned}}
    say: The budget forbids this eviction for now. The drain tries again every 5 seconds.
    demo: worker-b is cordoned, but prometheus-1 keeps running there while prometheus-0 starts.

steps:
  - id: first
    title: Drain a node
    # [kubectl] RunDrain cordons the machine, then evicts its pods. [drain] kubectl uncordon lets it take pods again.
    text: |-
      **kubernetes** is the control plane, here a small model of the real one. It runs two Prometheus pods on two nodes, the machines **worker-a** and **worker-b**. Both nodes need an upgrade.

      A drain cordons a node, so that it takes no new pods. Then it evicts the node's pods.

      1. {{do machine.drain worker-a}}.
      2. Wait until the node is empty.
      3. {{do machine.uncordon worker-a}}.
    takeaway: After a drain, both replicas can end up on the same node.
    demo:
      lead: We drained worker-a, and then uncordoned it.
      show: picture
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
            say: You drained worker-b. {{do again}}, and begin with worker-a.
          - say: Drain worker-a.
      - id: c2
        title: worker-a is uncordoned, and both pods are ready
        points: 6
        all:
          - event: {kind: machine.uncordoned, match: {machine: worker-a}}
          - newest: {kind: statefulset.status, is: {ready: 2, serving: 2, machines: 1}}
        eventually: {within: 30m}
        # [assign] "IgnoredDuringExecution": a pod that runs stays where it is.
        pass: Both pods are ready. Kubernetes does not move a running pod back.
        fail:
          - when: {all: [{event: {kind: machine.uncordoned, match: {machine: worker-a}}}, {newest: {kind: statefulset.status, is: {ready: 2, machines: 2}}}]}
            say: The pods are still on different nodes. {{do again}}, and only drain and uncordon worker-a.
          - when: {event: {kind: machine.uncordoned, match: {machine: worker-a}}}
            say: Wait until both pods are ready.
            progress: true
          - when: {event: {kind: machine.drained, match: {machine: worker-a}}}
            say: Now {{do machine.uncordon worker-a}}.
            progress: true
          - say: Drain worker-a first.

  - id: second
    title: Drain the other node
    text: |-
      Now drain the second node.

      1. {{do machine.drain worker-b}}.
      2. {{do status}}, and watch both pods.
      3. When the node is empty, {{do machine.uncordon worker-b}}.
    takeaway: If both replicas share a node, one drain can cause an outage.
    demo:
      lead: We drained worker-b, and then uncordoned it.
    kind: do
    try:
      run: curl -s http://127.0.0.1:9090/api/v1/status/runtimeinfo http://127.0.0.1:9091/api/v1/status/runtimeinfo | grep -oE 'startTime.{22}'
      look: Each line has the `startTime` of one pod. They started together, so neither covered for the other.
    solve:
      - machine.drain: {machine: worker-b}
      - run_until: {check: c3}
      - wait: 2s
      - machine.uncordon: {machine: worker-b}
      - run_until: {check: c4}
    moment: {highlight: [prometheus-0, prometheus-1]}
    checks:
      - id: c3
        title: The drain evicts the pods of worker-b
        points: 6
        all:
          - event: {kind: pod.evicted, at: prometheus-0, match: {machine: worker-b}}
          - event: {kind: pod.evicted, at: prometheus-1, match: {machine: worker-b}}
          - event: {kind: statefulset.status, match: {serving: 0}}
        eventually: {within: 30m}
        pass: The drain evicted both replicas at once. Until one has finished its WAL replay, nothing is scraped and no rule is evaluated.
        fail:
          - when: {event: {kind: machine.cordoned, match: {machine: worker-b}}}
            say: The drain has not taken both pods. {{do again}}, and leave the manifests as they are.
          - say: Drain worker-b.
      - id: c4
        title: worker-b is uncordoned, and both pods are ready
        points: 4
        all:
          - event: {kind: machine.uncordoned, match: {machine: worker-b}}
          - newest: {kind: statefulset.status, is: {ready: 2, serving: 2}}
        eventually: {within: 30m}
        pass: Both are back, and both have a gap in their samples at the same time.
        fail:
          - when: {event: {kind: machine.uncordoned, match: {machine: worker-b}}}
            say: Wait until both pods are ready.
            progress: true
          - say: When worker-b is empty, {{do machine.uncordon worker-b}}.

  - id: apart
    pane: low
    title: Give each pod its own node
    # [assign] "Types of inter-pod affinity and anti-affinity": a preferred rule that no machine meets gives way.
    # [pod] Only the preferred kind has weight and podAffinityTerm.
    text: |-
      Both pods ended up on one node, because their anti-affinity rule is only preferred. Make it required.

      1. {{do edit kubernetes statefulset.yaml}}. Find `podAntiAffinity` in `statefulset.yaml`.
      2. In the long key below it, replace `preferred` with `required`. Keep the rest of that key.
      3. A required rule has no `weight` and no `podAffinityTerm`. Remove both keys, so that this remains:
         ```
         - topologyKey: …
           labelSelector:
             matchLabels: …
         ```
      4. {{do apply}}.
    takeaway: Only a strict rule guarantees that the replicas run on different nodes.
    kind: repair
    production: >-
      kubectl apply -f statefulset.yaml && kubectl rollout status statefulset/prometheus && kubectl get pods -l app=prometheus -o wide
    solve:
      - config.set: {node: kubernetes, file: /manifests/statefulset.yaml, source: statefulset-solved.yaml}
      - reload: {node: kubernetes}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: The pods cannot share a node
        points: 25
        newest: {kind: statefulset.status, is: {kept_apart: true, updated: 2, ready: 2, serving: 2, machines: 2}, not_followed_by: config.reloaded}
        eventually: {within: 30m}
        pass: A preferred rule gives way when only one node is schedulable. Your rule does not.
        fail:
          - when: {not: {config: {at: kubernetes, file: /manifests/statefulset.yaml, path: kind, has: StatefulSet, in_use: true}}}
            say: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
          - when: {newest: {kind: statefulset.status, is: {pending: 1}}}
            say: A pod is Pending. If it stays so, uncordon the node that you drained.
          - when: {newest: {kind: statefulset.status, is: {updated: 2, kept_apart: false}, not_followed_by: config.reloaded}}
            say: Kubernetes may still put both pods on one node. You need a required rule whose labelSelector matches the labels of the pods.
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
                  fail: [{say: "No Prometheus answered. The anti-affinity rule has to keep the pods on different nodes."}]
        pass: The pod on worker-a kept answering.
    hints:
      - {after: 60s, say: "`topologyKey` and `labelSelector` keep their values. They become the keys of the list item, so align them with each other."}
      - {after: 120s, cost: 5, say: "Replace `preferred` with `required`. Delete the line with `podAffinityTerm`. Then delete `weight: 100`, but keep its dash."}
    demo:
      scenes:
        - id: rule
          before: reload
          file: {}
          say: We will require different nodes, instead of preferring them.
          notes: A preference looks like a guarantee, but the scheduler ignores it when only one node is free.
        - id: apart
          at: end
          lead: We added a strict anti-affinity rule to the StatefulSet.
          point: [worker-a, worker-b]
          say: The replicas run on different nodes again.
          notes: Only a strict rule guarantees that the replicas run on different nodes.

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
          ask: Each pod has its own node now. Is one Prometheus working at every moment of the upgrade?
          choices:
            safe: Yes, the drain takes only one pod at a time
            outage: No, both are down for a while
            stuck: Yes, but the upgrade never ends
          one_of: [safe, outage, stuck]
          truth: {choice: outage, check: c6}
        pass: Saved. Now try it.
    demo:
      lead: A tool will upgrade both nodes, 5 seconds each. A Prometheus needs 10 seconds to get ready.
      show: picture

  - id: upgrade
    title: Upgrade both nodes
    text: "{{do play upgrade}}, and watch the two pods."
    takeaway: Separate nodes alone do not keep a pair available during an upgrade.
    demo:
      lead: We began the upgrade of both nodes.
    kind: do
    anchor: &upgrade {kind: fault, match: {fault: machine.upgrade, place: worker-a}}
    play:
      title: Upgrade both nodes
      do: [{machine.upgrade: {machine: worker-a}}, {machine.upgrade: {machine: worker-b}}]
    solve:
      - machine.upgrade: {machine: worker-a}
      - machine.upgrade: {machine: worker-b}
      - run_until: {check: c6}
    checks:
      - id: c6
        title: The upgrade ends, and both pods are ready
        points: 5
        all:
          - event: &outage {kind: statefulset.status, match: {serving: 0}}
          - event: &over {kind: machine.uncordoned, match: {machine: worker-b}}
          - newest: &whole {kind: statefulset.status, is: {ready: 2, serving: 2}}
        eventually: {within: 30m}
        # [drain] It ends when the pods are gone. [kubectl] waitForDelete does not wait for those that replace them.
        pass: Both pods were down. The second drain began while the first pod was still in its WAL replay. Anti-affinity says where a pod runs, not when it may go.
        fail:
          - when: {all: [{newest: {kind: eviction.refused}}, {not: {event: *outage}}]}
            say: Your budget is at work already. This step needs the original budget.yaml, so {{do again}}.
          - say: Wait until both nodes are upgraded and both pods are ready.

  - id: budget
    pane: low
    title: Make the drain wait
    # [budget] "Specifying a PodDisruptionBudget"
    text: |-
      A PodDisruptionBudget refuses an eviction that would leave too few ready pods. This cluster has one, but it has refused nothing so far.

      1. {{do edit kubernetes budget.yaml}}.
      2. Find out why `budget.yaml` allows every eviction, and repair it.
      3. {{do apply}}.
      4. {{do play budget}} for a second upgrade.

      One Prometheus must work at every moment, and the upgrade must finish.
    takeaway: A correct disruption budget keeps one replica ready throughout a node upgrade.
    kind: repair
    production: kubectl apply -f budget.yaml && kubectl get pdb
    anchor: *upgrade
    play:
      title: Upgrade both nodes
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
            say: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
          # [budget] With zero voluntary evictions "the drain never completes".
          - when:
              all:
                - newest: {kind: eviction.refused, not_followed_by: config.reloaded}
                - not: {newest: {kind: eviction.refused, is: {needed: 1}}}
                - newest: *whole
            say: Both pods are ready, and your budget still refuses the eviction. This drain would never end. Let one pod go, and {{do apply}}.
          - when:
              all:
                - all: &failed [{event: *outage}, {newest: {kind: statefulset.status, match: {serving: 0}, not_followed_by: config.reloaded}}]
                - not: {config: {at: kubernetes, file: /manifests/budget.yaml, path: spec.selector, equals: prometheus}}
            say: Both pods were down. Compare the selector of the budget with the labels of the pods. Then upgrade again.
          - when: {all: *failed}
            say: Both pods were down. Check how many ready pods the budget demands. When both are ready, upgrade again.
          - when: {any: [{newest: {kind: machine.cordoned, not_followed_by: machine.uncordoned}}, {not: {newest: *whole}}]}
            say: Wait until both nodes are upgraded and both pods are ready.
            progress: true
          - say: "{{do play budget}} to test your budget."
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
      - {after: 60s, say: "The budget has two mistakes. Which pods does it select, and how many of them does it keep?"}
      - {after: 120s, cost: 5, say: "Select `app: prometheus`, and set `minAvailable: 1`."}
    demo:
      lead: We set a disruption budget for the pair, and began a second upgrade.
      show: pods

  - id: both
    title: Do you need both?
    text: A colleague wants to remove the anti-affinity rule, because the budget alone gets the pair through an upgrade.
    takeaway: "You need both: a budget for drains, and anti-affinity for node failures."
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
          ask: What could then take both replicas down at once?
          choices:
            power: A reboot of a node that has both pods
            drain: A drain of a node that has both pods
            update: A rolling update of the StatefulSet
          is: power
          wrong:
            drain: The budget lets one pod go, and keeps the other until the first is ready again.
            update: You saw one when you changed the rule. It replaces a pod only when the one before it is ready.
        pass: Right. A budget limits only evictions. After a drain both pods would share a node again, and fail with it.
    demo:
      scenes:
        - id: question
          ask: both
          lead: A colleague wants to remove the anti-affinity rule, and keep only the budget.
          notes: Recall that the first drain left both pods on one node. Many expect a budget to prevent that, too.
        - id: settings
          answer: both
          file: {at: kubernetes, lines: [minAvailable, requiredDuring]}
          say: "You need both: a budget for drains, and anti-affinity for node failures."
          notes: A budget is often taken for a guarantee. It only limits evictions, and cannot prevent a reboot.

# [budget] "Healthiness of a Pod": a budget counts the pods that are Ready.
# "Check the status of the PDB": kubectl shows ALLOWED DISRUPTIONS.
finish:
  text: |-
    - Required anti-affinity keeps the replicas on different nodes. A preferred rule gives way during a drain.
    - A disruption budget makes a drain wait until the other replica is ready. It needs a selector that matches, and a `readinessProbe`.
    - A budget that lets no pod go blocks every drain.

    In a real cluster, `kubectl get pdb` shows how many evictions a budget allows now. `halab check` finds both gaps in your manifests.
grading: {pass: 70}
