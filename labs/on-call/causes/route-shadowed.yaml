name: Shadowed route
level: 1
case: rota
complaint: missing
stage: routing
answers: {where: route}
change: Another team asked for its alerts in the chat.
title: An earlier route took the alert to the chat
text: >-
  The route for the {{sales}} team stands above the one for the pager. The first matching route wins, unless it has
  `continue: true`.
hint: Take the labels of the alert through the routes, from the top.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: data|qa
    with: data|sales|qa
evidence:
  - 'data\|sales\|qa'
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 config show | sed -E '/^(global|receivers):/,/^(route|t)/{/^ /d}'
    | amtool config routes test --config.file=/dev/stdin team=sales severity=critical
  prints: 'chat'
  repaired: 'pager'
