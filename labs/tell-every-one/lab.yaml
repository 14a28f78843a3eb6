halab: 5
id: tell-every-one
title: Send alerts to every Alertmanager
locale: en
level: intermediate
minutes: 8
objectives:
  - Find a load balancer between Prometheus and the Alertmanagers, and remove it
  - Know what Alertmanagers share with each other, and what they do not
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

# The balancer begins with alertmanager-2, which is at position 1. Prometheus sends an alert again only after the group's
# first wait, so that there is time to kill the Alertmanager that has it.
timings:
  workshop:
    values: {group_wait: 10 s, turn: 15 s, repeated: 60 s}
    files: {/etc/prometheus/rules.yml: {"groups.0.rules.0.for": 0s}}
  classroom:
    values: {group_wait: 8 s, turn: 3 s, repeated: 15 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.rules.0.for": 0s}
      /etc/alertmanager/config.yml: {route.group_wait: 8s, route.group_interval: 10s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 15s}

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
    balancer:
      kind: balancer
      args: {target: ["alertmanager-2:9093", "alertmanager-1:9093"]}
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: ../../conf/course/rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
      publish: {9090: 9090}
    app-1: {kind: receiver}
    app-2: {kind: receiver}
    app-3: {kind: receiver}
    webhook:
      kind: receiver
      publish: {8080: 8080}

ready:
  - id: r1
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}
  - id: r2
    title: prometheus-1 has scraped all three apps
    prom.query: {at: prometheus-1, expr: 'count(up == 1)', op: "==", value: 3}
    eventually: {within: 60s}

demo:
  scenes:
    - id: motive
      headline: "You add a load balancer.\nNow you are paged later."
      say: Why does it help web servers, but harm Alertmanagers?
      notes: Ask who has one address for all Alertmanagers. Many do not realize that an ordinary Kubernetes service is a load balancer, too.
    - id: setup
      point: [balancer]
      say: A load balancer stands between Prometheus and the two Alertmanagers.
      notes: It passes each request to one Alertmanager, and takes turns. This looks safe, because one of them always answers.
  summary: Alerts must reach every Alertmanager directly, never through a load balancer.
  remember:
    - Gossip does not copy alerts from one Alertmanager to the other.
    - If an alert's only copy is lost, the notification waits for a resend.
    - Prometheus must send every alert directly to every Alertmanager.
    - A load balancer is fine for silences, because gossip shares them.
  notes: A test notification does not prove that the setup is right. Check that `/api/v1/alertmanagers` on Prometheus lists every Alertmanager.

narration:
  - on: {kind: request.forwarded, at: balancer}
    when:
      all:
        - node: {name: [alertmanager-1, alertmanager-2], state: running}
        - not: {event: {kind: link.changed}}
        - not: {event: {kind: config.changed}}
    say: The load balancer has passed the alert to one Alertmanager. The other one has not received it.
  - on: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}
    when: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers, in_use: true}}
    say: prometheus-1 has read its configuration. It now sends each alert to every address in its list.

steps:
  - id: predict
    title: Predict
    text: |-
      Somebody has put a load balancer in front of the two Alertmanagers, so that one of them always answers.

      prometheus-1 sends its alerts to **balancer**. The balancer passes each request to one Alertmanager, and takes turns. Now an app fails. How many Alertmanagers receive the alert right away?
    kind: predict
    solve:
      - answer: {id: know, value: "1"}
    checks:
      - {id: q1, title: Alertmanagers with the alert, points: 5, answer: {id: know, ask: Alertmanagers that receive the alert, range: [0, 2], truth: {count: c1}}, pass: Noted.}
    demo:
      scenes:
        - id: count
          ask: know
          point: [app-1]
          lead: We will stop app-1.
          say: How many Alertmanagers will have its alert right away?
          notes: Take a show of hands for 1 and 2. Many say 2, because they expect gossip to copy the alert.

  - id: first
    title: Stop the first app
    text: |-
      {{do stop app-1}}.

      Watch where the alert goes. Then wait for the notification.
    takeaway: A load balancer passes an alert to only one Alertmanager at a time.
    try:
      run: curl -sS http://127.0.0.1:9090/api/v1/alertmanagers | grep -o 'http://[^"]*'
      look: These are the addresses to which Prometheus sends each alert. With only `balancer:9093` here, it sends a single copy.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - stop: {node: app-1}
      - run_until: {check: c1}
      - run_until: {check: c2}
    moment: {highlight: [balancer]}
    checks:
      - id: c1
        title: Where the alert arrives
        points: 10
        event: {kind: alert.received, match: {instance: "app-1:8080"}}
        count: {min: 1, max: 1, window: {workshop: [0s, 55s], classroom: [0s, 10s]}}
        tolerance: 2s
        pass: One Alertmanager received the alert, {{elapsed}} after the stop. The other one did not, because Alertmanagers do not pass alerts on.
        fail:
          - when: {any: [{node: {name: app-2, state: stopped}}, {node: {name: app-3, state: stopped}}]}
            say: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "alertmanager-"}}
            say: prometheus-1 already sends its alerts directly to an Alertmanager. That comes later. {{do again}}.
          - say: Exactly one Alertmanager should have received the alert. {{do again}}.
      - id: c2
        title: The webhook receives a notification
        points: 5
        all:
          - notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-2}
          - node: {name: [alertmanager-1, alertmanager-2], state: running} # alone, alertmanager-2 would not have waited
        eventually: {within: {workshop: 55s, classroom: 13s}}
        tolerance: 2s
        pass: alertmanager-2 sent it {{elapsed}} after the stop.
        fail:
          - when: {node: {name: alertmanager-1, state: away}}
            say: alertmanager-1 is not running, and this lesson compares the two. {{do again}} and stop only app-1.
          - when: {notification: {receiver: webhook, status: firing, match: {instance: "app-1:8080"}, from: alertmanager-1}}
            say: The balancer passed the alert to alertmanager-1, and this lesson starts with alertmanager-2. {{do again}}.
          - say: The webhook received no notification in time. {{do again}}.
    demo:
      scenes:
        - id: only-one
          on: {kind: group.created}
          after: 300ms
          cards: alerts
          point: [alertmanager-2]
          say: The alert fires, but only alertmanager-2 has it.
          notes: People suspect the gossip link, but it is healthy. It carries silences and log entries, and never alerts.
        - id: waits
          on: {kind: notify.wait, at: alertmanager-2}
          after: 300ms
          cards: alerts
          point: [alertmanager-1]
          say: alertmanager-2 waits its turn, although alertmanager-1 has nothing to send.
          notes: Position 1 always lets position 0 go first. Many think that the two confer, but neither knows which alerts the other has.
        - id: timeline
          at: end
          show: story
          rows: [prometheus-1, alertmanager-2, webhook]
          say: That wait delays the notification by {{turn}}.
          notes: The notification still arrives, so the mistake often goes unnoticed. People blame a slow balancer, but it passed the alert on at once.

  - id: late
    only: long
    title: Later than necessary
    text: |-
      In this lab, a new group waits {{group_wait}} for further alerts (`group_wait`). This time the webhook had to wait another {{turn}}.
    takeaway: Position 1 waits for position 0, even if that one lacks the alert.
    kind: explain
    solve:
      - answer: {id: late, value: position}
    checks:
      - id: e1
        title: Where the time went
        points: 10
        answer:
          id: late
          ask: Why did it take another {{turn}}?
          choices:
            position: The sender waited for its peer to notify first
            balancer: The sender waited for the balancer's next turn
            vote: The sender waited for its peer to confirm the alert
          is: position
          wrong:
            balancer: The load balancer passed the alert on within a millisecond. Look at the position of the Alertmanager that received it.
            vote: They do not discuss it. Each Alertmanager knows its position. At which one is alertmanager-2?
          was: {the one that has the alert is second in line: position, the balancer held the alert back: balancer, the two had to agree who tells: vote}
        pass: Yes. But alertmanager-1, at position 0, did not have the alert at that time. So it sent nothing.
    hints:
      - {after: 30s, say: "{{do status}} to see each Alertmanager's position. Which of the two had the alert?"}
    demo:
      scenes: []

  - id: second
    title: Stop the second app
    text: |-
      First raise an alert. In the next step, you kill the Alertmanager that receives it. {{do stop app-2}}.

      Watch where the new alert goes. The older alert about app-1 does not matter any more.
    takeaway: Gossip does not copy alerts from one Alertmanager to the other.
    kind: do
    evidence: {alert: app-2}
    anchor: {kind: node.stopped, at: app-2}
    solve:
      - stop: {node: app-2}
      - run_until: {check: h1}
    moment: {highlight: [balancer]}
    checks:
      - id: h1
        title: Where the new alert arrives
        points: 5
        am.alert: {at: [alertmanager-1, alertmanager-2], match: {instance: "app-2:8080"}, exactly: 1}
        eventually: {within: {workshop: 30s, classroom: 2s}}
        tolerance: 2s
        pass: Only {{holder}} has the alert about app-2.
        fail:
          - when: {node: {name: app-3, state: stopped}}
            say: You stopped app-3, and a later step needs it. {{do again}} and stop app-2.
          - say: Exactly one Alertmanager should have received the alert. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app-2]
          say: We will stop app-2 to raise a second alert.
          notes: So far, both Alertmanagers were healthy. People accept the delay, because they believe that the balancer helps in a crash.

  - id: crash
    title: Kill an Alertmanager
    text: |-
      {{do kill $holder}}, before it notifies the webhook. It has the new alert about app-2. The other Alertmanager has at most the older alert about app-1.

      Does the webhook still learn about app-2?
    takeaway: If an alert's only copy is lost, the notification waits for a resend.
    kind: do
    evidence: {alert: app-2}
    production: systemctl kill -s KILL prometheus-alertmanager && systemctl stop prometheus-alertmanager
    anchor: {kind: node.stopped, at: holder} # a kill, too
    solve:
      - kill: {node: holder}
      - run_until: {check: c3}
    checks:
      - id: c3
        title: What the webhook receives
        points: 10
        notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}}
        eventually: {within: {workshop: 80s, classroom: 17s}}
        tolerance: 2s
        pass: "{{from}} notified {{elapsed}} after the crash. It had to wait until prometheus-1 sent the alert again, at least {{repeated}} after the first time. The alert was older than group_wait by then, so that wait was skipped."
        fail:
          - when:
              all:
                - node: {name: holder, state: running}
                - any: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: alertmanager-2, state: stopped}}]
            say: You took away the Alertmanager without the alert. {{do again}}, and kill the one that the step then names.
          - when: {notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}, from: holder}}
            say: "{{holder}} had already notified the webhook. {{do again}} and kill it before it does."
          - say: The webhook received no notification in time. {{do again}}.
    pauses:
      - on: {kind: gossip.send} # comes at once, and once more when the step is tried again
        when:
          all:
            - node: {name: holder, state: running}
            - not: {notification: {receiver: webhook, status: firing, match: {instance: "app-2:8080"}}}
        say: Only {{holder}} has the new alert about app-2, and it has not notified yet. Kill {{holder}} now, then {{do continue}}.
    demo:
      scenes:
        - id: plan
          before: kill
          cards: alerts
          alerts: [app-2]
          point: [holder]
          say: Only {{holder}} has the new alert. We will kill it before it notifies.
          notes: Ask whether the webhook will learn about app-2. Most expect the peer to take over at once.
        - id: lost
          on: {kind: node.killed}
          after: 1s
          cards: alerts
          alerts: [app-2]
          say: The alert about app-2 still fires, but no Alertmanager has it.
          notes: The only copy was in memory. People expect a retry from the balancer, but that request had succeeded.
        - id: timeline
          at: end
          show: story
          rows: [prometheus-1, alertmanager-1, alertmanager-2, webhook]
          alerts: [app-2]
          range: {workshop: 90s, classroom: 19s}
          say: The notification comes only when Prometheus sends the alert again.
          notes: The alert is not lost for good, as many fear. Prometheus resends it after at least {{repeated}}. By then it is older than `group_wait`, so that wait is skipped.

  - id: repair
    only: long
    title: Give Prometheus both addresses
    text: |-
      Alertmanagers share their silences and their notification logs, but not their alerts. So Prometheus has to send each alert to both.

      1. {{do edit prometheus-1 prometheus.yml}}.
      2. In `prometheus.yml`, look below `alerting`. Replace `balancer` by the two Alertmanagers, one on each line. The port stays the same.
      3. {{do reload prometheus-1}}.
    takeaway: Prometheus must send every alert directly to every Alertmanager.
    kind: repair
    production: promtool check config /etc/prometheus/prometheus.yml && systemctl reload prometheus
    anchor: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-with-list.yml}
      - reload: {node: prometheus-1}
      - run_until: {check: c4}
    checks:
      - id: c4
        title: Prometheus knows both Alertmanagers
        points: 15
        all:
          - metric: {at: prometheus-1, name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 2}
          - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}
          # A right address is enough only if nothing can arrive. The drill then judges what arrives.
          - any:
              - newest: {kind: alert.received, at: alertmanager-1, is: {from: prometheus-1}, not_followed_by: config.reloaded}
              - all:
                  - &lists1
                    any:
                      - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-1:9093"}
                      - not: {metric: {at: prometheus-1, name: 'prometheus_notifications_sent_total{alertmanager="http://alertmanager-1:9093/api/v2/alerts"}', absent: true}}
                  - any:
                      - node: {name: alertmanager-1, state: away}
                      - prom.query: &noAlert {at: prometheus-1, expr: 'count(ALERTS{alertstate="firing"}) or count(up) * 0', op: "==", value: 0}
          - any:
              - newest: {kind: alert.received, at: alertmanager-2, is: {from: prometheus-1}, not_followed_by: config.reloaded}
              - all:
                  - &lists2
                    any:
                      - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, reaches: "alertmanager-2:9093"}
                      - not: {metric: {at: prometheus-1, name: 'prometheus_notifications_sent_total{alertmanager="http://alertmanager-2:9093/api/v2/alerts"}', absent: true}}
                  - any:
                      - node: {name: alertmanager-2, state: away}
                      - prom.query: *noAlert
        eventually: {within: 15m}
        pass: prometheus-1 now sends its alerts to both, and no longer to the balancer.
        fail:
          - &local
            when:
              any:
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "127.0.0.1:"}
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "localhost:"}
            say: On separate machines, 127.0.0.1 and localhost lead to Prometheus itself. Use alertmanager-1:9093 and alertmanager-2:9093.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: ":9094"}}
            say: Port 9094 is for gossip. Alerts that are sent there are lost. Use the web port, 9093.
          - when:
              all:
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "balancer:"}
                - config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "alertmanager-"}
            say: The balancer is still in the list. Remove it, because nobody can tell which Alertmanager it passes an alert to.
          - when: {metric: {at: prometheus-1, name: prometheus_config_last_reload_successful, op: "==", value: 0}}
            say: prometheus-1 could not read the file and still uses the old one. {{do log prometheus-1}} to find the line.
          - when: {not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}}}
            say: You changed the file, but prometheus-1 has not read it yet. {{do reload prometheus-1}}.
          - when:
              all:
                - metric: {at: prometheus-1, name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 1}
                - not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: "balancer:", in_use: true}}
            say: prometheus-1 reads only one address in the list. Give each Alertmanager a line of its own.
          - when:
              all:
                - event: {kind: config.reloaded, at: prometheus-1, match: {ok: "true"}}
                - not: {all: [*lists1, *lists2]}
            say: The list does not have both alertmanager-1:9093 and alertmanager-2:9093. Compare it letter by letter, then {{do reload prometheus-1}}.
          - when:
              any:
                - all:
                    - node: {name: alertmanager-1, state: running}
                    - newest: {kind: alert.post_failed, match: {to: alertmanager-1}, not_followed_by: config.reloaded}
                - all:
                    - node: {name: alertmanager-2, state: running}
                    - newest: {kind: alert.post_failed, match: {to: alertmanager-2}, not_followed_by: config.reloaded}
            say: prometheus-1 could not deliver its alerts to a running Alertmanager. {{do log prometheus-1}} to find the error.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: alert_relabel_configs}}
            say: No alert has arrived yet. A relabeling rule can drop alerts, and this step needs none.
          - when: {metric: {at: prometheus-1, name: prometheus_notifications_alertmanagers_discovered, op: "==", value: 2}}
            say: The list is right. Wait until prometheus-1 sends its alerts again, which it does about every {{repeated}}.
            progress: true
          - say: The list has to contain alertmanager-1:9093 and alertmanager-2:9093, and nothing else. Then {{do reload prometheus-1}}.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
        fail: [*local]
    hints:
      - {after: 40s, say: "The list is called `targets`. It has one line for each address. The first one is `- alertmanager-1:9093`."}
    demo:
      scenes:
        - id: plan
          before: config.set
          point: [balancer]
          say: We will make Prometheus bypass the balancer.
          notes: Ask for a repair first. Somebody will suggest health checks on the balancer, but each request would still reach only one Alertmanager.
        - id: lines
          before: reload
          file: {at: prometheus-1}
          say: Both Alertmanagers replace the balancer in the list. We will reload Prometheus.
          notes: People read this as a failover list, but Prometheus sends every alert to every entry. The port is 9093, not the gossip port.

  - id: third
    only: long
    title: Stop the third app
    text: |-
      Now test the new list, and compare with the first app.

      1. {{do start $holder}}.
      2. Wait until it is no longer “settling”. {{do status}} to check.
      3. {{do stop app-3}}.
    takeaway: When both Alertmanagers have the alert, position 0 notifies without extra delay.
    kind: do
    evidence: {alert: app-3}
    anchor: {kind: node.stopped, at: app-3}
    solve:
      - start: {node: holder}
      - wait: {workshop: 30s, classroom: 5s}
      - stop: {node: app-3}
      - run_until: {check: c5}
      - run_until: {check: c6}
    moment: {highlight: [prometheus-1]}
    checks:
      - id: c5
        title: Both Alertmanagers receive the alert
        points: 20
        event: {kind: alert.received, match: {instance: "app-3:8080"}}
        count: {min: 2, max: 2, window: {workshop: [0s, 55s], classroom: [0s, 10s]}, apart: {max: 1s}}
        tolerance: 2s
        pass: Both Alertmanagers received the alert at the same time. Now either of them may fail.
        fail:
          - when:
              all:
                - node: {name: app-3, state: stopped}
                - any: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: alertmanager-2, state: stopped}}]
            say: One Alertmanager was not running when you stopped app-3. {{do again}} and start it first.
          - say: The two Alertmanagers did not receive the alert at the same time. {{do again}}, and stop app-3 only when both are ready.
      - id: c6
        title: The notification arrives on time
        points: 10
        notification: {receiver: webhook, status: firing, match: {instance: "app-3:8080"}, from: alertmanager-1}
        eventually: {within: {workshop: 40s, classroom: 10s}}
        tolerance: 2s
        pass: alertmanager-1 sent it {{elapsed}} after the stop. The extra {{turn}} are gone.
        fail:
          - say: alertmanager-1 is at position 0 and should have sent the notification by now. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: start
          point: [holder, app-3]
          say: To test the repair, we will start {{holder}} and stop app-3.
          notes: Ask how many notifications will arrive. Many fear that two copies of an alert mean two notifications.
        - id: both-have-it
          on: {kind: alert.received, match: {instance: "app-3:8080"}}
          after: 300ms
          cards: alerts
          alerts: [app-3]
          point: [alertmanager-1, alertmanager-2]
          say: This time, both Alertmanagers have the alert.
          notes: The second copy looks like waste, but it is the redundancy. Now either Alertmanager may fail.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-1, alertmanager-2, webhook]
          alerts: [app-3]
          range: {workshop: 50s, classroom: 13s}
          say: alertmanager-1 notifies as soon as the group's wait ends.
          notes: The extra {{turn}} are gone. The feared duplicate does not come, because the log entry keeps alertmanager-2 quiet.

  - id: window
    only: long
    title: A load balancer for people
    text: |-
      People should reach the web pages of the Alertmanagers under one address, even when one of the two is down.
    takeaway: A load balancer is fine for silences, because gossip shares them.
    kind: explain
    solve:
      - answer: {id: window, value: shared}
    checks:
      - id: e2
        title: A silence through the balancer
        points: 10
        answer:
          id: window
          ask: Somebody creates a silence through a load balancer. Where does it take effect?
          choices:
            shared: On both, whichever of them gets the request
            one-only: Only on the one that gets the request
            never: On both, but only if position 0 gets the request
          is: shared
          wrong:
            one-only: Gossip copies each silence to the other Alertmanager within a moment. You saw it in the first exercise.
            never: The position only decides who notifies first. Any Alertmanager can create a silence.
          was: {"yes, silences reach the other one by gossip": shared, "no, a silence would be made on one of them only": one-only, "no, nothing of an Alertmanager may be behind one": never}
        pass: Yes. People may use a load balancer. Alerts may not.
    hints:
      - {after: 30s, say: "On these pages people create silences. Does it matter which Alertmanager gets one?"}
    demo:
      scenes:
        - id: people
          ask: window
          headline: May people use a load balancer?
          notes: People want one address for the web pages. After this demo, many reject every load balancer.
        - id: silences
          answer: window
          headline: "Gossip copies silences.\nIt does not copy alerts."
          say: A load balancer is fine for silences, because gossip shares them.
          notes: Recall the first exercise. Some think that only position 0 accepts a silence, but any Alertmanager does.

  - id: goal
    title: "Survive the crash without a delay"
    text: "Make sure that either Alertmanager can crash, and the other one still has every alert.\n\nYou may change the file of Prometheus: {{do edit prometheus-1 prometheus.yml}}. Then {{do reload prometheus-1}}.\n\n{{do play goal}} to send an alert and crash alertmanager-1."
    takeaway: Prometheus must send every alert directly to every Alertmanager.
    kind: challenge
    evidence: {alert: Test}
    prepare: [{start: alertmanager-1}, {start: alertmanager-2}, {wait: {workshop: 30s, classroom: 5s}}]
    moves: {fewest: 1, only: [config.set, reload, restart], spare: [alertmanager-1, alertmanager-2]}
    anchor: {kind: node.killed, at: alertmanager-1}
    play:
      title: "Play the test"
      do:
        - start: alertmanager-1
        - wait: {workshop: 30s, classroom: 7s}
        - alert.post: {at: prometheus-1, labels: {alertname: "Test{{attempt_suffix}}"}, lasts: 10m}
        - wait: 2s
        - kill: alertmanager-1
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-with-list.yml}
      - reload: {node: prometheus-1}
      - play: {}
      - run_until: {check: in-time}
      - run_until: {check: either}
    moment: {highlight: [prometheus-1]}
    checks:
      - id: both
        title: "Both Alertmanagers had the alert"
        points: 0
        all:
          - newest: {kind: alert.received, at: alertmanager-1, match: {alertname: "Test{{attempt_suffix}}"}}
          - newest: {kind: alert.received, at: alertmanager-2, match: {alertname: "Test{{attempt_suffix}}"}}
        eventually: {within: 1s}
        pass: "Each of them had its own copy before the crash."
        fail:
          - when: {not: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, in_use: true}}}
            say: You changed the file, but prometheus-1 has not read it yet. {{do reload prometheus-1}}.
          - when: {config: {at: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting, has: ":9094"}}
            say: "Between the servers, port 9094 is for gossip, and every Alertmanager takes alerts on port 9093. The addresses with 127.0.0.1 are only for your browser."
          - say: "The alert did not reach both Alertmanagers before the crash. Where does prometheus-1 send its alerts?"
      - id: in-time
        title: "What the webhook receives"
        points: 65
        notification: {receiver: webhook, status: firing, match: {alertname: "Test{{attempt_suffix}}"}}
        eventually: {within: {workshop: 25s, classroom: 10s}}
        tolerance: 1s
        pass: "{{from}} notified {{elapsed}} after the crash. It did not have to wait for a resend."
        fail:
          - say: "No notification arrived in time."
      - id: either
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    hints:
      - {after: 60s, say: "Below `alerting`, the list `targets` says where alerts go. Prometheus sends each alert to every address in it."}
      - {after: 2m, cost: 5, say: "Replace the balancer by `alertmanager-1:9093` and `alertmanager-2:9093`, one on each line."}

finish:
  card:
    say: "A load balancer in front of Alertmanager leaves each alert with only one copy."
    about: "In both runs, an alert fires, and then an Alertmanager crashes."
    runs:
      - {step: crash, title: "Before"}
      - {step: goal, title: "After your repair"}
  text: |-
    Give Prometheus the address of every Alertmanager. On Kubernetes that means a headless service, because any other service is a load balancer, too.

    To check a running Prometheus, open `/api/v1/alertmanagers`. It lists every Alertmanager that receives the alerts.
grading: {pass: 70}
