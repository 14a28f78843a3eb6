apiVersion: v1
kind: Secret
metadata: {name: alertmanager-main, namespace: monitoring}
stringData:
  alertmanager.yaml: |-
    "global":
      "resolve_timeout": "5m"
    "route":
      "group_by": ["namespace"]
      "group_interval": "5m"
      "group_wait": "30s"
      "receiver": "Default"
      "repeat_interval": "12h"
      "routes":
      - "matchers": ["alertname = Watchdog"]
        "receiver": "Watchdog"
        "repeat_interval": "5m"
      - "matchers": ["alertname = InfoInhibitor"]
        "receiver": "null"
    "receivers":
    - "name": "Default"
      "webhook_configs": [{"url": "https://alerts.example.com/hook"}]
    - "name": "Watchdog"
      "webhook_configs": [{"url": "https://hc-ping.com/aaa"}]
    - "name": "null"
