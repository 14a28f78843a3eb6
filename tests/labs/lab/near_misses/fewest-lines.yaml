- step: goal
  name: the repair for production
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-mended.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-mended.yml}
    - args.set: {node: alertmanager-1, args: {cluster.peer: "alertmanager-2:9094"}}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - reload: prometheus-1
    - reload: prometheus-2
    - restart: alertmanager-1
    - restart: alertmanager-2
    - wait: 2s
    - play: {}
  ticks: [drill, kept, loaded]
- step: goal
  name: the short repair, on the other nodes and with the IP address of the webhook
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: receivers.0.webhook_configs.0.url, value: "http://172.18.0.8:8080"}
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-both.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-both.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.labels.replica, value: b}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - reload: prometheus-1
    - reload: prometheus-2
    - restart: alertmanager-1
    - restart: alertmanager-2
    - wait: 2s
    - play: {}
  ticks: [drill, kept, loaded]
- step: goal
  name: the Alertmanagers stay apart
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-both.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-both.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.labels.replica, value: b}
    - play: {}
  not: [drill]
  says: "With a lost alert: 0. With a duplicate: 3.\nWithout any failure"
- step: goal
  name: one machine still needs the other
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-both.yml}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.labels.replica, value: b}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - play: {}
  not: [drill]
  says: goes down
- step: goal
  name: both servers get the same external label
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-both.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-both.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels.replica, value: a}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - play: {}
  not: [kept]
  says: its own value of the external label
- step: goal
  name: the rule is deleted
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups, value: ""}
    - config.set: {node: prometheus-2, file: /etc/prometheus/rules.yml, path: groups, value: ""}
    - play: {}
  not: [drill, kept]
  says: need the rule AppDown
- step: goal
  name: each Prometheus sends only to its own machine
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.0, value: "alertmanager-1:9093"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: alerting.alertmanagers.0.static_configs.0.targets.0, value: "alertmanager-2:9093"}
    - config.set: {node: prometheus-1, file: /etc/prometheus/rules.yml, path: groups.0.rules.0.labels.replica, value: b}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - play: {}
  not: [drill]
  says: false “resolved”
- step: goal
  name: connected Alertmanagers hold different alerts
  do:
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - restart: alertmanager-2
    - wait: 2s
    - play: {}
  not: [drill]
  says: again and again
- step: goal
  name: the pair is repaired, but its notifications arrive nowhere
  do:
    - config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: receivers.0.webhook_configs.0.url, value: "http://nowhere:8080"}
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: receivers.0.webhook_configs.0.url, value: "http://nowhere:8080"}
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, source: prometheus-a-mended.yml}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, source: prometheus-b-mended.yml}
    - args.set: {node: alertmanager-2, args: {cluster.peer: "alertmanager-1:9094"}}
    - play: {}
  not: [drill]
- step: goal
  name: the duplicates go to the app
  do:
    - config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: receivers.0.webhook_configs.0.url, value: "http://app:8080"}
    - play: {}
  for: 500ms
  not: [kept]
  says: address of the webhook
