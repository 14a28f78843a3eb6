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
- step: mend
  name: a right repair after a half one, 17500ms after the outage
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.routes, value: "[]"}
    - reload: alertmanager-1
    - stop: shop
    - wait: 15s
    - start: shop
    - wait: 17500ms
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.routes, value: "[]"}
    - reload: alertmanager-2
    - wait: 2s
    - stop: shop
    - wait: 15s
    - start: shop
  for: 15s
  ticks: [c5, c6]
- step: mend
  name: a second “firing” comes after the shop is back
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.routes, value: "[]"}
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.routes, value: "[]"}
    - reload: alertmanager-1
    - reload: alertmanager-2
    - stop: shop
    - wait: 15s
    - start: shop
    - wait: 6s
    - alert.post: {at: alertmanager-1, labels: {alertname: Late, instance: "shop:8080"}, lasts: 1m}
  for: 10s
  not: [c5]
  says: “firing” 2× instead of once
- step: mend
  name: only one Alertmanager gets a longer peer timeout
  do: [{args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 4s}}}, {restart: alertmanager-2}, {wait: 5s}, {play: {}}]
  not: [alike]
  says: Their peer timeouts differ
- step: proof
  name: the evidence is a symptom that other causes share
  do: [{answer: {id: proof, value: same-moment}}]
  for: 2s
  not: [c4]
- step: mend
  name: one Alertmanager has the web port of its peer
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.routes, value: "[]"}
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.routes, value: "[]"}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9093"}}
    - restart: alertmanager-2
    - wait: 2s
    - restart: alertmanager-1
    - wait: 8s
    - play: {}
  ticks: [c5, c6]
  not: [peers, survives]
  says: still has port 9093
