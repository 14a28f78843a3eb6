# This exercise is about the senders. It passes with the real Prometheus 3.5: halab grade store-away --runtime=binaries
# Sources, for what a run does not show:
#   [watcher]  github.com/prometheus/prometheus, tsdb/wlog/watcher.go
#   [tuning]   prometheus.io/docs/practices/remote_write
# The store imitates no product: it keeps both replicas as they come.
halab: 2
id: store-away
title: The store is away
locale: en
level: intermediate
minutes: 10
objectives:
  - See where samples wait while the store is down
  - Find the action that loses them
runtimes: [loopback, simulated]
seed: 7
picture: [samples]
like: {prometheus: "3.5"}

timings:
  workshop: {}
  classroom: {}

topology:
  defaults:
    prometheus:
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    prometheus-1:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus-1.yml, /etc/prometheus/rules.yml: rules.yml}
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus-2.yml, /etc/prometheus/rules.yml: rules.yml}
      publish: {9090: 9091}
    store:
      kind: store
      publish: {9090: 9092}
      args: {replicas: keep}
    app: {kind: target}

ready:
  - id: r1
    title: both servers can scrape the app, and the store receives samples
    all:
      - prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
      - prom.query: {at: store, expr: 'count_over_time(up{job="app"}[1m])', op: ">=", value: 3}
    eventually: {within: 60s}

demo:
  intro: Two Prometheus servers send their samples to a store by remote write. The store is about to fail.
  summary: Remote write catches up after an outage of the store, unless Prometheus restarts in between.

narration:
  - on: {kind: node.stopping, node_kind: prometheus}
    when: {all: [{node: {name: store, state: away}}, {not: {event: {kind: flags.changed}}}]}
    say: Before it ends, Prometheus tries for up to a minute to send what is waiting. If you kill it, it ends at once.
    once: false

steps:
  - id: predict
    title: Predict
    text: |-
      Both servers send their samples to **store**, which keeps a series for each: `replica="a"` and `replica="b"`.

      Soon the store will be down for a while. Then it starts again.
    kind: predict
    solve:
      - answer: {id: outage, value: all}
    checks:
      - id: outage
        title: After the outage
        points: 5
        answer:
          id: outage
          ask: What will the store have for the time in which it was down?
          choices: {none: No samples, last: Only the last sample of each series, all: All samples}
          one_of: [none, last, all]
          truth: {choice: all, check: missing}
        pass: Saved. Now try it.

  - id: stop
    page: log # a click on the store would open the tall Expression page
    title: Stop the store
    text: "{{do stop store}}, and leave it stopped. {{do samples}}. Do the servers keep scraping?"
    takeaway: An outage of the store does not stop Prometheus from scraping.
    kind: do
    try:
      run: curl -s http://127.0.0.1:9090/metrics | grep '^prometheus_remote_storage_samples_retried_total' | grep -v ' 0$'
      look: "The line with `samples_retried_total` appears once a request has failed. Run it twice: the number grows, because Prometheus keeps trying."
    anchor: {kind: node.stopped, at: store}
    solve:
      - stop: {node: store}
      - run_until: {check: waiting}
    checks:
      - id: waiting
        title: The servers without their store
        points: 10
        prom.query: # long enough for the next step's chart to show a full queue
          at: [prometheus-1, prometheus-2]
          expr: 'max(prometheus_remote_storage_highest_timestamp_in_seconds) - max(prometheus_remote_storage_queue_highest_sent_timestamp_seconds > 0)'
          op: ">="
          value: 12
        eventually: {within: 30m}
        pass: Both keep scraping, and both keep trying to send.
        fail:
          - say: The servers have not missed the store yet. {{do again}}.

  - id: signal
    title: Choose an alert
    text: |-
      Nobody has noticed the outage, so you want an alert. Each server also scrapes its own metrics. {{do chart}}, and compare all three charts of **prometheus-1**.

      - Failed samples are those that it could not send and will not retry.
      - Queued samples are those in its send queue.
      - The lag is the time of its newest sample minus that of the newest sample it has sent.
    takeaway: The remote-write lag reveals an outage that the count of failed samples misses.
    demo:
      lead: Nobody has noticed the outage. An alert needs one of these three metrics.
    kind: observe
    evidence: charts
    production: promtool query instant http://prometheus-1:9090 'prometheus_remote_storage_highest_timestamp_in_seconds - ignoring(remote_name, url) group_right prometheus_remote_storage_queue_highest_sent_timestamp_seconds'
    charts:
      - {title: Failed samples, at: prometheus-1, expr: prometheus_remote_storage_samples_failed_total}
      - {title: Queued samples, at: prometheus-1, expr: prometheus_remote_storage_samples_pending}
      - {title: Lag in seconds, at: prometheus-1, expr: 'prometheus_remote_storage_highest_timestamp_in_seconds - ignoring(remote_name, url) group_right () (prometheus_remote_storage_queue_highest_sent_timestamp_seconds > 0)'}
    solve:
      - answer: {id: signal, value: lag}
    checks:
      - id: signal
        title: The metric
        points: 15
        answer:
          id: signal
          ask: Which one keeps growing during an outage of an hour?
          choices: {failed: Failed samples, pending: Queued samples, lag: Lag in seconds}
          is: lag
          wrong:
            failed: Read its chart. A sample counts as failed only when Prometheus gives up, and it is still trying.
            pending: It grows only until the queue is full. And on a busy server it is high even while the store works.
        pass: Right. The lag grows for as long as the outage lasts, so alert when it stays above 120 seconds for 5 minutes. An alert on failed samples would miss this outage.
    hints:
      - {after: 45s, say: "Which line is still rising at its right end?"}

  - id: back
    page: log
    title: Start the store
    text: "{{do start store}}, and wait until both servers reach it again."
    takeaway: Remote write resumes by itself when the store is back.
    kind: do
    anchor: {kind: node.started, at: store}
    solve:
      - start: {node: store}
      - run_until: {check: back}
    checks:
      - id: back
        title: New samples of both servers arrive
        points: 5
        all:
          - event: {kind: remote_write.received, from: prometheus-1}
          - event: {kind: remote_write.received, from: prometheus-2}
          - prom.query: {at: store, expr: 'count(count_over_time(app:samples:count[5s]))', op: "==", value: 2}
        eventually: {within: 30m}
        pass: They arrived {{elapsed}} after the start.
        fail:
          - when: {node: {name: [prometheus-1, prometheus-2], state: away, exactly: 1}}
            say: A server is down, so it sends nothing. Start it.
          - say: The store does not receive samples of both servers. {{do again}}.

  - id: count
    title: Count what is missing
    text: A recording rule on each server counts its own samples of the app. {{do chart}}. The chart subtracts the number that the store has.
    takeaway: A server that keeps running catches up after a short outage of the store.
    demo:
      ask: false
    kind: observe
    charts:
      - &missing {title: Samples that the store lacks, at: store, expr: 'clamp_min(app:samples:count - count_over_time(up[6h]), 0)'}
    solve:
      - answer: {id: missing, value: none}
    checks:
      - id: missing
        title: Missing samples
        points: 10
        answer:
          id: missing
          ask: How many samples does the store lack now?
          choices: {none: None, some: One or more}
          is: none
          instead:
            some: {prom.query: {at: store, expr: 'max(app:samples:count - count_over_time(up[6h]))', op: ">", value: 0}}
          wrong:
            none: &again The chart shows something else. {{do chart}}, and read the right end of its lines.
            some: *again
        pass: A server that keeps running repeats its request until the store answers. Then it sends what has waited, with the original times.

  - id: lose
    page: log
    title: Lose samples
    text: |-
      Your goal: the store permanently lacks at least 5 samples, although **prometheus-1** has them on its disk.

      You may only stop, kill and start nodes. To kill one, {{do kill NODE}}. In the end, all nodes have to run again.
    takeaway: Restarting a server that is behind can leave a permanent gap in the store.
    demo:
      show: samples
    kind: do
    try:
      run: curl -s http://127.0.0.1:9092/api/v1/query -d 'query=app:samples:count - count_over_time(up[6h]) >= 5'
      look: The result is empty until the store lacks 5 samples of a server. Then it has `"replica":"a"`, and the last number says how many are missing.
    charts: [*missing]
    solve:
      - stop: {node: store}
      - wait: 15s
      - kill: {node: prometheus-1}
      - start: {node: prometheus-1}
      - start: {node: store}
      - run_until: {check: lost}
    moment: {highlight: [prometheus-1]}
    checks:
      - id: lost
        title: Samples that only prometheus-1 has
        points: 25
        all:
          # Only the store knows the label. It is not named, because the student has to stop it.
          # Three new samples end the gap, so that the held picture shows it.
          - prom.query: {at: any, expr: 'app:samples:count{replica="a"} - count_over_time(up[6h]) and count_over_time(up[8s]) >= 3', op: ">=", value: 5}
          - event: {kind: node.started, at: prometheus-1}
          - node: {name: [prometheus-1, prometheus-2, app], state: running}
          - not: {event: {kind: node.wiped}}
        eventually: {within: 30m}
        pass: The store lacks samples that prometheus-1 has. They were waiting when the server ended.
        fail:
          - when: {event: {kind: node.wiped}}
            say: Wiping a disk does not count. {{do again}}.
          - when:
              all:
                - event: {kind: node.started, at: prometheus-1}
                - node: {name: [prometheus-1, store], state: running}
                - prom.query: {at: store, expr: 'app:samples:count{replica="a"} - count_over_time(up[6h]) and count_over_time(up[4s]) and count_over_time(app:samples:count[3s])', op: "<", value: 5}
            say: The store lacks fewer than 5 samples of prometheus-1 (replica a). Only unsent samples can be lost, and a stopping server still tries to send them. Five scrapes take 10 seconds.
          - when:
              all:
                - event: {kind: node.started, at: store}
                - not: {any: [{event: {kind: node.stopped, at: prometheus-1}}, {event: {kind: node.killed, at: prometheus-1}}]}
                - node: {name: [prometheus-1, store], state: running}
            say: prometheus-1 kept running, so it sends all that has waited. Something more has to happen while the store is down.
          - say: The store has all samples of prometheus-1. {{do again}}.
    hints:
      - {after: 45s, say: "Samples wait only while the store is down. What could make the server forget that they are waiting?"}
      - {after: 90s, say: "Stop **store** and wait 15 seconds. Then kill **prometheus-1**, and start both again."}

  # [watcher]: it sends only samples that are newer than its own start.
  - id: why
    page: log
    title: Explain the loss
    text: "{{do chart}}. Compare what **prometheus-1** and the store have for the time before the server ended. Then {{do log store}} to look for errors."
    takeaway: After a restart, remote write skips the older samples in the WAL.
    demo:
      lead: The store lacks the samples from before the restart of prometheus-1.
    kind: explain
    charts:
      - {title: Age on prometheus-1, at: prometheus-1, expr: 'time() - timestamp(up{job="app"})'}
      - {title: Age in the store, at: store, expr: 'time() - timestamp(up{job="app"})'}
    solve:
      - answer: {id: why, value: start}
    checks:
      - id: why
        title: The lost samples
        points: 15
        answer:
          id: why
          ask: Why does the store not get these samples?
          choices:
            start: Prometheus sends only samples that are newer than its start
            memory: They were only in memory, so Prometheus has lost them
            old: The store refuses samples that are older than a few seconds
          is: start
          wrong:
            memory: prometheus-1 still has them. Its own gap is shorter than the gap in the store.
            old: The store accepted old samples after the first outage, and its log has no refusal.
        pass: Right. The samples are in its write-ahead log (WAL). But Prometheus does not save how far it has sent.
    hints:
      - {after: 60s, say: "Which of the two charts has the higher peak? So who still has the samples?"}

  - id: plan
    title: Plan an upgrade
    text: The store has been down for ten minutes, and needs another hour. Today you wanted to upgrade both servers.
    takeaway: A restart is safe for the store only after remote write has caught up.
    demo:
      lead: Suppose that the store has been down for ten minutes, and needs another hour. Both servers are due for an upgrade.
    kind: explain
    solve:
      - answer: {id: plan, value: wait}
    checks:
      - id: plan
        title: The plan
        points: 15
        answer:
          id: plan
          ask: With which plan do these ten minutes reach the store?
          choices:
            wait: Restart them in turn, after the store has caught up
            turns: Restart one server, and the other one five minutes later
            gently: Restart both now, with a normal stop instead of a kill
          is: wait
          wrong:
            turns: Each server forgets all that has waited since the outage began. So both lose the same ten minutes.
            gently: At a normal stop, Prometheus tries to send for one more minute. The store needs an hour.
        pass: Right. A pair does not help if both servers restart during the same outage.
    hints:
      - {after: 45s, say: "For each plan, ask which server still has these ten minutes waiting when the store comes back."}

# [tuning]: after more than two hours the write-ahead log is compacted, and what was not sent is lost.
finish:
  text: |-
    While the store is down, samples wait in the WAL of each Prometheus. If the server restarts, they are never sent. So alert on the remote-write lag, and do not restart a server that is behind.

    The documentation of Prometheus names another limit: after about two hours, samples that were not sent are lost. The lab does not show that.
grading: {pass: 70}
