halab: 5
id: three-ways-to-leave
title: Three ways to lose an Alertmanager
locale: en
level: beginner
minutes: 8
objectives:
  - Tell from its notifications whether an Alertmanager was stopped, killed or paused
  - Know what each of the three does to a notification that is due
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone]
reveal:
  predict: {parts: [positions]}
  break-1: {nodes: [prometheus-1, app-1, app-2, app-3], parts: [faults, time, tabs]}
  stop: {parts: [legend, try]}

# By its name alertmanager-1 is always at position 0. A crash is noticed only after the notification is due, so that
# alertmanager-2 waits its turn.
timings:
  workshop:
    values: {group_wait: 30 s, turn: 15 s}
    files: {/etc/alertmanager/config.yml: {route.group_wait: 30s}}
    args: {alertmanager: {cluster.probe-interval: 20s, cluster.probe-timeout: 5s}}
  classroom:
    values: {group_wait: 8 s, turn: 3 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 8s, route.group_interval: 10s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 3s, cluster.probe-timeout: 1500ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 5s}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager-by-instance.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
  nodes:
    alertmanager-1:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-1, cluster.peer: "alertmanager-2:9094"}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
    app-1: {kind: receiver}
    app-2: {kind: receiver}
    app-3: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: prometheus-1 has scraped all three apps
    prom.query: {at: prometheus-1, expr: 'count(up == 1)', op: "==", value: 3}
    eventually: {within: 60s}

# A check explains nothing before the first action, so this tells a student who has only waited.
invariants:
  - id: in-time
    not:
      all:
        - node: {name: alertmanager-1, state: running}
        - any:
            - all:
                - newest: {kind: step.started, is: {step: stop}}
                - notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-1}
            - all:
                - newest: {kind: step.started, is: {step: crash}}
                - notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, from: alertmanager-1}
            - all:
                - newest: {kind: step.started, is: {step: sleep}}
                - notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}
    say: "You are too late: alertmanager-1 has already notified the webhook. {{do again}}, and act while the lab is paused."

demo:
  scenes:
    - id: motive
      headline: "A notification is due.\nIts Alertmanager disappears."
      say: Are you still paged after a stop, a crash or a freeze?
      notes: Examples are an upgrade, a lack of memory and a suspended virtual machine. Most teams test only the stop, and assume that the others are the same.
    - id: setup
      say: Prometheus watches three apps and sends to both Alertmanagers. alertmanager-1 has position 0.
      notes: Position 0 notifies first, and position 1 waits another {{turn}}. People expect an election, but the order comes from the sorted peer names.
  summary: A lost Alertmanager can delay or duplicate a notification, but its peer still sends it.
  remember:
    - After a proper stop, the peer takes over without delay.
    - A crash can delay the notification, but the peer still sends it.
    - A frozen Alertmanager can send a duplicate when it continues.
  notes: Not every notification after a crash is late. This lab slows down failure detection. By default, the peer notices after about 6 seconds, and then has position 0.

narration:
  - on: {kind: node.stopped, at: alertmanager-1}
    when:
      all:
        - node: {name: alertmanager-2, state: running}
        - not: {event: {kind: link.changed}}
    say: alertmanager-1 has left the cluster properly. alertmanager-2 moves to position 0 at once.
  - on: {kind: node.killed, at: alertmanager-1}
    when: {node: {name: alertmanager-2, state: running}}
    say: alertmanager-1 has crashed. Watch alertmanager-2.
  - on: {kind: node.paused, at: alertmanager-1}
    when: {node: {name: alertmanager-2, state: running}}
    say: alertmanager-1 is frozen. Watch alertmanager-2.
  - on: {kind: member.failed, at: alertmanager-2, match: {member: alertmanager-1}}
    once: false
    say: alertmanager-2 has noticed that alertmanager-1 does not answer. It moves to position 0.
  - on: {kind: node.resumed, at: alertmanager-1}
    when:
      all:
        - notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-2}
        - not: {notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}}
        - newest: {kind: nflog.logged, at: alertmanager-2, not_followed_by: nflog.merged}
    say: alertmanager-1 continues where it stopped. It does not know yet that the webhook has been notified.
  - on: {kind: notification.received, at: webhook, match: {status: firing, instance: "app-3:8080"}}
    when:
      all:
        - notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}
        - notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-2}
    say: Both Alertmanagers have notified the webhook about app-3.
  - on: {kind: cluster.settled, at: alertmanager-1}
    once: false
    say: alertmanager-1 is ready again.

steps:
  - id: predict
    only: long
    title: Predict
    text: |-
      Imagine that both Alertmanagers have received an alert. **alertmanager-1** is at position 0, so it will notify the webhook first. But then you take it away in one of three ways:

      - **Stop** shuts it down properly.
      - **Kill** makes it crash.
      - **Pause** freezes it, and later it continues.

      How many notifications will the webhook receive each time?
    kind: predict
    solve:
      - answer: {id: stopped, value: "1"}
      - answer: {id: crashed, value: "1"}
      - answer: {id: asleep, value: "2"}
    checks:
      - {id: q1, title: After a proper stop, points: 3, answer: {id: stopped, ask: Notifications after a proper stop, range: [0, 5], truth: {count: s1}}, pass: Noted.}
      - {id: q2, title: After a crash, points: 3, answer: {id: crashed, ask: Notifications after a crash, range: [0, 5], truth: {count: k2}}, pass: Noted.}
      - {id: q3, title: After a pause, points: 3, answer: {id: asleep, ask: "Notifications when it freezes, and continues later", range: [0, 5], truth: {count: [z2, z3b]}}, pass: Noted.}
    demo:
      scenes:
        - id: count
          ask: asleep
          point: [alertmanager-1]
          lead: Just before it notifies, alertmanager-1 will stop, crash, or freeze for a while.
          say: How many notifications will arrive in each case?
          notes: Take three votes and write them down. Many expect that the crash loses the notification, and that the freeze is harmless.

  - id: break-1
    only: long
    title: Stop the first app
    text: |-
      {{do stop app-1}}.

      Wait until both Alertmanagers have received the alert about it. They do not notify at once: each waits {{group_wait}} for further alerts.
    takeaway: Each Alertmanager gets its own copy of the alert from Prometheus.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - stop: {node: app-1}
      - run_until: {check: h1}
    checks:
      - id: h1
        title: Both Alertmanagers have the alert
        points: 3
        am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-1:8080"}}
        eventually: {within: {workshop: 60s, classroom: 4s}}
        tolerance: 2s
        pass: Both Alertmanagers had the alert {{elapsed}} after the stop.
        fail:
          - when: {any: [{node: {name: app-2, state: stopped}}, {node: {name: app-3, state: stopped}}]}
            say: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
          - say: An Alertmanager has not received the alert. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app-1]
          say: We will stop app-1 to raise the first alert.
          notes: Each test uses its own app and its own group. People expect an instant notification, but a new group waits {{group_wait}}.

  - id: stop
    evidence: story
    prepare: [{stop: app-1}, {run_until: {check: h1}}]
    title: Stop alertmanager-1
    text: |-
      Stop alertmanager-1 before it notifies the webhook. During a proper stop, it tells its peer that it leaves.

      1. {{do stop alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch who sends the notification, and when.
    takeaway: After a proper stop, the peer takes over without delay.
    try:
      run: curl -sS http://127.0.0.1:9094/metrics | grep -E '^alertmanager_(cluster_members|peer_position)'
      look: Right after the stop, alertmanager-2 reports `cluster_members 1` and `peer_position 0`. Run it after the crash, too, and compare.
    kind: do
    production: systemctl stop prometheus-alertmanager
    anchor: {kind: node.stopping, at: alertmanager-1, node_kind: alertmanager} # a kill is none
    solve:
      - stop: {node: alertmanager-1}
      - run_until: {check: s1}
    checks:
      - id: s1
        title: How many notifications about app-1 arrive
        points: 20
        notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-2}
        count: {min: 1, max: 1, window: {workshop: [0s, 30s], classroom: [0s, 8s]}}
        tolerance: 2s
        pass: One notification arrived, {{elapsed}} after the stop. alertmanager-2 had the alert, too, and sent it as soon as its {{group_wait}} were over.
        fail:
          - when: {node: {name: alertmanager-1, state: killed}}
            say: You killed alertmanager-1, and this step needs a proper stop. {{do again}}. Then {{do stop alertmanager-1}}.
          - when: {node: {name: alertmanager-2, state: stopped}}
            say: You stopped alertmanager-2. It is at position 1, so nothing depended on it. {{do again}}.
          - when: {notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-1}}
            say: alertmanager-1 had already notified the webhook. {{do again}} and stop it before it does.
          - say: The webhook received no notification in time. {{do again}}.
    pauses:
      - on: {kind: scrape.ok} # comes soon after the step is shown, also when it is tried again
        when:
          all:
            - node: {name: [alertmanager-1, alertmanager-2], state: running}
            - not: {notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}}}
        say: Both Alertmanagers have the alert, and neither has sent it yet. Stop alertmanager-1 now, then {{do continue}}.
    hints:
      - {after: 30s, say: "This step needs a proper stop, not a kill or a pause. {{do stop alertmanager-1}}."}
    demo:
      scenes:
        - id: plan
          before: stop
          cards: alerts
          point: [alertmanager-1]
          say: Both have the alert, and neither has sent it. We will stop alertmanager-1 properly.
          notes: This is SIGTERM, as in an upgrade. Many think that it hands over its alerts, but the peer has its own copy from Prometheus.
        - id: left
          on: {kind: node.stopped, at: alertmanager-1}
          after: 500ms
          cards: members
          point: [alertmanager-2]
          say: alertmanager-2 already knows that it is alone.
          notes: Its peer announced that it leaves, so it has position 0 now. People expect a timeout here, but none is needed.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          say: After the stop, alertmanager-2 notifies as soon as the group's wait ends.
          notes: One notification arrives on time. The bar is easily mistaken for a failover delay, but it is the normal `group_wait`.

  - id: break-2
    only: long
    title: Prepare the crash
    text: "The next test is a crash. {{do play break-2}}: the lab starts **alertmanager-1**, gives it time to get ready, and stops **app-2**."
    takeaway: Once an Alertmanager is back, Prometheus sends it alerts again.
    kind: do
    anchor: {kind: node.stopped, at: app-2}
    play:
      title: Prepare the crash
      do: [{start: alertmanager-1}, {wait: {workshop: 30s, classroom: 5s}}, {stop: app-2}]
    solve:
      - start: {node: alertmanager-1}
      - wait: {workshop: 30s, classroom: 5s}
      - stop: {node: app-2}
      - run_until: {check: h2}
    checks:
      - id: h2
        title: Both Alertmanagers have the second alert
        points: 3
        am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-2:8080"}}
        eventually: {within: {workshop: 60s, classroom: 4s}}
        tolerance: 2s
        pass: Both Alertmanagers had the alert {{elapsed}} after the stop.
        fail:
          - when: {all: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: app-2, state: running}}]}
            say: alertmanager-1 is still stopped. {{do start alertmanager-1}}.
          - when: {node: {name: app-3, state: stopped}}
            say: You stopped app-3, and a later step needs it. {{do again}} and stop app-2.
          - when: {any: [{node: {name: alertmanager-1, state: stopped}}, {am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-2:8080"}}}]}
            say: alertmanager-1 was not ready when you stopped app-2. {{do again}} and start it first.
          - say: An Alertmanager has not received the alert about app-2. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: start
          point: [alertmanager-1, app-2]
          say: To test a crash, we will start alertmanager-1 again and stop app-2.
          notes: Its fixed peer name gives it position 0 again. That is not the default. Without `--cluster.peer-name`, each start generates a new name.

  - id: crash
    evidence: {alert: app-2}
    prepare: [{start: alertmanager-1}, {wait: {workshop: 30s, classroom: 5s}}, {stop: app-2}, {run_until: {check: h2}}]
    title: Kill alertmanager-1
    text: |-
      Kill alertmanager-1 before it notifies the webhook. This time it cannot tell its peer.

      1. {{do kill alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch when the notification arrives.
    takeaway: A crash can delay the notification, but the peer still sends it.
    kind: do
    production: systemctl kill -s KILL prometheus-alertmanager && systemctl stop prometheus-alertmanager
    anchor: {kind: node.killed, at: alertmanager-1, node_kind: alertmanager}
    solve:
      - kill: {node: alertmanager-1}
      - run_until: {check: k2}
    checks:
      - id: k2
        title: How many notifications about app-2 arrive
        points: 22
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, from: alertmanager-2}
        count: {min: 1, max: 1, window: {workshop: [15s, 45s], classroom: [3s, 11s]}}
        tolerance: 2s
        pass: One notification arrived, {{elapsed}} after the crash. alertmanager-2 sent it, because alertmanager-1 had not.
        fail:
          - when: {node: {name: alertmanager-2, state: killed}}
            say: You killed alertmanager-2. It is at position 1, so nothing depended on it. {{do again}}.
          - when: {all: [{node: {name: alertmanager-1, state: stopped}}, {not: {node: {name: alertmanager-1, state: killed}}}]}
            say: You stopped alertmanager-1, so it told its peer that it leaves. {{do again}}. Then {{do kill alertmanager-1}}.
          - when: {notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, from: alertmanager-1}}
            say: alertmanager-1 had already notified the webhook. {{do again}} and kill it before it does.
          - say: The webhook received no notification in time. {{do again}}.
    pauses:
      - on: {kind: scrape.ok} # comes soon after the step is shown, also when it is tried again
        when:
          all:
            - node: {name: [alertmanager-1, alertmanager-2], state: running}
            - not: {notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}}}
        say: Both Alertmanagers have the alert about app-2. Kill alertmanager-1 now, then {{do continue}}.
    demo:
      scenes:
        - id: plan
          before: kill
          cards: alerts
          alerts: [app-2]
          point: [alertmanager-1]
          say: Both have the alert about app-2. We will kill alertmanager-1.
          notes: This is SIGKILL, so it cannot tell its peer. Many expect that the peer notices at once anyway.
        - id: waits
          on: {kind: notify.wait, at: alertmanager-2, match: {group: "{}:{alertname=\"AppDown\", instance=\"app-2:8080\"}"}}
          after: 300ms
          cards: alerts
          alerts: [app-2]
          point: [alertmanager-2]
          say: alertmanager-1 is down, but alertmanager-2 still waits its turn.
          notes: Ask what it waits for. Most say for proof of the crash. But it still has position 1, and lets position 0 go first, as always.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          alerts: [app-2]
          say: After the crash, alertmanager-2 waits another {{turn}} before it notifies.
          notes: The second bar is new. People take it for failure detection, but a missing log entry is all that the peer needs to send.

  - id: break-3
    only: long
    title: Prepare the pause
    text: "The last test is a frozen Alertmanager. {{do play break-3}}: the lab starts **alertmanager-1**, gives it time to get ready, and stops **app-3**."
    takeaway: A start is enough to bring a crashed Alertmanager back.
    kind: do
    anchor: {kind: node.stopped, at: app-3}
    play:
      title: Prepare the pause
      do: [{start: alertmanager-1}, {wait: {workshop: 30s, classroom: 5s}}, {stop: app-3}]
    solve:
      - start: {node: alertmanager-1}
      - wait: {workshop: 30s, classroom: 5s}
      - stop: {node: app-3}
      - run_until: {check: h3}
    checks:
      - id: h3
        title: Both Alertmanagers have the third alert
        points: 3
        am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-3:8080"}}
        eventually: {within: {workshop: 60s, classroom: 4s}}
        tolerance: 2s
        pass: Both Alertmanagers had the alert {{elapsed}} after the stop.
        fail:
          - when: {all: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: app-3, state: running}}]}
            say: alertmanager-1 is still down. {{do start alertmanager-1}}.
          - when: {any: [{node: {name: alertmanager-1, state: stopped}}, {am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-3:8080"}}}]}
            say: alertmanager-1 was not ready when you stopped app-3. {{do again}} and start it first.
          - say: An Alertmanager has not received the alert about app-3. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: start
          alerts: [app-2]
          point: [alertmanager-1, app-3]
          say: To test a freeze, we will start alertmanager-1 again and stop app-3.
          notes: A start is enough after a crash. People fear repeated notifications, but it gets the notification log from its peer.

  - id: sleep
    evidence: story
    prepare: [{start: alertmanager-1}, {wait: {workshop: 30s, classroom: 5s}}, {stop: app-3}, {run_until: {check: h3}}]
    title: Pause alertmanager-1
    text: |-
      Freeze alertmanager-1 before it notifies the webhook. In production, this happens when a host suspends a virtual machine.

      1. {{do pause alertmanager-1}}. Pause the node, not the lab's time.
      2. If time is paused, {{do continue}}.
      3. Leave alertmanager-1 frozen, and wait until **alertmanager-2** notifies the webhook.
    takeaway: To its peer, a frozen Alertmanager looks like a crashed one.
    kind: do
    production: systemctl kill -s STOP prometheus-alertmanager
    anchor: {kind: node.paused, at: alertmanager-1, node_kind: alertmanager}
    solve:
      - pause: {node: alertmanager-1}
      - run_until: {check: z2}
    checks:
      - id: z2
        title: alertmanager-2 notifies
        points: 5
        notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-2}
        eventually: {within: {workshop: 45s, classroom: 11s}}
        tolerance: 2s
        pass: alertmanager-2 notified the webhook {{elapsed}} after the pause, about as late as after a crash.
        fail:
          - when: {node: {name: alertmanager-2, state: paused}}
            say: You paused alertmanager-2. {{do again}} and pause alertmanager-1.
          - when: {node: {name: alertmanager-1, state: stopped}}
            say: This step needs a paused alertmanager-1, not a stopped one. {{do again}}. Then {{do pause alertmanager-1}}.
          - when: {notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}}
            say: alertmanager-1 notified the webhook itself. {{do again}}, and leave it paused until alertmanager-2 has notified.
          - say: The webhook received no notification in time. {{do again}}.
    pauses:
      - on: {kind: scrape.failed} # comes soon after the step is shown, also when it is tried again
        when:
          all:
            - node: {name: [alertmanager-1, alertmanager-2], state: running}
            - not: {notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}}}
        say: Both Alertmanagers have the alert about app-3. Pause alertmanager-1 now, then {{do continue}}.
    demo:
      scenes:
        - id: plan
          before: pause
          cards: alerts
          alerts: [app-3]
          point: [alertmanager-1]
          say: Both have the alert about app-3. We will freeze alertmanager-1.
          notes: This is SIGSTOP. It looks like a crash, but the process keeps its alert and its timers.
        - id: notified
          at: end
          cards: alerts
          alerts: [app-3]
          point: [alertmanager-1]
          say: alertmanager-2 has notified. We will now resume alertmanager-1.
          notes: Ask what alertmanager-1 does first. Most expect it to catch up on gossip, but its own flush is overdue, too.

  - id: wake
    evidence: story
    title: Resume alertmanager-1
    text: |-
      1. {{do resume alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch the webhook.
    takeaway: A frozen Alertmanager can send a duplicate when it continues.
    kind: do
    production: systemctl kill -s CONT prometheus-alertmanager
    anchor: {kind: node.resumed, at: alertmanager-1, node_kind: alertmanager}
    solve:
      - resume: {node: alertmanager-1}
      - run_until: {check: z3b}
    # In the real program two threads race: one flushes, and one reads the gossip that has waited in the socket. Its log
    # does not tell of a notification that was not sent, so that is known only after a peer timeout.
    checks:
      - id: z3b
        title: What alertmanager-1 sends
        points: 0
        notification: &duplicate {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}
        count: {min: 0, max: 1, window: {workshop: [0s, 20s], classroom: [0s, 7500ms]}}
        pass: "Duplicates from alertmanager-1: {{count}}. Its wait ran out while it was frozen, so it usually sends before it reads its peer's log entry. If it reads the entry first, it sends nothing."
        fail:
          - say: "Duplicates from alertmanager-1: {{count}}. {{do again}}."
      - id: z3
        title: alertmanager-1 decides about the alert
        points: 20
        any:
          - notification: *duplicate
          - decision: {at: alertmanager-1, group: "app-3:8080", reason: deduplicated}
        eventually: {within: {workshop: 18s, classroom: 5500ms}}
        guard: true
        pass: It has caught up with what was due during the pause.
        fail:
          - when:
              all:
                - notification: {receiver: webhook, status: resolved, from: alertmanager-1}
                - not: {event: {kind: node.started, node_kind: receiver}}
            say: alertmanager-1 sent a false “resolved”, because an alert had run out during the long pause. {{do again}} and resume it sooner.
          - say: alertmanager-1 neither notified nor found the entry in time. {{do again}} and resume it sooner.
    pauses: # its alert runs out after four resend delays
      - on: {kind: scrape.failed} # comes soon after the step is shown, also when it is tried again
        when: {node: {name: alertmanager-1, state: paused}}
        say: alertmanager-2 has notified the webhook. Resume alertmanager-1 now, then {{do continue}}.
    demo:
      scenes:
        - id: duplicate
          on: {kind: notification.received, match: {status: firing, instance: "app-3:8080"}}
          after: 300ms
          cards: alerts
          alerts: [app-3]
          point: [webhook]
          say: alertmanager-1 has sent the same notification. That is a duplicate.
          notes: It flushed before it read its peer's log entry. This is a race, not a rule. If it reads the entry first, it sends nothing.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          alerts: [app-3]
          range: {workshop: 75s, classroom: 22s}
          say: A frozen Alertmanager can send a duplicate when it continues.
          notes: Compare the three results with the votes. People call the duplicate a bug, but Alertmanager prefers it to a lost notification.

  - id: why
    evidence: story
    only: long
    title: Compare the stop and the crash
    text: |-
      Both times, alertmanager-2 first waited {{group_wait}} for further alerts.

      - After the stop, it then notified at once.
      - After the crash, it waited another {{turn}}.
    takeaway: Until the peer notices a crash, it still lets position 0 go first.
    kind: explain
    solve:
      - answer: {id: why, value: turn}
    checks:
      - id: e1
        title: Where the time went
        points: 15
        answer:
          id: why
          ask: What did alertmanager-2 wait for after the crash?
          choices:
            turn: For alertmanager-1 to notify first, as always
            death: For a sign that alertmanager-1 had crashed
            settling: For the cluster to be ready again
          is: turn
          wrong:
            death: Nobody had noticed the crash by then. Look at the position of alertmanager-2 at that moment.
            settling: Only an Alertmanager that has just started waits for that. alertmanager-2 had been running all the time.
          was: {the second in line waited its turn: turn, the crash had to be noticed first: death, the gossip had to settle: settling}
        pass: Yes. alertmanager-2 did not know of the crash yet. So it waited {{turn}} for alertmanager-1 to notify, and only then sent the notification itself.
    hints:
      - {after: 30s, say: "Which position did alertmanager-2 have after the stop, and which right after the crash?"}
    demo:
      scenes:
        - id: setting
          lead: Until the peer notices a crash, it still lets position 0 go first.
          file: {at: [alertmanager-1, alertmanager-2], name: flags, lines: [cluster.peer-timeout, cluster.probe-interval]}
          say: The probe interval sets how often each Alertmanager checks on its peer.
          notes: Probes detect the crash. Until then, position 1 waits for `--cluster.peer-timeout`, 15 seconds by default. Shorter is not always better, because a late log entry then causes a duplicate.

  - id: goal
    title: "Make a crash cost less time"
    text: "After a crash, alertmanager-2 waited {{turn}} for its peer before it notified. Your team finds that too long. Cut that wait at least in half, and cause no duplicates.\n\nYou may change flags: {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.\n\n{{do play goal}} to send an alert and crash alertmanager-1."
    takeaway: "The peer timeout is the price of a crash that nobody has noticed yet."
    kind: challenge
    evidence: {alert: Test}
    moves: {fewest: 1, only: [args.set, restart]}
    anchor: {kind: node.killed, at: alertmanager-1}
    play:
      title: "Play the test"
      do:
        - start: alertmanager-1
        - wait: {workshop: 30s, classroom: 6s}
        - alert.post: {at: prometheus-1, labels: {alertname: "Test{{attempt_suffix}}"}, lasts: 10m}
        - wait: 1s
        - kill: alertmanager-1
    solve:
      - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 1s}}
      - restart: {node: alertmanager-2}
      - play: {}
      - run_until: {check: sooner}
      - run_until: {check: single}
    checks:
      - id: sooner
        title: "What the webhook receives"
        points: 33
        notification: {receiver: webhook, status: firing, match: {alertname: "Test{{attempt_suffix}}"}, from: alertmanager-2}
        eventually: {within: {workshop: 37s, classroom: 8700ms}}
        pass: "alertmanager-2 notified {{elapsed}} after the crash."
        fail:
          - say: "alertmanager-2 still waits too long for its peer. Remember that a changed flag needs a restart."
      - id: single
        title: "A copy of your cluster survives failures"
        points: 0
        drill: {trials: [{kill: alertmanager-2}], promises: [notified, once]}
        pass: "While both Alertmanagers run, each alert still arrives once."
    hints:
      - {after: 60s, say: "The Alertmanager that waits is the one to change. Look for a flag whose value is {{turn}}."}
      - {after: 2m, cost: 5, say: "Lower `--cluster.peer-timeout` on alertmanager-2. Leave enough time for gossip, such as one second."}

finish:
  card:
    say: "The peer always takes over, but a crash makes it wait its turn first."
    runs:
      - {step: crash, title: "After a crash"}
      - {step: goal, title: "After your repair"}
  text: |-
    The peer takes over in all three cases, but a notification can come late or twice:

    - **Stopped**, for example by an upgrade: one notification, on time.
    - **Crashed**, for example when memory runs out: one notification, {{turn}} late.
    - **Frozen**, for example with its virtual machine: one late notification, and mostly a duplicate when it continues.

    This lab slows down failure detection. By default, the peer notices a crash after about 6 seconds. Only a notification that is due in that time comes late.
grading: {pass: 70}
