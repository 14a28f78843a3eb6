halab: 2
id: four-mistakes
title: Four mistakes in valid files
locale: en
level: intermediate
minutes: 12
objectives:
  - Find mistakes in a pair that seems to work
  - Know where each of them can be seen before something fails
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

timings:
  workshop:
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 5s}

like: {alertmanager: "0.33"}

# Three of the four mistakes. No linter can know the fourth, a target where nobody installed a program.
expect: [gossip-port-as-target, alertmanager-not-told, shared-data-folder, cluster-not-connected]

# Both Prometheus servers run on one machine, with one disk.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager-by-instance.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /data}
  nodes:
    alertmanager-1:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-1}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      args: {cluster.peer-name: alertmanager-2}
      publish: {9093: 9094}
    prometheus-1:
      kind: prometheus
      data: shared
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      data: shared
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
  - id: r3
    title: the webhook has its first notification
    notification: {receiver: webhook, status: firing, match: {instance: "app:9100"}}
    eventually: {within: 2m}

demo:
  scenes:
    - id: motive
      headline: "Every file is valid.\nEvery server is running."
      say: Does that mean that your phone will ring?
      notes: Ask who runs `promtool check config` in CI. People take that for a test of the cluster, but it checks one server's files.
    - id: setup
      point: [webhook]
      say: We have two servers of each kind, and one notification has already arrived.
      notes: We will return to this alert. It seems to prove that alerting works, but it proves only one path.
  summary: Valid files do not make a working pair. Only a test with a real failure shows that it works.
  remember:
    - Alerts must go to port 9093 of every Alertmanager.
    - A useless alert is best repaired at its cause, not hidden by the rule.
    - Prometheus servers must share no data directory. Alertmanagers must know each other.
  notes: "`promtool check config` finds none of the four. `halab check` reads all files together and finds three, but no linter replaces the test."

narration:
  - on: {kind: member.joined, at: alertmanager-2, match: {member: alertmanager-1}}
    say: The two Alertmanagers are one cluster now. Each learns which notifications the other has sent.

steps:
  - id: predict
    title: Does this pair survive a failure?
    text: >-
      Two Prometheus servers and two Alertmanagers are running. No program refused its files, and each Prometheus lists two active Alertmanagers.
      In a moment you stop **alertmanager-1**, and then **app**.
    kind: predict
    solve:
      - answer: {id: messages, value: "0"}
    checks:
      - {id: q1, title: Notifications about the app, points: 3, answer: {id: messages, ask: "How many notifications about the app will arrive?", range: [0, 5], truth: {count: c1}}, pass: Noted. Let's try it.}
    demo:
      scenes:
        - id: count
          ask: messages
          headline: Does this pair survive a failure?
          lead: alertmanager-1 will stop, and then the app will fail.
          notes: Take a show of hands for 0, 1 and 2. Most people say 1, because one Alertmanager is left.

  - id: test
    title: Test the pair
    text: "{{do stop alertmanager-1}}. After that, {{do stop app}}. Watch the webhook."
    takeaway: Two running Alertmanagers do not prove that a pair survives a failure.
    kind: do
    try:
      run: curl -s http://127.0.0.1:9090/metrics | grep '^prometheus_notifications_errors_total' | grep -v ' 0$'
      look: Each `errors_total` line is an address to which prometheus-1 failed to send alerts. Are these the addresses that you expect?
    production: systemctl stop prometheus-alertmanager
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: alertmanager-1}
      - wait: 500ms # a real Alertmanager takes a moment to stop
      - stop: {node: app}
      - run_until: {check: c1}
      - run_until: {check: g1}
    checks:
      - id: c1
        title: How often the webhook is notified about the app
        points: 5
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
        count: {min: 0, max: 0, window: {workshop: [0s, 100s], classroom: [0s, 14s]}}
        pass: The app is down, and nobody was notified, although alertmanager-2 is running. The notification at the webhook is an older one.
        fail:
          - when: {all: [{node: {name: alertmanager-1, state: running}}, {notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}}]}
            say: alertmanager-1 is running, so it notified. {{do again}}, and stop alertmanager-1 before you stop app.
          - say: An Alertmanager had the alert. {{do again}}, and stop alertmanager-1 before you stop app.
      - id: g1
        title: Everything else is running
        points: 0
        all:
          - node: {name: [alertmanager-2, prometheus-1, prometheus-2], state: running}
          - node: {name: alertmanager-1, state: stopped}
        always: {for: {workshop: 100s, classroom: 14s}}
        guard: true
        pass: A pair should survive the loss of one Alertmanager.
        fail:
          - when: {all: [{node: {name: [alertmanager-2, prometheus-1, prometheus-2], state: running}}, {node: {name: app, state: stopped}}]}
            say: You stopped app first, so alertmanager-1 was still running. {{do again}}, and stop alertmanager-1 first.
          - say: This test needs all programs except alertmanager-1. {{do again}}, and stop only alertmanager-1 and app.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [alertmanager-1, app]
          say: We will stop alertmanager-1, and then the app.
          notes: Many tests only stop a server. Without a new alert, that proves nothing.
        - id: lost
          at: end
          point: [alertmanager-2]
          alerts: [app]
          say: The alert fires, but it never reaches alertmanager-2. Nobody is notified of it.
          notes: Each Prometheus lists two active Alertmanagers. People read that as reachable, but it means only that the address is known.

  - id: back
    title: Start everything again
    text: "{{do start app}}. {{do start alertmanager-1}}. After that, you look for the mistakes."
    takeaway: Every node can be up and ready while the pair is still broken.
    kind: do
    anchor: {kind: node.started, at: alertmanager-1}
    solve:
      - start: {node: app}
      # Let the alert end first. If alertmanager-1 sent it, the last step could begin before its "resolved" is due,
      # and the new outage would be deduplicated against this one.
      - wait: {workshop: 35s, classroom: 0s}
      - start: {node: alertmanager-1}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: Everything is running
        points: 2
        all:
          - am.cluster: {at: [alertmanager-1, alertmanager-2], status: ready}
          - prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
          - node: {name: app, state: running}
        eventually: {within: 15m}
        pass: All programs are running again. The mistakes are still there.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: app is still stopped. Start it.
          - say: Not all programs are running and ready yet.
    demo:
      scenes:
        - id: plan
          before: start
          point: [alertmanager-1, app]
          say: We will start both again, and look for four mistakes.
          notes: Collect guesses. People suspect alertmanager-2, but it never got an alert to send.

  - id: lines
    page: targets
    title: Find the four mistakes
    text: |-
      Four of the nine parts below have a mistake. **app** is healthy, and alone on its machine. The Prometheus servers share a machine and its disk.

      Collect evidence, also from the second server of each pair:

      - {{do targets prometheus-1}}.
      - {{do log prometheus-1}}.
      - {{do flag prometheus-1}}.
      - {{do alerts alertmanager-1}}.
      - {{do peers alertmanager-1}}.

      Each wrong choice costs points.
    takeaway: A setting can be valid and still be wrong for your cluster.
    kind: diagnose
    solve:
      - answer: {id: lines, value: gossip-port}
      - answer: {id: lines, value: rule}
      - answer: {id: lines, value: folder}
      - answer: {id: lines, value: no-peer}
    checks:
      - id: c3
        title: The four mistakes
        points: 28
        answer:
          id: lines
          ask: Which parts have a mistake?
          choices:
            web-port: How alerts reach alertmanager-1
            gossip-port: How alerts reach alertmanager-2
            rule-files: Which rules Prometheus loads
            rule: Which targets Prometheus scrapes
            folder: Where Prometheus stores its data
            group-by: How Alertmanager groups alerts
            repeat: How often Alertmanager sends reminders
            url: How notifications reach the webhook
            no-peer: How the Alertmanagers find each other
          all_of: [gossip-port, rule, folder, no-peer]
          wrong:
            web-port: alertmanager-1 has the firing alert, so alerts do reach it.
            rule-files: Both Prometheus servers should have the same rules. Alertmanager makes one notification of their two alerts.
            group-by: It sends one notification for each instance. That is fine, because both Alertmanagers group alike.
            repeat: A reminder every 4 hours is the default, and loses no alert.
            url: The webhook has received a notification, so that part works.
          was:
            "- alertmanager-1:9093": web-port
            "- alertmanager-1:9094": gossip-port
            "- rules.yml": rule-files
            "expr: up == 0": rule
            "- app:9100": rule
            "--storage.tsdb.path=/data": folder
            "group_by: [alertname, instance]": group-by
            "repeat_interval: 4h": repeat
            "url: http://webhook:8080/": url
            "no --cluster.peer": no-peer
        pass: The settings behind all four are valid, so Prometheus and Alertmanager accepted them.
    hints:
      - {after: 60s, say: "Which address in the log of Prometheus keeps failing, and which one was meant? And which target has never answered?"}
      - {after: 120s, say: "Both Prometheus servers have the same flags. Which flag must be different on one machine? And how does **alertmanager-2** find its peer?"}
    demo:
      scenes:
        - id: address
          file: {name: prometheus.yml, lines: [alertmanager-1]}
          lead: Mistake 1
          say: Both addresses name alertmanager-1. alertmanager-2 is missing.
          notes: This mistake lost our alert. Port 9094 looks like a second Alertmanager, but it is the gossip port of the first.
        - id: target
          chart: {title: "“up” of each target", at: prometheus-1, expr: "max by (instance) (up)"}
          lead: Mistake 2
          say: The target app:9100 has never answered. Its line stays at 0.
          notes: Nobody installed node_exporter, which explains the first notification. Such an alert seems harmless, but teaches people to ignore alerts.
        - id: directory
          file: {name: flags, lines: [storage.tsdb.path]}
          lead: Mistake 3, on a shared disk
          say: Both write to one directory. A lock usually prevents that, but not in Debian 12 and 13.
          notes: That gives damaged data, and not a shared history. A lock normally prevents it, but Debian 12's package takes none.
        - id: peers
          cards: members
          point: [alertmanager-1, alertmanager-2]
          lead: Mistake 4
          say: Each Alertmanager sees only itself. There is no gossip between them.
          notes: They do not find each other without `--cluster.peer`. If we repaired only the address, every notification would come twice.

  - id: signs
    page: alerts
    title: Where can you see them?
    text: |-
      You can see each mistake before something fails. Which sign would you show a colleague?

      Prometheus normally locks its data directory, so that a second one cannot use it. These two behave like the package of Debian 12, which takes no lock.
    takeaway: Each of these mistakes is visible before an outage, if you look.
    kind: observe
    solve:
      - answer: {id: port, value: no-alert}
      - answer: {id: folder, value: same-folder}
      - answer: {id: peer, value: one-member}
      - answer: {id: rule, value: fires}
    checks:
      - id: s1
        title: The path of alerts
        points: 3
        answer:
          id: port
          ask: One address for alerts is wrong. Where do you see it?
          choices:
            no-alert: alertmanager-2 has an empty list of alerts
            inactive: Prometheus lists an Alertmanager as inactive
            promtool: promtool reports an error for the file
          is: no-alert
          wrong:
            inactive: Prometheus lists both as active. Active means only that the address is in the list.
            promtool: For promtool, this is an address like any other. It does not check who answers there.
          was:
            alertmanager-2 has no alert: no-alert
            one Alertmanager is not active: inactive
            promtool refuses the file: promtool
        pass: Yes. An alert is firing right now, and alertmanager-2 does not have it.
      - id: s2
        title: The data
        points: 3
        answer:
          id: folder
          ask: Two Prometheus servers write to the same directory. Where do you see it?
          choices:
            same-folder: In the flags of the two servers
            no-start: In a start error of the second one
            no-targets: In the target list of one server
          is: same-folder
          wrong:
            no-start: That would happen with a lock on the directory. These two take none, and both are running.
            no-targets: Both scrape their targets. They damage each other's data on the disk.
          was:
            both flags name one folder: same-folder
            the second does not start: no-start
            one of them has no targets: no-targets
        pass: Yes. You see the damage only after a restart, when each one reads what the other has written.
      - id: s3
        title: The peers
        points: 3
        answer:
          id: peer
          ask: The Alertmanagers do not know each other. Where do you see it?
          choices:
            one-member: Each one sees only 1 member
            not-ready: One of them never gets ready
            no-silences: They refuse new silences
          is: one-member
          wrong:
            not-ready: An Alertmanager without peers gets ready, too.
            no-silences: They accept silences, but do not share them.
          was:
            each counts one member: one-member
            one of them never gets ready: not-ready
            silences are refused: no-silences
        pass: Yes. The metric alertmanager_cluster_members is 1 on both.
      - id: s4
        title: The targets
        points: 3
        answer:
          id: rule
          ask: Prometheus scrapes a program that nobody has installed. Where do you see it?
          choices:
            fires: An alert is firing all the time
            broken: The rule is marked as broken
            no-scrape: Prometheus scrapes nothing
          is: fires
          wrong:
            broken: The rule works. Its expression is true for port 9100, where nothing answers.
            no-scrape: Prometheus scrapes two targets. Only one of them answers.
          was:
            an alert fires while all is well: fires
            the rule is shown as broken: broken
            nothing is scraped: no-scrape
        pass: Yes. People who get used to one useless alert soon overlook a real one.
    demo:
      scenes: []

  - id: files
    title: Repair the files
    text: |-
      Two mistakes are in `prometheus.yml`. Repair them:

      - Alerts must reach both Alertmanagers. The log names the address that fails.
      - Prometheus must stop scraping the target where nothing is installed. Remove only the target, and keep its job. If you delete the whole job, its alert fires for five more minutes.

      {{do edit prometheus-1 prometheus.yml}}. After your change, {{do reload prometheus-1}}. Repeat both for **prometheus-2**.
    takeaway: A useless alert is best repaired at its cause, not hidden by the rule.
    kind: repair
    production: promtool check config prometheus.yml && systemctl reload prometheus
    anchor: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-mended.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-mended.yml}
      - reload: {node: prometheus-1}
      - reload: {node: prometheus-2}
      - run_until: {check: c4}
      - run_until: {check: c5}
    checks:
      - id: c4
        title: Both send alerts to both Alertmanagers
        points: 12
        all:
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}
          - any:
              - all:
                  - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
                  - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-2}, not_followed_by: config.reloaded}
                  - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
                  - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-2}, not_followed_by: config.reloaded}
              - all: # without an alert, nothing can arrive
                  - prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(ALERTS) or count(up) * 0', op: "==", value: 0}
                  - not: &undelivered {newest: {kind: alert.post_failed, not_followed_by: config.reloaded}}
                  - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-1:9093"}
                  - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}
          - not: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9094"}}
        eventually: {within: 15m}
        pass: Both Prometheus servers have the web ports of both Alertmanagers.
        fail:
          - when: {any: [{metric: {at: prometheus-1, name: prometheus_config_last_reload_successful, op: "==", value: 0}}, {metric: {at: prometheus-2, name: prometheus_config_last_reload_successful, op: "==", value: 0}}]}
            say: A Prometheus refused its files and keeps the old configuration. Its log names the line with the mistake.
          - when: {any: [{config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9094"}}, {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9094"}}]}
            say: Port 9094 is for gossip between Alertmanagers. Alerts go to port 9093.
          - when:
              all:
                - *undelivered
                - all: &listed
                    - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-1:9093", in_use: true}
                    - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093", in_use: true}
            say: A Prometheus could not deliver an alert after the last reload. Its log names the address and the error.
          - when: {all: *listed}
            say: Both Prometheus servers use the new file. Wait until both have sent their alerts again.
            progress: true
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}}
            say: Both files have the new address. Keep the address of alertmanager-1 as well, and {{do reload prometheus-1 prometheus-2}}.
          - when: {any: [{config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}}, {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}}]}
            say: Only one Prometheus has the right address. Repair the file of the other one, too.
          - when: {any: [{event: {kind: config.changed, at: prometheus-1}}, {event: {kind: config.changed, at: prometheus-2}}]}
            say: No Prometheus has the right address of alertmanager-2 yet. Compare it with the address that works.
          - say: No Prometheus sends alerts to alertmanager-2 yet.
      - id: c5
        title: The dead target and its alert are gone
        points: 8
        all:
          - &loaded {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: scrape_configs, in_use: true}}
          - not: &deadTarget {config: {at: any, file: /etc/prometheus/prometheus.yml, path: scrape_configs, equals: "app:9100"}}
          - prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(ALERTS) or count(up) * 0', op: "==", value: 0}
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, path: groups, has: alert, in_use: true}
        eventually: {within: 15m}
        pass: No alert is firing. Without the dead target, no rule has to ignore it.
        fail:
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml} # a file that cannot be read has no rule either
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/rules.yml, path: groups, has: alert}}
            say: Without the rule, nobody notices when the app is down. Put the rule back, and remove the target instead.
          - when: {any: [{node: {name: app, state: stopped}}, {node: {name: app, state: killed}}]}
            say: app is stopped, so its alert is right. Start it.
          - when: *deadTarget
            say: A Prometheus still has the target app:9100. Remove it on both. The rule is right, so leave it as it is.
          - when:
              all:
                - *loaded
                - &lingers {prom.query: {at: any, expr: 'count(ALERTS{instance="app:9100"})', op: ">", value: 0}}
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: scrape_configs, equals: node}}
            say: The whole job is gone, so Prometheus still finds its last sample of “up” for five minutes. Wait, or {{do again}} and remove only the target.
          - when: {all: [*loaded, *lingers]}
            say: The target is gone. Its alert ends when Prometheus marks its series as stale, after a few scrape intervals.
          - say: A Prometheus still has an alert, or has not loaded its changed files yet.
      - id: reports
        title: Your rules report failures in a copy of the cluster
        points: 0
        drill: {trials: [{kill: [app, prometheus-1]}, {kill: [app, prometheus-2]}], promises: [noticed]}
        pass: Each Prometheus still reports a failed app.
    hints:
      - {after: 60s, say: "Under `alerting`, change `alertmanager-1:9094` to `alertmanager-2:9093`. Delete the line `- app:9100`. Do this on both Prometheus servers, then {{do reload prometheus-1 prometheus-2}}."}
      - {after: 90s, cost: 2, shows: line, say: "In `prometheus.yml`, the lines are the second target under `alerting`, and the target of the job `node`."}
    demo:
      scenes:
        - id: lines
          before: reload
          file: {name: prometheus.yml}
          lead: The repair of mistakes 1 and 2
          say: We will reload both servers with the right address, and without the dead target.
          notes: Alerts go to port 9093. People like to exclude a dead target in the rule, but the rule was right.

  - id: flags
    title: Repair the flags
    text: |-
      The other two mistakes are in the flags. Repair them:

      - Each Prometheus needs its own data directory.
      - The two Alertmanagers must form one cluster.

      Choose the node to change. {{do flag NODE NAME=VALUE}}. After your change, {{do restart NODE}}.
    takeaway: Prometheus servers must share no data directory. Alertmanagers must know each other.
    kind: repair
    production: editor /etc/default/prometheus && systemctl restart prometheus
    anchor: {kind: flags.changed}
    solve:
      - args.set: {node: prometheus-2, args: {storage.tsdb.path: /data-2}}
      - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
      - restart: {node: prometheus-2}
      - restart: {node: alertmanager-2}
      - run_until: {check: c6}
      - run_until: {check: c7}
    checks:
      - id: c6
        title: Each Prometheus has its own directory
        points: 6
        config: {at: [prometheus-1, prometheus-2], flag: storage.tsdb.path, differs: true, in_use: true}
        eventually: {within: 15m}
        pass: A Prometheus with a new directory starts without the old data.
        fail:
          - when: {config: {at: [prometheus-1, prometheus-2], flag: storage.tsdb.path, differs: true}}
            say: The flags are right, but a Prometheus is still running with the old one. {{do restart NODE}}.
          - when: {event: {kind: flags.changed, at: prometheus-2}}
            say: That is still the directory of prometheus-1.
          - say: Both still write to the same directory.
      - id: c7
        title: The cluster has 2 members
        points: 9
        am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
        eventually: {within: 15m}
        pass: They are one cluster. In production, each Alertmanager should have the addresses of all its peers.
        fail:
          - when: {any: [{config: {at: alertmanager-1, flag: cluster.peer, has: ":9093"}}, {config: {at: alertmanager-2, flag: cluster.peer, has: ":9093"}}]}
            say: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
          - when: {any: [{config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-2:9094", in_use: true}}, {config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-1:9094", in_use: true}}]}
            say: The new flag is in use. Wait until both Alertmanagers are ready.
            progress: true
          - when: {any: [{config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-2:9094"}}, {config: {at: alertmanager-2, flag: cluster.peer, reaches: "alertmanager-1:9094"}}]}
            say: The flag is right. Restart this Alertmanager, and wait until it is ready.
            progress: true
          - say: Each Alertmanager still sees only 1 member.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {failures: [kill], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever server was killed.
    hints:
      - {after: 60s, say: "On **prometheus-2**, set `--storage.tsdb.path=/data-2`. On **alertmanager-2**, add `--cluster.peer=alertmanager-1:9094`. {{do restart prometheus-2 alertmanager-2}}."}
      - {after: 90s, cost: 2, shows: line, say: "The flags are `--storage.tsdb.path` of **prometheus-2**, and `--cluster.peer`, which **alertmanager-2** lacks."}
    demo:
      scenes:
        - id: lines
          before: restart
          file: {name: flags}
          lead: The repair of mistakes 3 and 4
          say: alertmanager-2 gets a peer, and prometheus-2 its own directory. We will restart both.
          notes: Here port 9094 is right. A reload is not enough, because flags are read only at the start.

  - id: proof
    title: Repeat the test
    text: Repeat the first test. {{do stop alertmanager-1}}. After that, {{do stop app}}.
    takeaway: The test that revealed the problem also proves the repair.
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: alertmanager-1}
      - wait: 500ms # a real Alertmanager takes a moment to stop
      - stop: {node: app}
      - run_until: {check: c8}
    checks:
      - id: c8
        title: One notification from alertmanager-2
        points: 15
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}, from: alertmanager-2}
        count: {min: 1, max: 1, window: {workshop: [40s, 70s], classroom: [4s, 7s]}}
        tolerance: 2s
        pass: alertmanager-2 sent one notification, {{elapsed}} after the stop. Now the pair survives the loss of one Alertmanager.
        fail:
          - when: {all: [{node: {name: alertmanager-1, state: running}}, {node: {name: app, state: stopped}}]}
            say: alertmanager-1 is running, so it may notify first. {{do again}}, and stop alertmanager-1 before you stop app.
          - say: alertmanager-2 sent {{count}} notifications. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          cards: members
          point: [alertmanager-1, app]
          say: Now the Alertmanagers see each other. We will stop alertmanager-1 and the app again.
          notes: It is tempting to stop here. But two members do not prove that alerts reach both.
        - id: arrives
          on: {kind: alert.received, at: alertmanager-2, status: firing, match: {instance: "app:8080"}}
          after: 300ms
          point: [alertmanager-2]
          alerts: [app]
          say: This time, the alert reaches alertmanager-2.
          notes: The corrected address did this. People credit the new cluster, but gossip carries no alerts.
        - id: notified
          at: end
          point: [webhook]
          alerts: [app]
          say: alertmanager-2 has notified, although alertmanager-1 is stopped.
          notes: The same test now passes. It covers only this server, so repeat it for the other three.

finish:
  text: >-
    Valid files can still make a broken pair, so test yours with a real failure.


    `promtool check config` and `amtool check-config` read one file at a time. They find none of the four mistakes, because each file is valid.


    `halab check` reads all files together and finds three of them. No program can know that nobody has installed a node_exporter.
grading: {pass: 70}
