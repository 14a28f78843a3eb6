halab: 2
id: watchdog
title: A heartbeat for your monitoring
locale: en
level: intermediate
minutes: 9
objectives:
  - Build a dead man's switch from one rule and one route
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

narration:
  - on: {kind: notification.received, match: {status: firing}}
    say: A heartbeat has arrived. So a Prometheus evaluates its rules, and an Alertmanager can notify.
  - on: {kind: notification.received, match: {status: resolved}}
    when: {node: {name: [prometheus-1, prometheus-2], state: stopped}}
    say: The webhook has received “resolved” instead of a heartbeat.

steps:
  - id: count
    title: Count the heartbeats
    text: |-
      The rule `vector(1)` is always true, so its alert *Watchdog* fires all the time. The webhook receives a notification about it every {{beat}}. That is the heartbeat of your monitoring.

      Change nothing, and wait for three heartbeats.
    kind: observe
    anchor: {kind: notification.received, at: webhook, match: {status: firing}}
    solve:
      - run_until: {check: c1}
    checks:
      - id: c1
        title: One heartbeat every {{beat}}
        points: 10
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        count: {min: 3, max: 3, window: {workshop: [1m, 3m], classroom: [4s, 12s]}}
        tolerance: {workshop: 5s, classroom: 1s}
        pass: Three heartbeats have arrived, each {{elapsed}} after the one before.
        fail:
          - when: {event: {kind: link.changed, from: alertmanager-1, to: alertmanager-2, match: {state: cut}}}
            say: The link between the Alertmanagers was cut, so both sent heartbeats. Press “Try this step again”, and change nothing.
          - say: The webhook received {{count}} heartbeats instead of three. Press “Try this step again”.
    hints:
      - {after: 30s, say: "The interval is set in `config.yml`. Click an Alertmanager and open *Configuration*."}

  - id: predict
    title: Predict
    text: |-
      In a moment you will stop both Prometheus servers. When does the heartbeat end?

      - Prometheus sends a firing alert again every {{resend}}. This is the *resend delay*.
      - Alertmanager keeps the alert firing for {{life}} after it last arrived. That is four resend delays.
      - Then it sends “resolved” in place of the next heartbeat. One is due every {{beat}}.
    kind: predict
    solve:
      - answer: {id: last, value: "{{quiet_after}}"}
    checks:
      - {id: q1, title: The end of the heartbeat, points: 5, answer: {id: last, ask: Seconds from the second stop to the “resolved” notification, range: [0, 600], truth: {time: c3}}, pass: Noted.}

  - id: one
    title: Stop one Prometheus
    text: Click **prometheus-1**, then **Stop**. Does the heartbeat change?
    kind: do
    production: systemctl stop prometheus
    anchor: {kind: node.stopped, node_kind: prometheus}
    solve:
      - stop: {node: prometheus-1}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: What the webhook receives
        points: 15
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        count: {min: 3, max: 4, window: {workshop: [0s, 3m], classroom: [0s, 12s]}}
        tolerance: {workshop: 5s, classroom: 1s}
        pass: The heartbeat continues. The other Prometheus has the same rule, so one is enough.
        fail:
          - when: {node: {name: [prometheus-1, prometheus-2], state: stopped}}
            say: You stopped both Prometheus servers. Press “Try this step again” and stop only one.
          - when: {any: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: alertmanager-2, state: stopped}}]}
            say: You stopped an Alertmanager. Start it again, then stop prometheus-1.
          - say: The webhook received {{count}} heartbeats instead of three. Press “Try this step again”.

  - id: both
    title: Stop the other Prometheus
    text: Click the other Prometheus, then **Stop**. Watch what the webhook receives, and when.
    kind: do
    anchor: {kind: node.stopped, node_kind: prometheus}
    solve:
      - stop: {node: survivor}
      - run_until: {check: c3}
    checks:
      - id: c3
        title: The webhook receives “resolved”
        points: 25
        notification: {receiver: webhook, status: resolved, match: {alertname: Watchdog}}
        eventually: {within: {workshop: 120s, classroom: 12s}}
        tolerance: 2s
        pass: “Resolved” came {{elapsed}} after the stop. The Alertmanagers kept the alert firing for up to {{life}}, and then waited for the next flush.
        fail:
          - when: {any: [{node: {name: prometheus-1, state: running}}, {node: {name: prometheus-2, state: running}}]}
            say: A Prometheus is still running and sends the alert. Stop it, too.
          - say: The webhook received no “resolved” notification. Press “Try this step again”.

  - id: meaning
    title: What “resolved” means here
    text: |-
      The last notification says that the alert *Watchdog* is resolved.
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
            repaired: A problem has been repaired
            unsaid: Nobody sends the alert any more
            lost: An Alertmanager has lost its data
          is: unsaid
          wrong:
            repaired: Nobody has repaired anything. For this alert, “resolved” is bad news.
            lost: Both Alertmanagers still have their data. Which programs did you stop?
          was: {what was broken has been repaired: repaired, nobody says any more that it fires: unsaid, an Alertmanager has lost its data: lost}
        pass: Yes. An alert counts as resolved when Prometheus has not sent it for four resend delays, here four times {{resend}}.

  - id: back
    title: Start both Prometheus servers
    text: |-
      Click each Prometheus, then **Start**. Wait for the next heartbeat.
    kind: do
    anchor: {kind: node.started, node_kind: prometheus}
    solve:
      - start: {node: prometheus-1}
      - start: {node: prometheus-2}
      - run_until: {check: c4}
    checks:
      - id: c4
        title: The heartbeat is back
        points: 5
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        eventually: {within: {workshop: 120s, classroom: 20s}}
        tolerance: 3s
        pass: The heartbeat came back after {{elapsed}}. A Prometheus that has just started knows no Alertmanager yet, so it has to send its first alert again.
        fail:
          - say: No heartbeat has arrived. Press “Try this step again”.
      - id: c7
        title: Both Prometheus servers are running
        points: 0
        node: {name: [prometheus-1, prometheus-2], state: running}
        pass: Either of them can keep the heartbeat going again.
        fail:
          - when: {all: [{event: {kind: node.started, node_kind: prometheus}}, {any: [{node: {name: prometheus-1, state: stopped}}, {node: {name: prometheus-2, state: stopped}}]}]}
            say: One Prometheus is still stopped. Start it, too.

  - id: half
    title: Stop one Alertmanager
    text: Now try the same with the Alertmanagers. Click one of them, then **Stop**. Does the heartbeat change?
    kind: do
    anchor: {kind: node.stopped, node_kind: alertmanager}
    solve:
      - stop: {node: alertmanager-1}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: What the webhook receives
        points: 5
        notification: {receiver: webhook, status: firing, match: {alertname: Watchdog}}
        eventually: {within: {workshop: 130s, classroom: 9s}}
        tolerance: 3s
        pass: One Alertmanager is enough for the heartbeat, too.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: stopped}}
            say: You stopped both Alertmanagers. Press “Try this step again” and stop only one.
          - say: The heartbeat has stopped. Press “Try this step again”.

  - id: silence
    title: Stop the other Alertmanager
    text: Click the other Alertmanager, then **Stop**. Does “resolved” arrive this time, too?
    kind: do
    anchor: {kind: node.stopped, node_kind: alertmanager}
    solve:
      - stop: {node: survivor}
      - run_until: {check: c6}
    checks:
      - id: c6
        title: What the webhook receives
        points: 5
        any:
          - notification: {receiver: webhook}
          - not: {node: {name: [alertmanager-1, alertmanager-2], state: stopped}}
        never: {until: {workshop: 3m, classroom: 12s}}
        pass: No notification has arrived. Only somebody outside can notice that.
        fail:
          - when: {any: [{node: {name: alertmanager-1, state: running}}, {node: {name: alertmanager-2, state: running}}]}
            say: An Alertmanager is still running. Stop both.
          - say: The webhook has received a notification. Press “Try this step again”.

  - id: limit
    title: Choose the limit
    text: A service outside your own systems raises an alarm when no heartbeat has arrived for some time. You choose that time. Here a heartbeat is due every {{beat}}.
    kind: explain
    solve:
      - answer: {id: limit, value: enough}
    checks:
      - id: e2
        title: A good limit
        points: 15
        answer:
          id: limit
          ask: After how long without a heartbeat should it raise an alarm?
          choices:
            beat: One heartbeat interval
            enough: About four heartbeat intervals
            day: One day
          is: enough
          wrong:
            beat: Then it raises an alarm whenever a heartbeat arrives a moment late.
            day: Then a whole day can pass without any alerts before somebody notices.
          was: {one beat: beat, four resend delays and two beats: enough, a day: day}
        pass: Yes. One interval is the normal gap. A crashed Alertmanager or a restarted Prometheus can make it longer by one or two. The rest is a margin.

finish:
  text: |-
    No notification can mean two things: everything works, or nobody is left to notify you. One rule, one route and one service outside tell you which one it is.

    Expect a delay. By default the resend delay is one minute, so the heartbeat continues for up to four minutes after all Prometheus servers have failed.
grading: {pass: 70}
