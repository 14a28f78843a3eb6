# One mistake each, made in one of the examples/, and the one rule that has to find it. The changed files still pass
# everything else that can be asked: promtool check config, amtool check-config, docker compose config,
# kustomize build, and the schemas of Compose and Kubernetes, read strictly.
#
# in      the target whose example is taken
# edits   file, the text that stands there exactly once (everywhere: true: at least once), what comes in its place
# expect  the id of the rule; what "clean" lists for the target stays as it was

# What the examples as they are must give, and nothing else.
clean:
  docker: [one-machine]
  compose: [one-machine]
  compose-two-machines: [lab-receiver-left]
  debian: [lab-receiver-left]
  kubernetes: [lab-receiver-left]
  operator: [lab-receiver-left]
  helm: [lab-receiver-left, gone-target-not-down]

cases:
- expect: replica-label-in-alerts
  in: compose
  edits:
  - {file: conf/prometheus.yml, find: "  - regex: replica\n", with: "  - regex: replicas\n"}

- expect: alertmanager-not-told
  in: compose
  edits:
  - {file: conf/prometheus.yml, find: "      - alertmanager-1:9093\n      - alertmanager-2:9093\n", with: "      - alertmanager-1:9093\n"}

- expect: cluster-not-connected
  in: compose
  edits:
  - {file: compose.yaml, everywhere: true, find: "    - --cluster.peer=alertmanager-1:9094\n    - --cluster.peer=alertmanager-2:9094\n", with: ""}

- expect: gossip-half-open
  in: compose-two-machines
  edits:
  - {file: compose.yaml, find: "    - \"${ADDRESS}:9094:9094/udp\"\n", with: ""}

- expect: gossip-half-open
  in: kubernetes
  edits:
  - {file: network-policy.yaml, find: "    - {port: gossip-udp, protocol: UDP}\n", with: ""}

- expect: advertise-address-is-a-name
  in: debian
  edits:
  - {file: machine-2/etc/default/prometheus-alertmanager, find: "--cluster.advertise-address=192.0.2.12:9094", with: "--cluster.advertise-address=alertmanager-2:9094"}

- expect: alertmanager-configs-differ
  in: debian
  edits:
  - {file: machine-2/etc/prometheus/alertmanager.yml, everywhere: true, find: "'web.hook'", with: "'pager'"}

- expect: shared-data-folder
  in: compose
  edits:
  - {file: compose.yaml, find: "    - prometheus-2:/prometheus\n", with: "    - prometheus-1:/prometheus\n"}

- expect: repeat-beyond-retention
  in: compose
  edits:
  - {file: conf/alertmanager.yml, find: "repeat_interval: 4h", with: "repeat_interval: 7d"}

- expect: flush-before-last-in-line
  in: compose
  edits:
  - {file: conf/alertmanager.yml, find: "group_interval: 5m", with: "group_interval: 10s"}

- expect: no-dead-mans-switch
  in: compose
  edits:
  - {file: conf/ha.yml, find: "expr: vector(1)", with: "expr: absent(up)"}

- expect: same-node
  in: kubernetes
  edits:
  - {file: prometheus.yaml, find: "        podAntiAffinity:\n", with: "        podAffinity:\n"}

- expect: drained-together
  in: kubernetes
  edits:
  - {file: alertmanager.yaml, find: "  maxUnavailable: 1\n", with: "  maxUnavailable: 2\n"}

- expect: killed-while-replaying
  in: kubernetes
  edits:
  - {file: prometheus.yaml, find: "failureThreshold: 60\n", with: "failureThreshold: 6\n"}

- expect: same-external-labels
  in: compose
  edits:
  - {file: conf/prometheus.yml, find: "replica: ${REPLICA}", with: "replica: a"}

- expect: replica-variable-unset
  in: compose
  edits:
  - {file: compose.yaml, find: "      REPLICA: prometheus-2\n", with: "      REPLICAS: prometheus-2\n"}

- expect: gone-target-not-down
  in: kubernetes
  edits:
  - file: conf/prometheus.yml
    find: "  - targets:\n    - prometheus-1.prometheus:9090\n    - prometheus-2.prometheus:9090\n    - alertmanager-1.alertmanager:9093\n    - alertmanager-2.alertmanager:9093\n"
    with: "  - targets: [alertmanager-1.alertmanager:9093, alertmanager-2.alertmanager:9093]\n  dns_sd_configs:\n  - {names: [prometheus], type: A, port: 9090}\n"

- expect: prometheus-servers-differ
  in: debian
  edits:
  - {file: machine-2/etc/prometheus/rules.yml, find: "expr: up == 0", with: "expr: up{job=\"prometheus\"} == 0"}

- expect: for-shorter-than-a-scrape
  in: compose
  edits:
  - {file: conf/rules.yml, find: "for: 1m", with: "for: 10s"}
  - {file: conf/prometheus.yml, find: "evaluation_interval: 30s", with: "evaluation_interval: 10s"}

- expect: path-prefix-missing
  in: compose
  edits:
  - {file: compose.yaml, find: "http://127.0.0.1:9094", with: "http://127.0.0.1:9094/alertmanager"}

- expect: file-mounted-alone
  in: compose
  edits:
  - {file: compose.yaml, find: "    - ./conf:/etc/alertmanager:ro\n    - alertmanager-2:/alertmanager\n", with: "    - ./conf/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro\n    - alertmanager-2:/alertmanager\n"}

- expect: cluster-without-a-label
  in: kubernetes
  edits:
  - {file: alertmanager.yaml, find: "        - --cluster.label=monitoring/alertmanager\n", with: ""}

- expect: peer-names-equal
  in: compose
  edits:
  - {file: compose.yaml, everywhere: true, find: "    - --cluster.peer=alertmanager-1:9094\n", with: "    - --cluster.peer=alertmanager-1:9094\n    - --cluster.peer-name=alertmanager\n"}

- expect: chart-ignores-it
  in: helm
  edits:
  - {file: values.yaml, find: "  config:\n    global:\n", with: "  stringConfig: |\n    global:\n"}

- expect: single budget-blocks-drains
  in: helm
  edits:
  - {file: values.yaml, find: "    replicas: 2\n", with: ""}
