halab: 2
id: watch-the-watchers
title: Who watches the watchers?
locale: en
level: intermediate
minutes: 12
objectives:
  - Write four rules that notice a broken pair
  - Know which metric reveals which fault
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

timings:
  workshop:
    values: {steady: 35s}
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    values: {steady: 4s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 2s, global.evaluation_interval: 1s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 5s}

like: {alertmanager: "0.33", prometheus: "3.5"}

# The app is off: rules about the monitoring must not fire for it.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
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
    app: {kind: receiver, start: false}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: both Prometheus servers can scrape all four programs
    prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(up{job="ha"} == 1)', op: "==", value: 4}
    eventually: {within: 60s}

demo:
  intro: Half of a pair can fail without anybody noticing. Four rules make the pair watch itself.
  summary: A pair stays redundant only if rules on both servers report each failure of its parts.

narration:
  - on: {kind: link.changed, match: {state: cut, from: alertmanager-1, to: alertmanager-2}}
    when: {node: {name: [alertmanager-1, alertmanager-2, prometheus-1, prometheus-2], state: running}}
    say: All four programs still answer. Only the two Alertmanagers cannot reach each other.
    demo: false
  - on: {kind: alert.firing, match: {alertname: ClusterTooSmall}}
    when:
      all:
        - node: {name: [alertmanager-1, alertmanager-2], state: running}
        - newest: {kind: member.failed, not_followed_by: member.joined} # a wrong rule can fire in a complete cluster
    say: Each Alertmanager publishes how many members it sees. The alert fired because this number was too small.

steps:
  - id: write
    title: Write four rules
    text: |-
      When one half of a pair fails, the other keeps working, so nobody notices. Four rules can detect that.

      1. {{do edit prometheus-1 rules.yml}}.
      2. In `rules.yml`, replace each `vector(0) == 1` with an expression that matches the rule's summary.
      3. {{do reload prometheus-1}}. The lab then tests your rules by simulating faults.

      Useful metrics start with `up`, `alertmanager_cluster`, `alertmanager_config` or `prometheus_notifications`. To explore them, {{do query prometheus-1 EXPR}}.

      **app** is stopped on purpose. Your rules must not fire for it.
    takeaway: Prometheus and Alertmanager publish metrics about themselves. You can alert on them.
    kind: repair
    production: promtool check rules rules.yml && systemctl reload prometheus
    anchor: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, source: rules-written.yml}
      - reload: {node: prometheus-1}
      - run_until: {check: c1}
      - run_until: {check: c2}
    checks:
      - id: c1
        title: Four expressions
        points: 5
        all:
          - config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, in_use: true}
          - not: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, has: vector(0)}}
          - prom.rules: {at: prometheus-1, file: /etc/prometheus/rules.yml}
          - prom.query: {at: prometheus-1, expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', op: "==", value: 0} # also of the rules before
        eventually: {within: 30m}
        pass: prometheus-1 uses your four expressions.
        fail:
          - when: {all: [{event: {kind: config.reloaded, at: prometheus-1, match: {ok: "false"}}}, {not: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, in_use: true}}}]}
            say: prometheus-1 rejected the file and still uses the old one. Its log names the line with the mistake.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, has: cluster_failed_peers}}
            say: This number stays above 0 for six hours after you remove a member properly. Look for the number of members instead.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, has: absent(up}}
            say: absent(up) is true only if there is no “up” series at all. For a stopped program there is one, and its value is 0.
          - when: {not: {prom.rules: {at: prometheus-1, file: /etc/prometheus/rules.yml}}}
            say: A rule names a metric or a label for which there is no series. Query each metric with its labels to find the typing error.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, has: vector(0)}}
            say: At least one rule still has the old expression.
          - when: {not: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, in_use: true}}}
            say: prometheus-1 has not read the new rules yet. {{do reload prometheus-1}}.
          - when: {all: [{event: {kind: node.started, at: prometheus-1}}, {not: {event: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}}}]}
            say: prometheus-1 read the rules when it started. {{do reload prometheus-1}}, so that they are checked.
          - when: {prom.alert: {at: prometheus-1, state: firing}}
            say: A rule has fired although nothing is broken. {{do alerts prometheus-1}}. If it is still firing, correct it and reload.
          - say: Wait until prometheus-1 has evaluated the new rules.
      - id: c2
        title: No new alert fires
        points: 5
        any:
          - event: {kind: alert.firing, at: prometheus-1}
          - config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, has: vector(0)}
          - node: {name: prometheus-1, state: stopped}
        never: {until: {workshop: 35s, classroom: 6s}}
        guard: true
        pass: No rule has started to fire since the reload.
        fail:
          - when: {node: {name: prometheus-1, state: stopped}}
            say: prometheus-1 is stopped, so no rule is evaluated. Start it, and {{do again}}.
          - when: {prom.alert: {at: prometheus-1, match: {instance: "app:8080"}, state: firing}}
            say: An alert is firing for app, which is not part of the monitoring. It ends soon after you reload a rule that is limited to job="ha".
          - when: {prom.alert: {at: prometheus-1, state: firing}}
            say: A rule fires although nothing is broken. {{do alerts prometheus-1}} to see which one. Check its comparison, and reload.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, has: vector(0)}}
            say: At least one rule still has the old expression. Complete it, and reload.
          - say: A rule fired although nothing is broken. Check its expression, and reload.
      - id: reports
        title: Your rules report failures in a copy of the cluster
        points: 0
        drill:
          promises: [noticed]
          trials:
            - kill: prometheus-2
            # The promise “noticed” is not enough here: ClusterTooSmall alone would keep it.
            - title: alertmanager-1 is killed
              do: [{kill: alertmanager-1}]
              anchor: {kind: node.stopped, at: alertmanager-1}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-1, match: {alertname: ProgramDown, instance: "alertmanager-1:9093"}, state: firing}
                  eventually: {within: 6m}
                  fail:
                    - when: {prom.alert: {at: prometheus-1, match: {alertname: ProgramDown}, state: firing}}
                      say: ProgramDown fired, but did not name the program that is down. Keep the label “instance”.
                    - say: ProgramDown did not fire. It has to cover the Alertmanagers, too.
                - &small1
                  id: small
                  prom.alert: {at: prometheus-1, match: {alertname: ClusterTooSmall}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: ClusterTooSmall did not fire. It has to watch both Alertmanagers.}]
            - title: alertmanager-2 is killed
              do: [{kill: alertmanager-2}]
              anchor: {kind: node.stopped, at: alertmanager-2}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-1, match: {alertname: ProgramDown, instance: "alertmanager-2:9093"}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: "ProgramDown did not fire. It has to cover the Alertmanagers, too."}]
                - *small1
            - cut: [alertmanager-1, alertmanager-2]
            - title: alertmanager-2 alone loads a new file
              do:
                - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: 7h}
                - reload: alertmanager-2
              anchor: {kind: config.reloaded, at: alertmanager-2}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-1, match: {alertname: ConfigsDiffer}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: "ConfigsDiffer did not fire."}]
            - title: Both Alertmanagers load the same new file
              do:
                - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: 7h}
                - reload: alertmanager-1
                - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: 7h}
                - reload: alertmanager-2
                - wait: {workshop: 35s, classroom: 6s}
                - stop: app
              anchor: {kind: node.stopped, at: app}
              checks:
                - id: quiet
                  prom.query: {at: prometheus-1, expr: 'count(ALERTS{alertname="ConfigsDiffer"}) or vector(0)', op: "==", value: 0}
                  always: {for: 3s}
                  fail: [{say: "ConfigsDiffer was active although both files were equal. Count the different hashes, not their changes."}]
            - title: A Prometheus loses one address
              do:
                - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-one-address.yml}
                - reload: prometheus-2
                - wait: {workshop: 45s, classroom: 12s} # the metric is 0 for a moment after each reload
                - stop: app
              anchor: {kind: node.stopped, at: app}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-1, match: {alertname: TooFewAddresses}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: TooFewAddresses must keep firing while a Prometheus knows only one Alertmanager.}]
            - title: prometheus-1 loses both addresses
              do:
                - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, value: "{}"}
                - reload: prometheus-1
              anchor: {kind: config.reloaded, at: prometheus-1}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-1, match: {alertname: TooFewAddresses}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: "TooFewAddresses must also fire when a Prometheus knows no Alertmanager at all."}]
        pass: Your rules reported each fault, and ignored the correct update.
    hints:
      - {after: 60s, say: 'Every program describes its state on `/metrics`. For an Alertmanager, look for `cluster` and `config`. For a Prometheus, look for `notifications`. The query `group by (__name__) ({__name__=~"alertmanager_cluster.*"})` lists such names.'}
      - {after: 90s, say: "Try your expressions first: {{do query prometheus-1 EXPR}}. `alertmanager_cluster_members` returns one number for each Alertmanager."}
      - {after: 180s, say: "`up{job=\"ha\"} == 0`, `alertmanager_cluster_members < 2`, `count(count_values(\"hash\", alertmanager_config_hash)) > 1`, `prometheus_notifications_alertmanagers_discovered < 2`"}
    demo:
      lead: We gave prometheus-1 four rules, and tested them in a copy of the cluster.
      show: trials

  - id: both
    title: Copy them to the other server
    text: |-
      1. {{do show prometheus-1 rules.yml}}. Copy all of `rules.yml`.
      2. {{do edit prometheus-2 rules.yml}}. Replace its `rules.yml` with your copy.
      3. {{do reload prometheus-2}}.
    takeaway: Prometheus servers do not share their rules. Each loads its own file.
    kind: repair
    production: scp rules.yml prometheus-2:/etc/prometheus/ && ssh prometheus-2 systemctl reload prometheus
    anchor: {kind: config.reloaded, at: prometheus-2, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, source: rules-written.yml}
      - reload: {node: prometheus-2}
      - run_until: {check: c3}
    checks:
      - id: c3
        title: prometheus-2 has the rules
        points: 5
        all:
          - config: {at: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.3.expr, in_use: true}
          - not: {config: {at: prometheus-2, file: /etc/prometheus/rules.yml, path: groups, has: vector(0)}}
          - prom.rules: {at: prometheus-2, file: /etc/prometheus/rules.yml}
        eventually: {within: 30m}
        pass: prometheus-2 uses your four expressions.
        fail:
          - when: {all: [{event: {kind: config.reloaded, at: prometheus-2, match: {ok: "false"}}}, {not: {config: {at: prometheus-2, file: /etc/prometheus/rules.yml, in_use: true}}}]}
            say: prometheus-2 rejected the file and still uses the old one. Its log names the line with the mistake.
          - when: {not: {prom.rules: {at: prometheus-2, file: /etc/prometheus/rules.yml}}}
            say: A rule names a metric or a label for which there is no series. Query each metric with its labels to find the typing error.
          - when: {config: {at: prometheus-2, file: /etc/prometheus/rules.yml, path: groups, has: vector(0)}}
            say: At least one rule of prometheus-2 still has the old expression.
          - when: {all: [{event: {kind: node.started, at: prometheus-2}}, {not: {event: {kind: config.reloaded, at: prometheus-2, match: {ok: "true"}}}}]}
            say: prometheus-2 read the rules when it started. {{do reload prometheus-2}}, so that they are checked.
          - say: prometheus-2 has not read the new rules yet. {{do reload prometheus-2}}.
      - id: reports-too
        title: Your rules report failures in a copy of the cluster
        points: 0
        drill:
          promises: [noticed]
          trials:
            - kill: prometheus-1
            - title: alertmanager-2 is killed
              do: [{kill: alertmanager-2}]
              anchor: {kind: node.stopped, at: alertmanager-2}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-2, match: {alertname: ProgramDown, instance: "alertmanager-2:9093"}, state: firing}
                  eventually: {within: 6m}
                  fail:
                    - when: {prom.alert: {at: prometheus-2, match: {alertname: ProgramDown}, state: firing}}
                      say: ProgramDown fired, but did not name the program that is down. Keep the label “instance”.
                    - say: ProgramDown did not fire. It has to cover the Alertmanagers, too.
                - &small2
                  id: small
                  prom.alert: {at: prometheus-2, match: {alertname: ClusterTooSmall}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: ClusterTooSmall did not fire. It has to watch both Alertmanagers.}]
            - title: alertmanager-1 is killed
              do: [{kill: alertmanager-1}]
              anchor: {kind: node.stopped, at: alertmanager-1}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-2, match: {alertname: ProgramDown, instance: "alertmanager-1:9093"}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: "ProgramDown did not fire. It has to cover the Alertmanagers, too."}]
                - *small2
            - title: A Prometheus loses one address
              do:
                - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-one-address.yml}
                - reload: prometheus-1
                - wait: {workshop: 45s, classroom: 12s} # the metric is 0 for a moment after each reload
                - stop: app
              anchor: {kind: node.stopped, at: app}
              checks:
                - id: fires
                  prom.alert: {at: prometheus-2, match: {alertname: TooFewAddresses}, state: firing}
                  eventually: {within: 6m}
                  fail: [{say: TooFewAddresses must keep firing while a Prometheus knows only one Alertmanager.}]
        pass: prometheus-2 reported the loss of its peer.
    demo:
      scenes:
        - id: copy
          before: config.set
          point: [prometheus-2]
          lead: Prometheus servers do not share their rules. Each loads its own file.
          say: We will copy the four rules to prometheus-2.
          notes: Many expect a pair to synchronize its files. The two servers only scrape each other.

  - id: death
    title: A program crashes
    text: Start with the simplest fault. {{do kill alertmanager-2}}.
    takeaway: When a program is down, its scrape fails and “up” becomes 0.
    kind: do
    production: systemctl kill -s KILL prometheus-alertmanager && systemctl stop prometheus-alertmanager
    anchor: {kind: node.stopped, node_kind: alertmanager}
    solve:
      - kill: {node: alertmanager-2}
      - run_until: {check: c4}
    checks:
      - id: c4
        title: ProgramDown is firing
        points: 15
        prom.alert: {at: [prometheus-1, prometheus-2], match: {alertname: ProgramDown, instance: "{{stopped.web}}"}, state: firing}
        eventually: {within: {workshop: 30s, classroom: 3s}}
        tolerance: 2s
        pass: The alert is firing on both servers after {{elapsed}}.
        fail:
          - when: {any: [{config: {at: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.for}}, {config: {at: prometheus-2, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.for}}]}
            say: A “for” is good practice, but it makes you wait here. Remove it, reload both servers, start the Alertmanager, and kill it again.
          - when: {any: [{node: {name: prometheus-1, state: away}}, {node: {name: prometheus-2, state: away}}]}
            say: A Prometheus is not running. Start it, and kill alertmanager-2 instead.
          - say: ProgramDown is not firing on both servers. Correct the rule on both, start the Alertmanager, and kill it again.
    hints:
      - {after: 60s, say: "`up` is 0 when a program does not answer a scrape."}

  - id: back
    title: Repair it
    text: "Start the Alertmanager that you stopped: {{do start NODE}}. Wait until no alert is firing."
    takeaway: Once you repair the cause, the alerts resolve by themselves.
    kind: do
    # Not the start: a restart in the step before would earn the points of this one.
    anchor: {kind: alert.resolved, match: {alertname: ProgramDown}}
    solve:
      - start: {node: stopped}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: No alert is firing
        points: 5
        all:
          - am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
          - prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', op: "==", value: 0}
        eventually: {within: 15m}
        pass: All four programs are running, and no rule fires.
        fail:
          - say: An alert is still firing, or the Alertmanagers do not see each other.
    demo:
      show: story

  - id: predict
    title: Predict
    text: >-
      Next, you cut the link between the two Alertmanagers. All four programs keep running, and both Prometheus servers can still scrape them.
    demo:
      lead: The link between the Alertmanagers will be cut. All four programs keep running.
    kind: predict
    solve:
      - answer: {id: guess, value: ClusterTooSmall}
    checks:
      - id: q1
        title: Which rule fires?
        points: 5
        answer:
          id: guess
          ask: Which of your rules will fire?
          choices: {ProgramDown: ProgramDown, ClusterTooSmall: ClusterTooSmall, both: Both of them, none: Neither of them}
          one_of: [ProgramDown, ClusterTooSmall, both, none]
          truth: {choice: ClusterTooSmall, check: c7}
          was: {both of them: both}
        pass: Saved. Now try it.

  - id: cut
    title: The cluster is split
    text: "{{do partition alertmanager-1 alertmanager-2}}. Watch the alerts of both Prometheus servers: {{do alerts NODE}}."
    takeaway: The number of members that each Alertmanager sees reveals a split cluster.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep '^alertmanager_cluster_members'
      look: Each line comes from one Alertmanager. `alertmanager_cluster_members 1` means that it answers, but sees only itself.
    kind: do
    production: >-
      for a in alertmanager-1 alertmanager-2; do ssh $a nft -f - <<<'table inet cut { chain in { type filter hook input priority 0; th dport 9094 drop; }; }'; done
    anchor: {kind: link.changed, match: {state: cut}}
    solve:
      - partition: {a: alertmanager-1, b: alertmanager-2}
      - run_until: {check: c6}
      - run_until: {check: c7}
    checks:
      - id: c6
        title: What ProgramDown does
        points: 5
        not: {prom.alert: {at: any, match: {alertname: ProgramDown}, state: firing}}
        always: {for: {workshop: 50s, classroom: 9s}} # until ClusterTooSmall has reached the webhook
        guard: true
        pass: It does not fire. All four programs answer, so their “up” is 1 and cannot reveal a split cluster.
        fail:
          - say: ProgramDown is firing. Start all programs and restore all links. Then cut only the link between the Alertmanagers.
      - id: c7
        title: What ClusterTooSmall does
        points: 20
        prom.alert: {at: [prometheus-1, prometheus-2], match: {alertname: ClusterTooSmall}, state: firing}
        eventually: {within: {workshop: 40s, classroom: 8s}}
        tolerance: 3s
        pass: ClusterTooSmall is firing on both servers, {{elapsed}} after the cut. Each Alertmanager still answers, but no longer sees its peer.
        fail:
          - when: {all: [{event: {kind: link.changed, match: {state: cut}}}, {not: {any: [{event: {kind: link.changed, from: alertmanager-1, to: alertmanager-2}}, {event: {kind: link.changed, from: alertmanager-2, to: alertmanager-1}}]}}]}
            say: You cut another link. Restore it, and cut the one between the two Alertmanagers.
          - when: {all: [{event: {kind: link.changed, match: {state: healthy}}}, {am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}}, {not: {event: {kind: member.failed}}}]}
            say: You restored the link before the Alertmanagers had noticed the cut. Cut it again, and leave it cut.
          - say: ClusterTooSmall is not firing on both servers. Correct the rule on both, restore the link, and cut it again.
    hints:
      - {after: 45s, say: "`alertmanager_cluster_members` is the number of members that an Alertmanager sees, including itself."}

  - id: differ
    title: Different configurations
    text: |-
      First {{do heal alertmanager-1 alertmanager-2}}.

      Now play a colleague who updates **alertmanager-2** and forgets the other Alertmanager. Your goal: `ConfigsDiffer` fires on both Prometheus servers.
    takeaway: Alertmanagers do not compare their configurations. Your rule has to do that.
    demo:
      lead: We restored the link, and changed repeat_interval on alertmanager-2 only.
    kind: do
    production: curl -sS --fail-with-body -X POST http://alertmanager-2:9093/-/reload
    anchor: {kind: config.reloaded, at: alertmanager-2, match: {ok: "true"}}
    solve:
      - heal: {a: alertmanager-1, b: alertmanager-2}
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.repeat_interval, value: 3h}
      - reload: {node: alertmanager-2}
      - run_until: {check: c8}
    checks:
      - id: c8
        title: ConfigsDiffer is firing
        points: 15
        prom.alert: {at: [prometheus-1, prometheus-2], match: {alertname: ConfigsDiffer}, state: firing}
        eventually: {within: {workshop: 35s, classroom: 4s}}
        tolerance: 3s
        pass: The alert is firing on both servers, {{elapsed}} after the reload. Neither Alertmanager notices this by itself.
        fail:
          - when: {event: {kind: config.changed, at: alertmanager-1}}
            say: You changed the file of alertmanager-1. Undo this, reload, and change the file of alertmanager-2.
          - when: {all: [{event: {kind: config.reloaded, at: alertmanager-2, match: {ok: "false"}}}, {not: {config: {at: alertmanager-2, file: /etc/alertmanager/config.yml, in_use: true}}}]}
            say: alertmanager-2 rejected the file and still uses the old one. Its log names the line with the mistake.
          - when: {all: [{event: {kind: config.reloaded, at: alertmanager-2}}, {not: {event: {kind: config.changed, at: alertmanager-2}}}]}
            say: alertmanager-2 has read the same file as before. Change a value, and reload it again.
          - when: {all: [{event: {kind: node.started, at: alertmanager-2}}, {event: {kind: config.changed, at: alertmanager-2}}, {not: {event: {kind: config.reloaded, at: alertmanager-2}}}]}
            say: alertmanager-2 read its file when it started. {{do reload alertmanager-2}}, so that the alert is checked.
          - say: ConfigsDiffer is not firing on both servers. Correct the rule on both, and reload alertmanager-2 again.
      - id: c10
        title: The cluster is complete
        points: 0
        am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
        eventually: {within: 30m}
        pass: Both Alertmanagers see each other again.
        fail:
          - when: {am.cluster: {at: any, members: 1}}
            say: The Alertmanagers do not see each other yet. If their link is still cut, {{do heal alertmanager-1 alertmanager-2}}.
          - say: The Alertmanagers do not see each other.
    hints:
      - {after: 45s, say: "{{do edit alertmanager-2}}. Set `repeat_interval` to `3h`, then {{do reload alertmanager-2}}."}
      - {after: 60s, say: "`count_values(\"hash\", alertmanager_config_hash)` returns one element for each different configuration. Count them."}

  - id: forget
    title: A missing address
    text: |-
      The last fault is a missing address. Your goal: **prometheus-1** sends its alerts to only one Alertmanager, but still scrapes both. Does `TooFewAddresses` fire?

      You can leave the file of alertmanager-2 as it is.
    takeaway: A Prometheus can look healthy while it knows only one Alertmanager.
    try:
      run: curl -sS http://127.0.0.1:9090/metrics http://127.0.0.1:9091/metrics | grep '^prometheus_notifications_alertmanagers'
      look: Each line comes from one Prometheus. `discovered 1` means that it sends its alerts to only one Alertmanager.
    kind: do
    production: systemctl reload prometheus
    anchor: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-one-address.yml}
      - reload: {node: prometheus-1}
      - run_until: {check: c9}
    checks:
      - id: c9
        title: TooFewAddresses is firing
        points: 15
        all:
          - prom.alert: {at: [prometheus-1, prometheus-2], match: {alertname: TooFewAddresses, instance: "prometheus-1:9090"}, state: firing}
          # The metric is 0 for a moment after a reload. A rule that fires only then does not count.
          - prom.query: {at: [prometheus-1, prometheus-2], expr: 'min_over_time(prometheus_notifications_alertmanagers_discovered{instance="prometheus-1:9090"}[{{steady}}]) and on (instance) ALERTS{alertname="TooFewAddresses", alertstate="firing"}', op: "==", value: 1}
        eventually: {within: {workshop: 75s, classroom: 12s}}
        tolerance: 3s
        pass: The alert is firing on both servers. If its only Alertmanager failed now, the alerts of prometheus-1 would reach nobody.
        fail:
          - when: {not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "alertmanager-"}}}
            say: The file of prometheus-1 has no Alertmanager left. Keep one address below alerting, and reload.
          - when:
              all:
                - event: {kind: config.reloaded, at: prometheus-1}
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "alertmanager-1"}
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "alertmanager-2"}
            say: prometheus-1 still has both addresses. Delete one below alerting, not those below scrape_configs, and reload.
          - when: {all: [{event: {kind: node.started, at: prometheus-1}}, {event: {kind: config.changed, at: prometheus-1}}, {not: {event: {kind: config.reloaded, at: prometheus-1}}}]}
            say: prometheus-1 read its file when it started. {{do reload prometheus-1}}, so that the alert is checked.
          - say: TooFewAddresses is not firing on both servers. Correct the rule on both, and reload prometheus-1 again.
    hints:
      - {after: 45s, say: "{{do edit prometheus-1 prometheus.yml}}. In `prometheus.yml`, delete the line with `alertmanager-2:9093` below `alerting`. Then {{do reload prometheus-1}}."}
      - {after: 60s, say: "`prometheus_notifications_alertmanagers_discovered` is the number of Alertmanagers that a Prometheus sends its alerts to."}
    demo:
      lead: We removed one Alertmanager from the configuration of prometheus-1.
      charts:
        - title: Alertmanagers that each server knows
          at: prometheus-2
          expr: prometheus_notifications_alertmanagers_discovered

  - id: why
    title: The rules on both servers
    text: Both servers have the same four rules. Alertmanager combines their alerts, so you are notified only once.
    takeaway: A Prometheus that is down evaluates no rules. The other must report it.
    kind: explain
    solve:
      - answer: {id: why, value: self}
    checks:
      - id: e1
        title: Why both need them
        points: 5
        answer:
          id: why
          ask: Why is it not enough to have these rules on one server?
          choices:
            self: A server cannot report its own failure
            four: A server cannot scrape its own metrics
            two: An alert only counts when two servers send it
          is: self
          wrong:
            four: It can, as long as it runs. What happens to these rules when this server stops?
            two: One server is enough. Alertmanager does not ask for a second opinion.
          was:
            a server does not tell of its own death: self
            one server cannot scrape four programs: four
            an alert counts only when two servers send it: two
        pass: Right. If both servers fail, nobody can send an alert any more. A heartbeat to an outside service reveals this.
    demo:
      lead: Both servers have the same four rules.

finish:
  text: |-
    `up` shows that a program does not answer. A split cluster, different configurations, and a missing address each have a metric of their own.

    In production, add `for: 5m` to each rule, so that a restart does not cause a notification.
grading: {pass: 70}
