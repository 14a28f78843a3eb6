services:
  prometheus:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
    ports: ["10.1.1.1:9090:9090"]
    environment: {REPLICA: host1}
    volumes: ["./conf:/etc/prometheus", "data:/prometheus"]
  alertmanager:
    image: prom/alertmanager:v0.28.1
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --cluster.advertise-address=10.1.1.1:9094
    - --cluster.peer=10.1.1.2:9094
    ports: ["10.1.1.1:9093:9093", "10.1.1.1:9094:9094/tcp", "10.1.1.1:9094:9094/udp"]
    volumes: ["./conf:/etc/alertmanager", "silences:/alertmanager"]
volumes: {data: , silences: }
