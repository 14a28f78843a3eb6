halab: 2
id: one-label-too-many
title: One label too many
locale: en
level: intermediate
minutes: 8
objectives:
  - Keep a replica label on stored samples, but not on alerts
  - Know when two alerts are the same for Alertmanager
runtimes: [loopback, simulated]
seed: 42
picture: [phone]
like: {alertmanager: "0.33", prometheus: "3.5"}

# The two servers notice a failure up to one evaluation apart. group_wait is longer, so both alerts share a notification.
timings:
  workshop:
    values: {group_wait: 30 s}
    files: {/etc/alertmanager/config.yml: {route.group_wait: 30s}}
  classroom:
    values: {group_wait: 3 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 3s, route.group_interval: 5s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s}
      prometheus: {rules.alert.resend-delay: 2s}

# This flaw is the lesson.
expect: replica-label-in-alerts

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

narration:
  - on: {kind: alert.received, at: alertmanager-1, match: {replica: a}}
    say: alertmanager-1 has received an alert from prometheus-1.
  - on: {kind: alert.received, at: alertmanager-1, match: {replica: b}}
    say: alertmanager-1 has received an alert from prometheus-2.
  - on: {kind: config.reloaded, match: {ok: "true"}}
    say: Prometheus has read its configuration. Its next alert follows the new rules.

steps:
  - id: predict
    title: Predict
    text: |-
      Two Prometheus servers watch the same app with the same rule. Each adds a label to everything that it sends: prometheus-1 adds `replica: a`, prometheus-2 adds `replica: b`. A long-term store needs this to tell their samples apart. That store is not part of this lab.

      Both send their alerts to both Alertmanagers, which put alerts with the same name into one group. Soon the app fails. What will arrive?
    kind: predict
    solve:
      - answer: {id: alerts, value: two}
      - answer: {id: messages, value: "1"}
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

  - id: break
    title: Stop the app
    text: Click **app**, then **Stop**. Then click **webhook**, and read what arrives. How many alerts are in it?
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c1}
      - run_until: {check: c2}
    checks:
      - id: c1
        title: What the webhook receives
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 1, max: 1, window: {workshop: [60s, 90s], classroom: [5s, 7s]}}
        tolerance: 3s
        pass: One notification arrived, {{elapsed}} after the stop. Alertmanager sends one notification for a whole group.
        fail:
          - say: "The webhook received {{count}} notifications. There should be exactly one."
      - id: c2
        title: The alerts that it is notified about
        points: 10
        event: {kind: notification.received, at: webhook, match: {status: firing, instance: "app:8080", firing: "2"}}
        eventually: {within: {workshop: 90s, classroom: 7s}}
        tolerance: 3s
        pass: One app has failed, and there are two alerts about it. Alertmanager keeps the alert of each server, because the two are not equal.
        fail:
          - when: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting, has: replica}}
            say: A server already removes the label from its alerts. That comes later. Press “Try this step again”.
          - say: No notification with two alerts has arrived. Press “Try this step again”.

  - id: compare
    title: Compare the labels
    text: |-
      Click **alertmanager-1** and open *Alerts*. Both alerts come from the same rule and are about the same app.

      Compare their labels. Why does Alertmanager keep both?
    kind: observe
    production: amtool --alertmanager.url=http://127.0.0.1:9093 alert query --output=extended
    solve:
      - answer: {id: label, value: replica}
    checks:
      - id: c3
        title: The label that differs
        points: 10
        answer:
          id: label
          ask: Which label differs?
          choices: [replica, instance, severity]
          is: replica
          wrong:
            instance: Both alerts name the same app. Compare their labels one by one.
            severity: The rule sets it, and both servers have the same rule. Compare the labels one by one.
        pass: Yes. For Alertmanager two alerts are the same only if all their labels are equal.

  - id: repair
    title: Remove the label from alerts
    text: |-
      The store needs the label, but Alertmanager does not. So remove it only from alerts.

      Start **app**. Then open *Configuration* of **prometheus-1**. Add three lines below `alerting`, with these spaces and this dash:

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: replica
      ```

      Click *Reload*, and do the same on **prometheus-2**. Do not change `external_labels`.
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
        title: Both servers drop the label from alerts
        points: 10
        all:
          - lint: {rules: [replica-label-in-alerts], in_use: true}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
        eventually: {within: 30m}
        pass: Both servers use the new rule.
        fail:
          - when: {metric: {at: prometheus-1, name: prometheus_config_last_reload_successful, op: "==", value: 0}}
            say: prometheus-1 could not read the file and still uses the old one. Its page “Log” names the line.
          - when: {metric: {at: prometheus-2, name: prometheus_config_last_reload_successful, op: "==", value: 0}}
            say: prometheus-2 could not read the file and still uses the old one. Its page “Log” names the line.
          - when: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: scrape_configs, has: replica}}
            say: A rule below “scrape_configs” is too early, because Prometheus adds this label only when it sends. Put it below “alerting”.
          - when:
              all:
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
                - not: {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: prometheus-1 uses a new rule. Do the same on prometheus-2, or there will still be two alerts.
          - when:
              all:
                - config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
                - not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: prometheus-2 uses a new rule. Do the same on prometheus-1, or there will still be two alerts.
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs}
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: Both files have a rule, but the servers have not read it. Press “Reload” on both.
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}}
            say: Both servers use a rule, but it does not drop the label “replica”.
          - say: Both files need “alert_relabel_configs” below “alerting”.
      - id: c5
        title: Samples keep the label
        points: 10
        all:
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting.alert_relabel_configs, in_use: true}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, has: replica, in_use: true}
        eventually: {within: 30m}
        pass: The store still knows where each sample comes from.
        fail:
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml} # a file that cannot be read has no labels either
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, has: replica}}
            say: Without “external_labels” the common store cannot tell the two servers apart. Put the label back, and drop it from alerts only.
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
    hints:
      - {after: 45s, say: "One line is enough: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Write it below `alerting`, indented like `alertmanagers`."}

  - id: again
    title: Stop the app again
    text: |-
      Click **app**, then **Stop**. How many alerts do the Alertmanagers have this time?
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - wait: {workshop: 30s, classroom: 3s}
      - stop: {node: app}
      - run_until: {check: c6}
      - run_until: {check: c7}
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
            say: No Alertmanager is running, so nobody can notify. Press “Try this step again”.
          - when: {not: {node: {name: [prometheus-1, prometheus-2], state: running}}}
            say: A single Prometheus sends a single alert, so this proves nothing. Press “Try this step again” and leave both running.
          - when: {am.alert: {at: any, match: {replica: a}}}
            say: The alert of prometheus-1 still carries the label. Check the rule below “alerting”, press “Reload”, and stop the app once more.
          - when: {am.alert: {at: any, match: {replica: b}}}
            say: The alert of prometheus-2 still carries the label. Check the rule below “alerting”, press “Reload”, and stop the app once more.
          - say: An Alertmanager had two alerts about the app. Press “Try this step again”.
      - id: c7
        title: What the webhook receives
        points: 15
        event: {kind: notification.received, at: webhook, match: {status: firing, instance: "app:8080", firing: "1"}}
        eventually: {within: {workshop: 90s, classroom: 7s}}
        tolerance: 3s
        pass: One app has failed, and there is one alert about it.
        fail:
          - say: No notification with a single alert has arrived. Press “Try this step again”.

finish:
  text: |-
    Here both alerts shared one notification, because of `group_by: [alertname]`. That hides the duplicate, but only as long as nobody groups by the label.

    On Kubernetes, the Prometheus operator drops its label `prometheus_replica` from alerts automatically. In your own files you have to do it yourself.
  forks:
    - title: The Alertmanagers group by all labels
      from: break
      do:
        - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, value: "['...']"}
        - reload: {node: alertmanager-1}
        - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, value: "['...']"}
        - reload: {node: alertmanager-2}
        - stop: {node: app}
      say: How many notifications does the webhook receive this time?
grading: {pass: 70}
