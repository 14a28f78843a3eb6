services:
  prometheus-1: &prometheus
    image: prom/prometheus:v3.5.0
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=6h
    environment: {REPLICA: one}
    volumes: [./prometheus:/etc/prometheus:ro, "one:/prometheus"]
    depends_on: [mimir]
  prometheus-2:
    <<: *prometheus
    environment: {REPLICA: two}
    volumes: [./prometheus:/etc/prometheus:ro, "two:/prometheus"]
  mimir:
    image: grafana/mimir:2.13.0
    command: [-config.file=/etc/mimir/mimir.yaml]
    volumes: [./mimir:/etc/mimir:ro, "mimir:/data"]
volumes: {one: , two: , mimir: }
