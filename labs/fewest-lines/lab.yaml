halab: 2
id: fewest-lines
title: "Challenge: the smallest repair"
locale: en
level: advanced
minutes: 10
objectives:
  - Find the causes behind the findings of a drill, and repair them with few lines
runtimes: [loopback, simulated]
seed: 42

# Nobody waits for this cluster: the drill plays it in a simulation of its own.
timings:
  workshop: {}
  classroom: {}

like: {alertmanager: "0.33", prometheus: "3.5"}

# Each Prometheus sends only to the other machine, its alerts keep the label replica, and the peers are at the web port.
expect: [alertmanager-not-told, replica-label-in-alerts, cluster-not-connected]

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    alertmanager-1:
      kind: alertmanager
      machine: a
      args: {cluster.peer-name: alertmanager-1, cluster.peer: "alertmanager-2:9093"}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      machine: b
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9093"}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      machine: a
      files: {/etc/prometheus/prometheus.yml: prometheus-a.yml, /etc/prometheus/rules.yml: rules.yml}
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      machine: b
      files: {/etc/prometheus/prometheus.yml: prometheus-b.yml, /etc/prometheus/rules.yml: rules.yml}
      publish: {9090: 9091}
    app: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: all four servers are running
    node: {name: [alertmanager-1, alertmanager-2, prometheus-1, prometheus-2], state: running}
    eventually: {within: 20s}

# Prometheus 3.5, notifier/manager.go: an external label is added to an alert only if the alert lacks that label.
steps:
  - id: goal
    title: Repair the pair with the fewest lines
    text: |-
      Repair this pair, and change as few lines of its files and flags as you can. **AppDown** must reach the webhook exactly once, with no false “resolved”:

      - without any failure
      - when any one of the four servers is killed
      - when one of the two machines is switched off

      The two Prometheus servers must keep different values of the external label `replica`.

      {{do play goal}} to try these seven cases on a copy of the cluster, while alerts are firing. Reload or restart what you change.
    kind: challenge
    moves: {count: lines, fewest: 4, spare: [app, webhook]}
    anchor: {kind: drill.started}
    play:
      title: Run the drill
      do:
        - drill: {failures: [kill, machine-off], promises: [notified, once, truthful]}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-both.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-both.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.labels.replica, value: a}
      - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
      - reload: prometheus-1
      - reload: prometheus-2
      - restart: alertmanager-1
      - play: {}
      - run_until: {check: drill}
    ways:
      - when: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs}}
        say: "**You relabelled the alerts.** Both servers now send equal labels, for new rules too. This is the repair for production."
      - when: {config: {at: any, file: /etc/prometheus/rules.yml, path: groups, has: replica}}
        say: "**You gave the rule a label `replica`.** It wins over the external label, so both alerts are equal. That is short, but each new rule would need it, too."
    checks:
      - id: kept
        title: Rule, label and receiver are still there
        points: 10
        all:
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, differs: true}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, path: groups, equals: AppDown}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, path: groups, equals: 'up{job="app"} == 0'}
          # The drill judges whether notifications arrive, but it would accept app as their receiver.
          - not: &notifiesApp {config: {at: any, file: /etc/alertmanager/config.yml, path: receivers, reaches: "app:8080"}}
        always: {for: 100ms}
        pass: Both servers have the rule, and each has its own replica label.
        fail:
          - when: {not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, differs: true}}}
            say: Each Prometheus needs its own value of the external label replica. A store would mix up their samples otherwise.
          - when: {not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, path: groups, equals: AppDown}}}
            say: Both Prometheus servers need the rule AppDown.
          - when: {not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, path: groups, equals: 'up{job="app"} == 0'}}}
            say: Leave the expression of AppDown as it was.
          - when: *notifiesApp
            say: Both Alertmanagers need the address of the webhook.
      - id: loaded
        title: The servers have loaded their files
        points: 0
        all:
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, in_use: true}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, in_use: true}
          - config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, in_use: true}
          - config: {at: [prometheus-1, prometheus-2, alertmanager-1, alertmanager-2], flag: config.file, in_use: true}
        eventually: {within: 1s}
        guard: true
        pass: The drill uses what the servers have loaded. A change that they have not loaded does not count.
        fail:
          - say: After you change a file, {{do reload NODE}}. After you change a flag, {{do restart NODE}}. Then run the drill again.
      - id: drill
        title: The drill finds nothing
        points: 90
        drill: passed
        pass: In all seven cases, it found no lost alert, no false “resolved” and no avoidable duplicate.
    hints:
      - {after: 2m, say: "Run the drill first. A duplicate without any failure has two causes here, and a lost alert has one. To change a server's file, {{do edit NODE FILE}}. For a flag, {{do flag NODE NAME=VALUE}}."}
      - {after: 4m, cost: 5, say: "Do the Alertmanagers see each other? Are the two alerts the same for them? Can each machine notify without the other one?"}
      - {after: 6m, cost: 15, say: "Gossip uses port 9094. Each Prometheus needs both Alertmanagers. And both alerts need the same labels."}

finish:
  text: |-
    A few wrong lines can break a pair, and two faults can have the same symptom.

    The pair had three faults: gossip went to the web port, each Prometheus knew one Alertmanager, and their alerts had different labels.

    **For production**, give both Alertmanagers the right peer, so that each finds the other after a restart.

    This drill did not try cut links, restarts or two failures at once. `halab drill` can.

grading: {pass: 70}
