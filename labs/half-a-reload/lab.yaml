halab: 2
id: half-a-reload
title: Change the configuration of a pair
locale: en
level: intermediate
minutes: 8
objectives:
  - Change the configuration of two running Alertmanagers, and prove that both use it
  - Know what a refused configuration does now, and what it does later at the next restart
runtimes: [loopback, simulated]
seed: 42
picture: [keys, phone]

timings:
  workshop:
    values: {turn: 15 s, quiet: 120 s}
  classroom:
    values: {turn: 3 s, quiet: 12 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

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
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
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
    title: prometheus-1 scrapes the app and both Alertmanagers
    prom.query: {at: prometheus-1, expr: 'count(up == 1)', op: "==", value: 3}
    eventually: {within: 60s}

invariants:
  - id: i1
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
    say: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.

demo:
  intro: Each Alertmanager of a pair has its own configuration file. What if only one of them is changed?
  summary: Gossip does not carry configuration, so a change must be loaded and checked on every Alertmanager.

narration:
  - on: {kind: config.reloaded, at: alertmanager-2, match: {ok: "true"}}
    when: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}}
    once: false
    say: alertmanager-2 uses the new file. alertmanager-1 does not know about it, because configuration is not gossiped.
    demo: false
  - on: {kind: config.reloaded, at: alertmanager-1, match: {ok: "true"}}
    when: {config: {at: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}}
    once: false
    say: alertmanager-1 uses the new file.
    demo: false
  - on: {kind: config.reloaded, at: alertmanager-1, match: {ok: "false"}}
    once: false
    when: {node: {name: alertmanager-1, state: running}}
    say: alertmanager-1 refused the new file and keeps the configuration that it had.
    demo: false

steps:
  - id: half
    title: Change only one of the two
    text: |-
      Alerts should be grouped by job as well.

      1. {{do edit alertmanager-2}}.
      2. Change the second line as shown below.
      3. {{do reload alertmanager-2}}.

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Then imagine that somebody interrupts you: leave **alertmanager-1** as it is.
    takeaway: A reload changes one Alertmanager, not the whole cluster.
    kind: do
    production: amtool check-config alertmanager.yml && curl -sS --fail-with-body -X POST http://alertmanager-2:9093/-/reload
    anchor: {kind: config.reloaded, at: alertmanager-2, match: {ok: "true"}}
    solve:
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, source: alertmanager-by-job.yml}
      - reload: {node: alertmanager-2}
      - run_until: {check: c1}
    checks:
      - id: c1
        title: Only alertmanager-2 groups by job, too
        points: 10
        all:
          - prom.query: {at: prometheus-1, expr: 'count(count_values("hash", alertmanager_config_hash))', op: "==", value: 2}
          - config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.1, in_use: true}
          - not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.2}}
          - config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: alertname}
          - config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}
          - not: {config: {at: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
        eventually: {within: 15m}
        pass: prometheus-1 sees two values of alertmanager_config_hash. Neither Alertmanager notices the difference.
        fail:
          - when: {metric: {at: alertmanager-2, name: alertmanager_config_last_reload_successful, op: "==", value: 0}}
            say: alertmanager-2 refused the file and keeps its old configuration. Its log names the line with the mistake.
          - when: {config: {at: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
            say: You changed alertmanager-1. Put its old line back and reload it. Then change alertmanager-2.
          - when: {all: [{config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, has: job}}, {not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.1}}}]}
            say: "The list has only one label. Write two with a comma between them: [alertname, job]."
          - when:
              all:
                - config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.1}
                - any:
                    - config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.2}
                    - not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: alertname}}
                    - not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
            say: "The list has to name exactly two labels: alertname and job. Compare it letter by letter, then {{do reload alertmanager-2}}."
          - when: {event: {kind: node.started, at: alertmanager-2}}
            say: A restart reads the file, too, but the alerts are lost until Prometheus sends them again. {{do reload alertmanager-2}} this time.
          - when: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}}
            say: alertmanager-2 uses the new file. prometheus-1 sees it at the next scrape.
            progress: true
          - when: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
            say: You changed the file, but alertmanager-2 has not read it yet. {{do reload alertmanager-2}}.
          - say: Both Alertmanagers have the same configuration. Add job to group_by of alertmanager-2.
    hints:
      - {after: 60s, say: "The whole line is `group_by: [alertname, job]`, with two spaces before it."}
    demo:
      lead: We changed group_by on alertmanager-2 only, and reloaded it.
      charts:
        - title: Number of different configuration hashes
          at: prometheus-1
          expr: count(count_values("hash", alertmanager_config_hash))

  - id: predict
    title: What will the webhook receive?
    text: >-
      Both Alertmanagers are running and see each other, and both notify the same webhook. Only `group_by` differs. In a moment the app fails.
    demo:
      lead: The app is about to fail. The two Alertmanagers differ only in group_by.
    kind: predict
    solve:
      - answer: {id: messages, value: "2"}
    checks:
      - {id: q1, title: Number of notifications, points: 5, answer: {id: messages, ask: "How many notifications about this one alert will arrive?", range: [0, 5], truth: {count: c2}}, pass: Noted. Let's try it.}

  - id: ring
    page: groups
    title: Break the app
    text: |-
      Alertmanager identifies a group by its group key: the route, and the values of the `group_by` labels.

      {{do stop app}}. Watch the webhook, and the group keys of the two Alertmanagers. For details, {{do decisions NODE}}.
    takeaway: With different group keys, each Alertmanager sends its own notification.
    try:
      run: diff <(amtool --alertmanager.url=http://127.0.0.1:9093 config show) <(amtool --alertmanager.url=http://127.0.0.1:9094 config show) || true
      look: This compares the configurations that the two have loaded. `> - job` is a line that only alertmanager-2 has.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c3}
      - run_until: {check: c2}
    moment: {highlight: [alertmanager-1, alertmanager-2]}
    checks:
      - id: c2
        title: What the webhook receives
        points: 20
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 2, max: 2, window: {workshop: [40s, 85s], classroom: [4s, 9s]}, apart: {min: {workshop: 14500ms, classroom: 2500ms}, max: {workshop: 15500ms, classroom: 3500ms}}}
        tolerance: 2s
        pass: Two notifications came, {{apart}} apart. The second Alertmanager waited {{turn}} for position 0, found no entry for its own group, and notified.
        fail:
          - when: {event: {kind: node.stopped, at: webhook}}
            say: The webhook was stopped, so it missed the notifications. {{do again}}, and stop only app.
          - when: {not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}}}
            say: alertmanager-2 does not group by job. {{do again}}. Correct the file and reload it before you stop app.
          - when: {config: {at: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
            say: Both Alertmanagers have the new file already. {{do again}}, and leave alertmanager-1 as it is.
          - say: "Notifications about the app: {{count}}, instead of 2. {{do again}}."
      - id: c3
        title: The group keys
        points: 10
        all:
          - decision: {at: alertmanager-1, group: '{alertname="AppDown"}', outcome: sent}
          - decision: {at: alertmanager-2, group: '{alertname="AppDown", job="app"}', outcome: sent}
        eventually: {within: {workshop: 85s, classroom: 12s}}
        tolerance: 2s
        pass: The notification log has one entry for each group key. Only the key of alertmanager-2 contains job="app", so neither could use the entry of the other.
        fail:
          - when: {event: {kind: node.stopped, at: webhook}}
            say: No Alertmanager could send a notification while the webhook was stopped.
          - when: {not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}}}
            say: Both Alertmanagers use the same group key, because alertmanager-2 does not group by job.
          - say: The two Alertmanagers did not both notify, each for a group of its own. {{do again}}.
    hints:
      - {after: 45s, say: "Compare the decisions of the two Alertmanagers. The labels in braces are part of the group key."}

  - id: repair
    title: Finish the change
    text: |-
      Give both Alertmanagers the same file.

      1. {{do edit alertmanager-1}}.
      2. Make the same change to `group_by`.
      3. {{do reload alertmanager-1}}.

      The two files must be identical, and no notification may arrive for {{quiet}}.
    takeaway: A change is finished when all Alertmanagers report the same configuration hash.
    kind: repair
    production: curl -sS --fail-with-body -X POST http://alertmanager-1:9093/-/reload
    anchor: {kind: config.reloaded, at: alertmanager-1, match: {ok: "true"}}
    solve:
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, source: alertmanager-by-job.yml}
      - reload: {node: alertmanager-1}
      - run_until: {check: c4}
      - run_until: {check: c5}
    checks:
      - id: c4
        title: Both use the same configuration
        points: 15
        all:
          - prom.query: {at: prometheus-1, expr: 'count(count_values("hash", alertmanager_config_hash))', op: "==", value: 1}
          - not: {config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, differs: true}} # the last scrape may be older
          - config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}
        eventually: {within: 15m}
        pass: prometheus-1 sees one value of alertmanager_config_hash. That is your proof.
        fail:
          - when: {metric: {at: alertmanager-1, name: alertmanager_config_last_reload_successful, op: "==", value: 0}}
            say: alertmanager-1 refused the file and keeps its old configuration. Its log names the line with the mistake.
          - when:
              all:
                - config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}
                - not: {config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, differs: true}}
            say: Both use the same file. prometheus-1 sees it at the next scrape.
            progress: true
          - when: {config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, path: route.group_by, equals: job, in_use: true}}
            say: Both group by job. If the hashes still differ after the next scrape, compare the files. Even a space or a comment counts.
          - when: {config: {at: [alertmanager-1, alertmanager-2], file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
            say: Both files group by job, but an Alertmanager has not read its file yet. {{do reload NODE}}.
          - when: {all: [{config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by}}, {not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}}]}
            say: You took job out of alertmanager-2. Put it back, and add it to alertmanager-1, too.
          - say: The configurations still differ. Change alertmanager-1 and reload it.
      - id: c5
        title: No notification arrives
        points: 15
        any:
          - notification: {receiver: webhook, status: firing}
          - not: {config: {at: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
        never: {until: {workshop: 2m, classroom: 12s}}
        guard: true
        pass: alertmanager-1 uses the new group key now. In the notification log it found the entry of alertmanager-2.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when:
              all:
                - event: {kind: config.reloaded, at: alertmanager-1}
                - not: {config: {at: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by, equals: job}}
            say: The file of alertmanager-1 does not group by job. Write [alertname, job] there, and reload it.
          - say: The webhook was notified again. {{do again}}, and only change the file and reload.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    demo:
      lead: We made the same change on alertmanager-1.
      charts:
        - title: Number of different configuration hashes
          at: prometheus-1
          expr: count(count_values("hash", alertmanager_config_hash))

  - id: broken
    title: Make a mistake in the file
    text: |-
      Name a receiver that does not exist.

      1. {{do edit alertmanager-1}}.
      2. Change `receiver: webhook` to `receiver: pager`.
      3. {{do reload alertmanager-1}}.
    takeaway: A refused reload does not stop a running Alertmanager.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics | grep '^alertmanager_config_last_reload_successful'
      look: >-
        `last_reload_successful 0` means that alertmanager-1 has refused the file on its disk.
    kind: do
    production: amtool check-config alertmanager.yml
    anchor: {kind: config.reloaded, at: alertmanager-1, match: {ok: "false"}}
    solve:
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.receiver, value: pager}
      - reload: {node: alertmanager-1}
      - run_until: {check: c6}
      - run_until: {check: c7}
    checks:
      - id: c6
        title: The reload is refused
        points: 5
        metric: {at: alertmanager-1, name: alertmanager_config_last_reload_successful, op: "==", value: 0}
        eventually: {within: 15s}
        pass: The metric alertmanager_config_last_reload_successful is 0. Alert on it in production.
        fail:
          - when: {event: {kind: config.reloaded, at: alertmanager-1, match: {ok: "true"}}}
            say: alertmanager-1 accepted the file, so it has no mistake yet. Change only the receiver under route.
          - when: {all: [{event: {kind: config.changed, at: alertmanager-1}}, {not: {event: {kind: config.reloaded, at: alertmanager-1}}}]}
            say: You changed the file, but alertmanager-1 has not read it yet. {{do reload alertmanager-1}}.
          - say: The last reload of alertmanager-1 was successful.
      - id: c7
        title: alertmanager-1 still has its alerts
        points: 5
        am.alert: {at: alertmanager-1, match: {alertname: AppDown}}
        eventually: {within: 15s}
        pass: It keeps running with the configuration from before.
        fail:
          - when: {node: {name: app, state: running}}
            say: The app is running again, so there is no alert. Stop app, wait for the alert, and {{do reload alertmanager-1}} again.
          - say: alertmanager-1 has no alert. {{do again}}.
    demo:
      lead: We named a receiver that does not exist in the file of alertmanager-1, and reloaded it.
      show: story

  - id: tonight
    title: Two questions about changes
    text: |-
      The first question is about the broken file. Suppose that it stays on the disk of **alertmanager-1**, and the machine restarts tonight.

      The second is about the duplicate. It came because alertmanager-2 did not find its peer's entry in the notification log. Not every change has this effect.
    takeaway: A broken file prevents the next start. Different group keys cause duplicates.
    kind: explain
    solve:
      - answer: {id: tonight, value: no-start}
      - answer: {id: harmless, value: group-wait}
    checks:
      - id: e1
        title: The broken file
        points: 5
        answer:
          id: tonight
          ask: What will alertmanager-1 do after the restart?
          choices:
            no-start: It will exit with an error about its configuration
            last-good: It will start with the last good configuration
            from-peer: It will get the configuration from its peer
          is: no-start
          wrong:
            last-good: The last good configuration was only in its memory. The disk has the broken file.
            from-peer: Alertmanagers gossip silences and sent notifications, but not their configuration.
          was:
            it does not start: no-start
            it starts with the last good configuration: last-good
            it asks its peer for the configuration: from-peer
        pass: Yes. A refused reload becomes an outage at the next restart.
      - id: e2
        title: The duplicate
        points: 10
        answer:
          id: harmless
          ask: You change only one Alertmanager. After which change does it still find its peer's entries?
          choices:
            group-wait: A longer time for group_wait
            receiver: A new name for the receiver
            group-by: One more label in group_by
          is: group-wait
          wrong:
            receiver: The notification log stores entries by group key and receiver. It has none for the new receiver name.
            group-by: You have just seen this one. The group key changes, and the log has no entry for the new key.
          was:
            a longer group_wait: group-wait
            a new name for the receiver: receiver
            one more label to group by: group-by
        pass: Yes. group_wait changes neither the group key nor the receiver. It can still cause a duplicate, if it makes both send at the same moment.
    demo:
      scenes:
        - id: broken-file
          at: end
          file: {at: alertmanager-1, name: config.yml, lines: ["receiver:", "name: webhook"]}
          lead: The broken file is still on the disk of alertmanager-1.
          say: Its route names a receiver that does not exist, so the next start would fail.
          notes: Many expect a start with the last good configuration, but that exists only in memory. Alert on `alertmanager_config_last_reload_successful`.

finish:
  text: >-
    Two Alertmanagers with different routes or receivers look healthy, but can send a notification twice.


    Check a new file with `amtool check-config`, copy it to all Alertmanagers, and reload all of them. Then compare `alertmanager_config_hash`.
grading: {pass: 70}
