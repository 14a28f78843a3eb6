#pragma once

// Sample deployment files for tests that open a user's own cluster.

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

namespace halab::test {

/// A temporary folder for configuration files. The write functions return the path of the main file written.
class UserConfigFolder {
public:
    QString write(const QString& name, const QByteArray& text) const
    {
        auto path = m_folder.filePath(name);
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        if (file.open(QIODevice::WriteOnly))
            file.write(text);
        return path;
    }

    static QByteArray read(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Writes an alertmanager.yml with a Slack receiver, which does not exist in the lab.
    QString writeAlertmanager() const
    {
        return write(QStringLiteral("alertmanager.yml"), R"(route:
  receiver: team
  group_by: [job]
  group_wait: 2s
  group_interval: 10s
receivers:
  - name: team
    slack_configs:
      - api_url: https://hooks.slack.com/services/T000/B000/XXXX
        channel: '#alerts'
)");
    }

    /// Writes a Compose project with two Prometheus servers and two Alertmanagers. As a deliberate mistake, both
    /// Prometheus servers send alerts only to alertmanager-1.
    QString writeCompose() const
    {
        writeAlertmanager();
        write(QStringLiteral("conf/rules.yml"), R"(groups:
  - name: up
    rules:
      - alert: InstanceDown
        expr: up == 0
        for: 10s
        labels: {severity: page}
)");
        write(QStringLiteral("conf/prometheus.yml"), R"(global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules.yml]
alerting:
  alertmanagers:
    - static_configs:
        - targets:
            - alertmanager-1:9093
scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: ['prometheus-1:9090', 'prometheus-2:9090']
)");
        return write(QStringLiteral("compose.yaml"), R"(services:
  prometheus-1: &prometheus
    image: prom/prometheus:v2.42.0
    volumes: ['./conf:/etc/prometheus']
  prometheus-2: *prometheus
  alertmanager-1: &alertmanager
    image: prom/alertmanager:v0.25.0
    command: ['--config.file=/etc/alertmanager/alertmanager.yml', '--cluster.peer=alertmanager-1:9094', '--cluster.peer=alertmanager-2:9094']
    volumes: ['./alertmanager.yml:/etc/alertmanager/alertmanager.yml']
  alertmanager-2: *alertmanager
)");
    }

    QString path() const { return m_folder.path(); }

private:
    QTemporaryDir m_folder;
};

} // namespace halab::test
