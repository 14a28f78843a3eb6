// Tests that alternative definitions of one stack are not merged, and that a deploy script selects among them.

#include "analysis/cluster/server_node.h"
#include "base/text.h"
#include "check/linter.h"
#include "deploy/sources/variants.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;

namespace variants_test {

using Texts = std::map<std::string, std::string>;

std::string horn(const std::string& name, const std::string& peer, const std::string& more = {})
{
    return "  " + name + ":\n    image: prom/alertmanager:v0.28.1\n    command: [--cluster.peer=" + peer + ":9094]\n" +
        more;
}

std::string overlay(int count)
{
    return "resources: [../base]\nreplicas: [{name: horn, count: " + std::to_string(count) + "}]\n";
}

} // namespace variants_test

class VariantsTest : public QObject {
    Q_OBJECT

    using Texts = variants_test::Texts;

private Q_SLOTS:
    static void twoStacksHaveTheFindingsOfOne()
    {
        using variants_test::horn;
        const std::string once = "    deploy: {replicas: 1}\n";
        const std::string stack = "networks: {default: {driver: overlay}}\nservices:\n" + horn("east", "west", once) +
            horn("west", "east", once) +
            "  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: [./eye.yml:/etc/prometheus/prometheus.yml]\n" +
            once;
        Texts texts{{"large.yml", stack},
            {"eye.yml", "alerting: {alertmanagers: [{static_configs: [{targets: ['east:9093', 'west:9093']}]}]}\n"}};
        const auto rulesOf = [&] {
            std::set<std::string> out;
            for (const auto& one : lint::check(readDeployment(texts)))
                out.emplace(one.rule);
            return joined(out);
        };
        const auto alone = rulesOf();
        texts["small.yml"] = stack;
        QCOMPARE(rulesOf(), alone);
    }

    static void oneIsTaken_data()
    {
        using namespace variants_test;
        QTest::addColumn<Texts>("texts");
        QTest::addColumn<int>("servers");
        QTest::addColumn<QString>("leftOut");
        const std::string one = "services:\n" + horn("east", "west");
        QTest::newRow("compose") << Texts{{"compose.yaml", one}, {"large.yaml", one + horn("west", "east")}} << 2
                                 << "compose.yaml";
        QTest::newRow("two machines") << Texts{{"compose-1.yaml", one}, {"compose-2.yaml", one}} << 2 << "";
        QTest::newRow("peers elsewhere") << Texts{{"north.yaml", "services:\n" + horn("horn", "192.0.2.2")},
                                                {"south.yaml", "services:\n" + horn("horn", "192.0.2.1")}}
                                         << 2 << "";
        QTest::newRow("overlays")
            << Texts{{"base/kustomization.yaml", "resources: [horn.yaml]\n"},
                   {"base/horn.yaml",
                       "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: horn}\nspec: {template: {spec: "
                       "{containers: [{name: a, image: prom/alertmanager}]}}}\n"},
                   {"a/kustomization.yaml", overlay(1)}, {"b/kustomization.yaml", overlay(3)}}
            << 3 << "a/kustomization.yaml";
        QTest::newRow("stages") << Texts{{"values.yaml", "prometheus: {prometheusSpec: {retention: 2d}}\n"},
                                       {"values-live.yaml", "alertmanager: {alertmanagerSpec: {replicas: 3}}\n"},
                                       {"values-test.yaml", "alertmanager: {alertmanagerSpec: {replicas: 1}}\n"}}
                                << 3 << "values-test.yaml";
    }
    static void oneIsTaken()
    {
        QFETCH(Texts, texts);
        const auto deployment = oneDeploymentOf(readDeployment(texts));
        QVERIFY(deployment);
        QTEST(static_cast<int>(deployment->ofKind(Kind::Alertmanager).size()), "servers");
        QString leftOut;
        for (const Gap& gap : deployment->gaps)
            if (gap.text.find("another variant") != std::string::npos)
                leftOut += QString::fromStdString(gap.place.file);
        QTEST(leftOut, "leftOut");
    }

    static void howItIsStarted_data()
    {
        QTest::addColumn<QString>("deploy");
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("servers");
        const auto row = [](const char* name, const char* deploy, const char* script, int servers) {
            QTest::newRow(name) << deploy << script << servers;
        };
        const char* placed = "{mode: global, placement: {constraints: [node.role == worker]}}";
        row("nobody says it", "{mode: global}", "", 1);
        row("in a Swarm", "{mode: global}", "docker stack deploy -c compose.yaml eyes", 2);
        row("with words of a Swarm", placed, "", 2);
        row("which compose passes over", placed, "sudo docker-compose up -d", 1);
        row("with changes", "{}", "docker compose -f compose.yaml -f more.yaml up", 3);
        row("without them", "{}", "docker compose up", 1);
    }
    static void howItIsStarted()
    {
        QFETCH(QString, deploy);
        QFETCH(QString, script);
        const Texts texts{
            {"compose.yaml",
                "services:\n" + variants_test::horn("horn", "horn", "    deploy: " + deploy.toStdString() + "\n")},
            {"more.yaml", "services:\n  horn: {scale: 3}\n"}, {"up.sh", script.toStdString()}};
        QTEST(static_cast<int>(readDeployment(texts).deployment.servers.size()), "servers");
    }

    static void longNamesKeepTheirEnds()
    {
        std::set<std::string> taken;
        const std::string pod = "alertmanager-of-the-northern-harbour-and-its-cranes-alertmanager-";
        QVERIFY(nodeName(pod + "0", taken).ends_with("alertmanager-0"));
        QVERIFY(nodeName(pod + "1", taken).ends_with("alertmanager-1"));
    }
};

HALAB_TEST(VariantsTest, "variants")
#include "variants_test.moc"
