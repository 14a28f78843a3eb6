# The store imitates the HA tracker of Grafana Mimir. Mimir itself was not run. Sources, in github.com/grafana/mimir:
#   [docs]     docs/sources/mimir/configure/configure-high-availability-deduplication.md
#   [tracker]  pkg/distributor/ha_tracker.go
# The senders were compared with the real Prometheus 3.5: halab grade elected-replica --runtime=binaries
halab: 2
id: elected-replica
title: The store elects one replica
locale: en
level: intermediate
minutes: 12
objectives:
  - Measure what a store like Mimir loses at a failover
  - Find a failure that causes no failover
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
      files: {/etc/prometheus/prometheus.yml: prometheus-1.yml}
      publish: {9090: 9090}
    prometheus-2:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus-2.yml}
      publish: {9090: 9091}
    store:
      kind: store
      publish: {9090: 9092}
      args: {replicas: elect, failover-timeout: 15s, update-timeout: 1s}
    app: {kind: target}

ready:
  - id: r1
    title: both servers can scrape the app, and the store receives samples
    all:
      - prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
      - prom.query: {at: store, expr: 'count_over_time(up{job="app"}[1m])', op: ">=", value: 3}
    eventually: {within: 60s}

demo:
  intro: Two servers send the same samples to one store. Like Grafana Mimir, it elects one of them.
  summary: A store that elects a replica has a gap at each failover, and trusts that replica even when it is blind.

steps:
  # [docs]: one replica of each cluster is elected, by the labels cluster and __replica__. The replica label is dropped.
  - id: who
    evidence: {log: store}   # the samples would give the answer away
    title: Find the elected server
    text: |-
      Both servers send all their samples to **store**. Like Grafana Mimir, this store elects one of them and keeps only its samples. It tells them apart by the label `__replica__`, which it then removes.

      Find out which server is elected. The store writes each election into its log. {{do log store}}.
    takeaway: The store keeps the samples of only one replica at a time.
    kind: observe
    solve:
      - answer: {id: who, value: "{{elected}}"}
    checks:
      - id: who
        title: The elected server
        points: 15
        answer:
          id: who
          ask: Whose samples does the store keep now?
          choices: [prometheus-1, prometheus-2]
          is: prometheus-1
          instead:
            prometheus-2: {event: {kind: replica.elected, from: elected, match: {replica: prometheus-2}}}
          wrong:
            prometheus-1: &other That server sends, but it is not elected. Only the store knows. Read the newest election in its log.
            prometheus-2: *other
        # [tracker] checkReplica: a cluster that is not known yet gets the replica of the first request.
        pass: Right. The store elects the first server that sends. Neither server knows about the election.
    hints:
      - {after: 45s, say: "The servers do not know, and the series have no replica label. {{do log store}}."}
    demo:
      ask: false
      show: samples

  - id: predict
    title: Predict
    text: Soon the elected server will crash. The other server keeps scraping the app, and keeps sending its samples.
    kind: predict
    solve:
      - answer: {id: crash, value: gap}
    checks:
      - id: crash
        title: After the crash
        points: 5
        answer:
          id: crash
          ask: What will the store have for the 10 seconds after the crash?
          choices:
            other: The samples of the other server, at once
            late: The samples of the other server, but late
            gap: "Nothing: a permanent gap"
          one_of: [other, late, gap]
          truth: {choice: gap, check: gap}
        pass: Saved. Now try it.
    demo:
      lead: The elected server will crash. The other one keeps scraping and sending.
      show: picture

  # [docs]: the leader changes after 30 s without its samples. [tracker] updateKVStoreAll decides that on a timer.
  - id: failover
    title: Cause a failover
    text: |-
      Crash the elected server, and measure what the store loses.

      1. Kill the elected server: {{do kill NODE}}.
      2. Wait until the store elects the other server.
      3. {{do chart}}. The chart shows how old the newest sample was at each moment. A peak above 2 seconds means a gap.
    takeaway: A failover takes time, and leaves a gap in the store.
    demo:
      show: samples
    kind: do
    anchor: {kind: node.stopped, at: elected}
    charts:
      - &age {title: Age of the newest sample, at: store, expr: time() - timestamp(up)}
    solve:
      - kill: {node: elected}
      - run_until: {check: gap}
    checks:
      - id: gap
        title: The store changes to the other server
        points: 20
        all:
          - event: {kind: replica.elected}
          - prom.query:
              at: store
              expr: round(max_over_time((time() - timestamp(up))[40s:200ms])) and time() - timestamp(up) < 6
              op: ">"
              value: 10
        eventually: {within: 30s}
        pass: The store has no samples for about {{result}} seconds. It waited for its failover timeout of 15 seconds, and dropped what the other server sent meanwhile.
        fail:
          - when: {node: {name: [prometheus-1, prometheus-2], state: away}}
            say: Both servers are down, so the store has nobody to elect. Start the one that was not elected.
          - when:
              all:
                - node: {name: [prometheus-1, prometheus-2], state: away, exactly: 1}
                - node: {name: elected, state: running}
                - not: {event: {kind: replica.elected}}
            say: That server was not elected, so the store misses nothing. Start it again, then kill {{elected}}.
          - say: The store has not changed to the other server in time. {{do again}}.
    hints:
      - {after: 45s, say: "The elected server is **{{elected}}**. {{do kill $elected}}."}

  # [docs], "Error responses": samples of a replica that is not elected are answered with 202 Accepted.
  - id: why
    page: log
    title: Explain the gap
    text: |-
      The store has a gap, although the other server has samples from that time. Find out why the store lacks them.

      1. {{do samples}}, and compare the rows of **{{survivor}}** and **store**.
      2. {{do log $survivor}}.
      3. Check whether it logged any remote-write error during the gap.
    takeaway: Prometheus does not resend samples that the store has acknowledged.
    kind: explain
    charts: [*age]
    solve:
      - answer: {id: why, value: accepted}
    checks:
      - id: why
        title: The missing samples
        points: 15
        answer:
          id: why
          ask: Why does the surviving server not fill the gap now?
          choices:
            accepted: It sent those samples, and the store reported success
            refused: It sent those samples, got an error, and gave up
            idle: It sends only the samples that it scrapes while it is elected
          is: accepted
          wrong:
            refused: Prometheus logs each refusal. Do you find one in its log?
            idle: Prometheus knows nothing of the election. Both servers send all the time.
        pass: Right. The store answers “202 Accepted” and drops the samples. For Prometheus they are delivered.
    hints:
      - {after: 45s, say: "Prometheus repeats a request only if it has failed. What does a log without errors tell you?"}
    demo:
      show: samples
      lead: The store has a gap, although the other server has samples from that time.

  # [tracker] updateKVStoreAll: an elected replica that was seen recently stays elected.
  - id: back
    title: Bring the server back
    text: "{{do start $stopped}}. Does the store go back to it?"
    takeaway: The store does not switch back just because the old replica returns.
    kind: do
    anchor: {kind: node.started, node_kind: prometheus}
    solve:
      - start: {node: stopped}
      - run_until: {check: back}
    checks:
      - id: back
        title: The restarted server sends samples again
        points: 10
        all:
          - event: {kind: remote_write.skipped, from: stopped}
          - node: {name: [prometheus-1, prometheus-2], state: running}
        eventually: {within: 30m}
        pass: The store drops the samples of the server that came back. The other one stays elected as long as it sends.
        fail:
          - when: {node: {name: survivor, state: away}}
            say: "{{survivor}} is down, too. Both servers have to run."
          - when: {event: {kind: replica.elected, from: stopped}}
            say: "The store has elected {{stopped}}, because the other server was silent. {{do again}}."
          - say: The store has not dropped any samples of this server. {{do again}}.

  # [tracker] checkReplica: any request of the elected replica counts. Nothing looks at what it contains.
  - id: blind
    title: Fool the election
    text: |-
      Make the store report the healthy app as down. Cut just one link, and leave all nodes running.

      1. {{do log store}} to see which server is elected now.
      2. Decide which link to cut. One server must still be able to scrape the app.
      3. {{do partition NODE NODE}}.

      The step passes when the series `up` in the store has been 0 for 25 seconds. That is longer than the failover timeout.
    takeaway: A replica can stay elected even while its scrapes fail.
    kind: do
    try:
      run: curl -s http://127.0.0.1:9090/api/v1/targets http://127.0.0.1:9091/api/v1/targets | grep -o '"health":"[a-z]*"'
      look: Each line is what one server says about the app. With `"down"` on one and `"up"` on the other, the app is healthy, whatever the store says.
    production: promtool query instant http://prometheus-1:9090 up
    anchor: {kind: link.changed, match: {state: cut}}
    charts:
      - &up {title: The app as the store sees it, at: store, expr: up}
    solve:
      - partition: {a: elected, b: app}
      - run_until: {check: blind}
    checks:
      - id: blind
        title: The store says “down” for 25 seconds
        points: 20
        all:
          - prom.query: {at: store, expr: 'max_over_time(up[25s]) and count_over_time(up[25s]) >= 11', op: "==", value: 0}
          - prom.query: {at: any, expr: 'min_over_time(up[25s]) and count_over_time(up[25s]) >= 11', op: "==", value: 1}
          - node: {name: [prometheus-1, prometheus-2, app], state: running}
        eventually: {within: 30m}
        pass: No failover came. {{elected}} keeps sending “up is 0”, and the store only checks that something arrives. It drops the good samples of the other server.
        fail:
          - when: {node: {name: app, state: away}}
            say: The app is really down now. Start it.
          - when: {prom.query: {at: [prometheus-1, prometheus-2], expr: up, op: "==", value: 0}}
            say: Neither server can scrape the app. One of them has to, so restore a link.
          - when: {prom.query: {at: elected, expr: up, op: "==", value: 0}}
            say: The elected server cannot scrape the app. Wait, and see whether a failover comes.
            progress: true
          - when: {not: {prom.query: {at: [prometheus-1, prometheus-2], expr: up, op: "==", value: 1}}}
            say: The store drops the samples of that server anyway. Restore the link, and cut another one.
          - when: {newest: {kind: link.changed, match: {to: store}, is: {state: cut}}}
            say: A server that cannot reach the store reports nothing, so it cannot stay elected. Restore that link, and cut another one.
          - say: The store has not said “down” for 25 seconds. {{do again}}.
    hints:
      - {after: 45s, say: "The store holds a new election only when the elected server is silent. How can a server send, and still be wrong?"}
      - {after: 90s, say: "{{do partition $elected app}}."}
    demo:
      show: picture

  # [tracker]: the election is kept in a key-value store, and read from there at a start (syncHATrackerStateOnStart).
  - id: cure
    title: Get the true values back
    text: You are on call, and the link cannot be repaired tonight. The dashboards show a healthy app as down.
    takeaway: The store fails over only when the elected replica's samples stop arriving.
    kind: explain
    charts: [*up]
    solve:
      - answer: {id: cure, value: stop}
      - answer: {id: cure, value: cut}
    checks:
      - id: cure
        title: Ways out
        points: 15
        answer:
          id: cure
          ask: Which actions make the store accept the other server?
          choices:
            stop: Stop the server that is elected
            cut: Cut the elected server off from the store
            timeout: Halve the timeout for the elected server
            restart: Restart the store to force a new election
          all_of: [stop, cut]
          wrong:
            timeout: The timeout counts the time without samples, and the elected server sends every 2 seconds.
            restart: The store remembers the election, and the elected server still sends.
        pass: Right. A failover comes only when the elected server stops sending.
    hints:
      - {after: 45s, say: "What was different in the step in which a failover came?"}
    demo:
      lead: The link cannot be repaired tonight, and the dashboards show a healthy app as down.
      show: samples

# [docs]: 30 s by default; with only one of the two labels, samples are accepted and never deduplicated.
finish:
  text: |-
    A store that elects loses samples at each failover. Mimir waits 30 seconds by default. And it never asks whether the elected server sees its targets, so alert on `up` in each Prometheus.

    Mimir needs both labels, `cluster` and `__replica__`. If one is missing, it accepts both servers.

    Mimir shows the elected replica at `/distributor/ha_tracker`. This store imitates Mimir, and was not compared with it.
grading: {pass: 70}
