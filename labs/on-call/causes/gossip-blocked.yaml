name: Gossip blocked
level: 1
complaint: twice
stage: delivery
exercise: split-brain
answers: {where: network, machine: both}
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
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep ^alertmanager_cluster_members
  prints: alertmanager_cluster_members 1
  repaired: 'alertmanager_cluster_members 2'
warning: >-
  alertmanager_cluster_members < 2
