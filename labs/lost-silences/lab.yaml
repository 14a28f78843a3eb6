halab: 2
id: lost-silences
title: Where Alertmanager keeps its silences
locale: en
level: intermediate
minutes: 10
objectives:
  - Say which failures lose silences, and which do not
  - Save silences to a file, and import them again
runtimes: [loopback, simulated]
seed: 42
picture: [disk, phone]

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
      prometheus: {rules.alert.resend-delay: 2s}

like: {alertmanager: "0.33", prometheus: "3.5"}

# As the original does, these Alertmanagers write a snapshot at intervals, and when they are stopped properly. The default
# interval is 15 minutes. Here it is longer, so that nobody has to hurry.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager.yml}
      args: {config.file: /etc/alertmanager/config.yml, storage.path: /alertmanager, data.maintenance-interval: 4h}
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
    app-old: {kind: receiver, start: false}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: the webhook was notified that app-old is down
    notification: {receiver: webhook, status: firing, match: {instance: "app-old:8080"}}
    eventually: {within: 2m}

demo:
  intro: app-old was switched off on purpose, but its alert is firing and has reached the webhook.
  summary: A new silence survives a lost disk, but not a crash of all Alertmanagers before their next snapshot.

narration:
  - on: {kind: node.wiped, at: alertmanager-2}
    when:
      all:
        - node: {name: alertmanager-1, state: running}
        - newest: {kind: silence.created, not_followed_by: silence.expired}
        - not: {event: {kind: link.changed}}
        - not: {event: {kind: node.killed, at: alertmanager-1}}
        - not: {event: {kind: node.wiped, at: alertmanager-1}}
    say: The disk of alertmanager-2 is empty now. alertmanager-1 still has the silence in memory.
    demo: false
  - on: {kind: node.started, at: alertmanager-2}
    when:
      all:
        - event: {kind: node.wiped, at: alertmanager-2}
        - node: {name: alertmanager-1, state: running}
        - not: {event: {kind: node.stopped, at: alertmanager-1}}
        - newest: {kind: silence.created, not_followed_by: silence.expired}
        - not: {event: {kind: link.changed}}
        - not: {event: {kind: node.killed, at: alertmanager-1}}
        - not: {event: {kind: node.wiped, at: alertmanager-1}}
    say: alertmanager-2 starts with an empty disk, and gets all silences from alertmanager-1.
    demo: false
  - on: {kind: node.killed, node_kind: alertmanager}
    say: A kill is a crash. It does not damage the disk.
    demo: false

steps:
  - id: silence
    title: Silence an old alert
    text: >-
      **app-old** was switched off weeks ago, and its alert has been firing ever since. {{do alerts alertmanager-1}} to see its labels. Silence this alert, but let the same alert about any other app through. {{do silence alertmanager-1 MATCHER}}.
    takeaway: A silence created on one Alertmanager reaches the other by gossip.
    kind: do
    production: >-
      amtool --alertmanager.url=http://alertmanager-1:9093 silence add instance=app-old:8080 --duration=2h --comment="switched off"
    anchor: {kind: silence.created, by: api}
    solve:
      - silence.create: {at: alertmanager-1, match: {instance: "app-old:8080"}, for: 2h, comment: switched off}
      - run_until: {check: c1}
    checks:
      - id: c1
        title: Both Alertmanagers have the silence
        points: 5
        all:
          - am.silence: {at: alertmanager-1, covers: &oldAlert {alertname: AppDown, job: app, instance: "app-old:8080", severity: page}, state: active, equal_on: [alertmanager-1, alertmanager-2]}
          - not:
              am.silence:
                at: alertmanager-1
                state: active
                covers_any: &otherApps
                  - {alertname: AppDown, job: app, instance: "app:8080", severity: page}
                  - {alertname: AppDown, job: app, instance: "app-2:8080", severity: page}
                  - {alertname: AppDown, job: app, instance: "app-new:8080", severity: page}
                  - {alertname: AppDown, job: app, instance: "app-orders:8080", severity: page}
                  - {alertname: AppDown, job: app, instance: "shop-old:8080", severity: page}
        eventually: {within: 15m}
        pass: The old alert is silenced on both.
        fail:
          - when: {am.silence: {at: any, covers_any: *otherApps, state: active}}
            say: A silence hides AppDown of other machines, too. Expire it, and silence only instance="app-old:8080".
          - when: {all: [{am.silence: {at: any, match: {instance: app-old}, state: active}}, {not: {am.silence: {at: any, covers: *oldAlert, state: active}}}]}
            say: The instance label includes the port. Create a silence for app-old:8080.
          - when: {all: [{am.silence: {at: any, state: active}}, {not: {am.silence: {at: any, covers: *oldAlert, state: active}}}]}
            say: This silence does not match the alert about app-old. Create one for instance="app-old:8080".
          - say: No Alertmanager has an active silence for the instance app-old:8080.
    hints:
      - {after: 45s, say: 'Use the matcher `instance="app-old:8080"`: {{do silence alertmanager-1 instance=app-old:8080}}.'}

  - id: predict
    title: Which failure loses the silence?
    text: >-
      Each Alertmanager has the silence in memory, and writes a snapshot of its silences to disk from time to time. The two also exchange their silences by gossip.
    kind: predict
    solve:
      - answer: {id: guess, value: both-crash}
    checks:
      - id: q1
        title: Your prediction
        points: 5
        answer:
          id: guess
          ask: After which of these is the silence lost?
          choices:
            one-disk: One Alertmanager loses its disk
            both-restart: Both are stopped and started again
            both-crash: Both crash at the same time
          one_of: [one-disk, both-restart, both-crash]
          truth: {choice: both-crash, check: c5}
          was:
            one of them loses its disk: one-disk
            both are stopped and started again: both-restart
            both crash at the same time: both-crash
        pass: Noted. Let's try it.

  - id: wipe
    title: Lose a disk
    text: |-
      Let **alertmanager-2** lose its disk.

      1. {{do stop alertmanager-2}}.
      2. {{do wipe alertmanager-2}}.
    takeaway: Without its disk, a stopped Alertmanager has no silences of its own.
    kind: do
    production: systemctl stop prometheus-alertmanager && mv /var/lib/prometheus/alertmanager /var/lib/prometheus/alertmanager.lost
    anchor: {kind: node.wiped, at: alertmanager-2}
    solve:
      - stop: {node: alertmanager-2}
      - wait: 2s
      - wipe: {node: alertmanager-2}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: The disk of alertmanager-2 is empty
        points: 2
        node: {name: alertmanager-2, state: stopped}
        eventually: {within: 10s}
        pass: It is like a new machine now.
        fail:
          - when: {event: {kind: node.wiped, at: alertmanager-1}}
            say: You wiped the disk of alertmanager-1. {{do again}}, and use alertmanager-2.
          - say: alertmanager-2 is running again already. Stop it and wipe its disk once more.
    hints:
      - {after: 30s, say: "You can wipe a disk only while the node is stopped."}

  - id: again
    page: silences
    title: Start it with an empty disk
    text: "{{do start alertmanager-2}}. Then {{do silences alertmanager-2}}."
    takeaway: An Alertmanager with an empty disk gets the silences from a running peer.
    kind: do
    anchor: {kind: node.started, at: alertmanager-2}
    solve:
      - start: {node: alertmanager-2}
      - run_until: {check: c3}
      - run_until: {check: c4}
    checks:
      - id: c3
        title: The silences of alertmanager-2
        points: 13
        am.silence: {at: alertmanager-2, covers: *oldAlert, state: active}
        eventually: {within: {workshop: 15s, classroom: 5s}}
        tolerance: 2s
        pass: The silence is back. alertmanager-2 got it from alertmanager-1 right after the start.
        fail:
          - when: {node: {name: alertmanager-1, state: stopped}}
            say: alertmanager-1 is stopped, so alertmanager-2 had nobody to ask. {{do again}}, and leave alertmanager-1 running.
          - say: alertmanager-2 did not get the silence in time. {{do again}}.
      - id: c4
        title: What the webhook receives
        points: 5
        any:
          - notification: {receiver: webhook}
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
        never: {until: {workshop: 45s, classroom: 6s}}
        guard: true
        pass: Nothing came. Losing one disk has no effect on your silences.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - say: The webhook received a notification. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: start
          point: [alertmanager-2]
          say: We will start alertmanager-2 with its empty disk.
          notes: Ask whether it will notify. Many expect that, because it has lost its silence.
        - id: merged
          on: {kind: silence.merged, at: alertmanager-2}
          after: 300ms
          say: An Alertmanager with an empty disk gets the silences from a running peer.
          notes: Peers exchange their whole state when one joins. No shared disk is needed.

  - id: save
    title: Save the silences to a file
    text: >-
      Before something worse happens, save the silences to a file of your own. {{do silences.save alertmanager-1}}.
    takeaway: An exported file keeps your silences outside the cluster.
    kind: do
    production: amtool --alertmanager.url=http://alertmanager-1:9093 silence query -o json > silences.json
    solve:
      - silences.save: {at: alertmanager-1}
      - run_until: {check: c9}
    checks:
      - id: c9
        title: You have a copy
        points: 10
        any:
          - ui: {opened: alertmanager-1/silences/saved}
          - ui: {opened: alertmanager-2/silences/saved}
        eventually: {within: 30m}
        pass: No crash of an Alertmanager can delete this copy.
        fail:
          - say: There is no copy yet. This guide cannot see one that you made with amtool. {{do silences.save alertmanager-1}}.
    hints:
      - {after: 45s, say: "Both Alertmanagers have the same silences, so one copy is enough."}
    demo:
      scenes:
        - id: plan
          before: silences.save
          point: [alertmanager-1]
          say: The silence is on neither disk. We will export it from alertmanager-1 to a file.
          notes: The command is `amtool silence query -o json`. Many rely on a backup of the disk, which would lack this silence.

  - id: crash
    title: Crash both Alertmanagers
    text: >-
      Simulate a power failure: {{do kill alertmanager-1 alertmanager-2}}. Both must be down before you start one of them again. Leave their disks as they are.
    takeaway: After a crash of both, the cluster has only what is on its disks.
    kind: do
    production: systemctl kill -s KILL prometheus-alertmanager && systemctl stop prometheus-alertmanager
    anchor: {kind: node.killed, node_kind: alertmanager}
    solve:
      - kill: {node: alertmanager-1}
      - wait: 500ms
      - kill: {node: alertmanager-2}
      - run_until: {check: c10}
    moment: {highlight: [alertmanager-2]}
    checks:
      - id: c10
        title: Both crash without a proper stop
        points: 2
        all:
          - node: {name: [alertmanager-1, alertmanager-2], state: killed}
          - not:
              any: &snapshotted # a proper stop writes a snapshot, which keeps the silence through the crash
                - newest: {kind: node.stopped, match: {node_kind: alertmanager}, not_followed_by: node.wiped}
                - all:
                    - newest: {kind: node.stopped, at: alertmanager-1, not_followed_by: silence.created}
                    - not: {newest: {kind: node.wiped, at: alertmanager-1}}
        eventually: {within: 15m}
        pass: Both lost what they had in memory. A kill does not damage a disk.
        fail:
          - when:
              any:
                - any: *snapshotted
                - all: [{node: {name: alertmanager-1, state: stopped}}, {not: {node: {name: alertmanager-1, state: killed}}}]
                - all: [{node: {name: alertmanager-2, state: stopped}}, {not: {node: {name: alertmanager-2, state: killed}}}]
            say: You stopped or restarted an Alertmanager, in this step or an earlier one. So it wrote a snapshot of its silences. {{do again}}, and only kill both.
          - when: {any: [{node: {name: alertmanager-1, state: killed}}, {node: {name: alertmanager-2, state: killed}}]}
            say: One Alertmanager is still running. Kill it as well.
            progress: true
          - say: Both Alertmanagers are still running.

  - id: lost
    page: silences
    title: Start both again
    text: "{{do start alertmanager-1 alertmanager-2}}. Check the silences of each: {{do silences NODE}}. Then watch the webhook."
    takeaway: If all Alertmanagers crash together, silences newer than their snapshots are lost.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep '^alertmanager_silences{state="active"'
      look: Each line counts the active silences of one Alertmanager. `{state="active"} 0` means that it found none on its disk, and got none from its peer.
    kind: do
    anchor: {kind: node.started, node_kind: alertmanager}
    solve:
      - start: {node: alertmanager-1}
      - start: {node: alertmanager-2}
      - run_until: {check: c5}
      - run_until: {check: c6}
    moment: {highlight: [alertmanager-1, alertmanager-2]}
    checks:
      - id: c5
        title: The silences of both Alertmanagers
        points: 13
        am.silence: {at: [alertmanager-1, alertmanager-2], covers: *oldAlert, state: active, count: {op: "==", value: 0}}
        eventually: {within: 15m}
        pass: Neither has the silence. Both lost their memory at the same time, so neither could get it from its peer.
        fail:
          - when: {am.silence: {at: any, covers: *oldAlert, state: active}}
            say: An Alertmanager has the silence, so this run does not show what a crash of both does. {{do again}}.
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away, exactly: 1}}
            say: Now start the other Alertmanager, too.
            progress: true
          - say: Start both Alertmanagers.
      - id: c6
        title: What the webhook receives
        points: 10
        notification: {receiver: webhook, status: firing, match: {instance: "app-old:8080"}}
        eventually: {within: 15m}
        pass: Somebody was notified about a machine that has been off for weeks. The crash had lost the notification log, too.
        fail:
          - when: {node: {name: prometheus-1, state: stopped}}
            say: prometheus-1 is stopped, so nobody sends the alert. Start it.
          - say: The webhook has not received a notification yet.
    demo:
      scenes:
        - id: plan
          before: start
          point: [alertmanager-1, alertmanager-2]
          say: We will start both Alertmanagers again.
          notes: Ask where the silence could come from now. Many say gossip, but no peer has a copy.
        - id: gone
          at: end
          cards: silences
          point: [webhook]
          say: The silence is lost on both, and the webhook is notified again.
          notes: People assume that a silence is saved at once. By default, Alertmanager writes a snapshot every 15 minutes, and at a normal stop.

  - id: restore
    title: Import your copy
    text: >-
      Get the silence back from your file. Both Alertmanagers must have it, and each of them exactly once. To import the file into an Alertmanager, {{do silences.import NODE}}.
    takeaway: One import restores a silence. Gossip brings it to the other Alertmanager.
    demo:
      lead: We imported the file on alertmanager-1.
    kind: repair
    production: amtool --alertmanager.url=http://alertmanager-1:9093 silence import silences.json
    anchor: {kind: silence.created, by: api}
    solve:
      - silences.import: {at: alertmanager-1}
      - run_until: {check: c7}
      - run_until: {check: c8}
    checks:
      - id: c7
        title: Both have the silence exactly once
        points: 12
        all:
          - am.silence: {at: [alertmanager-1, alertmanager-2], covers: *oldAlert, state: active, count: {op: "==", value: 1}}
          - not: {am.silence: {at: any, covers_any: *otherApps, state: active}}
        eventually: {within: 15m}
        pass: The silence has a new id, so old links to it no longer work.
        fail:
          - when: {am.silence: {at: any, covers_any: *otherApps, state: active}}
            say: A silence hides AppDown of other machines, too. Expire it, and silence only instance="app-old:8080".
          - when: {am.silence: {at: any, covers: *oldAlert, state: active, count: {op: ">", value: 1}}}
            say: "There are several copies now, because each import creates new silences. Expire all but one: {{do expire alertmanager-1}}."
          - when: {all: [{am.silence: {at: any, covers: *oldAlert, state: expired}}, {not: {am.silence: {at: any, covers: *oldAlert, state: active}}}]}
            say: The silence has expired, and an expired silence cannot be imported. Create a new one.
          - say: There is no silence for app-old:8080 yet. If you saved the file after the crash, it is empty. Create the silence again instead.
      - id: c8
        title: The alert is silenced
        points: 8
        all:
          - am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-old:8080"}, state: suppressed}
          - not: {am.silence: {at: any, covers_any: *otherApps, state: active}}
        eventually: {within: 15m}
        pass: The alert is still firing, but nobody is notified.
        fail:
          - say: The alert is not silenced on both Alertmanagers yet.
    hints:
      - {after: 45s, say: "Import your file into only **one** Alertmanager: {{do silences.import alertmanager-1}}."}

  - id: why
    title: The two disks
    text: >-
      The crash damaged neither disk, and the silence was still lost.
    takeaway: A new silence reaches the disk only with the next snapshot.
    kind: explain
    solve:
      - answer: {id: why, value: not-saved}
    checks:
      - id: e1
        title: The missing silence
        points: 15
        answer:
          id: why
          ask: Why was the silence on neither disk?
          choices:
            not-saved: It had not been saved yet
            damaged: It was deleted at the start
            memory-only: Silences are never saved
          is: not-saved
          wrong:
            damaged: A starting Alertmanager loads every silence of its snapshot. When is that snapshot written?
            memory-only: Alertmanager does save silences to disk, but not at once.
          was:
            it had not been written to them yet: not-saved
            a crash damages the file: damaged
            silences are kept in memory only: memory-only
        pass: Yes. Alertmanager writes a snapshot when it is stopped properly, and once per --data.maintenance-interval. The default is 15 minutes, and this lab sets 4 hours.
    demo:
      lead: The crash damaged neither disk, but we had to import the silence again.

finish:
  text: |-
    A silence survives as long as a running Alertmanager or a snapshot has it.

    - One lost disk, one lost Alertmanager, or a proper restart of all: you lose nothing.
    - All Alertmanagers crash at once: you can lose the silences since the last snapshot. `--data.maintenance-interval` sets how often one is written, by default every 15 minutes.
    - All Alertmanagers are lost together with their disks: you lose every silence.

    Run your Alertmanagers in different places, and keep a copy of long silences in a file.

grading: {pass: 70}
