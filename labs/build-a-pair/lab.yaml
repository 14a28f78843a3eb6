halab: 5
id: build-a-pair
title: Build a highly available pair
locale: en
level: advanced
minutes: 15
objectives:
  - Turn two separate machines into a pair that survives the loss of any one program
  - Prove it with a drill, and say what is still a single point of failure
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

# For 15 minutes Prometheus repeats that an alert is resolved. Between two rounds it must not: an Alertmanager at position 1
# would send "resolved" for the last outage in the middle of the next one. So resend-delay is longer than the rest between them.
timings:
  workshop:
    values: {trial: 25 minutes}
    args: {prometheus: {rules.alert.resend-delay: 5m}}
  classroom:
    values: {trial: 3 minutes}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 1m}

like: {alertmanager: "0.33", prometheus: "3.5"}

# Two rules of the linter are left out: peer-timeout is short on purpose in the classroom timing, and the last question is
# about the heartbeat.

# These flaws are the exercise: the two machines do not know each other.
expect: [alertmanager-not-told, cluster-not-connected, replica-label-in-alerts]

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
      watched: true
      args: {cluster.peer-name: alertmanager-1}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      machine: b
      watched: true
      args: {cluster.peer-name: alertmanager-2}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      machine: a
      watched: true
      files: {/etc/prometheus/prometheus.yml: prometheus-a.yml, /etc/prometheus/rules.yml: rules.yml}
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      machine: b
      watched: true
      files: {/etc/prometheus/prometheus.yml: prometheus-b.yml, /etc/prometheus/rules.yml: rules.yml}
      publish: {9090: 9091}
    app: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], status: ready}
    eventually: {within: 20s}
  - id: r2
    title: both Prometheus servers scrape the app
    prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
    eventually: {within: 40s}

demo:
  scenes:
    - id: motive
      headline: "You copied your monitoring\nto a second machine."
      say: Is it highly available now?
      notes: Our goal is one notification, whichever program fails. Many believe that two of everything is enough.
    - id: setup
      point: [a, b]
      say: Two machines each run a Prometheus and an Alertmanager. The two copies know nothing of each other.
      notes: Follow each path from the app to the webhook. Alertmanagers do not find each other, even in the same network.
  summary: Two copies become a pair when they share alerts and gossip, and have been tested with each failure.
  remember:
    - A pair receives the same alerts, shares its notification log and monitors itself.
    - You know that a pair works only after you have tested each failure.
    - Even a perfect pair depends on its receiver and the network to it.
  notes: Ask everybody to repeat these five rounds on their own machines. Once is not enough, because configurations change.

narration:
  - on: {kind: member.joined}
    when: {any: [{event: {kind: member.joined, at: alertmanager-1, match: {member: alertmanager-2}}}, {event: {kind: member.joined, at: alertmanager-2, match: {member: alertmanager-1}}}]}
    say: The two Alertmanagers are one cluster now. They share silences and the notification log.
  - on: {kind: round.started, match: {round: network}}
    when: {node: {name: [alertmanager-1, alertmanager-2, prometheus-1, prometheus-2], state: running}}
    say: This is the last round. All four programs are running, but no packet gets from one machine to the other.

steps:
  - id: predict
    title: Two machines, not a pair yet
    text: |-
      - Machine **a** has prometheus-1 and alertmanager-1.
      - Machine **b** has prometheus-2 and alertmanager-2.

      Each Prometheus scrapes the app and sends alerts to the Alertmanager on its own machine. Both Alertmanagers notify the same webhook. In a moment the app fails.
    kind: predict
    solve:
      - answer: {id: messages, value: "2"}
    checks:
      - {id: q1, title: Firing notifications, points: 3, answer: {id: messages, ask: "How many “firing” notifications about the app will arrive?", range: [0, 5], truth: {count: c1}}, pass: Noted. Let's try it.}
    demo:
      scenes:
        - id: count
          ask: messages
          point: [app]
          lead: We will stop the app.
          notes: Take a show of hands. Some say 1, because they expect Alertmanager to remove every duplicate.

  - id: today
    title: See what happens today
    text: "{{do play today}}. It stops **app** and starts it again. Watch the webhook."
    takeaway: Two separate copies are not a pair. They notify you twice.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep '^alertmanager_cluster_members'
      look: Each line comes from one Alertmanager. `alertmanager_cluster_members 1` means that it does not know the other one.
    kind: do
    anchor: {kind: node.stopped, at: app}
    play:
      title: Play an outage
      do:
        - stop: {node: app}
        - wait: {workshop: 100s, classroom: 10s}
        - start: {node: app}
    solve:
      - stop: {node: app}
      - wait: {workshop: 100s, classroom: 10s}
      - start: {node: app}
      - run_until: {check: c1}
      - run_until: {check: c2}
    moment: {highlight: [alertmanager-1, alertmanager-2]}
    checks:
      - id: c1
        title: How often “firing” arrives
        points: 5
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 2, max: 2, window: {workshop: [0s, 190s], classroom: [0s, 18s]}}
        pass: Two notifications came, {{apart}} apart. The Alertmanagers do not know each other, so each sent its own.
        fail:
          - when: {any: [{event: {kind: config.changed}}, {event: {kind: flags.changed}}]}
            say: You have already changed the configuration. {{do again}}, and only watch this time.
          - say: "Notifications that arrived: {{count}}, instead of 2. Wait for “resolved”, and play the outage again."
      - id: c2
        title: The webhook receives “resolved”
        points: 2
        all:
          - event: {kind: node.started, at: app}
          - notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}}
        eventually: {within: 15m}
        pass: Each Alertmanager that notified also sends “resolved”.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: The app is still stopped.
          - say: No “resolved” has arrived yet.
    demo:
      scenes:
        - id: twice
          before: start
          point: [app]
          cards: alerts
          say: Each machine has sent its own notification. We will start the app again.
          notes: Neither knows what the other has sent. Duplicates are not the only cost, because you also need every silence twice.
        - id: resolved
          at: end
          show: story
          rows: [app, webhook]
          range: {workshop: 195s, classroom: 19s}
          say: "“Firing” came twice, and so did “resolved”."
          notes: Ask what has to change. Most people name gossip, which is only one of four changes.

  - id: build
    only: long
    title: Make it a pair
    text: |-
      Any one of the four programs may fail. Change the configuration so that two things are true even then:

      - The webhook receives exactly one notification about the app.
      - Another alert reports the program that is down.

      To change a node's file, {{do edit NODE FILE}}. Then {{do reload NODE}}. For a flag, {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.

      The linter shows what is still missing. There is more than one good solution.
    takeaway: A pair receives the same alerts, shares its notification log and monitors itself.
    kind: repair
    production: halab check /etc/prometheus
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: built-a.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: built-b.yml}
      - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: built-rules.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, source: built-rules.yml}
      - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
      - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
      - restart: {node: alertmanager-1}
      - restart: {node: alertmanager-2}
      - reload: {node: prometheus-1}
      - reload: {node: prometheus-2}
      - run_until: {check: c3}
      - run_until: {check: c4}
    checks:
      - id: c3
        title: The linter finds nothing
        points: 20
        lint: {except: [no-dead-mans-switch, peer-timeout-too-short], in_use: true}
        pass: The nodes use your files and flags, and the linter finds no mistake in them.
        fail: &linterAdvice
          - when: {lint: {except: [no-dead-mans-switch, peer-timeout-too-short]}}
            say: The linter finds nothing, but not all changes are in use. A changed file needs a reload. A changed flag needs a restart.
          - when: {not: {lint: {rules: gossip-port-as-target}}}
            say: Port 9094 is for gossip between Alertmanagers. Alerts that are sent there are lost.
          - when: {all: [{lint: {rules: [cluster-not-connected, nobody-watches]}}, {not: {lint: {rules: alertmanager-not-told}}}]}
            say: Each Prometheus needs the addresses of both Alertmanagers. Otherwise one failure on each machine can leave two programs that do not know each other.
      - id: c4
        title: The cluster has 2 members
        points: 10
        am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
        pass: The Alertmanagers see each other and are ready.
        fail:
          - when: {any: [{config: {at: alertmanager-1, flag: cluster.peer, has: ":9093"}}, {config: {at: alertmanager-2, flag: cluster.peer, has: ":9093"}}]}
            say: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
          - when: {all: [{any: [{config: {at: alertmanager-1, flag: cluster.peer}}, {config: {at: alertmanager-2, flag: cluster.peer}}]}, {not: {any: [{config: {at: alertmanager-1, flag: cluster.peer, in_use: true}}, {config: {at: alertmanager-2, flag: cluster.peer, in_use: true}}]}}]}
            say: You changed the flag, but the Alertmanager is still running with the old ones. Restart it.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {failures: [kill, machine-off], promises: [notified, once, truthful, noticed]}
        pass: Each alert arrived once, and another alert reported each failure.
    hints: &buildHints
      - {after: 3m, say: "Each finding of the linter names a node and a place. For the Alertmanagers, ask which address and port each one needs to reach the other."}
      - {after: 6m, say: "Which Alertmanagers do the Prometheus servers send alerts to? And which label makes two different alerts out of one?"}
      - {after: 9m, say: "Both Alertmanagers need `--cluster.peer`. Both Prometheus servers need both addresses under `alerting`, and `alert_relabel_configs` with `action: labeldrop`. They also need a job that scrapes all four programs, and an alert on its `up`."}
    demo:
      scenes:
        - id: peers
          before: restart
          file: {name: flags}
          lead: Change 1 of 4
          say: We will restart each Alertmanager with the address of its peer.
          notes: They will share silences and the notification log. People often open port 9094 only for TCP, but gossip needs UDP, too.
        - id: addresses
          file: {name: prometheus.yml, lines: ["      - alertmanager-"]}
          lead: Change 2 of 4
          say: Each Prometheus will send its alerts to both Alertmanagers.
          notes: Somebody will suggest a load balancer. But gossip carries no alerts, so each Alertmanager needs its own copy.
        - id: label
          file: {name: prometheus.yml, lines: [alert_relabel_configs, "regex:", labeldrop]}
          lead: Change 3 of 4
          say: Both will drop the label “machine” from their alerts.
          notes: This external label is a on one server, and b on the other. The same name is not enough, because all labels identify an alert.
        - id: rule
          file: {lines: ["job_name: ha", ProgramDown, "job=\"ha\"", "for: 5m"]}
          lead: Change 4 of 4
          say: A new job and a rule report a program that is down. We will reload both servers.
          notes: The job scrapes all four programs. It seems optional, but without it a pair hides its first failure.

  - id: trial
    only: long
    title: Test the pair
    text: |-
      The drill restarts both Prometheus servers, and has five rounds. In each one, **app** fails and comes back while something else is missing.

      - In four rounds one program is missing. Exactly one notification must arrive.
      - In the last round the network between the machines is cut. The Alertmanagers cannot share their logs then, so two notifications are fine.

      {{do play trial}}, and just watch. At normal speed, it takes {{trial}}.
    takeaway: You know that a pair works only after you have tested each failure.
    kind: do
    production: systemctl stop prometheus-alertmanager; sleep 600; systemctl start prometheus-alertmanager
    rounds:
      title: Start the drill
      anchor: {kind: node.stopped, at: app}
      each:
        - name: alertmanager-1
          title: alertmanager-1 stopped
          # Prometheus resends resolved alerts for 15 minutes, so those of an earlier trial would notify in this one.
          begin:
            - restart: prometheus-1
            - restart: prometheus-2
            - wait: {workshop: 90s, classroom: 12s}
            - stop: alertmanager-1
          end: [{start: alertmanager-1}]
        - prometheus-1
        - alertmanager-2
        - prometheus-2
        - name: network
          title: network between the machines cut
          begin:
            - partition: {a: alertmanager-1, b: alertmanager-2}
            - partition: {a: prometheus-1, b: alertmanager-2}
            - partition: {a: prometheus-2, b: alertmanager-1}
            - partition: {a: prometheus-1, b: prometheus-2}
          end:
            - heal: {a: alertmanager-1, b: alertmanager-2}
            - heal: {a: prometheus-1, b: alertmanager-2}
            - heal: {a: prometheus-2, b: alertmanager-1}
            - heal: {a: prometheus-1, b: prometheus-2}
      do:
        - stop: {node: app}
        - wait: {workshop: 110s, classroom: 12s}
        - start: {node: app}
        - wait: {workshop: 120s, classroom: 13s}
      rest: {workshop: 60s, classroom: 8s}
    checks:
      - id: once
        title: one notification
        in: [alertmanager-1, prometheus-1, alertmanager-2, prometheus-2]
        points: 9
        notification: {receiver: webhook, status: firing, of: "app:8080"}
        count: {min: 1, max: 1, window: {workshop: [0s, 230s], classroom: [0s, 25s]}}
        pass: "{{from}} sent it {{elapsed}} after the failure."
        fail:
          - when: {not: {lint: {except: [no-dead-mans-switch, peer-timeout-too-short], in_use: true}}}
            say: "You changed the configuration after the linter had found nothing. Repair what it finds now, and start the drill again."
          - when: {notification: {receiver: webhook, status: firing, of: "app:8080", alerts: 2}}
            say: "The webhook received {{count}} notifications about the app in this round. Another alert is in the same group, so each change of the group notifies again. Give the alert about the four programs a name of its own."
          - say: "The webhook received {{count}} notifications in this round instead of 1. Which Alertmanagers had the alert?"
      - id: clear
        title: “resolved” arrives
        points: 1
        notification: {receiver: webhook, status: resolved, of: "app:8080"}
        eventually: {within: {workshop: 230s, classroom: 25s}}
        pass: The webhook also received “resolved”.
        fail:
          - say: No “resolved” arrived in this round.
      - id: reached
        title: at least one notification
        in: network
        points: 9
        notification: {receiver: webhook, status: firing, of: "app:8080"}
        count: {min: 1, max: 9, window: {workshop: [0s, 230s], classroom: [0s, 25s]}}
        pass: Each machine sent its own notification. A duplicate is annoying, but a lost notification would be dangerous.
        fail:
          - say: While the machines could not reach each other, nobody was notified. Each machine must be able to notify alone.
    hints:
      - {after: 2 attempts, say: "{{do events}}, and go back to a failed round. Which Alertmanager had the alert, and why did it not notify?"}
    demo:
      scenes:
        - id: plan
          cards: members
          point: [alertmanager-1, app]
          lead: The pair is connected.
          say: We will stop each program in turn, and the app each time. alertmanager-1 is first.
          notes: Everything starts again between the rounds. People stop at a clean linter run, but only a failure tests the pair.
        - id: round-1
          on: {kind: notification.received, status: firing, match: {alertname: AppDown}}
          after: 4s
          alerts: [AppDown]
          point: [alertmanager-1]
          lead: Round 1 of 5
          say: Without alertmanager-1, its peer sends the notification.
          notes: Nothing was handed over. alertmanager-2 got the alert directly from Prometheus.
        - id: round-2
          on: {kind: notification.received, status: firing, match: {alertname: AppDown}}
          after: {workshop: 20s, classroom: 4s}
          alerts: [AppDown]
          point: [prometheus-1]
          lead: Round 2 of 5
          say: Without prometheus-1, both Alertmanagers still get the alert. Only one notifies.
          notes: The alert crosses from machine b to machine a. prometheus-2 is no standby, because it evaluates the rules all the time.
        - id: round-3
          on: {kind: notification.received, status: firing, match: {alertname: AppDown}}
          after: 4s
          alerts: [AppDown]
          point: [alertmanager-2]
          lead: Round 3 of 5
          say: Without alertmanager-2, there is one notification, too.
          notes: People skip this round, because it mirrors the first. But a wrong address often affects only one side.
        - id: round-4
          on: {kind: notification.received, status: firing, match: {alertname: AppDown}}
          after: {workshop: 20s, classroom: 4s}
          alerts: [AppDown]
          point: [prometheus-2]
          lead: Round 4 of 5
          say: Without prometheus-2, again one notification. Next, we will cut the network between the machines.
          notes: Ask how many notifications the cut will cause. After four rounds, many expect exactly one.
        - id: network
          on: {kind: notification.received, status: firing, match: {alertname: AppDown}}
          after: {workshop: 30s, classroom: 5s}
          alerts: [AppDown]
          point: [webhook]
          lead: Round 5 of 5
          say: With the network cut, each machine notifies on its own.
          notes: This is no failed test. Alertmanager prefers a duplicate to a lost notification.

  - id: single
    only: long
    title: What is left?
    text: Now any one of the four programs may fail. But some things still exist only once.
    takeaway: Even a perfect pair depends on its receiver and the network to it.
    kind: explain
    solve:
      - answer: {id: single, value: webhook}
    checks:
      - id: e1
        title: The single point of failure
        points: 10
        answer:
          id: single
          ask: Which failure still means that nobody is notified?
          choices:
            webhook: The network to the webhook
            alertmanager-1: The first of the Alertmanagers
            machine-a: The power of machine a
            link: The network between the machines
          is: webhook
          wrong:
            alertmanager-1: This was the first round. alertmanager-2 sent the notification.
            machine-a: Then prometheus-2 and alertmanager-2 are left, and they know each other. Stop both programs of machine a to try it.
            link: This was the last round. Each machine sent its own notification.
          was:
            the pager and the way to it: webhook
            alertmanager-1: alertmanager-1
            machine a: machine-a
            the line between the machines: link
        pass: Yes. Your pair cannot report this failure through the same webhook. A heartbeat reveals it only if the heartbeat takes that way, too. Otherwise you need a second receiver.
    demo:
      scenes:
        - id: left
          ask: single
          headline: What is left?
          lead: Any one of the four programs may fail now. But some things still exist only once.
          notes: Let the room vote. Many choose the power of machine a, but machine b has a complete path.
        - id: receiver
          answer: single
          point: [webhook]
          alerts: [AppDown]
          say: Both paths end at the same webhook.
          notes: A third Alertmanager would not help. You need a second receiver, or a heartbeat over the same path.

  - id: goal
    title: Make it a pair
    text: "Any one of the four programs may fail. Even then, the webhook must receive exactly one notification about the app, and another alert must report the failed program.\n\nTo change a file, {{do edit NODE FILE}}. Then {{do reload NODE}}. For a flag, {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.\n\nThe linter shows what is still missing. {{do play goal}} when it finds nothing."
    takeaway: A pair receives the same alerts, shares its notification log and monitors itself.
    kind: challenge
    moves: {fewest: 4, only: [config.set, args.set, reload, restart], spare: [app, webhook]}
    anchor: {kind: node.stopped, at: app}
    play:
      title: "Play the test"
      do:
        - start: app
        - wait: {workshop: 120s, classroom: 10s}
        # Prometheus resends resolved alerts for 15 minutes, so those of an earlier outage would notify in this one.
        - restart: prometheus-1
        - restart: prometheus-2
        - wait: {workshop: 90s, classroom: 12s}
        - stop: app
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: built-a.yml}
      - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: built-rules.yml}
      - reload: {node: prometheus-1}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: built-b.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, source: built-rules.yml}
      - reload: {node: prometheus-2}
      - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
      - restart: {node: alertmanager-1}
      - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
      - restart: {node: alertmanager-2}
      - play: {}
      - run_until: {check: paired}
      - run_until: {check: any-failure}
    checks:
      - id: clean
        title: The linter finds nothing
        points: 0
        lint: {except: [no-dead-mans-switch, peer-timeout-too-short], in_use: true}
        pass: The nodes use your files and flags, and the linter finds no mistake in them.
        fail: *linterAdvice
      - id: paired
        title: "What the webhook receives"
        points: 90
        notification: {receiver: webhook, status: firing, of: "app:8080"}
        count: {min: 1, max: 1, window: {workshop: [0s, 110s], classroom: [0s, 11s]}}
        pass: "One notification arrived, {{elapsed}} after the failure."
        fail:
          - say: "The webhook received {{count}} notifications about the app. Repair what the linter finds, and test again."
      - id: any-failure
        title: A copy of your cluster survives failures
        points: 0
        drill: {failures: [kill, machine-off], promises: [notified, once, truthful, noticed]}
        pass: Each alert arrived once, and another alert reported each failure.
    hints: *buildHints

finish:
  card:
    say: A pair receives the same alerts, shares its notification log and monitors itself.
    runs:
      - {step: today, title: "Before"}
      - {step: goal, title: "After your repair"}
  text: |-
    A pair survives a failure when every alert reaches both Alertmanagers with the same labels, and these form one cluster.

    {{do export TARGET FOLDER}} to get your pair as files for compose, systemd or Kubernetes. Read what the export adds or changes, and why.

    Then repeat the drill on your own machines: stop each program once while something is down, and count the notifications. Send a heartbeat to an outside service, over the same path as your notifications.
grading: {pass: 70}
