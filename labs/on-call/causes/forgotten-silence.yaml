name: Forgotten silence
level: 1
case: rota
complaint: missing
stage: routing
exercise: silence-sync
answers: {where: silence}
change: The test systems were silenced.
title: A forgotten silence matched too much
text: >-
  The silence was meant for test systems, and excluded `prod`. But the real value is `production`, so it muted that,
  too.
hint: Stop {{shop}}, and read the state of its alert on an Alertmanager.
setup:
  - silence.create: {at: alertmanager-1, matchers: '{team="sales", env!="prod"}', for: 720h, comment: test systems}
  - wait: 1s # until the peer has it
repair:
  - silence.expire: {at: alertmanager-1, match: {env: prod}}
evidence:
  - 'env!="prod"'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 silence query
  prints: 'env!="prod"'
