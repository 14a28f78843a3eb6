halab: 5
id: page-twice
title: "Challenge: page twice"
locale: en
level: beginner
minutes: 5
objectives:
  - Find the one thing that keeps two Alertmanagers from both notifying
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone]

# With this resend-delay, Prometheus does not repeat the "resolved" of one outage during the next one.
timings:
  workshop:
    args: {prometheus: {rules.alert.resend-delay: 15m}}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 15m}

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
    title: both Prometheus servers scrape the app
    prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
    eventually: {within: 40s}

# Alertmanager 0.33, notify/: a member waits position × peer-timeout (wait stage), then looks into the notification log
# (deduplication stage). It writes its entry only after the receiver has answered (set-notifies stage, after retry).
steps:
  - id: goal
    title: Cause a duplicate with one action
    text: |-
      This pair is healthy: one outage gives one “firing” notification. Make **both** Alertmanagers send “firing” for the same outage.

      You have **one action**, on any node or link except **app** and its links. {{do faults}} to see what you can do.

      {{do play goal}} to test your idea. Testing and looking around cost no action.
    kind: challenge
    moves: {fewest: 1, most: 1, spare: app}
    anchor: {kind: node.stopped, at: app}
    play:
      title: Play an outage
      do:
        - stop: app
        - wait: {workshop: 110s, classroom: 12s}
        - start: app
        - wait: {workshop: 100s, classroom: 10s}
    solve:
      - partition: {a: alertmanager-1, b: alertmanager-2}
      - play: {}
      - run_until: {check: twice}
    ways:
      - when: {any: [{event: {kind: move, match: {target: alertmanager-1, other: alertmanager-2}}}, {event: {kind: move, match: {target: alertmanager-2, other: alertmanager-1}}}]}
        say: "**You disturbed the gossip.** The entry of the notification log did not reach the second Alertmanager in time."
      - when: {any: [{event: {kind: move, match: {target: webhook}}}, {event: {kind: move, match: {other: webhook}}}]}
        say: "**You held back the answer of the webhook.** The first Alertmanager writes its log entry only after that answer. By then, the second one had stopped waiting."
    checks:
      - id: twice
        title: Both Alertmanagers send “firing”
        points: 100
        all:
          - notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}, from: alertmanager-1}
          - notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}, from: alertmanager-2}
        eventually: {within: {workshop: 130s, classroom: 15s}}
        pass: Each Alertmanager sent its own notification about the same outage.
        fail:
          - when: {any: [{node: {name: alertmanager-1, state: away}}, {node: {name: alertmanager-2, state: away}}]}
            say: One Alertmanager is not running, so at most one can notify. You need both.
          - when: {any: [{node: {name: prometheus-1, state: away}}, {node: {name: prometheus-2, state: away}}]}
            say: One Prometheus is not running. That changes nothing, because the other one sends the same alert to both Alertmanagers.
          - when: {node: {name: webhook, state: away}}
            say: The webhook is not running, so it receives nothing.
          - when: {event: {kind: move}}
            say: You acted during the outage, and only “firing” notifications count. {{do play goal}} once more when the outage is over.
          - say: "The webhook did not receive a notification from each Alertmanager. Look for the reason of the one that sent none: {{do decisions NODE}}."
    hints:
      - {after: 60s, say: "{{do play goal}}, and watch the Alertmanager that sends nothing. It has the alert. What does it look at before it decides? {{do decisions NODE}}."}
      - {after: 2m, cost: 5, say: "It finds the other one's entry in its notification log. How did that entry get there?"}
      - {after: 3m, cost: 15, say: "The entry travels by gossip. {{do partition alertmanager-1 alertmanager-2}}."}

finish:
  card:
    say: "An Alertmanager stays quiet only if it learns in time that its peer has notified."
    runs:
      - {step: goal, title: "After your action"}
  text: An Alertmanager stays quiet only if it learns in time that its peer has notified. Otherwise it notifies, too, because a duplicate does less harm than a lost notification.

grading: {pass: 70}
