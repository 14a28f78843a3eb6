# One Prometheus and one Alertmanager for each of two machines. The same file on both; .env says which machine it is.

services:
  alertmanager:
    image: prom/alertmanager:v0.34.0
    restart: unless-stopped
    stop_grace_period: 1m
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --web.external-url=http://${ADDRESS}:9093
    # What the other machine is told to answer to. Without it that would be the container's own address, which
    # nobody outside can reach. It has to be an address; a name is not taken.
    - --cluster.advertise-address=${ADDRESS}:9094
    - --cluster.peer=${PEER}:9094
    ports:
    - "${ADDRESS}:9093:9093"
    # Both, or the members keep losing each other: probes go over UDP, whole states over TCP.
    - "${ADDRESS}:9094:9094/tcp"
    - "${ADDRESS}:9094:9094/udp"
    volumes:
    - ./conf:/etc/alertmanager:ro
    - alertmanager:/alertmanager

  prometheus:
    image: prom/prometheus:v3.13.2
    restart: unless-stopped
    stop_grace_period: 5m
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=15d
    - --web.external-url=http://${ADDRESS}:9090
    environment:
      REPLICA: ${REPLICA:?set it in .env}
    ports: ["${ADDRESS}:9090:9090"]
    # The names of the configuration files, without a name server that may be what has failed.
    extra_hosts:
    - prometheus-1:${MACHINE_1:?set it in .env}
    - alertmanager-1:${MACHINE_1}
    - prometheus-2:${MACHINE_2:?set it in .env}
    - alertmanager-2:${MACHINE_2}
    volumes:
    - ./conf:/etc/prometheus:ro
    - prometheus:/prometheus

volumes:
  alertmanager:
  prometheus:
