services:
  victoriametrics:
    image: victoriametrics/victoria-metrics:v1.102.1
    command: ["--storageDataPath=/storage", "--retentionPeriod=12"]
    volumes: ["vm:/storage"]
  vmagent:
    image: victoriametrics/vmagent:v1.102.1
    command: ["--promscrape.config=/etc/prometheus/prometheus.yml", "--remoteWrite.url=http://victoriametrics:8428/api/v1/write"]
    volumes: ["./prometheus.yml:/etc/prometheus/prometheus.yml:ro"]
  vmalert:
    image: victoriametrics/vmalert:v1.102.1
    command:
    - --datasource.url=http://victoriametrics:8428
    - --notifier.url=http://alertmanager-a:9093
    - --notifier.url=http://alertmanager-b:9093
    - --rule=/etc/alerts/*.yml
    volumes: ["./alerts:/etc/alerts:ro"]
  alertmanager-a:
    image: prom/alertmanager:v0.27.0
    command: [--config.file=/config/alertmanager.yml, --storage.path=/alertmanager, --cluster.peer=alertmanager-b:9094]
    volumes: ["./alertmanager:/config:ro", "am-a:/alertmanager"]
  alertmanager-b:
    image: prom/alertmanager:v0.27.0
    command: [--config.file=/config/alertmanager.yml, --storage.path=/alertmanager, --cluster.peer=alertmanager-a:9094]
    volumes: ["./alertmanager:/config:ro", "am-b:/alertmanager"]
volumes: {vm: , am-a: , am-b: }
