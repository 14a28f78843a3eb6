// Tests that alternative definitions of one stack are not merged, and that a deploy script selects among them.

#include "base/text.h"
#include "cluster/design/mock_nodes.h"
#include "convert/selection.h"
#include "convert/server_node.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;
using namespace halab::convert;

namespace variants_test {

using FileContents = std::map<std::string, std::string>;

std::string alertmanagerServiceYaml(const std::string& name, const std::string& peer, const std::string& extraYaml = {})
{
    return "  " + name + ":\n    image: prom/alertmanager:v0.28.1\n    command: [--cluster.peer=" + peer + ":9094]\n" +
        extraYaml;
}

std::string kustomizeOverlayYaml(int replicas)
{
    return "resources: [../base]\nreplicas: [{name: horn, count: " + std::to_string(replicas) + "}]\n";
}

} // namespace variants_test

class VariantsTest : public QObject {
    Q_OBJECT

    using FileContents = variants_test::FileContents;

private Q_SLOTS:
    static void duplicateStackAddsNoFindings()
    {
        using variants_test::alertmanagerServiceYaml;
        const std::string singleReplica = "    deploy: {replicas: 1}\n";
        const std::string stack = "networks: {default: {driver: overlay}}\nservices:\n" +
            alertmanagerServiceYaml("east", "west", singleReplica) +
            alertmanagerServiceYaml("west", "east", singleReplica) +
            "  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: [./eye.yml:/etc/prometheus/prometheus.yml]\n" +
            singleReplica;
        FileContents texts{{"large.yml", stack},
            {"eye.yml", "alerting: {alertmanagers: [{static_configs: [{targets: ['east:9093', 'west:9093']}]}]}\n"}};
        const auto triggeredRules = [&] {
            std::set<std::string> out;
            for (const auto& finding : lint::checkDeployment(readDeployment(texts)))
                out.emplace(finding.rule);
            return joined(out);
        };
        const auto singleStackRules = triggeredRules();
        texts["small.yml"] = stack;
        QCOMPARE(triggeredRules(), singleStackRules);
    }

    static void selectsOneVariant_data()
    {
        using namespace variants_test;
        QTest::addColumn<FileContents>("texts");
        QTest::addColumn<int>("servers");
        QTest::addColumn<QString>("skippedFiles");
        const std::string singleService = "services:\n" + alertmanagerServiceYaml("east", "west");
        QTest::newRow("compose") << FileContents{{"compose.yaml", singleService},
                                        {"large.yaml", singleService + alertmanagerServiceYaml("west", "east")}}
                                 << 2 << "compose.yaml";
        QTest::newRow("two machines") << FileContents{{"compose-1.yaml", singleService},
                                             {"compose-2.yaml", singleService}}
                                      << 2 << "";
        QTest::newRow("peers elsewhere")
            << FileContents{{"north.yaml", "services:\n" + alertmanagerServiceYaml("horn", "192.0.2.2")},
                   {"south.yaml", "services:\n" + alertmanagerServiceYaml("horn", "192.0.2.1")}}
            << 2 << "";
        QTest::newRow("overlays")
            << FileContents{{"base/kustomization.yaml", "resources: [horn.yaml]\n"},
                   {"base/horn.yaml",
                       "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: horn}\nspec: {template: {spec: "
                       "{containers: [{name: a, image: prom/alertmanager}]}}}\n"},
                   {"a/kustomization.yaml", kustomizeOverlayYaml(1)}, {"b/kustomization.yaml", kustomizeOverlayYaml(3)}}
            << 3 << "a/kustomization.yaml";
        QTest::newRow("stages") << FileContents{{"values.yaml", "prometheus: {prometheusSpec: {retention: 2d}}\n"},
                                       {"values-live.yaml", "alertmanager: {alertmanagerSpec: {replicas: 3}}\n"},
                                       {"values-test.yaml", "alertmanager: {alertmanagerSpec: {replicas: 1}}\n"}}
                                << 3 << "values-test.yaml";
    }
    static void selectsOneVariant()
    {
        QFETCH(FileContents, texts);
        const auto selected = selectDeployment(readDeployment(texts));
        QVERIFY(selected);
        QTEST(static_cast<int>(selected->deployment.serversOfKind(ServerKind::Alertmanager).size()), "servers");
        QString skippedFiles;
        for (const Gap& gap : selected->deployment.gaps)
            if (gap.text.contains("another deployment"))
                skippedFiles += QString::fromStdString(gap.location.file);
        QTEST(skippedFiles, "skippedFiles");
    }

    static void deployCommandDeterminesServerCount_data()
    {
        QTest::addColumn<QString>("deploy");
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("servers");
        const auto addRow = [](const char* name, const char* deploy, const char* script, int servers) {
            QTest::newRow(name) << deploy << script << servers;
        };
        const char* withPlacement = "{mode: global, placement: {constraints: [node.role == worker]}}";
        addRow("nobody says it", "{mode: global}", "", 1);
        addRow("in a Swarm", "{mode: global}", "docker stack deploy -c compose.yaml eyes", 2);
        addRow("with words of a Swarm", withPlacement, "", 2);
        addRow("which compose passes over", withPlacement, "sudo docker-compose up -d", 1);
        addRow("with changes", "{}", "docker compose -f compose.yaml -f more.yaml up", 3);
        addRow("without them", "{}", "docker compose up", 1);
    }
    static void deployCommandDeterminesServerCount()
    {
        QFETCH(QString, deploy);
        QFETCH(QString, script);
        const FileContents texts{{"compose.yaml",
                                     "services:\n" +
                                         variants_test::alertmanagerServiceYaml(
                                             "horn", "horn", "    deploy: " + deploy.toStdString() + "\n")},
            {"more.yaml", "services:\n  horn: {scale: 3}\n"}, {"up.sh", script.toStdString()}};
        QTEST(static_cast<int>(readDeployment(texts).deployment.servers.size()), "servers");
    }

    static void shortenedNodeNamesKeepSuffix()
    {
        std::set<std::string> usedNames;
        const std::string pod = "alertmanager-of-the-northern-harbour-and-its-cranes-alertmanager-";
        QVERIFY(lab::claimNodeName(pod + "0", usedNames).ends_with("alertmanager-0"));
        QVERIFY(lab::claimNodeName(pod + "1", usedNames).ends_with("alertmanager-1"));
    }
};

HALAB_TEST(VariantsTest, "variants")
#include "variants_test.moc"
