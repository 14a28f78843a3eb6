halab: 2
id: name-each-other
title: Find each other after a restart
locale: en
level: intermediate
minutes: 8
objectives:
  - Write --cluster.peer so that the Alertmanagers find each other after any restart
  - Compare the restart of one Alertmanager with a power failure
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone, joins]

timings:
  workshop: {}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 8s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

like: {alertmanager: "0.33", prometheus: "3.5"}

# The second and the third know only the first, as in many tutorials.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager-by-instance.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
  nodes:
    alertmanager-1:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-1}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    alertmanager-3:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-3, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9095}
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
    app-1: {kind: receiver}
    app-2: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: the three Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3, status: ready}
    eventually: {within: 30s}
  - id: r2
    title: prometheus-1 scrapes both apps
    prom.query: {at: prometheus-1, expr: 'count(up == 1)', op: "==", value: 2}
    eventually: {within: 60s}

demo:
  intro: "Three Alertmanagers form a cluster, but their flags name only one peer: alertmanager-1."
  summary: Each Alertmanager needs the addresses of all its peers, or a cold start can split the cluster.

narration:
  - on: {kind: node.stopped, at: alertmanager-1}
    when:
      all:
        - node: {name: [alertmanager-2, alertmanager-3], state: running}
        - not: {event: {kind: link.changed}}
    say: alertmanager-2 and alertmanager-3 already know each other, so they stay in one cluster.
    demo: false
  - on: {kind: node.started, at: alertmanager-3}
    when:
      all:
        - node: {name: alertmanager-1, state: stopped}
        - not: {config: {at: alertmanager-3, flag: cluster.peer, has: alertmanager-2}}
    say: alertmanager-3 asks the only address that it was given, alertmanager-1. Nobody answers there.

steps:
  - id: leave
    title: Remove alertmanager-1
    text: >-
      When **alertmanager-2** and **alertmanager-3** start, they know one address to ask: **alertmanager-1**.
      Its machine is removed today. {{do stop alertmanager-1}}, and leave it stopped until the end of the exercise.
    takeaway: Once a cluster has formed, it keeps working without its first member.
    kind: do
    production: systemctl disable --now prometheus-alertmanager
    anchor: {kind: node.stopped, at: alertmanager-1}
    solve:
      - stop: {node: alertmanager-1}
      - run_until: {check: c1}
    checks:
      - id: c1
        title: The other two are still one cluster
        points: 5
        am.cluster: {at: [alertmanager-2, alertmanager-3], members: 2}
        eventually: {within: {workshop: 30s, classroom: 15s}}
        pass: Both see 2 members, so they still work as one cluster.
        fail:
          - when: {all: [{node: {name: alertmanager-1, state: running}}, {any: [{node: {name: alertmanager-2, state: stopped}}, {node: {name: alertmanager-3, state: stopped}}]}]}
            say: You stopped the wrong Alertmanager. Start it again, then stop alertmanager-1.
          - say: The other two do not see 2 members. Only alertmanager-1 should be stopped.

  - id: one
    title: Restart one Alertmanager
    text: >-
      Is it a problem that nobody answers at the only known address? Test it: {{do restart alertmanager-3}}.
    takeaway: After a single restart, the two are one cluster again.
    kind: do
    production: systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-3}
    solve:
      - restart: {node: alertmanager-3}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: The members that each one sees
        points: 10
        am.cluster: {at: [alertmanager-2, alertmanager-3], members: 2}
        eventually: {within: {workshop: 30s, classroom: 15s}}
        pass: Both see 2 members again, {{elapsed}} after the start. By this test, the configuration is fine.
        fail:
          - when: {node: {name: alertmanager-1, state: running}}
            say: alertmanager-1 is running again, so the test proves nothing. Stop it, then restart alertmanager-3.
          - when: {node: {name: alertmanager-2, state: stopped}}
            say: alertmanager-2 is stopped as well, so alertmanager-3 is alone. {{do again}}, and restart only alertmanager-3.
          - when: {all: [{event: {kind: node.started, at: alertmanager-2}}, {not: {event: {kind: node.started, at: alertmanager-3}}}]}
            say: You restarted alertmanager-2. Now restart alertmanager-3, too.
            progress: true
          - say: The two have not found each other.

  - id: predict
    title: What happens after a power failure?
    text: >-
      Now the power fails, and both machines go down. Later **alertmanager-2** and **alertmanager-3** start again. Their flags are the same as before.
    demo:
      lead: alertmanager-2 and alertmanager-3 will lose power together, and then start again.
    kind: predict
    solve:
      - answer: {id: guess, value: alone}
    checks:
      - id: q1
        title: Your prediction
        points: 5
        answer:
          id: guess
          ask: Will the two find each other?
          choices:
            at-once: Yes, at once
            later: Yes, after a while
            alone: No, each stays alone
          one_of: [at-once, later, alone]
          truth: {choice: alone, check: c4}
          was: {each other at once: at-once, each other after a while: later, each only itself: alone}
        pass: Noted. Let's try it.

  - id: dark
    title: Switch off the power
    text: "{{do kill alertmanager-2 alertmanager-3}}. Both must be down before you start one of them again."
    takeaway: Unlike a rolling restart, a power failure leaves no Alertmanager running.
    kind: do
    production: systemctl kill -s KILL prometheus-alertmanager && systemctl stop prometheus-alertmanager
    anchor: {kind: node.stopped, node_kind: alertmanager}
    solve:
      - kill: {node: alertmanager-2}
      - kill: {node: alertmanager-3}
      - run_until: {check: c3}
    checks:
      - id: c3
        title: Both are down
        points: 3
        node: {name: [alertmanager-2, alertmanager-3], state: stopped}
        eventually: {within: 15m}
        pass: No Alertmanager is running now.
        fail:
          - when: {any: [{node: {name: alertmanager-2, state: stopped}}, {node: {name: alertmanager-3, state: stopped}}]}
            say: One Alertmanager is still running. Kill it as well.
            progress: true
          - say: Both are still running.

  - id: light
    title: Switch the power on again
    text: "{{do start alertmanager-2 alertmanager-3}}. Leave **alertmanager-1** stopped, because its machine is gone."
    takeaway: With no configured peer running, each Alertmanager forms its own cluster.
    kind: do
    anchor: {kind: node.started, at: alertmanager-3}
    solve:
      - start: {node: alertmanager-2}
      - start: {node: alertmanager-3}
      - run_until: {check: c4}
      - run_until: {check: c5}
    moment: {highlight: [alertmanager-1]}
    checks:
      - id: c4
        title: The members that each one sees
        points: 12
        am.cluster: {at: [alertmanager-2, alertmanager-3], members: 1, status: ready}
        eventually: {within: 15m}
        pass: Both are ready, and each sees only itself. The only address that they know is that of alertmanager-1, and it is gone.
        fail:
          - when: {node: {name: alertmanager-1, state: running}}
            say: alertmanager-1 is running, so the other two find each other there. Stop it, kill the other two, and start them again.
          - when: {am.cluster: {at: [alertmanager-2, alertmanager-3], members: 2}}
            say: They have found each other. This test needs the old flags, and both down at the same time. Kill both before you start one of them again.
          - say: They are not both running yet. Start the other one, too.
      - id: c5
        title: The same, a while later
        points: 5
        am.cluster: {at: [alertmanager-2, alertmanager-3], members: 1}
        always: {for: {workshop: 40s, classroom: 10s}}
        pass: Both keep asking at the address of alertmanager-1, and nobody answers.
        fail:
          - when: {node: {name: alertmanager-1, state: running}}
            say: alertmanager-1 must be stopped while the other two start.
          - say: They found each other, so neither of them is alone.

  - id: twice
    title: Break an app
    text: Both Alertmanagers look healthy. {{do stop app-1}}, and count the notifications that the webhook receives.
    takeaway: Alertmanagers that have not found each other send duplicate notifications.
    try:
      run: curl -sS http://127.0.0.1:9094/metrics http://127.0.0.1:9095/metrics | grep -E '^alertmanager_cluster_(members|reconnections_failed)'
      look: >-
        `alertmanager_cluster_members 1` means that an Alertmanager sees only itself. `reconnections_failed_total` counts its attempts to reach the only peer that it knows.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - stop: {node: app-1}
      - run_until: {check: c6}
    moment: {highlight: [alertmanager-2, alertmanager-3]}
    checks:
      - id: c6
        title: What the webhook receives
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}}
        count: {min: 2, max: 2, window: {workshop: [40s, 70s], classroom: [4s, 6s]}, apart: {min: 0s, max: 500ms}}
        tolerance: 2s
        pass: Two notifications came, {{apart}} apart. Each Alertmanager is at position 0 of its own cluster, so neither waits.
        fail:
          - when: {node: {name: alertmanager-1, state: running}}
            say: alertmanager-1 is running, so the other two found each other. {{do again}}, and leave alertmanager-1 stopped.
          - when: {am.cluster: {at: alertmanager-2, members: 2}}
            say: The two found each other, so one of them did not notify. {{do again}}.
          - when: {all: [{node: {name: app-2, state: stopped}}, {node: {name: app-1, state: running}}]}
            say: You stopped app-2. Start it again, then stop app-1.
          - say: The webhook received {{count}} notifications about app-1. {{do again}}.

  - id: dark-again
    title: Switch off the power again
    text: >-
      {{do kill alertmanager-2 alertmanager-3}} again. You repair their flags in the next step.
      Both must be down first, because restarting one after the other hides the mistake.
    takeaway: A real test of a peer list begins with all Alertmanagers down.
    kind: do
    anchor: {kind: node.stopped, node_kind: alertmanager}
    solve:
      - kill: {node: alertmanager-2}
      - kill: {node: alertmanager-3}
      - run_until: {check: c7}
    checks:
      - id: c7
        title: Both are down
        points: 3
        node: {name: [alertmanager-2, alertmanager-3], state: stopped}
        eventually: {within: 15m}
        pass: No Alertmanager is running now.
        fail:
          - when: {event: {kind: flags.changed}}
            say: The flags may be right now. To prove it, both must be down at the same time. Kill both.
          - when: {any: [{node: {name: alertmanager-2, state: stopped}}, {node: {name: alertmanager-3, state: stopped}}]}
            say: One Alertmanager is still running. Kill it as well.
            progress: true
          - say: Both are still running.

  - id: repair
    title: Give each one all addresses
    text: |-
      Each Alertmanager needs one `--cluster.peer` for each of the other two, with port 9094. Keep the address of **alertmanager-1**, because a new machine may replace it.

      1. Add the missing `--cluster.peer`: {{do flag alertmanager-2 cluster.peer=alertmanager-1:9094 cluster.peer=ADDRESS}}.
      2. Do the same for **alertmanager-3**.
      3. {{do start alertmanager-2 alertmanager-3}}.
    takeaway: With all peers listed, the Alertmanagers find each other in any start order.
    moment: {highlight: [alertmanager-2, alertmanager-3]}
    kind: repair
    production: >-
      sed -i 's/^ARGS="/&--cluster.peer=alertmanager-3:9094 /' /etc/default/prometheus-alertmanager && systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-3}
    solve:
      - args.set: {node: alertmanager-2, args: {cluster.peer: ["alertmanager-1:9094", "alertmanager-3:9094"]}}
      - args.set: {node: alertmanager-3, args: {cluster.peer: ["alertmanager-1:9094", "alertmanager-2:9094"]}}
      - start: {node: alertmanager-2}
      - start: {node: alertmanager-3}
      - run_until: {check: c8}
      - run_until: {check: c9}
    checks:
      - id: c8
        title: Each one lists its peers
        points: 10
        all:
          - config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-3:9094", in_use: true}
          - config: {at: alertmanager-3, flag: cluster.peer, reaches: "alertmanager-2:9094", in_use: true}
          - config: &kept {at: [alertmanager-2, alertmanager-3], flag: cluster.peer, reaches: "alertmanager-1:9094"}
        eventually: {within: 15m}
        pass: Whichever starts first, the other one asks it.
        fail:
          - when:
              any:
                - all: [{config: {at: alertmanager-2, flag: cluster.peer, has: "alertmanager-2:"}}, {not: {config: {at: alertmanager-2, flag: cluster.peer, has: "alertmanager-3:"}}}]
                - all: [{config: {at: alertmanager-3, flag: cluster.peer, has: "alertmanager-3:"}}, {not: {config: {at: alertmanager-3, flag: cluster.peer, has: "alertmanager-2:"}}}]
            say: One Alertmanager has its own address as a peer. It needs the address of the other one.
          - when: {any: [{config: {at: alertmanager-2, flag: cluster.peer, has: ":9093"}}, {config: {at: alertmanager-3, flag: cluster.peer, has: ":9093"}}]}
            say: Under an Alertmanager's host name, port 9093 serves the web UI and the API. Peers gossip on port 9094.
          - when: {not: {config: *kept}}
            say: Keep the address alertmanager-1:9094 on both, and give the flag a second time for the new one.
          - when: {all: [{config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-3:9094"}}, {config: {at: alertmanager-3, flag: cluster.peer, reaches: "alertmanager-2:9094"}}]}
            say: The flags are right, but they are not in use yet. Kill both Alertmanagers if they are running, then start both.
          - when: {any: [{config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-3:9094"}}, {config: {at: alertmanager-3, flag: cluster.peer, reaches: "alertmanager-2:9094"}}]}
            say: Only one of them knows the other's address. So the other one is alone after each start, until its peer connects to it. Add the missing address.
          - when: {event: {kind: node.started, node_kind: alertmanager}}
            say: You started an Alertmanager with its old flags. Add the addresses, then kill both and start them again.
          - say: Neither of them knows the other's address yet.
      - id: c9
        title: They are one cluster
        points: 12
        am.cluster: {at: [alertmanager-2, alertmanager-3], members: 2, status: ready}
        eventually: {within: 15m}
        pass: Both see 2 members. They need alertmanager-1 no longer.
        fail:
          - when: {node: {name: alertmanager-1, state: running}}
            say: alertmanager-1 is running, but its machine should be gone. Stop it.
          - say: They have not found each other. Check their flags, kill both, and start them again.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-2}, {kill: alertmanager-3}], promises: [notified, in-time, once], without: alertmanager-1}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    hints:
      - {after: 45s, say: "You may add the same flag several times, once for each address."}
    demo:
      lead: We gave each of the two the addresses of both other Alertmanagers, and started them.
      show: picture

  - id: once
    title: Break the other app
    text: "{{do stop app-2}}, and count the notifications about it. The alert about app-1 may be sent again, because a kill loses the unsaved part of the notification log."
    takeaway: As one cluster, the two deduplicate their notifications again.
    kind: do
    anchor: {kind: node.stopped, at: app-2}
    solve:
      - stop: {node: app-2}
      - run_until: {check: c10}
      - run_until: {check: c11}
    checks:
      - id: c10
        title: What the webhook receives
        points: 10
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}}
        count: {min: 1, max: 1, window: {workshop: [40s, 85s], classroom: [4s, 9s]}}
        tolerance: 2s
        pass: One notification came. {{from}} sent it {{elapsed}} after the stop, and the other Alertmanager did not repeat it.
        fail:
          - when: {am.cluster: {at: alertmanager-2, members: 1}}
            say: alertmanager-2 is alone again. {{do again}}, and leave both Alertmanagers running.
          - say: "The webhook received {{count}} notifications about app-2. Exactly 1 is right."
      - id: c11
        title: Both Alertmanagers are in the cluster
        points: 0
        am.cluster: {at: [alertmanager-2, alertmanager-3], members: 2}
        always: {for: {workshop: 85s, classroom: 9s}}
        guard: true
        pass: Both stayed in the cluster, so either of them could have notified.
        fail:
          - say: A single Alertmanager never notifies twice, so this proves nothing. {{do again}}, and leave both running.

  - id: why
    title: Back to the first test
    text: >-
      At the beginning you restarted **alertmanager-3** while alertmanager-2 was running. It knew only the address of a stopped machine, and still came back into the cluster.
    takeaway: A rolling restart hides a bad peer list, because running peers reconnect.
    demo:
      lead: At first, alertmanager-3 knew only the address of a stopped peer, and still came back after its restart.
    kind: explain
    solve:
      - answer: {id: why, value: peer-called}
    checks:
      - id: e1
        title: The first restart
        points: 10
        answer:
          id: why
          ask: How did alertmanager-3 find the cluster?
          choices:
            peer-called: alertmanager-2 remembered its address and connected to it
            on-disk: alertmanager-3 had saved the addresses to its disk
            prometheus: Prometheus sent it the list of Alertmanagers with an alert
          is: peer-called
          wrong:
            on-disk: Alertmanager saves silences and the notification log to its disk. It keeps the addresses of its peers only in memory.
            prometheus: Prometheus sends alerts to each Alertmanager. It does not tell them about each other.
          was:
            alertmanager-2 remembered it and called: peer-called
            alertmanager-3 had the address on its disk: on-disk
            Prometheus told them of each other: prometheus
        pass: Yes. A running Alertmanager keeps trying to reach lost peers. After a power failure, none is running.

finish:
  text: |-
    Give each Alertmanager the addresses of all the others. Then they find each other in whatever order they start. In Kubernetes, one DNS name that resolves to all of them does the same.

    A rolling restart hides a bad peer list, so test yours in staging. Stop all Alertmanagers, start all but the first, and check that they form one cluster. Never do this in production: while all are down, nobody is notified.

grading: {pass: 70}
