halab: 2
id: two-opinions
title: Two servers, two opinions
locale: en
level: advanced
minutes: 9
objectives:
  - Recognise the notifications of two servers that disagree
  - Find out which server sees what
runtimes: [loopback, simulated]
seed: 42
picture: [samples, phone]

# Both servers evaluate at the same moments, and resend at the first evaluation after their delay: every 2 and 3
# evaluations in the workshop, every 3 and 5 in the classroom. These numbers must have no common factor. Otherwise each
# “firing” of prometheus-2 can coincide with a “resolved” of prometheus-1, and the alert may never flap.
timings:
  workshop:
    files:
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 0s}
      /etc/alertmanager/config.yml: {route.group_interval: 25s}
    args:
      prometheus-1: {rules.alert.resend-delay: 15s}
      prometheus-2: {rules.alert.resend-delay: 40s}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 0s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 3s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 1s}
      prometheus-1: {rules.alert.resend-delay: 2s}
      prometheus-2: {rules.alert.resend-delay: 4s}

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
    title: both Prometheus servers can scrape the app
    prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
    eventually: {within: 40s}

demo:
  intro: Two Prometheus servers watch one app. Each reaches it over a link of its own.
  summary: Alertmanager believes the latest report, so two servers that disagree make an alert flap.

narration:
  - on: {kind: alert.resolved, at: prometheus-1}
    when:
      all:
        - prom.alert: {at: prometheus-2, match: {alertname: AppDown}, state: firing}
        - prom.target: {at: prometheus-2, instance: "app:8080", health: down} # its alert ends a moment later
    say: prometheus-1 reports that the app is up again. prometheus-2 still reports that it is down.
  - on: {kind: notification.received, match: {status: resolved}}
    say: An Alertmanager believes the latest report about an alert, no matter which server sent it.

steps:
  - id: first
    title: Cut the first link
    text: >-
      The app keeps running during the whole exercise. {{do partition prometheus-1 app}}.
    takeaway: A scrape can fail although the app is running.
    kind: do
    # Not the link: cut in one direction only, it has the same effect.
    anchor: {kind: target.down, at: prometheus-1}
    solve:
      - partition: {a: prometheus-1, b: app}
      - run_until: {check: c0}
    checks:
      - id: c0
        title: prometheus-1 sees the app down
        points: 2
        all:
          - prom.target: {at: prometheus-1, instance: "app:8080", health: down}
          - node: {name: app, state: running}
          - not: {event: {kind: node.started, at: app}} # until the next scrape it would still count as down
        eventually: {within: {workshop: 30s, classroom: 3s}}
        tolerance: 2s
        pass: The next scrape of prometheus-1 failed.
        fail:
          - when: {node: {name: app, state: away}}
            say: The app is not running. Start it, and cut its link to prometheus-1 instead.
          - when: {event: {kind: node.started, at: app}}
            say: You stopped the app and started it again. {{do again}}, and only cut the link.
          - when: {prom.target: {at: prometheus-2, instance: "app:8080", health: down}}
            say: You cut the link of prometheus-2. Now cut the link between prometheus-1 and app, too.
          - say: prometheus-1 can still reach the app. Cut the link in both directions.
    hints:
      - {after: 30s, say: "Cut only the link of **prometheus-1**. {{do faults}} to see what you can do."}

  - id: second
    title: Cut the second link
    text: "Now cut the other link, too: {{do partition prometheus-2 app}}. Both servers then agree that the app is down."
    takeaway: Two servers can agree on an alert and still both be wrong.
    kind: do
    # Not the second link: the webhook may have been notified before somebody cuts it.
    anchor: {kind: alert.firing, at: prometheus-1}
    solve:
      - partition: {a: prometheus-2, b: app}
      - run_until: {check: c2}
    checks:
      - id: c1
        title: The webhook receives “firing”
        points: 4
        all:
          - any: # who cuts the second link first has been notified before the anchor
              - notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
              - metric: {at: alertmanager-1, name: 'alertmanager_notifications_total{integration="webhook"}', op: ">=", value: 1}
              - metric: {at: alertmanager-2, name: 'alertmanager_notifications_total{integration="webhook"}', op: ">=", value: 1}
          - prom.alert: {at: [prometheus-1, prometheus-2], match: {alertname: AppDown}, state: firing}
          - node: {name: app, state: running}
          - not: {event: {kind: node.started, at: app}}
        eventually: {within: 15m}
        pass: The alert has been reported.
        fail:
          - say: The webhook received no notification. {{do again}}.
      - id: c2
        title: Both alerts are firing
        points: 4
        all:
          - prom.alert: {at: [prometheus-1, prometheus-2], match: {alertname: AppDown}, state: firing}
          - node: {name: app, state: running}
          - not: {event: {kind: node.started, at: app}}
        eventually: {within: 15m}
        pass: Both servers send the alert with the same labels, so it is one alert for Alertmanager.
        fail:
          - when: {any: [{node: {name: app, state: away}}, {event: {kind: node.started, at: app}}]}
            say: You stopped the app. {{do again}}, and cut its link to prometheus-2 instead.
          - when: {prom.target: {at: prometheus-1, instance: "app:8080", health: up}}
            say: prometheus-1 can reach the app again. Its link has to stay cut.
          - say: The alert is not firing on both servers yet. Both links to the app have to be cut.

  - id: predict
    title: Predict
    text: Next, you restore the link of **prometheus-1**. The link of **prometheus-2** stays cut.
    demo:
      lead: The link of prometheus-1 will be restored. That of prometheus-2 stays cut.
    kind: predict
    solve:
      - answer: {id: guess, value: resolved}
    checks:
      - id: q1
        title: What the webhook receives
        points: 5
        answer:
          id: guess
          ask: What will the webhook receive next?
          choices:
            none: Nothing
            resolved: “Resolved”
            again: Only another “firing”
          one_of: [none, resolved, again]
          truth: {choice: resolved, check: c3}
          was: {nothing: none, an all-clear: resolved, a second alarm: again}
        pass: Saved. Now try it.

  - id: heal
    evidence: resends
    title: Restore one link
    text: "{{do heal prometheus-1 app}}. Leave the other link cut, so that prometheus-2 still reports the app as down. Watch **webhook**."
    takeaway: When two servers disagree, their alert can flap between “firing” and “resolved”.
    try:
      run: curl -sS http://127.0.0.1:9090/api/v1/targets http://127.0.0.1:9091/api/v1/targets | grep -o '"health":"[a-z]*"'
      look: Each line is what one server sees of the app. With `"health":"up"` on one and `"health":"down"` on the other, they send opposite reports.
    kind: do
    # Not the link: with both restored at once the last repair would begin here, too.
    anchor: {kind: alert.resolved, at: prometheus-1}
    solve:
      - heal: {a: prometheus-1, b: app}
      - run_until: {check: c3}
      - run_until: {check: flaps}
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: c3
        title: What the webhook receives
        points: 20
        all:
          - notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}}
          - prom.alert: {at: prometheus-2, match: {alertname: AppDown}, state: firing}
        eventually: {within: {workshop: 80s, classroom: 10s}}
        tolerance: 3s
        pass: “Resolved” came {{elapsed}} after the alert ended on prometheus-1, although the alert of prometheus-2 is firing. Alertmanager believes the latest report, and that came from prometheus-1.
        fail:
          - when: {all: [{prom.target: {at: prometheus-2, instance: "app:8080", health: up}}, {prom.target: {at: prometheus-1, instance: "app:8080", health: down}}]}
            say: You restored the link of prometheus-2. {{do again}}, and restore only the link of prometheus-1.
          - when: {prom.target: {at: prometheus-2, instance: "app:8080", health: up}}
            say: prometheus-2 can reach the app too, so the servers agree. {{do again}}, and restore only the link of prometheus-1.
          - say: The webhook did not receive “resolved”.
      - id: c3b
        title: The alert of prometheus-2
        points: 10
        prom.alert: {at: prometheus-2, match: {alertname: AppDown}, state: firing}
        always: {for: {workshop: 20s, classroom: 3s}}
        pass: prometheus-2 reported all the time that the app is down.
        fail:
          - when: {prom.target: {at: prometheus-2, instance: "app:8080", health: up}}
            say: prometheus-2 can reach the app again. Its link has to stay cut.
          - say: The alert of prometheus-2 is not firing.
      - id: flaps
        title: The webhook, a while later
        points: 0
        all:
          - event: {kind: notification.received, at: webhook, match: {status: resolved}}
          - newest: {kind: notification.received, at: webhook, is: {status: firing}}
          - prom.target: {at: prometheus-1, instance: "app:8080", health: up}
        eventually: {within: {workshop: 4m, classroom: 30s}}
        tolerance: 3s
        pass: “Firing” came again, because prometheus-2 resent its alert. prometheus-1 resends “resolved” for 15 minutes, so the two can keep alternating.
        fail:
          - say: The webhook did not receive “resolved” and then “firing”.

  - id: ask
    page: expression
    title: Ask both servers
    text: |-
      1. {{do query prometheus-1 up}}.
      2. Do the same on **prometheus-2**.
    takeaway: The metric “up” shows only whether this server can scrape the app.
    demo:
      ask: false
      show: samples
    kind: observe
    production: >-
      for a in prometheus-1:9090 prometheus-2:9090; do curl -gfsS "http://$a/api/v1/query?query=up{job='app'}"; echo; done
    solve:
      - answer: {id: one, value: "1"}
      - answer: {id: two, value: "0"}
    checks:
      - id: c4
        title: Answer of prometheus-1
        points: 7
        answer:
          id: one
          ask: What does prometheus-1 answer?
          choices: ["0", "1"]
          is: "1"
          instead:
            "0": {prom.query: {at: prometheus-1, expr: 'up{job="app"}', op: "==", value: 0}}
          wrong:
            "0": prometheus-1 gives another answer. {{do query prometheus-1 up}}.
            "1": prometheus-1 gives another answer. {{do query prometheus-1 up}}.
        pass: Right. 1 means that its last scrape of the app worked, and 0 that it failed.
      - id: c5
        title: Answer of prometheus-2
        points: 8
        answer:
          id: two
          ask: What does prometheus-2 answer?
          choices: ["0", "1"]
          is: "0"
          instead:
            "1": {prom.query: {at: prometheus-2, expr: 'up{job="app"}', op: "==", value: 1}}
          wrong:
            "0": prometheus-2 gives another answer. {{do query prometheus-2 up}}.
            "1": prometheus-2 gives another answer. {{do query prometheus-2 up}}.
        pass: Right. Each server reports correctly what it sees over its own link.

  - id: agree
    title: Make them agree
    text: Now repair the cause, so that both servers see the app again. Do not stop a server, and do not silence the alert.
    takeaway: The flapping ends when both servers agree again.
    kind: do
    anchor: {kind: link.changed, match: {state: healthy, from: prometheus-2, to: app}}
    solve:
      - heal: {a: prometheus-2, b: app}
      - run_until: {check: c7}
    checks:
      - id: c6
        title: Both servers see the app
        points: 15
        prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
        eventually: {within: {workshop: 30s, classroom: 4s}}
        tolerance: 2s
        pass: Both servers agree again.
        fail:
          - when: {node: {name: prometheus-2, state: stopped}}
            say: prometheus-2 is stopped, so you have only one server left. Start it, and restore its link to the app.
          - say: The servers do not agree yet. Both links to the app have to work.
      - id: c7
        title: The alert is resolved
        points: 10
        # Not “no further firing”: prometheus-2 may resend its alert once more before its next scrape.
        all:
          - prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(ALERTS) or vector(0)', op: "==", value: 0}
          - newest: {kind: notification.received, at: webhook, is: {status: resolved}}
          - not: {am.silence: {at: any, covers: &appDown {alertname: AppDown, job: app, instance: "app:8080", severity: page}, state: active}}
          - not: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
        eventually: {within: {workshop: 90s, classroom: 10s}}
        tolerance: 3s
        pass: The false alert is gone.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: {am.silence: {at: any, covers: *appDown, state: active}}
            say: A silence hides the alert, also when the app really fails. Expire it, then cut and restore the link of prometheus-2 once more.
          - say: The alert was not resolved in time. Cut and restore the link of prometheus-2 once more.
    hints:
      - {after: 45s, say: "The link between **prometheus-2** and **app** is still cut. {{do heal prometheus-2 app}}."}

  - id: sign
    title: Next time
    text: Imagine that you are on call. You receive “firing”, “resolved”, and “firing” again, although nothing has changed.
    takeaway: A flapping alert can mean that your Prometheus servers disagree.
    kind: explain
    solve:
      - answer: {id: sign, value: alerts}
    checks:
      - id: e1
        title: The sign
        points: 15
        answer:
          id: sign
          ask: How do you recognise that two Prometheus servers disagree?
          choices:
            alerts: The alerts of the two servers differ
            members: Each Alertmanager sees only one member
            senders: The notifications come from two Alertmanagers
          is: alerts
          wrong:
            members: The Alertmanagers saw each other all the time. They received different reports from the Prometheus servers.
            senders: That also happens when the Alertmanagers cannot reach each other. So it does not point to the Prometheus servers.
          was:
            the pages of alerts of the two servers differ: alerts
            the Alertmanagers see one member only: members
            the messages come from two Alertmanagers: senders
        pass: Right. Compare the alerts of both servers before you look for a fault in the app.
    demo:
      lead: An alert keeps changing between “firing” and “resolved”, although nothing else changes.
      show: samples

finish:
  text: |-
    Both servers send the same alert with the same labels, and Alertmanager believes the latest report.

    It flaps only if both have fired. The server that recovers then resends “resolved” for 15 minutes. These are typical causes:

    - One server is in another network.
    - The certificate of one server has expired.
    - The servers have different rule files.
grading: {pass: 70}
