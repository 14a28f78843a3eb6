halab: 2
id: one-store-for-two
title: One store for two servers
locale: en
level: intermediate
minutes: 10
objectives:
  - See what happens when two servers send their samples to one store
  - Label a pair so that no samples are lost, and query it as one
runtimes: [loopback, simulated]
seed: 7
picture: [samples, labels]

timings:
  workshop: {}
  classroom: {}

like: {prometheus: "3.5"}

topology:
  defaults:
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, storage.tsdb.path: /prometheus}
  nodes:
    prometheus-1:
      kind: prometheus
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      publish: {9090: 9091}
    store:
      kind: store
      publish: {9090: 9092}
      args: {replicas: keep}
    app: {kind: receiver}

ready:
  - id: r1
    title: both servers can scrape the app, and the store receives samples
    all:
      - prom.target: {at: prometheus-1, instance: "app:8080", health: up}
      - prom.target: {at: prometheus-2, instance: "app:8080", health: up}
      - prom.query: {at: store, expr: 'count(up{job="app"})', op: ">=", value: 1}
    eventually: {within: 60s}

demo:
  intro: Two Prometheus servers scrape the same app, and send their samples to one store by remote write.
  summary: Two servers that write to one store need a label that tells them apart.

steps:
  - id: series
    page: expression
    title: Ask the store
    text: |-
      Both Prometheus servers scrape the same app and send their samples to **store** by `remote_write`.

      {{do query store EXPR}}. Use the expression `count(up{job="app"})`.
    takeaway: A store identifies a series by its labels, not by its sender.
    demo:
      lead: Both servers send the same labels.
    kind: observe
    production: promtool query instant http://store:9090 'count(up{job="app"})'
    solve:
      - answer: {id: series, value: "1"}
    checks:
      - id: c1
        title: Number of series
        points: 10
        answer:
          id: series
          ask: How many series does the store have for this app?
          choices: ["1", "2", "3"]
          is: "1"
          instead: # where the servers have got their labels already
            "2": {prom.query: {at: store, expr: 'count(up{job="app"})', op: "==", value: 2}}
            "3": {prom.query: {at: store, expr: 'count(up{job="app"})', op: "==", value: 3}}
          wrong:
            "1": The store gives another answer. Run the query on store again.
            "2": The store gives another answer. Run the query on store again.
            "3": The store gives another answer. Run the query on store again.
        pass: Right. The store makes one series of all samples that have the same labels, whichever server sends them.

  - id: quarrel
    evidence: {log: store} # the cards would print the answer
    page: log
    title: Find the error
    text: |-
      One of the two servers keeps getting an error from the store.

      1. {{do log prometheus-1}}.
      2. Do the same on **prometheus-2**.
    takeaway: When two servers write the same series, this store rejects samples.
    demo:
      lead: One of the two servers keeps getting an error from the store.
    try:
      run: curl -sS http://127.0.0.1:9090/metrics http://127.0.0.1:9091/metrics | grep '^prometheus_remote_storage_samples_failed_total.* [1-9]'
      look: A `samples_failed_total` above 0 counts samples that the store did not get from a server. Run it again to see whether it grows.
    kind: observe
    production: >-
      for a in prometheus-1:9090 prometheus-2:9090; do echo $a; curl -fsS http://$a/metrics | grep '^prometheus_remote_storage_samples_failed_total'; done
    solve:
      - wait: 5s
      - answer: {id: refusal, value: order}
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: c2
        title: Answer of the store
        points: 15
        answer:
          id: refusal
          ask: Which error does the store return?
          choices:
            order: out of order sample
            busy: too many requests
            none: label name is not unique
          is: order
          wrong:
            busy: The store is not overloaded. Read the error of a rejected request.
            none: No series has the same label twice. Read the logs of both servers.
          was: {out of order sample: order, too many requests: busy, all is well: none}
        pass: Right. This store accepts a sample only if it is newer than the last one of its series. So it rejects the server that sends later, and Prometheus does not try again.
    hints:
      - {after: 45s, say: "Look for a line with “non-recoverable error”, and read its end."}

  - id: label
    title: Label each server
    text: |-
      Your goal: the store keeps a separate series for each server, and rejects no samples.

      Use a label named `replica` in `global.external_labels`.

      1. {{do edit prometheus-1}}. Add the label.
      2. {{do reload prometheus-1}}.
      3. Do the same on **prometheus-2**.
    takeaway: A different replica label on each server keeps their series apart.
    try:
      run: promtool query series --match=up http://127.0.0.1:9092
      look: Each line is one series of the store. The servers share a single one until each sends its own `replica=` label.
    kind: repair
    production: promtool check config /etc/prometheus/prometheus.yml && systemctl reload prometheus
    anchor: {kind: config.reloaded, match: {ok: "true"}}
    solve:
      - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a.yml}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b.yml}
      - reload: {node: prometheus-1}
      - reload: {node: prometheus-2}
      - run_until: {check: c3}
    moment: {highlight: [prometheus-1, prometheus-2]}
    checks:
      - id: c3
        title: Two complete series
        points: 45
        # Both at the same time: a renamed server leaves its old series behind, which can still be queried.
        # Remote write sends a batch every 5 s, hence the offset.
        # The next step needs the label name “replica”.
        prom.query:
          at: store
          expr: 'count(count_over_time(up{job="app", replica!=""}[7s] offset 5s) >= 3)'
          op: "=="
          value: 2
        eventually: {within: 30m}
        pass: The store has one series for each server, and no longer refuses samples.
        fail:
          - when: {all: [{event: {kind: config.reloaded, match: {ok: "false"}}}, {not: {event: {kind: config.reloaded, match: {ok: "true"}}}}]}
            say: The server rejected its new file and still uses the old one. Its log names the line with the mistake.
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels}
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica}}
            say: Name the label “replica” on both servers, so that one query can remove it.
          - when:
              any:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, differs: true, in_use: true}
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, has: $HOSTNAME, in_use: true}
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, has: "${HOSTNAME}", in_use: true}
            say: Both servers now have their own label. The store needs a few seconds of samples from each.
            progress: true
          - when:
              all:
                - config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels}
                - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, differs: true}}
                - not: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, has: $}} # a variable can differ
            say: Both files have the same external labels, so the samples still end up in one series. Give them different values.
          - when: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels}}
            say: Both files have a label, but a server has not read its file yet. {{do reload prometheus-1 prometheus-2}}.
          - when: {config: {at: any, file: /etc/prometheus/prometheus.yml, path: global.external_labels}}
            say: Only one file has external_labels below global. The other one needs them, too.
            progress: true
          - say: The store has not received two complete series. {{do again}}.
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: prometheus-1 is killed
              do:
                - kill: prometheus-1
                - wait: 20s
                - stop: app
              anchor: {kind: node.stopped, at: app}
              checks:
                - id: stored
                  prom.query: {at: store, expr: 'min(up{job="app"})', op: "==", value: 0}
                  eventually: {within: 20s}
                  fail: [{say: "Then app failed, and the store did not learn of it. Each server has to send its samples."}]
            - title: prometheus-2 is killed
              do:
                - kill: prometheus-2
                - wait: 20s
                - stop: app
              anchor: {kind: node.stopped, at: app}
              checks:
                - id: stored
                  prom.query: {at: store, expr: 'min(up{job="app"})', op: "==", value: 0}
                  eventually: {within: 20s}
                  fail: [{say: "Then app failed, and the store did not learn of it. Each server has to send its samples."}]
        pass: The store kept receiving samples, whichever server was killed.
    hints:
      - {after: 45s, say: "Prometheus adds the labels in `global.external_labels` to every sample that it sends."}
      - {after: 90s, say: "On **prometheus-1**, add the indented line `external_labels: {replica: a}` below `global`. Use `b` on **prometheus-2**. Reload both."}
    demo:
      lead: We gave the servers the external labels replica="a" and replica="b".
      show: samples

  - id: question
    title: A line for the dashboard
    text: |-
      The store now receives one series from each server. The label `replica` tells them apart. The old series without it gets no more samples, but queries find it for five more minutes.

      A dashboard should show a single line (1 while the app is up), even while one of the servers is down.
    takeaway: For “up”, the maximum across the replicas gives one line.
    kind: explain
    solve:
      - answer: {id: question, value: max}
    checks:
      - id: e1
        title: The expression
        points: 15
        answer:
          id: question
          ask: Which expression returns that line?
          choices:
            max: 'max without (replica) (up{job="app"})'
            sum: 'sum without (replica) (up{job="app"})'
            one: 'up{job="app", replica="a"}'
          is: max
          wrong:
            sum: Both servers see the same app, so the sum counts it more than once.
            one: This line ends when the server with this label is down.
          was:
            'max without (replica) (up{job="app"})': max
            'sum without (replica) (up{job="app"})': sum
            'up{job="app", replica="a"}': one
        pass: Right. It returns a value as long as one of the two servers sends samples. But the last 1 of a stopped server can hide an outage for five minutes.
    demo:
      lead: The store now has one series from each server, but a dashboard should show one line.
      charts:
        - title: The line for the dashboard
          at: store
          expr: max without (replica) (up{job="app"})

  - id: why
    title: Why both should send
    text: A colleague suggests that only one of the two servers should send samples to the store. That would avoid the errors, too.
    takeaway: When both servers send their samples, each covers the gaps of the other.
    demo:
      lead: A colleague suggests that only one server should send its samples.
    kind: explain
    solve:
      - answer: {id: why, value: gaps}
    checks:
      - id: e2
        title: A single sender
        points: 15
        answer:
          id: why
          ask: What is the disadvantage?
          choices:
            gaps: The store would have the same gaps as this server
            slow: The store would get only every second scrape interval
            twice: The store could no longer merge their alerts
          is: gaps
          wrong:
            slow: The servers do not take turns. Each one scrapes in every interval.
            twice: Alerts do not go through this store. Prometheus sends them to Alertmanager.
          was: {its gaps would be the store's: gaps, the store would be too slow: slow, alerts would come twice: twice}
        pass: Right. A sample that was never scraped cannot be sent later.

finish:
  text: |-
    A shared store can only tell its senders apart by their labels.

    - Thanos keeps all series and merges them when you query (`--query.replica-label`).
    - Mimir and Cortex accept the samples of one server of each pair. They use the labels `cluster` and `__replica__` for this.

    Use the labels that your store expects. Remove only the replica label from alerts, or Alertmanager treats each alert as two. Keep `cluster`: it is the same on both servers.
grading: {pass: 70}
