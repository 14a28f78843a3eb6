# Kubernetes is a model here (docs/kubernetes.md). It was written from these sources, and not compared with a cluster:
#
# [policies]  https://kubernetes.io/docs/concepts/services-networking/network-policies/
# [ports]     https://kubernetes.io/docs/reference/kubernetes-api/policy-resources/network-policy-v1/
#
# The model drops every packet that no rule allows. A real network plugin also lets replies pass, and may take a peer's
# packet for one. The Alertmanagers are not a model: that their probes fall back to TCP, and their full exchange, are
# memberlist's (state.go). People met this in issues 1564 and 2384 of prometheus/alertmanager.
halab: 2
id: tcp-is-not-enough
title: Alertmanagers behind a NetworkPolicy
locale: en
level: advanced
minutes: 10
objectives:
  - Find out why a cluster that looks healthy sends some notifications twice
  - Write a NetworkPolicy that lets all gossip through, and nothing else
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone]

# The five alerts follow each other by one peer timeout, and together last longer than one push/pull interval. So a full
# exchange falls into the wait for at least one of them, and never into that of all.
timings:
  workshop:
    values: {turn: 15 seconds, exchange: 60 seconds}
  classroom:
    values: {turn: 3 seconds, exchange: 13 seconds}
    files:
      /etc/alertmanager/config.yml: {route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.pushpull-interval: 13s}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: alertmanager.yml}
      args:
        config.file: /etc/alertmanager/config.yml
        storage.path: /alertmanager
        cluster.peer: ["alertmanager-0:9094", "alertmanager-1:9094"]
  nodes:
    app: {kind: target}
    prometheus-0:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      machine: worker-a
      localhost: own
      publish: {9090: 9090}
    alertmanager-0: {kind: alertmanager, machine: worker-a, localhost: own, args: {cluster.peer-name: alertmanager-0}, publish: {9093: 9093}}
    alertmanager-1: {kind: alertmanager, machine: worker-b, localhost: own, args: {cluster.peer-name: alertmanager-1}, publish: {9093: 9193}}
    webhook: {kind: receiver, publish: {8080: 8080}}
    kubernetes:
      kind: kubernetes
      files: {/manifests/policy.yaml: policy-solved.yaml, /manifests/statefulsets.yaml: statefulsets.yaml}

# So the picture does not give away what the policy blocks.
setup:
  - config.set: {node: kubernetes, file: /manifests/policy.yaml, source: policy.yaml}

ready:
  - id: r1
    title: both Alertmanagers see each other and are ready
    am.cluster: &cluster {at: [alertmanager-0, alertmanager-1], members: 2, status: ready}
    eventually: {within: 30s}

demo:
  intro: A new NetworkPolicy limits the traffic to the Alertmanagers. Both still see each other as peers.
  summary: Gossip needs UDP as well as TCP. With TCP alone, the cluster looks healthy and sends duplicates.

steps:
  - id: predict
    page: cluster
    title: Predict
    # [policies] A pod that a policy selects accepts only what a rule allows, and traffic from its own machine.
    text: |-
      **kubernetes** is the control plane, here a small model of the real one. Yesterday a colleague added a NetworkPolicy, so the Alertmanagers accept only the traffic that it lists.

      {{do peers alertmanager-0}}. Does the pair look healthy? You will send five different alerts, each to both Alertmanagers.
    demo:
      lead: We will send five different alerts, each to both Alertmanagers.
    kind: predict
    solve:
      - answer: {id: guess, value: some}
    checks:
      - id: q1
        title: Number of notifications
        points: 5
        answer:
          id: guess
          ask: How many notifications will the webhook receive?
          choices:
            few: Fewer than 5
            five: Exactly 5
            some: Between 6 and 9
            ten: Exactly 10
          one_of: [few, five, some, ten]
          truth: {choice: some, check: c1}
        pass: Saved. Now try it.

  - id: play
    title: Send five alerts
    text: "{{do play play}}, and watch the webhook. The alerts follow each other after {{turn}}."
    takeaway: A cluster that looks healthy can still send duplicate notifications.
    demo:
      lead: We sent five different alerts, each to both Alertmanagers.
    kind: do
    anchor: {kind: alert.received, at: alertmanager-0, match: {alertname: Test1}}
    play:
      title: Send five alerts
      do:
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test1}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test2}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test3}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test4}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test5}, lasts: {workshop: 18s, classroom: 6s}}
    solve:
      - wait: {workshop: 60s, classroom: 13s} # as a reader does: the first exchange comes up to two intervals after the start
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test1}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test2}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test3}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test4}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Test5}, lasts: {workshop: 18s, classroom: 6s}}
      - run_until: {check: c1}
    moment: {highlight: [alertmanager-0, alertmanager-1]}
    checks:
      - id: c1
        title: The webhook is notified of the five alerts
        points: 10
        notification: {receiver: webhook, status: firing}
        count: {min: 6, max: 9, window: &window {workshop: [0s, 80s], classroom: [0s, 18s]}}
        pass: "{{count}} notifications came for 5 alerts. For some alerts alertmanager-1 did not learn in time that its peer had notified, for others it did."
        fail:
          - when: {not: {am.cluster: *cluster}}
            say: The Alertmanagers are not a cluster of two right now. {{do again}}.
          - when: {event: {kind: config.reloaded, at: kubernetes}}
            say: This step needs the original policy. {{do again}}.
          - say: The webhook received {{count}} notifications. One series is not enough to see the pattern, so send the alerts again.

  - id: find
    page: expression
    title: Find the cause
    text: |-
      Both Alertmanagers are ready and see each other, but entries of the notification log arrive late. Find out from their metrics what gets lost.

      1. {{do query prometheus-0 alertmanager_cluster_messages_sent_total}}.
      2. Run it again with `received` in place of `sent`, and compare.

      Gossip uses port 9094. An `update` normally travels by UDP, and a `full_state` by TCP.
    takeaway: Gossip uses UDP, but a port in a NetworkPolicy defaults to TCP.
    kind: diagnose
    try:
      run: curl -s http://127.0.0.1:9193/metrics | grep 'messages_received_total.* 0$'
      look: Each line names a `msg_type` of gossip that alertmanager-1 has never received. A healthy pair that has notified prints no line.
    solve:
      - answer: {id: what, value: udp}
    moment: {highlight: [kubernetes]}
    checks:
      - id: e1
        title: The missing traffic
        points: 20
        # [ports] The field protocol: "If not specified, this field defaults to TCP."
        answer:
          id: what
          ask: Which traffic does the Alertmanager pair need, but the policy does not allow?
          choices:
            udp: UDP to port 9094
            tcp: TCP to port 9094
            web: TCP to port 9093
            out: UDP to port 9093
          is: udp
          wrong:
            tcp: The Alertmanagers join each other by TCP, and they have found each other.
            web: Alerts come in on that port, and gossip does not use it. The first rule opens it for Prometheus.
            # [policies] Without Egress in policyTypes, all outbound connections are allowed.
            out: Nothing listens for UDP on that port. Which port does gossip use?
        pass: Right. A port without a protocol means TCP only. Alertmanager gossips small entries by UDP, so they were dropped.
    hints:
      - {after: 45s, say: "Compare the counters for each `msg_type`. Which type is sent, but never received?"}
      - {after: 90s, say: "{{do show kubernetes statefulsets.yaml}}. Port 9094 stands twice in the StatefulSet, but only once in the policy."}
    demo:
      scenes:
        - id: question
          ask: what
          lead: Both Alertmanagers see each other, but log entries arrive late.
          file: {at: kubernetes, name: policy.yaml, lines: ["port:"]}
          notes: Port 9093 is for alerts, and 9094 for gossip. Both are listed, so most people think that the policy is complete.
        - id: answer
          answer: what
          file: {at: kubernetes, name: policy.yaml, lines: ["port: 9094"]}
          say: Gossip uses UDP, but a port in a NetworkPolicy defaults to TCP.
          notes: The entry has no `protocol`. Many take that to allow every protocol.

  - id: repair
    pane: low
    title: Repair the policy
    text: |-
      {{do edit kubernetes policy.yaml}}. Change `policy.yaml` so that all gossip gets through. Then {{do apply}}.

      The policy has to stay strict. Prometheus may reach only port 9093, and **app** no port at all. Open no port that Alertmanager does not use.
    takeaway: Alertmanager peers need port 9094 open for both TCP and UDP.
    kind: repair
    production: kubectl apply -f policy.yaml && kubectl describe networkpolicy
    solve:
      - config.set: {node: kubernetes, file: /manifests/policy.yaml, source: policy-solved.yaml}
      - reload: {node: kubernetes}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: The policy allows what is needed, and no more
        points: 25
        all:
          - any: &gossip
              - newest: {kind: pod.ingress, at: alertmanager-0, match: {from: alertmanager-1}, is: {open: "TCP 9094, UDP 9094", surplus: false}}
              - newest: {kind: pod.ingress, at: alertmanager-0, match: {from: alertmanager-1}, is: {open: "TCP 9093, TCP 9094, UDP 9094", surplus: false}}
          - any:
              - newest: {kind: pod.ingress, at: alertmanager-1, match: {from: alertmanager-0}, is: {open: "TCP 9094, UDP 9094", surplus: false}}
              - newest: {kind: pod.ingress, at: alertmanager-1, match: {from: alertmanager-0}, is: {open: "TCP 9093, TCP 9094, UDP 9094", surplus: false}}
          - all: &alerts
              - newest: {kind: pod.ingress, at: alertmanager-0, match: {from: prometheus-0}, is: {open: "TCP 9093", surplus: false}}
              - newest: {kind: pod.ingress, at: alertmanager-1, match: {from: prometheus-0}, is: {open: "TCP 9093", surplus: false}}
          - all: &closed
              - newest: {kind: pod.ingress, at: alertmanager-0, match: {from: app}, is: {open: "-", surplus: false}}
              - newest: {kind: pod.ingress, at: alertmanager-1, match: {from: app}, is: {open: "-", surplus: false}}
        eventually: {within: 30m}
        pass: The Alertmanagers reach each other by TCP and UDP, and no pod had to restart.
        fail:
          - when: {not: {config: {at: kubernetes, file: /manifests/policy.yaml, in_use: true}}}
            say: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
          # [policies] A pod that no policy selects is open. [ports] So is a rule without `from`, for its ports.
          - when: {not: {all: *closed}}
            say: Now app can reach an Alertmanager, too. The policy has to select both Alertmanagers, and each rule needs its “from”.
          - when: {not: {all: *alerts}}
            say: Prometheus has to reach TCP port 9093 of both Alertmanagers, and no other port. Check the rule for Prometheus.
          - when: {newest: {kind: pod.ingress, at: alertmanager-0, match: {from: alertmanager-1}, is: {open: "UDP 9094"}}}
            say: Now UDP passes, but TCP does not. The Alertmanagers need TCP to join each other, so list the port twice.
          - when: {newest: {kind: pod.ingress, at: alertmanager-0, match: {from: alertmanager-1}, is: {surplus: true}}}
            say: The Alertmanagers may now reach ports that they do not need. Open only port 9094 between them.
          - when:
              all:
                - event: {kind: config.reloaded, at: kubernetes}
                - newest: {kind: pod.ingress, at: alertmanager-0, match: {from: alertmanager-1}, is: {open: "TCP 9094"}}
            say: UDP to port 9094 is still blocked. An entry without “protocol” means TCP, even if it names a UDP port.
          - say: Port 9094 is not open between the Alertmanagers for both TCP and UDP yet.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: The pod alertmanager-0 is replaced
              do:
                - pod.delete: alertmanager-0
                - wait: 40s
                - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Trial}, lasts: 5m}
              anchor: {kind: alert.received, match: {alertname: Trial}}
              checks:
                - id: once
                  notification: {receiver: webhook, status: firing}
                  count: {min: 1, max: 1, window: [0s, 20s]}
                  fail: [{say: "The webhook received {{count}} notifications instead of one."}]
            - title: worker-a loses power
              do:
                - machine.off: worker-a
                - alert.post: {at: alertmanager-1, labels: {alertname: Trial}, lasts: 5m}
              anchor: {kind: alert.received, match: {alertname: Trial}}
              checks:
                - id: once
                  notification: {receiver: webhook, status: firing}
                  count: {min: 1, max: 1, window: [0s, 20s]}
                  fail: [{say: "The webhook received {{count}} notifications instead of one."}]
        pass: Each drill ended with one notification. Its alert was posted to the Alertmanagers, so the only Prometheus was not tried.
    hints:
      - {after: 45s, say: "An entry of `ports` can have a `protocol`, as in the StatefulSet. One entry has one protocol."}
      - after: 90s
        cost: 5
        say: |-
          Add this entry to the `ports` of the second rule:

          ```
          - {port: 9094, protocol: UDP}
          ```
      - {after: 120s, cost: 2, shows: line, say: "The place is the last line of `policy.yaml`, in the `ports` of the second rule."}
    demo:
      lead: We allowed UDP to port 9094 in the policy.
      show: picture

  - id: proof
    title: Test your policy
    text: One good notification would prove little, because some were fine before. {{do play proof}} to repeat the test.
    takeaway: When gossip arrives in time, only one Alertmanager sends each notification.
    demo:
      lead: We sent five new alerts.
    kind: do
    production: >-
      kubectl port-forward alertmanager-1 19093:9093 & curl -fsS --retry 5 --retry-all-errors http://localhost:19093/metrics | grep alertmanager_cluster_pings_seconds_count; kill $!
    anchor: {kind: alert.received, at: alertmanager-0, match: {alertname: Proof1}}
    play:
      title: Send five alerts
      do:
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof1}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof2}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof3}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof4}, lasts: {workshop: 18s, classroom: 6s}}
        - wait: {workshop: 15s, classroom: 3s}
        - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof5}, lasts: {workshop: 18s, classroom: 6s}}
    solve:
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof1}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof2}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof3}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof4}, lasts: {workshop: 18s, classroom: 6s}}
      - wait: {workshop: 15s, classroom: 3s}
      - alert.post: {at: [alertmanager-0, alertmanager-1], labels: {alertname: Proof5}, lasts: {workshop: 18s, classroom: 6s}}
      - run_until: {check: c3}
    checks:
      - id: c3
        title: One notification for each alert
        points: 15
        notification: {receiver: webhook, status: firing}
        count: {min: 5, max: 5, window: *window}
        pass: Each entry of the notification log arrived in time.
        fail:
          - when: {not: {any: *gossip}}
            say: The policy blocks gossip again. Repair it, and send the alerts again.
          - say: The webhook received {{count}} notifications instead of 5. Check that both Alertmanagers and the webhook are running, and send the alerts once more.

  - id: why
    title: Why was it so hard to see?
    text: For a whole day, no UDP packet passed between the Alertmanagers. Think about what still worked.
    takeaway: Pings and state exchanges over TCP can hide that UDP is blocked.
    kind: explain
    solve:
      - answer: {id: healthy, value: fallback}
      - answer: {id: sometimes, value: exchange}
    checks:
      - id: e2
        title: The healthy cluster
        points: 12
        answer:
          id: healthy
          ask: Why did each Alertmanager still list its peer?
          choices:
            fallback: When a ping by UDP fails, it tries TCP
            never: After a join by TCP, it never checks again
            probe: It asks Kubernetes for ready pods by TCP
          is: fallback
          wrong:
            never: It pings a peer every second, and drops one that does not answer.
            probe: Kubernetes only asks each pod for /-/ready. The Alertmanagers check each other themselves.
        pass: Right. The ping by TCP was answered, so the peer counted as alive. Gossip has no such second try.
      - id: e3
        title: The single notifications
        points: 13
        answer:
          id: sometimes
          ask: Why were some alerts notified only once?
          choices:
            exchange: The peers sometimes exchange all entries by TCP
            leak: The peers resend an unconfirmed entry by TCP
            webhook: The webhook drops a duplicate that comes too soon
          is: exchange
          wrong:
            leak: Nobody confirms an update, so its sender never learns that it was lost. Which kind of message did arrive?
            webhook: The webhook shows everything that it receives. For those alerts, alertmanager-1 sent nothing.
        pass: Right. Each peer starts this push/pull exchange every {{exchange}}. If one falls into the {{turn}} that alertmanager-1 waits, it sends no duplicate.
    demo:
      lead: Before the repair, no UDP packet passed between the Alertmanagers.

finish:
  text: |-
    - Alertmanager needs port 9094 for both TCP and UDP. In a NetworkPolicy, a port without a protocol means TCP only.
    - Without UDP the cluster looks healthy, because its pings fall back to TCP.
    - Notification log entries then travel only with the push/pull exchange, by default every 60 seconds. So duplicates come often, but not always.

    Without UDP, `alertmanager_cluster_pings_seconds_count` stops growing or is missing. `halab check` finds such a policy in your manifests.
grading: {pass: 70}
