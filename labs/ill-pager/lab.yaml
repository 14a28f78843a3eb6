halab: 2
id: ill-pager
title: A receiver that is down or slow
locale: en
level: intermediate
minutes: 9
objectives:
  - Explain what a receiver gets when it fails or answers late
  - Choose a peer timeout, and know what it costs
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone]

# group_interval is long, so that the Alertmanagers keep trying while a person reads.
timings:
  workshop:
    values: {turn: 10s, slow: 20s, enough: 30s, turn_time: 10 s, slow_time: 20 s}
    args: {alertmanager: {cluster.peer-timeout: 10s}}
  classroom:
    values: {turn: 1s, slow: 2s, enough: 5s, turn_time: 1 s, slow_time: 2 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 45s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 1s}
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

demo:
  intro: Two healthy Alertmanagers notify one webhook. What if the webhook is down, or slow?
  summary: A receiver that is down, or slower than the peer timeout, can get each notification twice.

narration:
  - on: {kind: notification.failed, at: alertmanager-1}
    when: {node: {name: webhook, state: away}}
    say: webhook does not answer. alertmanager-1 will try again.
  - on: {kind: notification.failed, at: alertmanager-2}
    when:
      all:
        - event: {kind: notification.failed, at: alertmanager-1}
        - not: {event: {kind: notification.sent}}
    say: alertmanager-2 has found no entry in the notification log, so it tries, too.
    demo: false
  - on: {kind: flags.changed}
    say: The flag is saved. A program reads its flags only when it starts.
    demo: false

steps:
  - id: predict
    title: Predict
    text: |-
      **webhook** receives all notifications. Soon it will be down when an alert is due, and start again a few seconds later. Both Alertmanagers are running and connected.

      How many notifications about this alert will it receive?
    kind: predict
    solve:
      - answer: {id: messages, value: "2"}
    checks:
      - {id: q1, title: Number of notifications, points: 5, answer: {id: messages, ask: Notifications about the alert, range: [0, 5], truth: {count: [c2, c2b]}}, pass: Noted.}
    demo:
      scenes:
        - id: count
          ask: messages
          point: [webhook]
          lead: The webhook will be down when an alert is due, and start again soon after.
          say: How many notifications about this alert will it receive?
          notes: Take a show of hands for 0, 1 and 2. Many say 0, because they do not expect Alertmanager to retry.

  - id: down
    title: A receiver that is down
    text: |-
      Let the webhook miss a notification.

      1. {{do stop webhook}}.
      2. {{do stop app-1}}.

      Wait until both Alertmanagers have tried to send a notification.
    takeaway: If the first Alertmanager cannot deliver a notification, its peer tries, too.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - stop: {node: webhook}
      - stop: {node: app-1}
      - run_until: {check: c1}
    moment: {highlight: [webhook]}
    checks:
      - id: c1
        title: Both Alertmanagers have tried
        points: 5
        all:
          - event: {kind: notification.failed, at: alertmanager-1, match: {instance: "app-1:8080"}}
          - event: {kind: notification.failed, at: alertmanager-2, match: {instance: "app-1:8080"}}
        eventually: {within: {workshop: 80s, classroom: 7s}}
        tolerance: 3s
        pass: Neither Alertmanager could deliver, and both will try again.
        fail:
          - when: {notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}}}
            say: webhook was running and received the notification. {{do again}} and stop webhook first.
          - when: {all: [{node: {name: webhook, state: running}}, {node: {name: app-1, state: stopped}}]}
            say: webhook is running, so the notification can arrive. Stop webhook now.
          - when: {any: [{node: {name: app-2, state: stopped}}, {node: {name: app-3, state: stopped}}]}
            say: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
          - say: An Alertmanager has not tried to send a notification. {{do again}}.
    pauses:
      - on: {kind: node.stopped, at: app-1}
        when: {node: {name: webhook, state: running}}
        say: The notification must not arrive. Stop webhook, then {{do continue}}.
        demo: false

  - id: back
    title: Start the receiver again
    text: |-
      1. {{do start webhook}}.
      2. If time is paused, {{do continue}}.
      3. Count the notifications that arrive.
    takeaway: A receiver that was down can get the same notification from both Alertmanagers.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep 'requests_failed_total.*webhook.* [1-9]'
      look: An Alertmanager gets a line with `requests_failed_total` if it could not deliver. Two lines mean that both have tried.
    kind: do
    anchor: {kind: node.started, at: webhook}
    solve:
      - start: {node: webhook}
      - run_until: {check: c2}
      - run_until: {check: c2b}
    checks:
      - id: c2
        title: What alertmanager-1 does
        points: 25
        notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-1}
        eventually: {within: {workshop: 60s, classroom: 20s}}
        tolerance: 3s
        pass: alertmanager-1 notified the webhook {{elapsed}} after the start.
        fail:
          - say: alertmanager-1 has sent no notification. {{do again}} and start webhook at once.
      - id: c2b
        title: What alertmanager-2 does
        points: 0
        notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-2}
        eventually: {within: {workshop: 60s, classroom: 20s}}
        tolerance: 3s
        pass: alertmanager-2 notified the webhook {{elapsed}} after the start. An Alertmanager reads the notification log only before its first attempt, so both kept trying.
        fail:
          - say: alertmanager-2 has sent no notification. That can happen when webhook is down for long. {{do again}} and start it at once.
    pauses:
      - on: {kind: gossip.send} # comes at once, and once more when the step is tried again
        when: {node: {name: webhook, state: stopped}}
        say: Both Alertmanagers have tried, and both will try again. Start webhook now, then {{do continue}}.
        demo: false

  - id: why
    title: The notification log
    text: |-
      Before an Alertmanager sends a notification, it looks into the notification log. This time both found nothing there, because an entry is written only when the receiver has accepted the notification.

      A colleague suggests writing the entry before sending. That would have prevented the duplicate.
    takeaway: Alertmanager logs a notification only after delivery, so its peer can take over.
    kind: explain
    solve:
      - answer: {id: why, value: unconfirmed}
    checks:
      - id: e1
        title: An earlier entry
        points: 15
        answer:
          id: why
          ask: What could go wrong then?
          choices:
            unconfirmed: A failed notification could be lost
            gossip: The peer could miss the early entry
            request: Each notification could arrive later
          is: unconfirmed
          wrong:
            gossip: Gossip copies an entry whenever it is written. What does the peer do when it finds one?
            request: Writing an entry takes almost no time. What does the peer do when it finds one?
          was: {nobody had said yes to a message yet: unconfirmed, gossip did not bring it over: gossip, alertmanager-1 tells only when it is asked: request}
        pass: Yes. The peer would find the entry and stay quiet. Alertmanager prefers a duplicate to a lost notification.
    hints:
      - {after: 30s, say: "Imagine that alertmanager-1 writes the entry, and crashes before it has sent anything."}
    demo:
      scenes:
        - id: question
          ask: why
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          range: {workshop: 30s, classroom: 5s}
          lead: Suppose that an Alertmanager wrote its log entry before the delivery.
          notes: Point at the failed attempts. An early entry looks like a free cure for the duplicate, so ask what the peer would have done.
        - id: takeover
          answer: why
          show: story
          rows: [alertmanager-1, alertmanager-2]
          range: {workshop: 30s, classroom: 5s}
          say: The failed attempt left no log entry, so the peer tried, too.
          notes: The entry is a receipt, and not the lock that many take it for. After an early entry and a crash, the peer would stay quiet.

  - id: slow
    title: A receiver that is slow
    text: |-
      Now make webhook slow: it will work, but take {{slow_time}} to answer. An Alertmanager at position 1 waits only {{turn_time}} for position 0.

      1. Set `--answer.delay` to `{{slow}}`: {{do flag webhook answer.delay=$slow}}.
      2. {{do restart webhook}}.
      3. {{do stop app-2}}.
    takeaway: A receiver that takes longer than the peer timeout gets a duplicate.
    kind: do
    evidence: {alert: app-2}
    anchor: {kind: node.stopped, at: app-2}
    solve:
      - args.set: {node: webhook, args: {answer.delay: "{{slow}}"}}
      - restart: {node: webhook}
      - wait: 3s
      - stop: {node: app-2}
      - run_until: {check: c3}
    moment: {highlight: [webhook]}
    checks:
      - id: c3
        title: What the webhook receives
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}}
        count: {min: 2, max: 2, window: {workshop: [40s, 80s], classroom: [4s, 7s]}, apart: {min: {workshop: 9500ms, classroom: 500ms}, max: {workshop: 10500ms, classroom: 1500ms}}}
        tolerance: 2s
        pass: Two notifications arrived, {{apart}} apart. webhook had not answered the first one when alertmanager-2 sent the second.
        fail:
          - when: {all: [{node: {name: app-2, state: stopped}}, {not: {config: {at: webhook, flag: answer.delay, at_least: {workshop: 20s, classroom: 2s}, in_use: true}}}]}
            say: webhook does not take {{slow_time}} to answer yet. {{do again}}, set answer.delay to {{slow}}, and restart webhook before you stop app-2.
          - say: "The webhook should receive two notifications about app-2, not {{count}}. {{do again}}."
    pauses:
      - on: {kind: notification.send, at: alertmanager-2, match: {status: firing}}
        when: {notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, from: alertmanager-1}}
        say: webhook has the first notification, but has not answered yet. The log has no entry about app-2 yet, so alertmanager-2 sends a second one.
        demo: The webhook has not answered the first notification yet, so alertmanager-2 sends a second one.
    hints:
      - {after: 45s, say: "A receiver has no files, only flags. It reads them when it starts."}
    demo:
      lead: We made the webhook take {{slow_time}} to answer, and stopped app-2. The peer timeout is {{turn_time}}.
      show: story

  - id: repair
    title: Let the Alertmanagers wait longer
    text: |-
      You cannot make the receiver faster. But the Alertmanager at position 1 can wait longer. In production, a restart can swap the positions, so both need the new value. To test values first, {{do slider VALUE}}.

      1. Set `--cluster.peer-timeout` to clearly more than {{slow}}, so that gossip has time, too: {{do flag alertmanager-1 cluster.peer-timeout=VALUE}}.
      2. {{do restart alertmanager-1}}.
      3. When it is ready again, do the same on **alertmanager-2**.
    takeaway: The peer timeout must be longer than the receiver takes to answer.
    kind: repair
    production: editor /etc/default/prometheus-alertmanager && systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, node_kind: alertmanager}
    solve:
      - args.set: {node: alertmanager-1, args: {cluster.peer-timeout: "{{enough}}"}}
      - restart: {node: alertmanager-1}
      - wait: {workshop: 15s, classroom: 5s}
      - args.set: {node: alertmanager-2, args: {cluster.peer-timeout: "{{enough}}"}}
      - restart: {node: alertmanager-2}
      - run_until: {check: c4}
    checks:
      - id: c4
        title: Both Alertmanagers wait long enough
        points: 10
        all:
          - config: {at: [alertmanager-1, alertmanager-2], flag: cluster.peer-timeout, at_least: {workshop: 20500ms, classroom: 2100ms}, in_use: true}
          - not: &tooLong
              any:
                - config: {at: alertmanager-1, flag: cluster.peer-timeout, at_least: {workshop: 2m, classroom: 1m}}
                - config: {at: alertmanager-2, flag: cluster.peer-timeout, at_least: {workshop: 2m, classroom: 1m}}
          - config: {at: webhook, flag: answer.delay, at_least: {workshop: 20s, classroom: 2s}}
          - am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
        eventually: {within: 30m}
        pass: Position 1 now waits longer than the webhook takes to answer.
        fail:
          - when: {not: {config: {at: webhook, flag: answer.delay, at_least: {workshop: 20s, classroom: 2s}}}}
            say: In production you often cannot make a receiver faster. Set answer.delay of webhook to {{slow}}, and change the Alertmanagers instead.
          - when:
              any:
                - all: [{event: {kind: config.reloaded, at: alertmanager-1}}, {not: {event: {kind: node.started, at: alertmanager-1}}}]
                - all: [{event: {kind: config.reloaded, at: alertmanager-2}}, {not: {event: {kind: node.started, at: alertmanager-2}}}]
            say: A reload reads files, but no flags. A changed flag needs a restart.
          - when: *tooLong
            say: If position 0 crashes, a peer timeout this long can delay a notification by a minute or more. Try {{enough}} on both, and restart them.
          - when: {all: [{event: {kind: flags.changed, at: alertmanager-1}}, {config: {at: alertmanager-2, flag: cluster.peer-timeout, has: "={{turn}}"}}]}
            say: alertmanager-2 still waits only {{turn_time}}. It is the one that sent the duplicate, so change it, too.
            progress: true
          - when: {all: [{event: {kind: flags.changed, at: alertmanager-2}}, {config: {at: alertmanager-1, flag: cluster.peer-timeout, has: "={{turn}}"}}]}
            say: alertmanager-1 still has {{turn_time}}. Positions can change, so give both the same value.
            progress: true
          - when: {not: {config: {at: alertmanager-1, flag: cluster.peer-timeout, at_least: {workshop: 20500ms, classroom: 2100ms}}}}
            say: alertmanager-1 needs a peer timeout of more than {{slow_time}}. Leave time for gossip, too. Try {{enough}}, and {{do restart alertmanager-1}}.
          - when: {not: {config: {at: alertmanager-2, flag: cluster.peer-timeout, at_least: {workshop: 20500ms, classroom: 2100ms}}}}
            say: alertmanager-2 needs a peer timeout of more than {{slow_time}}. Leave time for gossip, too. Try {{enough}}, and {{do restart alertmanager-2}}.
          - when: {not: {config: {at: [alertmanager-1, alertmanager-2], flag: cluster.peer-timeout, in_use: true}}}
            say: You changed the flag, but the program still runs with the old value. {{do restart NODE}}.
          - say: The Alertmanagers are not connected yet.
            progress: true
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    hints:
      - {after: 60s, say: "Restart the Alertmanagers instead of reloading them. A reload reads files, but no flags."}
    slider:
      title: Which peer timeout is long enough for the slow webhook?
      at: [alertmanager-1, alertmanager-2]
      flag: cluster.peer-timeout
      values: {workshop: [5s, 10s, 15s, 25s, 30s, 45s], classroom: [500ms, 1s, 1500ms, 2500ms, 3s, 5s]}
      do: [{args.set: {node: webhook, args: {answer.delay: "{{slow}}"}}}, {restart: webhook}, {stop: app-1}]
      for: {workshop: 2m, classroom: 12s}
    demo:
      scenes:
        - id: plan
          before: args.set
          point: [alertmanager-1, alertmanager-2]
          say: We will restart both Alertmanagers with a longer peer timeout.
          notes: Many would change only the one that waits. But a restart can swap the positions.
        - id: flags
          at: end
          file: {name: flags, lines: [peer-timeout, answer.delay]}
          lead: We restarted both Alertmanagers with --cluster.peer-timeout={{enough}}.
          say: The peer timeout must be longer than the receiver takes to answer.
          notes: Equal values are not enough. After the answer, the log entry still has to reach the peer.

  - id: third
    title: Try it
    text: |-
      {{do stop app-3}}. Count the notifications.
    takeaway: If the log entry arrives within the peer timeout, the peer stays quiet.
    kind: do
    evidence: {alert: app-3}
    anchor: {kind: node.stopped, at: app-3}
    solve:
      - stop: {node: app-3}
      - run_until: {check: c5}
      - run_until: {check: c6}
    moment: {highlight: [alertmanager-2]}
    checks:
      - id: c5
        title: What the webhook receives
        points: 20
        notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}}
        count: {min: 1, max: 1, window: {workshop: [40s, 90s], classroom: [4s, 10s]}}
        tolerance: 2s
        pass: Exactly one notification arrived, {{elapsed}} after the stop.
        fail:
          - when: {node: {name: webhook, state: stopped}}
            say: webhook is stopped. {{do again}} and leave it running.
          - when:
              all:
                - notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}
                - notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-2}
            say: The webhook received {{count}} notifications, {{apart}} apart. The peer timeout has to be longer than webhook needs to answer. Compare the two, then {{do again}}.
          - say: "Notifications about app-3: {{count}}, instead of 1. {{do again}}, and stop only app-3."
      - id: c6
        title: Both Alertmanagers are running
        points: 0
        node: {name: [alertmanager-1, alertmanager-2], state: running}
        always: {for: {workshop: 90s, classroom: 10s}}
        guard: true
        pass: Both were running, so either of them could have notified.
        fail:
          - say: A single Alertmanager never sends duplicates, so this proves nothing. {{do again}} and leave both running.

  - id: cost
    title: What it costs
    text: |-
      A colleague suggests a peer timeout of a whole minute, to be safe.
    takeaway: A longer peer timeout means fewer duplicates, but more delay after a crash.
    kind: explain
    solve:
      - answer: {id: cost, value: crash}
    checks:
      - id: e2
        title: The disadvantage
        points: 5
        answer:
          id: cost
          ask: What is the disadvantage?
          choices:
            crash: A notification is late if position 0 crashes
            always: A notification is late if position 1 crashes
            silence: A silence is late if it is created on position 1
          is: crash
          wrong:
            always: Position 0 does not wait at all. Which position does, and when do you notice it?
            silence: Gossip does not depend on the peer timeout. Which position waits for it, and when do you notice it?
          was: {a crash of the first in line delays a message by a minute: crash, every message comes a minute later: always, a silence takes a minute to reach the other one: silence}
        pass: Yes. So choose no more than your receiver needs. The default is 15 seconds.
    hints:
      - {after: 30s, say: "The peer timeout is how long position 1 waits for position 0. When does that wait matter?"}
    demo:
      scenes:
        - id: question
          ask: cost
          file: {name: flags, lines: [peer-timeout]}
          lead: A colleague suggests a peer timeout of a whole minute.
          notes: Many fear that every notification gets slower. But position 0 never waits for a peer.
        - id: wait
          answer: cost
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          alerts: [app-3]
          say: alertmanager-2 waits the whole peer timeout before it decides.
          notes: Had alertmanager-1 crashed, the notification would have left at the end of this wait. People expect a crash to shorten a running wait, but it does not.

finish:
  text: |-
    Alertmanager promises at least one notification, not exactly one.

    A longer peer timeout avoids duplicates when a receiver is slow, or down for much less than that time. But it delays the notification after a crash, and a receiver can always be down for longer. So a receiver should expect duplicates: they have the same `groupKey`.
grading: {pass: 70}
