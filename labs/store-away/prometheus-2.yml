global:
  scrape_interval: 2s
  evaluation_interval: 2s
  external_labels:
    replica: b

remote_write:
- url: http://store:9090/api/v1/write
  queue_config:
    batch_send_deadline: 1s
    # Tiny, so that the queue fills in seconds.
    capacity: 20
    max_samples_per_send: 20

rule_files:
- rules.yml

scrape_configs:
- job_name: app
  static_configs:
  - targets:
    - app:8080
- job_name: itself
  static_configs:
  - targets:
    - localhost:9090
  metric_relabel_configs:
  - source_labels: [__name__]
    regex: prometheus_remote_storage_(samples_(pending|failed_total)|highest_timestamp_in_seconds|queue_highest_sent_timestamp_seconds)
    action: keep
