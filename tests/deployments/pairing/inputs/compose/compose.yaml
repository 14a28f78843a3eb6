# The harbour's monitoring
x-defaults: &defaults
  restart: unless-stopped
  cap_drop: [ALL]
services:
  prometheus:
    <<: *defaults
    image: prom/prometheus:v3.5.3
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./conf:/etc/prometheus:ro
      - samples:/prometheus
  alertmanager:
    <<: *defaults
    image: prom/alertmanager:v0.33.1
    ports: ["127.0.0.1:9093:9093"]
    volumes:
      - ./conf/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - silences:/alertmanager
  # Publishes no port.
  exporter:
    <<: *defaults
    image: busybox:1
    command: sh -c 'echo cranes 3 >/tmp/metrics.txt; exec httpd -f -p 9100 -h /tmp'
volumes:
  samples:
  silences:
