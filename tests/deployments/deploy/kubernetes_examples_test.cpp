// Tests that reading the example Kubernetes and operator exports yields the expected deployment.

#include "deploy/sources/source.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::examples::filesForTarget;

class KubernetesExamplesTest : public QObject {
    Q_OBJECT

    static std::vector<std::string> namesOf(const std::vector<const DeployedServer*>& servers)
    {
        std::vector<std::string> out;
        for (const DeployedServer* server : servers)
            out.push_back(server->name);
        return out;
    }
    static const WorkloadResource* findResource(const Deployment& deployment, ServerKind kind)
    {
        for (const WorkloadResource& entry : deployment.resources)
            if (entry.kind == kind)
                return &entry;
        return nullptr;
    }

private Q_SLOTS:
    void readsServersFromManifests()
    {
        const auto input = readDeployment(filesForTarget("kubernetes"));
        QVERIFY2(input.errors.empty(), input.errors.empty() ? "" : input.errors.front().toString().c_str());
        const auto& deployment = input.deployment;
        QCOMPARE(namesOf(deployment.serversOfKind(ServerKind::Alertmanager)),
            (std::vector<std::string>{"alertmanager-1", "alertmanager-2"}));
        QCOMPARE(namesOf(deployment.serversOfKind(ServerKind::Prometheus)),
            (std::vector<std::string>{"prometheus-1", "prometheus-2"}));

        const DeployedServer& alertmanager = *deployment.server("alertmanager-2");
        QCOMPARE(alertmanager.version, (Version{.major = 0, .minor = 34, .patch = 0}));
        QCOMPARE(alertmanager.location.file, std::string("alertmanager.yaml"));
        QCOMPARE(alertmanager.flag("cluster.label")->value, std::string("monitoring/alertmanager"));
        QVERIFY(!alertmanager.flag("cluster.advertise-address")->known); // the pod's address
        QCOMPARE(alertmanager.flagsNamed("cluster.peer").size(), 2U);
        QVERIFY(std::ranges::contains(alertmanager.names, "alertmanager-2.alertmanager.monitoring"));
        QVERIFY(alertmanager.alertmanager);
        QCOMPARE(alertmanager.alertmanager->receivers.size(), 2U);
        QCOMPARE(alertmanager.storage.outlivesServer, Tristate::Yes);
        QVERIFY(alertmanager.storage.identity != deployment.server("alertmanager-1")->storage.identity);
        QCOMPARE(alertmanager.gossipIngressPorts.size(), 1U);
        QVERIFY(alertmanager.gossipIngressPorts.front().tcp && alertmanager.gossipIngressPorts.front().udp);

        const DeployedServer& prometheus = *deployment.server("prometheus-1");
        QCOMPARE(prometheus.environment.at("REPLICA").value, std::string("prometheus-1"));
        QVERIFY(prometheus.prometheus);
        QCOMPARE(prometheus.prometheus->alerts.size(), 7U);
        QVERIFY(prometheus.prometheus->areRulesKnown && prometheus.prometheus->missingRuleFiles.empty());
        QCOMPARE(prometheus.prometheus->location.file, std::string("conf/prometheus.yml"));
        QVERIFY(!prometheus.file("/etc/prometheus/prometheus.yml")->isMountedAlone);
    }

    void readsServicesAndAvailabilitySettings()
    {
        const auto input = readDeployment(filesForTarget("kubernetes"));
        const auto& deployment = input.deployment;
        for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager}) {
            const auto* entry = findResource(deployment, kind);
            QVERIFY(entry != nullptr);
            QCOMPARE(entry->replicas, 2);
            QCOMPARE(entry->antiAffinity, WorkloadResource::AntiAffinity::Required);
            QCOMPARE(entry->mayBeDrainedTogether, Tristate::No);
            QVERIFY(entry->isKubernetes);
        }
        QCOMPARE(deployment.frontends.size(), 3U);
        const auto frontend = [&](std::string_view name) {
            return *std::ranges::find_if(
                deployment.frontends, [&](const ServiceFrontend& entry) { return entry.names.front() == name; });
        };
        QCOMPARE(frontend("alertmanager").routing, ServiceFrontend::Routing::AddressPerServer);
        QCOMPARE(frontend("alertmanager").publishesNotReadyAddresses, Tristate::Yes);
        QCOMPARE(frontend("prometheus-query").routing, ServiceFrontend::Routing::LoadBalanced);
        QCOMPARE(frontend("prometheus-query").hasSessionAffinity, Tristate::Yes);
        QCOMPARE(frontend("prometheus-query").servers, (std::vector<std::string>{"prometheus-1", "prometheus-2"}));

        const auto& site = deployment.servers.front().site;
        QVERIFY(!deployment.mayResolveExternally(site, "alertmanager-3.alertmanager"));
        QVERIFY(!deployment.mayResolveExternally(site, "alertmanagr"));
        QVERIFY(deployment.mayResolveExternally(site, "alertmanager.other-namespace"));
    }

    void readsServersFromOperatorResources()
    {
        const auto input = readDeployment(filesForTarget("operator"));
        const auto& deployment = input.deployment;
        QCOMPARE(namesOf(deployment.serversOfKind(ServerKind::Alertmanager)),
            (std::vector<std::string>{"alertmanager-ha-0", "alertmanager-ha-1", "alertmanager-ha-2"}));
        QCOMPARE(namesOf(deployment.serversOfKind(ServerKind::Prometheus)),
            (std::vector<std::string>{"prometheus-ha-0", "prometheus-ha-1"}));

        // The operator adds these settings implicitly.
        const DeployedServer& alertmanager = *deployment.server("alertmanager-ha-0");
        QCOMPARE(alertmanager.flagsNamed("cluster.peer").size(), 3U);
        QCOMPARE(alertmanager.flag("cluster.label")->value, std::string("monitoring/ha"));
        QCOMPARE(alertmanager.flag("cluster.reconnect-timeout")->value, std::string("5m"));
        QVERIFY(alertmanager.alertmanager && alertmanager.alertmanager->receiver("heartbeat") != nullptr);
        QCOMPARE(alertmanager.alertmanager->receivers.front().name.location.file, std::string("alertmanager.yaml"));

        const auto& setup = *deployment.server("prometheus-ha-1")->prometheus;
        QCOMPARE(setup.externalLabels.at("replica").value, std::string("prometheus-ha-1"));
        QCOMPARE(setup.alertRelabelling.size(), 1U);
        QCOMPARE(setup.alerts.size(), 7U);
        QVERIFY(setup.areRulesKnown && setup.areJobsKnown);
        QCOMPARE(setup.jobs.size(), 1U);
        QCOMPARE(setup.jobs.front().targets.staticTargets.size(), 5U);
        QCOMPARE(setup.alertmanagers.size(), 1U);
        QCOMPARE(setup.alertmanagers.front().targets.staticTargets.size(), 3U); // every pod behind the Service
        for (const WorkloadResource& entry : deployment.resources) {
            QCOMPARE(entry.antiAffinity, WorkloadResource::AntiAffinity::Required);
            QCOMPARE(entry.mayBeDrainedTogether, Tristate::No);
        }
    }
};

HALAB_TEST(KubernetesExamplesTest, "kubernetes_examples")
#include "kubernetes_examples_test.moc"
