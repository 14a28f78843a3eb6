name: Lonely third
level: 1
case: move
first_number: 100000
variant: trio
complaint: twice
stage: delivery
exercise: name-each-other
answers: {where: cluster}
title: The third Alertmanager had never joined
text: >-
  It got the alerts, but it had no `--cluster.peer`, and no peer named it. So it was a cluster of its own, and paged
  as well.
hint: Who sent the pages? Count the members that each sender knows.
edits:
  - {at: alertmanager-3, args: {cluster.peer: null}}
evidence:
  - '^alertmanager-3 .*alertmanager_cluster_members 1$'
  - 'alertmanager_cluster_members 2$'
  - '^alertmanager-3 flag: --cluster\.peer-name'
proof:
  run: >-
    curl -s 127.0.0.1:9094/metrics | grep ^alertmanager_cluster_members
  prints: 'alertmanager_cluster_members 2'
  repaired: 'alertmanager_cluster_members 3'
warning: >-
  alertmanager_cluster_members < 3
