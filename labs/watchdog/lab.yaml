halab: 5
id: watchdog
title: A heartbeat for your monitoring
locale: en
level: intermediate
minutes: 7
objectives:
  - Know what a heartbeat alert proves, and how it ends
  - Know how long it takes to notice that the monitoring has failed
runtimes: [loopback, simulated]
seed: 42
picture: [heartbeat]

timings:
  workshop:
    values: {beat: 60 s, resend: 15 s, life: 60 s, quiet_after: 90}
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    values: {beat: 4 s, resend: 2 s, life: 8 s, quiet_after: 9}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/alertmanager/config.yml: {route.group_interval: 4s, route.repeat_interval: 3s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

variables:
  spare: {pool: [alertmanager-1, alertmanager-2], pick: index} # either is a right choice in the step “one”

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: alertmanager.yml}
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
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: both Alertmanagers have the alert Watchdog
    am.alert: {at: [alertmanager-1, alertmanager-2], match: {alertname: Watchdog}}
    eventually: {within: 60s}

demo:
  scenes:
    - id: motive
      headline: Your phone was quiet all night.
      say: Is everything fine, or is the monitoring down?
      notes: Ask how the room would find out. People suggest an alert about Prometheus, but that needs working monitoring, too.
    - id: rule
      file: {lines: ["alert:", "expr:", group_interval, repeat_interval]}
      say: This alert always fires, and is repeated every {{beat}}. That is the heartbeat.
      notes: Many expect `repeat_interval` to set the rhythm. But a reminder waits for the next flush, so here `group_interval` does.
    - id: setup
      point: [webhook]
      say: The heartbeat travels from Prometheus through Alertmanager to the webhook.
      notes: The webhook stands for a service outside. It wakes nobody for a heartbeat, only for a missing one.
  summary: A heartbeat survives single failures. When it stops or is resolved, the monitoring is down.
  remember:
    - The heartbeat goes on even when half of the monitoring is down.
    - "For a heartbeat, “resolved” is bad news: the alert no longer arrives."
    - A limit of about three intervals tolerates one crash and still warns early.
  notes: You need one rule, one route and one service outside. A service in the same cluster would fail together with the monitoring.

narration:
  - on: {kind: notification.received, match: {status: firing}}
    say: A heartbeat has arrived.
  - on: {kind: notification.received, match: {status: resolved}}
    when: {node: {name: [prometheus-1, prometheus-2], state: stopped}}
    say: The webhook has received “resolved” instead of a heartbeat.

steps:
  - id: count
    only: long
    page: config
    title: Find the rhythm
    text: |-
      If your monitoring fails, it cannot tell you. So it sends a *heartbeat* while it works: the alert `Watchdog` always fires, and is reported again and again.

      1. {{do notifications webhook}}. How far apart are the heartbeats?
      2. {{do show alertmanager-1 config.yml}}.
      3. Find that time in the file.
    takeaway: A heartbeat is an alert that always fires. Here group_interval sets its rhythm.
    kind: observe
    solve:
      - answer: {id: rhythm, value: interval}
    checks:
      - id: c1
        title: The setting
        points: 10
        answer:
          id: rhythm
          ask: Which setting equals the time between two heartbeats?
          choices: {wait: group_wait, interval: group_interval, repeat: repeat_interval}
          is: interval
          wrong:
            wait: That is the wait before the very first notification. Compare the times of the heartbeats with the file.
            repeat: A reminder is due after that time, but it is not sent at once. Compare the times of the heartbeats with the file.
        pass: Yes. A reminder waits for the next flush, so there is one heartbeat every {{beat}}.
    hints:
      - {after: 30s, say: "Each notification has its time. Subtract two of them, and look for the result below `route`."}
    demo:
      scenes: []

  - id: predict
    only: long
    title: Predict
    text: |-
      You will break this monitoring in two ways. What does the webhook receive then?

      - Prometheus resends a firing alert at the first evaluation after a delay of {{resend}}. This is the *resend delay*.
      - Alertmanager keeps an alert firing for {{life}} after it last arrived. That is four resend delays.
      - Alertmanager flushes the group every {{beat}}. It reports a change at the next flush.
    kind: predict
    solve:
      - answer: {id: senders, value: resolved}
      - answer: {id: notifiers, value: nothing}
      - answer: {id: last, value: "{{quiet_after}}"}
    checks:
      - id: q0
        title: Without Prometheus
        points: 0
        answer:
          id: senders
          ask: Both Prometheus servers fail. What arrives?
          choices: &ends
            nothing: Nothing more
            resolved: Heartbeats, then “resolved”
            forever: Heartbeats, as before
          one_of: [nothing, resolved, forever]
          truth: {choice: resolved, check: c3}
        pass: Noted.
      - id: q2
        title: Without Alertmanager
        points: 0
        answer:
          id: notifiers
          ask: Both Alertmanagers fail. What arrives?
          choices: *ends
          one_of: [nothing, resolved, forever]
          truth: {choice: nothing, check: c6}
        pass: Noted.
      - {id: q1, title: The last notification, points: 5, answer: {id: last, ask: Seconds from the failure of both Prometheus servers to the last notification, range: [0, 600], truth: {time: c3}}, pass: Noted.}
    demo:
      scenes:
        - id: senders
          ask: senders
          headline: What happens without Prometheus?
          lead: Alertmanager keeps an alert firing for {{life}} after it last arrived.
          notes: Let the room vote. Most people expect the heartbeat to stop at once.
        - id: notifiers
          ask: notifiers
          headline: And without Alertmanager?
          lead: Both Prometheus servers keep running.
          notes: Vote again. Some expect a last notification when Alertmanager shuts down.

  - id: guess
    only: short
    title: Predict
    text: "If your monitoring fails, it cannot tell you. So it sends a *heartbeat* while it works: the alert `Watchdog` always fires, and reaches the webhook every {{beat}}.\n\nYou will stop the servers one by one."
    kind: predict
    solve:
      - answer: {id: ending, value: resolved}
    checks:
      - id: guessed
        title: Without Prometheus
        points: 5
        answer:
          id: ending
          ask: Both Prometheus servers fail. What arrives?
          choices: *ends
          one_of: [nothing, resolved, forever]
          truth: {choice: resolved, check: c3}
        pass: Noted.
    demo:
      scenes:
        - id: ending
          ask: ending
          headline: What happens without Prometheus?
          notes: Let the room vote. Most people expect the heartbeat to stop at once.

  - id: one
    title: How much can fail?
    text: |-
      Your goal: stop as many of the four servers as you can, and keep the heartbeat going.

      You choose which ones. For each, {{do stop NODE}}. Leave the webhook running.
    takeaway: The heartbeat goes on even when half of the monitoring is down.
    kind: goal
    production: systemctl stop prometheus
    anchor: {kind: node.stopped, node_kind: prometheus}
    solve:
      - stop: {node: prometheus-1}
      - {when: {spare: alertmanager-1}, do: [{stop: {node: alertmanager-1}}]}
      - {when: {spare: alertmanager-2}, do: [{stop: {node: alertmanager-2}}]}
      - run_until: {check: c2}
      - run_until: {check: most}
    checks:
      - id: c2
        title: The heartbeat goes on
        points: 15
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        count: {min: 3, max: 4, window: {workshop: [0s, 3m], classroom: [0s, 12s]}}
        tolerance: {workshop: 5s, classroom: 1s}
        pass: Heartbeats keep arriving. The other Prometheus has the same rule, so one is enough.
        fail:
          - when: {node: {name: [prometheus-1, prometheus-2], state: stopped}}
            say: You stopped both Prometheus servers, so nobody sends the alert. Start one of them.
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: stopped}}
            say: You stopped both Alertmanagers, so nobody notifies. Start one of them.
      - id: most
        title: No further server can be spared
        points: 0
        all:
          - any: [{node: {name: prometheus-1, state: stopped}}, {node: {name: prometheus-2, state: stopped}}]
          - any: [{node: {name: prometheus-1, state: running}}, {node: {name: prometheus-2, state: running}}]
          - node: {name: [alertmanager-1, alertmanager-2], state: stopped, exactly: 1} # the holder
        pass: Half of the monitoring is down, and the heartbeat cannot show that. It proves only that one server of each kind works.
        fail:
          - when: {node: {name: [prometheus-1, prometheus-2, alertmanager-1, alertmanager-2], state: stopped, exactly: 1}}
            say: One server is stopped. You can stop more.
            progress: true
    hints:
      - {after: 45s, say: "A heartbeat needs a server that evaluates the rule, and a server that notifies."}
    demo:
      scenes:
        - id: plan
          before: stop
          point: [prometheus-1, "{{spare}}"]
          say: First, we will stop one server of each kind.
          notes: Ask whether the service outside will notice. Many expect half as many heartbeats.
        - id: goes-on
          at: end
          point: [webhook]
          say: The heartbeat goes on even when half of the monitoring is down.
          notes: A heartbeat proves one working path, and not a healthy pair. You still need alerts about each server.

  - id: both
    title: Stop the last Prometheus
    text: "Stop the Prometheus that is still running: {{do stop NODE}}. Watch **webhook**: how does the heartbeat end?"
    takeaway: This failure shows only after a delay. The heartbeat ends with “resolved”.
    kind: do
    anchor: {kind: node.stopped, node_kind: prometheus}
    solve:
      - stop: {node: survivor}
      - run_until: {check: c3}
    picture: [heartbeat, expiry]
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: c3
        title: What the webhook receives
        points: 25
        notification: {receiver: webhook, status: resolved, match: {alertname: Watchdog}}
        eventually: {within: {workshop: 120s, classroom: 12s}}
        tolerance: 2s
        pass: “Resolved” came {{elapsed}} after the stop. The alert expired {{life}} after Prometheus last sent it, which was before the stop. The next flush reported that.
        fail:
          - when: {all: [{event: {kind: node.started, node_kind: prometheus}}, {any: [{node: {name: prometheus-1, state: running}}, {node: {name: prometheus-2, state: running}}]}]}
            say: A Prometheus is still running and sends the alert. Stop it, too.
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - say: The webhook received no “resolved” notification. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [prometheus-2]
          cards: alerts
          say: We will stop the last Prometheus.
          notes: This tests the first vote. Many think that Prometheus resolves its alerts as it stops, but it does not.
        - id: still
          on: {kind: node.stopped, at: prometheus-2}
          after: {workshop: 10s, classroom: 3500ms}
          cards: alerts
          say: No Prometheus is running, but Alertmanager still has the alert.
          notes: Until the alert expires, each flush sends another heartbeat. People assume that each heartbeat comes fresh from Prometheus.
        - id: timeline
          at: end
          show: story
          rows: [prometheus-2, webhook]
          say: This failure shows only after a delay. The heartbeat ends with “resolved”.
          notes: Alertmanager kept the alert until it expired, which takes up to 4 minutes by default. “Resolved” sounds good, but here it means that nobody sends the alert.

  - id: meaning
    only: long
    title: What “resolved” means here
    text: |-
      The last notification says that the alert `Watchdog` is resolved.
    takeaway: "For a heartbeat, “resolved” is bad news: the alert no longer arrives."
    kind: explain
    solve:
      - answer: {id: meaning, value: unsaid}
    checks:
      - id: e1
        title: The meaning
        points: 15
        answer:
          id: meaning
          ask: What does that mean?
          choices:
            repaired: Prometheus ended it as it stopped
            unsaid: Nobody sends the alert any more
            lost: An Alertmanager has lost its data
          is: unsaid
          wrong:
            repaired: Prometheus resolves no alerts when it stops. The heartbeat even went on for a while.
            lost: The Alertmanager that is running still has its data. Which program did you stop last?
          was: {what was broken has been repaired: repaired, nobody says any more that it fires: unsaid, an Alertmanager has lost its data: lost}
        pass: Yes. An alert counts as resolved when Prometheus has not sent it for four resend delays, here four times {{resend}}.
    hints:
      - {after: 30s, say: "The rule `vector(1)` is always true. Which server is left to evaluate it?"}
    demo:
      scenes: []

  - id: back
    only: long
    title: Repair the monitoring
    text: |-
      Start each stopped server: {{do start NODE}}. How long does it take until the heartbeat is back?
    takeaway: The heartbeat returns once the whole path from rule to webhook works again.
    try:
      run: curl -sS http://127.0.0.1:9093/api/v2/alerts | grep -oE '"(alertname|endsAt)":"[^"]*"'
      look: When `Watchdog` is back, run this twice. Each resend moves `endsAt` ahead, and without Prometheus the alert ends at that time.
    kind: do
    anchor: {kind: node.started, node_kind: prometheus}
    solve:
      - start: {node: prometheus-1}
      - start: {node: prometheus-2}
      - start: {node: holder}
      - run_until: {check: c4}
      - run_until: {check: c7}
    checks:
      - id: c4
        title: The heartbeat is back
        points: 5
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        eventually: {within: {workshop: 120s, classroom: 20s}}
        tolerance: 3s
        pass: The heartbeat came back after {{elapsed}}. Before release 3.12, a starting Prometheus needs 5 s to discover its Alertmanagers. An alert that fires sooner has to wait for a resend.
        fail:
          - say: No heartbeat has arrived. {{do again}}.
      - id: c7
        title: All four servers are ready
        points: 0
        all:
          - node: {name: [prometheus-1, prometheus-2], state: running}
          - am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
          - am.alert: {at: [alertmanager-1, alertmanager-2], match: {alertname: Watchdog}}
        pass: Both Alertmanagers have the alert again.
        fail:
          - when: {all: [{event: {kind: node.started, node_kind: prometheus}}, {any: [{node: {name: prometheus-1, state: stopped}}, {node: {name: prometheus-2, state: stopped}}]}]}
            say: One Prometheus is still stopped. Start it, too.
            progress: true
          - when: {all: [{event: {kind: node.started}}, {any: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: alertmanager-2, state: stopped}}]}]}
            say: One Alertmanager is still stopped. Start it, too.
            progress: true
    demo:
      scenes:
        - id: plan
          before: start
          point: [prometheus-1, prometheus-2, "{{spare}}"]
          say: We will start all three servers again.
          notes: The heartbeat does not return at once. Prometheus must first find its Alertmanagers and evaluate the rule.

  - id: half
    only: long
    title: Measure a harmless gap
    text: |-
      A service outside raises an alarm when a heartbeat is late. But the crash of one Alertmanager should not wake anybody. How late can that make a heartbeat?

      1. {{do notifications webhook}} to see who sends the heartbeats.
      2. Kill either Alertmanager: {{do kill NODE}}. The sender is the better test.
      3. Compare the times of the next heartbeats.
    takeaway: The heartbeat survives the crash of one Alertmanager, but it can be late.
    kind: do
    anchor: {kind: node.killed, node_kind: alertmanager}
    solve:
      - kill: {node: alertmanager-1}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: What the webhook receives
        points: 5
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        eventually: {within: {workshop: 130s, classroom: 9s}}
        tolerance: 3s
        pass: "{{from}} sent the next heartbeat {{elapsed}} after the crash. It waited for a flush at which a reminder was due. At position 1, an Alertmanager also waits one peer timeout, until it has noticed the crash."
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: stopped}}
            say: You stopped both Alertmanagers. {{do again}} and kill only one.
          - when: {all: [{event: {kind: node.stopping, node_kind: alertmanager}}, {not: {event: {kind: node.killed}}}]}
            say: An Alertmanager that stops normally tells its peer, so that is no crash. {{do again}}, and kill it instead.
          - say: The heartbeat has stopped. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: kill
          point: [alertmanager-1]
          cards: alerts
          say: Watchdog is firing again. We will kill alertmanager-1.
          notes: A crash is not the same as a stop. The peer is not told, so it still waits its turn.
        - id: takeover
          at: end
          point: [webhook]
          cards: alerts
          say: alertmanager-2 has sent the next heartbeat.
          notes: There was no election. Its notification log simply showed that a reminder was due.

  - id: silence
    only: long
    title: Stop the last Alertmanager
    text: "Stop the Alertmanager that is still running: {{do stop NODE}}. Watch **webhook**: how does the heartbeat end this time?"
    takeaway: Without an Alertmanager, nothing reports the failure. The heartbeat just stops.
    kind: do
    anchor: {kind: node.stopped, node_kind: alertmanager}
    solve:
      - stop: {node: survivor}
      - run_until: {check: c6}
    moment: {highlight: [alertmanager-1, alertmanager-2]}
    checks:
      - id: c6
        title: What the webhook receives
        points: 5
        any:
          - notification: {receiver: webhook}
          - not: {node: {name: [alertmanager-1, alertmanager-2], state: stopped}}
        never: {until: {workshop: 3m, classroom: 12s}}
        pass: Nothing arrived, not even “resolved”, because no Alertmanager was left to send it. Only a service outside can notice that.
        fail:
          - when: {all: [{event: {kind: node.started, node_kind: alertmanager}}, {any: [{node: {name: alertmanager-1, state: running}}, {node: {name: alertmanager-2, state: running}}]}]}
            say: An Alertmanager is still running. Stop both.
          - say: The webhook has received a notification. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [alertmanager-2]
          cards: alerts
          say: We will stop the last Alertmanager.
          notes: This tests the second vote. Prometheus will notice the failure, but it cannot notify anybody itself.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          range: {workshop: 245s, classroom: 20s}
          say: Without an Alertmanager, nothing reports the failure. The heartbeat just stops.
          notes: Waiting for “resolved” would miss this failure. The service outside needs a time limit.

  # The longest gap after a kill of one Alertmanager, at moments drawn by chance. classroom: 9.0 s, simulated (60 kills)
  # and with Alertmanager 0.33 (6 kills). workshop: 90 s, simulated (18 kills). A kill of one Prometheus made no gap.
  - id: limit
    only: long
    title: Choose the limit
    text: |-
      The service outside raises an alarm when no heartbeat has arrived for some time. Measure how long it must wait. One interval is {{beat}}.

      1. {{do play limit}}. The lab starts both Alertmanagers, and reloads them at different moments. Then it kills the sender.
      2. {{do notifications webhook}}. How long is the gap at the crash?
    takeaway: A limit of about three intervals tolerates one crash and still warns early.
    kind: do
    # A reload restarts the flushes. alertmanager-2 then flushes shortly before each reminder is due.
    play:
      title: Play an unlucky crash
      do:
        - start: alertmanager-1
        - start: alertmanager-2
        - wait: {workshop: 45s, classroom: 5s}
        - reload: alertmanager-1
        - wait: {workshop: 45s, classroom: 2500ms}
        - reload: alertmanager-2
        - wait: {workshop: 80s, classroom: 6s}
        - kill: alertmanager-1
    solve:
      - play: {}
      - run_until: {check: gap}
      - answer: {id: limit, value: enough}
    checks:
      - id: gap
        title: The first heartbeat after the crash
        points: 0
        all:
          - event: {kind: config.reloaded, at: alertmanager-2}
          - event: {kind: node.killed, at: alertmanager-1}
          - newest: {kind: notification.received, is: {from: alertmanager-2, status: firing}, not_followed_by: node.killed}
        eventually: {within: 30m}
        pass: alertmanager-2 has taken over. It had to wait for a flush at which a reminder was due.
      - id: e2
        title: A good limit
        points: 15
        answer:
          id: limit
          ask: Which is the shortest limit that raises no alarm at this crash?
          choices:
            beat: 1.5 intervals
            enough: 3 intervals
            day: 5 intervals
            ten: 10 intervals
          is: enough
          wrong:
            beat: The gap at the crash is longer. Subtract the times of the heartbeats before and after it.
            day: A shorter limit covers the gap, too, and reports a real failure sooner.
            ten: A shorter limit covers the gap, too, and reports a real failure sooner.
          was: {one beat: beat, four resend delays and two beats: enough, a day: day}
        pass: Yes. After the crash of one Alertmanager, the gap can be a little more than two intervals. Three leave a margin.
    hints:
      - {after: 30s, say: "The limit has to be longer than the gap after the crash, and short enough to be of use."}
    demo:
      scenes:
        - id: plan
          before: play
          point: [alertmanager-1, alertmanager-2]
          say: We will start and reload both, and then kill alertmanager-1 at an unlucky moment.
          notes: We want to know how late a heartbeat can be. Peers do not flush in step, and the reloads move their flushes apart.
        - id: gap
          at: end
          show: story
          rows: [alertmanager-1, webhook]
          range: {workshop: 200s, classroom: 14s}
          lead: A heartbeat is due every {{beat}}.
          say: After the crash, the gap between two heartbeats is about twice as long.
          notes: Ask which limit the service outside should have. Many choose 1.5 intervals, which would wake somebody here. Three leave a margin.

  - id: goal
    title: "End the heartbeat without a word"
    text: "All servers are running again. Without Prometheus, the heartbeat ended with “resolved”. Now make it end without any notification at all.\n\nLeave the Prometheus servers and the webhook alone. {{do faults}} to see what you can do. {{do play goal}} to listen for three heartbeats."
    takeaway: "A heartbeat can simply stop. Only a service outside notices that."
    kind: challenge
    prepare:
      - start: prometheus-1
      - start: prometheus-2
      - start: alertmanager-1
      - start: alertmanager-2
      - run_until: {check: c7}
      - run_until: {check: c4}
    moves: {fewest: 1, spare: [prometheus-1, prometheus-2, webhook]}
    anchor: {kind: config.reloaded, at: prometheus-1}
    play:
      title: "Play the test"
      do: [{wait: 1s}, {reload: prometheus-1}] # the reload changes nothing, and starts the clock
    solve:
      - silence.create: {at: alertmanager-1, match: {alertname: Watchdog}, for: 2h, comment: planned work}
      - play: {}
      - run_until: {check: mute}
    ways:
      - when: {event: {kind: silence.created}}
        say: "**You silenced the heartbeat.** A silence that is too wide does that by accident, so the service outside reports it, too."
      - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
        say: "**You took away both Alertmanagers.** Nothing was left to report that."
    checks:
      - id: mute
        title: What the webhook receives
        points: 55
        notification: {receiver: webhook}
        never: {until: {workshop: 3m, classroom: 12s}}
        pass: "Nothing arrived, not even “resolved”."
        fail:
          - say: "The webhook still receives notifications. Either Alertmanager can send them alone."
    hints:
      - {after: 60s, say: "“Resolved” came from an Alertmanager. What keeps both of them from sending?"}

finish:
  card:
    say: "Dead monitoring cannot report itself, so a service outside must wait for its heartbeat."
    runs:
      - {step: both, title: Without Prometheus}
      - {step: goal, title: "After your action"}
  text: |-
    If no notification arrives, either everything works, or nobody is left to notify you. One rule, one route and one service outside tell you which one it is.

    Expect a delay. By default the resend delay is one minute, so the heartbeat continues for up to four minutes after all Prometheus servers have failed.
grading: {pass: 70}
