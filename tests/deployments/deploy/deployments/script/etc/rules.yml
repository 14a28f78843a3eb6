groups: [{name: all, rules: [{alert: Down, expr: up == 0, for: 2m}, {alert: Watchdog, expr: vector(1)}]}]
