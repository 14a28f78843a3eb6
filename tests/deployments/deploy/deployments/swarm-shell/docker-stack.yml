version: "3.9"
services:
  alertmanager1: &am
    image: prom/alertmanager:v0.27.0
    hostname: alertmanager1
    networks: [mon]
    configs: [{source: am, target: /etc/alertmanager/alertmanager.yml}]
    entrypoint: ["/bin/sh", "-c"]
    command:
      - exec /bin/alertmanager --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager --cluster.advertise-address=$$(hostname -i | awk '{print $$1}'):9094 --cluster.peer=alertmanager1:9094 --cluster.peer=alertmanager2:9094
    volumes: ["am1:/alertmanager"]
    deploy: {placement: {constraints: ["node.labels.mon == 1"]}}
  alertmanager2:
    <<: *am
    hostname: alertmanager2
    volumes: ["am2:/alertmanager"]
    deploy: {placement: {constraints: ["node.labels.mon == 2"]}}
configs: {am: {file: ./alertmanager.yml}}
networks: {mon: {driver: overlay, attachable: true}}
volumes: {am1: {}, am2: {}}
