halab: 5
id: on-call
title: On call
level: advanced
minutes: 10
objectives:
  - Find and repair a fault with only what real servers offer
runtimes: [loopback, simulated]
seed: 1
like: {alertmanager: "0.33", prometheus: "3.5"}

# The files have short intervals themselves.
timings:
  classroom: {}

topology:
  defaults:
    prometheus:
      files:
        /etc/prometheus/prometheus.yml: prometheus.yml
        /etc/prometheus/apps.yml: apps.yml
        /etc/prometheus/heartbeat.yml: heartbeat.yml
      args:
        config.file: /etc/prometheus/prometheus.yml
        storage.tsdb.path: /prometheus
        rules.alert.resend-delay: 2s
    alertmanager:
      files: {/etc/alertmanager/alertmanager.yml: alertmanager.yml}
      args:
        config.file: /etc/alertmanager/alertmanager.yml
        storage.path: /alertmanager
        cluster.label: production
        cluster.gossip-interval: 100ms
        cluster.peer-timeout: 1s
        cluster.reconnect-interval: 2s
  nodes:
    alertmanager-1:
      kind: alertmanager
      machine: mon-1
      args: {cluster.peer-name: alertmanager-1, cluster.peer: "alertmanager-2:9094"}
      publish: {9093: 9093}
    alertmanager-2:
      kind: alertmanager
      machine: mon-2
      args: {cluster.peer-name: alertmanager-2, cluster.peer: "alertmanager-1:9094"}
      publish: {9093: 9094}
    prometheus-1: {kind: prometheus, machine: mon-1, environment: {REPLICA: a}, publish: {9090: 9090}}
    prometheus-2: {kind: prometheus, machine: mon-2, environment: {REPLICA: b}, publish: {9090: 9091}}
    shop: {kind: target}
    pager: {kind: receiver, publish: {8080: 5001}}
    chat: {kind: receiver}
    heartbeat: {kind: receiver}

ready:
  - id: scraping
    title: the servers are running
    prom.query: {at: any, expr: 'count(up{instance="shop:8080"})', op: ">=", value: 1}
    eventually: {within: 40s}

steps:
  - id: incident
    kind: diagnose
    title: “{{shop}} was down, and nobody was paged.”
    text: >-
      The {{sales}} team heard of the outage from its customers. Find the cause in the files, flags, servers or links,
      and repair it. To watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page is
      due within 14 s.
    pane: tall
    evidence: {alert: "shop:8080"}
    try:
      run: amtool --alertmanager.url=http://127.0.0.1:9093 alert -s -i -a
    anchor: {kind: node.stopped, at: shop, by: solve}
    play:
      title: Repeat the outage
      do: [{start: shop}, {wait: 1500ms}, {try.begin: {}}] # the complaint's outage follows
    solve: [{play: {}}, {run_until: {check: once}}]
    checks:
      - &once
        id: once
        title: The pager rings exactly once
        points: 0
        notification: &page {receiver: pager, status: firing, about: [shop, sales]}
        count: {min: 1, max: 1, window: [0s, 14s]}
        fail:
          - &repeated
            when: {notification: *page}
            say: The pager rang more than once.
          - &unpaged
            say: Nobody was paged in time.
      - &pair
        id: pair
        title: The repair also holds in a simulated copy
        points: 100
        drill:
          trials:
            - title: Two long outages in a row
              anchor: {kind: node.stopped, at: shop}
              outages: {paged_within: 14s, quiet_for: 1h, resolved_within: 6m} # the default group_interval is 5m
              checks: [{id: messages, notification: {receiver: pager, about: [shop, sales]}}]
            - &alone # An app that never runs stands for an outage that is older than any range in a rule.
              title: An outage of hours, without mon-2
              without: [shop, mon-2]
              anchor: {kind: step.started}
              do:
                - alert.post: {at: &senders [prometheus-1, prometheus-2], labels: {alertname: DiskFull, team: storage, severity: critical}, lasts: 20s}
                - alert.post: {at: *senders, labels: {alertname: ExportLate, team: data, severity: warning}}
                - alert.post: {at: *senders, labels: {alertname: QueueLong, team: search, severity: warning}}
              checks:
                - id: paged
                  notification: *page
                  eventually: {within: 25s}
                  fail:
                    - say: This machine did not page by itself. Here, the outage is older than any range in a rule.
                - {id: single, notification: *page, count: {min: 1, max: 1, window: [0s, 27s]}, fail: [*repeated, *unpaged]}
                - id: firing
                  notification: &allClear {receiver: pager, status: resolved, about: [shop, sales]}
                  never: {until: 27s}
                  fail:
                    - say: The pager said “resolved” while {{shop}} was still down.
                - id: heartbeat
                  notification: {receiver: heartbeat, status: firing}
                  eventually: {within: 75s} # with the default resend delay, the first one is lost in the start
                  fail:
                    - say: The heartbeat no longer arrives.
                - id: others-paged
                  notification: {receiver: pager, status: firing, about: DiskFull}
                  eventually: {within: 25s}
                  fail:
                    - say: The critical alerts of other teams do not reach the pager.
                - id: others-resolved
                  notification: {receiver: pager, status: resolved, about: DiskFull}
                  eventually: {within: 6m} # the default group_interval is 5m
                  fail:
                    - say: When an alert ends, the pager no longer says “resolved” in time.
                - id: others-asleep
                  notification: {receiver: pager, about: [ExportLate, QueueLong]}
                  never: {until: 25s}
                  fail:
                    - say: A mere warning of another team rings the pager.
                - id: others-warned
                  all:
                    - notification: {receiver: chat, status: firing, about: ExportLate}
                    - notification: {receiver: chat, status: firing, about: QueueLong}
                  eventually: {within: 25s}
                  fail:
                    - say: The warnings of other teams do not reach the chat.
            - <<: *alone
              title: An outage of hours, without mon-1
              without: [shop, mon-1]

incidents:
  hint_cost: 5
  levels: [First week, On the rota, "Bad night: two faults at once"]
  names:
    - [shop, ShopDown, sales]
  swaps:
    - [mon-1, mon-2]
    - [prometheus-1, prometheus-2]
    - [alertmanager-1, alertmanager-2]
    - ["127.0.0.1:9090", "127.0.0.1:9091"]
    - ["127.0.0.1:9093", "127.0.0.1:9094"]

  cases:
    sale:
      title: The silent sale
      story: >-
        The shop went down in the first hour of the winter sale. The day before, somebody had tidied up the
        monitoring. Customers noticed the outage long before the team did.
      names: [shop, ShopDown, sales]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: CartsAbandoned
                    expr: rate(carts_abandoned_total[30m]) > 5
                    labels: {severity: warning, team: sales}
    rota:
      title: The new rota
      story: >-
        The payments team took over its own pager last week. Its first nights were pleasantly quiet. Then the bank
        asked why no payment had arrived since the morning.
      names: [checkout, CheckoutDown, payments]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: CardsDeclined
                    expr: rate(cards_declined_total[15m]) > 2
                    labels: {severity: warning, team: fraud}
        - &addRoute
          at: [alertmanager-1, alertmanager-2]
          file: alertmanager.yml
          replace: "\ninhibit_rules:"
          with: "    - {matchers: [team=\"fraud\"], receiver: chat}\n\ninhibit_rules:"
    move:
      title: Two rings at three
      story: >-
        The monitoring moved to new machines, and the move looked clean. At three in the morning, the customer portal
        failed. The engineer spent ten minutes looking for a second outage that did not exist.
      names: [portal, PortalDown, support]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: LoginsFailing
                    expr: rate(logins_failed_total[15m]) > 1
                    labels: {severity: warning, team: support}
    echo:
      title: The echo
      story: >-
        The travel team copied its monitoring from another department. Since then, each outage of the booking site
        rings more than once. Some colleagues have begun to mute their phones.
      names: [booking, BookingDown, travel]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: SeatsOverbooked
                    expr: seats_booked > seats_available
                    labels: {severity: warning, team: hotels}
        - <<: *addRoute
          with: "    - {matchers: [team=\"hotels\"], receiver: chat}\n\ninhibit_rules:"
    upgrade:
      title: A routine upgrade
      story: >-
        One monitoring machine was due for an upgrade, and nobody worried, because there are two. During that half
        hour, the parcel tracker failed. Forty drivers called the depot.
      names: [tracker, TrackerDown, logistics]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: ParcelsUnscanned
                    expr: parcels_unscanned > 500
                    labels: {severity: warning, team: logistics}
    green:
      title: All lights green
      story: >-
        The invoice service failed on the last day of the month. Every monitoring server was up, and the heartbeat
        never stopped. The auditors want to know how that is possible.
      names: [invoices, InvoicesDown, finance]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: InvoicesUnsent
                    expr: invoices_unsent > 100
                    labels: {severity: warning, team: tax}
        - <<: *addRoute
          with: "    - {matchers: [team=\"tax\"], receiver: chat}\n\ninhibit_rules:"
    quiet:
      title: The quiet week
      story: >-
        The media team declared war on noisy alerts, and won. For a whole week, its pager did not ring once. On
        Friday, a photographer mentioned that the gallery had been down.
      names: [gallery, GalleryDown, media]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: ThumbnailsLate
                    expr: thumbnails_waiting > 1000
                    labels: {severity: warning, team: video}
        - <<: *addRoute
          with: "    - {matchers: [team=\"video\"], receiver: chat}\n\ninhibit_rules:"
    spare:
      title: The spare tyre
      story: >-
        The second monitoring machine has run for a year without ever being needed. Last night, it had to work alone
        for the first time. The robots in the warehouse stood still until the early shift arrived.
      names: [warehouse, WarehouseDown, fulfilment]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: RobotsIdle
                    expr: avg(robots_idle_ratio) > 0.5
                    labels: {severity: warning, team: fulfilment}
    rescuers:
      title: Two rescuers
      story: >-
        The ticket site failed just as a concert went on sale. Two pages woke two people, and each restarted what the
        other had just repaired. Yet the Alertmanagers insist that they are one cluster.
      names: [tickets, TicketsDown, events]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: WaitingRoomFull
                    expr: visitors_waiting > 20000
                    labels: {severity: warning, team: venues}
        - <<: *addRoute
          with: "    - {matchers: [team=\"venues\"], receiver: chat}\n\ninhibit_rules:"
    deployment:
      title: The announced deployment
      story: >-
        The payroll team deploys at night, and always silences its alert first. The colleague on call was woken all
        the same. She has asked for an explanation before the next release.
      names: [payroll, PayrollDown, personnel]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: PayslipsMissing
                    expr: payslips_missing > 0
                    labels: {severity: warning, team: people}
    sleep:
      title: Back to sleep
      story: >-
        The video player failed during a cup final, and the pager rang at once. Moments later it said “resolved”, so
        the engineer closed the laptop. The viewers still saw a black screen.
      names: [player, PlayerDown, streaming]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: PlaybackStalls
                    expr: rate(playback_stalls_total[15m]) > 3
                    labels: {severity: warning, team: subtitles}
        - <<: *addRoute
          with: "    - {matchers: [team=\"subtitles\"], receiver: chat}\n\ninhibit_rules:"
    taxis:
      title: No taxi, no alert
      story: >-
        The taxi service failed, and its team was paged in time. Next door, another team began a planned upgrade of
        one Prometheus. The “resolved” came at once, although no taxi was moving.
      names: [taxis, TaxisDown, mobility]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: RidesUnassigned
                    expr: rides_unassigned > 50
                    labels: {severity: warning, team: mobility}
    freeze:
      title: After the freeze
      story: >-
        The change freeze ended in January, and everybody deployed on the same day. That night, the ledger failed
        without a sound. The first repair that comes to mind will not be enough.
      names: [ledger, LedgerDown, banking]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: BooksUnbalanced
                    expr: abs(books_balance) > 0
                    labels: {severity: warning, team: audit}
        - <<: *addRoute
          with: "    - {matchers: [team=\"audit\"], receiver: chat}\n\ninhibit_rules:"
    moving:
      title: Moving day
      story: >-
        The energy team left its old data centre in one long weekend. Many hands changed many things, and nobody
        tested an alert. The first outage of the smart meters did that for them.
      names: [meters, MetersDown, energy]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: ReadingsLate
                    expr: readings_overdue > 200
                    labels: {severity: warning, team: energy}
    trust:
      title: Nobody trusts the pager
      story: >-
        The library has had three administrators in two years, and each left some rules behind. Its pager now says
        things that nobody believes. The exams begin next week.
      names: [library, LibraryDown, campus]
      edits:
        - at: *senders
          file: apps.yml
          append: |2

                  - alert: LoansOverdue
                    expr: loans_overdue > 3000
                    labels: {severity: warning, team: archive}
        - <<: *addRoute
          with: "    - {matchers: [team=\"archive\"], receiver: chat}\n\ninhibit_rules:"

  questions:
    - id: where
      title: The place of the cause
      points: 0
      headless: skip
      answer:
        id: where
        ask: The repair works. Where was the cause? Only your first answer counts.
        choices: &places
          rule: An alerting rule, or its loading
          scrape: A scrape job
          labels: External labels or alert relabeling
          sending: The Alertmanagers that Prometheus sends to
          route: A route, its timers or an inhibition rule
          receiver: A receiver
          cluster: The cluster flags
          silence: A silence
          network: A firewall
          process: A process that did not run
        one_of: &anyPlace [rule, scrape, labels, sending, route, receiver, cluster, silence, network, process]
    - id: second
      title: The place of the other fault
      points: 0
      headless: skip
      answer: {id: second, ask: "And where was the other fault?", choices: *places, one_of: *anyPlace}
    - id: evidence
      title: The evidence
      points: 0
      headless: skip
      answer:
        id: evidence
        ask: Which setting, log line or metric shows the cause? Only your first answer counts.
        line: true

  variants:
    balancer:
      nodes:
        balancer: {kind: balancer, machine: mon-1, args: {target: ["alertmanager-1:9093", "alertmanager-2:9093"]}}
    gateway:
      nodes:
        gateway: {kind: receiver, args: {answer.status: 401}}
    trio:
      nodes:
        alertmanager-3:
          kind: alertmanager
          machine: mon-3
          args: {cluster.peer-name: alertmanager-3, cluster.peer: ["alertmanager-1:9094", "alertmanager-2:9094"]}
      edits:
        - at: *senders
          file: prometheus.yml
          replace: "\n\nscrape_configs:"
          with: "\n            - alertmanager-3:9093\n\nscrape_configs:"
    two-alerts:
      edits:
        - at: *senders
          file: apps.yml
          replace: "      - alert: SlowScrapes"
          with: |2-
                  - alert: MetricsMissing
                    expr: up{job="shop"} unless on(instance) http_requests_total
                    labels:
                      severity: warning
                      team: sales

                  - alert: SlowScrapes
        - at: [alertmanager-1, alertmanager-2]
          file: alertmanager.yml
          replace: "    equal: [site]"
          with: |2-
                equal: [site]
              - source_matchers: [severity="critical", team=~".+"]
                target_matchers: [severity="warning"]
                equal: [team]
    unsteady:
      edits: [{at: *senders, file: apps.yml, replace: "for: 4s", with: "for: 4s\n        keep_firing_for: 8s"}]

  # In a try, an outage lasts until the pages are counted. Otherwise a peer that waits long would page after it.
  complaints:
    missing:
      name: Nobody was paged
      outage: &plainOutage [{stop: shop}, {wait: 15s}, &counted {run_until: {check: once}}, {start: shop}]
    missing-in-maintenance:
      name: Nobody was paged
      text: >-
        At that time, all programs on {{mon-1}} were stopped for an upgrade. The pair should have coped with that.
        Find the cause in the files, flags, servers or links, and repair it. To watch the outage, or to test your
        repair, {{do play incident}}. Times are shortened: a page is due within 14 s.
      outage:
        - stop: balancer
        - stop: prometheus-1
        - stop: alertmanager-1
        - stop: shop
        - wait: 15s
        - start: shop
        - start: alertmanager-1
        - start: prometheus-1
        - start: balancer
    missing-in-upgrade:
      name: Nobody was paged
      text: >-
        At that time, both servers on {{mon-1}} were stopped for an upgrade. The pair should have coped with that.
        Find the cause in the files, flags, servers or links, and repair it. To watch the outage, or to test your
        repair, {{do play incident}}. Times are shortened: a page is due within 14 s.
      outage:
        - stop: prometheus-1
        - stop: alertmanager-1
        - stop: shop
        - wait: 15s
        - start: shop
        - start: alertmanager-1
        - start: prometheus-1
    twice:
      name: Paged twice
      title: “{{shop}} failed once, and we were paged more than once.”
      text: >-
        The {{sales}} team wants one page for one outage. Find the cause in the files, flags, servers or links, and
        repair it. To watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page is
        due within 14 s.
      outage: *plainOutage
    resolved-flapping:
      name: Paged twice
      title: “The pager rang, said resolved, and rang again.”
      text: >-
        In the middle of the outage, {{shop}} answered for 3 s. The {{sales}} team wants one page all the same. Find
        the cause in the files, flags, servers or links, and repair it. To watch the outage, or to test your repair,
        {{do play incident}}. Times are shortened: a page is due within 14 s.
      outage: [{stop: shop}, {wait: 10s}, {start: shop}, {wait: 3s}, {stop: shop}, {wait: 12s}, {start: shop}]
      checks:
        - <<: *once
          count: {min: 1, max: 1, window: [0s, 24s]}
        - *pair
    resolved: &resolved
      name: Resolved too early
      title: “The pager said resolved, but {{shop}} was still down.”
      text: >-
        The {{sales}} team believed it, and went back to sleep. Find the cause in the files, flags, servers or links,
        and repair it. To watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page
        is due within 14 s.
      outage: [{stop: shop}, {wait: 25s}, {start: shop}]
      checks:
        - *once
        - id: lasts
          title: It says “resolved” only after the outage
          points: 0
          notification: *allClear
          count: {min: 1, max: 10, window: [25s, 34s]}
          fail:
            - when: {notification: *allClear}
              say: The pager said “resolved” while {{shop}} was still down.
            - say: The pager did not say “resolved” in time.
        - *pair
    resolved-in-upgrade:
      <<: *resolved
      text: >-
        Soon after the page, {{prometheus-1}} was stopped for an upgrade. The pair should have coped with that. Find
        the cause in the files, flags, servers or links, and repair it. To watch the outage, or to test your repair,
        {{do play incident}}. Times are shortened: a page is due within 14 s.
      outage: [{stop: shop}, {wait: 9s}, {stop: prometheus-1}, {wait: 16s}, {start: shop}, {start: prometheus-1}]
    silenced:
      name: Paged in a silence
      title: “We had silenced {{shop}}, and were paged anyway.”
      text: >-
        Before a deployment, the {{sales}} team silences its alert for 12 s on {{alertmanager-1}}. It wants a page
        only if the deployment takes longer. Find the cause in the files, flags, servers or links, and repair it. To
        watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page is due within 14
        s.
      outage:
        - silence.create:
            {at: alertmanager-1, match: {alertname: ShopDown, env: production}, for: 12s, comment: deploying shop}
        - stop: shop
        - wait: 20s
        - *counted
        - start: shop
      checks:
        - id: quiet
          title: No page during the silence
          points: 0
          notification: *page
          never: {until: 11s}
          fail:
            - say: The pager rang during the silence.
        - <<: *once
          count: {min: 1, max: 1, window: [0s, 19s]}
        - *pair

  stages:
    servers:
      here: Look at the servers themselves. Is each of them at work?
    rule:
      here: Start at Prometheus. Does each server fire the right alert, as long as the outage lasts?
      prevention: No metric shows this before an outage. A test for `promtool test rules` does.
    sending:
      here: Look at the sending. Does each Alertmanager get the same alert from both Prometheus servers?
      prevention: No metric names this fault. A regular test alert with the labels of a real page shows it.
    routing:
      here: Look at the routing. Which routes take the alert, with which settings, and does anything mute it?
      prevention: A regular test alert with the labels of a real page would have shown it.
    delivery:
      here: >-
        Look at the delivery. Do the Alertmanagers work as one cluster, and how do their requests to the pager end?

  oddities:
    prometheus:
      - change: Scraping of the servers was made less frequent.
        edits: [{at: prometheus-1, file: prometheus.yml, replace: "scrape_interval: 10s", with: "scrape_interval: 12s"}]
      - change: A scrape job for the wiki was added.
        edits:
          - at: prometheus-1
            file: prometheus.yml
            replace: "  - job_name: monitoring"
            with: "  - job_name: wiki\n    scrape_interval: 15s\n    static_configs:\n      - targets: [\"shop:9100\"]\n\n  - job_name: monitoring"
      - change: Prometheus was prepared for rule files of the teams.
        edits: [{at: prometheus-1, file: prometheus.yml, replace: "- heartbeat.yml", with: "- heartbeat.yml\n  - teams/*.yml"}]
    rules:
      - change: The threshold for slow scrapes was raised.
        edits: [{at: prometheus-1, file: apps.yml, replace: "> 0.8", with: "> 0.9"}]
      - change: The summary of an alert was reworded.
        edits: [{at: prometheus-1, file: apps.yml, replace: does not answer, with: is unreachable}]
      - change: A noisy warning got a longer waiting time.
        edits: [{at: prometheus-1, file: apps.yml, replace: "for: 10m", with: "for: 1h"}]
    alertmanager:
      - change: A global timeout was set in Alertmanager.
        edits: [{at: alertmanager-1, file: alertmanager.yml, replace: "route:", with: "global:\n  resolve_timeout: 5s\n\nroute:"}]
      - change: A former receiver was restored.
        edits: [{at: alertmanager-1, file: alertmanager.yml, replace: "receivers:", with: "receivers:\n  - name: old-pager"}]
      - change: Messages to the chat were shortened.
        edits: [{at: alertmanager-1, file: alertmanager.yml, replace: "chat:8080/", with: "chat:8080/\n        max_alerts: 1"}]
    flags:
      - change: Alertmanager keeps its data for a shorter time.
        edits: [{at: alertmanager-1, args: {data.retention: 48h}}]
      - change: The peers exchange their whole state more often.
        edits: [{at: alertmanager-1, args: {cluster.pushpull-interval: 45s}}]
      - change: A queue of Prometheus was made smaller.
        edits: [{at: prometheus-1, args: {alertmanager.notification-queue-capacity: 500}}]
    silences:
      - change: An alert was silenced during a rebuild.
        setup:
          - silence.create: {at: alertmanager-1, matchers: '{alertname="ShopDown", env="staging"}', for: 72h, comment: rebuilding}
      - change: An old machine was silenced.
        setup:
          - silence.create: {at: alertmanager-1, matchers: '{instance=~"shop"}', for: 72h, comment: old machine}
      - change: Noisy warnings were silenced.
        setup:
          - silence.create: {at: alertmanager-1, matchers: '{team="sales", severity="warning"}', for: 72h, comment: too noisy}
