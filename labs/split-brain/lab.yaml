halab: 5
id: split-brain
title: A cluster in two halves
locale: en
level: intermediate
minutes: 8
objectives:
  - Tell from the notifications whether a split was noticed
  - Explain what a third Alertmanager would change
runtimes: [loopback, simulated]
seed: 42
picture: [log, phone]

# A lost peer is noticed late here, so that there is time to stop an app before that.
timings:
  workshop:
    values: {turn: 15 s, distance: 15}
    args: {alertmanager: {cluster.probe-interval: 20s, cluster.probe-timeout: 5s}}
  classroom:
    values: {turn: 3 s, distance: 3}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 2s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 3s, cluster.probe-timeout: 1500ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 5s}

like: {alertmanager: "0.33", prometheus: "3.5"}

topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/config.yml: ../../conf/course/alertmanager-by-instance.yml}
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
    title: both Alertmanagers see each other and are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: prometheus-1 can scrape both apps
    prom.query: {at: prometheus-1, expr: 'count(up == 1)', op: "==", value: 2}
    eventually: {within: 60s}

demo:
  scenes:
    - id: motive
      headline: "03:12. The shop is down.\nYour phone rings twice."
      say: Why did one failure page you twice?
      notes: Ask who has had the same page twice. Most people blame the rule or the second Prometheus. Here there is only one of each.
    - id: setup
      link: [alertmanager-1, alertmanager-2]
      say: Prometheus sends to both Alertmanagers. They gossip over this link.
      notes: Position 0 notifies first and tells its peer. Many take it for a leader, but the position only sets a delay.
  summary: In a network split, each side notifies. Alertmanager prefers a duplicate to a lost alert.
  remember:
    - Before the split is noticed, the duplicate comes one peer timeout later.
    - Once the split is noticed, both Alertmanagers notify at the same time.
    - Alertmanagers need no majority. Even one that is alone notifies.
  notes: The time between two duplicates tells you their cause. No setting prevents them in a split, so alert on `alertmanager_cluster_members` and repair the network.

narration:
  - on: {kind: link.changed, match: {state: cut, from: alertmanager-1, to: alertmanager-2}}
    when:
      all:
        - node: {name: [alertmanager-1, alertmanager-2], state: running}
        - not: {event: {kind: member.failed}}
        - not: {event: {kind: member.left}}
    say: The link is cut. Each Alertmanager still believes that its peer is there.
  - on: {kind: member.failed}
    when: {node: {name: [alertmanager-1, alertmanager-2], state: running}}
    say: An Alertmanager has given up on its peer.
  - on: {kind: member.joined}
    when: {node: {name: [alertmanager-1, alertmanager-2], state: running}}
    say: The Alertmanagers have found each other again. They exchange their silences and notification logs.

steps:
  - id: predict
    title: Predict
    text: |-
      Both Alertmanagers receive every alert. The one at position 0 notifies first. The other one waits {{turn}} and notifies only if its peer has not.

      In the next step you cut the link between them and stop an app right away. What will the webhook receive?
    kind: predict
    solve:
      - answer: {id: messages, value: "2"}
      - answer: {id: distance, value: "{{distance}}"}
    checks:
      - id: q1
        title: Number of notifications
        points: 5
        answer: {id: messages, ask: "How many notifications about the app will arrive?", range: [0, 5], truth: {count: c1}}
        pass: Saved. The next step shows the result.
      - id: q2
        title: Time between them
        points: 5
        answer: {id: distance, ask: "How many seconds apart will the first and the last arrive?", range: [0, 120], truth: {apart: c1}}
        pass: Saved. The next step shows the result.
    demo:
      scenes:
        - id: count
          ask: messages
          lead: Suppose that this link breaks, and then an app fails.
          link: [alertmanager-1, alertmanager-2]
          notes: Take a show of hands for 0, 1 and 2. People who know etcd often say 0, because neither side has a majority.

  - id: cut
    title: Cut the link, then stop an app
    text: |-
      1. {{do partition alertmanager-1 alertmanager-2}}. The lab pauses, so that you can act before the Alertmanagers notice.
      2. {{do stop app-1}}.
      3. {{do continue}}, and watch the webhook.
    takeaway: Before the split is noticed, the duplicate comes one peer timeout later.
    kind: do
    production: >-
      for a in alertmanager-1 alertmanager-2; do ssh $a nft -f - <<<'table inet cut { chain in { type filter hook input priority 0; th dport 9094 drop; }; }'; done
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - partition: {a: alertmanager-1, b: alertmanager-2}
      - stop: {node: app-1}
      - run_until: {check: c1}
    pauses:
      - on: {kind: link.changed, match: {state: cut, from: alertmanager-1, to: alertmanager-2}}
        when: {node: {name: app-1, state: running}}
        say: The link is cut, and neither Alertmanager has noticed yet. Stop app-1 now, then {{do continue}}.
    moment: {highlight: [alertmanager-1, alertmanager-2]}
    checks:
      - id: c1
        title: What the webhook receives
        points: 25
        notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}}
        count: {min: 2, max: 2, window: {workshop: [40s, 85s], classroom: [4s, 9s]}, apart: {min: {workshop: 14500ms, classroom: 2500ms}, max: {workshop: 15500ms, classroom: 3500ms}}}
        tolerance: 2s
        pass: The second notification came {{apart}} after the first. Its sender had waited {{turn}} and found no entry from its peer in the notification log.
        fail:
          - when: {all: [{event: {kind: link.changed, match: {state: cut}}}, {not: {event: {kind: link.changed, match: {state: cut, from: alertmanager-1, to: alertmanager-2}}}}]}
            say: You cut another link, or only one direction. {{do again}}. Then {{do partition alertmanager-1 alertmanager-2}}.
          - when: {all: [{event: {kind: node.stopped, at: app-1}}, {not: {event: {kind: link.changed, match: {state: cut}}}}]}
            say: The link between the Alertmanagers is not cut, so only one of them notifies. {{do again}} and cut the link first.
          - when: {all: [{node: {name: app-1, state: stopped}}, {decision: {at: any, reason: deduplicated, group: "app-1:8080"}}]}
            say: One Alertmanager had learned from the other that the webhook was notified. {{do again}}, and cut the link before you stop app-1.
          - when: {all: [{event: {kind: link.changed, match: {state: cut}}}, {event: {kind: member.failed}}, {not: {event: {kind: notify.wait}}}]} # neither waited for the other
            say: Both Alertmanagers have already noticed the cut, so neither waits for the other. {{do again}}, and stop app-1 while the lab is paused.
          - say: 2 notifications about app-1 were expected, and the webhook received {{count}}. {{do again}}.
    hints:
      - {after: 45s, say: "Gossip uses the link between the two Alertmanagers. {{do faults}} to see how to cut it."}
    slider:
      title: Does a longer peer timeout help?
      at: [alertmanager-1, alertmanager-2]
      flag: cluster.peer-timeout
      values: {workshop: [1s, 5s, 10s, 15s, 30s, 45s], classroom: [1s, 2s, 3s, 5s, 10s, 15s]}
      do: [{partition: {a: alertmanager-1, b: alertmanager-2}}, {stop: app-1}]
      for: {workshop: 2m, classroom: 25s}
    demo:
      scenes:
        - id: plan
          before: partition
          point: [app-1]
          link: [alertmanager-1, alertmanager-2]
          say: We will cut this link, and then stop app-1.
          notes: A firewall rule on port 9094 does this in real life. It is not an outage, because both Alertmanagers keep running.
        - id: both-have-it
          on: {kind: group.created}
          after: 300ms
          say: The alert fires, and both Alertmanagers have it.
          notes: The cut changes nothing so far. Many believe that alerts travel by gossip, but each copy came from Prometheus.
        - id: first
          on: {kind: notification.received}
          after: 300ms
          point: [alertmanager-2]
          say: alertmanager-1 has notified. alertmanager-2 waits its turn behind the cut link.
          notes: It waits {{turn}}, and then looks into its own notification log. It does not ask its peer, as people often assume.
        - id: second
          on: {kind: notification.received}
          after: 300ms
          cards: alerts
          point: [webhook]
          say: alertmanager-2 has notified, too. That is the duplicate.
          notes: This is no bug. For all it knows, its peer has crashed and nobody has been told.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          say: The log entry was lost, so the duplicate came one peer timeout later.
          notes: Follow the row of alertmanager-2. Somebody will suggest a longer timeout. That only delays the duplicate.

  - id: alone
    only: long
    title: Wait until they notice
    text: >-
      Leave everything as it is. The Alertmanagers keep checking on each other. Wait until each of them sees only one member: itself. {{do peers alertmanager-1}} to check.
    takeaway: An Alertmanager cannot tell a cut link from a crashed peer.
    try:
      run: curl -sS http://127.0.0.1:9093/metrics http://127.0.0.1:9094/metrics | grep '^alertmanager_cluster_members'
      look: Both answer, but each reports `alertmanager_cluster_members 1` once it notices the split. A healthy pair reports 2.
    kind: observe
    solve:
      - run_until: {check: c2}
    checks:
      - id: c2
        title: Each sees only itself
        points: 15
        am.cluster: {at: [alertmanager-1, alertmanager-2], members: 1}
        eventually: {within: 15m}
        pass: Each Alertmanager has given up on its peer.
        fail:
          - say: The Alertmanagers still see each other. {{do again}}.
    hints:
      - {after: 180s, say: "The link between the two Alertmanagers has to stay cut, and both have to run."}
    demo:
      scenes: []

  - id: noticed
    prepare: [{run_until: {check: c2}}]
    title: Stop the other app
    text: The link is still cut, but now each Alertmanager considers its peer dead. {{do stop app-2}}. Compare when the notifications arrive.
    takeaway: Once the split is noticed, both Alertmanagers notify at the same time.
    kind: do
    anchor: {kind: node.stopped, at: app-2}
    solve:
      - stop: {node: app-2}
      - run_until: {check: c3}
    moment: {highlight: [alertmanager-1, alertmanager-2]}
    checks:
      - id: c3
        title: What the webhook receives
        points: 20
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}}
        count: {min: 2, max: 2, window: {workshop: [40s, 70s], classroom: [4s, 6s]}, apart: {min: 0s, max: 500ms}}
        tolerance: 2s
        pass: This time they arrived {{apart}} apart. Each Alertmanager considered itself alone, so neither waited.
        fail:
          - say: 2 notifications about app-2 were expected, and the webhook received {{count}}. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          cards: members
          point: [app-2]
          say: By now, each Alertmanager sees only itself. We will stop app-2.
          notes: Ask who waits this time. Many expect the old order, but each one now has position 0.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          alerts: [app-2]
          say: Once the split is noticed, both Alertmanagers notify at the same time.
          notes: The wait of the previous timeline is gone. Noticing the split does not cure it, because a cut link looks like a crashed peer.

  - id: heal
    title: Restore the link
    text: "{{do heal alertmanager-1 alertmanager-2}}. Does the webhook receive anything because of it?"
    takeaway: The Alertmanagers reconnect by themselves, and do not repeat their notifications.
    kind: do
    production: for a in alertmanager-1 alertmanager-2; do ssh $a nft delete table inet cut; done
    anchor: {kind: link.changed, match: {state: healthy, from: alertmanager-1, to: alertmanager-2}}
    solve:
      - heal: {a: alertmanager-1, b: alertmanager-2}
      - run_until: {check: c5}
    checks:
      - id: c4
        title: They see each other again
        points: 10
        am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2}
        eventually: {within: {workshop: 25s, classroom: 8s}}
        pass: Both Alertmanagers see two members again, {{elapsed}} after you restored the link. On a real network this can take seconds longer, because TCP waits before it tries again.
        fail:
          - say: The Alertmanagers do not see each other yet. Restore the link in both directions.
      - id: c5
        title: What the webhook receives
        points: 5
        any:
          - notification: {receiver: webhook, status: firing}
          - node: {name: [alertmanager-1, alertmanager-2], state: away}
        never: {until: {workshop: 2m, classroom: 12s}}
        guard: true
        pass: Nothing came, because these alerts have already been reported.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}.
          - when: {event: {kind: node.stopped}}
            say: You stopped a node, which can cause a notification, too. {{do again}} and only restore the link.
          - say: The webhook received another notification.
    demo:
      scenes:
        - id: plan
          before: heal
          cards: members
          link: [alertmanager-1, alertmanager-2]
          say: We will restore the link, and change nothing else.
          notes: The repair is in the network, and not in a file. People expect that a restart is needed.
        - id: joined
          at: end
          cards: members
          say: The Alertmanagers reconnect by themselves, and do not repeat their notifications.
          notes: They merge their notification logs. The feared burst of old notifications does not come.

  - id: third
    only: long
    title: A third Alertmanager?
    text: |-
      A colleague suggests adding a third Alertmanager, so that one side of a split always has a majority.

      {{do play third}}. The lab adds **alertmanager-3** to a copy of your cluster, splits it in two ways, and sends one alert to all three.
    takeaway: Alertmanagers need no majority. Even one that is alone notifies.
    kind: do
    play:
      title: Split a cluster of three
      do:
        - drill:
            trials:
              - title: One of three is cut off
                clones: {alertmanager-3: alertmanager-2}
                do:
                  - start: alertmanager-3
                  - wait: {workshop: 20s, classroom: 5s}
                  - partition: {a: alertmanager-1, b: alertmanager-3}
                  - partition: {a: alertmanager-2, b: alertmanager-3}
                  - alert.post: {at: [alertmanager-1, alertmanager-2, alertmanager-3], labels: {alertname: Trial}, lasts: 5m}
                anchor: {kind: alert.received, match: {alertname: Trial}}
                checks:
                  - id: parts
                    notification: {receiver: webhook, status: firing}
                    count: {min: 2, max: 2, window: {workshop: [0s, 70s], classroom: [0s, 12s]}}
                    fail: [{say: "Notifications in the copy: {{count}}. Take back your changes to files and flags."}]
              - title: All three are cut off
                clones: {alertmanager-3: alertmanager-2}
                do:
                  - start: alertmanager-3
                  - wait: {workshop: 20s, classroom: 5s}
                  - partition: {a: alertmanager-1, b: alertmanager-2}
                  - partition: {a: alertmanager-1, b: alertmanager-3}
                  - partition: {a: alertmanager-2, b: alertmanager-3}
                  - alert.post: {at: [alertmanager-1, alertmanager-2, alertmanager-3], labels: {alertname: Trial}, lasts: 5m}
                anchor: {kind: alert.received, match: {alertname: Trial}}
                checks:
                  - id: parts
                    notification: {receiver: webhook, status: firing}
                    count: {min: 3, max: 3, window: {workshop: [0s, 70s], classroom: [0s, 12s]}}
                    fail: [{say: "Notifications in the copy: {{count}}. Take back your changes to files and flags."}]
    solve:
      - play: {}
      - run_until: {check: three}
      - answer: {id: third, value: more}
    checks:
      - id: three
        title: What the copy's webhook receives
        points: 0
        drill: passed
        pass: With one of three cut off, the webhook received 2 notifications. With all links cut, it received 3.
      - id: e1
        title: A larger cluster
        points: 15
        answer:
          id: third
          ask: Five Alertmanagers split into groups of three and two. How many notifications does one alert cause?
          choices:
            vote: 1 notification
            more: 2 notifications
            place: 3 notifications
          is: more
          wrong:
            vote: That works where the members elect a leader. Alertmanagers do not vote.
            place: The two in the smaller group still share their notification log, so one of them stays quiet.
          was:
            "yes, two of three would have outvoted the other": vote
            "no, and there would be up to three messages": more
            "yes, if it stood in a third place": place
        pass: Right. Alertmanagers do not vote. Each part of a split cluster notifies, because a duplicate does less harm than a missed alert.
    hints:
      - {after: 30s, say: "Each Alertmanager notified when it was alone. Did it ask anybody first?"}
    demo:
      scenes:
        - id: majority
          ask: third
          headline: Would more Alertmanagers help?
          notes: Let the room vote. The usual answer is one notification, from the larger group.
        - id: no-majority
          answer: third
          headline: One notification for each part of the cluster.
          say: Alertmanagers need no majority. Even one that is alone notifies.
          notes: The lab has just tried three in a copy. Two parts sent 2 notifications, and three parts sent 3. An odd number gains nothing.

  - id: goal
    title: "One notification during a split"
    text: "The network team will cut this link again tonight. Make sure that an alert causes exactly one notification during that time. What does that cost you?\n\nYou have **one action**. {{do faults}} to see what you can do. {{do play goal}} to cut the link and send an alert."
    takeaway: "During a split, you can avoid duplicates only by giving up redundancy."
    kind: challenge
    evidence: {alert: Test}
    moves: {fewest: 1, most: 1, only: [stop, kill, pause, partition]}
    anchor: {kind: alert.received, match: {alertname: "Test{{attempt_suffix}}"}}
    play:
      title: "Play the test"
      do:
        - partition: {a: alertmanager-1, b: alertmanager-2}
        - alert.post: {at: prometheus-1, labels: {alertname: "Test{{attempt_suffix}}"}, lasts: 10m}
        - wait: {workshop: 35s, classroom: 8s}
        - heal: {a: alertmanager-1, b: alertmanager-2}
    solve:
      - stop: {node: alertmanager-2}
      - play: {}
      - run_until: {check: single}
    ways:
      - when: {event: {kind: move, match: {fault: partition}}}
        say: "**You cut one Alertmanager out of the alert's path.** If the other one fails now, nobody is notified."
      - when: {any: [{node: {name: alertmanager-1, state: away}}, {node: {name: alertmanager-2, state: away}}]}
        say: "**You took one Alertmanager away.** If the other one fails now, nobody is notified."
    checks:
      - id: single
        title: What the webhook receives
        points: 30
        notification: {receiver: webhook, status: firing, match: {alertname: "Test{{attempt_suffix}}"}}
        count: {min: 1, max: 1, window: {workshop: [0s, 30s], classroom: [0s, 7s]}}
        pass: "One notification arrived. Only {{from}} could send it."
        fail:
          - say: "The webhook received {{count}} notifications. Each Alertmanager that has the alert and reaches the webhook sends one."
    hints:
      - {after: 60s, say: "Without the link, they cannot agree on a sender. So only one of them may be able to send."}

finish:
  card:
    say: "In a split, both Alertmanagers notify, because a duplicate is better than silence."
    runs:
      - {step: cut, title: "Before"}
      - {step: goal, title: "After your action"}
  text: |-
    When two Alertmanagers cannot reach each other, both notify. Notifications one `--cluster.peer-timeout` apart mean that the second sender had not noticed the split yet. Notifications at the same moment mean that it had.

    Run each Alertmanager where it can reach your receivers, and set an alert on `alertmanager_cluster_members`.
  forks:
    - title: Only one direction is cut
      from: cut
      do:
        - link: {from: alertmanager-2, to: alertmanager-1, cut: true}
        - stop: {node: app-1}
      say: How many notifications does the webhook receive this time?
grading: {pass: 70}
