#!/bin/sh
docker run -d --net=host --name prometheus --restart unless-stopped -e REPLICA=host1 -v /opt/mon/prometheus:/etc/prometheus -v /data/prometheus:/prometheus prom/prometheus:v3.5.0 --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus
docker run -d --net=host --name alertmanager --restart unless-stopped -v /opt/mon/alertmanager:/etc/alertmanager -v /data/alertmanager:/alertmanager prom/alertmanager:v0.28.1 --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager --cluster.advertise-address=10.1.1.1:9094 --cluster.peer=10.1.1.2:9094
