// Tests that reading the example Kubernetes and operator exports yields the expected deployment.

#include "deploy/sources/source.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::examples::ofTarget;

class KubernetesExamplesTest : public QObject {
    Q_OBJECT

    static std::vector<std::string> namesOf(const std::vector<const Server*>& servers)
    {
        std::vector<std::string> out;
        for (const Server* server : servers)
            out.push_back(server->name);
        return out;
    }
    static const Resource* resource(const Deployment& deployment, Kind kind)
    {
        for (const Resource& one : deployment.resources)
            if (one.kind == kind)
                return &one;
        return nullptr;
    }

private Q_SLOTS:
    void theServersOfManifests()
    {
        const auto reading = readDeployment(ofTarget("kubernetes"));
        QVERIFY2(reading.errors.empty(), reading.errors.empty() ? "" : reading.errors.front().toString().c_str());
        const auto& deployment = reading.deployment;
        QCOMPARE(namesOf(deployment.ofKind(Kind::Alertmanager)),
            (std::vector<std::string>{"alertmanager-1", "alertmanager-2"}));
        QCOMPARE(
            namesOf(deployment.ofKind(Kind::Prometheus)), (std::vector<std::string>{"prometheus-1", "prometheus-2"}));

        const Server& alertmanager = *deployment.server("alertmanager-2");
        QCOMPARE(alertmanager.version, (Version{.major = 0, .minor = 34, .patch = 0}));
        QCOMPARE(alertmanager.place.file, std::string("alertmanager.yaml"));
        QCOMPARE(alertmanager.flag("cluster.label")->value, std::string("monitoring/alertmanager"));
        QVERIFY(!alertmanager.flag("cluster.advertise-address")->known); // the pod's address
        QCOMPARE(alertmanager.flagsNamed("cluster.peer").size(), 2U);
        QVERIFY(std::ranges::find(alertmanager.names, "alertmanager-2.alertmanager.monitoring") !=
            alertmanager.names.end());
        QVERIFY(alertmanager.alertmanager);
        QCOMPARE(alertmanager.alertmanager->receivers.size(), 2U);
        QCOMPARE(alertmanager.data.outlivesServer, Answer::Yes);
        QVERIFY(alertmanager.data.identity != deployment.server("alertmanager-1")->data.identity);
        QCOMPARE(alertmanager.gossipWays.size(), 1U);
        QVERIFY(alertmanager.gossipWays.front().tcp && alertmanager.gossipWays.front().udp);

        const Server& prometheus = *deployment.server("prometheus-1");
        QCOMPARE(prometheus.environment.at("REPLICA").value, std::string("prometheus-1"));
        QVERIFY(prometheus.prometheus);
        QCOMPARE(prometheus.prometheus->alerts.size(), 7U);
        QVERIFY(prometheus.prometheus->areRulesKnown && prometheus.prometheus->missingRuleFiles.empty());
        QCOMPARE(prometheus.prometheus->place.file, std::string("conf/prometheus.yml"));
        QVERIFY(!prometheus.file("/etc/prometheus/prometheus.yml")->isMountedAlone);
    }

    void whatStandsAroundThem()
    {
        const auto reading = readDeployment(ofTarget("kubernetes"));
        const auto& deployment = reading.deployment;
        for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager}) {
            const auto* one = resource(deployment, kind);
            QVERIFY(one != nullptr);
            QCOMPARE(one->replicas, 2);
            QCOMPARE(one->areKeptApart, Resource::Apart::Required);
            QCOMPARE(one->mayBeDrainedTogether, Answer::No);
            QVERIFY(one->isKubernetes);
        }
        QCOMPARE(deployment.fronts.size(), 3U);
        const auto front = [&](std::string_view name) {
            return *std::ranges::find_if(
                deployment.fronts, [&](const Front& one) { return one.names.front() == name; });
        };
        QCOMPARE(front("alertmanager").leads, Front::Leads::ToEach);
        QCOMPARE(front("alertmanager").namesTheUnready, Answer::Yes);
        QCOMPARE(front("prometheus-query").leads, Front::Leads::ToAnyOne);
        QCOMPARE(front("prometheus-query").keepsToOne, Answer::Yes);
        QCOMPARE(front("prometheus-query").servers, (std::vector<std::string>{"prometheus-1", "prometheus-2"}));

        const auto& site = deployment.servers.front().site;
        QVERIFY(!deployment.mayBeElsewhere(site, "alertmanager-3.alertmanager"));
        QVERIFY(!deployment.mayBeElsewhere(site, "alertmanagr"));
        QVERIFY(deployment.mayBeElsewhere(site, "alertmanager.other-namespace"));
    }

    void theServersOfTheOperator()
    {
        const auto reading = readDeployment(ofTarget("operator"));
        const auto& deployment = reading.deployment;
        QCOMPARE(namesOf(deployment.ofKind(Kind::Alertmanager)),
            (std::vector<std::string>{"alertmanager-ha-0", "alertmanager-ha-1", "alertmanager-ha-2"}));
        QCOMPARE(namesOf(deployment.ofKind(Kind::Prometheus)),
            (std::vector<std::string>{"prometheus-ha-0", "prometheus-ha-1"}));

        // The operator adds these settings implicitly.
        const Server& alertmanager = *deployment.server("alertmanager-ha-0");
        QCOMPARE(alertmanager.flagsNamed("cluster.peer").size(), 3U);
        QCOMPARE(alertmanager.flag("cluster.label")->value, std::string("monitoring/ha"));
        QCOMPARE(alertmanager.flag("cluster.reconnect-timeout")->value, std::string("5m"));
        QVERIFY(alertmanager.alertmanager && alertmanager.alertmanager->receiver("heartbeat") != nullptr);
        QCOMPARE(alertmanager.alertmanager->receivers.front().name.place.file, std::string("alertmanager.yaml"));

        const auto& setup = *deployment.server("prometheus-ha-1")->prometheus;
        QCOMPARE(setup.externalLabels.at("replica").value, std::string("prometheus-ha-1"));
        QCOMPARE(setup.alertRelabelling.size(), 1U);
        QCOMPARE(setup.alerts.size(), 7U);
        QVERIFY(setup.areRulesKnown && setup.areJobsKnown);
        QCOMPARE(setup.jobs.size(), 1U);
        QCOMPARE(setup.jobs.front().targets.fixed.size(), 5U);
        QCOMPARE(setup.alertmanagers.size(), 1U);
        QCOMPARE(setup.alertmanagers.front().targets.fixed.size(), 3U); // every pod behind the Service
        for (const Resource& one : deployment.resources) {
            QCOMPARE(one.areKeptApart, Resource::Apart::Required);
            QCOMPARE(one.mayBeDrainedTogether, Answer::No);
        }
    }
};

HALAB_TEST(KubernetesExamplesTest, "kubernetes_examples")
#include "kubernetes_examples_test.moc"
