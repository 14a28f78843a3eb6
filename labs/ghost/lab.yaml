halab: 2
id: ghost
title: A short alert, three Alertmanagers
locale: en
level: advanced
minutes: 10
objectives:
  - Choose the group interval and the peer timeout for the size of your cluster
  - Explain the notifications that a short alert causes
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone]

# halab: allow short-group-interval (it is the lesson)
timings:
  workshop:
    values: {turn: 6 s, interval: 7 s, last: 12 s, quiet: half a minute}
    args: {alertmanager: {cluster.peer-timeout: 6s}}
  classroom:
    values: {turn: 2.5 s, interval: 3 s, last: 5 s, quiet: half a minute}
    files:
      /etc/alertmanager/config.yml: {route.group_wait: 1s, route.group_interval: 3s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 2500ms}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: alertmanager.yml}
      args:
        config.file: /etc/alertmanager/config.yml
        storage.path: /alertmanager
        cluster.peer: ["alertmanager-1:9094", "alertmanager-2:9094", "alertmanager-3:9094"]
  nodes:
    alertmanager-1: {kind: alertmanager, args: {cluster.peer-name: alertmanager-1}, publish: {9093: 9093}}
    alertmanager-2: {kind: alertmanager, args: {cluster.peer-name: alertmanager-2}, publish: {9093: 9094}}
    alertmanager-3: {kind: alertmanager, args: {cluster.peer-name: alertmanager-3}, publish: {9093: 9095}}
    webhook: {kind: receiver, publish: {8080: 8080}}

ready:
  - id: r1
    title: the three Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3, status: ready}
    eventually: {within: 30s}

demo:
  intro: "Three Alertmanagers take turns: each waits {{turn}} longer than the one before it."
  summary: If the last Alertmanager waits longer than group_interval, it can report an alert that has ended.

narration:
  - on: {kind: notify.wait, at: alertmanager-3}
    say: alertmanager-3 starts to wait.
  - on: {kind: notification.received, match: {status: resolved}}
    say: The webhook learns that the alert is over.
    demo: false

steps:
  - id: predict
    title: Predict
    text: |-
      Three Alertmanagers run here, and no Prometheus. You will send one alert to all three. It ends after a few seconds.

      The Alertmanager at position 0 notifies at once. Each further one waits {{turn}} longer, and notifies only if the others have not. The group is flushed every {{interval}}.
    demo:
      lead: All three will get one alert that ends after a few seconds. group_interval is {{interval}}.
    kind: predict
    solve:
      - answer: {id: messages, value: "4"}
    checks:
      - id: q1
        title: Number of notifications
        points: 5
        answer: {id: messages, ask: "How many notifications will arrive, “firing” and “resolved” together?", range: [0, 8], truth: {count: [c1, c2]}}
        pass: Saved. Now try it.

  - id: play
    title: Send a short alert
    text: "{{do play play}} to send the alert, and watch what the webhook receives. All three Alertmanagers get the same alert."
    takeaway: Even a healthy cluster can send “firing” after an alert has ended.
    kind: do
    production: >-
      end=$(date -u -d '5 seconds' +%FT%TZ); for a in alertmanager-1:9093 alertmanager-2:9093 alertmanager-3:9093; do amtool --alertmanager.url=http://$a alert add Ghost --end=$end; done
    anchor: {kind: alert.received, at: alertmanager-1, match: {alertname: Ghost}}
    play:
      title: Play the alert
      do:
        - alert.post: {at: alertmanager-1, labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
        - alert.post: {at: alertmanager-2, labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
        - alert.post: {at: alertmanager-3, labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
    solve:
      - alert.post: {at: alertmanager-1, labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
      - alert.post: {at: alertmanager-2, labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
      - alert.post: {at: alertmanager-3, labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
      - run_until: {check: c2}
    moment: {highlight: [alertmanager-3]}
    checks:
      - id: c1
        title: How often “firing” arrives
        points: 8
        notification: {receiver: webhook, status: firing, match: {alertname: Ghost}}
        count: {min: 2, max: 2, window: {workshop: [2s, 17s], classroom: [500ms, 7s]}}
        tolerance: 500ms
        pass: “Firing” arrived twice, {{apart}} apart. When the second one was sent, the alert was already over.
        fail:
          - when: {any: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: alertmanager-2, state: stopped}}, {node: {name: alertmanager-3, state: stopped}}]}
            say: One Alertmanager is not running. With two of them, the last one does not wait long enough. Start it, and play the alert again.
          - say: Since you last played the alert, the webhook has received “firing” {{count}}× instead of 2×. Wait 10 seconds, then play the alert once.
      - id: c2
        title: How often “resolved” arrives
        points: 7
        notification: {receiver: webhook, status: resolved, match: {alertname: Ghost}}
        count: {min: 2, max: 2, window: {workshop: [5s, 18s], classroom: [2s, 8s]}}
        tolerance: 500ms
        pass: “Resolved” arrived twice. An Alertmanager had sent “firing” after the alert was over, so “resolved” had to follow once more.
        fail:
          - say: "Since you last played the alert, the webhook has received “resolved” {{count}}× instead of 2×."
    hints:
      - {after: 30s, say: "The lab sends the alert for you. {{do play play}}."}

  - id: who
    title: Where did it come from?
    text: |-
      The webhook received “firing”, “resolved”, “firing” and “resolved”. The third notification is false, because the alert was already over. It is out of date. We call it a ghost, and the test alert is named after it.

      {{do notifications webhook}} to see who sent it. To see how it happened, {{do why webhook}}.
    takeaway: An Alertmanager reports what it knew when it started to wait.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics http://127.0.0.1:9095/metrics | grep -E '^alertmanager_(peer_position|notifications_total.*webhook)'
      look: Each Alertmanager reports its notifications, then its position. Only one should notify, but others have `"webhook"} 1`.
    kind: explain
    solve:
      - answer: {id: who, value: last}
      - answer: {id: knew, value: before}
    checks:
      - id: e1
        title: The sender
        points: 10
        answer:
          id: who
          ask: Which Alertmanager sent the third notification?
          choices:
            first: The one at position 0
            last: The one at position 2
            each: The one at position 1
          is: last
          wrong:
            first: That one had already sent the first “firing” and the first “resolved”.
            each: That one had finished waiting before the first “resolved”. Look for the sender's name next to the notification.
          was: {the first in line: first, the last in line: last, each of the three: each}
        pass: Right. It waits {{last}} after each flush, because two others come before it.
      - id: e2
        title: What it knew
        points: 10
        answer:
          id: knew
          ask: Which state of the alert did it report?
          choices:
            before: The state when it started to wait
            now: The state when it sent the notification
            peer: The state that its peers had reported
          is: before
          wrong:
            now: By then the alert was over, so it would have sent “resolved”.
            peer: Its peers had reported “resolved”. It sent the opposite.
          was: {what was true when its wait began: before, what was true when it sent: now, what the first member told it: peer}
        pass: Right. It started to wait while the alert was firing. The notification log then said “resolved”, so it took its old “firing” for news.
    hints:
      - {after: 30s, say: "The webhook lists the sender of each notification. {{do events}} to see when that sender's wait begins."}
    demo:
      lead: The webhook got “firing”, “resolved”, “firing” and “resolved”. The third one was out of date.
      show: story

  - id: repair
    title: Fix the settings
    text: |-
      A short alert should lead to one “firing” and one “resolved” notification.

      1. To test values first, {{do slider VALUE}}.
      2. Change one setting on each Alertmanager. Values below 20 seconds keep the test short.
      3. Either {{do edit NODE}}, raise `group_interval` in the file, and {{do reload NODE}}. Or {{do flag NODE cluster.peer-timeout=VALUE}}, lower `--cluster.peer-timeout`, and {{do restart NODE}}.
      4. {{do play repair}} to send the alert again.
    takeaway: The ghost is a matter of timing. One setting can prevent it.
    kind: repair
    anchor: {kind: alert.received, at: alertmanager-1, match: {alertname: "SecondGhost{{attempt_suffix}}"}}
    play:
      title: Play the alert
      do:
        - alert.post: {at: alertmanager-1, labels: {alertname: "SecondGhost{{attempt_suffix}}"}, lasts: {workshop: 5s, classroom: 2500ms}}
        - alert.post: {at: alertmanager-2, labels: {alertname: "SecondGhost{{attempt_suffix}}"}, lasts: {workshop: 5s, classroom: 2500ms}}
        - alert.post: {at: alertmanager-3, labels: {alertname: "SecondGhost{{attempt_suffix}}"}, lasts: {workshop: 5s, classroom: 2500ms}}
    solve:
      - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
      - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
      - config.set: {node: alertmanager-3, file: /etc/alertmanager/config.yml, path: route.group_interval, value: 13s}
      - reload: {node: alertmanager-1}
      - reload: {node: alertmanager-2}
      - reload: {node: alertmanager-3}
      - alert.post: {at: alertmanager-1, labels: {alertname: "SecondGhost{{attempt_suffix}}"}, lasts: {workshop: 5s, classroom: 2500ms}}
      - alert.post: {at: alertmanager-2, labels: {alertname: "SecondGhost{{attempt_suffix}}"}, lasts: {workshop: 5s, classroom: 2500ms}}
      - alert.post: {at: alertmanager-3, labels: {alertname: "SecondGhost{{attempt_suffix}}"}, lasts: {workshop: 5s, classroom: 2500ms}}
      - run_until: {check: c4}
    moment: {highlight: [alertmanager-3]}
    checks:
      # The ghost comes when the last Alertmanager has waited: after 15 s, or 6 s.
      - id: c3
        title: One “firing” notification
        points: 20
        notification: {receiver: webhook, status: firing, match: {alertname: "SecondGhost{{attempt_suffix}}"}}
        count: {min: 1, max: 1, window: {workshop: [0s, 18s], classroom: [0s, 9s]}}
        tolerance: 500ms
        pass: The alert was reported once.
        fail:
          - when: {all: [{event: {kind: decision, reason: nothing_to_send, match: {alertname: "SecondGhost{{attempt_suffix}}"}}}, {not: {notification: {receiver: webhook, match: {alertname: "SecondGhost{{attempt_suffix}}"}}}}]}
            say: Nothing was sent, because the alert was over before the group was flushed. This happens soon after a restart. Wait {{quiet}}, then play the alert again.
          - when: {config: {at: any, flag: cluster.peer-timeout, has: "=0s"}}
            say: With a peer timeout of 0 s, no Alertmanager waits for the others, so all three may notify. Choose a longer time. Alertmanager 0.34 refuses to start with 0 s.
          - say: "The webhook received “firing” {{count}}× instead of once. The group_interval must be longer than the wait of the last Alertmanager, on all three. Correct it, and play the alert again."
      # Says soon why c4 cannot pass with this alert. c4 itself would be silent for ten minutes.
      # The linter's rule stands in an “any”, because its advice would be the answer.
      - id: c3b
        title: All three have safe settings
        points: 0
        all:
          - any: [{lint: {rules: [flush-before-last-in-line], in_use: true}}]
          - not: {any: [{all: [{config: {at: alertmanager-1, flag: cluster.peer-timeout}}, {not: {config: {at: alertmanager-1, flag: cluster.peer-timeout, at_least: 200ms}}}]}, {all: [{config: {at: alertmanager-2, flag: cluster.peer-timeout}}, {not: {config: {at: alertmanager-2, flag: cluster.peer-timeout, at_least: 200ms}}}]}, {all: [{config: {at: alertmanager-3, flag: cluster.peer-timeout}}, {not: {config: {at: alertmanager-3, flag: cluster.peer-timeout, at_least: 200ms}}}]}]}
          - not: {event: {kind: config.reloaded}}
          - not: {event: {kind: node.started}}
        eventually: {within: {workshop: 16s, classroom: 7s}} # after a ghost would have come, and before c3 ends
        guard: true
        pass: On all three, the wait for the others now ends before the next flush.
        fail:
          - say: When the alert was played, at least one Alertmanager had settings that can cause a ghost or a duplicate. Compare all three, then play the alert again.
      - id: c4
        title: The last notification says “resolved”
        points: 20
        all:
          - notification: {receiver: webhook, status: resolved, match: {alertname: "SecondGhost{{attempt_suffix}}"}}
          - notification: {receiver: webhook, status: firing, match: {alertname: "SecondGhost{{attempt_suffix}}"}}
          - newest: {kind: notification.received, at: webhook, match: {alertname: "SecondGhost{{attempt_suffix}}"}, is: {status: resolved}}
          - any: [{lint: {rules: [flush-before-last-in-line], in_use: true}}]
          - am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3}
          - not: {event: {kind: config.reloaded}}
          - not: {event: {kind: node.started}}
        eventually: {within: 10m}
        pass: The webhook knows that the alert is over.
        fail:
          - say: "“Resolved” comes one group_interval after “firing”. Check the settings, and play the alert again."
      - id: c5
        title: All three are running
        points: 0
        am.cluster: {at: [alertmanager-1, alertmanager-2, alertmanager-3], members: 3}
        eventually: {within: 10m}
        guard: true
        pass: All three Alertmanagers see each other.
        fail:
          - say: All three Alertmanagers have to run. With fewer of them, the ghost is only hidden.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: alertmanager-1 is killed
              do:
                - kill: alertmanager-1
                - wait: 20s
                - alert.post: {at: [alertmanager-2, alertmanager-3], labels: {alertname: Trial}, lasts: 5m}
              anchor: {kind: alert.received, match: {alertname: Trial}}
              checks:
                - id: once
                  notification: {receiver: webhook, status: firing}
                  count: {min: 1, max: 1, window: [0s, 30s]}
                  fail: [{say: "The webhook received {{count}} notifications instead of one."}]
            - title: Only alertmanager-3 is left
              do:
                - kill: alertmanager-1
                - kill: alertmanager-2
                - wait: 20s
                - alert.post: {at: alertmanager-3, labels: {alertname: Trial}, lasts: 5m}
              anchor: {kind: alert.received, match: {alertname: Trial}}
              checks:
                - id: once
                  notification: {receiver: webhook, status: firing}
                  count: {min: 1, max: 1, window: [0s, 30s]}
                  fail: [{say: "The webhook received {{count}} notifications instead of one."}]
        pass: Each drill ended with one notification.
    hints:
      - {after: 60s, say: "Compare two times. The group is flushed again after `group_interval`. The last Alertmanager may notify {{last}} after a flush."}
      - {after: 180s, say: "For each Alertmanager, {{do edit NODE}}. Set `group_interval: 15s`, and {{do reload NODE}}."}
    slider:
      title: Which group interval prevents the ghost?
      at: [alertmanager-1, alertmanager-2, alertmanager-3]
      file: /etc/alertmanager/config.yml
      path: route.group_interval
      values: {workshop: [3s, 5s, 7s, 10s, 13s, 15s, 20s], classroom: [2s, 3s, 4s, 6s, 8s, 10s]}
      do:
        - alert.post: {at: [alertmanager-1, alertmanager-2, alertmanager-3], labels: {alertname: Ghost}, lasts: {workshop: 5s, classroom: 2500ms}}
      for: {workshop: 45s, classroom: 20s}
    demo:
      lead: We raised group_interval to 13s on all three, and sent the short alert again.
      show: picture

  - id: rule
    title: The rule
    text: Now find a rule that holds for any number n of Alertmanagers.
    takeaway: The wait of the last Alertmanager must be shorter than group_interval.
    kind: explain
    solve:
      - answer: {id: rule, value: turns}
    checks:
      - id: e3
        title: For n Alertmanagers
        points: 20
        answer:
          id: rule
          ask: Which condition prevents the ghost?
          choices:
            turns: (n − 1) × peer-timeout < group_interval
            wait: (n − 1) × group_wait < group_interval
            short: (n − 1) × peer-timeout < repeat_interval
          is: turns
          wrong:
            wait: A longer group_wait delays all notifications by the same time. Their order stays.
            short: "That was already true when the ghost came: repeat_interval is 4 hours here."
          was:
            "(n − 1) × peer-timeout < group_interval": turns
            "n × group_wait < group_interval": wait
            "peer-timeout < group_wait": short
        pass: Right. The last Alertmanager has to be done before the group is flushed again.
    hints:
      - {after: 30s, say: "With three Alertmanagers, the last one waits two peer timeouts. What did you compare that time with?"}
    demo:
      lead: A cluster has n Alertmanagers. The late “firing” is called a ghost.
      show: story

finish:
  text: |-
    Each Alertmanager reports what it knew when it started to wait, and the last one waits longest.

    With the defaults (`--cluster.peer-timeout` 15 seconds, `group_interval` 5 minutes), up to 20 Alertmanagers are safe. Three Alertmanagers with a `group_interval` of 25 seconds are not.

    The rule holds while all flush at the same moments. After a reload or a restart of one, they may not.
grading: {pass: 70}
