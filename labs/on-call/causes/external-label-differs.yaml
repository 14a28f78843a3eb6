name: External label
level: 2
case: deployment
complaint: silenced
stage: sending
exercise: one-label-too-many
answers: {where: labels}
title: "{{prometheus-2}} gave the alert another label"
text: >-
  Its external label said `prod` instead of `production`. Its alert was therefore a different one, which the silence
  did not match.
hint: Compare the labels of the first page with the matchers of the silence.
edits:
  - at: prometheus-2
    file: prometheus.yml
    replace: 'env: production'
    with: 'env: prod'
evidence:
  - 'env: prod$'
  - 'env="prod"'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 alert -o extended
  prints: 'env="prod"'
