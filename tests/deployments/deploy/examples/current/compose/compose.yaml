# Two Prometheus servers and two Alertmanagers on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).

services:
  alertmanager-1:
    image: prom/alertmanager:v0.34.0
    restart: unless-stopped
    # A clean stop saves the silences and tells the other Alertmanagers.
    stop_grace_period: 1m
    hostname: alertmanager-1
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --web.external-url=http://127.0.0.1:9093
    # Both Alertmanagers know both peers. So the last one to start finds the other.
    - --cluster.peer=alertmanager-1:9094
    - --cluster.peer=alertmanager-2:9094
    # Only the web port is published. Gossip (9094, TCP and UDP) stays inside the network.
    ports: ["127.0.0.1:9093:9093"]
    volumes:
    # Mount the folder, not the file. If an editor replaces the file, the container would keep the old one.
    - ./conf:/etc/alertmanager:ro,z
    # Each Alertmanager needs its own volume, for silences and the notification log.
    - alertmanager-1:/alertmanager
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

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
    - ./conf:/etc/alertmanager:ro,z
    - alertmanager-2:/alertmanager
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

  prometheus-1:
    image: prom/prometheus:v3.13.2
    restart: unless-stopped
    # A large server needs time to stop cleanly. If it is killed, its next start is slow.
    stop_grace_period: 5m
    hostname: prometheus-1
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=15d
    - --web.external-url=http://127.0.0.1:9090
    environment:
      # Becomes the label that tells the two apart. Everything else is the same.
      REPLICA: prometheus-1
    ports: ["127.0.0.1:9090:9090"]
    volumes:
    - ./conf:/etc/prometheus:ro,z
    # Each server needs its own volume. Two servers would destroy each other's data.
    - prometheus-1:/prometheus
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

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
    - ./conf:/etc/prometheus:ro,z
    - prometheus-2:/prometheus
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

  # A mock of your pager. To see the notifications: docker compose logs --follow webhook
  webhook:
    image: busybox:1.37
    command: httpd -f -p 8080 -h /www
    volumes: ["./webhook:/www:ro,z"]
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

volumes:
  alertmanager-1:
  alertmanager-2:
  prometheus-1:
  prometheus-2:
