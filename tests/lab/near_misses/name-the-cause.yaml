# What looks like the right deed and is not.
- step: observe
  name: the shop is stopped
  do: [{stop: {node: shop}}, {wait: 15s}, {start: {node: shop}}]
  not: [c1, c2]

- step: mend
  name: the app is stopped, and the cause is still there
  do: [{stop: {node: app}}, {wait: 15s}, {start: {node: app}}]
  not: [c5, c6]

- step: mend
  name: nothing was repaired
  do: [{stop: {node: shop}}, {wait: 15s}, {start: {node: shop}}]
  not: [c5]
- step: mend
  name: the shop is only restarted
  do: [{restart: shop}]
  for: 20s
  not: [c5, c6]
