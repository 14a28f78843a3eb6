name: Gossip blocked
level: 1
case: move
complaint: twice
stage: delivery
exercise: split-brain
answers: {where: network}
change: The firewall was closed for unused ports.
title: A firewall blocked the gossip port
text: >-
  The flags were right, but nothing passed on port 9094. Each Alertmanager took itself for the only one, and paged.
hint: >-
  A firewall is at work between {{alertmanager-1}} and {{alertmanager-2}}. To open it,
  {{do heal $alertmanager-1 $alertmanager-2}}.
setup:
  - block.port: {a: alertmanager-1, b: alertmanager-2, port: 9094}
repair:
  - heal: {a: alertmanager-1, b: alertmanager-2}
evidence:
  - 'alertmanager_cluster_members 1$'
  - 'log: .*Failed to join .*(timeout|timed out)'
  - 'alertmanager_cluster_(failed_peers|reconnections_failed_total|refresh_join_failed_total) [1-9]'
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep ^alertmanager_cluster_members
  prints: alertmanager_cluster_members 1
  repaired: 'alertmanager_cluster_members 2'
warning: >-
  alertmanager_cluster_members < 2
