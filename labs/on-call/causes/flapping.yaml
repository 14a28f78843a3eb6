name: Flapping
level: 2
case: sleep
first_number: 100000
variant: unsteady
complaint: resolved-flapping
stage: rule
answers: {where: rule}
title: One good scrape ended the alert
text: >-
  `for` delays only the start of an alert. Without `keep_firing_for`, it resolves as soon as its expression is false
  once.
hint: Which setting of a rule keeps an alert firing through a short recovery?
edits:
  - at: [prometheus-1, prometheus-2]
    file: apps.yml
    replace: "\n        keep_firing_for: 8s"
    with: ''
evidence:
  - '(apps\.yml|rules:).*(ShopDown|up\{job="shop"\}|for: 4s)'
proof:
  run: >-
    curl -s 127.0.0.1:9091/api/v1/rules | grep -o '"duration":4,"keepFiringFor":[0-9]*'
  prints: '"keepFiringFor":0'
  repaired: '"keepFiringFor":8'
