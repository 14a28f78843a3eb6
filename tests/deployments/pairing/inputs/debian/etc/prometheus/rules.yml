groups:
  - name: quay
    rules:
      - {alert: Flood, expr: absent(tide), labels: {severity: page}} # must notify throughout
      - {alert: Fog, expr: absent(sight), labels: {severity: page}} # must stay silenced
      - {alert: ServerDown, expr: up == 0, for: 2m, labels: {severity: page}}
