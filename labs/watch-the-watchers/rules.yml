# vector(0) == 1 is never true. Replace it with an expression that matches the summary.
groups:
- name: watchers
  rules:
  - alert: ProgramDown
    expr: vector(0) == 1
    annotations:
      summary: A Prometheus or an Alertmanager is down (job="ha")

  - alert: ClusterTooSmall
    expr: vector(0) == 1
    annotations:
      summary: An Alertmanager sees fewer than two members

  - alert: ConfigsDiffer
    expr: vector(0) == 1
    annotations:
      summary: The Alertmanagers run with different configurations

  - alert: TooFewAddresses
    expr: vector(0) == 1
    annotations:
      summary: A Prometheus knows fewer than two Alertmanagers
