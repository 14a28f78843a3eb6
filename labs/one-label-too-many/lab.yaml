halab: 5
id: one-label-too-many
title: Two servers report one failure
locale: en
level: intermediate
minutes: 8
objectives:
  - Know when two alerts are the same for Alertmanager
  - Keep a replica label on stored samples, but not on alerts
runtimes: [loopback, simulated]
seed: 42
picture: [phone]
like: {alertmanager: "0.33", prometheus: "3.5"}

# The two servers notice a failure up to one evaluation apart. group_wait is longer, so that in “What if” both
# alerts share a notification. group_interval and the peer timeout are short, so that a group of resolved alerts ends
# while the next alert is pending. Otherwise alertmanager-2 could send a stale “resolved”, as in the lab ghost.
timings:
  workshop:
    values: {group_wait: 30 s}
    files: {/etc/alertmanager/config.yml: {route.group_wait: 30s}}
  classroom:
    values: {group_wait: 3 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 3s, route.group_interval: 1500ms}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 1s}
      prometheus: {rules.alert.resend-delay: 2s}

# This flaw is the lesson.
expect: replica-label-in-alerts

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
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
      files: {/etc/prometheus/prometheus.yml: prometheus-a.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus-b.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      publish: {9090: 9091}
    store:
      kind: store
      args: {replicas: keep}
      publish: {9090: 9092}
    app: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: both Prometheus servers have scraped the app
    prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
    eventually: {within: 40s}

invariants:
  - id: i1
    node: {name: [prometheus-1, prometheus-2], state: running}
    say: This exercise compares two Prometheus servers. Start the one that is not running.

demo:
  scenes:
    - id: motive
      headline: "Yesterday, you added a store.\nTonight, an app fails."
      say: Can long-term storage change how often you are paged?
      notes: Ask who uses Thanos or Mimir. Most people assume that a change for storage cannot affect alerts.
    - id: setup
      point: [store]
      say: Two Prometheus servers watch one app. Both send to the Alertmanagers and to a store.
      notes: Both have the same rule. People think that the two agree on who alerts, but each sends its own alert.
  summary: Alertmanager merges the alerts of two servers only if all their labels are equal.
  remember:
    - One external label that differs turns one alert into two.
    - The replica label belongs on samples, but not on alerts.
    - Alerts with equal labels are one alert, whichever server sends them.
  notes: The Prometheus operator drops `prometheus_replica` from alerts for you. Many take that for a feature of Prometheus, but your own files need the rule.

narration:
  - on: {kind: alert.received, at: alertmanager-1, match: {replica: a}}
    when: {event: {kind: alert.received, at: alertmanager-1, from: prometheus-1}}
    say: alertmanager-1 has received an alert from prometheus-1.
  - on: {kind: alert.received, at: alertmanager-1, match: {replica: b}}
    when: {event: {kind: alert.received, at: alertmanager-1, from: prometheus-2}}
    say: alertmanager-1 has received an alert from prometheus-2.
  - on: {kind: config.reloaded, match: {ok: "true"}}
    say: The server has read its configuration again.

steps:
  - id: predict
    page: config
    title: Predict
    text: |-
      Two Prometheus servers watch the same app with the same rule. Both send their alerts to both Alertmanagers. Here each alert gets a notification of its own.

      Yesterday a colleague changed the files of both servers, so that they send their samples to **store**. You may read them first: {{do show prometheus-1 prometheus.yml}}.

      Soon the app fails. What will happen?
    kind: predict
    solve:
      - answer: {id: alerts, value: two}
      - answer: {id: messages, value: "2"}
    checks:
      - id: q1
        title: Alerts
        points: 5
        answer:
          id: alerts
          ask: How many alerts will an Alertmanager have?
          choices: {one: One alert, two: Two alerts, four: Four alerts}
          one_of: [one, two, four]
          truth: {choice: two, check: c2}
          was: {one alert: one, two alerts: two, four alerts: four}
        pass: Noted.
      - {id: q2, title: Notifications, points: 5, answer: {id: messages, ask: "How many notifications will the webhook receive?", range: [0, 5], truth: {count: c1}}, pass: Noted.}
    demo:
      scenes:
        - id: count
          ask: messages
          point: [app]
          lead: We will stop the app. Here each alert gets a notification of its own.
          notes: Take a show of hands for 1, 2 and 4. Most say 1, because Alertmanager removes duplicates.

  - id: break
    title: Stop the app
    text: "{{do stop app}}. Watch **webhook**, which stands for the person on call."
    takeaway: Two Prometheus servers can turn one failure into two notifications.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c1}
      - run_until: {check: c2}
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: c2
        title: The alerts in the Alertmanagers
        points: 10
        am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app:8080"}, count: {op: "==", value: 2}}
        eventually: {within: {workshop: 60s, classroom: 4s}}
        tolerance: 3s
        pass: One app has failed, and each Alertmanager has two alerts about it.
        fail:
          - when: &tooEarly {config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs}}
            say: You have already changed the alerts of a server. That comes later. {{do again}}.
          - say: The Alertmanagers do not have an alert from each server. {{do again}}, and stop only the app.
      - id: c1
        title: What the webhook receives
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 2, max: 2, window: {workshop: [60s, 90s], classroom: [5s, 7s]}}
        tolerance: 3s
        pass: The webhook received two notifications for one failure. Alertmanager treated the alerts of the two servers as different alerts.
        fail:
          - when: *tooEarly
            say: You have already changed the alerts of a server. That comes later. {{do again}}.
          - say: "Notifications about the app: {{count}}. {{do again}}, and stop only the app."
    demo:
      scenes:
        - id: two-alerts
          check: c2
          cards: alerts
          point: [alertmanager-1, alertmanager-2]
          say: Both servers fire, and each Alertmanager has two alerts.
          notes: The two should have become one. People think that the name identifies an alert, but all its labels do.
        - id: twice
          at: end
          point: [webhook]
          say: One app has failed, and two notifications have arrived.
          notes: Ask where the room would look first. Most suspect the gossip between the Alertmanagers.
        - id: timeline
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          say: alertmanager-1 sent both notifications. Its peer sent none.
          notes: So gossip is not to blame. In a split cluster, the duplicate would come from the other Alertmanager.

  - id: compare
    only: long
    page: alerts
    title: Find the cause
    text: |-
      Both servers have the same rule and watch the same app. Still, Alertmanager does not take their alerts for the same. Find out why.

      - To compare the alerts, {{do alerts alertmanager-1}}.
      - To read the file of a Prometheus, {{do show NODE prometheus.yml}}.
    takeaway: One external label that differs turns one alert into two.
    try:
      run: amtool --alertmanager.url=http://127.0.0.1:9093 alert query -o extended | cut -c1-79
      look: One failure has two rows with `alertname="AppDown"`. Compare their labels.
    kind: observe
    production: amtool --alertmanager.url=http://alertmanager-1:9093 alert query --output=extended
    solve:
      - answer: {id: label, value: replica}
      - answer: {id: origin, value: external}
    checks:
      - id: c3
        title: The difference
        points: 10
        answer:
          id: label
          ask: In which label do the two alerts differ?
          choices: [replica, instance, severity]
          is: replica
          wrong:
            instance: Both alerts name the same app. Compare their labels one by one.
            severity: The rule sets it, and both servers have the same rule. Compare the labels one by one.
        pass: Yes. For Alertmanager two alerts are the same only if all their labels are equal.
      - id: origin
        title: Where it comes from
        points: 0
        answer:
          id: origin
          ask: Where is that label set?
          choices:
            external: In prometheus.yml, below global
            scrape: In prometheus.yml, below scrape_configs
            rule: In prometheus.yml, below alerting
          is: external
          wrong:
            scrape: That part is the same on both servers. Look for a line in which their files differ.
            rule: That part is the same on both servers. Look for a line in which their files differ.
        pass: Yes. Prometheus adds its external labels to everything that it sends, so also to alerts.
    hints:
      - {after: 45s, say: "{{do alerts alertmanager-1}}, and compare the labels of the two alerts. Then read the first lines of `prometheus.yml` on both servers."}
    demo:
      scenes:
        - id: label
          file: {at: [prometheus-1, prometheus-2], name: "/etc/prometheus/prometheus.yml", lines: ["replica:"]}
          say: The external label “replica” is “a” on one server and “b” on the other.
          notes: The store needs this label to tell the servers apart. Many overlook that Prometheus adds external labels to alerts, too.

  - id: repair
    only: long
    title: Make the alerts equal
    text: |-
      Your goal: both servers send equal alerts. **store** still needs the external label on samples, to tell the servers apart.

      1. {{do start app}}, so that its alerts end.
      2. Decide which servers need the rule below, which changes outgoing alerts. For each, {{do edit NODE prometheus.yml}}.
      3. The file has `alerting` already. Add the rule there, with that label's name for `LABEL`.
      4. On each server that you changed, {{do reload NODE}}.

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: LABEL
      ```
    takeaway: The replica label belongs on samples, but not on alerts.
    kind: repair
    production: promtool check config /etc/prometheus/prometheus.yml && systemctl reload prometheus
    anchor: {kind: config.reloaded, match: {ok: "true"}}
    solve:
      - start: {node: app}
      - wait: {workshop: 2m, classroom: 10s}
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-mended.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-mended.yml}
      - reload: {node: prometheus-1}
      - reload: {node: prometheus-2}
      - run_until: {check: c4}
      - run_until: {check: gone}
    checks:
      - id: c4
        title: The servers will send equal alerts
        points: 10
        all:
          - lint: {rules: [replica-label-in-alerts], in_use: true}
          - config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
        eventually: {within: 30m}
        pass: After relabeling, the alerts of both servers have the same labels.
        fail:
          - when: {metric: {at: prometheus-1, name: prometheus_config_last_reload_successful, op: "==", value: 0}}
            say: prometheus-1 could not read the file and still uses the old one. {{do log prometheus-1}} to find the line.
          - when: {metric: {at: prometheus-2, name: prometheus_config_last_reload_successful, op: "==", value: 0}}
            say: prometheus-2 could not read the file and still uses the old one. {{do log prometheus-2}} to find the line.
          - when: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: scrape_configs, has: replica}}
            say: A rule below “scrape_configs” is too early, because Prometheus adds this label only when it sends. Put it below “alerting”.
          - when:
              all:
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
                - not: {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: Only prometheus-1 uses a new rule. The alerts of prometheus-2 still have the label, so the two still differ.
          - when:
              all:
                - config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
                - not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: Only prometheus-2 uses a new rule. The alerts of prometheus-1 still have the label, so the two still differ.
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs}
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: Both files have a rule, but the servers have not read it. {{do reload prometheus-1 prometheus-2}}.
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: Both servers use a rule, but at least one of the rules does not drop the label “replica”.
          - say: Both files need “alert_relabel_configs” below “alerting”.
      - id: c5
        title: Samples keep the label
        points: 10
        all:
          - config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, has: replica, differs: true, in_use: true}
          - prom.query: {at: store, expr: 'count(up{job="app", replica!=""})', op: ">=", value: 2}
        eventually: {within: 30m}
        pass: The external labels are still there, and the store has a series from each server. To see both, {{do query store up}}.
        fail:
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml} # a file that cannot be read has no labels either
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, has: replica}}
            say: Without “external_labels” a long-term store cannot tell the two servers apart. Put the label back, and drop it from alerts only.
          - when: {not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, differs: true}}}
            say: Both servers have the same external labels, so the store mixes up their samples. Give each its own value again.
      - id: gone
        title: The app is back, and its alerts are resolved
        points: 0
        all:
          - node: {name: app, state: running}
          - not: {am.alert: {at: any, match: {alertname: AppDown}}}
        eventually: {within: 30m}
        pass: No Alertmanager has an alert about the app any more.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: The app is still stopped. Start it, because the next step stops it again.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill:
          promises: [notified, in-time, once]
          trials:
            - kill: prometheus-1
            - kill: prometheus-2
            - kill: alertmanager-1
            - kill: alertmanager-2
            - title: The alert keeps its other labels
              do: [{stop: app}]
              anchor: {kind: alert.received}
              checks:
                - id: labels
                  am.alert: {at: any, match: &labels {alertname: AppDown, job: app, instance: "app:8080", severity: page}}
                  eventually: {within: 5s}
                  fail:
                    - say: Your rule also drops instance, job or severity. Drop only replica, and reload both servers.
        pass: Each alert arrived once, whichever server was killed.
    hints:
      - {after: 45s, say: "One line is enough: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Write it below `alerting`, indented like `alertmanagers`."}
    demo:
      scenes:
        - id: plan
          before: start
          cards: alerts
          alerts: [AppDown]
          point: [app, prometheus-1, prometheus-2]
          say: We will start the app, and then change the files of both servers.
          notes: Ask for a repair. Somebody will suggest grouping by alert name. That only puts two alerts into one notification.
        - id: lines
          before: reload
          lead: We started the app and changed both files.
          file: {at: [prometheus-1, prometheus-2]}
          say: Three lines drop the label from alerts. We will reload both servers.
          notes: Both servers need the rule. People put it below `scrape_configs`, but the external label does not exist there yet.

  - id: again
    only: long
    title: Test your repair
    text: "{{do stop app}}. How many notifications arrive this time?"
    takeaway: Alerts with equal labels are one alert, whichever server sends them.
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - wait: {workshop: 30s, classroom: 1500ms}
      - stop: {node: app}
      - run_until: {check: c6}
      - run_until: {check: c7}
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: c6
        title: The alerts in the Alertmanagers
        points: 20
        any:
          - am.alert: {at: any, match: {alertname: AppDown}, count: {op: ">", value: 1}}
          - not: {node: {name: [prometheus-1, prometheus-2], state: running}}
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
        never: {until: {workshop: 75s, classroom: 8s}}
        pass: Both servers reported the failure, and it stayed one alert.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: {not: {node: {name: [prometheus-1, prometheus-2], state: running}}}
            say: A single Prometheus sends a single alert, so this proves nothing. {{do again}} and leave both running.
          - when: {am.alert: {at: any, match: {replica: a}}}
            say: The alert of prometheus-1 still carries the label. Check the rule below “alerting”, {{do reload prometheus-1}}, and stop the app once more.
          - when: {am.alert: {at: any, match: {replica: b}}}
            say: The alert of prometheus-2 still carries the label. Check the rule below “alerting”, {{do reload prometheus-2}}, and stop the app once more.
          - say: An Alertmanager had two alerts about the app. {{do again}}.
      - id: c7
        title: What the webhook receives
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 1, max: 1, window: {workshop: [60s, 90s], classroom: [5s, 7s]}}
        tolerance: 3s
        pass: One app has failed, and one notification arrived.
        fail:
          - when: {all: [{am.alert: {at: any, match: {alertname: AppDown}}}, {not: {am.alert: {at: any, match: {instance: "app:8080"}}}}]}
            say: The alert no longer names the app, because your rule also drops instance. Drop only replica, and reload both servers. Then start the app, and stop it once its alerts have ended.
          - say: "Notifications about the app: {{count}}. {{do again}}, and stop only the app."
      - id: labelled
        title: The alert keeps its other labels
        points: 0
        am.alert: {at: any, match: *labels}
        eventually: {within: 30m}
        guard: true
        pass: Routes and silences can still use job and severity.
        fail:
          - when: {am.alert: {at: any, match: {alertname: AppDown}}}
            say: Your rule also drops instance, job or severity. Drop only replica, and reload both servers.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app]
          say: We will stop the app again. How many notifications will arrive now?
          notes: The old alerts have resolved. Some still expect two, because both servers still send.
        - id: once
          on: {kind: notification.received, match: {status: firing}}
          after: 100ms
          point: [webhook]
          say: Both servers fire, but it is one alert, with one “firing” notification.
          notes: Equal labels make one alert. People think that Alertmanager picks a server, but each copy updates the same alert.
        - id: samples
          at: end
          chart: {title: "“up” of the app, in the store", at: store, expr: "max by (replica) (up{job=\"app\"})"}
          range: {workshop: 3m, classroom: 18s}
          say: The store still has one series for each replica.
          notes: The rule changes only alerts. Deleting the external label looks simpler, but both servers would then write into the same series.

  - id: goal
    title: "Get one notification"
    text: "Make one failure cause one notification. Both servers must keep alerting, and **store** must still tell their samples apart.\n\nFirst find out how the two alerts differ: {{do alerts alertmanager-1}}. This rule removes a label from outgoing alerts:\n\n```yaml\nalerting:\n  alert_relabel_configs:\n  - action: labeldrop\n    regex: LABEL\n```\n\nTo change a file, {{do edit NODE prometheus.yml}}. Then {{do reload NODE}}. {{do play goal}} when you are ready."
    takeaway: The replica label belongs on samples, but not on alerts.
    kind: challenge
    prepare: [{stop: app}, {run_until: {check: c2}}]
    moves: {fewest: 2, only: [config.set, reload, restart], spare: [app, webhook, store]}
    anchor: {kind: node.stopped, at: app}
    play:
      title: "Play the test"
      do: [{start: app}, {wait: {workshop: 150s, classroom: 12s}}, {stop: app}]
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-mended.yml}
      - reload: {node: prometheus-1}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-mended.yml}
      - reload: {node: prometheus-2}
      - play: {}
      - run_until: {check: single}
      - run_until: {check: either}
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: single
        title: What the webhook receives
        points: 65
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 1, max: 1, window: {workshop: [0s, 90s], classroom: [0s, 7s]}}
        tolerance: 3s
        pass: One app has failed, and one notification arrived.
        fail:
          - when: {not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}}}
            say: "A server has not read its changed file yet. {{do reload NODE}}."
          - say: "The webhook received {{count}} notifications about the app. Compare the labels of the alerts from both servers."
      - id: apart
        title: Samples keep the label
        points: 0
        config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, has: replica, differs: true, in_use: true}
        eventually: {within: 1s}
        pass: "The store can still tell the two servers apart."
        fail:
          - say: "The store needs an external label that differs between the servers. Keep it, and remove it only from alerts."
      - id: either
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: prometheus-1}, {kill: prometheus-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever server was killed.
    hints:
      - {after: 90s, say: "The file already has the key `alerting`. Add the rule below it, on both servers."}
      - {after: 3m, cost: 5, say: "The alerts differ in the label `replica`."}

finish:
  card:
    say: Alerts with equal labels are one alert, whichever server sends them.
    runs:
      - {step: break, title: "Before"}
      - {step: goal, title: "After your repair"}
  text: |-
    Alertmanager merges the alerts of a pair only if all their labels are equal. So keep a replica label on samples, and drop it from alerts.

    On Kubernetes, the Prometheus operator drops its label `prometheus_replica` from alerts automatically. In your own files you have to do it yourself.
  forks:
    - title: The label stays, and the Alertmanagers group by alert name
      from: break
      do:
        - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, value: "[alertname]"}
        - reload: {node: alertmanager-1}
        - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, value: "[alertname]"}
        - reload: {node: alertmanager-2}
        - stop: {node: app}
      say: How many notifications arrive, and how many alerts do they list?
grading: {pass: 70}
