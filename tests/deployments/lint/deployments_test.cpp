// Runs the linter on the realistic deployments in tests/deployments/deploy/deployments and expects exactly the listed
// rules.

#include "host/world.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;

class DeploymentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsExactlyExpectedRules_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::newRow("traefik") << "single";
        QTest::newRow("swarm") << "";
        QTest::newRow("ansible") << "";
        QTest::newRow("operator") << "";
        QTest::newRow("thanos") << "";
        QTest::newRow("mimir") << "one-machine";
        QTest::newRow("victoria-metrics") << "one-machine";
        QTest::newRow("k3s") << "single";
        QTest::newRow("configurations") << "";
        QTest::newRow("script") << "single";
        QTest::newRow("chart") << "queries-take-turns";
        QTest::newRow("two-hosts") << "";
        QTest::newRow("swarm-shell") << "";
        QTest::newRow("packages") << "";
        QTest::newRow("two-scripts") << "";
        QTest::newRow("docker-units") << "";
        QTest::newRow("prometheus-chart") << "same-external-labels";
        QTest::newRow("stack-zones") << "";
        QTest::newRow("kubernetes-one-file") << "";
        QTest::newRow("operator-many-files") << "";
    }
    void reportsExactlyExpectedRules()
    {
        QFETCH(const QString, rules);
        const auto folder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() +
            "/tests/deployments/deploy/deployments/" + QTest::currentDataTag();
        const auto machine = makeMachineHost();
        auto files = deploy::collectFiles(machine->host().disk(), {folder});
        QVERIFY(files.has_value());
        const auto input = deploy::readDeployment(std::move(*files));
        QVERIFY2(!input.deployment.servers.empty(), "no server was found");
        QStringList found;
        QString messages;
        for (const auto& finding : lint::checkDeployment(input)) {
            found << QString::fromStdString(finding.rule);
            messages += QString::fromStdString("\n  " + finding.location.file.substr(folder.size() + 1) + ":" +
                std::to_string(finding.location.line) + ": " + finding.message + " [" + finding.rule + "]");
        }
        found.removeDuplicates();
        found.sort();
        QVERIFY2(found.join(' ') == rules, qPrintable("expected " + rules + ", and it said:" + messages));
    }
};

HALAB_TEST(DeploymentsTest, "deployments")

#include "deployments_test.moc"
