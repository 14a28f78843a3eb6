halab: 2
id: quiet-upgrade
title: "Challenge: a quiet upgrade"
locale: en
level: advanced
minutes: 10
objectives:
  - Plan the upgrade of three Alertmanagers from their files, while alerts are firing
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone, releases]

timings:
  workshop:
    values: {delay: 135s, slow: 2 minutes}
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    values: {delay: 16s, slow: 14 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.interval": 14s, "groups.1.rules.0.for": 16s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 2s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

like: {alertmanager: "0.28", prometheus: "3.5"}

# NoOrders waits longer than AppDown needs to arrive, so only a restart lets the symptom arrive before its cause.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
  nodes:
    alertmanager-1:
      kind: alertmanager
      volume: false
      args: {cluster.peer: ["alertmanager-2:9094", "alertmanager-3:9094"]}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      volume: false
      args: {cluster.peer: ["alertmanager-1:9094", "alertmanager-3:9094"]}
      publish: {9093: 9094}
    alertmanager-3:
      kind: alertmanager
      volume: false
      args: {cluster.peer: ["alertmanager-1:9094", "alertmanager-2:9094"]}
      publish: {9093: 9095}
    prometheus:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
    app: {kind: receiver, start: false}
    canary: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: all three Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: the webhook has the notification about the app
    notification: {receiver: webhook, status: firing, match: {alertname: AppDown}}
    eventually: {within: 3m}
  - id: r3
    title: all alerts about the app are firing
    am.alert: {at: [alertmanager-1, alertmanager-2, alertmanager-3], match: {alertname: NoOrders}, state: suppressed}
    eventually: {within: 4m}

# Alertmanager's changelog, 0.30.0: --dispatch.start-delay. docs/high_availability.md: members gossip silences and the
# notification log, but no alerts. A member that joins gets both from a peer (cluster/delegate.go, MergeRemoteState).
steps:
  - id: goal
    title: Upgrade all three, and wake nobody
    text: |-
      **app** is down, and the on-call engineer knows. Upgrade the three Alertmanagers without any further notification about it. One must always be able to notify. To upgrade one:

      1. Set its version flag `--like` to `0.33`: {{do flag NODE like=0.33}}.
      2. Restart it.

      You may also set other flags, and use silences. Files and all other nodes stay as they are.

      At the end, {{do play goal}}. It stops **canary**, and that notification must arrive. No silence may be left then.
    kind: challenge
    moves:
      fewest: 3
      only: [args.set, restart, stop, start, kill, reload, restart.slow, silence]
      spare: [prometheus, app, canary, webhook]
    lost:
      - when: {notification: {receiver: webhook, match: {alertname: NoOrders}}}
        say: "{{from}} sent NoOrders, which was held back until now. What did it not know at that moment?"
      - when: {notification: {receiver: webhook, status: firing, match: {alertname: AppDown}}}
        say: "{{from}} sent AppDown a second time. Where does a restarted Alertmanager get its notification log from?"
      - when: {notification: {receiver: webhook, match: {instance: "app:8080"}}}
        say: "{{from}} sent “resolved”, but the app is still down."
      - when: # 0.33 has no series alertmanager_alerts until its start delay is over
          all:
            - config: {at: &all [alertmanager-1, alertmanager-2, alertmanager-3], flag: dispatch.start-delay, in_use: true}
            - metric: {at: *all, name: alertmanager_alerts, absent: true}
        say: All three were in their start delay at once, so nobody could notify. Wait until a delay is over before you restart the next one.
      - when: {am.silence: {at: any, covers: {alertname: CanaryDown, job: canary, instance: "canary:8080", severity: critical}, state: active}}
        say: Your silence also covers CanaryDown, so nobody could report a new outage. Silence only what is about the app.
    anchor: {kind: node.stopped, at: canary}
    play:
      title: Test the cluster
      do:
        - stop: canary
        - wait: {workshop: 150s, classroom: 18s}
        - start: canary
        - wait: {workshop: 120s, classroom: 12s}
    solve:
      - args.set: {node: alertmanager-1, args: {like: "0.33", dispatch.start-delay: "{{delay}}"}}
      - restart: alertmanager-1
      - wait: {workshop: 140s, classroom: 17s}
      - args.set: {node: alertmanager-2, args: {like: "0.33", dispatch.start-delay: "{{delay}}"}}
      - restart: alertmanager-2
      - wait: {workshop: 140s, classroom: 17s}
      - args.set: {node: alertmanager-3, args: {like: "0.33", dispatch.start-delay: "{{delay}}"}}
      - restart: alertmanager-3
      - wait: {workshop: 140s, classroom: 17s}
      - play: {}
      - run_until: {check: alive}
      - run_until: {check: upgraded}
    ways:
      - when: {event: {kind: silence.created}}
        say: "**Your silence covered the gap.** It held NoOrders back until the Alertmanagers had AppDown again."
      - when: {config: {at: any, flag: dispatch.start-delay}}
        say: "**Your start delay held NoOrders back.** In production, make it longer than the resend delay plus the interval of the slowest rule. With the defaults, use `135s`. Restart the next one only after that delay, or nobody can notify."
    checks:
      - id: upgraded
        title: Nobody is woken, and all three run 0.33 without a silence
        points: 60
        all:
          - config: {at: [alertmanager-1, alertmanager-2, alertmanager-3], flag: like, equals: "0.33", in_use: true}
          - node: {name: [alertmanager-1, alertmanager-2, alertmanager-3], state: running}
          - am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3}
          - not: {am.silence: {at: any, state: active}}
        always: {for: {workshop: 150s, classroom: 18s}}
        pass: The cluster is upgraded, and no further notification about the app arrived.
        fail:
          - when: {not: {config: {at: [alertmanager-1, alertmanager-2, alertmanager-3], flag: like, equals: "0.33", in_use: true}}}
            say: Not all three ran release 0.33 during the test.
          - when: {am.silence: {at: any, state: active}}
            say: "A silence was still active. Expire it before you test the cluster: {{do expire alertmanager-1}}."
          - say: Not all three were running and saw each other during the test.
      - id: alive
        title: The cluster still notifies
        points: 40
        notification: {receiver: webhook, status: firing, match: {alertname: CanaryDown}}
        eventually: {within: {workshop: 150s, classroom: 18s}}
        pass: "{{from}} reported the canary."
        fail:
          - say: Nobody reported the canary. An Alertmanager that is silenced, or still waits after its start, sends nothing. Test again when that is over.
      - id: survives
        title: Each Alertmanager can notify alone
        points: 0
        drill: {trials: [{kill: [alertmanager-2, alertmanager-3]}, {kill: [alertmanager-1, alertmanager-3]}, {kill: [alertmanager-1, alertmanager-2]}], promises: [notified, in-time]}
        pass: In a copy of your cluster, each one notified while the other two were down.
    hints:
      - {after: 2m, say: "Two alerts are firing, but the webhook got only one. Why? And what does a restarted Alertmanager still have, if it has no volume?"}
      - {after: 4m, cost: 5, say: "NoOrders is held back only while an Alertmanager has AppDown. Read in `rules.yml` how often Prometheus evaluates each of them: {{do show prometheus rules.yml}}."}
      - {after: 6m, cost: 15, say: "AppDown comes only every {{slow}}. Add `--dispatch.start-delay={{delay}}`. Restart one Alertmanager at a time, and wait until its delay is over."}

finish:
  text: |-
    A restarted Alertmanager has no alerts, so NoOrders can arrive before AppDown inhibits it. Without a volume, it also needs a running peer for its notification log.

    This lab shortens `--rules.alert.resend-delay`. Its default is 1 minute, so real alerts take longer to come back.

grading: {pass: 70}
