halab: 2
id: name-the-cause
title: Find the cause of a duplicate
locale: en
level: advanced
minutes: 15
objectives:
  - Find a hidden fault by reading its traces, not by trying changes
  - Know nine common reasons for a second notification
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

# Prometheus must not repeat that the last outage is resolved. That would keep its groups alive, each with its own rhythm
# after a reload, and a right repair could end in a late “firing”. So resend-delay is as long as Prometheus would repeat it.
timings:
  workshop:
    values: {outage: 150 s, slow: 12s, short: 6s, often: 50s, turn: 15s, pause: 15 s}
    args: {prometheus: {rules.alert.resend-delay: 15m}}
  classroom:
    values: {outage: 15 s, slow: 2s, short: 1s, often: 5s, turn: 3s, pause: 3 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 15m}

like: {alertmanager: "0.33", prometheus: "3.5"}

# The seed picks the cause. Its proof, the rule that would have noticed it, and its place have the same index in their lists.
variables:
  cause:
    pick: seed
    pool: [cut, no-peer, wrong-port, half-reload, slow-webhook, replica-label, two-routes, two-entries, reminder]
  proof:
    pick: cause
    pool: [alone-right-flags, alone-no-flags, alone-port-9093, two-hashes, overlap, label-differs, two-groups, same-moment, repeat-reason]
  rule:
    pick: cause
    pool: [ClusterTooSmall, ClusterTooSmall, ClusterTooSmall, ConfigsDiffer, none, none, none, none, none]
  place:
    pick: cause
    pool:
      - the link between the Alertmanagers
      - the flag --cluster.peer of both Alertmanagers
      - the flag --cluster.peer of both Alertmanagers
      - group_by in the file of alertmanager-2
      - the flag --cluster.peer-timeout of both Alertmanagers
      - external_labels of both Prometheus servers, and group_by of both Alertmanagers
      - routes in the files of both Alertmanagers
      - webhook_configs in the files of both Alertmanagers
      - repeat_interval in the files of both Alertmanagers

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager-by-instance.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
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
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      publish: {9090: 9091}
    app: {kind: receiver}
    shop: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

setup:
  - when: {cause: no-peer}
    do:
      - args.set: {node: alertmanager-1, args: {cluster.peer: null}}
      - args.set: {node: alertmanager-2, args: {cluster.peer: null}}
  - when: {cause: wrong-port}
    do:
      - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9093"}}
      - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9093"}}
  - when: {cause: half-reload}
    do:
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: alertmanager-by-job.yml}
  - when: {cause: slow-webhook}
    do:
      - args.set: {node: webhook, args: {answer.delay: "{{slow}}"}}
      - args.set: {node: alertmanager-1, args: {cluster.peer-timeout: "{{short}}"}}
      - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: "{{short}}"}}
  - when: {cause: replica-label}
    do:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b.yml}
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: alertmanager-by-all.yml}
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: alertmanager-by-all.yml}
  - when: {cause: two-routes}
    do:
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: alertmanager-two-routes.yml}
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: alertmanager-two-routes.yml}
  - when: {cause: two-entries}
    do:
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: alertmanager-twice.yml}
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: alertmanager-twice.yml}
  - when: {cause: reminder}
    do:
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: "{{often}}"}
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: "{{often}}"}
  - when: {cause: cut}
    do:
      - partition: {a: alertmanager-1, b: alertmanager-2}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], status: ready}
    eventually: {within: 20s}
  - id: r2
    title: both Prometheus servers scrape both apps
    prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(up == 1)', op: "==", value: 2}
    eventually: {within: 40s}

demo:
  intro: This pair has one hidden mistake, which sends more than one notification for a single failure.
  summary: A duplicate has many possible causes. Its timing, senders and labels tell them apart.

steps:
  - id: observe
    title: Watch the problem
    text: >-
      When one app fails, the webhook receives more than one notification. All programs are running, but something is wrong. {{do play observe}}: it stops **app** for {{outage}} and starts it again. Watch which Alertmanager notifies, and when. Do not repair anything yet.
    takeaway: A second notification is only a symptom. Many causes can produce it.
    demo:
      lead: We stopped the app for a while, and started it again.
    kind: do
    anchor: {kind: node.stopped, at: app}
    play:
      title: Play the outage
      do:
        - stop: {node: app}
        - wait: {workshop: 150s, classroom: 15s}
        - start: {node: app}
    solve:
      - stop: {node: app}
      - wait: {workshop: 150s, classroom: 15s}
      - start: {node: app}
      - run_until: {check: c1}
      - run_until: {check: c2}
      - wait: {workshop: 90s, classroom: 10s}
    checks:
      - id: c1
        title: More than one notification
        points: 3
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 2, max: 20, window: {workshop: [20s, 255s], classroom: [2s, 26s]}}
        pass: "The webhook received “firing” {{count}} times. The first and the last were {{apart}} apart, and that is your first clue."
        fail:
          - when: {any: [{event: {kind: config.changed}}, {event: {kind: flags.changed}}]}
            say: You changed something before you knew the cause. {{do again}}, and only watch.
          - when: {node: {name: shop, state: stopped}}
            say: You stopped shop. Start it again, then {{do play observe}}.
          - say: "Notifications that arrived: {{count}}. {{do again}}, and {{do play observe}}."
      - id: c2
        title: The webhook receives “resolved”
        points: 2
        all:
          - event: {kind: node.started, at: app}
          - notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}}
        eventually: {within: 15m}
        pass: The app is running again, but the cause of the problem is still there.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: The app is still stopped. Start it, or wait until the outage is over.
            progress: true
          - say: No “resolved” has arrived yet.

  - id: cause
    page: sent
    title: Name the cause
    text: |-
      Each of the nine reasons below leaves different traces. Read them, on both Alertmanagers:

      - When, and from whom? {{do notifications webhook}}.
      - With which labels? {{do sent alertmanager-1}}.
      - For which group, and why? {{do decisions alertmanager-1}}.
      - How many members? {{do peers alertmanager-1}}.

      Then test your suspicion against the flags and files: {{do show alertmanager-1}}. For new traces, {{do play cause}}.
    takeaway: Each cause leaves its own traces, so you need not guess.
    kind: diagnose
    try:
      run: curl -s http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep -E '^alertmanager_(cluster_members|config_hash|notifications_total.*webhook.* [1-9])'
      look: Compare `cluster_members` and `config_hash` of the two Alertmanagers. Only one that has notified has a line with `notifications_total`.
    play:
      title: Play the outage
      do:
        - stop: {node: app}
        - wait: {workshop: 150s, classroom: 15s}
        - start: {node: app}
    solve:
      - answer: {id: cause, value: "{{cause}}"}
    checks:
      - id: c3
        title: The cause
        points: 35
        answer:
          id: cause
          ask: Why does the webhook receive more than one notification?
          choices:
            cut: The link between the Alertmanagers is cut
            no-peer: No Alertmanager has the address of the other
            wrong-port: The Alertmanagers have peer addresses with the wrong port
            half-reload: The Alertmanagers have different configurations
            slow-webhook: The webhook answers too slowly
            replica-label: The Prometheus servers add different labels to the alert
            two-routes: The alert matches two routes
            two-entries: The receiver has the webhook twice
            reminder: The second notification is a reminder
          is: "{{cause}}"
          wrong:
            cut: Then each Alertmanager would see only 1 member, although --cluster.peer has the right address and port.
            no-peer: Then --cluster.peer would be missing on both Alertmanagers, and each would see only 1 member.
            wrong-port: Alertmanagers reach each other on port 9094. Compare this with the port in --cluster.peer.
            half-reload: Then the files of the two Alertmanagers would differ. {{do show alertmanager-1 config.yml}}, and compare with the other.
            slow-webhook: Then the webhook would need longer to answer than --cluster.peer-timeout. Compare the two times.
            replica-label: Then the labels in the two notifications would differ. {{do sent alertmanager-1}} to compare them.
            two-routes: Then one Alertmanager would have the alert in two groups. {{do decisions alertmanager-1}}.
            two-entries: Then one Alertmanager would notify twice for one group, at the same moment. Read its receivers.
            reminder: Then the same Alertmanager would notify again, with repeat_interval as the reason.
          was:
            the line between the Alertmanagers is cut: cut
            no Alertmanager was told of the other: no-peer
            a peer is called at the wrong port: wrong-port
            the Alertmanagers have different configurations: half-reload
            the pager answers too slowly: slow-webhook
            the servers label the alert differently: replica-label
            the alert takes two routes: two-routes
            the receiver has the pager twice: two-entries
            the second message is a reminder: reminder
        pass: Yes. Now you know what to repair, and can leave the rest alone.
    hints:
      - {after: 60s, say: "Measure the time between the two notifications. Is it almost zero, or {{pause}} (one `peer-timeout`), or longer?"}
      - {after: 120s, say: "Who sent them? If one Alertmanager sent both, gossip is not the problem."}

  - id: proof
    page: sent
    title: Prove it
    text: Your colleagues will ask how you know. A symptom is not enough, because several causes can share it. Choose the evidence that you can show in this run, and that fits only your cause.
    takeaway: A symptom fits several causes. Good evidence fits only one.
    kind: diagnose
    solve:
      - answer: {id: proof, value: "{{proof}}"}
    checks:
      - id: c4
        title: The evidence
        points: 25
        answer:
          id: proof
          ask: What do you show them?
          choices: # each is true of exactly one cause
            alone-right-flags: Each Alertmanager sees 1 member, although the flags are right
            alone-no-flags: Each Alertmanager sees 1 member, and --cluster.peer is missing
            alone-port-9093: Each Alertmanager sees 1 member, and --cluster.peer has port 9093
            two-hashes: alertmanager_config_hash has two different values
            overlap: The webhook takes longer to answer than --cluster.peer-timeout
            label-differs: The alerts in the two notifications differ in one label
            two-groups: One Alertmanager has the same alert, with equal labels, in two groups
            same-moment: One Alertmanager notified twice for one group at the same moment
            repeat-reason: The second notification says that repeat_interval has passed
          is: "{{proof}}"
          wrong:
            alone-right-flags: Count the members again, and read the flags. This would prove a cut link.
            alone-no-flags: Read the flags again. This would prove that the two never were a cluster.
            alone-port-9093: Read the port in the flags again. This would prove that nobody answers at the peer address.
            two-hashes: Compare the hashes again. This would prove that only one Alertmanager has the new configuration.
            overlap: Look at the times of requests and answers. This would prove that the webhook needs longer than peer-timeout.
            label-differs: Compare the labels again. This would prove that the Prometheus servers add different labels.
            two-groups: Look at the groups again. This would prove that the alert matches two routes.
            same-moment: Check that one Alertmanager sent both, for the same group key. This would prove that the receiver has two entries.
            repeat-reason: Read the reason of the second notification. This would prove that repeat_interval is too short.
          was:
            one member each, although the flags name the right peers: alone-right-flags
            one member each, and no flag names a peer: alone-no-flags
            one member each, and a flag names port 9093: alone-port-9093
            two values of alertmanager_config_hash: two-hashes
            the first request was open when the second began: overlap
            one label in which the two messages differ: label-differs
            one alert in two groups of the same Alertmanager: two-groups
            one group that is told twice at the same moment: same-moment
            a second message that says why it was sent again: repeat-reason
            The second request started before the first was answered: overlap
            The two notifications differ in one label: label-differs
            One Alertmanager has the alert in two groups: two-groups
            Two notifications for the same group at the same moment: same-moment
        pass: Yes. This run shows it, and anybody can check it.
    demo:
      lead: Colleagues will ask for evidence that fits only this cause.
      ask: false
      show: story

  - id: mend
    title: Repair it
    text: |-
      Repair the cause on each node that has it.

      - Is it in a file? {{do edit NODE FILE}}. Afterwards, {{do reload NODE}}.
      - Is it a flag? {{do flag NODE NAME=VALUE}}. Afterwards, {{do restart NODE}}.
      - Is it a cut link? {{do heal NODE NODE}}.

      When both Alertmanagers are ready, {{do play mend}}. This time **shop** fails.
    takeaway: A repair must reach every node that has the mistake.
    kind: repair
    anchor: {kind: node.stopped, at: shop}
    play:
      title: Play the outage
      do:
        - stop: {node: shop}
        - wait: {workshop: 150s, classroom: 15s}
        - start: {node: shop}
    solve:
      - when: {cause: cut}
        do: [{heal: {a: alertmanager-1, b: alertmanager-2}}]
      - when: {cause: no-peer}
        do:
          - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
          - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
          - restart: {node: alertmanager-1}
          - restart: {node: alertmanager-2}
      - when: {cause: wrong-port}
        do:
          - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
          - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
          - restart: {node: alertmanager-1}
          - restart: {node: alertmanager-2}
      - when: {cause: half-reload}
        do:
          - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - reload: {node: alertmanager-2}
      - when: {cause: slow-webhook}
        do:
          - args.set: {node: alertmanager-1, args: {cluster.peer-timeout: "{{turn}}"}}
          - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: "{{turn}}"}}
          - restart: {node: alertmanager-1}
          - restart: {node: alertmanager-2}
      - when: {cause: replica-label}
        do:
          - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus.yml}
          - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus.yml}
          - reload: {node: alertmanager-1}
          - reload: {node: alertmanager-2}
          - reload: {node: prometheus-1}
          - reload: {node: prometheus-2}
      - when: {cause: two-routes}
        do:
          - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - reload: {node: alertmanager-1}
          - reload: {node: alertmanager-2}
      - when: {cause: two-entries}
        do:
          - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: ../../conf/course/alertmanager-by-instance.yml}
          - reload: {node: alertmanager-1}
          - reload: {node: alertmanager-2}
      - when: {cause: reminder}
        do:
          - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: 4h}
          - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: 4h}
          - reload: {node: alertmanager-1}
          - reload: {node: alertmanager-2}
      - wait: {workshop: 30s, classroom: 12s}
      - stop: {node: shop}
      - wait: {workshop: 150s, classroom: 15s}
      - start: {node: shop}
      - run_until: {check: c6}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: Exactly one notification
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "shop:8080"}}
        # Until the last Alertmanager has had its turn after the outage: scrape, evaluation, group_interval, peer timeout.
        count: {min: 1, max: 1, window: {workshop: [30s, 255s], classroom: [3s, 26s]}}
        tolerance: {workshop: 5s, classroom: 1s}
        pass: "{{from}} sent it {{elapsed}} after the stop of the shop."
        fail:
          - when: {all: [{event: {kind: node.stopped, at: shop}}, {not: {event: {kind: node.started, at: shop}}}]}
            say: "Notifications so far: {{count}}. Exactly 1 is right. Wait until shop is running again and “resolved” has arrived."
            progress: true
          - say: "The webhook received “firing” {{count}}× instead of once. Repair every node that has the mistake. Wait for “resolved”, then play the outage again."
      - id: c6
        title: The shop is running again
        points: 5
        all:
          - event: {kind: node.started, at: shop}
          - event: {kind: alert.firing, match: {instance: "shop:8080"}} # a restart is no outage
        eventually: {within: 15m}
        pass: The outage is over.
        fail:
          - say: The shop is still stopped. Start it.
      - id: c7
        title: All other programs were running
        points: 0
        node: {name: [alertmanager-1, alertmanager-2, prometheus-1, prometheus-2], state: running}
        always: {for: {workshop: 255s, classroom: 26s}}
        guard: true
        pass: All programs kept running, so you did not just switch something off.
        fail:
          - say: With fewer programs you get fewer notifications, but the cause is still there. Start all of them, and play the outage again.
      - id: alike
        title: The Alertmanagers can swap their positions
        points: 0
        not: {config: &timeouts {at: [alertmanager-1, alertmanager-2], flag: cluster.peer-timeout, differs: true}}
        guard: true
        pass: Both have the same peer timeout.
        fail:
          - when: {config: *timeouts}
            say: Their peer timeouts differ. Either one can be the one that waits, so give both the same value.
      - id: peers
        title: Each Alertmanager can find the other
        points: 0
        # One right address is enough to form the cluster, so the outage alone does not reveal half a repair.
        all:
          - config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-2:9094", in_use: true}
          - config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-1:9094", in_use: true}
          - not: &webPort {config: {at: any, flag: cluster.peer, has: ":9093"}}
        guard: true
        pass: Each one has the gossip address of the other.
        fail:
          - when: *webPort
            say: An Alertmanager still has port 9093 in --cluster.peer. Use port 9094 on both.
          - when:
              not:
                all:
                  - config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-2:9094"}
                  - config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-1:9094"}
            say: Each Alertmanager needs the address of the other in --cluster.peer, with port 9094.
          - when: {not: {config: {at: [alertmanager-1, alertmanager-2], flag: cluster.peer, in_use: true}}}
            say: An Alertmanager has not started with its new flags yet. {{do restart NODE}}.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    hints:
      - {after: 90s, say: "{{do show alertmanager-1}} for its flags and files. A cut link may not be drawn, so {{do faults}} to see how to restore it."}
      - {after: 120s, cost: 2, shows: line, say: "The place to repair: {{place}}."}
    demo:
      lead: We repaired the cause, and let the shop fail for a while.
      show: picture

  - id: watch
    title: Which alert would have told you?
    text: |-
      In the chapter on Prometheus pairs, four rules watch a pair:

      - **ProgramDown**: a program does not answer
      - **ClusterTooSmall**: an Alertmanager sees too few members
      - **ConfigsDiffer**: the Alertmanagers have different configurations
      - **TooFewAddresses**: a Prometheus knows too few Alertmanagers
    takeaway: Alerts about the pair find only some causes of a duplicate.
    demo:
      ask: false
    kind: explain
    solve:
      - answer: {id: rule, value: "{{rule}}"}
    checks:
      - id: e1
        title: The right alert
        points: 15
        answer:
          id: rule
          ask: Which of them would have reported this cause?
          choices:
            ProgramDown: ProgramDown
            ClusterTooSmall: ClusterTooSmall
            ConfigsDiffer: ConfigsDiffer
            TooFewAddresses: TooFewAddresses
            none: None of the four
          is: "{{rule}}"
          wrong:
            ProgramDown: All programs were running and answered all the time.
            TooFewAddresses: Each Prometheus knew both Alertmanagers all the time.
            ClusterTooSmall: It fires when an Alertmanager sees only 1 member. Was that so here?
            ConfigsDiffer: It compares the configurations of the two Alertmanagers. Were they different?
            none: One of them would have fired. Compare the cause with what each rule checks.
          was: {ProgramDown: ProgramDown, ClusterTooSmall: ClusterTooSmall, ConfigsDiffer: ConfigsDiffer, none of them: none}
        pass: Yes. These rules notice a split cluster and different configurations. The other causes show only when you count the notifications for each alert.

finish:
  text: |-
    The time between two notifications and their senders lead you to the cause:

    - almost the same moment, two senders: the Alertmanagers are not a cluster
    - one `peer-timeout` apart, two senders: they are a cluster, but one does not find the other's log entry in time
    - one sender: gossip is not the problem, so read the configuration

    Start over, and the lab may hide another cause.
grading: {pass: 70}
