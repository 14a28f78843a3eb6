halab: 5
id: why-two
title: "Why two?"
locale: en
level: beginner
minutes: 2
objectives:
  - "See what happens when the only Alertmanager fails"
runtimes: [loopback, simulated]
seed: 42
picture: [phone]
reveal:
  second: {nodes: [alertmanager-2]}

timings:
  workshop:
    files: &files
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 1s}
      /etc/alertmanager/config.yml: {route.group_wait: 1s}
    args: &args
      alertmanager: {cluster.gossip-interval: 50ms}
      prometheus: {rules.alert.resend-delay: 2s}
  classroom:
    files: *files
    args: *args

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
  nodes:
    alertmanager-1:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-1, cluster.peer: "alertmanager-2:9094"}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      start: false
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: ../../conf/course/prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
    app: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: "alertmanager-1 is ready"
    am.cluster: {at: alertmanager-1, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: "prometheus-1 has scraped the app"
    prom.target: {at: prometheus-1, instance: "app:8080", health: up}
    eventually: {within: 40s}

steps:
  - id: stop
    title: "Lose the Alertmanager"
    text: "Prometheus watches the app. If the app fails, Prometheus sends an alert to Alertmanager. Alertmanager then rings your phone, which is called **webhook** here.\n\nBut Alertmanager can fail, too. {{do stop alertmanager-1}}."
    takeaway: "Nothing tells you that your Alertmanager is gone."
    kind: do
    anchor: {kind: node.stopped, at: alertmanager-1}
    solve:
      - stop: {node: alertmanager-1}
      - run_until: {check: gone}
    checks:
      - id: gone
        title: "alertmanager-1 is down"
        points: 20
        node: {name: alertmanager-1, state: stopped}
        pass: "The app still works, so everything looks fine."

  - id: silent
    title: "Now the app fails"
    text: "{{do stop app}}, and watch the phone."
    takeaway: "The app is down, and the phone stays silent."
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: quiet}
    moment: {highlight: [alertmanager-1]}
    checks:
      - id: fires
        title: "Prometheus raises an alert"
        points: 10
        prom.alert: {at: prometheus-1, match: {alertname: AppDown}, state: firing}
        eventually: {within: 5s}
        tolerance: 2s
        pass: "Prometheus noticed the failure after {{elapsed}}."
        fail:
          - say: "Prometheus raised no alert. {{do again}}, and stop only the app."
      - id: quiet
        title: "What the webhook receives"
        points: 30
        any:
          - notification: {receiver: webhook}
          - node: {name: alertmanager-1, state: running}
          - node: {name: prometheus-1, state: away}
        never: {until: 7s}
        pass: "Prometheus has the alert, but no Alertmanager is there to ring the phone."
        fail:
          - when: {node: {name: prometheus-1, state: away}}
            say: "Prometheus is not running, so there is no alert. {{do again}}, and leave Prometheus running."
          - say: "An Alertmanager is running again. {{do again}}, and leave it stopped."

  - id: second
    title: "Add a second one"
    text: "Here is a second Alertmanager. Prometheus already has its address. {{do start alertmanager-2}}."
    takeaway: "With a second Alertmanager, the phone rings."
    try:
      run: curl -sS http://127.0.0.1:9094/api/v2/alerts
      look: "This asks alertmanager-2. It lists the alert `AppDown`."
    kind: do
    anchor: {kind: node.started, at: alertmanager-2}
    solve:
      - start: {node: alertmanager-2}
      - run_until: {check: rings}
    moment: {highlight: [alertmanager-2]}
    checks:
      - id: rings
        title: "What the webhook receives"
        points: 40
        notification: {receiver: webhook, status: firing, from: alertmanager-2}
        eventually: {within: 9s}
        tolerance: 2s
        pass: "alertmanager-2 received the alert and rang the phone, {{elapsed}} after its start."
        fail:
          - when: {node: {name: app, state: running}}
            say: "The app works again, so there is nothing to report. {{do again}}, and leave the app stopped."
          - when: {notification: {receiver: webhook, from: alertmanager-1}}
            say: "You started alertmanager-1, and it rang the phone. This step shows that a second one can do that. {{do again}}."
          - say: "alertmanager-2 has not rung the phone. {{do again}}, and start only alertmanager-2."

finish:
  card:
    say: "With one Alertmanager, one failure silences every alert."
    runs:
      - {step: silent, title: "With one Alertmanager"}
      - {step: second, title: "With a second one"}
  text: "That is why monitoring runs in pairs. But two servers raise new questions. Does the phone ring twice? Do both know your silences? The next labs answer them."
grading: {pass: 70}
