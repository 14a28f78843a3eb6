#pragma once

// Configuration templates for a healthy HA pair, and request bodies for its Alertmanagers. The test replaces
// placeholders such as `{am1}` with ports.

#include <QByteArray>
#include <QDateTime>

namespace halab::test::running_pair {

inline const QByteArray rulesYml = R"(groups:
- name: monitoring
  rules:
  - alert: Watchdog
    expr: vector(1)
    labels: {severity: none}
  - alert: ServerDown
    expr: up == 0
    for: 1m
    labels: {severity: page}
)";

inline const QByteArray alertmanagerYml = R"(route:
  receiver: team
  group_by: [alertname]
  group_wait: 1s
  group_interval: 2m
  repeat_interval: 5m
receivers:
- name: team
  webhook_configs:
  - url: http://127.0.0.1:{hook}/
    send_resolved: true
)";

inline const QByteArray prometheusYml = R"(global:
  scrape_interval: 5s
  evaluation_interval: 1s
  external_labels: {replica: "{replica}"}
rule_files: [rules-{replica}.yml]
alerting:
  alert_relabel_configs:
  - {regex: replica, action: labeldrop}
  alertmanagers:
  - static_configs:
    - targets: ["127.0.0.1:{am1}", "127.0.0.1:{am2}"]
scrape_configs:
- job_name: monitoring
  static_configs:
  - targets: ["127.0.0.1:{p1}", "127.0.0.1:{p2}", "127.0.0.1:{am1}", "127.0.0.1:{am2}"]
)";

inline QByteArray formatIsoTime(const QDateTime& time) { return time.toString(Qt::ISODate).toLatin1(); }

/// Returns the JSON of a one-hour silence that matches {a="b"}.
inline QByteArray hourSilenceJson()
{
    const auto now = QDateTime::currentDateTimeUtc();
    return R"({"matchers":[{"name":"a","value":"b","isRegex":false,"isEqual":true}],"createdBy":"test","comment":"x",)"
           R"("startsAt":")" +
        formatIsoTime(now) + R"(","endsAt":")" + formatIsoTime(now.addSecs(3600)) + "\"}";
}

inline QByteArray namedAlertJson(const QByteArray& name, int startedSecondsAgo = 0)
{
    const auto start = QDateTime::currentDateTimeUtc().addSecs(-startedSecondsAgo);
    return R"({"labels":{"alertname":")" + name + R"("},"startsAt":")" + formatIsoTime(start) + "\"}";
}

} // namespace halab::test::running_pair
