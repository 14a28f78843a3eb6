halab: 5
id: silence-sync
title: One silence for all Alertmanagers
locale: en
level: beginner
minutes: 5
objectives:
  - Create and expire a silence on any Alertmanager of a cluster
  - See how Alertmanagers share their silences
runtimes: [loopback, simulated]
seed: 42
picture: [silences, phone]
reveal:
  look: {nodes: [webhook], parts: [try]}
  verify: {parts: [tabs]}

# halab: allow reminder-by-turns (the workshop has these values; no reminder falls into the lesson)
timings:
  workshop: {}
  classroom:
    files:
      /etc/alertmanager/config.yml: {route.group_wait: 2s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/high_availability/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
  nodes:
    alertmanager-1:
      kind: alertmanager
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      args: {cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: alertmanager-1 is ready and has found its peer
    am.cluster: {at: alertmanager-1, members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: alertmanager-2 is ready and has found its peer
    am.cluster: {at: alertmanager-2, members: 2, status: ready}
    eventually: {within: 20s}

invariants:
  - id: i1
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
    say: The two Alertmanagers cannot reach each other, and this exercise needs both. Start any that is stopped, and restore the link if it is cut.

demo:
  scenes:
    - id: motive
      headline: "Maintenance tonight.\nNobody should be paged."
      say: Which of your two Alertmanagers needs the silence?
      notes: A silence holds back notifications for a set time. Many people create it on each Alertmanager, to be safe.
  summary: One request creates or ends a silence for the whole cluster.
  remember:
    - Alertmanagers copy every silence to each other by gossip.
    - Any Alertmanager can change a silence. The newest change wins.
    - A silence that ends on one Alertmanager ends on its peers, too.
  notes: Return to the first question. Either one will do. People expect a guarantee, but while the link is cut, each side keeps its own list.

narration:
  - on: {kind: decision, at: alertmanager-1, reason: silenced}
    once: false
    say: alertmanager-1 received the alert, but its silence covered it. So it did not notify.
  - on: {kind: silence.merged, at: alertmanager-1, match: {state: active}}
    say: alertmanager-1 has the silence now.
  - on: {kind: silence.merged, at: alertmanager-2, match: {state: expired}}
    when: {event: {kind: silence.expired, at: alertmanager-1, by: api}}
    say: alertmanager-2 knows that the silence has expired. alertmanager-1 told it by gossip.
  - on: {kind: silence.merged, at: alertmanager-1, match: {state: expired}}
    when: {event: {kind: silence.expired, at: alertmanager-2, by: api}}
    say: alertmanager-1 knows that the silence has expired. alertmanager-2 told it by gossip.

steps:
  - id: create
    title: Create a silence on alertmanager-2
    text: |-
      An Alertmanager notifies the person on call. If it fails, nobody is notified, so there are two. They keep in touch by gossip.

      You will work on a few servers tonight. Silence their alert `InstanceDown` for two hours:

      1. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
      2. Watch **alertmanager-1**.
    takeaway: A silence is created on one Alertmanager, and both have it.
    browser:
      at: alertmanager-2
      page: "#/silences/new?filter=alertname=InstanceDown"
      text: "Or create it in a browser, as in the workshop."
    try:
      run: curl -sS http://127.0.0.1:9093/api/v2/silences
      look: This asks alertmanager-1. Its list is empty at first, and then has a silence for `InstanceDown`.
    kind: do
    production: >-
      amtool --alertmanager.url=http://alertmanager-2:9093 silence add alertname=InstanceDown --duration=2h --comment="planned work"
    anchor: {kind: silence.created, at: alertmanager-2, match: {alertname: InstanceDown}}
    solve:
      - silence.create: {at: alertmanager-2, match: {alertname: InstanceDown}, for: 2h, comment: planned work}
    checks:
      - id: c1
        title: You created the silence on alertmanager-2
        points: 20
        all:
          - am.silence: {at: alertmanager-2, covers: &firstTest {alertname: InstanceDown, job: test}, state: active, origin: alertmanager-2}
          - am.silence: {at: alertmanager-2, covers: &secondTest {alertname: InstanceDown, job: web}, state: active, origin: alertmanager-2}
          - not: &hidesOthers
              am.silence:
                at: alertmanager-2
                state: active
                covers_any: [{alertname: DiskFull, job: test}, {alertname: DiskFull, job: web}, {alertname: DatabaseDown, job: db}]
        eventually: {within: 2s}
        tolerance: 2s
        pass: Your request went to no other Alertmanager.
        fail:
          - when: {am.silence: {at: alertmanager-1, match: {alertname: InstanceDown}, state: active, origin: alertmanager-1}}
            say: You created this silence on alertmanager-1. {{do expire alertmanager-1}}. Then create it on alertmanager-2.
          - when: {am.silence: {at: alertmanager-2, state: pending}}
            say: This silence starts later. Create one that starts now.
          - when: *hidesOthers
            say: A silence hides other alerts, too. {{do expire alertmanager-2}}. Use only the matcher alertname="InstanceDown".
          - when: {am.silence: {at: alertmanager-2, match: {alertname: InstanceDown}, state: active}}
            say: This silence covers only some of the servers. {{do expire alertmanager-2}}. Use only the matcher alertname="InstanceDown".
          - when: {am.silence: {at: alertmanager-2, state: active}}
            say: alertmanager-2 has a silence, but not for alertname="InstanceDown". Check its matcher.
          - say: alertmanager-2 has no active silence for alertname="InstanceDown".
      - id: c2
        title: Your silence reaches alertmanager-1
        points: 25
        am.silence: {at: alertmanager-1, match: {alertname: InstanceDown}, state: active, origin: alertmanager-2, equal_on: [alertmanager-1, alertmanager-2]}
        eventually: {within: 5s}
        pass: alertmanager-1 received the silence. Both copies have the same ID.
        fail:
          - say: alertmanager-1 has not received the silence. {{do again}}.
    pauses:
      - on: {kind: gossip.send, at: alertmanager-2, to: alertmanager-1, match: {message: silence}}
        when: {event: {kind: silence.created, at: alertmanager-2}}
        say: alertmanager-2 has sent a gossip packet, and the lab has paused to show it. {{do continue}} to go on.
    hints:
      - {after: 60s, say: "The silence belongs on the second Alertmanager. {{do silence alertmanager-2 alertname=InstanceDown 2h}}."}
      - {after: 2 attempts, say: "Use one matcher only: `alertname=\"InstanceDown\"`. The silence has to start now.", cost: 5}
    demo:
      scenes:
        - id: plan
          before: silence.create
          point: [alertmanager-2]
          say: Neither has a silence. We will create one on alertmanager-2.
          notes: The two form a cluster, and the webhook stands for the person on call. People look for a primary that takes the writes, but there is none.
        - id: packet
          on: {kind: gossip.send, at: alertmanager-2, to: alertmanager-1, match: {message: silence}}
          say: The silence is on its way to the peer. This is called gossip.
          notes: Our request has already succeeded. Many assume that it waits for the peer, but the copy follows a moment later.
        - id: both-have-it
          at: end
          say: A silence is created on one Alertmanager, and both have it.
          notes: Both copies have the same ID. The second is no mere reference, so it still works if alertmanager-2 fails.

  - id: look
    title: Find it on alertmanager-1
    text: |-
      {{do silences alertmanager-1}}. You created the silence on alertmanager-2, and it is in this list, too.

      Does it work here? {{do play look}}: alertmanager-1 then receives the alert `InstanceDown`. Watch the webhook.
    takeaway: Alertmanagers copy every silence to each other by gossip.
    browser:
      at: alertmanager-1
      page: "#/silences"
      text: "Or look in a browser. If you created the silence there, the lab sends the test alert for you."
      play: true
    try:
      run: amtool --alertmanager.url=http://127.0.0.1:9093 silence query
      look: This asks alertmanager-1. It lists the silence for `InstanceDown`, although you created it on alertmanager-2.
    kind: observe
    play:
      title: Send a test alert
      do: [{alert.post: {at: alertmanager-1, labels: {alertname: InstanceDown, job: test}, lasts: {workshop: 15s, classroom: 5s}}}]
    production: amtool --alertmanager.url=http://alertmanager-1:9093 silence query
    solve:
      - ui.open: alertmanager-1/silences
      - play: {}
      - wait: {workshop: 11s, classroom: 2500ms}
      - answer: {id: how, value: gossip}
    checks:
      - id: c3
        title: You found the silence on alertmanager-1
        points: 5
        any:
          - ui: {opened: alertmanager-1/silences}
          - event: {kind: answer, match: {id: how}}
        headless: skip
      - id: tested
        title: alertmanager-1 has decided on a test alert
        points: 0
        any:
          - decision: &heldBack {at: alertmanager-1, reason: silenced}
          - event: {kind: silence.expired, at: alertmanager-1, by: api} # the student has gone on to the next step
        headless: skip
        fail: &notHeldBack
          - when: {notification: {receiver: webhook, status: firing}}
            say: The webhook was notified, because alertmanager-1 had no active silence for the test alert. {{do again}}, and leave the silence as it is.
      - id: scripted # scripts of earlier releases only answer the question
        title: No test alert gets past the silence
        points: 0
        any:
          - decision: *heldBack
          - all: [{event: {kind: answer}}, {not: {event: {kind: alert.received}}}]
        headless: only
        fail: *notHeldBack
      - id: c4
        title: How it got there
        points: 10
        answer:
          id: how
          ask: How did alertmanager-1 get the silence?
          choices:
            gossip: alertmanager-2 sent it directly
            prometheus: A Prometheus server passed it on
            disk: Both Alertmanagers use the same disk
          is: gossip
          wrong:
            prometheus: There is no Prometheus in this exercise. {{do status}}. Which node is linked to alertmanager-1?
            disk: Each Alertmanager has its own disk. Remember the packet of the first step. Who sent it?
          was: {gossip between the Alertmanagers: gossip, Prometheus sent it: prometheus, a disk that both share: disk}
        pass: Yes. An Alertmanager sends every new or changed silence to its peers by gossip.
    hints:
      - {after: 30s, say: "Remember the packet of the first step. Where did it start, and where did it go?"}
    demo:
      scenes:
        - id: plan
          before: play
          point: [alertmanager-1]
          say: We will send an alert to alertmanager-1. Will it notify?
          notes: The alert is InstanceDown, which the silence matches. Some expect a notification, because they take the copy for a backup.
        - id: silenced
          on: {kind: decision, at: alertmanager-1, reason: silenced}
          point: [webhook]
          say: The alert is silenced, so the webhook receives nothing.
          notes: Only the notification is held back. People think that a silence ends the alert, but it keeps firing.
        - id: how
          ask: how
          cards: silences
          notes: Let the room vote. A shared disk is a common guess, but each Alertmanager has its own.
        - id: peer-flag
          answer: how
          file: {at: alertmanager-2, name: flags, lines: ["cluster.peer="]}
          say: This flag makes alertmanager-1 a peer of alertmanager-2.
          notes: Once they have joined, gossip carries silences in both directions. It uses port 9094 with both TCP and UDP, and not the web port, as many assume.

  - id: expire
    title: Expire it on alertmanager-1
    text: |-
      You finish early, so the silence can end. It does not matter that you created it on alertmanager-2.

      {{do expire alertmanager-1}}.
    takeaway: Any Alertmanager can change a silence. The newest change wins.
    browser:
      at: alertmanager-1
      page: "#/silences"
      text: "Or expire it in a browser."
    kind: do
    production: >-
      amtool --alertmanager.url=http://alertmanager-1:9093 silence expire $(amtool --alertmanager.url=http://alertmanager-1:9093 silence query -q alertname=InstanceDown)
    anchor: {kind: silence.expired, at: alertmanager-1, by: api, match: {alertname: InstanceDown}}
    solve:
      - silence.expire: {at: alertmanager-1, match: {alertname: InstanceDown}}
    checks:
      - id: c5
        title: You expired it on alertmanager-1
        points: 15
        all:
          - event: {kind: silence.expired, at: alertmanager-1, by: api, match: {alertname: InstanceDown}}
          - am.silence: {at: alertmanager-1, match: {alertname: InstanceDown}, state: expired, origin: alertmanager-2}
        eventually: {within: 2s}
        pass: alertmanager-1 ended the silence.
        fail:
          - when: {event: {kind: silence.expired, at: alertmanager-2, by: api, match: {alertname: InstanceDown}}}
            say: You expired it on alertmanager-2. {{do again}} and expire it on alertmanager-1.
          - when: {event: {kind: silence.expired, by: api}}
            say: You expired another silence. Expire the one for alertname="InstanceDown" that you created on alertmanager-2.
      - id: c6
        title: No silence is left for InstanceDown
        points: 15
        all:
          - am.silence: {at: alertmanager-1, match: {alertname: InstanceDown}, state: expired}
          - am.silence: {at: alertmanager-2, match: {alertname: InstanceDown}, state: expired}
          - not:
              any:
                - am.silence: {at: any, match: {alertname: InstanceDown}, state: active}
                - am.silence: {at: any, covers_any: [*firstTest, *secondTest], state: active}
          - am.equal: {nodes: [alertmanager-1, alertmanager-2], store: silences}
        eventually: {within: 5s}
        pass: Both Alertmanagers have ended the silence. It stays in the list for five days.
        fail:
          - when: {not: {am.silence: {at: alertmanager-1, match: {alertname: InstanceDown}, state: expired, origin: alertmanager-2}}}
            say: The silence that you created on alertmanager-2 is still active.
          - when: {any: [{am.silence: {at: alertmanager-1, match: {alertname: InstanceDown}, state: active}}, {am.silence: {at: alertmanager-1, covers_any: [*firstTest, *secondTest], state: active}}]}
            say: Another silence for InstanceDown is still active. Expire it, too.
          - say: The silence is still active on alertmanager-2. {{do again}}.
    hints:
      - {after: 45s, say: "The silence should end now. {{do expire alertmanager-1}}."}
    demo:
      scenes:
        - id: plan
          before: silence.expire
          cards: silences
          point: [alertmanager-1]
          say: We will expire the silence on alertmanager-1.
          notes: The maintenance has ended early. Many think that only the Alertmanager that created a silence can end it.
        - id: ended
          at: end
          cards: silences
          say: The silence has ended on both Alertmanagers.
          notes: Gossip went the other way, and the newest change wins. Expiring is not deleting. By default, the silence stays in the list for five days.

  - id: verify
    title: Test the other Alertmanager
    text: |-
      The silence came from **alertmanager-2**, and you ended it on the other one. Does it still hold back alerts on alertmanager-2?

      {{do play verify}}: this time only alertmanager-2 receives `InstanceDown`. Watch the webhook.
    takeaway: A silence that ends on one Alertmanager ends on its peers, too.
    browser:
      at: webhook
      text: "If you expired the silence in a browser, the lab sends the test alert for you."
      play: true
    kind: do
    production: >-
      diff <(curl -fsS http://alertmanager-1:9093/api/v2/silences) <(curl -fsS http://alertmanager-2:9093/api/v2/silences)
    anchor: {kind: alert.received, at: alertmanager-2, match: {alertname: InstanceDown}}
    play:
      title: Send a test alert
      do: [{alert.post: {at: alertmanager-2, labels: {alertname: InstanceDown, job: web}, lasts: 1m}}]
    solve:
      - {alert.post: {at: alertmanager-2, labels: {alertname: InstanceDown, job: web}, lasts: 1m}}
      - run_until: {check: c7}
    checks:
      - id: c7
        title: What the webhook receives
        points: 10
        notification: {receiver: webhook, status: firing, match: {alertname: InstanceDown}, from: alertmanager-2}
        eventually: {within: {workshop: 25s, classroom: 5s}}
        tolerance: 2s
        pass: alertmanager-2 notified the webhook {{elapsed}} after the alert. The silence has ended there, too.
        fail:
          - when: {am.silence: {at: alertmanager-2, covers: *secondTest, state: active}}
            say: A silence for InstanceDown is active again. {{do again}}, and only send the alert.
          - say: alertmanager-2 sent no notification in time. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: alert.post
          cards: silences
          point: [alertmanager-2]
          say: We will test that with an alert to alertmanager-2.
          notes: We created the silence here and ended it on the peer. Some expect that the original outranks the copy.
        - id: notified
          check: c7
          point: [webhook]
          say: This time, the webhook is notified.
          notes: The silence has ended here, too. People assume that gossip also copies alerts, but alertmanager-1 never received this one.

  - id: goal
    only: goal
    title: "Silence one server"
    text: "Tonight you work on the server `db-1`. None of its alerts should notify anybody, whichever Alertmanager receives them. Alerts about other servers must still notify.\n\nAn alert names its server in the label `instance`. You have **one action**: {{do silence alertmanager-1 MATCHER 2h}}. {{do play goal}} to test it."
    kind: challenge
    moves: {fewest: 1, most: 1, only: [silence]}
    anchor: {kind: alert.received, match: {instance: web-1}}
    play:
      title: "Play the test"
      do:
        - wait: 1s
        - alert.post: {at: [alertmanager-1, alertmanager-2], labels: {alertname: InstanceDown, instance: db-1, job: "night{{attempt_suffix}}"}, lasts: 1m}
        - alert.post: {at: [alertmanager-1, alertmanager-2], labels: {alertname: DiskFull, instance: db-1, job: "night{{attempt_suffix}}"}, lasts: 1m}
        - alert.post: {at: [alertmanager-1, alertmanager-2], labels: {alertname: InstanceDown, instance: web-1, job: "night{{attempt_suffix}}"}, lasts: 1m}
    solve:
      - silence.create: {at: alertmanager-2, match: {instance: db-1}, for: 2h, comment: planned work}
      - play: {}
      - run_until: {check: quiet}
    checks:
      - id: quiet
        title: "No notification about db-1"
        points: 50
        notification: {receiver: webhook, status: firing, match: {instance: db-1}}
        never: {until: {workshop: 28s, classroom: 6s}}
        pass: "One silence held back both alerts about db-1, on both Alertmanagers."
        fail:
          - say: "The webhook was notified about db-1. The silence must match the name of that server, whatever the alert is called."
      - id: loud
        title: "A notification about web-1"
        points: 50
        notification: {receiver: webhook, status: firing, match: {instance: web-1}}
        eventually: {within: {workshop: 28s, classroom: 6s}}
        pass: "The alert about web-1 still got through."
        fail:
          - say: "Your silence also hides the alert about web-1."
    hints:
      - {after: 60s, say: "A silence can match any label, not only `alertname`. {{do silence NODE MATCHER}}."}

finish:
  card:
    say: "One request creates or ends a silence for the whole cluster."
    about: "Each time, the alert went to the Alertmanager that you had not used."
    runs:
      - {step: look, title: "With your silence"}
      - {step: verify, title: "After you ended it"}
  text: |-
    You created a silence on one Alertmanager and ended it on the other. Gossip carried both changes, so you can use any Alertmanager of a cluster.

    When the link between them is cut, each side keeps its own list. Once the link is restored, the next full exchange makes them equal again. By default, there is one every 60 seconds.
grading: {pass: 70}
