halab: 2
id: rolling-upgrade
title: Restart a cluster step by step
locale: en
level: intermediate
minutes: 12
objectives:
  - Restart all Alertmanagers while alerts are firing, without a false notification
  - Know what a restarted Alertmanager still has, and what Prometheus has to send again
runtimes: [loopback, simulated]
seed: 42
picture: [phone]

timings:
  workshop:
    values: {slow: 60 s, settling: 10 s, delay: 75s, quiet: 150 s}
    args: {prometheus: {rules.alert.resend-delay: 15s}}
  classroom:
    values: {slow: 10 s, settling: 2.5 s, delay: 12s, quiet: 20 s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s, global.evaluation_interval: 1s}
      /etc/prometheus/rules.yml: {"groups.0.interval": 10s, "groups.1.rules.0.for": 13s}
      /etc/alertmanager/config.yml: {route.group_wait: 2s, route.group_interval: 6s}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, cluster.reconnect-interval: 2s}
      prometheus: {rules.alert.resend-delay: 2s}

like: {alertmanager: "0.33", prometheus: "3.5"}

# PageSlow waits longer than AppDown needs to arrive, so the symptom never arrives before its cause. Only a restart changes this order.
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
    title: both Prometheus servers scrape both apps
    prom.query: {at: [prometheus-1, prometheus-2], expr: 'count(up == 1)', op: "==", value: 2}
    eventually: {within: 40s}

demo:
  scenes:
    - id: motive
      headline: "You update Alertmanager.\nYour colleague's phone rings."
      say: Nothing new has failed. Why does a restart notify anybody?
      notes: Ask how the room updates its Alertmanagers. Most people believe that one at a time is enough.
    - id: inhibition
      file: {name: config.yml, lines: [_matchers, "equal:"]}
      say: A critical alert inhibits the warnings about the same instance.
      notes: Here AppDown is critical, and PageSlow is a warning. Unlike a silence, an inhibition is neither stored nor shared.
  summary: A restarted Alertmanager has no alerts. A start delay keeps it quiet until Prometheus has resent them.
  remember:
    - A restart can let an inhibited alert through.
    - Gossip shares silences and the notification log, but never alerts.
    - In a safe rolling restart, each start delay ends before the next restart.
  notes: The flag exists since Alertmanager 0.30. Longer is not safer, because you depend on the peer during the delay.

narration:
  - on: {kind: node.started, at: alertmanager-1}
    when: {not: {any: [{event: {kind: node.killed, at: alertmanager-1}}, {event: {kind: node.wiped, at: alertmanager-1}}]}}
    once: false
    say: alertmanager-1 started with its silences and its notification log, but without any alerts.
  - on: {kind: node.started, at: alertmanager-2}
    when: {not: {any: [{event: {kind: node.killed, at: alertmanager-2}}, {event: {kind: node.wiped, at: alertmanager-2}}]}}
    once: false
    say: alertmanager-2 started with its silences and its notification log, but without any alerts.

steps:
  - id: cause
    title: Break the first app
    text: >-
      {{do stop app-1}}. Two rules watch this app: **AppDown** (critical) is evaluated only every {{slow}}, **PageSlow** (warning) more often. While AppDown is firing, the Alertmanagers hold back PageSlow for the same app. This is called *inhibition*.
    takeaway: Inhibition holds back the symptom while its cause is firing.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-1}
    solve:
      - stop: {node: app-1}
      - run_until: {check: c2}
    checks:
      - id: c1
        title: The webhook is notified of AppDown
        points: 5
        notification: {receiver: webhook, status: firing, match: {alertname: AppDown, instance: "app-1:8080"}}
        eventually: {within: {workshop: 85s, classroom: 13s}}
        tolerance: 3s
        pass: "{{from}} sent the notification {{elapsed}} after the stop."
        fail:
          - when: {all: [{node: {name: app-2, state: stopped}}, {node: {name: app-1, state: running}}]}
            say: You stopped app-2. This step needs app-1. Start app-2 again, then stop app-1.
          - say: No notification about AppDown arrived. {{do again}}.
      - id: c2
        title: Both Alertmanagers hold back PageSlow
        points: 5
        all:
          - am.alert: {at: [alertmanager-1, alertmanager-2], match: {alertname: PageSlow, instance: "app-1:8080"}, state: suppressed}
          - not: &silenced1
              am.silence:
                at: alertmanager-1
                state: active
                covers_any:
                  - {alertname: PageSlow, job: app, instance: "app-1:8080", severity: warning}
                  - {alertname: AppDown, job: app, instance: "app-1:8080", severity: critical}
        eventually: {within: {workshop: 140s, classroom: 20s}}
        tolerance: 3s
        pass: PageSlow is firing, but nobody is notified. One notification is enough for one problem.
        fail:
          - when: *silenced1
            say: A silence hides the alerts of this app, so you cannot see the inhibition. Expire that silence. Then {{do again}}.
          - say: PageSlow is not suppressed on both Alertmanagers. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app-1]
          say: Both Prometheus servers send to both Alertmanagers. We will stop app-1.
          notes: People test updates on a quiet cluster. In production, some alert is nearly always firing.
        - id: inhibited
          at: end
          alerts: [AppDown, PageSlow]
          say: Two alerts fire, but PageSlow is inhibited. The webhook gets one notification.
          notes: One problem causes one notification. Inhibited does not mean gone, because Prometheus keeps sending PageSlow.

  - id: predict
    title: What will the webhook receive?
    text: >-
      Tonight both Alertmanagers get a new version. You restart them one after the other, so one is always running. **app-1** is still down.
    kind: predict
    solve:
      - answer: {id: guess, value: symptom}
    checks:
      - id: q1
        title: Your prediction
        points: 5
        answer:
          id: guess
          ask: Which notification will the webhook receive?
          choices:
            nothing: None
            cause: AppDown once more
            symptom: PageSlow
          one_of: [nothing, cause, symptom]
          truth: {choice: symptom, check: c4}
          was: {nothing: nothing, AppDown once more: cause, PageSlow: symptom}
        pass: Noted. Let's try it.
    demo:
      scenes:
        - id: guess
          ask: guess
          headline: What if one Alertmanager restarts now?
          lead: alertmanager-2 will be restarted while app-1 is still down.
          notes: Let the room vote. Many expect AppDown again, but the notification log survives the restart.

  - id: arrow
    title: See how often AppDown arrives
    text: >-
      Prometheus sends a firing alert again and again. {{do chart}}: AppDown is the sawtooth line. Answer the question, then wait until AppDown arrives at **alertmanager-2**.
    takeaway: Prometheus resends an alert only when it evaluates the rule.
    kind: observe
    evidence: charts   # the story shows an alert only when it is new
    charts:
      - {title: Seconds since the last evaluation, at: prometheus-1, expr: 'max by (alertname) (time() - timestamp(ALERTS))'}
    # The step ends right after AppDown has arrived, which is the moment for the next step's restart.
    anchor: {kind: answer, match: {id: resend}}
    solve:
      - answer: {id: resend, value: evaluation}
      - run_until: {check: c3}
    checks:
      - id: resend
        title: The next AppDown
        points: 0
        answer:
          id: resend
          ask: When does Prometheus send AppDown again?
          choices:
            evaluation: After the next evaluation of its rule
            scrape: After the next failed scrape of app-1
            request: After the next request by Alertmanager
          is: evaluation
          wrong:
            scrape: A scrape only stores samples. An alert comes from the rule that reads them.
            request: Alertmanager never asks for alerts. It has to wait until Prometheus sends them.
        pass: Yes. That is when the sawtooth line drops.
      - id: c3
        title: AppDown arrives at alertmanager-2
        points: 5
        event: {kind: alert.received, at: alertmanager-2, status: firing, match: {alertname: AppDown, instance: "app-1:8080"}}
        eventually: {within: {workshop: 75s, classroom: 15s}}
        pass: Prometheus evaluates AppDown every {{slow}}, and sends it then. Each tooth of the sawtooth line is one such wait. In between, only PageSlow arrives.
        fail:
          - say: AppDown did not arrive. {{do again}}.
    demo:
      scenes:
        - id: rhythm
          at: end
          file: {lines: [evaluation_interval, "  interval:", "alert:"], at: [prometheus-1]}
          say: Prometheus evaluates AppDown only every {{slow}}, and PageSlow much more often.
          notes: An alert is resent only after an evaluation. Many assume that Alertmanager can ask for alerts, but it has to wait.

  - id: restart
    evidence: resends
    title: Restart alertmanager-2
    text: |-
      Restart **alertmanager-2** at the worst moment: right after AppDown has arrived.

      1. Wait until the next AppDown arrives. The lab pauses there by itself.
      2. {{do restart alertmanager-2}}.
      3. {{do continue}}, and watch the webhook.
    takeaway: A restart can let an inhibited alert through.
    try:
      run: amtool --alertmanager.url=http://127.0.0.1:9094 alert query
      look: This lists the alerts of alertmanager-2 that are not inhibited. Run it a few times right after the restart, and look for `PageSlow`.
    kind: do
    production: systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-2}
    solve:
      - restart: {node: alertmanager-2}
      - run_until: {check: c4}
    checks:
      - id: c4
        title: What the webhook receives
        points: 25
        notification: {receiver: webhook, status: firing, match: {alertname: PageSlow, instance: "app-1:8080"}, from: alertmanager-2}
        eventually: {within: {workshop: 45s, classroom: 8s}}
        tolerance: 2s
        pass: "{{from}} sent PageSlow after its start. It was ready to notify, but had not received AppDown again."
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: stopped}}
            say: Both Alertmanagers are stopped, so nobody can notify. Start both, then restart only alertmanager-2.
          - when: {node: {name: app-1, state: running}}
            say: app-1 is running again, so there is no alert. {{do again}}.
          - when: {any: [{event: {kind: config.changed, at: alertmanager-1}}, {event: {kind: config.changed, at: alertmanager-2}}]}
            say: You changed the file of an Alertmanager, but this step needs only a restart. {{do again}}, and restart alertmanager-2 during the pause.
          - when: {all: [{event: {kind: node.started, at: alertmanager-1}}, {not: {event: {kind: node.started, at: alertmanager-2}}}]}
            say: You restarted alertmanager-1. {{do again}}, and restart alertmanager-2.
          - when: {event: {kind: node.started, at: alertmanager-1}}
            say: You restarted alertmanager-1 as well, so it may have sent PageSlow first. {{do again}}, and restart only alertmanager-2.
          - say: alertmanager-2 sent no PageSlow in time. It sends one only if it is ready before AppDown arrives again. {{do again}}, and restart it during the pause.
    pauses:
      - on: {kind: alert.received, at: alertmanager-2, status: firing, match: {alertname: AppDown}}
        say: "AppDown has just arrived and comes again in {{slow}}. {{do restart alertmanager-2}} now, then {{do continue}}."
    hints:
      - {after: 45s, say: "After a restart, Alertmanager waits {{settling}} before it notifies. AppDown must not arrive in that time."}
    demo:
      scenes:
        - id: plan
          before: restart
          point: [alertmanager-2]
          alerts: [AppDown, PageSlow]
          say: alertmanager-2 has both alerts. We will restart it.
          notes: AppDown has just arrived, so this is the worst moment. A persistent volume does not help, because alerts are only in memory.
        - id: symptom-first
          on: {kind: notify.wait, at: alertmanager-2}
          after: 300ms
          point: [alertmanager-2]
          alerts: [AppDown, PageSlow]
          say: Now alertmanager-2 has only PageSlow, so nothing inhibits it there.
          notes: Ask why alertmanager-1 does not help. Many believe that gossip carries alerts, but it carries only silences and the notification log.
        - id: sent
          at: end
          point: [webhook]
          alerts: [AppDown, PageSlow]
          say: alertmanager-2 has sent PageSlow, which its peer still inhibits.
          notes: Deduplication has not failed. Nobody had sent PageSlow, so the notification log had no entry for it.
        - id: timeline
          show: story
          rows: [alertmanager-2, webhook]
          alerts: [PageSlow]
          range: {workshop: 45s, classroom: 7s}
          say: After the restart, it waited its turn, found no log entry and notified.
          notes: All this happened before AppDown arrived again. People rely on `group_wait`, but here it is much shorter than the interval of AppDown.

  - id: peer
    title: The other Alertmanager
    text: >-
      You restarted only **alertmanager-2**. Its peer, **alertmanager-1**, kept running.
    takeaway: Gossip shares silences and the notification log, but never alerts.
    kind: explain
    solve:
      - answer: {id: peer, value: own-alerts}
    checks:
      - id: e1
        title: The healthy Alertmanager
        points: 15
        answer:
          id: peer
          ask: Why did alertmanager-1 not prevent the notification?
          choices:
            own-alerts: It never sends AppDown to its peer
            slow-gossip: It sent AppDown to its peer too late
            forgotten: It lost AppDown when its peer left
          is: own-alerts
          wrong:
            slow-gossip: Alertmanagers gossip silences and sent notifications, but never alerts. Faster gossip would change nothing.
            forgotten: alertmanager-1 still has AppDown. {{do alerts alertmanager-1}} to see it.
          was:
            each member decides by the alerts that it has itself: own-alerts
            Each Alertmanager decides by the alerts that it has itself: own-alerts
            gossip was too slow after the restart: slow-gossip
            the healthy member had forgotten AppDown: forgotten
        pass: Yes. alertmanager-1 sent nothing, so the notification log had no entry for PageSlow. alertmanager-2 found no entry and notified.
    demo:
      scenes: []

  - id: second
    title: Break the second app
    text: >-
      PageSlow for app-1 is in the notification log now, so it is not sent again soon.
      Use the other app for the next try: {{do stop app-2}}. Wait until both Alertmanagers hold back its PageSlow.
    takeaway: Each app's AppDown inhibits the PageSlow of that same app.
    kind: do
    production: systemctl stop app
    anchor: {kind: node.stopped, at: app-2}
    solve:
      - stop: {node: app-2}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: Both Alertmanagers hold back PageSlow
        points: 5
        all:
          - am.alert: {at: [alertmanager-1, alertmanager-2], match: {alertname: PageSlow, instance: "app-2:8080"}, state: suppressed}
          - not: &silenced2
              am.silence:
                at: alertmanager-1
                state: active
                covers_any:
                  - {alertname: PageSlow, job: app, instance: "app-2:8080", severity: warning}
                  - {alertname: AppDown, job: app, instance: "app-2:8080", severity: critical}
        eventually: {within: {workshop: 140s, classroom: 20s}}
        tolerance: 3s
        pass: The situation is the same as before the first restart.
        fail:
          - when: *silenced2
            say: A silence hides the alerts of this app, so you cannot see the inhibition. Expire that silence. Then {{do again}}.
          - say: PageSlow for app-2 is not suppressed on both Alertmanagers. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: stop
          point: [app-2]
          alerts: [PageSlow]
          say: For a second try, we will stop app-2.
          notes: Repeating the test with app-1 would prove nothing. Its PageSlow is now in the notification log.

  - id: upgrade-1
    title: Restart alertmanager-2 safely
    text: |-
      After a restart, **alertmanager-2** must stay quiet until AppDown has arrived again. That takes up to {{slow}}, so give it a longer start delay.

      1. Add the flag `--dispatch.start-delay` with the value `{{delay}}`: {{do flag alertmanager-2 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-2}}.

      No notification may arrive for {{quiet}}. The delay must also be short enough to report a new failure in time.
    takeaway: A start delay gives Prometheus time to resend every alert.
    kind: repair
    production: >-
      prometheus-alertmanager --dispatch.start-delay=135s --version && editor /etc/default/prometheus-alertmanager && systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-2}
    solve:
      - args.set: {node: alertmanager-2, args: {dispatch.start-delay: "{{delay}}"}}
      - restart: {node: alertmanager-2}
      - run_until: {check: c7}
    checks:
      - id: c6
        title: alertmanager-2 waits long enough
        points: 10
        config: {at: alertmanager-2, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}, in_use: true}
        eventually: {within: 15m}
        pass: The Alertmanager notifies only after every rule has sent its alerts again.
        fail:
          - when: {config: {at: alertmanager-2, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}}}
            say: The flag is set, but alertmanager-2 is still running without it. {{do restart alertmanager-2}}.
          - when: {config: {at: alertmanager-2, flag: dispatch.start-delay}}
            say: "The delay is too short. AppDown comes only every {{slow}}, so the delay has to be longer."
          - when: {config: {at: alertmanager-1, flag: dispatch.start-delay}}
            say: You set the flag on alertmanager-1. Set it on alertmanager-2 first. The other one follows in the next step.
          - when: {all: [{event: {kind: node.started, at: alertmanager-2}}, {not: {config: {at: alertmanager-2, flag: dispatch.start-delay}}}]}
            say: alertmanager-2 started without --dispatch.start-delay. Add the flag, then restart it once more.
          - say: alertmanager-2 does not have the flag --dispatch.start-delay yet.
      - id: c7
        title: The start delay prevents a false notification
        points: 5
        any:
          - notification: {receiver: webhook}
          - not: {config: {at: alertmanager-2, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}}}
          - node: {name: alertmanager-2, state: away}
        never: {until: {workshop: 150s, classroom: 20s}}
        guard: true
        pass: AppDown came back during the start delay, so alertmanager-2 holds back PageSlow.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}, and restart only alertmanager-2.
          - when: {any: [{node: {name: alertmanager-2, state: stopped}}, {node: {name: alertmanager-2, state: paused}}]} # not while it restarts
            say: alertmanager-2 is not running, so this proves nothing. Start it, and leave it running.
          - when: {not: {config: {at: alertmanager-2, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}}}}
            say: Without a delay that is long enough, this does not count. Set the flag first, then restart alertmanager-2.
          - when: {not: {config: {at: alertmanager-2, flag: dispatch.start-delay, in_use: true}}}
            say: This check begins again when the Alertmanager has restarted with the new flag.
          - when: {notification: {receiver: webhook, status: resolved}}
            say: An app is running again, so its alerts are resolved. {{do again}}, and leave both apps stopped.
          - say: The webhook received a notification. {{do again}}.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    hints:
      - {after: 60s, say: "Add a new flag, and keep the others. Alertmanager reads its flags only when it starts."}
    demo:
      scenes:
        - id: plan
          before: args.set
          point: [alertmanager-2]
          alerts: [app-2]
          say: PageSlow is inhibited again. We will add a flag to alertmanager-2.
          notes: Ask what it should wait for after a start. People say its peer, but it needs Prometheus.
        - id: flag
          before: restart
          file: {at: [alertmanager-2], name: flags}
          say: We will restart alertmanager-2 with this start delay.
          notes: It must cover the resend delay plus the longest rule interval. Do not copy the lab's value. With the defaults, use `135s`.
        - id: back
          on: {kind: alert.received, at: alertmanager-2, status: firing, match: {alertname: AppDown}}
          after: 300ms
          point: [alertmanager-2]
          alerts: [AppDown]
          say: This time, AppDown is back while the start delay still runs.
          notes: The flag does not make AppDown come sooner. It only postpones the decision until both alerts are there.
        - id: timeline
          at: end
          show: story
          rows: [alertmanager-2, webhook]
          alerts: [PageSlow]
          range: {workshop: 135s, classroom: 18s}
          say: When the start delay ends, the warnings are inhibited. The webhook receives nothing.
          notes: People fear that alerts are lost during the delay. Alertmanager accepts them, and its peer can still notify.

  - id: upgrade-2
    title: Restart alertmanager-1 safely
    text: |-
      Restart **alertmanager-1** only when the start delay of **alertmanager-2** is over, and the two see each other again.

      1. Add the flag `--dispatch.start-delay` with the value `{{delay}}`: {{do flag alertmanager-1 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-1}}.
    takeaway: In a safe rolling restart, each start delay ends before the next restart.
    kind: repair
    production: >-
      prometheus-alertmanager --dispatch.start-delay=135s --version && editor /etc/default/prometheus-alertmanager && sleep 135 && curl -fsS http://alertmanager-2:9093/metrics | grep -x 'alertmanager_cluster_members 2' && systemctl restart prometheus-alertmanager
    anchor: {kind: node.started, at: alertmanager-1}
    solve:
      - args.set: {node: alertmanager-1, args: {dispatch.start-delay: "{{delay}}"}}
      - restart: {node: alertmanager-1}
      - run_until: {check: c9}
    checks:
      - id: c8
        title: alertmanager-1 waits long enough
        points: 5
        config: {at: alertmanager-1, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}, in_use: true}
        eventually: {within: 15m}
        pass: Both Alertmanagers now run with the flag.
        fail:
          - when: {config: {at: alertmanager-1, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}, in_use: true}}
            say: alertmanager-1 runs with the flag, but its last restart does not count for this step. Restart it once more.
          - when: {config: {at: alertmanager-1, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}}}
            say: The flag is set, but alertmanager-1 is still running without it. {{do restart alertmanager-1}}.
          - when: {config: {at: alertmanager-1, flag: dispatch.start-delay}}
            say: "The delay is too short. AppDown comes only every {{slow}}, so the delay has to be longer."
          - when: {all: [{event: {kind: node.started, at: alertmanager-1}}, {not: {config: {at: alertmanager-1, flag: dispatch.start-delay}}}]}
            say: alertmanager-1 started without --dispatch.start-delay. Add the flag, then restart it once more.
          - say: alertmanager-1 does not have the flag --dispatch.start-delay yet.
      - id: c9
        title: The start delay prevents a false notification
        points: 5
        any:
          - notification: {receiver: webhook}
          - not: {config: {at: alertmanager-1, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}}}
          - node: {name: alertmanager-1, state: away}
          - all: # nobody can notify: 0.33 has no series alertmanager_alerts until its start delay is over
              - metric: {at: alertmanager-1, name: alertmanager_alerts, absent: true}
              - any:
                  - metric: &delayed {at: alertmanager-2, name: alertmanager_alerts, absent: true}
                  - node: {name: alertmanager-2, state: away}
        never: {until: {workshop: 150s, classroom: 20s}}
        guard: true
        pass: With the start delay, this restart sent no false notification, although two apps were down.
        fail:
          - when: {node: {name: [alertmanager-1, alertmanager-2], state: away}}
            say: No Alertmanager is running, so nobody can notify. {{do again}}, and restart only alertmanager-1.
          - when: {any: [{node: {name: alertmanager-1, state: stopped}}, {node: {name: alertmanager-1, state: paused}}]} # not while it restarts
            say: alertmanager-1 is not running, so this proves nothing. Start it, and leave it running.
          - when: {node: {name: alertmanager-2, state: away}}
            say: alertmanager-2 is down and cannot notify. Restart alertmanager-1 only while alertmanager-2 is running and its start delay is over.
          - when: {metric: *delayed}
            say: alertmanager-2 is in its start delay and cannot notify. Wait until that delay is over, then restart alertmanager-1.
          - when: {not: {config: {at: alertmanager-1, flag: dispatch.start-delay, at_least: {workshop: 60s, classroom: 10s}}}}
            say: Without a delay that is long enough, this does not count. Set the flag first, then restart alertmanager-1.
          - when: {not: {config: {at: alertmanager-1, flag: dispatch.start-delay, in_use: true}}}
            say: This check begins again when the Alertmanager has restarted with the new flag.
          - when: {notification: {receiver: webhook, status: resolved}}
            say: An app is running again, so its alerts are resolved. {{do again}}, and leave both apps stopped.
          - say: The webhook received a notification. {{do again}}.
      - id: still-survives
        title: A copy of your cluster survives failures
        points: 0
        drill: {trials: [{kill: alertmanager-1}, {kill: alertmanager-2}], promises: [notified, in-time, once]}
        pass: Each alert arrived once, whichever Alertmanager was killed.
    demo:
      scenes:
        - id: plan
          before: args.set
          point: [alertmanager-1]
          cards: members
          say: Both see 2 members. We will restart alertmanager-1 with the same flag.
          notes: The first delay is over. Readiness alone is not enough, because nobody notifies while two delays overlap.
        - id: quiet
          at: end
          point: [webhook]
          alerts: [PageSlow]
          say: Both still inhibit PageSlow, and no new notification has arrived.
          notes: The update is done, with two apps down. The flag is not only for updates, because a crash loses the alerts, too.

  - id: cost
    title: What does the flag cost?
    text: >-
      During its start delay, an Alertmanager sends no notifications. Suppose that you restart one of the two, and a third app fails during that delay.
    takeaway: During a start delay, only the other Alertmanager can notify.
    kind: explain
    solve:
      - answer: {id: cost, value: peer}
    checks:
      - id: e2
        title: An alert during the delay
        points: 10
        answer:
          id: cost
          ask: Who sends the notification?
          choices:
            peer: The other Alertmanager, during the delay
            nobody: The other Alertmanager, after the delay
            prometheus: The restarted Alertmanager, after the delay
          is: peer
          wrong:
            nobody: Only the restarted Alertmanager is quiet. That is why you restart them one after the other.
            prometheus: Prometheus sends every alert to both Alertmanagers, whether they notify or not.
          was:
            its peer tells: peer
            nobody tells before the time is over: nobody
            Prometheus keeps the alert until then: prometheus
        pass: Yes. But if you restart both at the same time, nobody notifies until the delay is over.
    demo:
      scenes: []

finish:
  text: |-
    A restarted Alertmanager has no alerts, so an inhibited one can get through.

    Make the start delay longer than the resend delay plus the longest rule interval. Both are 1 minute by default, so use `135s`.

    Restart one Alertmanager. Wait until both see 2 members and the delay is over, then restart the next one. Different versions may run side by side meanwhile.

    Alertmanager before 0.30 does not have `--dispatch.start-delay`. Restart it right *before* Prometheus sends the slow alert again. With the defaults, that happens every 2 minutes.

grading: {pass: 70}
