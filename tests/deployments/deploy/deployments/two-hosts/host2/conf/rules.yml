groups: [{name: a, rules: [{alert: Watchdog, expr: vector(1)}, {alert: Down, expr: up == 0, for: 1m}]}]
