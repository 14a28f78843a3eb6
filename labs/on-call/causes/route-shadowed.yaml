complaint: missing
stage: routing
exercise: build-a-pair
title: An earlier route took the alert to the chat
text: >-
  The route for the team {{sales}} stands above the one for the pager. The first matching route wins, unless it has
  `continue: true`.
hint: Take the labels of the alert through the routes, from the top.
edits:
  - at: [alertmanager-1, alertmanager-2]
    file: alertmanager.yml
    replace: data|qa
    with: data|sales|qa
proof:
  run: >-
    amtool --alertmanager.url=http://127.0.0.1:9094 config show | grep -B2 team=
  prints: data|sales
