halab: 2
id: two-histories
title: Two servers, two histories
locale: en
level: beginner
minutes: 8
objectives:
  - Find out what a graph shows after a server was stopped
  - Know what a second Prometheus gives you, and what it does not
runtimes: [loopback, simulated]
seed: 42
picture: [samples]

timings:
  workshop:
    values: {scrape: 15 seconds, range: 1h, two_scrapes: 30}
  classroom:
    values: {scrape: second, range: 1h, two_scrapes: 2}
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 1s}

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

invariants:
  - id: i1
    not: {event: {kind: target.down, at: prometheus-1}}
    say: prometheus-1 has seen the app down, which this exercise does not ask for. You can go on, but its answers will differ from those that the exercise explains.

narration:
  - on: {kind: target.down, at: prometheus-2}
    when: {node: {name: prometheus-1, state: stopped}}
    say: prometheus-2 records that the app is down.
  - on: {kind: node.started, at: prometheus-1}
    say: prometheus-1 loads the samples that it had stored.

steps:
  - id: rate
    title: Count the scrapes
    text: "Both Prometheus servers have the same configuration: scrape the app every {{scrape}}. Watch the picture for a while. Do they share the work?"
    kind: observe
    solve:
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
            same: Each server scrapes on its own schedule. Count the arrows that reach the app.
            half: The servers do not take turns. Neither knows about the other.
          was: {just as often: same, twice as often: twice, half as often: half}
        pass: Right. Each server scrapes every target itself. This is the price of a second history.

  - id: away
    title: Stop one server
    text: Stop **prometheus-1**. The other server keeps scraping.
    kind: do
    production: systemctl stop prometheus
    anchor: {kind: node.stopped, at: prometheus-1}
    solve:
      - stop: {node: prometheus-1}
      - run_until: {check: c2}
    checks:
      - id: c2
        title: prometheus-1 is stopped
        points: 3
        node: {name: prometheus-1, state: stopped}
        pass: Leave it stopped for now.
        fail:
          - when: {node: {name: prometheus-2, state: stopped}}
            say: You stopped prometheus-2. Start it again, and stop prometheus-1.

  - id: gap
    title: Let the app fail
    text: >-
      Stop **app**. Wait until **prometheus-2** has noticed it, then start **app** again. Leave **prometheus-1** stopped for now.
    kind: do
    anchor: {kind: node.stopped, at: app}
    solve:
      - stop: {node: app}
      - run_until: {check: c3}
      - wait: {workshop: 30s, classroom: 2s}
      - start: {node: app}
      - run_until: {check: c4}
    checks:
      - id: c3
        title: prometheus-2 sees the app down
        points: 4
        prom.target: {at: prometheus-2, instance: "app:8080", health: down}
        eventually: {within: {workshop: 15s, classroom: 1s}}
        tolerance: 3s
        pass: Its next scrape failed {{elapsed}} after the app stopped.
        fail:
          - when: {node: {name: prometheus-2, state: stopped}}
            say: prometheus-2 is stopped too, so no server records the failure. Start prometheus-2 and app, then stop app again.
          - when: {event: {kind: node.started, at: prometheus-2}}
            say: prometheus-2 was not running when the app failed. Start app, then stop it again.
          - when: {all: [{event: {kind: node.started, at: app}}, {node: {name: app, state: running}}]}
            say: The app was back before the next scrape. Stop it again, and wait until prometheus-2 has noticed.
          - say: No scrape of prometheus-2 has failed in time. Press “Try this step again”.
      - id: c4
        title: prometheus-2 sees it up again
        points: 3
        all:
          - event: {kind: target.down, at: prometheus-2}
          - event: {kind: node.started, at: app}
          - prom.target: {at: prometheus-2, instance: "app:8080", health: up}
          - node: {name: prometheus-1, state: stopped}
          - not: {event: {kind: node.started, at: prometheus-1}} # it would have seen the app down
        pass: The failure is over.
        fail:
          - when: {event: {kind: node.started, at: prometheus-1}}
            say: prometheus-1 was started too early and may have seen the failure. Try this step again, and leave prometheus-1 stopped.

  - id: back
    title: Start the server again
    text: Start **prometheus-1** and wait for its first scrape.
    kind: do
    production: systemctl start prometheus
    anchor: {kind: node.started, at: prometheus-1}
    solve:
      - start: {node: prometheus-1}
      - run_until: {check: c5}
    checks:
      - id: c5
        title: prometheus-1 scrapes again
        points: 10
        prom.target: {at: prometheus-1, instance: "app:8080", health: up}
        eventually: {within: {workshop: 23s, classroom: 9s}}
        tolerance: 2s
        pass: The first scrape came {{elapsed}} after the start.
        fail:
          - when: {node: {name: app, state: stopped}}
            say: The app is stopped. Start it.
          - say: prometheus-1 has not scraped the app yet.

  - id: predict
    title: Predict
    text: |-
      Next, you ask each server for the lowest value of `up` that it has recorded: `min_over_time(up{job="app"}[{{range}}])`.

      1 means that the app was always up. 0 means that at least one scrape failed.
    kind: predict
    solve:
      - answer: {id: guess, value: second}
    checks:
      - id: q1
        title: Who knows about the failure?
        points: 5
        answer:
          id: guess
          ask: Which server has recorded the failure that you have just caused?
          choices:
            both: Both servers
            second: Only prometheus-2
            neither: Neither of them
          one_of: [both, second, neither]
          truth: {choice: second, check: c7}
          was: {both do: both, only prometheus-2 knows of the failure: second, neither does: neither}
        pass: Saved. Now ask them.

  - id: ask
    title: Ask both servers
    text: >-
      Select **prometheus-1**, open its page *Expression*, and enter `min_over_time(up{job="app"}[{{range}}])`. Do the same on **prometheus-2**.
    kind: observe
    production: promtool query instant http://127.0.0.1:9090 'min_over_time(up{job="app"}[{{range}}])'
    solve:
      - answer: {id: one, value: "1"}
      - answer: {id: two, value: "0"}
    checks:
      - id: c6
        title: Answer of prometheus-1
        points: 10
        answer:
          id: one
          ask: What does prometheus-1 answer?
          choices: ["0", "1"]
          is: "1"
          instead:
            "0": {prom.query: {at: prometheus-1, expr: 'min_over_time(up{job="app"}[{{range}}])', op: "==", value: 0}}
          wrong:
            "0": prometheus-1 gives another answer. Select it, and enter the expression again.
            "1": prometheus-1 gives another answer. Select it, and enter the expression again.
        pass: Right. The answer covers only the scrapes that prometheus-1 made itself. It made none while it was stopped.
      - id: c7
        title: Answer of prometheus-2
        points: 10
        answer:
          id: two
          ask: What does prometheus-2 answer?
          choices: ["0", "1"]
          is: "0"
          instead:
            "1": {prom.query: {at: prometheus-2, expr: 'min_over_time(up{job="app"}[{{range}}])', op: "==", value: 1}}
          wrong:
            "0": prometheus-2 gives another answer. Select it, and enter the expression again.
            "1": prometheus-2 gives another answer. Select it, and enter the expression again.
        pass: prometheus-2 was running during that failure, and prometheus-1 was not. The two servers never exchange samples.
    hints:
      - {after: 45s, say: "Click a Prometheus in the picture. *Expression* is one of its pages."}

  - id: moment
    title: Ask about the past
    text: |-
      Ask **prometheus-1** about a moment at which it was stopped.

      1. Find the time of the stop on its page *Log*. It is the time of the line “See you next time!”.
      2. On its page *Expression*, enter `up{job="app"}`. In the field *at*, write a time 5 seconds after the stop.
    kind: observe
    solve:
      - answer: {id: moment, value: "1"}
    checks:
      - id: c8
        title: Answer for that moment
        points: 15
        answer:
          id: moment
          ask: What does prometheus-1 answer for a moment shortly after you stopped it?
          choices: {none: No value, "0": "0", "1": "1"}
          is: "1"
          instead:
            none: {event: {kind: node.wiped, at: prometheus-1}}
            "0": # the value of “up” at the moments when its newest sample was old
              prom.query:
                at: prometheus-1
                expr: 'min_over_time((up{job="app"} and time() - timestamp(up{job="app"}) > {{two_scrapes}})[{{range}}:5s])'
                op: "=="
                value: 0
          wrong:
            none: You get no value for moments before its first sample, or more than 5 minutes after its last one. Choose a moment shortly after the stop.
            "0": prometheus-1 gives another answer for that moment. Check the server and the time, and ask again.
            "1": prometheus-1 gives another answer for that moment. Check the server and the time, and ask again.
          was: {nothing: none}
        pass: Right. That is its answer, although it scraped nothing at that moment.
    hints:
      - {after: 60s, say: "The log and the field *at* use the same clock. If the log says `00:52.6`, write `00:57`."}

  - id: source
    title: Explain the answer
    text: prometheus-1 has no sample for that moment. It answers anyway, and a graph shows a line without a gap.
    kind: explain
    solve:
      - answer: {id: source, value: last}
    checks:
      - id: e1
        title: Source of the value
        points: 15
        answer:
          id: source
          ask: Where does this value come from?
          choices:
            last: From the last sample before the gap
            peer: From prometheus-2
            mean: From the average of the samples around the gap
          is: last
          wrong:
            peer: The two servers do not exchange any data. Each has only what it scraped itself.
            mean: Prometheus does not calculate values between samples. It returns one that it has stored.
          was: {the last sample before the gap: last, prometheus-2 has sent it over: peer, the mean of the samples around it: mean}
        pass: Right. Prometheus returns the newest sample of the last 5 minutes. So graphs hide gaps that are shorter than that.

  - id: dashboard
    title: One dashboard for both
    text: A colleague puts a load balancer in front of both servers. It sends each query to the next server in turn. A dashboard uses its address.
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
            merged: Both histories, merged into one
            changing: Graphs that change from one refresh to the next
            error: An error message
          is: changing
          wrong:
            merged: A load balancer does not merge answers. It passes each query to one of the servers.
            error: Both servers answer without an error, but their answers differ.
          was: {the union of both histories: merged, graphs that change with every reload: changing, an error: error}
        pass: Right. Query one server, or use a tool that merges the data of replicas.

finish:
  text: |-
    Two Prometheus servers have two separate histories, and each history has its own gaps. Graphs draw a line across gaps of less than 5 minutes. `count_over_time(up[5m])` reveals them.

    If you need one complete history, send the samples of both servers to a store that can merge them.
grading: {pass: 70}
