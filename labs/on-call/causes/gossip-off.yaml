name: Gossip off
level: 2
case: deployment
complaint: silenced
stage: delivery
exercise: silence-sync
answers: {where: cluster}
title: Gossip was switched off on {{alertmanager-2}}
text: >-
  An empty `--cluster.listen-address` disables the cluster, whatever `--cluster.peer` says. So the silence never
  reached {{alertmanager-2}}, which paged.
hint: Count the members on both Alertmanagers. Then read their logs and flags.
edits:
  - {at: alertmanager-2, args: {cluster.listen-address: ""}}
evidence:
  - 'cluster\.listen-address=$'
  - '^alertmanager-2 .*alertmanager_cluster_enabled 0'
  - 'alertmanager_cluster_members 1$'
  - 'log: .*refresh result=failure'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 cluster show
  prints: disabled
  repaired: 'ready'
warning: >-
  alertmanager_cluster_members < 2
