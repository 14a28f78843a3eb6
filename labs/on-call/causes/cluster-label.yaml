name: Cluster label
level: 2
case: deployment
complaint: silenced
stage: delivery
exercise: silence-in-a-split
answers: {where: cluster}
change: The name of the cluster was shortened.
title: The Alertmanagers had different cluster labels
text: >-
  An Alertmanager discards gossip with another `--cluster.label`. So the silence never reached {{alertmanager-2}},
  which paged.
hint: Count the members on both Alertmanagers. Then read their logs and flags.
edits:
  - {at: alertmanager-2, args: {cluster.label: prod}}
evidence:
  - 'cluster\.label='
  - 'alertmanager_cluster_members 1$'
  - 'log: .*(unacceptable label|Failed to join .*EOF)'
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep ^alertmanager_cluster_members
  prints: alertmanager_cluster_members 1
  repaired: 'alertmanager_cluster_members 2'
warning: >-
  alertmanager_cluster_members < 2
