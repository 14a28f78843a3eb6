# One Prometheus and one Alertmanager on each of two machines. Use the same file on both. Start it with ./compose.sh.

services:
  alertmanager:
    image: prom/alertmanager:v0.34.2
    restart: unless-stopped
    stop_grace_period: 1m
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --web.external-url=http://${ADDRESS}:9093
    # The other machines reach this Alertmanager at this address. The default is the container's own address, which
    # they cannot reach. It must be an IP address, not a name.
    - --cluster.advertise-address=${ADDRESS}:9094
    - --cluster.peer=${PEER}:9094
    networks: {default: {aliases: ["${ALERTMANAGER_HOST:?use ./compose.sh}"]}}
    ports:
    - "${ADDRESS}:9093:9093"
    # Gossip needs both: UDP for probes, TCP for full state syncs. With only one, the Alertmanagers lose each other.
    - "${ADDRESS}:9094:9094/tcp"
    - "${ADDRESS}:9094:9094/udp"
    volumes:
    - ./conf:/etc/alertmanager:ro,z
    - alertmanager:/alertmanager
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

  prometheus:
    image: prom/prometheus:v3.13.5
    restart: unless-stopped
    stop_grace_period: 5m
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=15d
    - --web.external-url=http://${ADDRESS}:9090
    environment:
      REPLICA: ${REPLICA:?use ./compose.sh}
    networks: {default: {aliases: ["${PROMETHEUS_HOST:?use ./compose.sh}"]}}
    ports: ["${ADDRESS}:9090:9090"]
    # Resolves the names in the configuration files without DNS, which may have failed. The names of this machine get a
    # suffix here, so that they lead to the aliases. A request to its own published ports would pass its firewall.
    extra_hosts:
    - prometheus-1${SUFFIX_1}:${MACHINE_1:?use ./compose.sh}
    - alertmanager-1${SUFFIX_1}:${MACHINE_1}
    - prometheus-2${SUFFIX_2}:${MACHINE_2:?use ./compose.sh}
    - alertmanager-2${SUFFIX_2}:${MACHINE_2}
    volumes:
    - ./conf:/etc/prometheus:ro,z
    - prometheus:/prometheus
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

volumes:
  alertmanager:
  prometheus:
