global:
  scrape_interval: 15s
  external_labels:
    cluster: shop
    __replica__: ${REPLICA}
remote_write:
- url: http://mimir:9009/api/v1/push
  headers: {X-Scope-OrgID: shop}
scrape_configs:
- job_name: prometheus
  static_configs: [{targets: ['prometheus-1:9090', 'prometheus-2:9090']}]
- job_name: shop
  static_configs: [{targets: ['shop-1:8080', 'shop-2:8080']}]
