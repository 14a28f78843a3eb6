# The deployment that try_export.sh exports. Its intervals are short, so that a lost alert or silence shows soon.
services:
  prometheus: &prometheus
    image: prom/prometheus:v3.5.3
    command: [--config.file=/etc/prometheus/prometheus.yml, --rules.alert.resend-delay=30s]
    volumes: ['./conf:/etc/prometheus']
  prometheus-2: *prometheus
  alertmanager: &alertmanager
    image: prom/alertmanager:v0.33.1
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --cluster.peer=alertmanager:9094
    - --cluster.peer=alertmanager-2:9094
    volumes: ['./conf:/etc/alertmanager']
  alertmanager-2: *alertmanager
