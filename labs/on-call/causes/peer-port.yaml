name: Peer port
level: 1
case: move
complaint: twice
stage: delivery
exercise: name-each-other
answers: {where: cluster}
change: The start scripts of Alertmanager were rewritten.
title: The peers were named with their web port
text: "`--cluster.peer` had port 9093, but gossip uses 9094. The two never became a cluster, so each one paged."
hint: Count the members on both Alertmanagers. Then read their logs and flags.
edits:
  - {at: alertmanager-1, args: {cluster.peer: "alertmanager-2:9093"}}
  - {at: alertmanager-2, args: {cluster.peer: "alertmanager-1:9093"}}
evidence:
  - 'cluster\.peer=.*:9093'
  - 'alertmanager_cluster_members 1$'
  - 'log: .*Failed to join .*(:9093|invalid msgType)'
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep ^alertmanager_cluster_members
  prints: alertmanager_cluster_members 1
  repaired: 'alertmanager_cluster_members 2'
warning: >-
  alertmanager_cluster_members < 2
