version: "3.9"

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "3"}

services:
  prometheus-a:
    image: prom/prometheus:v2.53.2
    hostname: prometheus-a
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --enable-feature=expand-external-labels
    environment:
      REPLICA: a
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: rules
        target: /etc/prometheus/rules.yml
    volumes: ["prometheus-a:/prometheus"]
    networks: [monitoring]
    logging: *logging
    deploy:
      placement:
        constraints: [node.labels.monitoring == a]

  prometheus-b:
    image: prom/prometheus:v2.53.2
    hostname: prometheus-b
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --enable-feature=expand-external-labels
    environment:
      REPLICA: b
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: rules
        target: /etc/prometheus/rules.yml
    volumes: ["prometheus-b:/prometheus"]
    networks: [monitoring]
    logging: *logging
    deploy:
      placement:
        constraints: [node.labels.monitoring == b]

  alertmanager:
    image: prom/alertmanager:v0.27.0
    # The task's address on this network, of the two that it has.
    entrypoint: ["/bin/sh", "-c"]
    command:
      - >-
        exec /bin/alertmanager --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager
        --cluster.advertise-address=$$(getent hosts $$HOSTNAME | cut -d' ' -f1):9094
        --cluster.peer=tasks.alertmanager:9094
    configs:
      - source: alertmanager
        target: /etc/alertmanager/alertmanager.yml
    volumes: ["alertmanager:/alertmanager"]
    networks: [monitoring]
    logging: *logging
    deploy:
      mode: global
      placement:
        constraints: [node.labels.monitoring != none]

configs:
  prometheus: {file: ./prometheus.yml}
  rules: {file: ./rules.yml}
  alertmanager: {file: ./alertmanager.yml}

volumes:
  prometheus-a:
  prometheus-b:
  alertmanager:

networks:
  monitoring:
    driver: overlay
