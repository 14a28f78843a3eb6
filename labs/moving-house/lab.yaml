halab: 2
id: moving-house
title: Move an Alertmanager to a new address
locale: en
level: intermediate
minutes: 10
objectives:
  - Replace an Alertmanager by one at another address, without a false notification
  - Name the three places that must know the new address
runtimes: [loopback, simulated]
seed: 42
picture: [silences, phone]

timings:
  workshop:
    values: {quiet: 120 s}
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    values: {quiet: 16 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 8s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 5s}

like: {alertmanager: "0.33", prometheus: "3.5"}

# True of alertmanager-3 until Prometheus knows its address.
expect: alertmanager-not-told

# For up to five seconds after its list of Alertmanagers has changed, a Prometheus knows none. With a shorter resend-delay
# the alert would end meanwhile. The app is down from the beginning, so that an alert fires all the time.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager}
    prometheus:
      files: {/etc/prometheus/prometheus.yml: ../../conf/course/prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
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
    alertmanager-3:
      kind: alertmanager
      start: false
      args: {cluster.peer-name: alertmanager-3, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9095}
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
    title: the two Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: the webhook was notified that the app is down
    notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}}
    eventually: {within: 2m}

demo:
  intro: alertmanager-3 is to replace alertmanager-2, while an alert is firing and nothing may get lost.
  summary: In a safe move, the new Alertmanager joins and gets alerts before the old one leaves.

narration:
  - on: {kind: member.joined, at: alertmanager-3}
    when: {any: [{event: {kind: member.joined, at: alertmanager-3, match: {member: alertmanager-1}}}, {event: {kind: member.joined, at: alertmanager-3, match: {member: alertmanager-2}}}]}
    say: alertmanager-3 joined the cluster. It received the silences and the notification log from its peers.
    demo: false
  - on: {kind: alert.received, at: alertmanager-3, status: firing}
    when:
      all:
        - node: {name: webhook, state: running}
        - event: {kind: cluster.settled, at: alertmanager-3}
        - not: {event: {kind: link.changed}}
    say: The first alert arrives at alertmanager-3. Now it could notify, too.
    demo: false
  - on: {kind: member.left, match: {member: alertmanager-2}}
    when: {not: {event: {kind: link.changed}}}
    say: alertmanager-2 left the cluster properly, so its peers know at once.
    demo: false

steps:
  - id: silence
    title: Create a silence first
    text: >-
      **alertmanager-2** has to move to a new machine with another address. There it will be called **alertmanager-3**.
      Nothing may get lost. To test this, create a silence for `alertname="Backup"`: {{do silence alertmanager-2 alertname=Backup}}.
    takeaway: Silences are state that a move must not lose.
    kind: do
    production: >-
      amtool --alertmanager.url=http://alertmanager-2:9093 silence add alertname=Backup --duration=2h --comment="new disks"
    anchor: {kind: silence.created}
    solve:
      - silence.create: {at: alertmanager-2, match: {alertname: Backup}, for: 2h, comment: new disks}
      - run_until: {check: c1}
    checks:
      - id: c1
        title: alertmanager-2 has the silence
        points: 4
        all:
          - am.silence: {at: alertmanager-2, covers: {alertname: Backup}, state: active}
          - not: {am.silence: {at: alertmanager-2, covers: &appDown {alertname: AppDown, job: app, instance: "app:8080", severity: page}, state: active}}
          - not: &hidesOthers {am.silence: {at: alertmanager-2, covers_any: [{alertname: DiskFull}, {alertname: BrokerDown}], state: active}}
        eventually: {within: 15m}
        pass: An alert is firing, too. Watch whether the silence and the alert both reach the new machine.
        fail:
          - when: {am.silence: {at: any, covers: *appDown, state: active}}
            say: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence.
          - when: *hidesOthers
            say: A silence hides other alerts, too. Expire it, and silence only alertname="Backup".
          - when: {all: [{am.silence: {at: alertmanager-2, match: {alertname: Backup}, state: active}}, {not: {am.silence: {at: alertmanager-2, covers: {alertname: Backup}, state: active}}}]}
            say: This silence covers only some Backup alerts. Create one with only the matcher alertname="Backup".
          - when: {all: [{am.silence: {at: any, state: active}}, {not: {am.silence: {at: alertmanager-2, covers: {alertname: Backup}, state: active}}}]}
            say: There is a silence, but not for alertname="Backup". Compare its matcher letter by letter.
          - say: There is no active silence for the alertname Backup, with a capital B.

  - id: in
    title: Start the new Alertmanager
    text: "{{do start alertmanager-3}}. Its flag `--cluster.peer` has the address of **alertmanager-1**."
    takeaway: A new Alertmanager gets the silences from its peers when it joins.
    kind: do
    production: >-
      sed -i 's/^ARGS="/&--cluster.peer=alertmanager-1:9094 /' /etc/default/prometheus-alertmanager && systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-3}
    solve:
      - start: {node: alertmanager-3}
      - run_until: {check: c2}
      - run_until: {check: c3}
    checks:
      - id: c2
        title: The cluster has 3 members
        points: 5
        am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3}
        eventually: {within: 15m}
        pass: All three Alertmanagers see each other.
        fail:
          - say: Not all three Alertmanagers see each other. Leave the old ones running until the move is complete.
      - id: c3
        title: alertmanager-3 has the silence
        points: 5
        am.silence: {at: alertmanager-3, covers: {alertname: Backup}, state: active}
        eventually: {within: 15m}
        pass: It was there {{elapsed}} after the start. You did not have to copy any files.
        fail:
          - when: {not: {am.silence: {at: alertmanager-1, covers: {alertname: Backup}, state: active}}}
            say: The silence is no longer active. Create it again.
          - say: alertmanager-3 does not have the silence yet.

  - id: empty
    page: alerts
    title: Where are the alerts?
    text: |-
      An alert has been firing all the time, but the new Alertmanager does not have it. Compare:

      1. {{do alerts alertmanager-1}}.
      2. {{do alerts alertmanager-3}}.
    takeaway: Alertmanagers do not share alerts. Prometheus must send them to each one.
    kind: explain
    solve:
      - answer: {id: empty, value: not-told}
    checks:
      - id: e1
        title: The missing alert
        points: 10
        answer:
          id: empty
          ask: Why does alertmanager-3 have the silence, but not the alert?
          choices:
            not-told: No Prometheus sends alerts to it
            slow: Alerts travel more slowly than silences
            settling: It accepts no alerts until it settles
          is: not-told
          wrong:
            slow: Alertmanagers never send each other alerts. They exchange only silences and the notification log.
            settling: An Alertmanager that is not ready does not notify, but it already accepts alerts.
          was:
            no Prometheus knows it: not-told
            alerts travel more slowly than silences: slow
            it has to settle first: settling
        pass: Yes. Prometheus sends alerts only to the addresses in its configuration.
    demo:
      lead: An alert has been firing all the time, but the new Alertmanager does not have it.

  - id: servers
    title: Add the new address
    text: |-
      Make both Prometheus servers send their alerts to **alertmanager-3**, too. The old Alertmanagers are still running, so they must keep receiving every alert.

      Each Prometheus has its own files. To change them, {{do edit NODE prometheus.yml}}. Then {{do reload NODE}}.
    takeaway: During a move, Prometheus needs both the old address and the new one.
    try:
      run: curl -sS http://127.0.0.1:9090/api/v1/alertmanagers | grep -o 'http://[^/]*'
      look: These are the addresses to which prometheus-1 sends its alerts. `alertmanager-3` is missing until you add it, although it is in the cluster.
    kind: repair
    production: promtool check config prometheus.yml && systemctl reload prometheus
    anchor: {kind: alert.post_ok, at: prometheus-2, to: alertmanager-3}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-both-addresses.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-both-addresses.yml}
      - reload: {node: prometheus-1}
      - reload: {node: prometheus-2}
      - run_until: {check: c4}
      - run_until: {check: c12}
    checks:
      - id: c4
        title: Both send to all three Alertmanagers
        points: 12
        all:
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}
          - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-2}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-3}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-2}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-3}, not_followed_by: config.reloaded}
          - metric: {at: [prometheus-1, prometheus-2], name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 3}
        eventually: {within: 15m}
        pass: alertmanager-3 receives every alert, and alertmanager-2 still does.
        fail:
          - when: {any: [{metric: {at: prometheus-1, name: prometheus_config_last_reload_successful, op: "==", value: 0}}, {metric: {at: prometheus-2, name: prometheus_config_last_reload_successful, op: "==", value: 0}}]}
            say: A Prometheus refused its file and keeps the old configuration. Its log names the line with the mistake.
          - when: {any: [{config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9094"}}, {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9094"}}]}
            say: Port 9094 is for gossip between Alertmanagers. Alerts that are sent there are lost. Use port 9093.
          - when:
              any:
                - all:
                    - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: alertmanager-3}
                    - not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093"}}
                - all:
                    - config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, has: alertmanager-3}
                    - not: {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093"}}
            say: Check the new address. alertmanager-3 receives alerts on port 9093, like the other two. Use alertmanager-3:9093.
          - when:
              any:
                - all:
                    - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093", in_use: true}
                    - not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}}
                - all:
                    - config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093", in_use: true}
                    - not: {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}}
            say: A Prometheus no longer sends alerts to alertmanager-2, which is still running. alertmanager-2 will soon send a false “resolved” if the other Prometheus does the same. Put its address back and reload.
          - &undelivered
            when: {all: [{newest: {kind: alert.post_failed, not_followed_by: config.reloaded}}, {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}}]}
            say: A Prometheus could not deliver an alert after the last reload. Its log names the address and the error.
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093", in_use: true}}
            say: Both Prometheus servers use the new file. Wait until both have sent their alerts again.
            progress: true
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093"}}
            say: Both files are right. {{do reload prometheus-1 prometheus-2}}, and wait until both have sent their alerts again.
            progress: true
          - when: {any: [{config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093"}}, {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093"}}]}
            say: Only one Prometheus has the new address. Add it to the other one, too.
          - say: No Prometheus has the address of alertmanager-3 yet.
      - id: c12
        title: alertmanager-3 does not repeat the notification
        points: 4
        any:
          - notification: {receiver: webhook}
          - am.silence: {at: any, covers: *appDown, state: active}
          - node: {name: [alertmanager-1, alertmanager-2, alertmanager-3], state: away}
          - &droppedEarly
            all:
              - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}
              - not: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}}
        # Until alertmanager-3 has decided once: group_wait, and two peer timeouts at position 2.
        never: {until: {workshop: 45s, classroom: 9s}}
        guard: true
        pass: alertmanager-3 found the alert in the notification log, so it did not notify again.
        fail:
          - when: {am.silence: {at: any, covers: *appDown, state: active}}
            say: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence. Then {{do again}}.
          - when: {node: {name: [alertmanager-1, alertmanager-2, alertmanager-3], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: *droppedEarly
            say: Both Prometheus servers dropped alertmanager-2 too early. {{do again}}, and keep its address.
          - say: The webhook received a notification, although nothing has changed for the app. {{do again}}.
      - id: reaches
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: [alertmanager-1, alertmanager-2]}, {kill: prometheus-1}], promises: [notified]}
        pass: Each alert arrived, also when only alertmanager-3 was left.
    hints:
      - {after: 60s, say: "In `prometheus.yml`, add the line `- alertmanager-3:9093` under `alerting`, indented like the other two addresses. {{do reload NODE}}, and do the same on the other Prometheus."}
    demo:
      lead: We added alertmanager-3 to the configuration of both Prometheus servers.
      show: picture

  - id: names
    title: Change the flag of alertmanager-1
    text: |-
      When **alertmanager-1** starts, it joins the cluster through **alertmanager-2**. That address will soon be gone. Make it join through **alertmanager-3** instead.

      To change its flag, {{do flag alertmanager-1 NAME=VALUE}}. Then {{do restart alertmanager-1}}.
    takeaway: Peer addresses are flags, so a new one needs a restart.
    kind: repair
    production: editor /etc/default/prometheus-alertmanager && systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-1}
    solve:
      - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-3:9094"}}
      - restart: {node: alertmanager-1}
      - run_until: {check: c6}
      - run_until: {check: c7}
    checks:
      - id: c6
        title: alertmanager-1 has the new address
        points: 5
        config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-3:9094", in_use: true}
        eventually: {within: 15m}
        pass: At its next start, it asks an Alertmanager that is still there.
        fail:
          - when: {config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-3:9094"}}
            say: You changed the flag, but alertmanager-1 is still running with the old one. {{do restart alertmanager-1}}.
          - when: {config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-3:9093"}}
            say: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
          - when: {config: {at: alertmanager-1, flag: cluster.peer, has: alertmanager-3}}
            say: Check the new address. alertmanager-3 listens for its peers on port 9094.
          - when: {node: {name: alertmanager-2, state: stopped}}
            say: alertmanager-2 is stopped already, and alertmanager-1 still has its address. It may be alone after its next start. Change the flag.
          - when: {event: {kind: node.started, at: alertmanager-1}}
            say: alertmanager-1 started without the new address. Change the flag, then restart it once more.
          - say: alertmanager-1 still has the address of alertmanager-2.
      - id: c7
        title: alertmanager-1 is ready again
        points: 3
        all:
          - am.cluster: {at: [alertmanager-1, alertmanager-3], status: ready}
          - event: &joined {kind: member.joined, at: alertmanager-1, match: {member: alertmanager-3}}
          - config: {at: alertmanager-1, flag: cluster.peer, reaches: "alertmanager-3:9094", in_use: true}
        eventually: {within: 15m}
        pass: It is allowed to notify again.
        fail:
          - when:
              all:
                - event: {kind: cluster.settled, at: alertmanager-1}
                - not: {event: *joined}
            say: alertmanager-1 has not found alertmanager-3 since its start. {{do log alertmanager-1}} to see why.
          - say: alertmanager-1 and alertmanager-3 must both be running and ready.
      - id: rejoins
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{restart: alertmanager-1}, {kill: alertmanager-3}], promises: [notified, once], without: alertmanager-2}
        pass: The copy ran without alertmanager-2, and each alert arrived once.
    hints:
      - {after: 60s, say: "Change `--cluster.peer` to `alertmanager-3:9094`: {{do flag alertmanager-1 cluster.peer=alertmanager-3:9094}}. Then {{do restart alertmanager-1}}."}
    demo:
      lead: We restarted alertmanager-1 with alertmanager-3 as its peer.
      show: picture

  - id: out
    title: Stop the old Alertmanager
    text: "{{do stop alertmanager-2}}. The alert is still firing. The step passes if no notification arrives for {{quiet}}."
    takeaway: An Alertmanager can leave quietly, because its peers have the notification log.
    kind: do
    production: systemctl disable --now prometheus-alertmanager
    anchor: {kind: node.stopped, at: alertmanager-2}
    solve:
      - stop: {node: alertmanager-2}
      - run_until: {check: c8}
      - run_until: {check: c9}
    checks:
      - id: c8
        title: The cluster has 2 members
        points: 4
        all:
          - am.cluster: {at: [alertmanager-1, alertmanager-3], members: 2}
          - metric: {at: [prometheus-1, prometheus-2], name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 3}
        eventually: {within: {workshop: 30s, classroom: 12s}}
        pass: alertmanager-2 received every alert until it stopped.
        fail:
          - when: {not: {metric: {at: [prometheus-1, prometheus-2], name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 3}}}
            say: A Prometheus dropped the address of alertmanager-2 too early. Put it back on both and reload them. Then start alertmanager-2 and stop it again.
          - say: alertmanager-1 and alertmanager-3 do not see each other. Start both, then start and stop alertmanager-2 again.
      - id: c9
        title: No notification arrives
        points: 8
        any:
          - notification: {receiver: webhook}
          - am.silence: {at: any, covers: *appDown, state: active}
          - node: {name: [alertmanager-1, alertmanager-2, alertmanager-3], state: away}
        never: {until: {workshop: 2m, classroom: 16s}}
        guard: true
        pass: The other two have the notification log, so they know that the webhook was notified.
        fail:
          - when: {am.silence: {at: any, covers: *appDown, state: active}}
            say: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence. Then {{do again}}.
          - when: {node: {name: [alertmanager-1, alertmanager-2, alertmanager-3], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}, and stop only alertmanager-2.
          - say: The webhook received a notification. {{do again}}, and stop only alertmanager-2.

  - id: address
    title: Remove the old address
    text: "**alertmanager-2** is stopped, but both Prometheus servers still try to send alerts to it. Make them send only to the two Alertmanagers that are left."
    takeaway: The old address goes last, after the old Alertmanager has stopped.
    kind: repair
    production: promtool check config prometheus.yml && systemctl reload prometheus
    anchor: {kind: config.reloaded, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-new-address.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-new-address.yml}
      - reload: {node: prometheus-1}
      - reload: {node: prometheus-2}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: Both have only the two current addresses
        points: 4
        all:
          - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}
          - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-1, match: {to: alertmanager-3}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
          - newest: {kind: alert.post_ok, at: prometheus-2, match: {to: alertmanager-3}, not_followed_by: config.reloaded}
          - metric: {at: [prometheus-1, prometheus-2], name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 2}
        eventually: {within: 15m}
        pass: Both Prometheus servers send alerts to alertmanager-1 and alertmanager-3. Keep the old machine on until then. Since Prometheus 3.10, such a reload first sends the waiting alerts to the old address. If that machine does not answer, new alerts wait, too.
        fail:
          - when: {any: [{metric: {at: prometheus-1, name: prometheus_config_last_reload_successful, op: "==", value: 0}}, {metric: {at: prometheus-2, name: prometheus_config_last_reload_successful, op: "==", value: 0}}]}
            say: A Prometheus refused its file and keeps the old configuration. Its log names the line with the mistake.
          - when: {any: [{config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: alertmanager-2}}, {config: {at: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting, has: alertmanager-2}}]}
            say: A Prometheus still has the address of alertmanager-2. Each alert that it sends there fails.
          - when: {not: {all: [{config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-1:9093"}}, {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-3:9093"}}]}}
            say: A Prometheus lacks alertmanager-1:9093 or alertmanager-3:9093. Put that line back, and reload.
          - *undelivered
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}}
            say: Both Prometheus servers use the new file. Wait until both have sent their alerts again.
            progress: true
          - say: Both need the addresses of alertmanager-1 and alertmanager-3. When both files are right, {{do reload prometheus-1 prometheus-2}}.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {failures: [kill], promises: [notified, in-time, once], without: alertmanager-2}
        pass: Each alert arrived once, whichever server was killed.
    hints:
      - {after: 60s, say: "In `prometheus.yml` of both Prometheus servers, delete the line `- alertmanager-2:9093`. {{do reload prometheus-1 prometheus-2}}."}
    demo:
      lead: We removed alertmanager-2 from the configuration of both Prometheus servers.
      show: picture

  - id: remembered
    title: Which peer has failed?
    text: >-
      On **alertmanager-3**, the metric `alertmanager_cluster_failed_peers` is 1 now. If you have an alert on this metric, it will fire.
    takeaway: Even a peer that left on purpose counts as failed for six hours.
    demo:
      lead: On alertmanager-3, the metric alertmanager_cluster_failed_peers is 1 now.
    kind: explain
    solve:
      - answer: {id: remembered, value: old-peer}
    checks:
      - id: e2
        title: The failed peer
        points: 8
        answer:
          id: remembered
          ask: Why is it 1?
          choices:
            old-peer: alertmanager-3 still counts alertmanager-2
            unreachable: alertmanager-3 cannot reach alertmanager-1
            lost-data: alertmanager-3 missed one update in the move
          is: old-peer
          wrong:
            unreachable: alertmanager-1 and alertmanager-3 see 2 members, so they reach each other.
            lost-data: The metric counts peers, not data. Which Alertmanager has left the cluster?
          was:
            alertmanager-2 is remembered for six hours: old-peer
            alertmanager-1 cannot be reached: unreachable
            the move has lost something: lost-data
        pass: Yes. The others keep trying to reach it for 6 hours. Silence that alert. Or remove the old address from every --cluster.peer, and restart the Alertmanagers one after the other.

  - id: clear
    title: Test alertmanager-3 alone
    text: >-
      Can the new Alertmanager do the work alone? {{do stop alertmanager-1}}. Then {{do start app}}, and wait for the “resolved” notification.
    takeaway: The new Alertmanager can send “resolved” for an alert from before the move.
    kind: do
    anchor: {kind: node.started, at: app}
    solve:
      - stop: {node: alertmanager-1}
      - start: {node: app}
      - run_until: {check: c10}
    checks:
      - id: c10
        title: alertmanager-3 sends “resolved”
        points: 8
        all:
          - notification: {receiver: webhook, status: resolved, match: {instance: "app:8080"}, from: alertmanager-3}
          - node: {name: alertmanager-1, state: stopped}
        eventually: {within: {workshop: 100s, classroom: 14s}}
        tolerance: 3s
        pass: alertmanager-3 sent “resolved” without the help of a peer.
        fail:
          - when: {node: {name: [alertmanager-1, app], state: running}}
            say: alertmanager-1 is running, so alertmanager-3 was not alone. {{do again}}, and stop alertmanager-1 before you start app.
          - when: {notification: {receiver: webhook, status: resolved, from: alertmanager-1}}
            say: alertmanager-1 was still running and sent “resolved”. {{do again}}, and stop alertmanager-1 before you start app.
          - say: alertmanager-3 sent no “resolved” in time. {{do again}}.

  - id: ring
    title: Break the app again
    text: "{{do stop app}}. Now alertmanager-3 has to report a new alert."
    takeaway: A move is proven when the new Alertmanager has sent a notification itself.
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c11}
    checks:
      - id: c11
        title: One notification from alertmanager-3
        points: 20
        notification: {receiver: webhook, status: firing, match: {instance: "app:8080"}, from: alertmanager-3}
        count: {min: 1, max: 1, window: {workshop: [30s, 125s], classroom: [2s, 14s]}}
        tolerance: 2s
        pass: It came {{elapsed}} after the stop. The move is complete.
        fail:
          - when: {node: {name: alertmanager-1, state: running}}
            say: alertmanager-1 is running, so alertmanager-3 was not alone. {{do again}}, and stop alertmanager-1 before you stop app.
          - say: "The webhook received {{count}} notifications from alertmanager-3. Exactly 1 is right."

finish:
  text: |-
    Three places must know the new address:

    - the cluster: the new Alertmanager joins it when it starts
    - every Prometheus: it needs both addresses until the old Alertmanager has stopped, or the old one sends a false “resolved”
    - the flag `--cluster.peer` of the other Alertmanagers

    A DNS name in that flag is looked up again every 15 seconds, so it can move with the machine.
grading: {pass: 70}
