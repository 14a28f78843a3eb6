// Tests the decisions for which an export evaluates the user's routes.

#include "deploy/production_pair.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportRoutesTest : public QObject {
    Q_OBJECT

    static FileTextsByPath filesWith(const std::string& routes, const std::string& moreRules = {})
    {
        return composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\n",
            .alertmanagerConfig = "route:\n  receiver: crew\n  repeat_interval: 2m\n  routes: [" + routes +
                "]\nreceivers:\n- {name: crew, pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]}\n"
                "- {name: pilot, opsgenie_configs: [{api_key: Kq7Zt2Lm9Xx3}]}\n- {name: nobody}\n",
            .rules = "groups:\n- name: quay\n  rules:\n"
                     "  - {alert: CraneWatchdogTripped, expr: trips > 0, labels: {severity: page}}\n" +
                moreRules});
    }

    static deploy::AlertmanagerSetup routesOf(const exports::ExportResult& exported)
    {
        return deploy::readAlertmanagerSetup(deploy::makeDocument(textsOf(exported).at("conf/alertmanager.yml"), {}));
    }

private Q_SLOTS:
    static void addedHeartbeatPagesNobody_data()
    {
        QTest::addColumn<QString>("receivers");
        QTest::newRow("{receiver: pilot, matchers: [alertname=CraneWatchdogTripped]}") << "heartbeat";
        QTest::newRow("{receiver: pilot, matchers: ['alertname=~.*Watchdog.*']}") << "heartbeat";
        QTest::newRow("{receiver: pilot, matchers: [alertname!=Watchdog]}") << "heartbeat";
        QTest::newRow("{receiver: pilot, matchers: [severity!=page]}") << "heartbeat";
        QTest::newRow("{receiver: pilot, matchers: [alertname=Watchdog, site=oslo]}") << "heartbeat";
        QTest::newRow("{receiver: nobody, matchers: [alertname=Watchdog], continue: true}, {}") << "heartbeat";
        QTest::newRow("{receiver: pilot, matchers: [alertname=Watchdog]}") << "pilot";
        QTest::newRow("{receiver: pilot, matchers: ['alertname=~(?i)watchdog']}") << "pilot";
    }
    static void addedHeartbeatPagesNobody()
    {
        const auto setup = routesOf(exportFiles(filesWith(QTest::currentDataTag()), "compose").value());
        const auto routes = setup.matchingRoutes({{"alertname", "Watchdog"}, {"severity", "none"}});
        QTEST(QString::fromStdString(joined(routes, " ", [](const auto* route) { return route->receiver.value; })),
            "receivers");
    }

    static void verifyTriesEachReceiverAndMachine_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("{receiver: pilot, matchers: ['side=~port|bow']}")
            << R"(add 'alertname="Example"' 'side="port"')";
        QTest::newRow("{receiver: pilot, matchers: [severity=page]}") << "its route: `crew`.";
        QTest::newRow("{receiver: crew}, {receiver: pilot}") << "No step tries `pilot`,";
    }
    static void verifyTriesEachReceiverAndMachine()
    {
        QFETCH(const QString, expected);
        const QString readme =
            textsOf(exportFiles(filesWith(QTest::currentDataTag()), "debian").value()).at("README.md").c_str();
        QVERIFY2(readme.contains(expected) && readme.contains("\nsystemctl poweroff\n"), qPrintable(readme));
        QVERIFY(!readme.contains("`nobody`") && !readme.contains("alertname=\"Watchdog"));
    }

    static void onlyHeartbeatOfLabKeepsItsInterval()
    {
        auto lab = deploy::readDeployment(
            filesWith("{receiver: pilot, matchers: [kind=pulse]}, {matchers: [alertname=CraneWatchdogTripped]}",
                "  - {alert: Pulse, expr: vector(1), labels: {kind: pulse}}\n"))
                       .deployment;
        lab.isLab = true;
        const auto setup = routesOf(exports::exportDeployment(lab, *exports::findExportTarget("compose"), {}).value());
        QCOMPARE(seconds(setup.route.routes.at(0).repeatInterval), 120.0);
        QCOMPARE(seconds(setup.route.routes.at(1).repeatInterval), 4 * 3600.0);
    }
};

HALAB_TEST(ExportRoutesTest, "export_routes")
#include "export_routes_test.moc"
