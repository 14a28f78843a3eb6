# Two Prometheus servers and two Alertmanagers on one machine. One machine is good for trying; for a pair that
# survives the loss of a machine, put one of each on two machines (see README.md).

services:
  alertmanager-1:
    image: prom/alertmanager:v0.34.0
    restart: unless-stopped
    # A clean exit tells the peer goodbye and saves the silences.
    stop_grace_period: 1m
    hostname: alertmanager-1
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --web.external-url=http://127.0.0.1:9093
    # Both peers on both: whoever starts last finds the other.
    - --cluster.peer=alertmanager-1:9094
    - --cluster.peer=alertmanager-2:9094
    # Only the web port is published. Gossip (9094, TCP and UDP) stays inside the network.
    ports: ["127.0.0.1:9093:9093"]
    volumes:
    # The folder, not the file: an editor that replaces a file would leave the container with the old one.
    - ./conf:/etc/alertmanager:ro
    # A volume each: it holds the silences and the list of what was sent.
    - alertmanager-1:/alertmanager

  alertmanager-2:
    image: prom/alertmanager:v0.34.0
    restart: unless-stopped
    stop_grace_period: 1m
    hostname: alertmanager-2
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --web.external-url=http://127.0.0.1:9094
    - --cluster.peer=alertmanager-1:9094
    - --cluster.peer=alertmanager-2:9094
    ports: ["127.0.0.1:9094:9093"]
    volumes:
    - ./conf:/etc/alertmanager:ro
    - alertmanager-2:/alertmanager

  prometheus-1:
    image: prom/prometheus:v3.13.2
    restart: unless-stopped
    # A clean exit of a large server takes its time; after a kill the next start is slow.
    stop_grace_period: 5m
    hostname: prometheus-1
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=15d
    - --web.external-url=http://127.0.0.1:9090
    environment:
      # Becomes the label that tells the two apart; everything else is the same.
      REPLICA: prometheus-1
    ports: ["127.0.0.1:9090:9090"]
    volumes:
    - ./conf:/etc/prometheus:ro
    # A volume each: two servers on one TSDB folder would destroy it.
    - prometheus-1:/prometheus

  prometheus-2:
    image: prom/prometheus:v3.13.2
    restart: unless-stopped
    stop_grace_period: 5m
    hostname: prometheus-2
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=15d
    - --web.external-url=http://127.0.0.1:9091
    environment:
      REPLICA: prometheus-2
    ports: ["127.0.0.1:9091:9090"]
    volumes:
    - ./conf:/etc/prometheus:ro
    - prometheus-2:/prometheus

  # Takes the place of your pager: docker compose logs --follow webhook
  webhook:
    image: busybox:1.37
    command: httpd -f -p 8080 -h /www
    volumes: ["./webhook:/www:ro"]

volumes:
  alertmanager-1:
  alertmanager-2:
  prometheus-1:
  prometheus-2:
