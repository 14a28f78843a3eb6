#!/usr/bin/env bash
set -euo pipefail
docker network inspect mon >/dev/null 2>&1 || docker network create mon

docker rm -f prometheus alertmanager 2>/dev/null || true
docker run -d --name prometheus --network mon --restart always \
  -p 127.0.0.1:9090:9090 \
  -v "$PWD/etc:/etc/prometheus" -v prometheus-data:/prometheus \
  prom/prometheus:v2.53.2
docker run -d --name alertmanager --network mon --restart always \
  -p 127.0.0.1:9093:9093 \
  -v "$PWD/etc:/etc/alertmanager" -v alertmanager-data:/alertmanager \
  prom/alertmanager:v0.27.0
