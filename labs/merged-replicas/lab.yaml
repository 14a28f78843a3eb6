# With "merge" the store imitates a Thanos Querier, which was not run. With "dedup" it imitates VictoriaMetrics, and
# tests/oracle/prometheus/victoria_metrics_test.cpp compares it with release 1.79.5. Sources:
#   [iter]       github.com/thanos-io/thanos, pkg/dedup/iter.go
#   [dedup]      github.com/VictoriaMetrics/VictoriaMetrics, lib/storage/dedup.go
#   [readme]     the same, README.md, "Deduplication"
# The real programs cannot play this exercise, because it sets a clock.
halab: 2
id: merged-replicas
title: The store merges both replicas
locale: en
level: advanced
minutes: 15
objectives:
  - Explain a gap and a dip that only the merged series has
  - Label a pair for Thanos, and for VictoriaMetrics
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
      args: {replicas: merge, replica-label: replica, dedup.minScrapeInterval: 2s}
    app: {kind: target, args: {requests-per-second: 10}}

ready:
  - id: r1
    title: both servers can scrape the app, and the store receives samples
    all:
      - prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
      - prom.query: {at: store, expr: 'count_over_time(up{job="app"}[1m])', op: ">=", value: 3}
    eventually: {within: 60s}

# With a setup, no event shows the clock that the button of the second upgrade sets.
setup:
  - wait: 100ms

demo:
  intro: Like Thanos, this store accepts the samples of both servers. How well can a query merge them?
  summary: Merging replicas hides most outages, but it needs equal clocks and the right replica label.

steps:
  # [iter] dedupSeriesSet: series that are equal without the replica label are read as one.
  - id: predict
    title: Predict
    text: |-
      This **store** keeps the samples of both servers, with the labels `replica="a"` and `replica="b"`. Like Thanos, it merges the two series into one when you query.

      Soon both servers are upgraded, one after the other. At each moment at least one of them scrapes the app every 2 seconds.
    demo:
      lead: Both servers will restart, one after the other. One of them always scrapes every 2 seconds.
    kind: predict
    solve:
      - answer: {id: upgrade, value: gap}
    checks:
      - id: upgrade
        title: The merged series
        points: 5
        answer:
          id: upgrade
          ask: How far apart will the samples of the merged series be during the upgrade?
          choices:
            half: Always 1 second, because two servers scrape
            same: Never more than 2 seconds
            gap: Sometimes more than 2 seconds
          one_of: [half, same, gap]
          truth: {choice: gap, check: gap}
        pass: Saved. Now try it.

  - id: upgrade
    title: Upgrade the pair
    text: |-
      {{do play upgrade}}, and wait for the result.

      Then {{do chart}}. The chart shows how old the newest sample was at each moment. A peak above 2 seconds means a gap.
    takeaway: Even a merged series can have a gap during a rolling restart.
    kind: do
    anchor: {kind: node.started, at: prometheus-1}
    charts:
      - &age {title: Age in the merged series, at: store, expr: time() - timestamp(up)}
    play:
      title: Play the upgrade
      do: &upgrade
        - restart: {node: prometheus-1}
        - wait: 14s
        - restart: {node: prometheus-2}
    solve: *upgrade
    moment: {highlight: [store]}
    checks:
      - id: gap
        title: The longest distance between two samples
        points: 10
        all:
          - event: {kind: node.started, at: prometheus-2}
          - prom.query: {at: store, expr: 'round(max_over_time((time() - timestamp(up))[40s:200ms] offset 3s))', op: ">", value: 3}
          - prom.query: # replica b was away, and is back
              at: store
              expr: 'count_over_time(up{replica="b"}[8s]) and max_over_time((time() - timestamp(up{replica="b"}))[15s:1s]) > 4.5'
              op: ">="
              value: 3
        eventually: {within: 40s}
        tolerance: 20s
        pass: The merged series has a gap of about {{result}} seconds. The chart is drawn in steps, so it can miss the peak.
        fail:
          - say: The store has not received the samples of an upgrade. {{do again}}.
    demo:
      lead: We restarted one server after the other. An age above 2 seconds means a gap.

  # [iter] dedupSeriesIterator.Next: the replica that was not taken has to skip twice the distance of the last two samples.
  - id: why
    evidence: charts
    title: Explain the gap
    text: Did the missing samples ever reach the store? A query for one replica shows its samples without any merging. {{do chart}}, and compare all three charts.
    takeaway: The merge can skip stored samples when it switches to the other replica.
    kind: explain
    charts:
      - *age
      - {title: Age in replica a alone, at: store, expr: 'time() - timestamp(up{replica="a"})'}
      - {title: Age in replica b alone, at: store, expr: 'time() - timestamp(up{replica="b"})'}
    solve:
      - answer: {id: why, value: skipped}
    checks:
      - id: why
        title: The missing samples
        points: 15
        answer:
          id: why
          ask: Why does the merged series have a gap when one server restarts?
          choices:
            skipped: The query has skipped the other server's samples
            dropped: The store has dropped the other server's samples
            late: The other server has taken over the scrapes too late
          is: skipped
          wrong:
            dropped: A store that elects does that. Here, read the chart of each replica at the time of the other one's restart.
            late: The other server was scraping all that time. Its own chart has no peak there.
        pass: Right. The merge follows one replica. It takes the other one only after two scrape intervals without a sample, so that no series gets twice the samples.
    hints:
      - {after: 60s, say: "Note the time of a peak in the merged series. Do both replicas have a peak at that time?"}
    demo:
      lead: During the gap, one replica alone has newer samples than the merged series.
      charts:
        - title: Age of the newest sample, in seconds
          at: store
          expr: time() - (label_replace(timestamp(up), "replica", "merged", "", "") or label_replace(timestamp(up{replica="a"}), "replica", "a", "", "") or label_replace(timestamp(up{replica="b"}), "replica", "b", "", ""))

  - id: spike
    evidence: charts
    title: Another upgrade
    text: |-
      The app answers 10 requests a second, day and night. It counts them in `app_requests_total`.

      A week later the pair is upgraded again. This time something is wrong with one machine. {{do play spike}}, and wait for the result. Then {{do chart}}.
    takeaway: The rate of a merged counter can dip although the traffic is steady.
    kind: do
    anchor: {kind: node.started, at: prometheus-2}
    charts:
      - {title: Requests a second, at: store, expr: 'rate(app_requests_total[20s])'}
    play:
      title: Play the upgrade
      # The merge follows replica a once b has been away. So the second restart is a change to the replica that is behind.
      do: &second
        - skew: {node: prometheus-2, by: 10s}
        - restart: {node: prometheus-2}
        - wait: 20s
        - restart: {node: prometheus-1}
    solve: *second
    checks:
      - id: spike
        title: The lowest rate in the store
        points: 10
        all:
          - event: {kind: node.started, at: prometheus-1}
          - prom.query: {at: store, expr: 'round(max_over_time(rate(app_requests_total[20s])[8s:1s] offset 4s))', op: "<", value: 9}
        eventually: {within: 40s}
        tolerance: 20s
        pass: This time the rate in the store is too low for many seconds after the restart. The app always had 10 requests a second.
        fail:
          - say: The store shows no dip. {{do again}}.
    demo:
      scenes:
        - id: plan
          before: skew
          point: [prometheus-1, prometheus-2]
          say: We will restart both servers again, this time with a hidden fault on one machine.
          notes: The traffic of the app never changes. Most people expect only another short gap.
        - id: dip
          at: end
          chart: {title: Requests a second, at: store, expr: "rate(app_requests_total[20s])"}
          range: 30s
          lead: We restarted both servers. The app still answers 10 requests a second.
          say: The rate of a merged counter can dip although the traffic is steady.
          notes: On a dashboard, this looks like a problem of the app. It comes from the switch to the other replica.

  - id: cause
    page: expression
    evidence: charts
    title: Find the cause
    text: |-
      The merged counter fell when the store changed from replica a to replica b. Like Thanos, the store does not take that for a reset. But the drop makes `rate` too low.

      1. {{do chart}}, and compare the replicas.
      2. {{do query store time() - timestamp(up{replica="a"} offset -1m)}}. This is the age of the last sample of replica a. With `offset -1m`, the query also finds samples that are dated up to a minute in the future.
      3. Repeat the query for replica b.
    takeaway: Replicas need synchronized clocks, or a merged counter can go backwards.
    kind: diagnose
    charts:
      - {title: The merged counter, at: store, expr: app_requests_total}
      - {title: Replica a minus replica b, at: store, expr: 'app_requests_total{replica="a"} - app_requests_total{replica="b"}'}
    solve:
      - answer: {id: cause, value: ahead}
    moment: {highlight: [prometheus-2]}
    checks:
      - id: cause
        title: The cause
        points: 15
        answer:
          id: cause
          ask: Why does replica b have lower values than replica a?
          choices:
            ahead: The clock of its server is ahead
            behind: The clock of its server is behind
            missed: Its server missed some requests
            app: Its server saw the app restart
          is: ahead
          wrong:
            behind: Then b would store each value under an earlier time, and it would be higher than a.
            missed: The app counts the requests, and Prometheus only reads the total. After the first upgrade, both replicas agreed again.
            app: Then both replicas would fall to 0, and agree afterwards.
        pass: Right. prometheus-2 stores each value under a time that is 10 seconds too late. So replica b seems to be 100 requests behind.
    hints:
      - {after: 60s, say: "The difference stays near 100 requests. How long does the app need for so many? Who gives a sample its time?"}
      - {after: 120s, say: "Each server adds its own timestamp to a sample. What does a negative age say about that timestamp?"}
    demo:
      lead: The merged counter fell when the store changed from replica a to replica b.
      charts:
        - title: The request counter
          at: store
          expr: label_replace(app_requests_total, "replica", "merged", "", "") or label_replace(app_requests_total{replica="a"}, "replica", "a", "", "") or label_replace(app_requests_total{replica="b"}, "replica", "b", "", "")

  # [iter]: the Querier removes the labels of --query.replica-label at each query.
  - id: past
    title: Predict a wrong label
    text: |-
      Thanos merges series that differ only in the label that its flag `--query.replica-label` names. This store calls the flag `--replica-label`.

      A colleague copies `prometheus_replica` into that flag, from another cluster. Your servers still use the label `replica`.
    demo:
      lead: The store will be told that the replica label is “prometheus_replica”. The servers use “replica”.
    kind: predict
    solve:
      - answer: {id: past, value: gone}
    checks:
      - id: past
        title: The total of the past
        points: 5
        answer:
          id: past
          ask: What will a dashboard with the total request rate show for the past?
          choices:
            stays: The same as before, because the merged series is stored
            gone: Twice as much, because nothing is merged any more
          one_of: [stays, gone]
          truth: {choice: gone, check: corrected}
        pass: Saved. Now try it.

  - id: correct
    evidence: charts
    title: Name the wrong label
    text: |-
      Repeat your colleague's mistake.

      1. Set the flag `--replica-label` to `prometheus_replica`: {{do flag store replica-label=prometheus_replica}}.
      2. {{do restart store}}.
      3. {{do chart}}.
    takeaway: Merging happens at query time, so a wrong replica label also doubles past totals.
    kind: do
    try:
      run: promtool query series --match=up http://127.0.0.1:9092
      look: With the wrong label, the store lists `replica="a"` and `replica="b"` as two series, and a sum counts both. Before, it listed one.
    production: thanos query --query.replica-label=replica --query.replica-label=prometheus_replica
    anchor: {kind: node.started, at: store}
    charts:
      - {title: Total requests a second, at: store, expr: 'sum(rate(app_requests_total[20s]))'}
    solve:
      - args.set: {node: store, args: {replica-label: prometheus_replica}}
      - restart: {node: store}
      - run_until: {check: corrected}
    checks:
      - id: corrected
        title: The total rate in the store
        points: 15
        all:
          - config: {at: store, flag: replicas, equals: merge, in_use: true}
          - prom.query: {at: store, expr: 'round(max_over_time(sum(rate(app_requests_total[20s]))[1h:2s]))', op: ">", value: 15}
        eventually: {within: 30m}
        pass: The total now reaches {{result}}, in the past too. The store merges at each query, so the right label repairs the past as well. Thanos accepts the flag several times.
        fail:
          - when: {not: {config: {at: store, flag: replicas, equals: merge}}}
            say: The store no longer merges. Set --replicas to merge, and restart it.
          - when: {config: {at: store, flag: replica-label, equals: replica}}
            say: The flag --replica-label still names replica. Change it, and restart the store.
          - say: The store still merges the two series. {{do again}}.
    demo:
      lead: We restarted the store with the wrong replica label. The true rate was always 10.
      charts:
        - title: Total requests a second
          at: store
          expr: label_replace(sum(irate(app_requests_total[1m])), "replica", "sum", "", "") or sum by (replica) (irate(app_requests_total[1m]))

  # [readme]: the servers of a pair must have identical external_labels, so that they write the same series.
  # [dedup]: of each interval of -dedup.minScrapeInterval, the last sample of a series stays.
  - id: victoria
    page: config
    evidence: charts
    title: Move to VictoriaMetrics
    text: |-
      VictoriaMetrics keeps one sample per series and interval, here 2 seconds. The store imitates it with a flag.

      1. Set `--replicas` to `dedup`: {{do flag store replicas=dedup}}.
      2. {{do restart store}}.
      3. {{do query store up}}. How many series are there, and why?
      4. Set the wrong clock back to an offset of 0: {{do skew prometheus-2 0s}}.

      Your goal: both servers keep sending, and new samples form a single series. To change a server, {{do edit NODE}}. Afterwards, {{do reload NODE}}.
    takeaway: VictoriaMetrics deduplicates a pair only if both replicas send identical labels.
    kind: repair
    charts:
      - {title: Series with new samples, at: store, expr: 'count(count_over_time(up[10s]))'}
    solve:
      - args.set: {node: store, args: {replicas: dedup}}
      - restart: {node: store}
      - skew: {node: prometheus-2, by: 0s}
      - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
      - reload: {node: prometheus-2}
      - run_until: {check: single}
    checks:
      - id: single
        title: One series from both servers
        points: 25
        all:
          - config: &dedup {at: store, flag: replicas, equals: dedup, in_use: true}
          - prom.query: {at: store, expr: 'count(count_over_time(up[10s]))', op: "==", value: 1}
          - prom.query: {at: store, expr: 'abs(count_over_time(up[10s] offset 2s) - 5) and count_over_time(up[10s])', op: "<=", value: 1}
          - prom.query: {at: [prometheus-1, prometheus-2], expr: 'count_over_time(up[10s])', op: ">=", value: 4}
          - any: &equal
              - not: {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global.external_labels, differs: true}}
              - config: {at: any, file: /etc/prometheus/prometheus.yml, path: remote_write, has: write_relabel_configs}
        eventually: {within: 30m}
        pass: Both servers write the same series, and the store shows one sample every 2 seconds. VictoriaMetrics needs equal labels, and Thanos needs different ones.
        fail:
          - when: {not: {config: {at: store, flag: replicas, equals: dedup}}}
            say: The store does not imitate VictoriaMetrics yet. Change its flag --replicas to dedup.
          - when: {all: [{config: *dedup}, {not: {config: {at: store, flag: dedup.minScrapeInterval, equals: 2s}}}]}
            say: The interval of the store has to be the scrape interval. Set --dedup.minScrapeInterval to 2s.
          - when: {all: [{config: *dedup}, {not: {any: *equal}}]}
            say: The store makes a series of its own for each server. {{do query store up}} to see what tells them apart.
            progress: true
          - when: {all: [{config: *dedup}, {config: {at: [prometheus-1, prometheus-2], file: /etc/prometheus/prometheus.yml, path: global, in_use: true}}]}
            say: An old series leaves the chart about 20 seconds after a reload. If two series remain, their labels still differ.
            progress: true
          - say: The store does not show a single series yet. {{do again}}.
      - id: clock
        title: The clocks agree
        points: 0
        all:
          - any: [{not: {newest: {kind: node.skewed, at: prometheus-1}}}, {newest: {kind: node.skewed, at: prometheus-1, is: {by_seconds: 0}}}]
          - any: [{not: {newest: {kind: node.skewed, at: prometheus-2}}}, {newest: {kind: node.skewed, at: prometheus-2, is: {by_seconds: 0}}}]
        eventually: {within: 30m}
        pass: Both servers now store a value under the same time.
        fail:
          - say: A clock is still wrong. In a single series, the counter can then fall, and its rate jumps.
            progress: true
      - id: survives
        title: A copy of your cluster survives failures
        points: 0
        drill:
          trials:
            - title: prometheus-1 is killed (only up is read)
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
            - title: prometheus-2 is killed (only up is read)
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
        pass: The store kept receiving `up`, whichever server was killed. The drill reads no rates, so it cannot show a wrong clock.
    hints:
      - {after: 60s, say: "The store removes samples only within a series. What makes two series of the two servers' samples?"}
      - {after: 120s, say: "{{do edit prometheus-2}}. Give `replica` the value that **prometheus-1** has. Then {{do reload prometheus-2}}."}
      - {after: 120s, cost: 2, shows: line, say: "The line is under `external_labels`, at the top of `prometheus.yml` of **prometheus-2**."}
    demo:
      scenes:
        - id: plan
          before: args.set
          point: [store, prometheus-2]
          say: We will make the store deduplicate like VictoriaMetrics, and correct the clock and the label of prometheus-2.
          notes: VictoriaMetrics keeps one sample per series and interval. Many expect it to ignore a replica label, as Thanos does.
        - id: lines
          at: end
          file: {at: [store, prometheus-2]}
          lead: We made the store deduplicate like VictoriaMetrics, and gave both servers the same labels.
          say: The store deduplicates, and prometheus-2 now sends replica="a", too.
          notes: The real flag is `-dedup.minScrapeInterval`. The flag alone is not enough, because different labels make different series.
        - id: one-series
          at: end
          chart: {title: Series with new samples, at: store, expr: "count(count_over_time(up[3s]))"}
          range: 20s
          say: With identical labels, the two series become one.
          notes: No server has stopped sending. The old series ends a little late, because its last samples were dated in the future.

# [iter] for Thanos; [readme] and [dedup] for VictoriaMetrics.
finish:
  text: |-
    A merge follows one replica, and each switch to the other one leaves a short gap. Keep the clocks in step, and give `rate` a range of several scrape intervals.

    - Thanos needs a label that differs between the replicas, named in `--query.replica-label`.
    - VictoriaMetrics needs equal labels, and the scrape interval in `-dedup.minScrapeInterval`.

    This store imitates Thanos, and was not compared with it.
grading: {pass: 70}
