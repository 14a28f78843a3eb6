name: Replica label
level: 1
case: echo
complaint: twice
stage: sending
exercise: one-label-too-many
answers: {where: labels}
change: The relabeling was copied from another cluster.
title: The label replica made two alerts of one
text: >-
  `labeldrop` looked for another name, so `replica` stayed on the alerts. Alertmanager merges only alerts whose labels
  are all equal.
hint: Compare the labels of the pages that the pager got.
edits:
  - at: [prometheus-1, prometheus-2]
    file: prometheus.yml
    replace: 'regex: replica'
    with: 'regex: prometheus_replica'
evidence:
  - 'regex: prometheus_replica'
  - 'prometheus\.yml.* replica: '
  - 'replica="[ab]"'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 alert -o extended
  prints: 'replica="b"'
