# The course: its chapters, and the exercises of each in the order in which they are taught. A challenge ends a chapter.
#
# A lab is named by its folder. A name without a folder is skipped until the folder exists. Labs that no chapter names
# are listed at the end, under "More exercises". Exercises are numbered in this order, and people quote the numbers:
# add new ones at the end. Challenges have numbers of their own.
halab: 1
chapters:
  - title: Foundations
    exercises: [silence-sync, lose-one-prometheus, three-ways-to-leave, when-will-it-ring]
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

# Ways through the course. A day takes its labs' own minutes, `discussion` minutes after each lab, and its breaks.
ways:
  - id: hour
    title: One hour
    about: How a pair scrapes twice and notifies once, and two reasons why it does not.
    ending: Both servers scrape everything and send to every Alertmanager. Gossip removes the duplicates. Now try `halab check` on your own files.
    discussion: 2
    days:
      - [silence-sync, lose-one-prometheus, page-twice, tell-every-one, split-brain, two-histories]

  - id: half-day
    title: Half a day
    about: From your first silence to a pair that you build yourself.
    ending: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    discussion: 3
    days:
      - [silence-sync, lose-one-prometheus, three-ways-to-leave, when-will-it-ring, page-twice, tell-every-one,
         {break: 15}, one-label-too-many, watchdog, lose-an-alert, split-brain, silence-in-a-split, two-histories,
         {break: 15}, false-all-clear, rolling-upgrade, four-mistakes, build-a-pair]

  - id: two-days
    title: Two days
    about: How pairs work on the first day. Operations, Kubernetes and long-term stores on the second.
    ending: You can build, upgrade and diagnose a pair, also on Kubernetes and with a store. Add `halab drill` to the CI of your own files.
    discussion: 7
    days:
      - [silence-sync, lose-one-prometheus, three-ways-to-leave, when-will-it-ring, page-twice,
         {break: 15}, tell-every-one, one-label-too-many, ill-pager, watchdog, lose-an-alert,
         {break: 60}, split-brain, silence-in-a-split, ghost, past-the-silence,
         {break: 15}, two-histories, one-store-for-two, false-all-clear, two-opinions, watch-the-watchers,
         false-resolved]
      - [rolling-upgrade, name-each-other, half-a-reload, lost-silences, moving-house, quiet-upgrade,
         {break: 15}, four-mistakes, name-the-cause, build-a-pair, fewest-lines,
         {break: 60}, killed-by-a-probe, drained-together, tcp-is-not-enough, safe-drain,
         {break: 15}, elected-replica, merged-replicas, store-away, hole-in-the-store]
