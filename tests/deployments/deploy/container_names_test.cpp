// Tests the same Compose file on two machines: a service name resolves to the container on the client's own machine.

#include "deploy/sources/source.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class ContainerNamesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachPrometheusReachesItsOwnAlertmanager()
    {
        std::map<std::string, std::string> texts;
        for (const std::string machine : {"left", "right"}) {
            texts[machine + "/compose.yaml"] = "services:\n"
                                               "  prometheus:\n"
                                               "    image: prom/prometheus:v3.5.0\n"
                                               "    volumes: ['./conf:/etc/prometheus']\n"
                                               "  alertmanager:\n"
                                               "    image: prom/alertmanager:v0.28.0\n"
                                               "    volumes: ['./conf:/etc/alertmanager']\n";
            texts[machine + "/conf/alertmanager.yml"] = "route: {receiver: a}\nreceivers: [{name: a}]\n";
            texts[machine + "/conf/rules.yml"] = "groups: [{name: a, rules: [{alert: Always, expr: vector(1)}]}]\n";
            texts[machine + "/conf/prometheus.yml"] =
                "global: {evaluation_interval: 10s}\nrule_files: [rules.yml]\n"
                "alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager:9093']}]}]}\n";
        }
        halab::test::OpenedCluster cluster(
            halab::convert::makeClusterFiles(halab::deploy::readDeployment(texts).deployment, "Two machines"));
        cluster.runFor(3min);
        for (const char* from : {"left", "right"})
            for (const char* to : {"left", "right"}) {
                const int count = cluster.count(halab::kind::alertReceived, {{"from", from}, {"node", to}});
                QVERIFY2((count > 0) == (std::string_view(from) == to), cluster.labYaml());
            }
    }
};

HALAB_TEST(ContainerNamesTest, "container_names")
#include "container_names_test.moc"
