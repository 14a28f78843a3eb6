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
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --cluster.peer=alertmanager-2:9094
  # Publishes no port.
  exporter:
    <<: *defaults
    image: busybox:1
    command: sh -c 'echo cranes 3 >/tmp/metrics.txt; exec httpd -f -p 9100 -h /tmp'

  prometheus-2:
    restart: unless-stopped
    cap_drop:
      - ALL
    image: prom/prometheus:v3.5.3
    volumes:
      - ./conf:/etc/prometheus:ro
      - samples-2:/prometheus
    ports:
      - "127.0.0.1:9091:9090"

  alertmanager-2:
    restart: unless-stopped
    cap_drop:
      - ALL
    image: prom/alertmanager:v0.33.1
    volumes:
      - ./conf/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - silences-2:/alertmanager
    ports:
      - "127.0.0.1:9095:9093"
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --cluster.peer=alertmanager:9094
volumes:
  samples:
  silences:
  samples-2: {}
  silences-2: {}
