# The course: its chapters, and the exercises of each in the order in which they are taught. A challenge ends a chapter.
#
# A lab is named by its folder. A name without a folder is skipped until the folder exists. Labs that no chapter names
# are listed at the end, under "More exercises". Exercises are numbered in this order, and people quote the numbers:
# add new ones at the end. Challenges have numbers of their own.
halab: 1
prologue: why-two # has the number 0
chapters:
  - title: Foundations
    exercises: [why-two, silence-sync, lose-one-prometheus, three-ways-to-leave, when-will-it-ring]
    challenge: page-twice

  - title: From an alert to a notification
    needs: Foundations, or some experience with Prometheus alerts
    exercises: [tell-every-one, one-label-too-many, ill-pager, watchdog]
    challenge: lose-an-alert

  - title: When Alertmanagers lose contact
    needs: Foundations
    exercises: [split-brain, silence-in-a-split, ghost]
    challenge: past-the-silence

  - title: Pairs of Prometheus servers
    needs: Foundations
    exercises: [two-histories, one-store-for-two, false-all-clear, two-opinions, watch-the-watchers]
    challenge: false-resolved

  - title: Operations
    needs: “From an alert to a notification” and “When Alertmanagers lose contact”
    exercises: [rolling-upgrade, name-each-other, half-a-reload, lost-silences, moving-house]
    challenge: quiet-upgrade

  - title: Diagnosis and design
    needs: all earlier chapters
    exercises: [four-mistakes, name-the-cause, build-a-pair]
    challenge: fewest-lines

  - title: In Kubernetes
    needs: Operations
    exercises: [killed-by-a-probe, drained-together, tcp-is-not-enough]
    challenge: safe-drain

  - title: One store behind the pair
    needs: Pairs of Prometheus servers
    exercises: [elected-replica, merged-replicas, store-away]
    challenge: hole-in-the-store

# Ways through the course. A day takes its labs' own minutes, `discussion` minutes after each lab for its demo, and its
# breaks. `opening` and `closing` are the minutes before a way's first lab and after its last.
ways:
  - id: main
    main: true
    title: "Main path"
    about: "A prologue and twelve short labs, from a lost notification to a pair of your own. All other labs are optional."
    ending: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    days:
      - [why-two, silence-sync, lose-one-prometheus, three-ways-to-leave, page-twice, tell-every-one, one-label-too-many,
         watchdog, lose-an-alert, split-brain, two-histories, false-all-clear, build-a-pair]

  - id: hour
    title: One hour
    about: How a pair scrapes twice and notifies once, and two reasons why it does not.
    ending: Both servers scrape everything and send to every Alertmanager. Gossip removes the duplicates. Now try `halab check` on your own files.
    opening: 6
    discussion: 5
    closing: 3
    days:
      - [silence-sync, lose-one-prometheus, tell-every-one, split-brain]

  - id: half-day
    title: Half a day
    about: From your first silence to a pair that you build yourself.
    ending: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    opening: 6
    discussion: 5
    closing: 3
    days:
      - [silence-sync, lose-one-prometheus, three-ways-to-leave, when-will-it-ring, page-twice, tell-every-one,
         {break: 15}, one-label-too-many, watchdog, split-brain, two-histories,
         {break: 15}, false-all-clear, rolling-upgrade, four-mistakes, build-a-pair]

  - id: two-days
    title: Two days
    about: How pairs work on the first day. Operations, Kubernetes and long-term stores on the second.
    ending: You can build, upgrade and diagnose a pair, also on Kubernetes and with a store. Add `halab drill` to the CI of your own files.
    opening: 6
    discussion: 7
    closing: 3
    days:
      - [why-two, silence-sync, lose-one-prometheus, three-ways-to-leave, when-will-it-ring, page-twice,
         {break: 15}, tell-every-one, one-label-too-many, ill-pager, watchdog, lose-an-alert,
         {break: 60}, split-brain, silence-in-a-split, ghost, past-the-silence,
         {break: 15}, two-histories, one-store-for-two, false-all-clear, two-opinions, watch-the-watchers,
         false-resolved]
      - [rolling-upgrade, name-each-other, half-a-reload, lost-silences, moving-house, quiet-upgrade,
         {break: 15}, four-mistakes, name-the-cause, build-a-pair, fewest-lines,
         {break: 60}, killed-by-a-probe, drained-together, tcp-is-not-enough, safe-drain,
         {break: 15}, elected-replica, merged-replicas, store-away, hole-in-the-store]

# What operators observe before they need a lab, for `halab labs WORDS` and the start page's search. Semicolons separate
# the phrases, and the most typical comes first. The search knows word forms and synonyms, so one wording is enough.
symptoms:
  why-two: "why high availability; the only Alertmanager is down"
  silence-sync: silences not syncing between Alertmanagers; silence only on one Alertmanager; how gossip shares
    silences; create or expire a silence
  lose-one-prometheus: how deduplication works; which Alertmanager sends the notification; one Prometheus is down;
    Prometheus failover; only one notification from two replicas
  three-ways-to-leave: Alertmanager crashed; Alertmanager failover; late notification after a crash; duplicate
    notification after a pause or freeze; Alertmanager hangs; AlertmanagerClusterDown; AlertmanagerClusterCrashlooping;
    PrometheusNotificationQueueRunningFull
  when-will-it-ring: notification is late; alert is delayed; alert not firing yet; no notification for the second alert
    of a group; reminder is late or repeats too often; group_wait, group_interval and repeat_interval
  tell-every-one: no notification; no alerts arrive; no notification although the alert is firing; alerts are lost;
    alert on only one Alertmanager; alerts not synced between Alertmanagers; load balancer or Service in front of
    Alertmanager; Prometheus does not send alerts to Alertmanager; PrometheusNotConnectedToAlertmanagers;
    PrometheusErrorSendingAlertsToSomeAlertmanagers; PrometheusErrorSendingAlertsToAnyAlertmanager
  one-label-too-many: duplicate alerts; paged twice; alerts are not deduplicated; one alert from each Prometheus
    replica; replica label in external_labels; deduplication does not work
  ill-pager: webhook or receiver is down; duplicate notifications from a slow receiver; notification fails and is
    retried; webhook timeout; context deadline exceeded; no notification while the receiver is down;
    AlertmanagerFailedToSendAlerts; AlertmanagerClusterFailedToSendAlerts
  watchdog: dead man's switch; monitoring was down and nobody noticed; heartbeat is late, missing or resolved; alert
    that always fires; no notifications at all
  split-brain: split brain; duplicate notifications; every Alertmanager sends the notification; network partition;
    Alertmanager cluster lost a peer; quorum or majority; Alertmanagers cannot reach each other; deduplication does not
    work; AlertmanagerMembersInconsistent
  silence-in-a-split: paged despite a silence; silence is ignored or not working; silences differ between Alertmanagers;
    silenced alert still firing; no resolved notification; incident stays open
  ghost: firing notification after resolved; notifications in the wrong order; ghost alert comes back; short alert
    flapping with three Alertmanagers; resolved notification sent twice
  two-histories: gaps in graphs; graph changes on every refresh; replicas show different data; missing data after
    Prometheus was down; load balancer in front of Prometheus; backfill from the other replica
  one-store-for-two: out of order samples; duplicate sample for timestamp; duplicate series; rate or sum doubles; remote
    write is rejected with 400 or 409; same external labels; PrometheusOutOfOrderTimestamps;
    PrometheusDuplicateTimestamps
  false-all-clear: false resolved after a Prometheus restart; alert resolves and fires again; alert is pending again
    after a restart; alert not firing after a restart; alert state is lost; flapping after a restart
  two-opinions: flapping alert; alert alternates between firing and resolved; alert fires on only one Prometheus;
    resolved although the problem persists; target is down on one replica
  watch-the-watchers: monitor Prometheus and Alertmanager themselves; meta-monitoring; self-monitoring; a replica was
    down and nobody noticed; alert on cluster health; TargetDown; AlertmanagerClusterDown
  rolling-upgrade: inhibited alert notifies after an Alertmanager restart; inhibition not working; alerts disappear
    after an Alertmanager restart; rolling restart or upgrade; alert storm after a restart
  name-each-other: peers do not join the cluster; failed to join; cluster does not form after a restart; each
    Alertmanager sees only itself; duplicate notifications after a power failure; AlertmanagerMembersInconsistent;
    AlertmanagerClusterFailedPeers
  half-a-reload: configuration reload failed; configurations differ between Alertmanagers; configuration drift;
    duplicate notifications after a configuration change; configuration change is not applied; Alertmanager does not
    start; AlertmanagerFailedReload; AlertmanagerConfigInconsistent; PrometheusBadConfig
  lost-silences: silences disappear; silences are lost after a restart or crash; silences are not persisted; back up and
    restore silences; Alertmanager without a volume
  moving-house: migrate or replace an Alertmanager; IP address changed; old or failed peer stays in the cluster; add or
    remove a peer; false resolved after a migration; AlertmanagerClusterFailedPeers
  four-mistakes: configuration is valid, but failover does not work; review a configuration; no notification when one
    Alertmanager is down; shared data directory; target is always down
  name-the-cause: debug duplicate notifications; same notification several times; too many notifications; alert matches
    two routes; troubleshoot an unknown cause
  build-a-pair: set up high availability; HA setup for Prometheus and Alertmanager; single point of failure; redundancy
  killed-by-a-probe: Prometheus pod in CrashLoopBackOff; crash loop or restart loop; WAL replay is slow or never ends;
    liveness or startup probe failed; Prometheus does not start or is never ready; KubePodCrashLooping;
    PrometheusTooManyRestarts
  drained-together: both pods are evicted by a node drain; replicas on the same node; monitoring is down during a
    Kubernetes upgrade; drain is stuck or blocked; PodDisruptionBudget and anti-affinity; KubePdbNotEnoughHealthyPods
  tcp-is-not-enough: sometimes duplicate notifications; intermittent duplicates in a healthy cluster; UDP port 9094 is
    blocked; firewall or NetworkPolicy blocks gossip; silences sync slowly
  elected-replica: gap in Mimir after a failover; Mimir HA tracker; Mimir deduplication; Mimir and Prometheus show
    different data; elected replica changes
  merged-replicas: Thanos deduplication; gaps in Thanos graphs; Thanos and Prometheus show different data; rate dips or
    spikes; rate doubles in Thanos; VictoriaMetrics deduplication; wrong replica label; clock skew
  store-away: remote write loses samples; remote write is lagging or behind; remote storage is down; samples are not
    sent after a restart; remote write queue or backlog; PrometheusRemoteWriteBehind; PrometheusRemoteStorageFailures;
    PrometheusRemoteWriteDesiredShards
  page-twice: provoke a duplicate notification
  lose-an-alert: alert is lost despite redundancy
  past-the-silence: paged despite a silence
  false-resolved: resolved although the problem persists
  quiet-upgrade: upgrade without false notifications
  fewest-lines: repair the findings of a drill
  safe-drain: outage despite a PodDisruptionBudget
  hole-in-the-store: samples are missing in the long-term store
