#include "deploy/describe_deployment.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using test::describeServers;

/// Tests that reading the exports in examples/ yields the expected servers.
class ExamplesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsExpectedServers_data()
    {
        QTest::addColumn<QStringList>("propertyNames");
        QTest::addColumn<QStringList>("servers");
        const auto row = [](const char* name, const QStringList& asked, const QStringList& servers) {
            QTest::newRow(name) << asked << servers;
        };
        row("docker", {"kind", "version", "names", "address", "ports", "data"},
            {"alertmanager-1: A | 0.34.0 | alertmanager-1 | yes | 127.0.0.1:9093:9093t | /alertmanager yes",
                "alertmanager-2: A | 0.34.0 | alertmanager-2 | yes | 127.0.0.1:9094:9093t | /alertmanager yes",
                "prometheus-1: P | 3.13.2 | prometheus-1 | yes | 127.0.0.1:9090:9090t | /prometheus yes",
                "prometheus-2: P | 3.13.2 | prometheus-2 | yes | 127.0.0.1:9091:9090t | /prometheus yes",
                "webhook: - | 1.37.0 | webhook | yes |  | "});
        row("docker ", {"flags"},
            {"alertmanager-1: config.file=/etc/alertmanager/alertmanager.yml storage.path=/alertmanager "
             "web.external-url=http://127.0.0.1:9093 cluster.peer=alertmanager-1:9094 cluster.peer=alertmanager-2:9094",
                "alertmanager-2: config.file=/etc/alertmanager/alertmanager.yml storage.path=/alertmanager "
                "web.external-url=http://127.0.0.1:9094 cluster.peer=alertmanager-1:9094 "
                "cluster.peer=alertmanager-2:9094",
                "prometheus-1: config.file=/etc/prometheus/prometheus.yml storage.tsdb.path=/prometheus "
                "storage.tsdb.retention.time=15d web.external-url=http://127.0.0.1:9090",
                "prometheus-2: config.file=/etc/prometheus/prometheus.yml storage.tsdb.path=/prometheus "
                "storage.tsdb.retention.time=15d web.external-url=http://127.0.0.1:9091",
                "webhook: f= p=8080 h= …"});
        row("compose", {"kind", "version", "names", "env", "address", "ports", "data"},
            {"alertmanager-1: A | 0.34.0 | alertmanager-1 |  | yes | 127.0.0.1:9093:9093t | /alertmanager yes",
                "alertmanager-2: A | 0.34.0 | alertmanager-2 |  | yes | 127.0.0.1:9094:9093t | /alertmanager yes",
                "prometheus-1: P | 3.13.2 | prometheus-1 | REPLICA=prometheus-1 | yes | 127.0.0.1:9090:9090t | "
                "/prometheus yes",
                "prometheus-2: P | 3.13.2 | prometheus-2 | REPLICA=prometheus-2 | yes | 127.0.0.1:9091:9090t | "
                "/prometheus yes",
                "webhook: - | 1.37.0 | webhook |  | yes |  | "});
        row("compose ", {"files"},
            {"alertmanager-1: /etc/alertmanager/alertmanager.yml /etc/alertmanager/ha.yml "
             "/etc/alertmanager/prometheus.yml /etc/alertmanager/rules.yml",
                "alertmanager-2: /etc/alertmanager/alertmanager.yml /etc/alertmanager/ha.yml "
                "/etc/alertmanager/prometheus.yml /etc/alertmanager/rules.yml",
                "prometheus-1: /etc/prometheus/alertmanager.yml /etc/prometheus/ha.yml /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules.yml",
                "prometheus-2: /etc/prometheus/alertmanager.yml /etc/prometheus/ha.yml /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules.yml",
                "webhook: "});
        row("compose-two-machines", {"machine", "names", "address", "gossip", "data"},
            {"alertmanager-1: machine-1 | alertmanager 192.0.2.11 alertmanager-1 prometheus-1 | no | "
             "192.0.2.11:9094:9094tu | /alertmanager yes",
                "prometheus-1: machine-1 | prometheus 192.0.2.11 alertmanager-1 prometheus-1 | yes |  | /prometheus "
                "yes",
                "alertmanager-2: machine-2 | alertmanager 192.0.2.12 alertmanager-2 prometheus-2 | no | "
                "192.0.2.12:9094:9094tu | /alertmanager yes",
                "prometheus-2: machine-2 | prometheus 192.0.2.12 alertmanager-2 prometheus-2 | yes |  | "
                "/prometheus yes"});
        row("compose-two-machines ", {"flags", "env"},
            {"alertmanager-1: config.file=/etc/alertmanager/alertmanager.yml storage.path=/alertmanager "
             "web.external-url=http://192.0.2.11:9093 cluster.advertise-address=192.0.2.11:9094 "
             "cluster.peer=192.0.2.12:9094 | ",
                "prometheus-1: config.file=/etc/prometheus/prometheus.yml storage.tsdb.path=/prometheus "
                "storage.tsdb.retention.time=15d web.external-url=http://192.0.2.11:9090 | REPLICA=prometheus-1",
                "alertmanager-2: config.file=/etc/alertmanager/alertmanager.yml storage.path=/alertmanager "
                "web.external-url=http://192.0.2.12:9093 cluster.advertise-address=192.0.2.12:9094 "
                "cluster.peer=192.0.2.11:9094 | ",
                "prometheus-2: config.file=/etc/prometheus/prometheus.yml storage.tsdb.path=/prometheus "
                "storage.tsdb.retention.time=15d web.external-url=http://192.0.2.12:9090 | REPLICA=prometheus-2"});
        row("debian", {"machine", "names", "data", "files"},
            {"prometheus-1: machine-1 | 192.0.2.11 prometheus-1 alertmanager-1 | /var/lib/prometheus/metrics2/ yes | "
             "/etc/prometheus/alertmanager.yml /etc/prometheus/ha.yml /etc/prometheus/prometheus.yml "
             "/etc/prometheus/rules.yml",
                "alertmanager-1: machine-1 | 192.0.2.11 prometheus-1 alertmanager-1 | "
                "/var/lib/prometheus/alertmanager/ "
                "yes | /etc/prometheus/alertmanager.yml /etc/prometheus/ha.yml /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules.yml",
                "prometheus-2: machine-2 | 192.0.2.12 prometheus-2 alertmanager-2 | /var/lib/prometheus/metrics2/ yes "
                "| "
                "/etc/prometheus/alertmanager.yml /etc/prometheus/ha.yml /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules.yml",
                "alertmanager-2: machine-2 | 192.0.2.12 prometheus-2 alertmanager-2 | "
                "/var/lib/prometheus/alertmanager/ "
                "yes | /etc/prometheus/alertmanager.yml /etc/prometheus/ha.yml /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules.yml"});
        row("debian ", {"flags"},
            {"prometheus-1: web.listen-address=192.0.2.11:9090 storage.tsdb.retention.time=15d "
             "enable-feature=expand-external-labels config.file=/etc/prometheus/prometheus.yml",
                "alertmanager-1: web.listen-address=192.0.2.11:9093 cluster.listen-address=192.0.2.11:9094 "
                "cluster.advertise-address=192.0.2.11:9094 cluster.peer=192.0.2.11:9094 cluster.peer=192.0.2.12:9094 "
                "config.file=/etc/prometheus/alertmanager.yml",
                "prometheus-2: web.listen-address=192.0.2.12:9090 storage.tsdb.retention.time=15d "
                "enable-feature=expand-external-labels config.file=/etc/prometheus/prometheus.yml",
                "alertmanager-2: web.listen-address=192.0.2.12:9093 cluster.listen-address=192.0.2.12:9094 "
                "cluster.advertise-address=192.0.2.12:9094 cluster.peer=192.0.2.11:9094 cluster.peer=192.0.2.12:9094 "
                "config.file=/etc/prometheus/alertmanager.yml"});
    }
    void readsExpectedServers()
    {
        QFETCH(QStringList, propertyNames);
        QFETCH(QStringList, servers);
        const auto target = QString(QTest::currentDataTag()).trimmed().toStdString();
        const auto input = deploy::readDeployment(test::examples::filesForTarget(target));
        std::vector<std::string> properties;
        for (const auto& propertyName : propertyNames)
            properties.push_back(propertyName.toStdString());
        const auto found = describeServers(input.deployment, properties);
        for (qsizetype i = 0; i < servers.size() && std::size_t(i) < found.size(); ++i)
            QCOMPARE(found[std::size_t(i)], servers[i].toStdString());
        QCOMPARE(qsizetype(found.size()), servers.size());
        QVERIFY(input.errors.empty());
        // The configuration of every server was found and parsed.
        for (const auto& server : input.deployment.servers) {
            QCOMPARE(server.prometheus.has_value(), server.kind == deploy::ServerKind::Prometheus);
            QCOMPARE(server.alertmanager.has_value(), server.kind == deploy::ServerKind::Alertmanager);
        }
    }
};

HALAB_TEST(ExamplesTest, "examples")
#include "examples_test.moc"
