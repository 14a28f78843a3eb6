# One file for both Prometheus servers: they only differ in the variable REPLICA.
global:
  scrape_interval: 30s
  scrape_timeout: 10s
  # As often as a scrape brings something new; the default would be 1m.
  evaluation_interval: 30s
  external_labels:
    cluster: high-availability
    # Tells the two apart wherever their data meets (remote write, Thanos, federation), and lets them scrape at
    # different moments.
    replica: ${REPLICA}

alerting:
  alert_relabel_configs:
  # An Alertmanager takes alerts for the same only if all their labels are: without this line all would come twice.
  - regex: replica
    action: labeldrop
  alertmanagers:
  - static_configs:
    # Every Alertmanager by its own name, on its web port. No load balancer: alerts do not travel between Alertmanagers.
    - targets:
      - alertmanager-1:9093
      - alertmanager-2:9093

rule_files:
- rules.yml
- ha.yml

scrape_configs:
- job_name: prometheus
  static_configs:
  # Each Prometheus watches the other one, and both watch the Alertmanagers.
  - targets:
    - prometheus-1:9090
    - prometheus-2:9090
    - alertmanager-1:9093
    - alertmanager-2:9093
