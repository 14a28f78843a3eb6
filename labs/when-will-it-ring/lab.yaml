halab: 2
id: when-will-it-ring
title: When does a notification arrive?
locale: en
level: beginner
minutes: 8
objectives:
  - Predict when Alertmanager sends the first notification, the next one and a reminder
  - Know when the second failure of an outage is reported
runtimes: [loopback, simulated]
seed: 42
picture: [phone, reminders]
reveal:
  first: {parts: [faults, time, story, legend, positions]}
  second: {parts: [tabs, try]}

timings:
  workshop:
    values: {noticed: 45 s, group_wait: 10 s, group_interval: 60 s, repeat: 150 s, reminder: "180", first_after: 55, second_after: 60}
    files:
      /etc/alertmanager/config.yml: {route.repeat_interval: 2m30s}
  classroom:
    values: {noticed: 3 s, group_wait: 2 s, group_interval: 5 s, repeat: 12 s, reminder: "15", first_after: 5, second_after: 5}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 5s, route.repeat_interval: 12s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 1s}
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
    app-1: {kind: receiver}
    app-2: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: prometheus-1 has scraped both apps
    prom.query: {at: prometheus-1, expr: 'count(up == 1)', op: "==", value: 2}
    eventually: {within: 60s}

invariants:
  - id: i1
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
    say: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.

demo:
  scenes:
    - id: motive
      headline: "A second app fails.\nYou hear of it five minutes later."
      say: Where did the time go?
      notes: This can happen with the default settings. People blame the network or the paging service, but Alertmanager waits on purpose.
    - id: setup
      say: Prometheus watches two apps. Its alerts reach the webhook through the Alertmanagers.
      notes: We follow alertmanager-1, which notifies first. The cluster is often blamed for delays, but a single Alertmanager has the same timers.
    - id: timers
      file: {at: [alertmanager-1, alertmanager-2], name: "/etc/alertmanager/config.yml", lines: [group_by, group_wait, group_interval, repeat_interval]}
      say: The route groups alerts by name, and sets three timers.
      notes: Both apps raise AppDown, so their alerts share one group. Many think that each alert has its own timers, but they belong to the group.
  summary: "Alertmanager notifies only when it flushes a group: after group_wait, then every group_interval."
  remember:
    - The first notification waits for the alert to fire, and then for group_wait.
    - A later failure in the same group can wait a whole group_interval.
    - A reminder that is due still waits for the next flush.
  notes: The defaults are 30 seconds, 5 minutes and 4 hours. People lower `group_wait` to hear of further failures sooner, but that takes a shorter `group_interval`.

narration:
  - on: {kind: alert.pending}
    say: The alert is pending. It fires when the app has been down for long enough.
  - on: {kind: group.created}
    when: {not: {any: [{event: {kind: config.changed}}, {event: {kind: flags.changed}}]}}
    say: Alertmanager has put the alert into a new group. It waits {{group_wait}} for further alerts before it notifies.
  - on: {kind: notification.received, match: {status: firing, instance: "app-1:8080"}}
    when:
      all:
        - node: {name: app-2, state: running}
        - not: {event: {kind: config.changed}}
    say: The first notification has arrived. From now on Alertmanager flushes the group every {{group_interval}}.

steps:
  - id: predict
    title: Predict
    text: |-
      Two apps will fail, and Alertmanager puts both alerts into one group. Work out the three times from this list:

      1. You stop app-1. Prometheus sends its alert about {{noticed}} later. Alertmanager then waits {{group_wait}} for further alerts.
      2. Right at the first notification, you stop app-2. From then on Alertmanager *flushes* the group every {{group_interval}}: it notifies if something has changed.
      3. After that nothing changes. A reminder comes at the first flush that is {{repeat}} or more after the last notification.
    kind: predict
    solve:
      - answer: {id: first, value: "{{first_after}}"}
      - answer: {id: second, value: "{{second_after}}"}
      - answer: {id: reminder, value: "{{reminder}}"}
    checks:
      - {id: q1, title: The first notification, points: 5, answer: {id: first, ask: Seconds from the first failure to the first notification, range: [0, 600], truth: {time: c1}}, pass: Noted.}
      - {id: q2, title: The notification about both apps, points: 5, answer: {id: second, ask: Seconds from the first notification to the one about both apps, range: [0, 600], truth: {time: c2}}, pass: Noted.}
      - {id: q3, title: The reminder, points: 5, answer: {id: reminder, ask: Seconds from the notification about both apps to the reminder, range: [0, 600], truth: {time: c3}}, pass: Noted.}
    demo:
      scenes:
        - id: first
          ask: first
          point: [app-1]
          lead: An alert fires after about {{noticed}}, and group_wait is {{group_wait}}.
          say: We will stop app-1. How long until the webhook is notified?
          notes: Collect a few numbers. Some think that the two times overlap, but they add up.

  - id: first
    title: Stop the first app
    text: |-
      {{do stop app-1}}. Wait for the notification.
    takeaway: The first notification waits for the alert to fire, and then for group_wait.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - stop: {node: app-1}
      - run_until: {check: c1}
    moment: {highlight: [alertmanager-1]}
    checks:
      - id: c1
        title: The first notification arrives
        points: 20
        notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, alerts: 1}
        eventually: {within: {workshop: 70s, classroom: 6s}}
        tolerance: 3s
        pass: The first notification arrived {{elapsed}} after the stop. In the last {{group_wait}} Alertmanager waited for further alerts.
        fail:
          - when: {node: {name: prometheus-1, state: stopped}}
            say: prometheus-1 is stopped, so no rule is evaluated. {{do again}} and stop only app-1.
          - when: {node: {name: app-2, state: stopped}}
            say: You stopped app-2, and the next step needs it. {{do again}} and stop only app-1.
          - say: No notification was about app-1 alone. {{do again}} and stop only app-1.
    demo:
      scenes:
        - id: pending
          on: {kind: alert.pending}
          after: 300ms
          point: [prometheus-1]
          say: The alert is pending. No Alertmanager has it yet.
          notes: This wait is the rule's `for`. People try to tune it in Alertmanager, whose timers have not even started.
        - id: group-waits
          on: {kind: group.created}
          after: 300ms
          point: [alertmanager-1]
          say: The alert fires, but its group waits. The webhook has nothing yet.
          notes: A new group collects further alerts for {{group_wait}}. Firing is often taken to mean that somebody has been notified.
        - id: timeline
          at: end
          show: story
          rows: [app-1, prometheus-1, alertmanager-1, webhook]
          say: The first notification waits for the alert to fire, and then for group_wait.
          notes: Add up the bars from left to right. People forget the time until the next scrape and the next evaluation.

  - id: second
    title: Stop the second app
    text: "{{do stop app-2}}. When does the webhook learn about it?"
    takeaway: A later failure in the same group can wait a whole group_interval.
    try:
      run: amtool --alertmanager.url=http://127.0.0.1:9093 config show | grep -E 'group_wait|_interval'
      look: These are the timers that Alertmanager really uses. Compare `group_interval` with the time between the two notifications.
    kind: do
    anchor: {kind: notification.received, at: webhook, match: {firing: "1", resolved: "0", instance: "app-1:8080"}}
    solve:
      - stop: {node: app-2}
      - run_until: {check: c2}
    moment: {highlight: [alertmanager-1]}
    checks:
      - id: once
        title: The first notification has no duplicate
        points: 0
        any:
          - notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, reason: first_notification}
          - not: {node: {name: [alertmanager-1, alertmanager-2], state: running}}
        never: {until: {workshop: 20s, classroom: 3s}}
        guard: true
        pass: The other Alertmanager sent no duplicate.
        fail:
          - when: {not: {node: {name: [alertmanager-1, alertmanager-2], state: running}}}
            say: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
          - say: Both Alertmanagers sent the first notification. {{do again}}.
      - id: c2
        title: A notification names both apps
        points: 25
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, reason: new_alerts_in_group}
        eventually: {within: 15m}
        pass: The notification about both apps arrived {{elapsed}} after the first one. A new alert waits for the next flush. After a late stop, each missed flush adds {{group_interval}}.
        fail:
          - when: {node: {name: app-2, state: running}}
            say: app-2 is still running. Stop it.
          - say: No notification has named app-2. {{do again}}, and leave app-2 stopped.
    pauses:
      - on: {kind: gossip.send} # comes at once, and once more when the step is tried again
        when: {node: {name: app-2, state: running}}
        say: The first notification has arrived. Stop app-2 now, then {{do continue}}.
    hints:
      - {after: 20s, say: "{{do stop app-2}}. To see when the group was flushed, {{do decisions alertmanager-1}}."}
    slider:
      title: When is the second app reported with another group interval?
      at: [alertmanager-1, alertmanager-2]
      file: /etc/alertmanager/config.yml
      path: route.group_interval
      values: {workshop: [15s, 1m, 75s, 90s, 2m], classroom: [2s, 4s, 5s, 7s, 10s]}
      do: [{stop: app-1}, {run_until: {check: c1}}, {stop: app-2}]
      for: {workshop: 200s, classroom: 18s}
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app-2]
          say: We will stop app-2 right away. When will the webhook learn of it?
          notes: Ask which timer applies now. Most say `group_wait` again, but the group already exists.
        - id: waits
          on: {kind: alert.received, at: alertmanager-1, match: {instance: "app-2:8080"}}
          after: 200ms
          cards: alerts
          alerts: [app-2]
          point: [alertmanager-1]
          say: alertmanager-1 has the alert about app-2, but has not sent it.
          notes: Every {{group_interval}}, Alertmanager flushes the group, and notifies if it has changed. Many expect a new alert to trigger a flush.
        - id: timeline
          at: end
          show: story
          rows: [app-2, alertmanager-1, webhook]
          range: {workshop: 80s, classroom: 8s}
          say: The second notification comes {{group_interval}} after the first. That is group_interval.
          notes: It names both apps. People count the interval from the new alert, but it runs from the previous flush.

  - id: reminder
    title: Wait for the reminder
    text: Change nothing. Both apps stay stopped, and no new alert arrives. Watch when the reminder comes.
    takeaway: A reminder can come later than repeat_interval says.
    try:
      run: curl -sS http://127.0.0.1:8080/api/notifications | grep -oE '"received":"[^."]*|notification_reason[^,]*' | tr -d '\\"' | head -6
      look: Each notification has a time and a reason. The reminder says `repeat interval elapsed`.
    kind: observe
    anchor: {kind: notification.sent, reason: new_alerts_in_group} # a reminder must not start its own clock
    solve:
      - run_until: {check: c3}
    moment: {highlight: [alertmanager-1]}
    checks:
      - id: c3
        title: The reminder arrives
        points: 25
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, reason: repeat_interval_elapsed}
        eventually: {within: {workshop: 185s, classroom: 17s}}
        tolerance: 1s
        pass: The reminder arrived after {{elapsed}}. It was due after {{repeat}}.
        fail:
          - when: {any: [{node: {name: app-1, state: running}}, {node: {name: app-2, state: running}}]}
            say: An app is running again. If no reminder arrives, {{do again}} and change nothing.
          - say: No reminder has arrived. {{do again}} and change nothing.
      - id: c4
        title: Alertmanager gives the reason
        points: 5
        decision: {at: any, outcome: sent, reason: repeat_interval_elapsed}
        eventually: {within: {workshop: 185s, classroom: 17s}}
        tolerance: 1s
        pass: "Its decision names the reason: repeat_interval had passed."
        fail:
          - say: No Alertmanager has sent a reminder.
    demo:
      scenes:
        - id: question
          file: {at: [alertmanager-1, alertmanager-2], name: "/etc/alertmanager/config.yml", lines: [group_interval, repeat_interval]}
          lead: Both apps stay stopped, and nothing changes.
          say: With these timers, when will the reminder come?
          notes: Collect a few numbers. Nearly everybody reads only `repeat_interval` and says {{repeat}}.
        - id: due
          on: {kind: step.started}
          after: {workshop: 151s, classroom: 13s}
          point: [webhook]
          lead: "{{repeat}} have passed since the last notification."
          say: The alerts still fire, but no reminder has arrived.
          notes: The reminder is due. People imagine a separate timer for reminders, but only a flush checks the age of the last notification.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, webhook]
          range: {workshop: 195s, classroom: 17s}
          lead: Each small triangle is a flush.
          say: The reminder comes with the third flush, after {{reminder}} s.
          notes: The first two flushes were too early. Slow gossip is often blamed, but `repeat_interval` is in effect rounded up to a multiple of `group_interval`.

  - id: why
    title: The time of the reminder
    text: Alertmanager should remind you after {{repeat}}, but the reminder came later.
    takeaway: A reminder that is due still waits for the next flush.
    kind: explain
    solve:
      - answer: {id: why, value: flush}
    checks:
      - id: e1
        title: Where the time went
        points: 10
        answer:
          id: why
          ask: Why did the reminder take longer?
          choices:
            flush: It waited for the group's next flush
            gossip: It waited for gossip from the peer
            resend: It waited for the alert's next resend
          is: flush
          wrong:
            gossip: Gossip takes a fraction of a second, and a single Alertmanager is just as late. When does it look at the group?
            resend: That is true, but the Alertmanagers had both alerts all the time. When do they look at the group?
          was: {it comes with the first tick after that time: flush, the gossip between the Alertmanagers was slow: gossip, Prometheus sends an alert only now and then: resend}
        pass: Yes. Alertmanager sends notifications only when it flushes the group, every {{group_interval}}.
    hints:
      - {after: 30s, say: "{{do decisions alertmanager-1}}. Each decision belongs to a flush. Compare their times."}
    demo:
      scenes: []

finish:
  text: |-
    Three settings explain most late notifications. These are their defaults:

    - `group_wait`, 30 seconds: before the first notification of a group.
    - `group_interval`, 5 minutes: until a further failure is reported.
    - `repeat_interval`, 4 hours: until a reminder, which also waits for the next flush.
  forks:
    - title: Both apps fail at the same moment
      from: first
      do:
        - stop: {node: app-1}
        - stop: {node: app-2}
      say: Which apps does the first notification name?
grading: {pass: 70}
