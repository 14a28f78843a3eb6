# Kubernetes is a model here (docs/kubernetes.md). It was written from these sources, and not compared with a cluster:
#
# [probes]     https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
# [lifecycle]  https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
# [sets]       https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates
# [pod]        https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#Probe
# [operator]   prometheus-operator, pkg/prometheus/promcfg.go, and its issues 3211, 3391 and 4730
#
# The long replay is played, too (`replay`), also with the real programs. What answers meanwhile was compared with
# Prometheus 2.42 and 3.5. Those do not end on SIGTERM during the replay; here it ends at once.
halab: 2
id: killed-by-a-probe
title: A Prometheus and its probes
locale: en
level: intermediate
minutes: 10
objectives:
  - Find out why a Prometheus pod does not come back after a crash
  - Write probes that wait for a long start and still notice a hang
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
  defaults:
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    app: {kind: target}
    prometheus-0: {kind: prometheus, machine: worker-a, localhost: own, replay: 24s, publish: {9090: 9090}}
    prometheus-1: {kind: prometheus, machine: worker-b, localhost: own, replay: 24s, publish: {9090: 9091}}
    kubernetes:
      kind: kubernetes
      files: {/manifests/statefulset.yaml: statefulset.yaml}

ready:
  - id: r1
    title: both Prometheus pods are ready
    newest: {kind: statefulset.status, is: {ready: 2, serving: 2}}
    eventually: {within: 30s}

demo:
  intro: Kubernetes tests two Prometheus pods with probes. After each start, Prometheus first replays its write-ahead log.
  summary: A liveness probe must not give up during the WAL replay, or one crash becomes a crash loop.

narration:
  # [lifecycle] "How Pods handle problems with containers": the first restart is immediate.
  # "Container restarts": then 10s, 20s, 40s … up to 5 minutes.
  - on: {kind: container.back_off}
    when: {newest: {kind: container.back_off, not_followed_by: pod.replaced}}
    say: The container has ended again. Kubernetes now waits longer before each start, up to 5 minutes.
    demo: false
  # [sets] From the largest ordinal to the smallest, each when the one before is ready.
  - on: {kind: pod.replaced, at: prometheus-1}
    when: {not: {newest: {kind: pod.replaced, at: prometheus-0, not_followed_by: config.reloaded}}}
    say: Kubernetes replaces prometheus-1 first. prometheus-0 follows when the new pod is ready.

steps:
  - id: predict
    title: Predict
    # [probes] The kubelet asks each probe every periodSeconds. [pod] By default that is 10 s, and 3 failures count.
    text: |-
      **kubernetes** is the control plane, here a small model of the real one. It runs two Prometheus pods, and tests them with probes: requests that it repeats every few seconds.

      After each start, Prometheus replays its write-ahead log (WAL) to get its recent samples back. This is the WAL replay. Both pods have a large WAL.
    kind: predict
    solve:
      - answer: {id: guess, value: loop}
    checks:
      - id: q1
        title: Your prediction
        points: 5
        answer:
          id: guess
          ask: prometheus-1 crashes once. What happens next?
          choices:
            back: It is started once, and works again after the WAL replay
            moves: It moves to the other node
            loop: It is started again and again, and never gets ready
          one_of: [back, moves, loop]
          truth: {choice: loop, check: c1}
        pass: Saved. Now try it.
    demo:
      scenes:
        - id: probes
          ask: guess
          file: {at: kubernetes, name: statefulset.yaml, lines: ["/-/ready"]}
          lead: Both pods have a large WAL, so its replay takes a while.
          notes: The liveness probe gives up after 3 failures, 3 seconds apart. Many overlook that `/-/ready` fails during the replay.

  - id: crash
    title: Crash a Prometheus
    text: "{{do kill prometheus-1}}. Then leave it alone for 10 seconds. {{do status}} to see its state."
    takeaway: A single crash can turn into a crash loop.
    kind: do
    solve:
      - kill: {node: prometheus-1}
      - run_until: {check: c1}
    checks:
      - id: c1
        title: Kubernetes reacts to the crash
        points: 10
        event: {kind: container.killing, at: prometheus-1, match: {error: "HTTP probe failed with statuscode: 503"}}
        eventually: {within: 30m}
        # [lifecycle] "How Pods handle problems with containers"
        pass: Kubernetes started it, and stopped it again before it was ready. Each further start ends the same way. This is a crash loop.
        fail:
          - when: {newest: {kind: pod.replaced}}
            say: You have changed the manifest already. This step needs the original one, so {{do again}}.
          - when: {event: {kind: node.started, at: prometheus-1}}
            say: prometheus-1 has started again. Keep watching it.
            progress: true
          - when: {event: {kind: node.started, at: prometheus-0}}
            say: That was prometheus-0. {{do again}}, and kill prometheus-1.
          - say: Kill prometheus-1.

  - id: why
    page: log
    evidence: {log: kubernetes}
    title: Find the cause
    text: |-
      Collect the evidence from two places:

      - {{do log kubernetes}}. It has each decision and its reason.
      - {{do log prometheus-1}}. What was it doing when it was stopped, and how far had it got?
    takeaway: If the liveness probe gives up during the WAL replay, Prometheus never gets ready.
    demo:
      lead: Kubernetes stops the container each time, because its livenessProbe fails.
      ask: false
      show: pods
    kind: diagnose
    try:
      run: until curl -s http://127.0.0.1:9091/-/healthy; do sleep 1; done; curl -s http://127.0.0.1:9091/-/ready
      look: "The command waits for the next start of prometheus-1. It is `Healthy` at once, but its second answer is `Service Unavailable`: it is not ready."
    production: kubectl describe pod prometheus-1
    solve:
      - answer: {id: who, value: liveness}
      - answer: {id: needs, value: whole}
    checks:
      - id: e1
        title: The reason for the stop
        points: 15
        # [probes] A failed liveness probe restarts the container. A failed readiness probe only marks the pod as not
        # ready, so that Services send it no traffic. [lifecycle] The grace period is the time from SIGTERM to SIGKILL.
        answer:
          id: who
          ask: Why does Kubernetes stop the container?
          choices:
            liveness: The livenessProbe fails
            readiness: The readinessProbe fails
            grace: The grace period ends
          is: liveness
          wrong:
            readiness: That one fails, too, but it never stops a container. It only keeps the traffic of a Service away.
            grace: That time begins when Kubernetes has decided to stop the container. Look for the decision in its log.
        pass: Right. It asks /-/ready, which answers 503 during the WAL replay. After 3 failures, 3 seconds apart, Kubernetes gives up.
      - id: e2
        title: The length of the WAL replay
        points: 10
        answer:
          id: needs
          ask: How long would the whole WAL replay take?
          choices:
            seen: About 9 seconds
            segments: About 12 seconds
            whole: About 24 seconds
            long: About 2 minutes
          is: whole
          wrong:
            seen: After that time it is stopped. Compare the last segment in its log with maxSegment.
            segments: There are 12 segments. Look at the times in the log to see how long each one takes.
            long: It is not that slow. Multiply the time for one segment by maxSegment.
        pass: "Right: 12 segments of 2 seconds each. Every start begins with the first segment again, so waiting does not help."
    hints:
      - {after: 45s, say: "{{do log kubernetes}}. Look for the line that ends with “will be restarted”."}

  - id: repair
    pane: low
    title: Let it finish
    text: |-
      Your goal: the WAL replay can finish, even if it grows to a minute. Kubernetes must still end a hanging Prometheus within 40 seconds.

      Prometheus answers `/-/ready` only after the replay, but `/-/healthy` from its start. A container can also have a `startupProbe`, written like the others. The other probes wait until it has passed.

      1. {{do edit kubernetes}}.
      2. Change the probes.
      3. {{do apply}}. Replacing both pods takes about a minute.
    # [probes] "Protect slow starting containers with startup probes"
    # [lifecycle] "Types of probe": all other probes are disabled until the startup probe succeeds.
    takeaway: Good probes allow a slow start and still catch a hang.
    kind: repair
    production: kubectl apply -f statefulset.yaml && kubectl rollout status statefulset/prometheus
    solve:
      - config.set: {node: kubernetes, file: /manifests/statefulset.yaml, source: statefulset-solved.yaml}
      - reload: {node: kubernetes}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: Both pods run with your probes
        points: 30
        all:
          - newest: {kind: pod.replaced, at: prometheus-0}
          - newest: {kind: statefulset.status, is: {ready: 2, serving: 2, updated: 2}, not_followed_by: config.reloaded}
          - config: &liveness {at: kubernetes, file: /manifests/statefulset.yaml, path: spec.template.spec.containers.0.livenessProbe, has: httpGet, in_use: true}
          - config: &readiness {at: kubernetes, file: /manifests/statefulset.yaml, path: spec.template.spec.containers.0.readinessProbe, has: /-/ready}
        eventually: {within: 30m}
        pass: Both pods have finished their WAL replay and are ready.
        fail:
          - when: {not: {config: {at: kubernetes, file: /manifests/statefulset.yaml, path: kind, has: StatefulSet, in_use: true}}}
            say: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
          # [probes] A TCP probe passes as soon as the connection is accepted.
          - when: {not: {config: *liveness}}
            say: Keep a livenessProbe with httpGet. Without it, Kubernetes does not notice a Prometheus that hangs.
          - when: {not: {config: *readiness}}
            say: Keep the readinessProbe on /-/ready. Without it, a pod counts as ready during its WAL replay, and an update takes both at once.
          - when: {newest: {kind: pod.replaced, at: prometheus-1, not_followed_by: container.killing}}
            say: Kubernetes is replacing the pods. If one stays unready, the log of kubernetes says why.
            progress: true
          - when: {newest: {kind: pod.replaced, at: prometheus-1}}
            say: Kubernetes has stopped a new pod, too. The log of kubernetes names the probe that failed, and why.
          - say: Kubernetes still has the old probes.
      - id: lasting
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: A crash when the WAL replay takes a minute
              replay: 1m
              do:
                - kill: prometheus-1
              anchor: {kind: node.killed, at: prometheus-1}
              checks:
                - id: back
                  event: {kind: pod.ready, at: prometheus-1}
                  eventually: {within: 2m}
                  fail: [{say: "The pod was not ready after 2 minutes. A probe that asks /-/ready has to outlast the WAL replay, or must not restart the container."}]
            - title: A Prometheus hangs
              do:
                - pause: prometheus-0
              anchor: {kind: node.paused, at: prometheus-0}
              checks:
                - id: ended
                  event: {kind: node.killed, at: prometheus-0, by: kubernetes}
                  eventually: {within: 40s}
                  fail: [{say: "Kubernetes did not end the hang within 40 seconds. The livenessProbe is too patient, or starts too late."}]
        pass: Your probes waited for the longer WAL replay, and noticed the hang.
    hints:
      - {after: 60s, say: "A probe gives up after `periodSeconds` times `failureThreshold`. Either let a `startupProbe` wait more than a minute, or let the `livenessProbe` ask something that answers during the WAL replay."}
      - {after: 120s, cost: 5, say: "In the `livenessProbe`, replace `/-/ready` with `/-/healthy`. Then {{do apply}}."}
      - {after: 120s, cost: 2, shows: line, say: "The line is the `httpGet` of the `livenessProbe`, near the end of `statefulset.yaml`."}
    demo:
      lead: We changed the probes, so that they allow for the WAL replay.
      show: trials

  - id: hang
    title: Test it with a hang
    text: Now watch your probes at work. {{do pause prometheus-0}} to imitate a deadlock. Do not resume it. Kubernetes has 40 seconds to end it.
    takeaway: The job of a liveness probe is to restart a container that hangs.
    kind: do
    anchor: {kind: node.paused, at: prometheus-0}
    solve:
      - pause: {node: prometheus-0}
      - run_until: {check: c3}
    checks:
      - id: c3
        title: Kubernetes ends the hanging container
        points: 15
        all:
          - event: {kind: node.paused, at: prometheus-0}
          - event: {kind: container.killing, at: prometheus-0}
          - event: {kind: node.killed, at: prometheus-0, by: kubernetes}
        eventually: {within: 40s}
        # [lifecycle] "Termination of Pods"
        pass: Your probe noticed the hang. The frozen program ignored SIGTERM, so Kubernetes killed it after the grace period.
        fail:
          - when: {node: {name: prometheus-0, state: paused}}
            say: prometheus-0 still hangs. Kubernetes ends it after periodSeconds times failureThreshold, plus the grace period. If that is over 40 seconds, resume the pod and shorten the livenessProbe. Pause it again when both pods are ready.
            progress: true
          - when: {event: {kind: node.paused, at: prometheus-0}}
            say: The hang ended before Kubernetes killed the container. Pause prometheus-0 again, and leave it alone.
          - when: {event: {kind: node.paused, at: prometheus-1}}
            say: "You paused the other pod. This step watches prometheus-0. Wait until both pods are ready, and pause that one."
          - say: Pause prometheus-0.
    hints:
      - {after: 60s, say: "If this takes long, your `livenessProbe` is too patient. A `startupProbe` can wait for the start without slowing it down."}
    demo:
      lead: We froze prometheus-0. Its liveness probe has failed three times, so a restart follows.

  - id: operator
    title: With the operator
    # [operator] Its startup probe: /-/ready every 15 s, 60 failures. Its liveness probe: /-/healthy.
    # maximumStartupDurationSeconds changes the period and the failures of the startup probe.
    text: >-
      prometheus-operator writes the probes for you. Its `livenessProbe` asks `/-/healthy`. Its `startupProbe` asks `/-/ready` and waits 15 minutes.
    takeaway: A startup probe has a limit, too. It must outlast the WAL replay.
    demo:
      lead: The startupProbe of prometheus-operator waits 15 minutes.
    kind: explain
    solve:
      - answer: {id: operator, value: startup}
    checks:
      - id: e3
        title: A very large WAL
        points: 15
        # [probes] A startup probe that fails restarts the container, as a liveness probe does.
        answer:
          id: operator
          ask: One day the WAL replay takes 20 minutes. What happens?
          choices:
            startup: It is restarted every 15 minutes, and never gets ready
            healthy: It is never restarted, and gets ready after 20 minutes
            second: It is restarted once, and gets ready 5 minutes later
          is: startup
          wrong:
            healthy: The livenessProbe does not even run before the startupProbe has passed. And a failed startupProbe restarts the container.
            second: You saw in the log of prometheus-1 where each start begins.
        pass: Right. Raise maximumStartupDurationSeconds before the WAL grows that large.

# [probes] kubectl describe pod shows failed probes and restarts as events.
finish:
  text: |-
    - A failed `livenessProbe` or `startupProbe` restarts the container, and the WAL replay begins again.
    - Let the `livenessProbe` ask `/-/healthy`, and the `readinessProbe` ask `/-/ready`.
    - The second replica is little help: its WAL is as large, so its next restart ends the same way.

    In a real cluster, `kubectl describe pod` shows these decisions. `halab check` finds such probes in your manifests.
grading: {pass: 70}
