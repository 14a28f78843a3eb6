halab: 2
id: silence-in-a-split
title: A silence on the wrong side
locale: en
level: intermediate
minutes: 9
objectives:
  - Predict what a silence does while the cluster is split, and after that
  - Know what a silence does when its alert is resolved
runtimes: [loopback, simulated]
seed: 42
picture: [silences, phone]

timings:
  workshop:
    values: {two_ticks: two minutes}
  classroom:
    values: {two_ticks: 12 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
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
      files: {/etc/prometheus/prometheus.yml: ../../conf/course/prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
    app: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: prometheus-1 can scrape the app
    prom.target: {at: prometheus-1, instance: "app:8080", health: up}
    eventually: {within: 40s}

demo:
  scenes:
    - id: motive
      headline: "You silenced the alert.\nThe phone rings anyway."
      say: Why did the silence not work?
      notes: Ask who has been paged during planned work. People suspect a typo in the matcher, but here it is correct.
    - id: peers
      file: {name: flags, lines: ["cluster.peer="]}
      say: Two Alertmanagers name each other as peers, on port 9094.
      notes: Silences travel between these ports by gossip. Many imagine a shared database, but each Alertmanager has its own copy.
  summary: A silence works only where it has arrived, and it holds back “resolved”, too.
  remember:
    - A silence works only on the Alertmanagers that have it.
    - Once the link is back, the silence reaches the other side by itself.
    - If a silence lasts much longer than its alert, “resolved” never arrives.
  notes: Before planned work, check the silence on every Alertmanager. Letting it run out seems harmless, but can leave an incident open.

narration:
  - on: {kind: silence.merged, at: alertmanager-1}
    say: alertmanager-1 has received the silence from its peer.

steps:
  - id: cut
    title: Create a silence during a split
    text: |-
      The network between the Alertmanagers fails, just as you begin to work on the app.

      1. {{do partition alertmanager-1 alertmanager-2}}. The lab pauses.
      2. Silence `alertname="AppDown"` on one side: {{do silence alertmanager-2 alertname=AppDown 2h}}.
      3. {{do continue}}, and watch the link.
    takeaway: The cut drops only packets. alertmanager-2 keeps the silence, but cannot share it.
    kind: do
    production: >-
      amtool --alertmanager.url=http://alertmanager-2:9093 silence add alertname=AppDown --duration=2h --comment="planned work"
    anchor: {kind: link.changed, match: {state: cut, from: alertmanager-1, to: alertmanager-2}}
    solve:
      - partition: {a: alertmanager-1, b: alertmanager-2}
      - silence.create: {at: alertmanager-2, match: {alertname: AppDown}, for: 2h, comment: planned work}
      - run_until: {check: c1}
      - run_until: {check: made}
    pauses: # for 30 s after it has given up on a peer, an Alertmanager still sends gossip to it
      - on: {kind: link.changed, match: {state: cut, from: alertmanager-1, to: alertmanager-2}}
        when: {not: {event: {kind: silence.created, at: alertmanager-2}}}
        say: The link is cut, and neither Alertmanager has noticed yet. Create the silence on alertmanager-2 now, then {{do continue}}.
    checks:
      - id: made
        title: Where the silence arrives
        points: 0
        all:
          - am.silence: {at: alertmanager-2, covers: &appDown {alertname: AppDown, job: app, instance: "app:8080", severity: page}, state: active}
          - not: {am.silence: {at: alertmanager-1, covers: *appDown, state: active}}
          - not: &hidesOthers {am.silence: {at: alertmanager-2, covers: {alertname: DiskFull, job: db, instance: "db:9100", severity: page}, state: active}}
        pass: Only alertmanager-2 has the silence. The cut drops the gossip packets that would copy it.
        fail:
          - when: {am.silence: {at: [alertmanager-1, alertmanager-2], covers: *appDown, state: active}}
            say: Both Alertmanagers have a silence for AppDown. {{do again}}, and cut the link before you create it.
          - when: {am.silence: {at: alertmanager-1, covers: *appDown, state: active}}
            say: alertmanager-1 has a silence for AppDown. {{do again}}, and create the silence on alertmanager-2 only.
          - when: *hidesOthers
            say: A silence hides other alerts than AppDown, too. Expire it, and silence only alertname="AppDown".
          - when:
              all:
                - am.silence: {at: alertmanager-2, state: active}
                - not: {am.silence: {at: alertmanager-2, covers: *appDown, state: active}}
            say: alertmanager-2 has a silence, but it does not match the alert about app. Create one for alertname="AppDown".
      - id: c1
        title: The Alertmanagers notice the split
        points: 5
        am.cluster: {at: [alertmanager-1, alertmanager-2], members: 1}
        eventually: {within: {workshop: 15s, classroom: 8s}}
        pass: Both Alertmanagers have noticed the split after {{elapsed}}.
        fail:
          - say: The Alertmanagers still see each other. Cut the link between them in both directions.
    hints:
      - {after: 30s, say: "Gossip uses the link between the two Alertmanagers. {{do faults}} to see how to cut it."}
      - {after: 60s, say: "{{do silence alertmanager-2 alertname=AppDown 2h}}. The matcher is `alertname=\"AppDown\"`."}
    demo:
      scenes:
        - id: plan
          before: partition
          link: [alertmanager-1, alertmanager-2]
          point: [alertmanager-2]
          cards: silences
          say: We will cut their link, and then silence AppDown on alertmanager-2.
          notes: Ask whether the request will fail. People expect an error, but Alertmanager does not wait for its peers.
        - id: one-side
          at: end
          cards: silences
          point: [alertmanager-1]
          say: Only alertmanager-2 has the silence. It could not cross the cut link.
          notes: Its web page shows the silence as active. People take that for the state of the whole cluster.

  - id: predict
    title: Predict
    text: >-
      The link is still cut, and only **alertmanager-2** has the silence. Next, the app goes down. Both Alertmanagers receive the alert from **prometheus-1**.
    kind: predict
    solve:
      - answer: {id: guess, value: first}
    checks:
      - id: q1
        title: Which one notifies?
        points: 5
        answer:
          id: guess
          ask: Which Alertmanager will notify the webhook?
          choices:
            none: Neither of them
            first: Only alertmanager-1
            second: Only alertmanager-2
            both: Both of them
          one_of: [none, first, second, both]
          truth: {choice: first, check: c2b}
          was: {nobody: none, alertmanager-1 alone: first, alertmanager-2 alone: second, both: both}
        pass: Saved. Now try it.
    demo:
      scenes:
        - id: guess
          ask: guess
          headline: "Only alertmanager-2 has the silence.\nIs that enough?"
          lead: The app is about to fail, and both Alertmanagers will receive its alert.
          notes: Let the room vote. Some say neither, because they take a silence for a veto.

  - id: silence
    title: Stop the app
    text: "{{do stop app}}. Watch both Alertmanagers and **webhook**."
    takeaway: A silence works only on the Alertmanagers that have it.
    try:
      run: for a in http://127.0.0.1:9093 http://127.0.0.1:9094; do amtool --alertmanager.url=$a alert query --active --silenced; done
      look: The same alert is `active` on alertmanager-1 and `suppressed` on alertmanager-2. Only that one has the silence.
    kind: do
    production: amtool --alertmanager.url=http://alertmanager-1:9093 cluster show -o extended
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c2b}
    moment: {highlight: [alertmanager-1]}
    checks:
      - id: c2
        title: What alertmanager-1 does
        points: 10
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}, from: alertmanager-1}
        eventually: {within: {workshop: 130s, classroom: 12s}}
        tolerance: 3s
        pass: alertmanager-1 notified the webhook {{elapsed}} after the app stopped. It does not know about the silence.
        fail:
          - when: {am.silence: {at: alertmanager-1, covers: *appDown, state: active}}
            say: alertmanager-1 has a silence for AppDown, too. {{do again}}, and only stop the app.
          - when: # long after the other one has received it
              all:
                - decision: {at: alertmanager-2}
                - not: {am.alert: {at: alertmanager-1, match: {alertname: AppDown}}}
            say: alertmanager-1 has not received the alert. {{do again}}. If its link to prometheus-1 is cut, restore it before you stop app.
          - say: alertmanager-1 sent no notification about the app.
      - id: c2a
        title: alertmanager-2 has the alert, too
        points: 0
        am.alert: {at: alertmanager-2, match: {alertname: AppDown}}
        eventually: {within: {workshop: 130s, classroom: 12s}}
        tolerance: 3s
        guard: true
        pass: prometheus-1 sends its alerts to both Alertmanagers.
        fail:
          - say: alertmanager-2 has not received the alert. {{do again}}, and check that its link to prometheus-1 is not cut.
      - id: c2b
        title: What alertmanager-2 does
        points: 10
        any:
          - notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}, from: alertmanager-2}
          - not: {am.silence: {at: alertmanager-2, covers: *appDown, state: active}}
          - am.silence: {at: alertmanager-1, covers: *appDown, state: active}
          - node: {name: alertmanager-2, state: away}
        never: {until: {workshop: 90s, classroom: 10s}}
        pass: alertmanager-2 sent nothing, because it has the silence. The silence could not cross the cut link, so it does not hold back alertmanager-1.
        fail:
          - when: {node: {name: alertmanager-2, state: away}}
            say: alertmanager-2 is not running, so its silence makes no difference. {{do again}}.
          - when: {not: {am.silence: {at: alertmanager-2, covers: *appDown, state: active}}}
            say: alertmanager-2 has no active silence for AppDown. {{do again}}, and leave the silence as it is.
          - when: {am.silence: {at: alertmanager-1, covers: *appDown, state: active}}
            say: Only alertmanager-2 should have the silence.
          - say: alertmanager-2 notified, or did not have the silence all the time. {{do again}}, and only stop the app.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app]
          cards: silences
          say: We will stop the app for our planned work.
          notes: Many think that a silence keeps the rule from firing. Prometheus knows nothing about silences.
        - id: both-have-it
          on: {kind: group.created}
          after: 300ms
          cards: alerts
          say: The alert fires, and both Alertmanagers have it.
          notes: A silence does not refuse an alert. Each Alertmanager checks its own silences before it notifies.
        - id: notified
          at: end
          cards: alerts
          point: [webhook]
          say: The alert is silenced on alertmanager-2, but alertmanager-1 has notified.
          notes: Somebody will say that we chose the wrong Alertmanager. With the silence on alertmanager-1, the other one would have notified.

  - id: heal
    title: Restore the link
    text: >-
      The silence is on one side, and the other side has already notified. {{do heal alertmanager-1 alertmanager-2}}. Watch the silences of both Alertmanagers, and the webhook.
    takeaway: Once the link is back, the silence reaches the other side by itself.
    kind: do
    anchor: {kind: link.changed, match: {state: healthy, from: alertmanager-1, to: alertmanager-2}}
    solve:
      - heal: {a: alertmanager-1, b: alertmanager-2}
      - run_until: {check: c4}
    checks:
      - id: c3
        title: What alertmanager-1 learns
        points: 20
        am.silence: {at: alertmanager-1, covers: *appDown, state: active, equal_on: [alertmanager-1, alertmanager-2]}
        eventually: {within: {workshop: 20s, classroom: 8s}}
        pass: alertmanager-1 received the silence {{elapsed}} after you restored the link. It has the same ID on both sides. On a real network it can arrive seconds later, because TCP waits before it tries again.
        fail:
          - say: alertmanager-1 has not received the silence. Restore the link in both directions.
      - id: c4
        title: Whether the webhook is notified again
        points: 5
        any:
          - notification: {receiver: webhook}
          - node: {name: app, state: running} # its “resolved” would be out before the silence can hold it back
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
        never: {until: {workshop: 2m, classroom: 12s}}
        guard: true
        pass: The notification that was sent is neither repeated nor taken back.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: {node: {name: app, state: running}}
            say: The app is running again, but the next step needs it stopped. {{do again}}, and only restore the link.
          - say: The webhook received another notification.
    demo:
      scenes:
        - id: plan
          before: heal
          cards: silences
          say: We will restore the link.
          notes: Ask which side wins. Some fear that the side without the silence deletes it.
        - id: merged
          at: end
          cards: silences
          point: [alertmanager-1]
          say: Once the link is back, the silence reaches the other side by itself.
          notes: The peers merge their silences. That does not take back the notification, so the incident stays open.

  - id: repair
    title: Start the app again
    text: "{{do start app}}. Watch the webhook for {{two_ticks}}. Does it learn that the app is back?"
    takeaway: While the silence lasts, the webhook does not learn that the app is back.
    kind: do
    anchor: {kind: node.started, at: app}
    solve:
      - start: {node: app}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: Whether “resolved” arrives
        points: 20
        any:
          - notification: {receiver: webhook, status: resolved}
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
          - node: {name: app, state: away} # its alert would not be resolved
        never: {until: {workshop: 2m, classroom: 12s}}
        pass: Nothing came. A silence also holds back the “resolved” notification.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: {all: [{event: {kind: node.started, at: app}}, {node: {name: app, state: away}}]}
            say: The app is not running, so its alert is not resolved. Start it, and leave it running.
          - when:
              all:
                - notification: {receiver: webhook, status: resolved}
                - not: {am.silence: {at: any, covers: *appDown, state: active}}
            say: The webhook received “resolved”, because the silence had already ended. {{do again}}, and leave the silence as it is.
          - say: The webhook received “resolved”. {{do again}}, and only start app.
    demo:
      scenes:
        - id: plan
          before: start
          point: [app]
          cards: alerts
          say: Both now silence the alert. We will start the app again.
          notes: Ask whether “resolved” will arrive. Most people say yes, because “firing” did.
        - id: held-back
          at: end
          point: [webhook]
          cards: silences
          say: While the silence lasts, the webhook does not learn that the app is back.
          notes: A silence holds back “resolved”, too. People blame the split, but a healthy cluster does the same.

  - id: expire
    title: Expire the silence
    text: |-
      Prometheus resends a resolved alert for 15 minutes, even when it has no firing alerts.

      1. End the silence on either Alertmanager: {{do expire NODE}}.
      2. Watch the webhook.
    takeaway: If the silence ends soon enough, “resolved” still arrives.
    kind: do
    evidence: {silence: AppDown}
    production: >-
      amtool --alertmanager.url=http://alertmanager-1:9093 silence expire $(amtool --alertmanager.url=http://alertmanager-1:9093 silence query -q alertname=AppDown)
    anchor: {kind: silence.expired, by: api}
    solve:
      - silence.expire: {at: alertmanager-1, match: {alertname: AppDown}}
      - run_until: {check: c6}
    checks:
      - id: c6
        title: Whether “resolved” arrives now
        points: 10
        notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}}
        eventually: {within: {workshop: 130s, classroom: 14s}}
        tolerance: 2s
        pass: “Resolved” came {{elapsed}} after the silence ended. Prometheus resends a resolved alert for 15 minutes, so it was still in time.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: The app is stopped, so its alert is still firing. Start it.
          - when: {notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}}}
            say: “Resolved” came too late, because the app was stopped. {{do again}} and leave the app running.
          - when: {am.silence: {at: any, covers: *appDown, state: active}}
            say: A silence for AppDown is still active. Expire it.
          - say: No “resolved” notification came. It comes only if all silences for AppDown end within 15 minutes after the alert. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: silence.expire
          point: [alertmanager-1]
          cards: silences
          say: We will end the silence on alertmanager-1.
          notes: We created it on the other one. A silence does not belong to one Alertmanager, so any peer can end it.
        - id: timeline
          at: end
          show: story
          rows: [app, alertmanager-1, webhook]
          range: {workshop: 4m, classroom: 16s}
          say: "“Resolved” was silenced at first. It arrives only now, long after the app started."
          notes: It looks as if Alertmanager had queued the notification. In fact, Prometheus resends a resolved alert for 15 minutes.

  - id: open
    title: The open incident
    text: >-
      Imagine the next incident. The on-call engineer is notified. Then somebody silences the alert for two hours. The app is back after ten minutes. Prometheus resends a resolved alert for 15 minutes only.
    takeaway: If a silence lasts much longer than its alert, “resolved” never arrives.
    kind: explain
    solve:
      - answer: {id: open, value: person}
    checks:
      - id: e1
        title: Who closes it?
        points: 15
        answer:
          id: open
          ask: The incident is still shown as open. Who closes it?
          choices:
            person: The engineer, because no “resolved” ever arrives
            late: The “resolved” notification, once the silence ends
            logs: The Alertmanagers, when they compare their logs
          is: person
          wrong:
            late: Prometheus resends a resolved alert for 15 minutes only. The silence lasts much longer.
            logs: Their notification logs agree already. They do not send “resolved” because of that.
          was:
            a person: person
            the all-clear when the silence ends: late
            the Alertmanagers once they have compared their logs: logs
        pass: Right. If you silence an alert after its notification was sent, close the incident yourself.
    hints:
      - {after: 30s, say: "Compare two times: when Prometheus stops sending “resolved”, and when the silence ends."}
    demo:
      scenes:
        - id: who
          ask: open
          headline: What if the silence lasts longer?
          lead: Suppose that an alert is silenced for two hours, and the app is back after ten minutes.
          notes: Let the room vote. After the last timeline, most people expect “resolved” when the silence ends.
        - id: engineer
          answer: open
          headline: Prometheus resends “resolved” for only 15 minutes.
          say: If a silence lasts much longer than its alert, “resolved” never arrives.
          notes: After two hours, nothing is left to send. People check `send_resolved`, but that setting cannot help.

finish:
  text: |-
    A silence that is created during a split exists on one side only, so the other side still notifies. When the link is restored, both sides have the silence.

    A silence also holds back “resolved”. If it ends more than 15 minutes after the alert has ended, “resolved” never arrives. Close such an incident yourself.
grading: {pass: 70}
