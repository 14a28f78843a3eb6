halab: 5
id: lose-an-alert
title: "Challenge: lose an alert"
locale: en
level: intermediate
minutes: 7
objectives:
  - Follow an alert through the files, and find the way that has no spare
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

timings:
  workshop: {}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}

like: {alertmanager: "0.33", prometheus: "3.5"}

# The alerts of prometheus-1 go to a receiver without integrations, and alertmanager-2 has a wrong port for the webhook.
# So only the way prometheus-2, alertmanager-1, webhook works.
expect: [replica-label-in-alerts]

topology:
  defaults:
    alertmanager:
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    alertmanager-1:
      kind: alertmanager
      files: {/etc/alertmanager/config.yml: alertmanager-1.yml}
      args: {cluster.peer-name: alertmanager-1, cluster.peer: "alertmanager-2:9094"}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      files: {/etc/alertmanager/config.yml: alertmanager-2.yml}
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus-a.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus-b.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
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

# Prometheus 3.5, rules/alerting.go: a firing alert is sent with an end 4 × max(interval, resend-delay) ahead.
# Alertmanager 0.33, types/alert: an alert whose end has passed on its own clock is resolved.
steps:
  - id: goal
    title: Make this pair lose an alert
    text: |-
      An outage of the app gives exactly one “firing” notification here. But somebody has edited the servers' files. Make an outage pass without any notification.

      You have **one action**: set the clock of one server, or block one port between two servers (Prometheus or Alertmanager). {{do faults}} to find these faults. Programs and files stay as they are.

      To read a server's files, {{do show NODE}}. {{do play goal}} to test your idea. Neither costs an action.
    kind: challenge
    moves: {fewest: 1, most: 1, only: [skew, block.port], spare: [app, webhook]}
    anchor: {kind: node.stopped, at: app}
    play:
      title: Play an outage
      do:
        - stop: app
        - wait: {workshop: 130s, classroom: 15s}
        - start: app
        - wait: {workshop: 100s, classroom: 10s}
    solve:
      - block.port: {a: prometheus-2, b: alertmanager-1, port: 9093}
      - play: {}
      - run_until: {check: lost}
    ways:
      - when: {event: {kind: move, match: {fault: block.port}}}
        say: "**Your firewall closed the only path.** prometheus-2 could still reach alertmanager-2, but that one cannot notify."
      - when: {event: {kind: move, match: {target: alertmanager-1}}}
        say: "**The clock of alertmanager-1 is ahead.** Each alert carries an end time, so it seemed to be over when it arrived."
      - when: {event: {kind: move, match: {target: prometheus-2}}}
        say: "**The clock of prometheus-2 is behind.** A Prometheus with such a clock cannot deliver an alert that is still valid."
    checks:
      - id: lost
        title: The webhook is not notified about the outage
        points: 100
        notification: {receiver: webhook, match: {instance: "app:8080"}}
        never: {until: {workshop: 220s, classroom: 24s}}
        pass: The app was down and came back, and no notification arrived.
        fail:
          - when: {newest: {kind: move, is: {fault: block.port}}}
            say: The webhook was notified. Which link does the only working path use, and which port do alerts go to?
          - when: {any: [{newest: {kind: move, is: {target: alertmanager-1}}}, {newest: {kind: move, is: {target: prometheus-2}}}]}
            say: The webhook was notified. An alert carries an end time, a few minutes ahead. Which clock writes that time, and which one reads it?
          - when: {newest: {kind: move, is: {target: prometheus-1}}}
            say: The webhook was notified, so the alert took a way that still works. What happens to the alerts of prometheus-1?
          - when: {not: {newest: {kind: move}}}
            say: "{{from}} notified the webhook. Which ways could this alert have taken, and which of them work?"
          - say: "{{from}} notified the webhook all the same. The alert took a way that still works."
    hints:
      - {after: 90s, say: "There are four ways from a Prometheus through an Alertmanager to the webhook. Check every way in the files of each server: {{do show NODE FILE}}."}
      - {after: 3m, cost: 5, say: "Look at the label `replica` and at the routes. Then compare the receivers of the two Alertmanagers, digit by digit."}
      - {after: 5m, cost: 15, say: "The alerts of prometheus-1 go to nobody, and alertmanager-2 cannot reach the webhook. On the last path, block port 9093."}

finish:
  card:
    say: "Two of everything is no protection if each alert has only one way to the phone."
    runs:
      - {step: goal, title: "After your action"}
  text: |-
    A pair can look healthy and have no redundancy. Here only one of the four paths worked. A route discards the alerts of prometheus-1, and alertmanager-2 has a wrong port for the webhook.

    Never hide duplicates with a route. Drop the label `replica` with `alert_relabel_configs`, and test each Alertmanager alone.

grading: {pass: 70}
