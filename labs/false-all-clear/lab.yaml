halab: 5
id: false-all-clear
title: Restart Prometheus during an outage
locale: en
level: advanced
minutes: 6
objectives:
  - Explain what a restart of Prometheus does to a firing alert
  - See what a second Prometheus changes
runtimes: [loopback, simulated]
seed: 42
picture: [samples, phone]

# halab: allow lone-restart (it is the lesson)
timings:
  workshop:
    values: {hold: 90 s, resend: 15 s, life: a minute}
    files:
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 90s}
      /etc/alertmanager/config.yml: {route.group_interval: 20s}
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    values: {hold: 10 s, resend: 2 s, life: 8 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 10s}
      /etc/alertmanager/config.yml: {route.group_wait: 1s, route.group_interval: 4s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      files: {/etc/prometheus/prometheus.yml: ../../conf/course/prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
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
      start: false
      publish: {9090: 9091}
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

invariants:
  - id: i1
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
    say: This exercise is about Prometheus. Keep both Alertmanagers running and connected.

demo:
  scenes:
    - id: motive
      headline: "Your phone says “resolved”.\nThe shop is still down."
      say: What ended the alert?
      notes: Ask who would go back to sleep. Most people take “resolved” as proof of a recovery.
    - id: rule
      file: {name: rules.yml, lines: ["alert:", "expr:", "for:"]}
      say: This rule fires after the app has been down for {{hold}}.
      notes: Until then, the alert is pending. Many think that `for` looks at stored samples, but it is a timer in memory.
  summary: A restart of the only Prometheus can end an alert falsely. A second server prevents that.
  remember:
    - An alert that Prometheus stops sending counts as resolved.
    - With two servers, one keeps the alert firing while the other restarts.
    - Between their restarts, wait for the longest “for” below 10 minutes.
  notes: This is not caused by the lab's short times. With the defaults, it affects a `for` of about 3 to 9 minutes.

narration:
  - on: {kind: node.started, at: prometheus-1}
    when: {node: {name: app, state: stopped}}
    say: prometheus-1 has started again. Watch its alert and the webhook.
  - on: {kind: notification.received, match: {status: resolved}}
    when: {node: {name: app, state: stopped}}
    say: The webhook receives “resolved”, but the app is still down.

steps:
  - id: break
    only: long
    title: Stop the app
    text: >-
      **prometheus-2** is switched off for now. {{do stop app}}, and wait for the notification. The alert fires after the app has been down for {{hold}}.
    takeaway: An alert fires only after the “for” of its rule has passed.
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c1}
    checks:
      - id: c1
        title: The webhook receives “firing”
        points: 5
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        eventually: {within: {workshop: 130s, classroom: 13s}}
        tolerance: 3s
        pass: The notification came {{elapsed}} after the app stopped.
        fail:
          - when: {all: [{event: {kind: node.started, at: app}}, {node: {name: app, state: running}}]}
            say: The app is running again. Stop it, and leave it stopped.
          - say: No notification came in time. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app]
          say: Only one Prometheus is running. We will stop the app.
          notes: The app stays down until the end. Two Alertmanagers look safe, but both depend on this one Prometheus.
        - id: firing
          at: end
          point: [webhook]
          say: The alert fires, and the webhook is notified.
          notes: Many think that Prometheus sends an alert once. It keeps resending it, and each copy is valid for {{life}}.

  - id: predict
    prepare: [{stop: app}, {run_until: {check: c1}}]
    title: Predict
    text: |-
      The app is still down. Next, you restart **prometheus-1**, for example to update it.

      - The alert fires after the app has been down for {{hold}}.
      - Alertmanager treats an alert as resolved {{life}} after it last received it.
    kind: predict
    solve:
      - answer: {id: guess, value: both}
    checks:
      - id: q1
        title: What the webhook receives
        points: 5
        answer:
          id: guess
          ask: What will the webhook receive after the restart?
          choices:
            none: Nothing
            again: “Firing” once more
            both: “Resolved”, and later “firing” again
          one_of: [none, again, both]
          truth: {choice: both, check: c3}
          was: {nothing: none, the alarm once more: again, an all-clear and then the alarm again: both}
        pass: Saved. Now try it.
    demo:
      scenes:
        - id: guess
          ask: guess
          headline: What if Prometheus restarts now?
          lead: prometheus-1 will restart. Its rule waits {{hold}}, and Alertmanager keeps an alert for {{life}}.
          notes: Let the room vote. Most people expect nothing, because the restart is so short.

  - id: restart
    title: Restart prometheus-1
    text: "{{do restart prometheus-1}}. Leave the app stopped, and watch the webhook."
    takeaway: Restarting your only Prometheus can cause a false “resolved”.
    kind: do
    production: systemctl restart prometheus
    anchor: {kind: node.started, at: prometheus-1}
    solve:
      - stop: {node: prometheus-1}
      - wait: 500ms
      - start: {node: prometheus-1}
      - run_until: {check: c3}
    checks:
      - id: c2
        title: The webhook, soon after the restart
        points: 25
        all:
          - notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}}
          - node: {name: [app, prometheus-2], state: stopped} # a later step starts prometheus-2
        eventually: {within: {workshop: 85s, classroom: 12s}}
        tolerance: 2s
        pass: “Resolved” came {{elapsed}} after the start, although the app is down.
        fail:
          - when: {node: {name: app, state: running}}
            say: The app is running again, so “resolved” would be true. {{do again}}, and leave the app stopped.
          - when: {node: {name: prometheus-2, state: running}}
            say: prometheus-2 is running and keeps sending the alert. {{do again}}, stop prometheus-2, and then restart prometheus-1.
          - say: No “resolved” came in time after the start. {{do again}}, then {{do restart prometheus-1}}.
      - id: c3
        title: The webhook, a while later
        points: 15
        all: # without “resolved” it is only the first notification
          - event: {kind: notification.received, at: webhook, match: {status: resolved}}
          - notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        eventually: {within: {workshop: 130s, classroom: 18s}}
        tolerance: 3s
        pass: “Firing” came again {{elapsed}} after the start. For a while the restarted Prometheus had not sent the alert, so it had counted as resolved.
        fail:
          - say: After the start, the webhook did not receive “resolved” and then “firing”.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [prometheus-1]
          cards: alerts
          say: We will restart prometheus-1. The app stays down.
          notes: An update or a moved pod does this. A reload is different, because it keeps the state of alerts.
        - id: pending
          on: {kind: alert.pending, at: prometheus-1}
          after: 300ms
          point: [prometheus-1]
          cards: alerts
          say: prometheus-1 is back, but its alert is only pending.
          notes: Prometheus does not send pending alerts. Many expect it to restore the state, but by default that needs a `for` of at least 10 minutes.
        - id: resolved
          on: {kind: notification.received, status: resolved}
          after: 300ms
          point: [app, webhook]
          say: The webhook receives “resolved”, but the app is still down.
          notes: The alert has expired in Alertmanager. People suspect that Prometheus sent “resolved”, but it sent nothing.
        - id: firing
          at: end
          point: [webhook]
          say: The alert fires again, and “firing” follows “resolved”.
          notes: Return to the vote. On call, this looks like a flapping app, although the app never came back.
        - id: timeline
          show: story
          rows: [prometheus-1, alertmanager-1, webhook]
          say: The restart made the alert pending again. The false “resolved” came during that wait.
          notes: The rule waits {{hold}}, but the last copy was valid for only {{life}}. A longer `resolve_timeout` does not help, because Prometheus sets the end time.

  - id: race
    only: long
    title: Find the cause
    text: The app was down all the time, and the restart took only a moment. Still, the webhook received “resolved”.
    takeaway: The restart made the alert pending again, so it expired in Alertmanager.
    kind: explain
    solve:
      - answer: {id: race, value: hold}
    checks:
      - id: e1
        title: The cause
        points: 20
        answer:
          id: race
          ask: Why did Alertmanager treat the alert as resolved?
          choices:
            hold: The alert was pending for longer than Alertmanager waits
            scrape: The first scrape after the restart came too late
            gossip: The Alertmanagers did not tell each other about the alert
          is: hold
          wrong:
            scrape: The first scrape came within seconds. What was the state of the alert after it?
            gossip: Alertmanagers do not exchange alerts. Each gets them from Prometheus.
          was:
            the rule's for was longer than four resend delays: hold
            the scrape interval was longer than the group's wait: scrape
            the restart took longer than the gossip: gossip
        pass: Right. Prometheus does not send pending alerts. If a firing alert is not sent again in time (4 minutes by default), Alertmanager treats it as resolved.
    hints:
      - {after: 60s, say: "Prometheus resends a firing alert every {{resend}}. Alertmanager waits four times as long, which is {{life}}. Compare this with the `for` of the rule: {{hold}}."}
    demo:
      scenes: []

  - id: second
    only: long
    title: Start the second server
    text: "{{do start prometheus-2}}, and wait until its alert is firing, too."
    takeaway: Two servers can send the same alert. Alertmanager counts it once.
    try:
      run: curl -sS -d 'query=changes(ALERTS_FOR_STATE[1h])' http://127.0.0.1:9090/api/v1/query | grep -o '"value[^}]*'
      look: This counts how often prometheus-1 began the alert's waiting time again. It is `"1"` after one restart, although the app was down all the time.
    kind: do
    production: systemctl start prometheus
    anchor: {kind: node.started, at: prometheus-2}
    solve:
      - start: {node: prometheus-2}
      - run_until: {check: c4}
      - wait: {workshop: 20s, classroom: 4s}
    checks:
      - id: c4
        title: Its alert is firing
        points: 5
        prom.alert: {at: prometheus-2, match: {alertname: AppDown}, state: firing}
        eventually: {within: {workshop: 140s, classroom: 20s}}
        tolerance: 2s
        pass: The alert of prometheus-2 fired after {{elapsed}}. It has the same labels, so it is the same alert for the Alertmanagers.
        fail:
          - when: {node: {name: app, state: running}}
            say: The app is running again. Stop it, wait for the notification, and restart prometheus-2.
          - say: The alert of prometheus-2 is not firing yet.
    demo:
      scenes:
        - id: plan
          before: start
          point: [prometheus-2]
          cards: alerts
          say: As the repair, we will start prometheus-2.
          notes: It has the same files. It does not protect us at once, because its own alert is pending first.

  - id: again
    only: long
    title: Restart prometheus-1 again
    text: "{{do restart prometheus-1}} once more. **prometheus-2** keeps running this time. Watch the webhook."
    takeaway: With two servers, one keeps the alert firing while the other restarts.
    kind: do
    anchor: {kind: node.started, at: prometheus-1}
    solve:
      - stop: {node: prometheus-1}
      - wait: 500ms
      - start: {node: prometheus-1}
      - run_until: {check: c5}
    moment: {highlight: [prometheus-2]}
    checks:
      - id: c5
        title: What the webhook receives
        points: 25
        any:
          - notification: {receiver: webhook, match: {instance: "app:8080"}}
          - not: {prom.alert: {at: prometheus-2, match: {alertname: AppDown}, state: firing}} # then it would prove nothing
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
          - node: {name: prometheus-1, state: away} # a stop is no restart
        never: {until: {workshop: 130s, classroom: 18s}}
        pass: Nothing came, because prometheus-2 kept sending the alert.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: {node: {name: prometheus-2, state: stopped}}
            say: prometheus-2 is stopped. Start it, wait until its alert is firing, and restart prometheus-1 again.
          - when: {node: {name: app, state: running}}
            say: The app is running, so there is no alert. Stop it, wait until both servers have noticed, and restart prometheus-1 again.
          - when: {node: {name: prometheus-1, state: away}}
            say: prometheus-1 is not running. Start it, and leave it running.
          - when: {notification: {receiver: webhook, match: {instance: "app:8080"}}}
            say: A notification arrived. Restart prometheus-1 again while the alert of prometheus-2 is firing.
          - say: The alert of prometheus-2 was not firing all the time. Restart prometheus-1 again while it is firing.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [prometheus-1]
          cards: alerts
          say: Now the alert fires on both servers. We will restart prometheus-1 again.
          notes: People fear a duplicate from the second server. The labels are equal, so Alertmanager sees one alert.
        - id: covered
          on: {kind: alert.pending, at: prometheus-1}
          after: 300ms
          point: [prometheus-2]
          cards: alerts
          say: The alert is pending on prometheus-1, but still firing on prometheus-2.
          notes: Each copy from prometheus-2 extends the alert. This is no failover, because prometheus-2 knows nothing of the restart.
        - id: timeline
          at: end
          show: story
          rows: [prometheus-1, prometheus-2, webhook]
          say: This time, the webhook receives no “resolved”.
          notes: Only now may prometheus-2 restart. Many rollouts wait just for readiness, which comes while the alert is still pending.

  - id: goal
    title: "Restart without a false “resolved”"
    text: "The app is still down, and **prometheus-1** will be restarted again. This time, the Alertmanagers must keep the alert firing, so that the webhook receives nothing.\n\nYou may start servers, and change their files and flags. {{do play goal}} to wait a little and then restart prometheus-1."
    takeaway: "An alert survives a restart if it arrives again before it expires."
    kind: challenge
    prepare: [{stop: app}, {wait: {workshop: 130s, classroom: 14s}}]
    moves: {fewest: 1, only: [start, config.set, args.set, reload, restart], spare: [app, webhook]}
    anchor: {kind: node.started, at: prometheus-1}
    play:
      title: "Play the test"
      do: [{wait: {workshop: 150s, classroom: 22s}}, {restart: prometheus-1}]
    solve:
      - start: {node: prometheus-2}
      - play: {}
      - run_until: {check: steady}
    ways:
      - when: {node: {name: prometheus-2, state: running}}
        say: "**You started the second server.** It kept sending the same alert while prometheus-1 began again."
      - when: {any: [{event: {kind: flags.changed}}, {event: {kind: config.changed}}]}
        say: "**You changed the times.** The alert fired again before the Alertmanagers let it expire."
    checks:
      - id: steady
        title: What the webhook receives
        points: 55
        any:
          - notification: {receiver: webhook, match: {instance: "app:8080"}}
          - not: {am.alert: {at: [alertmanager-1, alertmanager-2], match: {alertname: AppDown}}}
        never: {until: {workshop: 130s, classroom: 18s}}
        pass: "Nothing came. The alert kept firing in both Alertmanagers."
        fail:
          - say: "The alert expired in the Alertmanagers, because no server sent it again in time."
    hints:
      - {after: 60s, say: "After a restart, prometheus-1 needs {{hold}} until the alert fires again. Who could send it meanwhile?"}

finish:
  card:
    say: Restarting your only Prometheus can cause a false “resolved”.
    about: "In both runs, the app is down, and prometheus-1 restarts."
    runs:
      - {step: restart, title: "Before"}
      - {step: goal, title: "After your repair"}
  text: |-
    Restarting a single Prometheus can cause a false “resolved”. A second Prometheus prevents it. Restart one server after the other. In between, wait until the alerts of the first one fire again.

    With the default settings, this affects alerts with a `for` from about 3 to 9 minutes. From 10 minutes on, Prometheus restores the state of the alert. Before Prometheus 3.11, that fails for a rule with a template in its labels.
grading: {pass: 70}
