config_file: alertmanager.yml
rule_files: [rules.yml]
tests:
  - name: a page inhibits the warnings of its instance
    alerts:
      - labels: {alertname: HostDown, severity: page, team: db, instance: db-1}
        expected_receivers: [pager, db-chat]
      - labels: {alertname: DiskFull, severity: warning, instance: db-1}
        expected_inhibited: true

  - name: nobody reads the chat on Sundays
    at: 2026-03-01T10:00:00+01:00
    alerts:
      - labels: {alertname: SlowQuery, severity: info, team: db}
        expected_muted: true
    expected_notifications: []

  - name: a host that is down pages after 7m30s
    duration: 15m
    input_series:
      - {series: 'up{instance="db-1", team="db"}', values: 1 1 0x13}
    expected_notifications:
      - {receiver: pager, after: 7m, within: 7m30s}
      - {receiver: db-chat, contains: "text: db-1 is down"}
