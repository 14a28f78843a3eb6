name: Two routes
level: 2
case: rescuers
complaint: twice
stage: routing
exercise: name-the-cause
answers: {where: route}
change: A team got a route of its own.
title: Two routes led to the pager
text: >-
  The route of the team has `continue: true`, so the alert also took the next one. Each route has its own group, and
  pages by itself.
hint: Take the labels of the alert through the routes, from the top.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: '    - matchers: [team=~'
    with: "    - matchers: [team=\"sales\"]\n      receiver: pager\n      continue: true\n    - matchers: [team=~"
evidence:
  - 'continue: true'
  - 'matchers: \[team="sales"\]'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 config show | sed -E '/^(global|receivers):/,/^(route|t)/{/^ /d}'
    | amtool config routes test --config.file=/dev/stdin team=sales severity=critical
  prints: 'pager,pager'
  repaired: 'pager'
