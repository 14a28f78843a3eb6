# What looks like the right deed and is not.
- step: label
  name: both servers get the same label
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  for: 60s
  not: [c3]
- step: label
  name: only one server gets a label
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - reload: {node: prometheus-1}
  for: 60s
  not: [c3]
- step: label
  name: one server gets one label after the other
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - reload: {node: prometheus-1}
    - wait: 40s
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: b}"}
    - reload: {node: prometheus-1}
  for: 60s
  not: [c3]
- step: series
  name: a server has its label already, and the true answer counts
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a}"}
    - reload: {node: prometheus-1}
    - wait: 20s
    - answer: {id: series, value: "2"}
  for: 1s
  ticks: [c1]
- step: label
  name: the label has another name
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{prometheus_replica: one}"}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{prometheus_replica: two}"}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  not: [c3]
  says: Name the label
- step: label
  name: the second server gets the same labels much later, in another order
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{site: x, replica: a}"}
    - reload: {node: prometheus-1}
    - wait: 30s
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: "{replica: a, site: x}"}
    - reload: {node: prometheus-2}
  not: [c3]
  says: Both files have the same external labels
- step: label
  name: both files are the same, and take the label from the host name
  do:
    - config.set: {node: prometheus-1, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: '{replica: "${HOSTNAME}"}'}
    - config.set: {node: prometheus-2, file: /etc/prometheus/prometheus.yml, path: global.external_labels, value: '{replica: "${HOSTNAME}"}'}
    - reload: {node: prometheus-1}
    - reload: {node: prometheus-2}
  for: 20s
  ticks: [c3]
