// Tests that failure domains (machines, zones and volumes) are preserved. They must carry over from each deployment
// format into a lab. They must also survive exporting a lab and reading the export back.

#include "base/text.h"
#include "cluster/design/design.h"
#include "cluster/nodes/wiring.h"
#include "convert/cluster_nodes.h"
#include "convert/export_with_diagram.h"
#include "export/export_support.h"
#include "lab/loading/loader.h"
#include "lint/linter.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QXmlStreamReader>

using namespace halab;
using test::FileTextsByPath;

namespace placement_test {

using Nodes = std::vector<lab::NodeSpec>;

/// Formats the nodes per machine, e.g. "zone-a/node-1: horn-0 bell-0?!; …". "?" marks a node that may share its
/// machine. "!" marks a node without a volume. "-" stands for no machine. Lists only Prometheus and Alertmanager nodes
/// unless `withMocks` is true.
std::string formatPlacement(const Nodes& nodes, const lab::Site& site, bool withMocks = false)
{
    std::map<std::string, std::string> placement;
    for (const auto& node : nodes) {
        if (!withMocks && node.kind != lab::NodeKind::Prometheus && node.kind != lab::NodeKind::Alertmanager)
            continue;
        const auto* machine = site.machine(node.machine);
        const std::string zone = machine != nullptr && !machine->zone.empty() ? machine->zone + "/" : "";
        placement[machine != nullptr ? zone + machine->name : "-"] +=
            " " + node.name + (node.mayShareMachine ? "?" : "") + (node.hasVolume ? "" : "!");
    }
    return joined(placement, "; ", [](const auto& entry) { return entry.first + ":" + entry.second; });
}

Result<lab::Exercise> saveAndLoadLab(const convert::ClusterFiles& files)
{
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader"}).disk();
    HALAB_TRY(convert::writeCluster(disk, "/lab", files));
    return lab::loadExercise(disk, "/lab");
}

/// Converts the deployment to a lab, saves it and loads it again.
Result<lab::Exercise> loadAsLab(const FileTextsByPath& texts)
{
    const auto cluster = convert::makeClusterNodes(deploy::readDeployment(texts).deployment);
    HALAB_TRY(cluster);
    return saveAndLoadLab(convert::toLabFolder(*cluster, "Mine"));
}

std::string statefulSetYaml(
    const std::string& name, const char* program, int count, const std::string& spec, bool hasClaim = true)
{
    return "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: " + name +
        "}\nspec:\n  replicas: " + std::to_string(count) + "\n" +
        (hasClaim ? "  volumeClaimTemplates: [{metadata: {name: data}}]\n" : "") +
        "  template:\n    metadata: {labels: {app: " + name +
        "}}\n    spec:\n      containers: [{name: main, image: prom/" + program +
        ", volumeMounts: [{name: data, mountPath: /" + program + "}]}]\n" +
        (hasClaim ? "" : "      volumes: [{name: data, emptyDir: {}}]\n") +
        (spec.empty() ? "" : "      " + spec + "\n");
}

std::string alertmanagerSetYaml(int count, const std::string& spec)
{
    return statefulSetYaml("horn", "alertmanager", count, spec);
}

constexpr char hostKey[] = "kubernetes.io/hostname", zoneKey[] = "topology.kubernetes.io/zone";

std::string antiAffinityYaml(const std::string& app, const std::string& key)
{
    return "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: " + key +
        ", labelSelector: {matchLabels: {app: " + app + "}}}]}}";
}

std::string spreadConstraintYaml(const std::string& key, const std::string& extraFields)
{
    return "topologySpreadConstraints: [{topologyKey: " + key + ", labelSelector: {matchLabels: {app: horn}}, " +
        extraFields + "}]";
}

FileTextsByPath twoMachinePackageFiles(const std::string& jobs)
{
    FileTextsByPath out;
    for (const std::string n : {"1", "2"}) {
        const std::string etc = "mon" + n + "/etc/";
        out[etc + "default/prometheus"] = "ARGS=\"--web.listen-address=192.0.2." + n + ":9090\"\n";
        out[etc + "default/prometheus-alertmanager"] = "ARGS=\"--web.listen-address=0.0.0.0:9093\"\n";
        out[etc + "prometheus/prometheus.yml"] =
            "alerting: {alertmanagers: [{static_configs: [{targets: ['localhost:9093']}]}]}\n" + jobs;
        out[etc + "prometheus/alertmanager.yml"] =
            "route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: 'http://192.0.2.2:5001/'}]}]\n";
    }
    return out;
}

/// Builds a cluster with `counts`, applies `changes`, and returns it as a deployment.
deploy::Deployment designedDeployment(
    const convert::ClusterCounts& counts, const std::vector<lab::DesignEdit>& changes = {})
{
    auto exercise = *saveAndLoadLab(convert::buildCluster(counts));
    for (const auto& change : changes)
        if (const auto done = lab::applySiteEdit(exercise.site, exercise.nodes, change); !done)
            qFatal("%s", done.error().message.c_str());
    return deploy::makeLabDeployment(exercise.nodes, "/lab", exercise.site);
}

} // namespace placement_test

class PlacementTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsMachinesZonesAndVolumes()
    {
        using namespace placement_test;
        struct Case {
            const char* name;
            FileTextsByPath texts;
            /// The expected result of formatPlacement(), and a text that the lab's description must contain.
            const char *placement, *note;
        };
        const auto file = [](const std::string& text) { return FileTextsByPath{{"all.yaml", text}}; };
        const std::string hardSkew = "whenUnsatisfiable: DoNotSchedule, maxSkew: ";
        const std::string service = "    image: prom/alertmanager\n    volumes: ['/srv/a:/alertmanager']\n";
        const std::string operatorYaml =
            "apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nmetadata: {name: a}\n"
            "spec:\n  replicas: 2\n  podMetadata: {labels: {app: horn}}\n  ";
        const std::string chart = "prometheus: {enabled: false}\nalertmanager:\n  alertmanagerSpec:\n    replicas: 2\n";
        const std::vector<Case> cases{
            {"no rule", file(alertmanagerSetYaml(2, "")), "node-1: horn-0? horn-1?", "may share a machine"},
            {"required", file(alertmanagerSetYaml(2, antiAffinityYaml("horn", hostKey))),
                "node-1: horn-0; node-2: horn-1", "A scheduler"},
            {"of other pods", file(alertmanagerSetYaml(2, antiAffinityYaml("shop", hostKey))),
                "node-1: horn-0? horn-1?", "may share"},
            {"preferred",
                file(alertmanagerSetYaml(2,
                    "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: "
                    "{labelSelector: {matchLabels: {app: horn}}}}]}}")),
                "node-1: horn-0? horn-1?", "may share"},
            {"apart by zone", file(alertmanagerSetYaml(2, antiAffinityYaml("horn", zoneKey))),
                "zone-a/node-1: horn-0; zone-b/node-2: horn-1", "name none"},
            {"apart by rack", file(alertmanagerSetYaml(2, antiAffinityYaml("horn", "rack"))),
                "node-1: horn-0; node-2: horn-1", ""},
            {"spread", file(alertmanagerSetYaml(3, spreadConstraintYaml(hostKey, hardSkew + "1"))),
                "node-1: horn-0; node-2: horn-1; node-3: horn-2", ""},
            {"skew of two", file(alertmanagerSetYaml(3, spreadConstraintYaml(hostKey, hardSkew + "2"))),
                "node-1: horn-0? horn-1?; node-2: horn-2?", ""},
            {"anyway",
                file(alertmanagerSetYaml(
                    2, spreadConstraintYaml(zoneKey, "whenUnsatisfiable: ScheduleAnyway, maxSkew: 1"))),
                "node-1: horn-0? horn-1?", ""},
            {"two zones", file(alertmanagerSetYaml(3, spreadConstraintYaml(zoneKey, hardSkew + "1, minDomains: 2"))),
                "zone-a/node-1: horn-0? horn-2?; zone-b/node-2: horn-1", ""},
            {"nodeName", file(alertmanagerSetYaml(2, "nodeName: w7")), "w7: horn-0 horn-1", ""},
            {"selectors",
                file(alertmanagerSetYaml(
                    1, "nodeSelector: {kubernetes.io/hostname: w7, topology.kubernetes.io/zone: west}")),
                "west/w7: horn-0", ""},
            {"node affinity",
                file(alertmanagerSetYaml(1,
                    "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: "
                    "[{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [west]}]}]}}}")),
                "west/node-1: horn-0", ""},
            {"a template", file(alertmanagerSetYaml(2, "nodeName: '{{ .Values.node }}'")), "node-1: horn-0? horn-1?",
                ""},
            {"kinds share",
                file(alertmanagerSetYaml(2, antiAffinityYaml("horn", hostKey)) +
                    statefulSetYaml("eye", "prometheus", 2, antiAffinityYaml("eye", hostKey))),
                "node-1: horn-0 eye-0; node-2: horn-1 eye-1", ""},
            {"kinds apart",
                file(alertmanagerSetYaml(1, antiAffinityYaml("eye", hostKey)) +
                    statefulSetYaml("eye", "prometheus", 1, "")),
                "node-1: horn-0; node-2: eye-0", ""},
            {"emptyDir", file(statefulSetYaml("horn", "alertmanager", 1, "", false)), "node-1: horn-0!",
                "Without a volume"},
            {"operator", file(operatorYaml + antiAffinityYaml("horn", hostKey) + "\n"),
                "node-1: alertmanager-a-0!; node-2: alertmanager-a-1!", ""},
            {"chart", {{"values.yaml", chart}}, "node-1: @0?! @1?!", ""},
            {"chart by zone",
                {{"values.yaml",
                    chart + "    podAntiAffinity: hard\n    podAntiAffinityTopologyKey: " + zoneKey + "\n"}},
                "zone-a/node-1: @0!; zone-b/node-2: @1!", ""},
            {"compose", {{"mine/compose.yaml", "services:\n  a:\n" + service + "  b:\n    image: prom/alertmanager\n"}},
                "machine: a b!", ""},
            {"two projects",
                {{"east/compose.yaml", "services:\n  a:\n" + service},
                    {"west/compose.yaml", "services:\n  b:\n" + service}},
                "east: a; west: b", "different machines"},
            {"swarm",
                {{"compose.yaml",
                    "services:\n  a:\n" + service +
                        "    deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}\n"}},
                "node-1: a-1; node-2: a-2", "A scheduler"},
            {"script",
                {{"run.sh", "docker run --name a -e AVAILABILITY_ZONE=west -v a:/alertmanager prom/alertmanager\n"}},
                "west/machine: a", ""},
            {"units", twoMachinePackageFiles(""),
                "mon1: alertmanager-on-mon1 prometheus-on-mon1; mon2: alertmanager-on-mon2 prometheus-on-mon2", ""},
            {"a configuration", {{"prometheus.yml", "scrape_configs: [{job_name: a}]\n"}}, "-: prometheus",
                "not known"},
        };
        for (const Case& testCase : cases) {
            auto exercise = loadAsLab(testCase.texts);
            QVERIFY2(exercise, exercise ? "" : (testCase.name + (": " + exercise.error().toString())).c_str());
            const bool hasPrometheus = !deploy::readDeployment(testCase.texts)
                                            .deployment.serversOfKind(deploy::ServerKind::Prometheus)
                                            .empty();
            // drop the Prometheus that is added if the deployment has none
            std::erase_if(exercise->nodes,
                [&](const auto& node) { return node.kind == lab::NodeKind::Prometheus && !hasPrometheus; });
            for (auto& node : exercise->nodes)
                if (testCase.texts.contains("values.yaml")) // shorten the chart's long names
                    node.name = "@" + node.name.substr(node.name.size() - 1);
            QCOMPARE(testCase.name + (": " + formatPlacement(exercise->nodes, exercise->site)),
                testCase.name + (": " + std::string(testCase.placement)));
            QVERIFY2(exercise->text.contains(testCase.note), exercise->text.c_str());
        }
    }

    static void doubtsOnlyMachinesWithoutOwnAddress_data()
    {
        QTest::addColumn<QString>("westAddress");
        QTest::addColumn<bool>("isDoubted");
        QTest::newRow("own address") << "10.0.0.2" << false;
        QTest::newRow("same address") << "10.0.0.1" << true;
        QTest::newRow("any address") << "0.0.0.0" << true;
    }
    void doubtsOnlyMachinesWithoutOwnAddress()
    {
        using namespace placement_test;
        QFETCH(const QString, westAddress);
        QFETCH(const bool, isDoubted);
        const auto project = [](const std::string& name, const std::string& address) {
            return "services:\n  " + name + ":\n    image: prom/alertmanager\n    ports: ['" + address +
                ":9093:9093']\n";
        };
        const auto exercise = loadAsLab({{"east/compose.yaml", project("a", "10.0.0.1")},
            {"west/compose.yaml", project("b", westAddress.toStdString())}});
        QVERIFY(exercise);
        QCOMPARE(exercise->text.contains("different machines"), isDoubted);
    }

    void mocksBelongToTheMachineAtTheirAddress()
    {
        using namespace placement_test;
        const auto texts = twoMachinePackageFiles(
            "scrape_configs:\n"
            "- {job_name: near, static_configs: [{targets: ['localhost:9100']}]}\n"
            "- {job_name: disk, static_configs: [{targets: ['192.0.2.1:9633', '192.0.2.9:9633']}]}\n");
        const auto cluster = convert::makeClusterNodes(deploy::readDeployment(texts).deployment);
        QVERIFY(cluster);
        QCOMPARE(formatPlacement(cluster->nodes, cluster->site, true),
            std::string("-: disk; mon1: alertmanager-on-mon1 prometheus-on-mon1 disk-2 near; "
                        "mon2: alertmanager-on-mon2 prometheus-on-mon2 webhook near-2"));
        test::OpenedCluster running(convert::toLabFolder(*cluster, "Mine"));
        running.runFor(std::chrono::seconds{70});
        QVERIFY2(running.count(kind::targetUp, {{"node", "mon2"}, {"to", "near-2"}}) == 1, running.labYaml());
        QCOMPARE(running.count(kind::targetUp, {{"node", "mon1"}, {"to", "near-2"}}), 0);
        QCOMPARE(running.count(kind::targetDown), 0);
    }

    void builderSpreadsReplicas()
    {
        using namespace placement_test;
        for (const int machines : {2, 3, 9, 17})
            for (const int zones : {1, 2, 3})
                for (const auto& [prometheus, alertmanagers] : {std::pair{2, 2}, {2, 3}, {8, 9}}) {
                    if (prometheus == 8 && zones != 3)
                        continue;
                    const auto exercise = saveAndLoadLab(convert::buildCluster({.prometheus = prometheus,
                        .alertmanagers = alertmanagers,
                        .machines = machines,
                        .zones = zones}));
                    QVERIFY(exercise);
                    const auto placement = formatPlacement(exercise->nodes, exercise->site);
                    QCOMPARE(int(exercise->site.machines.size()), machines);
                    for (const auto& [kind, count] : {std::pair{lab::NodeKind::Prometheus, prometheus},
                             {lab::NodeKind::Alertmanager, alertmanagers}}) {
                        std::set<std::string> onMachines, inZones;
                        for (const auto& node : exercise->nodes)
                            if (node.kind == kind) {
                                onMachines.insert(node.machine);
                                inZones.insert(exercise->site.machine(node.machine)->zone);
                            }
                        QVERIFY2(int(onMachines.size()) == std::min(count, machines), placement.c_str());
                        QVERIFY2(int(inZones.size()) == std::min({count, machines, zones}), placement.c_str());
                    }
                }
    }

    void findingsReflectMovedNodes()
    {
        using namespace placement_test;
        const auto placementFindings = [](const std::vector<lab::DesignEdit>& changes) {
            deploy::DeploymentInput input;
            input.deployment = designedDeployment({.machines = 4, .zones = 2}, changes);
            std::string out;
            for (const auto& finding : lint::checkDeployment(input))
                if (finding.rule.starts_with("one-"))
                    out += finding.rule + ": " + finding.message.substr(0, finding.message.find('.'));
            return out;
        };
        QCOMPARE(placementFindings({}), std::string());
        QCOMPARE(placementFindings({{.verb = "move", .name = "alertmanager-2", .to = "machine-3"}}),
            std::string("one-machine: Both Alertmanagers run on the machine “machine-3”"));
        QCOMPARE(placementFindings({{.verb = "move", .name = "alertmanager-2", .to = "zone-a"}}),
            std::string("one-zone: Both Alertmanagers run in the zone “zone-a”"));
    }

    void exportsKeepMachinesAndZones()
    {
        using namespace placement_test;
        struct Case {
            const char* target;
            int machines;
            const char* placement; ///< the expected servers per machine: "a" for Alertmanager, "p" for Prometheus
        };
        exports::ExportOptions answers;
        answers.notificationUrl = "https://pager.example.org/";
        answers.heartbeatUrl = "https://beat.example.org/";
        const char* pairs = "zone-a: ap; zone-b: ap";
        const char* singles = "zone-a: a; zone-a: p; zone-b: a; zone-b: p";
        for (const Case& testCase : std::vector<Case>{{"compose-two-machines", 2, pairs},
                 {"compose-two-machines", 4, singles}, {"debian", 2, pairs}, {"debian", 4, singles},
                 {"kubernetes", 2, pairs}, {"operator", 2, "zone-a: a; zone-a: ap; zone-b: ap"},
                 {"helm", 2, "zone-a: a; zone-a: ap; zone-b: ap"}}) {
            const auto design = designedDeployment({.machines = testCase.machines, .zones = 2});
            QCOMPARE(int(exports::listExportedMachines(design).size()), testCase.machines);
            const auto exported =
                convert::exportWithDiagram(design, *exports::findExportTarget(testCase.target), answers);
            QVERIFY2(exported, testCase.target);
            for (const auto& finding : exported->findings)
                QVERIFY2(finding.severity != lint::Severity::Error, finding.message.c_str());
            const FileTextsByPath texts = test::textsOf(*exported);
            const auto reloaded = loadAsLab(texts);
            QVERIFY2(reloaded, testCase.target);
            const auto links = lab::wiringOf(*reloaded);
            for (const auto& node : reloaded->nodes) // every receiver is linked, even if its URL moved into a secret
                QVERIFY2(
                    std::ranges::contains(links, node.name, &lab::LinkView::to) || node.kind != lab::NodeKind::Receiver,
                    node.name.c_str());
            std::multiset<std::string> placement;
            for (const auto& machine : reloaded->site.machines) {
                std::string kinds;
                for (const auto& node : reloaded->nodes)
                    if (node.machine == machine.name && !node.mayShareMachine && node.hasVolume && node.plays.empty())
                        kinds += node.kind == lab::NodeKind::Prometheus ? "p" : "a";
                placement.insert(machine.zone + ": " + kinds);
            }
            QCOMPARE(testCase.target + (" " + joined(placement, "; ")),
                testCase.target + (" " + std::string(testCase.placement)));
            QVERIFY(texts.at("README.md").contains("](cluster.svg)"));
            QVERIFY(texts.at("cluster.svg").contains("zone-b"));
            QXmlStreamReader svg(QByteArray::fromStdString(texts.at("cluster.svg")));
            while (!svg.atEnd())
                svg.readNext();
            QVERIFY2(!svg.hasError(), qPrintable(svg.errorString()));
        }
    }

    void exportReportsPlacementChanges()
    {
        const auto design = placement_test::designedDeployment({.machines = 1});
        const auto exported = exports::exportDeployment(design, *exports::findExportTarget("debian"), {});
        QVERIFY(exported && exported->file("machine-2/etc/default/prometheus-alertmanager") != nullptr);
        QVERIFY(joined(exported->changeNotes).contains("`alertmanager-2` shares the machine `machine-1`"));
    }
};

HALAB_TEST(PlacementTest, "placement")
#include "placement_test.moc"
