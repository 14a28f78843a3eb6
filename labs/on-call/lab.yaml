halab: 4
id: on-call
title: On call
level: advanced
minutes: 10
objectives:
  - Find and repair a fault with only what real servers offer
runtimes: [loopback, simulated]
seed: 1
like: {alertmanager: "0.33", prometheus: "3.5"}

# The files have short intervals themselves. `for` outlasts group_interval, and group_wait outlasts the peer timeout.
# Otherwise a late “resolved” of the previous outage could fail a right repair.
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
    pager: {kind: receiver}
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
      The team {{sales}} heard of the outage from its customers. Find the cause in the files, flags, servers or links,
      and repair it. To watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page is
      due within 14 s.
    pane: tall
    evidence: {alert: "shop:8080"}
    try:
      run: amtool --alertmanager.url=http://127.0.0.1:9093 alert -s -i -a
    anchor: {kind: node.stopped, at: shop, by: solve}
    play:
      title: Repeat the outage
      do: [{start: shop}, {wait: 10s}] # the complaint's outage follows
    solve: [{play: {}}, {run_until: {check: once}}]
    checks:
      - &once
        id: once
        title: The pager rings exactly once
        points: 0
        notification: &page {receiver: pager, status: firing, match: {instance: "shop:8080"}}
        count: {min: 1, max: 1, window: [0s, 14s]}
        fail: &miscount
          - when:
              all:
                - notification: {receiver: pager, status: resolved}
                - config: {at: any, flag: cluster.peer-timeout, at_least: 3s}
            say: >-
              The pager did not ring exactly once. With a peer timeout above group_wait, a late “resolved” of the
              previous outage can cause that. Choose at most 2s here.
          - when: {notification: *page}
            say: The pager rang more than once.
          - say: Nobody was paged.
      - &pair
        id: pair
        title: Each machine can page without the other
        points: 100
        drill:
          trials:
            - title: An outage with only mon-1
              do: [{kill: prometheus-2}, {kill: alertmanager-2}, {wait: 2s}, {stop: shop}]
              anchor: {kind: node.stopped, at: shop}
              checks: &alone
                - {id: paged, notification: *page, count: {min: 1, max: 1, window: [0s, 20s]}, fail: *miscount}
                - id: heartbeat
                  newest: {kind: notification.received, at: heartbeat, is: {status: firing}}
                  eventually: {within: 20s}
                  fail:
                    - say: The heartbeat no longer arrives.
                - id: firing
                  notification: &allClear {receiver: pager, status: resolved, match: {instance: "shop:8080"}}
                  never: {until: 75s}
                  fail:
                    - say: The pager said “resolved” while {{shop}} was still down.
            - title: An outage with only mon-2
              do: [{kill: prometheus-1}, {kill: alertmanager-1}, {wait: 2s}, {stop: shop}]
              anchor: {kind: node.stopped, at: shop}
              checks: *alone

incidents:
  hint_cost: 5
  names:
    - [shop, ShopDown, sales]
    - [checkout, CheckoutDown, payments]
    - [booking, BookingDown, travel]
    - [portal, PortalDown, support]
    - [tracker, TrackerDown, logistics]
  swaps:
    - [mon-1, mon-2]
    - [prometheus-1, prometheus-2]
    - [alertmanager-1, alertmanager-2]
    - ["127.0.0.1:9090", "127.0.0.1:9091"]
    - ["127.0.0.1:9093", "127.0.0.1:9094"]

  complaints:
    missing:
      outage: &plainOutage [{stop: shop}, {wait: 15s}, {start: shop}]
    missing-in-upgrade:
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
      title: “{{shop}} failed once, and we were paged twice.”
      text: >-
        The team {{sales}} wants one page for one outage. Find the cause in the files, flags, servers or links, and
        repair it. To watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page is
        due within 14 s.
      outage: *plainOutage
    resolved: &resolved
      title: “The pager said resolved, but {{shop}} was still down.”
      text: >-
        The team {{sales}} believed it, and went back to sleep. Find the cause in the files, flags, servers or links,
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
            - say: The pager never said “resolved”.
        - *pair
    resolved-in-upgrade:
      <<: *resolved
      text: >-
        Soon after the page, {{prometheus-1}} was stopped for an upgrade. The pair should have coped with that. Find
        the cause in the files, flags, servers or links, and repair it. To watch the outage, or to test your repair,
        {{do play incident}}. Times are shortened: a page is due within 14 s.
      outage: [{stop: shop}, {wait: 9s}, {stop: prometheus-1}, {wait: 16s}, {start: shop}, {start: prometheus-1}]
    silenced:
      title: “We had silenced {{shop}}, and were paged anyway.”
      text: >-
        Before a deployment, the team {{sales}} silences its alert for 12 s on {{alertmanager-1}}. It wants a page
        only if the deployment takes longer. Find the cause in the files, flags, servers or links, and repair it. To
        watch the outage, or to test your repair, {{do play incident}}. Times are shortened: a page is due within 14
        s.
      outage:
        - silence.create:
            {at: alertmanager-1, match: {alertname: ShopDown, env: production}, for: 12s, comment: deploying shop}
        - stop: shop
        - wait: 20s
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
    rule:
      clear: The rules are not the cause. The alert fires as it should.
      here: Look at the rules. Does each Prometheus fire the right alert, as long as the outage lasts?
      prevention: No metric shows this before an outage. A test for `promtool test rules` does.
    sending:
      clear: Sending is not the cause. The Alertmanagers get the right alert.
      here: Look at the sending. Does each Alertmanager get the same alert from both Prometheus servers?
      prevention: No metric names this fault. A regular test alert with the labels of a real page shows it.
    routing:
      clear: Routing is not the cause. Routes, groups and inhibition rules are right.
      here: Look at the routing. Which routes take the alert, with which settings, and does anything mute it?
    delivery:
      here: >-
        Look at the delivery. Do the Alertmanagers work as one cluster, and how do their requests to the pager end?

  oddities:
    prometheus:
      - edits: [{at: prometheus-1, file: prometheus.yml, replace: "scrape_interval: 10s", with: "scrape_interval: 12s"}]
      - edits:
          - at: prometheus-1
            file: prometheus.yml
            replace: "  - job_name: monitoring"
            with: "  - job_name: wiki\n    scrape_interval: 15s\n    static_configs:\n      - targets: [\"shop:9100\"]\n\n  - job_name: monitoring"
      - edits: [{at: prometheus-1, file: prometheus.yml, replace: "- heartbeat.yml", with: "- heartbeat.yml\n  - teams/*.yml"}]
    rules:
      - edits: [{at: prometheus-1, file: apps.yml, replace: "> 0.8", with: "> 0.9"}]
      - edits: [{at: prometheus-1, file: apps.yml, replace: does not answer, with: is unreachable}]
      - edits: [{at: prometheus-1, file: apps.yml, replace: "for: 10m", with: "for: 1h"}]
    alertmanager:
      - edits: [{at: alertmanager-1, file: alertmanager.yml, replace: "route:", with: "global:\n  resolve_timeout: 5s\n\nroute:"}]
      - edits: [{at: alertmanager-1, file: alertmanager.yml, replace: "receivers:", with: "receivers:\n  - name: old-pager"}]
      - edits: [{at: alertmanager-1, file: alertmanager.yml, replace: "chat:8080/", with: "chat:8080/\n        max_alerts: 1"}]
    flags:
      - edits: [{at: alertmanager-1, args: {data.retention: 48h}}]
      - edits: [{at: alertmanager-1, args: {cluster.pushpull-interval: 45s}}]
      - edits: [{at: prometheus-1, args: {alertmanager.notification-queue-capacity: 500}}]
    silences:
      - setup:
          - silence.create: {at: alertmanager-1, matchers: '{alertname="ShopDown", env="staging"}', for: 72h, comment: rebuilding}
      - setup:
          - silence.create: {at: alertmanager-1, matchers: '{instance=~"shop"}', for: 72h, comment: old machine}
      - setup:
          - silence.create: {at: alertmanager-1, matchers: '{team="sales", severity="warning"}', for: 72h, comment: too noisy}
