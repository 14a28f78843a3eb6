// Tests who gets what in a design, what an edit takes from whom, and the findings of a new design.

#include "base/text.h"
#include "convert/design_deployment.h"
#include "convert/routing_texts.h"
#include "deploy/sources/source.h"
#include "export/target.h"
#include "lint/linter.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;

class DesignRoutingTest : public QObject {
    Q_OBJECT

    /// Returns the company's design, in which the job "shop" has the label team="web".
    static lab::ClusterDesign makeDesign(const QStringList& edits = {})
    {
        auto design = test::makeCompanyDesign();
        for (const QString& edit : QStringList{"targets shop;labels=team=web"} + edits)
            if (const auto result = applyDesignEdit(design, test::parseFormEdit(edit)); !result)
                qFatal("%s", result.error().toString().c_str());
        return design;
    }

    static QString formatTable(const lab::ClusterDesign& design)
    {
        const auto routing = convert::evaluateRouting(design);
        const auto arrivals = convert::listArrivals(routing);
        std::string out;
        for (std::size_t i = 0; i < routing.rows.size(); ++i)
            out += routing.rows[i].number + " " + routing.rows[i].receiver + ": " +
                convert::describeAlerts(routing, arrivals[i]) + convert::describeRouteObstacle(routing.rows[i]) + "\n";
        return QString::fromStdString(out + joined(convert::listRoutingCaveats(routing)));
    }

    static std::vector<lint::CheckFinding> check(const lab::ClusterDesign& design)
    {
        deploy::DeploymentInput input;
        input.deployment = convert::makeDesignDeployment(design, "/lab");
        return lint::checkDeployment(input);
    }

private Q_SLOTS:
    void showsWhatArrives_data()
    {
        QTest::addColumn<QString>("edits");
        QTest::addColumn<QString>("row");
        QTest::addColumn<QString>("findings");
        const QString web = "receiver +;name=web;matchers=";
        QTest::newRow("as drawn")
            << "rule ShopDown"
            << "1 heartbeat: Watchdog\n2 on-call: InstanceDown, ShopDown, 8 rules about the pair\n team: \n"
            << "";
        QTest::newRow("sum drops the label") << web + "team=web"
                                             << "2 web: InstanceDown of the job shop\n"
                                             << "";
        QTest::newRow("and says so") << web + "team=web"
                                     << "ShopDown lack the label team"
                                     << "";
        QTest::newRow("one instance") << web + "instance=web2.example.org:9100"
                                      << "2 web: InstanceDown of the job node (some targets)\n"
                                      << "";
        QTest::newRow("unknown job") << web + "job=mysql"
                                     << "2 web: None. No job has this name."
                                     << "receiver-unreached";
        QTest::newRow("mistyped team") << web + "team=wbe"
                                       << "2 web: None. No rule or target"
                                       << "receiver-unreached";
        QTest::newRow("label of a metric") << web + "mountpoint=/\nrule +;preset=DiskAlmostFull"
                                           << "2 web: None. No rule or target"
                                           << "";
        QTest::newRow("shadowed") << web + "severity=critical"
                                  << "3 on-call: None. A route above"
                                  << "receiver-unreached";
        QTest::newRow("unknown exporter") << web + "team=web\nrule +;name=Slow;expression=latency > 1"
                                          << "perhaps Slow of the job shop"
                                          << "";
        const QString hosts = web +
            "team=web\nrule +;preset=MemoryLow\nrule +;preset=DiskAlmostFull\ntargets node;labels=team=web\n"
            "targets shop;labels=;exporter=other\ntargets +;name=db-hosts;labels=team=db;addresses=db1.org:";
        const QString ofDatabases = "\n team: MemoryLow and DiskAlmostFull of the job db-hosts\n";
        QTest::newRow("exporter by its port") << hosts + "9100" << ofDatabases << "";
        QTest::newRow("chosen exporter") << hosts + "19100;exporter=node" << ofDatabases << "";
        QTest::newRow("exporter that is chosen later")
            << hosts + "19100\ntargets db-hosts;exporter=node" << ofDatabases << "";
        QTest::newRow("the choice wins over the port")
            << hosts + "9100;exporter=postgres"
            << "2 web: MemoryLow, DiskAlmostFull; InstanceDown of the job node\n"
            << "";
        QTest::newRow("asks for the exporter")
            << hosts + "19100;exporter=node\ntargets db-hosts;exporter="
            << "settings of db-hosts. Until then, MemoryLow and DiskAlmostFull may fire there."
            << "";
        QTest::newRow("no impossible guess") << hosts + "9187\nrule +;name=PostgresDown;expression=pg_up == 0"
                                             << "\n team: PostgresDown\n"
                                             << "";
        QTest::newRow("own program") << web +
                "team=web\ntargets shop;exporter=other\nrule +;name=Slow;expression=latency > 1"
                                     << "2 web: Slow; InstanceDown of the job shop\n"
                                     << "";
        QTest::newRow("targets that join a job")
            << web + "team=web\ntargets +;name=node;addresses=db1.org:9100;labels=team=web\nrule +;preset=MemoryLow"
            << "; MemoryLow of the job node (some targets)"
            << "";
        QTest::newRow("all jobs, and one more receiver")
            << web + "team=web;routing=as-well"
            << "3 on-call: ShopDown, 8 rules about the pair; InstanceDown of all jobs\n"
            << "";
        QTest::newRow("second operand") << web +
                "team=web\nrule ShopDown;expression=up{job=\"node\"} == 0 or up{job=\"shop\"} == 0"
                                        << "InstanceDown and ShopDown of the job shop\n"
                                        << "";
        QTest::newRow("computed job") << web +
                "job=x\nrule ShopDown;expression=label_replace(up == 0, \"job\", \"x\", \"\", \"\")"
                                      << "can change labels: ShopDown"
                                      << "";
        QTest::newRow("computed label that is dropped")
            << web + "job=x\nrule ShopDown;expression=count(count_values(\"v\", a)) > 1"
            << "2 web: None. No job"
            << "receiver-unreached";
        QTest::newRow("own severity") << "receiver on-call;matchers=severity=p1\nrule InstanceDown;severity=p1"
                                      << "2 on-call: InstanceDown, 8 rules about the pair\n"
                                      << "";
    }

    void showsWhatArrives()
    {
        QFETCH(const QString, edits);
        QFETCH(const QString, row);
        QFETCH(const QString, findings);
        const auto design = makeDesign(edits.split(u'\n'));
        QVERIFY2(formatTable(design).contains(row), qPrintable(formatTable(design)));
        QCOMPARE(QString::fromStdString(joined(check(design), " ", &lint::CheckFinding::rule)), findings);
    }

    void saysWhatAnEditTakes_data()
    {
        QTest::addColumn<QString>("edit");
        QTest::addColumn<QString>("losses");
        QTest::newRow("new route")
            << "receiver +;name=web;matchers=team=web"
            << "This takes alerts from on-call: InstanceDown of the job shop. They would go to web.";
        QTest::newRow("both") << "receiver +;name=web;matchers=team=web;routing=as-well"
                              << "";
        QTest::newRow("renamed receiver") << "receiver on-call;name=pager"
                                          << "";
        QTest::newRow("renamed job") << "targets shop;name=store"
                                     << "";
        QTest::newRow("other addresses") << "targets shop;addresses=a.org:1"
                                         << "";
        QTest::newRow("job without its rule") << "targets shop;name=store;references=keep"
                                              << "This takes alerts from on-call: ShopDown. Nobody would get them.";
        QTest::newRow("renamed and less urgent") << "rule ShopDown;name=Closed;severity=warning"
                                                 << "This takes alerts from on-call: ShopDown. They would go to team.";
    }

    void saysWhatAnEditTakes()
    {
        QFETCH(const QString, edit);
        QFETCH(const QString, losses);
        const auto before = convert::evaluateRouting(makeDesign()),
                   after = convert::evaluateRouting(makeDesign({edit}));
        QCOMPARE(
            QString::fromStdString(convert::describeLosses(before, convert::findRoutingLosses(before, after))), losses);
    }

    void movesRouteInEveryStyle_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("prefix");
        QTest::addColumn<QString>("after");
        QTest::newRow("comments") << "\n  # first\n  - receiver: a # one\n  -\n    receiver: b\n"
                                  << ""
                                  << "\n  -\n    receiver: b\n  # first\n  - receiver: a # one\n";
        QTest::newRow("flow") << " [{receiver: a}, {receiver: b}]\n"
                              << ""
                              << " [{receiver: b}, {receiver: a}]\n";
        QTest::newRow("nested") << "\n  - routes:\n    - receiver: a\n    - receiver: b\n"
                                << "1."
                                << "\n  - routes:\n    - receiver: b\n    - receiver: a\n";
        QTest::newRow("anchor") << "\n  - {receiver: &x a}\n  - {group_by: [*x]}\n"
                                << ""
                                << " [{group_by: [a]}, {receiver: a}]\n";
    }

    void movesRouteInEveryStyle()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, prefix);
        QFETCH(const QString, after);
        const QString file = "route:\n  routes:%1  receiver: a\nreceivers: [{name: a}, {name: b}]\n";
        for (const auto& [from, to] : {std::pair{"1", "2"}, {"2", "1"}}) {
            auto design = makeDesign();
            test::mainConfigOf(design, "alertmanager-1") = test::mainConfigOf(design, "alertmanager-2") =
                file.arg(before).toStdString();
            QVERIFY(applyDesignEdit(design,
                {.verb = lab::DesignEdit::moveRoute,
                    .name = prefix.toStdString() + from,
                    .to = prefix.toStdString() + to}));
            QCOMPARE(QString::fromStdString(test::mainConfigOf(design, "alertmanager-2")), file.arg(after));
            for (const char* wrong : {"", "0", "9", "1.1", "x"})
                QVERIFY(!applyDesignEdit(design, {.verb = lab::DesignEdit::moveRoute, .name = "1", .to = wrong}));
        }
    }

    void reportsDeadRouteOnlyIfTheLabelsAreKnown_data()
    {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QString>("findings");
        QTest::newRow("static") << "scheme: https"
                                << "route-unreached";
        QTest::newRow("own labels") << "honor_labels: true"
                                    << "";
        QTest::newRow("discovery") << "http_sd_configs: [{url: 'http://a.org/'}]"
                                   << "";
        QTest::newRow("relabelled metrics") << "metric_relabel_configs: [{source_labels: [a], target_label: job}]"
                                            << "";
    }

    void reportsDeadRouteOnlyIfTheLabelsAreKnown()
    {
        QFETCH(const QString, setting);
        QFETCH(const QString, findings);
        auto design = makeDesign();
        test::typeIntoFiles(design, "  routes:\n=>  routes:\n  - {receiver: on-call, matchers: [job=mysql]}\n");
        test::typeIntoFiles(design, "scheme: https=>" + setting);
        auto found = check(design);
        std::erase_if(found, [](const auto& finding) { return !finding.rule.ends_with("-unreached"); });
        QCOMPARE(QString::fromStdString(joined(found, " ", &lint::CheckFinding::rule)), findings);
    }

    void exportedRouteTestsHaveTheLabelsOfTargets()
    {
        const auto deployment =
            convert::makeDesignDeployment(makeDesign({"receiver +;name=web;matchers=team=web"}), "/lab");
        const auto exported = exports::exportDeployment(deployment, *exports::findExportTarget("compose"), {}).value();
        const std::string text = edit::textOf(exported.file("tests/routes.txt")->lines);
        QVERIFY2(text.contains("expect web 'alertname=\"InstanceDown\"'"), text.c_str());
    }

    void saysWhetherTheDefaultRouteGetsContinuedAlerts_data()
    {
        QTest::addColumn<QString>("routes");
        QTest::addColumn<bool>("continues");
        QTest::addColumn<QString>("condition");
        const QString route = "{receiver: b, matchers: [team=web], continue: true}";
        QTest::newRow("without continue") << "{receiver: b, matchers: [team=web]}" << false << "Default route";
        QTest::newRow("last route") << route << false << "Default route, if no other matches";
        QTest::newRow("earlier route") << route + ", {receiver: b, matchers: [a=b]}" << true
                                       << "Default route, if no other matches";
        QTest::newRow("repeated root") << route + ", {receiver: a}" << true << "Default route";
    }

    void saysWhetherTheDefaultRouteGetsContinuedAlerts()
    {
        QFETCH(const QString, routes);
        auto design = makeDesign();
        test::mainConfigOf(design, "alertmanager-1") = test::mainConfigOf(design, "alertmanager-2") =
            "route: {receiver: a, routes: [" + routes.toStdString() + "]}\nreceivers: [{name: a}, {name: b}]\n";
        test::typeIntoFiles(design, "route=>route"); // applies the files
        const auto rows = convert::evaluateRouting(design).rows;
        QTEST(rows.at(0).continues, "continues");
        QTEST(QString::fromStdString(convert::describeRouteCondition(rows.back())), "condition");
    }

    void reportAndRouteTestsKnowTheExporterInEachTarget()
    {
        const auto deployment = convert::makeDesignDeployment(
            makeDesign(
                {"receiver +;name=web;matchers=team=web", "targets shop;exporter=node", "rule +;preset=MemoryLow"}),
            "/lab");
        for (const exports::ExportTarget& target : exports::exportTargets()) {
            const auto exported = exports::exportDeployment(deployment, target, {}).value();
            const QString report = edit::textOf(exported.file("REPORT.md")->lines).c_str(),
                          tests = edit::textOf(exported.file("tests/routes.txt")->lines).c_str();
            QVERIFY2(report.contains("For the job `node`, it notifies `team` every 4 h. For the job `shop`, "
                                     "it notifies `web` every 4 h."),
                qPrintable(QString::fromUtf8(target.name) + report));
            QVERIFY2(
                tests.contains(R"('instance="api2.example.org:8443"' 'job="shop"' 'severity="warning"' 'team="web"')"),
                qPrintable(QString::fromUtf8(target.name) + tests));
            QVERIFY(!tests.contains("exporter"));
        }
    }

    void routeTestsOfManyTargetsCoverEachRuleAndTeam()
    {
        auto design = makeDesign({"receiver +;name=web;matchers=team=web", "rule +;preset=MemoryLow"});
        QString job = "scrape_configs:\n- job_name: fleet\n  static_configs:\n";
        for (int i = 0; i < 600; ++i)
            job += QStringLiteral("  - {targets: ['h%1.org:9100'], labels: {host: h%1, team: %2}}\n")
                       .arg(i)
                       .arg(i < 599 ? "db" : "web");
        test::typeIntoFiles(design, "scrape_configs:\n=>" + job);
        const auto exported = exports::exportDeployment(
            convert::makeDesignDeployment(design, "/lab"), *exports::findExportTarget("compose"), {});
        const QString text = edit::textOf(exported.value().file("tests/routes.txt")->lines).c_str();
        QVERIFY(text.contains("The others are not tested."));
        for (const char* rule : {"InstanceDown", "MemoryLow"})
            QCOMPARE(text.split(u'\n').filter(rule).filter("h599").filter("expect web ").size(), 1);
    }

    void missingLinkIsAnError()
    {
        auto design = makeDesign();
        for (const char* member : {"alertmanager-1", "alertmanager-2"})
            QVERIFY(applyDesignEdit(
                design, {.verb = lab::DesignEdit::unlink, .name = "prometheus-1", .to = member, .layer = "alert"}));
        QCOMPARE(std::ranges::count(check(design), lint::Severity::Error, &lint::CheckFinding::severity), 1);
    }
};

HALAB_TEST(DesignRoutingTest, "design_routing")
#include "design_routing_test.moc"
