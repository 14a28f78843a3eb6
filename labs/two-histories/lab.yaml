halab: 5
id: two-histories
title: Two servers, two histories
locale: en
level: beginner
minutes: 6
objectives:
  - Find out what a graph shows after a server was stopped
  - Know what a second Prometheus gives you, and what it does not
runtimes: [loopback, simulated]
seed: 42
picture: [samples]

timings:
  workshop:
    values: {scrape: 15 seconds, range: 1h, short: 45s}
  classroom:
    values: {scrape: second, range: 1h, short: 3s}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s}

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
    app: {kind: receiver}

ready:
  - id: r1
    title: both Prometheus servers can scrape the app
    all:
      - prom.target: {at: prometheus-1, instance: "app:8080", health: up}
      - prom.target: {at: prometheus-2, instance: "app:8080", health: up}
    eventually: {within: 40s}

demo:
  scenes:
    - id: motive
      headline: "Your chart shows an outage.\nYour colleague's does not."
      say: How can two identical servers disagree?
      notes: Ask who has seen a dashboard change on reload. People usually blame a cache.
    - id: setup
      say: Two Prometheus servers scrape one app. There is no link between them.
      notes: This is a complete Prometheus pair. Many expect replication, as in a database.
    - id: config
      file: {name: prometheus.yml, lines: [scrape_interval, "app:8080"]}
      say: Both have the same target and the same interval.
      notes: No line names the other server. People look for a cluster setting, but Prometheus has none.
  summary: Each Prometheus has a history of its own, and never fills its gaps from the other.
  remember:
    - A restarted Prometheus does not catch up. Missed samples stay missing.
    - By default, a query looks back up to 5 minutes for a sample.
    - A load balancer switches between the two histories. It does not merge them.
  notes: A second server keeps alerts working, but it is no backup. For one complete history, you need a tool that merges replicas, such as Thanos.

narration:
  - on: {kind: target.down, at: prometheus-2}
    when: {node: {name: prometheus-1, state: stopped}}
    say: prometheus-2 records that the app is down.
  - on: {kind: node.started, at: prometheus-1}
    when: {not: {event: {kind: node.wiped, at: prometheus-1}}}
    say: prometheus-1 loads the samples that it had stored.

steps:
  - id: rate
    only: long
    title: Count the scrapes
    text: "Both Prometheus servers have the same configuration: scrape the app every {{scrape}}. Do they share the work? {{do samples}}, and compare the two servers."
    takeaway: Two Prometheus servers do not share the work. They double the scrapes.
    kind: observe
    solve:
      - wait: 5s
      - answer: {id: rate, value: twice}
    checks:
      - id: c1
        title: Load on the app
        points: 10
        answer:
          id: rate
          ask: How often is the app scraped, compared with a single Prometheus?
          choices:
            same: Just as often
            twice: Twice as often
            half: Half as often
          is: twice
          wrong:
            same: Each server scrapes on its own schedule. Compare the samples of the two servers.
            half: The servers do not take turns. Neither knows about the other.
          was: {just as often: same, twice as often: twice, half as often: half}
        pass: Right. Each server scrapes every target itself. This is the price of a second history.
    demo:
      scenes:
        - id: twice
          at: end
          show: samples
          say: Two Prometheus servers do not share the work. They double the scrapes.
          notes: Each mark is one scrape. The servers may seem to take turns, but each follows its own schedule.

  - id: away
    title: Predict
    text: |-
      A server stores a sample at each scrape.

      Soon **prometheus-1** will be stopped for a while, and **prometheus-2** will keep scraping. Then prometheus-1 starts again.
    kind: predict
    solve:
      - answer: {id: strip, value: hole}
    checks:
      - id: c2
        title: The samples of prometheus-1
        points: 3
        answer:
          id: strip
          ask: What will prometheus-1 have for the time in which it was stopped?
          choices:
            copy: The samples of prometheus-2
            hole: No samples
            down: Samples that say “the app is down”
          one_of: [copy, hole, down]
          truth: {choice: hole, check: c5}
        pass: Saved. Now try it.
    demo:
      scenes:
        - id: samples
          ask: strip
          point: [prometheus-1]
          lead: prometheus-1 will be stopped for a while, and then start again.
          notes: Let the room vote. Many expect it to copy the missing samples from its partner.

  - id: gap
    title: Hide a failure from one server
    text: |-
      Your goal: the app fails for a few seconds and comes back. **prometheus-2** records the failure, and **prometheus-1** misses all of it.

      You only need to stop and start nodes, but in which order?

      - To stop a node, {{do stop NODE}}.
      - To start it, {{do start NODE}}.
    takeaway: A Prometheus records a failure only if it is running at the time.
    kind: do
    production: systemctl stop prometheus
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: prometheus-1}
      - wait: {workshop: 30s, classroom: 2s}
      - stop: {node: app}
      - run_until: {check: c3}
      - wait: {workshop: 30s, classroom: 2s}
      - start: {node: app}
      - run_until: {check: c4}
    moment: {highlight: [prometheus-1]}
    checks:
      - id: c3
        title: prometheus-2 records the failure
        points: 4
        prom.target: {at: prometheus-2, instance: "app:8080", health: down}
        eventually: {within: {workshop: 15s, classroom: 1s}}
        tolerance: 3s
        pass: Its next scrape failed {{elapsed}} after the app stopped.
        fail:
          - when: {node: {name: prometheus-2, state: stopped}}
            say: prometheus-2 is stopped, so it cannot record the failure. {{do again}}.
          - when: {all: [{event: {kind: node.started, at: prometheus-2}}, {event: {kind: node.stopped, at: app}}]}
            say: prometheus-2 was not running when the app failed. Start app, then stop it again.
          - when: {all: [{event: {kind: node.started, at: app}}, {node: {name: app, state: running}}]}
            say: The app was back before the next scrape. Stop it again, and wait until prometheus-2 has noticed.
          - say: No scrape of prometheus-2 has failed in time. {{do again}}.
      - id: blind
        title: prometheus-1 does not record it
        points: 0
        event: {kind: target.down, at: prometheus-1}
        never: {until: {workshop: 20s, classroom: 2s}}
        guard: true
        pass: It did not record this failure.
        fail:
          - say: prometheus-1 was running and has recorded a failed scrape. {{do again}}, and choose another order.
      - id: c4
        title: The app is back
        points: 3
        all:
          - event: {kind: target.down, at: prometheus-2}
          - event: {kind: node.started, at: app}
          - prom.target: {at: prometheus-2, instance: "app:8080", health: up}
          - node: {name: prometheus-1, state: stopped}
          - not: {event: {kind: node.started, at: prometheus-1}} # it may have seen the app down
          - not: &hasSeenFailure {newest: {kind: target.down, at: prometheus-1}}
        pass: prometheus-2 has stored a sample for each failed scrape, too.
        fail:
          - when: {all: [{event: {kind: node.started, at: prometheus-1}}, {event: {kind: node.stopped, at: app}}]}
            say: prometheus-1 was started too early and may have seen the failure. {{do again}}, and leave prometheus-1 stopped.
          - when: *hasSeenFailure
            say: "prometheus-1 has already recorded a failure of the app, and keeps it. {{do again}}, and choose another order."
    hints:
      - {after: 45s, say: "A server that is stopped scrapes nothing. Stop **prometheus-1**, then stop **app**, and start **app** again a few seconds later."}
    demo:
      scenes:
        - id: plan
          before: stop
          point: [prometheus-1, app]
          say: We will stop prometheus-1, and then the app.
          notes: Think of a night of updates. Two failures at once seem unlikely, but they often share a cause.
        - id: witness
          before: start
          point: [app]
          say: Only prometheus-2 sees the scrape fail. We will start the app again.
          notes: prometheus-2 stores 0 for the metric `up`. Many think that the app reports this metric, but Prometheus writes it.
        - id: missed
          at: end
          show: samples
          say: A Prometheus records a failure only if it is running at the time.
          notes: Point at the crosses, and at the gap above them. The two are often confused, but only a failed scrape leaves a sample.

  - id: back
    title: Start the server again
    text: "{{do start prometheus-1}}. Does it catch up with prometheus-2? {{do samples}} to compare them."
    takeaway: A restarted Prometheus does not catch up. Missed samples stay missing.
    kind: do
    production: systemctl start prometheus
    anchor: {kind: node.started, at: prometheus-1}
    solve:
      - start: {node: prometheus-1}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: What prometheus-1 has
        points: 10
        prom.target: {at: prometheus-1, instance: "app:8080", health: up}
        eventually: {within: {workshop: 23s, classroom: 9s}}
        tolerance: 2s
        pass: prometheus-1 scraped again {{elapsed}} after the start, and the hole in its samples stays. Prometheus servers do not exchange samples.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: The app is stopped. Start it.
          - say: prometheus-1 has not scraped the app yet.
    demo:
      scenes:
        - id: plan
          before: start
          point: [prometheus-1]
          say: We will start prometheus-1 again.
          notes: It replays its write-ahead log. That sounds like catching up, but restores only its own samples.
        - id: hole
          at: end
          show: samples
          say: A restarted Prometheus does not catch up. Missed samples stay missing.
          notes: Return to the vote. The app cannot fill the gap either, because it exposes only current values.

  - id: predict
    only: long
    title: Predict the chart
    text: |-
      On call you see charts, not single samples. The metric `up` is 1 if a scrape worked, and 0 if it failed.

      Next, you draw the metric `up` from the samples of **prometheus-1**.
    kind: predict
    solve:
      - answer: {id: chart, value: one}
    checks:
      - id: q1
        title: The chart of prometheus-1
        points: 5
        answer:
          id: chart
          ask: What will the chart show right after prometheus-1 stopped?
          choices: &charts {gap: A gap, zero: A line at 0, one: A line at 1}
          one_of: [gap, zero, one]
          truth: {choice: one, check: c6}
        pass: Saved. Now try it.
    demo:
      scenes:
        - id: outage
          chart: {title: "“up” of the app on prometheus-2", at: prometheus-2, expr: "up{job=\"app\"}"}
          range: {workshop: 2m, classroom: 20s}
          say: On prometheus-2, the chart of “up” drops to 0 during the outage.
          notes: On call, you see charts. People take their points for samples, but each is the result of a query.
        - id: chart
          ask: chart
          show: samples
          lead: Next, we draw the metric “up” from the samples of prometheus-1.
          notes: Let the room vote. Most people expect the gap that they see here.

  - id: ask
    only: long
    page: expression
    title: Draw both histories
    text: |-
      1. {{do plot prometheus-1 up}}.
      2. Draw the same chart on **prometheus-2**.

      Each chart has to reach back to the stop. A range of `{{range}}` is enough.
    takeaway: A chart can look healthy although its server missed an outage.
    evidence: charts
    charts:
      - {title: “up” of the app on prometheus-2, at: prometheus-2, expr: 'up{job="app"}'}
      - {title: “up” of the app on prometheus-1, at: prometheus-1, expr: 'up{job="app"}'}
    kind: observe
    production: promtool query instant http://prometheus-1:9090 'min_over_time(up{job="app"}[{{range}}])'
    solve:
      - answer: {id: drawn, value: one}
      - answer: {id: two, value: "0"}
    checks:
      - id: c6
        title: The chart of prometheus-1
        points: 10
        answer:
          id: drawn
          ask: What does the chart of prometheus-1 show right after it stopped?
          choices: *charts
          is: one
          instead:
            gap: {event: {kind: node.wiped, at: prometheus-1}}
          wrong:
            gap: A gap opens only 5 minutes after the last sample. Look at the time right after the stop.
            zero: &otherChart The chart of prometheus-1 shows something else there. Check the server and the range, and draw it again.
            one: *otherChart
        pass: A chart shows what a query answers for each moment. That need not be a sample of that moment.
      - id: c7
        title: The chart of prometheus-2
        points: 10
        answer:
          id: two
          ask: What is the lowest value of “up” on prometheus-2?
          choices: ["0", "1"]
          is: "0"
          instead:
            "1": {prom.query: {at: prometheus-2, expr: 'min_over_time(up{job="app"}[{{range}}])', op: "==", value: 1}}
          wrong:
            "0": &otherValue prometheus-2 has another lowest value. A chart can miss a short failure. {{do query prometheus-2 min_over_time(up[$range])}}.
            "1": *otherValue
        pass: Right. Each server answers from its own samples only.
    hints:
      - {after: 45s, say: "You need one chart from each server. For the second one, {{do plot prometheus-2 up}}."}
    demo:
      scenes:
        - id: flat
          at: end
          chart: {title: "“up” of the app on prometheus-1", at: prometheus-1, expr: "up{job=\"app\"}"}
          range: {workshop: 2m, classroom: 20s}
          say: On prometheus-1, the line stays at 1. It shows neither the outage nor the gap.
          notes: A query takes the newest sample of the last 5 minutes. This is no interpolation, and nothing came from prometheus-2.

  - id: moment
    only: long
    page: expression
    title: Make the hole visible
    text: |-
      The samples of **prometheus-1** have a hole. Find a chart that shows where it is. {{do plot prometheus-1 EXPR}}. Try these expressions:

      - `up == 0`
      - `min_over_time(up[5m])`
      - `count_over_time(up[{{short}}])`
    takeaway: The number of samples reveals a gap that their values hide.
    kind: observe
    solve:
      - answer: {id: reveal, value: count}
    checks:
      - id: c8
        title: The expression
        points: 15
        answer:
          id: reveal
          ask: Which one shows when samples are missing?
          choices: {zero: up == 0, min: min_over_time, count: count_over_time}
          is: count
          wrong:
            zero: That finds failed scrapes. A server that is stopped makes no scrapes, so none of them fails.
            min: That gives the lowest of the samples that are there. It does not say whether some are missing.
        pass: Right. It counts the samples in a short window, so its line breaks where there are none.
    hints:
      - {after: 60s, say: "Draw a chart of each expression. Look for a line that is interrupted."}
    demo:
      scenes:
        - id: age
          at: end
          chart: {title: "Age of the newest sample on prometheus-1, in seconds", at: prometheus-1, expr: "time() - timestamp(up{job=\"app\"})"}
          range: {workshop: 2m, classroom: 20s}
          lead: The query is time() - timestamp(up).
          say: "This chart reveals the gap: the newest sample gets older and older."
          notes: This query reveals the gap, and so does `count_over_time(up[{{short}}])`. People try `up == 0`, but a stopped server has no failed scrapes.

  - id: source
    only: long
    title: Explain the line
    text: prometheus-1 has no samples for the time in which it was stopped. Still, the chart of `up` goes on there.
    takeaway: By default, a query looks back up to 5 minutes for a sample.
    try:
      run: curl -sS -d 'query=min_over_time(up[1h])' http://127.0.0.1:9090/api/v1/query http://127.0.0.1:9091/api/v1/query | grep -o '"value[^}]*'
      look: Each line is the lowest value that one server has stored. It is `"1"` on prometheus-1, which missed the failure, and `"0"` on prometheus-2.
    kind: explain
    solve:
      - answer: {id: source, value: last}
    checks:
      - id: e1
        title: Source of the value
        points: 15
        answer:
          id: source
          ask: Where does its value come from?
          choices:
            last: From the last sample before the gap
            peer: From the samples that prometheus-2 took
            mean: From the average of the samples around the gap
          is: last
          wrong:
            peer: The two servers do not exchange any data. Each has only what it scraped itself.
            mean: Prometheus does not calculate values between samples. It returns one that it has stored.
          was: {the last sample before the gap: last, prometheus-2 has sent it over: peer, the mean of the samples around it: mean}
        pass: Right. Prometheus returns the newest sample of the last 5 minutes. So graphs hide gaps that are shorter than that.
    hints:
      - {after: 30s, say: "Compare the line with the samples of both servers. Could its value have come from prometheus-2?"}
    demo:
      scenes: []

  - id: dashboard
    only: long
    title: One dashboard for both
    text: A colleague puts a load balancer in front of both servers. It sends each query to the next server in turn. A dashboard uses its address.
    takeaway: A load balancer switches between the two histories. It does not merge them.
    kind: explain
    solve:
      - answer: {id: dashboard, value: changing}
    checks:
      - id: e2
        title: What the dashboard shows
        points: 15
        answer:
          id: dashboard
          ask: What does the dashboard show?
          choices:
            merged: Both histories, merged into one graph
            changing: One history or the other, as it happens
            error: The history that has the most samples
          is: changing
          wrong:
            merged: A load balancer does not merge answers. It passes each query to one of the servers.
            error: A load balancer does not compare answers. It asks only one server for each query.
          was: {the union of both histories: merged, graphs that change with every reload: changing, an error: error}
        pass: Right. Query one server, or use a tool that merges the data of replicas.
    hints:
      - {after: 30s, say: "You have drawn the same chart on both servers. Each query gets one of these two answers."}
    demo:
      scenes:
        - id: balancer
          ask: dashboard
          headline: Would a load balancer help?
          lead: A dashboard uses a load balancer, which sends each query to the next server.
          notes: Let the room vote. One address makes many people expect one set of data.
        - id: either
          answer: dashboard
          show: samples
          say: "There are still two histories: one with a gap, and one with the outage."
          notes: Each query gets one of these rows, which explains the opening. Sticky sessions stop the switching, but fill no gap.

  - id: goal
    title: "Restart both without a blind spot"
    text: "Both servers need a restart for an update. Restart them so that at every moment at least one of them scrapes the app.\n\nFor each, {{do restart NODE}}. {{do samples}} to see who is scraping."
    takeaway: "The second server may restart only when the first one scrapes again."
    kind: challenge
    moves: {fewest: 2, only: [restart, stop, start], spare: app}
    lost:
      - when:
          all:
            - any: [{not: {node: {name: prometheus-1, state: running}}}, {not: {prom.target: {at: prometheus-1, instance: "app:8080", health: up}}}]
            - any: [{not: {node: {name: prometheus-2, state: running}}}, {not: {prom.target: {at: prometheus-2, instance: "app:8080", health: up}}}]
        say: "For a moment, neither server scraped the app. A server that has just started needs a few seconds before its first scrape."
    solve:
      - restart: {node: prometheus-1}
      - wait: {workshop: 30s, classroom: 9s}
      - restart: {node: prometheus-2}
      - run_until: {check: updated}
    checks:
      - id: updated
        title: "Both have restarted and scrape again"
        points: 80
        all:
          - event: {kind: node.started, at: prometheus-1}
          - event: {kind: node.started, at: prometheus-2}
          - prom.target: {at: [prometheus-1, prometheus-2], instance: "app:8080", health: up}
        pass: "Each history has a hole, but not at the same time. Together, they have missed nothing."
    hints:
      - {after: 60s, say: "Restart one server, and wait until its row has new samples. Then restart the other one."}

finish:
  card:
    say: "Each Prometheus has its own history, and never fills its holes from the other."
    runs:
      - {step: gap, title: "One server misses a failure"}
      - {step: goal, title: "Your two restarts"}
  text: |-
    Two Prometheus servers have two separate histories, and each history has its own gaps. Graphs draw a line across gaps of less than 5 minutes. `count_over_time` reveals them.

    If you need one complete history, send the samples of both servers to a store that can merge them.

    The second server doubles the scrapes.
grading: {pass: 70}
