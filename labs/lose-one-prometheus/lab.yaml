halab: 5
id: lose-one-prometheus
title: Lose one Prometheus
locale: en
level: beginner
minutes: 8
objectives:
  - See how two independent Prometheus servers watch each other
  - Explain how two Alertmanagers decide which of them notifies
runtimes: [loopback, simulated]
seed: 42
picture: [samples, phone]
reveal:
  stop: {parts: [faults, time]}
  one: {parts: [legend, positions, tabs, try]}

# The workshop's files are mounted as they are; "classroom" shortens these values in them.
# halab: allow reminder-by-turns (the workshop has these values; no reminder falls into the lesson)
timings:
  workshop:
    values: {scrape: 30 s, evaluation: 60 s, hold: 60 s, group_wait: 10 s, group_interval: 60 s, position_wait: 15 s, told: 110}
  classroom:
    values: {scrape: 2 s, evaluation: 2 s, hold: 4 s, group_wait: 2 s, group_interval: 6 s, position_wait: 3 s, told: 8}
    files:
      /etc/prometheus/prometheus.yml:
        global.scrape_interval: 2s
        global.scrape_timeout: 1s
        global.evaluation_interval: 2s
      /etc/prometheus/rules.yml:
        groups.0.rules.0.for: 4s
      /etc/alertmanager/config.yml:
        route.group_wait: 2s
        route.group_interval: 6s
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s}

variables:
  victim: {pool: [prometheus-2, prometheus-1], pick: index}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/high_availability/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      files:
        /etc/prometheus/prometheus.yml: ../../conf/high_availability/prometheus.yml
        /etc/prometheus/rules.yml: ../../conf/high_availability/rules.yml
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    alertmanager-1:
      kind: alertmanager
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      args: {cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      publish: {9090: 9091}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: p1
    title: prometheus-1 has scraped all four targets
    prom.query: {at: prometheus-1, expr: count(up == 1), op: "==", value: 4}
    eventually: {within: {workshop: 75s, classroom: 15s}}
  - id: p2
    title: prometheus-2 has scraped all four targets
    prom.query: {at: prometheus-2, expr: count(up == 1), op: "==", value: 4}
    eventually: {within: {workshop: 75s, classroom: 15s}}
  - id: p3
    title: no alert is firing
    not: {prom.alert: {at: any, state: firing}}
  - id: p4
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}

invariants:
  - id: i1
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
    say: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.

demo:
  scenes:
    - id: motive
      headline: "Prometheus watches everything.\nThen it fails."
      say: Who tells you that your monitoring is down?
      notes: A stopped Prometheus cannot report its own failure. People take a quiet phone for good news.
    - id: setup
      say: With two Prometheus servers, each target is scraped twice.
      notes: Both do the same work, and they also scrape each other. Many take the second for a standby, but they share nothing.
  summary: One Prometheus is enough to alert. One Alertmanager notifies.
  remember:
    - Prometheus servers share nothing. Each one can raise the alert.
    - A gossiped log entry keeps the second Alertmanager quiet.
    - The alert resolves by itself once a scrape succeeds again.
  notes: Let somebody explain why only one notification arrived. Do not promise exactly one. If the log entry is lost, both Alertmanagers notify.

narration:
  - on: {kind: target.down}
    when: {not: {event: {kind: alert.firing}}}
    say: A scrape has failed, so Prometheus sets “up” to 0. It has not sent an alert yet.
  - on: {kind: alert.pending}
    when: {not: {event: {kind: config.changed}}}
    say: The alert is pending. It fires if the target stays down for {{hold}}.
  - on: {kind: alert.post, match: {resolved: "0"}}
    when: {not: {event: {kind: config.changed}}}
    say: The alert is firing. Prometheus sends it to every running Alertmanager.
  - on: {kind: notification.received, match: {status: firing}}
    when: {node: {name: [alertmanager-1, alertmanager-2], state: running}}
    once: false
    say: "{{from}} has notified the webhook. Watch the other Alertmanager."
  - on: {kind: decision, at: not-sender, reason: deduplicated}
    once: false
    when: {node: {name: not-sender, state: running}}
    say: "{{not-sender}} sends nothing."

steps:
  - id: predict
    evidence: samples
    title: Predict
    text: |-
      Two Prometheus servers watch the same targets and each other, so each target is scraped twice. Both send their alerts to both Alertmanagers. In a moment you will stop one Prometheus. What will the webhook receive?

      - Prometheus scrapes every {{scrape}} and evaluates its rules every {{evaluation}}.
      - The alert fires when the server has been down for {{hold}}.
      - Alertmanager waits {{group_wait}} before it notifies.
    kind: predict
    solve:
      - answer: {id: notifications, value: "1"}
      - answer: {id: seconds, value: "{{told}}"}
    checks:
      - id: q1
        title: Number of notifications
        points: 5
        answer: {id: notifications, ask: "How many notifications about the stopped server will arrive?", range: [0, 10], truth: {count: c5}}
        pass: Noted. You will see.
      - id: q2
        title: Time until the first one
        points: 5
        answer: {id: seconds, ask: "How many seconds after the stop will the first one arrive?", range: [0, 600], truth: {time: c5}}
        pass: Noted. You will see.
    demo:
      scenes:
        - id: count
          ask: notifications
          lead: One server will stop. Both have this rule.
          file: {at: [prometheus-1, prometheus-2], name: "/etc/prometheus/rules.yml", lines: ["expr:", "for:"]}
          notes: Ask for a show of hands for each number, and write the counts down. Most people say two, because there are two Alertmanagers.

  - id: stop
    title: Stop one Prometheus
    text: |-
      Stop one Prometheus. For example, {{do stop $victim}}.

      The other Prometheus notices it and alerts both Alertmanagers. Watch how many notifications the webhook receives.
    takeaway: Both Alertmanagers had the alert. Only one sent it.
    browser:
      at: [survivor, prometheus-1]
      page: "alerts"
      text: "You can watch in a browser, as in the workshop. Each page links to the other nodes."
    try:
      run: for a in http://127.0.0.1:9093 http://127.0.0.1:9094; do amtool --alertmanager.url=$a alert query; done
      look: Once the alert fires, each Alertmanager lists `InstanceDown`. Prometheus sends it to both.
    kind: do
    production: docker stop {{victim}}
    anchor: {kind: node.stopped, node_kind: prometheus}
    solve:
      - stop: {node: "{{victim}}"}
      - run_until: {check: c5}
    moment: {highlight: [not-sender]}
    checks:
      - id: c1
        title: The other Prometheus notices
        points: 5
        prom.target: {at: survivor, instance: "{{stopped.web}}", health: down}
        eventually: {within: {workshop: 30s, classroom: 2s}}
        tolerance: 2s
        pass: "{{survivor}} could not scrape {{stopped}}, {{elapsed}} after the stop."
        fail:
          - say: No scrape of the stopped server has failed. {{do again}}.
      - id: c2
        title: The alert is pending
        points: 5
        prom.alert: {at: survivor, match: {alertname: InstanceDown, instance: "{{stopped.web}}"}, state: pending}
        eventually: {within: {workshop: 90s, classroom: 4s}}
        tolerance: 2s
        pass: The alert became pending {{elapsed}} after the stop.
        fail:
          - say: The alert did not become pending. Stop one Prometheus, and leave it stopped.
      - id: c3
        title: The alert is firing
        points: 15
        prom.alert: {at: survivor, match: {alertname: InstanceDown, instance: "{{stopped.web}}"}, state: firing}
        eventually: {within: {workshop: 150s, classroom: 8s}}
        tolerance: 3s
        pass: It fired {{elapsed}} after the stop.
        fail:
          - when: {node: {name: survivor, state: stopped}}
            say: Both Prometheus servers are stopped, so no rule is evaluated. {{do again}} and stop only one.
          - say: The alert did not fire in time. Stop one Prometheus, and leave it stopped.
      - id: c4
        title: Both Alertmanagers have the alert
        points: 15
        am.alert: {at: [alertmanager-1, alertmanager-2], match: {alertname: InstanceDown, instance: "{{stopped.web}}"}, equal_on: [alertmanager-1, alertmanager-2]}
        eventually: {within: {workshop: 150s, classroom: 8s}}
        tolerance: 4s
        pass: Both received it {{elapsed}} after the stop.
        fail:
          - when: {node: {name: survivor, state: stopped}}
            say: Both Prometheus servers are stopped, so nobody sends alerts.
          - say: An Alertmanager has not received the alert. {{do again}}.
      - id: c5
        title: What the webhook receives
        points: 20
        notification: {receiver: webhook, status: firing, match: {alertname: InstanceDown, instance: "{{stopped.web}}"}}
        count: {min: 1, max: 1, window: {workshop: [70s, 160s], classroom: [6s, 10s]}}
        tolerance: 3s
        pass: One notification arrived, {{elapsed}} after the stop. {{from}} sent it, and no duplicate followed.
        fail:
          - when: {node: {name: survivor, state: stopped}}
            say: Both Prometheus servers are stopped, so nobody reports the failure. {{do again}} and stop only one.
          - when: {notification: {receiver: webhook, status: firing, reason: repeat_interval_elapsed}}
            say: The second notification is a reminder, because repeat_interval has passed. {{do again}}.
          - say: "The webhook received {{count}} notifications about {{stopped}}. There should be exactly one."
    pauses:
      - on: {kind: notification.send, status: firing}
        when: {node: {name: [alertmanager-1, alertmanager-2], state: running}}
        say: "{{from}} is notifying the webhook. Will the other Alertmanager send a notification, too?"
    hints:
      - {after: 60s, say: "Either Prometheus will do. {{do stop $victim}}."}
      - {after: 90s, say: "Add up the times: up to {{scrape}} until a scrape fails, up to {{evaluation}} until the rules are evaluated, {{hold}} pending, and {{group_wait}} in Alertmanager."}
    demo:
      scenes:
        - id: plan
          before: stop
          point: ["{{victim}}"]
          say: We will stop {{victim}}.
          notes: Let the room guess how long the notification will take. Most count only `for`, and forget the scrape, the evaluation and `group_wait`.
        - id: scrape-failed
          on: {kind: target.down}
          say: A scrape has failed. There is no alert yet.
          notes: Point at the server that is still running. People expect a failover signal, but nobody told it. It scraped, got no answer, and set `up` to 0.
        - id: pending
          on: {kind: alert.pending}
          say: The alert is pending. No Alertmanager has it yet.
          notes: It fires if the target stays down for {{hold}}. People look for pending alerts in Alertmanager, but Prometheus does not send them.
        - id: firing
          on: {kind: alert.post, match: {resolved: 0}}
          say: The alert is firing. Prometheus sends it to both Alertmanagers.
          notes: Ask whether one or both will notify. Somebody will suggest a load balancer. But Alertmanagers do not pass alerts on, so each needs its own copy to take over.
        - id: notified
          on: {kind: notification.received, match: {status: firing}}
          after: 500ms
          say: "{{sender}} has notified the webhook. Will its peer notify, too?"
          notes: The peer waits {{position_wait}} for its turn. Count the seconds aloud. Many take the sender for a leader, but it only has the shorter wait.
        - id: only-one
          at: end
          point: [not-sender]
          say: Both Alertmanagers had the alert. Only one sent it.
          notes: Compare the result with the votes. People credit the webhook with dropping a duplicate, but none was sent.

  - id: one
    evidence: story
    page: groups
    pane: tall
    picture: [log, phone]
    title: The other Alertmanager
    text: |-
      Both Alertmanagers had the alert, but one of them did not send a notification.

      The Alertmanager at position 0 acts first. The one at position 1 waits another {{position_wait}} and then decides. It looks into its *notification log*, a list of notifications that were sent. Here it found an entry, although it had sent nothing itself.

      Read the last decision of the Alertmanager that stayed quiet: {{do decisions $not-sender}}.
    takeaway: A gossiped log entry keeps the second Alertmanager quiet.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep 'notifications_total.*webhook'
      look: Each line counts the notifications of one Alertmanager. The sender has `"webhook"} 1`, and the quiet one has `"webhook"} 0`.
    kind: explain
    production: >-
      for a in alertmanager-1:9093 alertmanager-2:9093; do echo $a; curl -fsS http://$a/metrics | grep '^alertmanager_notifications_total{.*webhook'; done
    anchor: {kind: notification.received, at: webhook, match: {status: firing, instance: "{{stopped.web}}"}}
    solve:
      - run_until: {check: c7}
      - answer: {id: why, value: log}
    moment: {highlight: [not-sender]}
    checks:
      - id: c6a
        title: The other Alertmanager decides not to send
        points: 5
        decision: {at: not-sender, outcome: skipped, reason: deduplicated}
        eventually: {within: {workshop: 20s, classroom: 6s}}
        pass: "{{not-sender}} decided {{elapsed}} after the notification."
        fail:
          - say: "{{not-sender}} has not made this decision in time. {{do again}}."
      - id: c6b
        title: It has sent nothing
        points: 5
        notification: {receiver: webhook, status: firing, from: not-sender, match: {instance: "{{stopped.web}}"}}
        never: {until: {workshop: 20s, classroom: 5s}}
        guard: true
        pass: The webhook has received nothing from it about this alert.
        fail:
          - say: It has sent a notification about this alert, too.
      - id: c6c
        title: The entry in its log
        points: 5
        answer:
          id: why
          ask: How did the entry get into its notification log?
          choices: # the ids are those of saved runs
            log: The sender copied it there by gossip
            no-alert: Prometheus sent it along with the alert
            silence: Both Alertmanagers read the same file
            unreachable: The webhook reported it
          is: log
          wrong:
            no-alert: Prometheus sends only alerts. It never learns about notifications. {{do nflog $not-sender}} to see the entry.
            silence: Each Alertmanager has its own disk. {{do nflog $not-sender}} to see the entry.
            unreachable: The webhook answers only the Alertmanager that has called it. {{do nflog $not-sender}} to see the entry.
          was: {"its peer's log entry said it was done": log, it never got the alert: no-alert, the alert was silenced: silence, it could not reach the webhook: unreachable}
        pass: Yes. The sender writes each notification into its notification log, and gossip copies the entry to the other Alertmanager.
      - id: c7
        title: No second notification follows
        points: 10
        any:
          - notification: {receiver: webhook, status: firing, match: {instance: "{{stopped.web}}"}}
          - node: {name: not-sender, state: away}
        never: {until: {workshop: 20s, classroom: 5s}}
        guard: true
        pass: Both Alertmanagers have had their turn, and there is still only one notification.
        fail:
          - when: {node: {name: not-sender, state: away}}
            say: "{{not-sender}} is not running, so it cannot notify. {{do again}}."
          - say: The webhook received a second notification about the same alert.
    hints:
      - {after: 45s, say: "**{{not-sender}}** is the one that did not send. The reason is in its last decision."}
    demo:
      scenes:
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2]
          range: {workshop: 110s, classroom: 11s}
          say: A gossiped log entry keeps the second Alertmanager quiet.
          notes: The entry arrives while the second one waits. Many think that it asks its peer, but it only reads its own notification log.

  - id: back
    evidence: samples
    title: Start it again
    text: |-
      {{do start $stopped}}.

      The next scrape succeeds, and the alert is resolved. Alertmanager reports such changes every {{group_interval}}, so the webhook learns of it a little later.
    takeaway: The alert resolves by itself once a scrape succeeds again.
    browser:
      at: webhook
      text: "In a browser, the webhook lists what it has received."
    kind: do
    production: docker start {{stopped}}
    anchor: {kind: node.started, at: stopped, node_kind: prometheus}
    solve:
      - start: {node: stopped}
      - run_until: {check: c8}
    checks:
      - id: c8
        title: A “resolved” notification arrives
        points: 5
        notification: {receiver: webhook, status: resolved, match: {alertname: InstanceDown, instance: "{{stopped.web}}"}}
        eventually: {within: {workshop: 150s, classroom: 10s}}
        tolerance: 3s
        pass: The webhook received “resolved” {{elapsed}} after the start.
        fail:
          - say: The webhook received no “resolved” notification about {{stopped}}. {{do again}}, start {{stopped}}, and stop nothing else.
    demo:
      scenes:
        - id: plan
          before: start
          point: [stopped]
          say: We will start {{stopped}} again.
          notes: Ask who has to close the alert. Many expect a manual step, but a successful scrape and the next evaluation are enough.
        - id: resolved
          check: c8
          point: [webhook]
          say: The alert has resolved, and the webhook is notified of that.
          notes: This notification waits up to {{group_interval}} for the next flush. People expect the server to catch up from the other one, but the gap in its samples stays.

  - id: goal
    only: goal
    title: "Let a failure go unnoticed"
    text: "In the test, **prometheus-2** fails. Make sure that nobody is notified about that.\n\nYou may take away **one server**. {{do play goal}} to test your choice."
    kind: challenge
    moves: {fewest: 1, most: 1, only: [stop, kill, pause], spare: [prometheus-2, webhook]}
    anchor: {kind: node.stopped, at: prometheus-2}
    play:
      title: "Play the test"
      do: [{stop: prometheus-2}, {wait: {workshop: 190s, classroom: 16s}}, {start: prometheus-2}, {wait: {workshop: 190s, classroom: 18s}}]
    solve:
      - stop: {node: prometheus-1}
      - play: {}
      - run_until: {check: unnoticed}
    checks:
      - id: unnoticed
        title: "What the webhook receives"
        points: 100
        notification: {receiver: webhook, status: firing, match: {instance: "prometheus-2:9090"}}
        never: {until: {workshop: 190s, classroom: 16s}}
        pass: "Nobody reported the failure. The last Prometheus has no peer that watches it."
        fail:
          - say: "The webhook was notified. Which server noticed the failure?"
    hints:
      - {after: 60s, say: "Either Alertmanager can notify alone. But only one server can raise this alert."}

finish:
  card:
    say: "One Prometheus is enough to alert. One Alertmanager notifies."
    runs:
      - {step: stop, title: "You stopped one Prometheus"}
      - {step: back, title: "You started it again"}
  text: |-
    Prometheus and Alertmanager stay available in two different ways.

    - The **Prometheus servers** share nothing. Each watches everything on its own, so one is enough to raise the alert.
    - The **Alertmanagers** share a log of sent notifications. Each could have notified the webhook, and the log kept the second one from doing it again.
  forks:
    - title: The link between the Alertmanagers is cut
      from: stop
      do:
        - partition: {a: alertmanager-1, b: alertmanager-2}
        - stop: {node: "{{victim}}"}
      say: How many notifications does the webhook receive this time?
    - title: The first Alertmanager crashes before it sends
      from: stop
      do:
        - stop: {node: "{{victim}}"}
        - run_until: {check: c4}
        - kill: {node: first}
      say: The second Alertmanager waits {{position_wait}} for the first. Is the webhook still notified, and when?
grading: {pass: 70}
