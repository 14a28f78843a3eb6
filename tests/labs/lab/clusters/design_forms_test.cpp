// Tests the forms of a design: the lines that they write, wrong values, mocks, the undo history and the export.

#include "base/text.h"
#include "cluster/design/cluster_design.h"
#include "cluster/design/forms/test_alert.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mocks.h"
#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "convert/routing_texts.h"
#include "deploy/sources/source.h"
#include "exercise/snapshot.h"
#include "export/target.h"
#include "lab/design_state.h"
#include "support/company_design.h"
#include "support/design_texts.h"
#include "support/opened_cluster.h"
#include "support/random_design_edits.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::lab;
using namespace std::chrono_literals;

class DesignFormsTest : public QObject {
    Q_OBJECT

    static void drawCompanyDesign(Session& session)
    {
        for (const DesignEdit& edit : test::companyDesignEdits())
            QVERIFY(session.redesign(edit, Actor::Student));
    }
    static std::string describeStates(Session& session)
    {
        std::string out;
        const Snapshot snapshot = session.snapshot();
        for (const NodeView& node : snapshot.nodes)
            if (node.state == NodeState::Paused || node.state == NodeState::Stopped || node.state == NodeState::Killed)
                out += node.name + (node.state == NodeState::Paused ? " is paused\n" : " is down\n");
        for (const auto& [ends, faults] : session.world().links().all())
            if (faults.cut)
                out += ends.first + " cannot reach " + ends.second + "\n";
        return out;
    }
    static std::map<std::string, std::string> exportTexts(const deploy::Deployment& deployment, const char* target)
    {
        std::map<std::string, std::string> out;
        const auto exported = exports::exportDeployment(deployment, *exports::findExportTarget(target), {});
        for (const auto& file : exported ? exported->files : std::vector<exports::ExportedFile>())
            out[file.path] = edit::textOf(file.lines);
        return out;
    }

private Q_SLOTS:
    void alertsReachTheirReceivers_data()
    {
        QTest::addColumn<QString>("edit");
        QTest::addColumn<QString>("receivers"); // of ShopDown, InstanceDown and Watchdog

        QTest::newRow("as drawn") << "rule ShopDown"
                                  << "on-call|team|heartbeat";
        QTest::newRow("as well") << "receiver on-call;routing=as-well"
                                 << "on-call, team|team|heartbeat";
        QTest::newRow("a copy of all") << "receiver +;name=log;service=webhook;routing=as-well;matchers="
                                       << "log, on-call|log, team|heartbeat";
        QTest::newRow("other labels") << "receiver on-call;matchers=severity=page"
                                      << "team|on-call|heartbeat";
        QTest::newRow("another default") << "receiver on-call;routing=rest"
                                         << "on-call|on-call|heartbeat";
        QTest::newRow("no default") << "receiver team;routing=instead;matchers=a=b"
                                    << "on-call||heartbeat";
        QTest::newRow("renamed") << "receiver team;name=chat"
                                 << "on-call|chat|heartbeat";
        QTest::newRow("another severity") << "rule InstanceDown;severity=critical"
                                          << "on-call|on-call|heartbeat";
    }
    void alertsReachTheirReceivers()
    {
        QFETCH(const QString, edit);
        QFETCH(const QString, receivers);
        auto design = test::makeCompanyDesign();
        QVERIFY(applyDesignEdit(design, test::parseFormEdit("rule InstanceDown;severity=page")));
        const auto result = applyDesignEdit(design, test::parseFormEdit(edit));
        QVERIFY2(result, result ? "" : result.error().message.c_str());
        QStringList found;
        for (const char* rule : {"ShopDown", "InstanceDown", "Watchdog"})
            found << QString::fromStdString(
                convert::describePartEffect(convert::evaluateRouting(design), {PartKind::Rule, rule}))
                         .section(": ", 1);
        QVERIFY2(found.join(u'|') == receivers,
            qPrintable(found.join(u'|') + u'\n' + test::mainConfigOf(design, "alertmanager-2").c_str()));
    }

    void wrongValueGetsItsReasonAtTheField_data()
    {
        QTest::addColumn<QString>("edit");
        QTest::addColumn<QString>("field");

        QTest::newRow("machine name") << "machine +;name=mon 3"
                                      << "name";
        QTest::newRow("taken address") << "machine mon1.example.org;address=10.0.0.12"
                                       << "address";
        QTest::newRow("no port") << "targets node;addresses=web1.example.org"
                                 << "addresses";
        QTest::newRow("URL as target") << "targets node;addresses=http://u:SECRET@web:80/"
                                       << "addresses";
        QTest::newRow("taken job") << "targets node;name=shop"
                                   << "name";
        QTest::newRow("address that the job has") << "targets +;name=node;addresses=web1.example.org:9100"
                                                  << "addresses";
        QTest::newRow("unknown exporter") << "targets node;exporter=nod"
                                          << "exporter";
        QTest::newRow("pasted key") << "receiver on-call;routing_key_file=SECRET0123"
                                    << "routing_key_file";
        QTest::newRow("pasted URL") << "receiver team;api_url_file=https://hooks.slack.com/services/SECRET"
                                    << "api_url_file";
        QTest::newRow("password in URL") << "receiver +;name=w;service=webhook;url=https://u:SECRET@example.org/"
                                         << "url";
        QTest::newRow("chat") << "receiver +;name=t;service=telegram;chat_id=me"
                              << "chat_id";
        QTest::newRow("matchers") << "receiver on-call;matchers=critical"
                                  << "matchers";
        QTest::newRow("two matchers as one") << "receiver on-call;matchers=severity=critical and team=db"
                                             << "matchers";
        QTest::newRow("single quotes") << "receiver on-call;matchers=team='db'"
                                       << "matchers";
        QTest::newRow("two values") << "receiver on-call;matchers=team=a,team=b"
                                    << "matchers";
        QTest::newRow("only a name") << "receiver +;name=dba"
                                     << "matchers";
        QTest::newRow("mail address") << "receiver team;service=email;to=dba example.org"
                                      << "to";
        QTest::newRow("mail server") << "receiver team;service=email;to=a@b.org;from=a@b.org;smarthost=mail"
                                     << "smarthost";
        QTest::newRow("STARTTLS on 465") << "receiver team;service=email;to=a@b.org;from=a@b.org;smarthost=mail:465"
                                         << "smarthost";
        QTest::newRow("pattern as a label") << "targets node;labels=team=~db"
                                            << "labels";
        QTest::newRow("label of another field") << "rule ShopDown;labels=severity=page"
                                                << "labels";
        QTest::newRow("mistyped severity") << "rule ShopDown;severity=critcal"
                                           << "severity";
        QTest::newRow("service") << "receiver on-call;service=fax"
                                 << "service";
        QTest::newRow("expression") << "rule ShopDown;expression=up =="
                                    << "expression";
        QTest::newRow("for") << "rule ShopDown;for=5"
                             << "for";
        const QString probe = "probe +;name=site;prober=box.example.org:9115;";
        QTest::newRow("probe without a scheme") << probe + "addresses=example.org"
                                                << "addresses";
        QTest::newRow("probe with a password") << probe + "addresses=https://u:SECRET@example.org/"
                                               << "addresses";
        QTest::newRow("exporter without a port") << probe + "prober=box.example.org"
                                                 << "prober";
        QTest::newRow("host in two groups") << "targets shop;addresses.new=api1.example.org:8443"
                                            << "addresses.new";
        QTest::newRow("inhibition by any alert") << "inhibition +;preset=custom;target=a=b"
                                                 << "source";
        QTest::newRow("matcher as a label name") << "inhibition +;equal=job=node"
                                                 << "equal";
        QTest::newRow("retention in days") << "server alertmanager-1;retention=5d"
                                           << "retention";
    }
    void wrongValueGetsItsReasonAtTheField()
    {
        QFETCH(const QString, edit);
        QFETCH(const QString, field);
        auto design = test::makeCompanyDesign();
        const auto change = test::parseFormEdit(edit);
        const auto form = readForm(design, *partOfEdit(change), change.values);
        QVERIFY(form.firstProblem());
        QCOMPARE(form.firstProblem()->key, field.toStdString());
        const auto result = applyDesignEdit(design, change);
        QVERIFY(!result && !result.error().message.contains("SECRET"));
    }

    void writesValuesAsEntered_data()
    {
        QTest::addColumn<QString>("typed"); // "OLD=>NEW" in all files, before the edit
        QTest::addColumn<QString>("edit");
        QTest::addColumn<QString>("expected"); // in a file or a flag
        const QString mail = "receiver team;service=email;to=a@b.org;from=a@b.org;";
        const QString groups =
            "    - api2.example.org:8443\n=>  - targets: [api2.example.org:8443]\n    labels: {team: db}\n";
        QTest::newRow("TLS at once") << "" << mail + "smarthost=m.org:465;tls=implicit"
                                     << "require_tls: false";
        QTest::newRow("TLS on another port") << "" << mail + "smarthost=m.org:2465;tls=implicit"
                                             << "force_implicit_tls: true";
        QTest::newRow("no TLS") << "" << mail + "smarthost=m.org:25;tls=none"
                                << "require_tls: false";
        QTest::newRow("STARTTLS against global")
            << "resolve_timeout: 5m=>smtp_require_tls: false" << mail + "smarthost=m.org:587"
            << "require_tls: true";
        QTest::newRow("labels of a job") << ""
                                         << "targets shop;labels=team=\"yes\""
                                         << "labels:\n      team: \"yes\"";
        QTest::newRow("labels of a rule") << ""
                                          << "rule ShopDown;labels=team=\"web\""
                                          << "severity: critical\n      team: web";
        QTest::newRow("corrected address")
            << groups << "targets shop;addresses=api1.example.org:8443\napi3.example.org:8443"
            << "api3.example.org:8443']\n    labels: {team: db}";
        QTest::newRow("URL of a probe")
            << "  scheme: https=>  relabel_configs: [{target_label: __address__, replacement: 'box.org:9115'}]"
            << "targets shop;addresses=https://example.org/a"
            << "- https://example.org/a";
        QTest::newRow("folder of the secrets") << "/etc/alertmanager/secrets=>/run/secrets"
                                               << "receiver +;name=b;matchers=a=\"b\""
                                               << "/run/secrets/b-url";
        QTest::newRow("path in the external URL") << ""
                                                  << "server alertmanager-1;external_url=https://example.org/am"
                                                  << "--web.route-prefix=/\n";
        QTest::newRow("urgent ready-made rule") << "severity=\"critical\"=>severity=\"p1\""
                                                << "rule +;preset=DiskFullSoon"
                                                << "severity: p1";
        QTest::newRow("job in a rule") << ""
                                       << "targets shop;name=store"
                                       << "sum(up{job=\"store\"}) == 0";
        QTest::newRow("job in a pattern") << "job=\"shop\"=>job=~'shop|shops'"
                                          << "targets shop;name=a.b"
                                          << R"(job=~"a\\.b|shops")";
        QTest::newRow("job in old matchers") << "matchers: [severity=\"critical\"]=>match_re: {job: (shop|a)}"
                                             << "targets shop;name=store"
                                             << "(store|a)";
        QTest::newRow("job left alone") << ""
                                        << "targets shop;name=store;references=keep"
                                        << "up{job=\"shop\"}";
    }

    void writesValuesAsEntered()
    {
        QFETCH(const QString, typed);
        QFETCH(const QString, edit);
        QFETCH(const QString, expected);
        auto design = test::makeCompanyDesign();
        test::typeIntoFiles(design, typed);
        const auto change = test::parseFormEdit(edit);
        const auto name = applyDesignEdit(design, change);
        QVERIFY2(name, name ? "" : name.error().message.c_str());
        std::string texts;
        for (const NodeSpec& node : design.nodes)
            texts += joined(node.arguments, "\n") + "\n" +
                joined(node.files, "", [](const auto& file) { return file.second; });
        QVERIFY2(texts.contains(expected.toStdString()), texts.c_str());
        for (const auto& [key, value] : readForm(design, {partOfEdit(change)->kind, *name}).values())
            if (change.values.contains(key))
                QCOMPARE(value, change.values.at(key));
    }

    void hostJoinsOnlyTheGroupInWhoseFieldItStands()
    {
        auto design = test::makeCompanyDesign();
        const auto groupsAfter = [&](const char* edit) {
            const auto result = applyDesignEdit(design, test::parseFormEdit(edit));
            auto values = readForm(design, {PartKind::Targets, "shop"}).values();
            return result ? values["addresses.1"] + "|" + values["labels.1"] + "|" + values["addresses.2"] + "|" +
                    values["labels.2"]
                          : result.error().message;
        };
        QCOMPARE(groupsAfter("targets shop;addresses=a.org:1;addresses.new=b.org:1;labels.new=team=db"),
            R"(a.org:1||b.org:1|team="db")");
        QCOMPARE(groupsAfter("targets shop;addresses.1=a.org:1 c.org:1;labels.2=team=web"),
            "a.org:1\nc.org:1||b.org:1|team=\"web\"");
        QCOMPARE(groupsAfter("targets shop;addresses.2="), "|||");
        QCOMPARE(readForm(design, {PartKind::Targets, "shop"}).values().at("addresses"), "a.org:1\nc.org:1");
    }

    void ticksAddAndRemoveReadyMadeRules()
    {
        auto design = test::makeCompanyDesign();
        const auto rulesAfter = [&](const char* edit) {
            const auto result = applyDesignEdit(design, test::parseFormEdit(edit));
            auto names = listDesignParts(design, PartKind::Rule);
            std::ranges::sort(names);
            return result ? joined(names, " ") : result.error().message;
        };
        QCOMPARE(rulesAfter("targets node;rules=DiskFullSoon,MemoryLow"),
            "DiskFullSoon InstanceDown MemoryLow ShopDown Watchdog");
        QCOMPARE(rulesAfter("targets node;rules=MemoryLow"), "InstanceDown MemoryLow ShopDown Watchdog");
        QCOMPARE(rulesAfter("probe +;name=site;prober=box.org:9115;addresses=https://example.org/"),
            "InstanceDown MemoryLow ShopDown SiteDown Watchdog");
    }

    void readsContinueAsAlertmanagerDoes()
    {
        for (const auto& [word, mode] : {std::pair{"False", "instead"}, {"no", "instead"}, {"Yes", "as-well"}}) {
            auto design = test::makeCompanyDesign();
            test::typeIntoFiles(design, QString("- receiver: on-call=>- receiver: on-call\n    continue: ") + word);
            QCOMPARE(readForm(design, {PartKind::Receiver, "on-call"}).values().at("routing"), mode);
        }
    }

    void undoOfAStopKeepsTheEditBeforeIt()
    {
        test::OpenedCluster cluster(convert::buildCluster({}));
        Session& session = cluster.session();
        QVERIFY(session.perform({.fault = "config.set",
                                    .node = "alertmanager-1",
                                    .otherNode = {},
                                    .file = "/etc/alertmanager/alertmanager.yml",
                                    .text = "route: {receiver: nobody}\n"},
            Actor::Student));
        cluster.stop("alertmanager-1");
        cluster.runFor(20s);
        QVERIFY(session.redesign({.verb = DesignEdit::undo}, Actor::Student));
        QCOMPARE(session.designState({}).undoCount, 1U);
    }

    void editsOfOlderJournalsKeepTheirDefaults()
    {
        ClusterDesign design;
        for (DesignEdit edit :
            {test::parseFormEdit("targets +;name=a;addresses=a.org:1"), test::parseFormEdit("receiver +;name=b"),
                test::parseFormEdit("receiver +;name=c"), test::parseFormEdit("receiver +;name=d"),
                makeLinkEdit(DesignEdit::link, {"prometheus-1", "alertmanager-1", LinkLayer::Alert})}) {
            edit.defaultsVersion = 0;
            QVERIFY(applyDesignEdit(design, edit));
        }
        QCOMPARE(readRoutesOf(design.nodes.back()).route.groupBy, std::vector<std::string>{"job"});
        QCOMPARE(readForm(design, {PartKind::Rule, "InstanceDown"}).values().at("severity"), "page");
    }

    void healthyHeartbeatIsNeverRed()
    {
        test::OpenedCluster cluster(convert::buildEmptyCluster());
        drawCompanyDesign(cluster.session());
        std::set<std::string> kinds;
        for (int i = 0; i < 24; ++i) {
            cluster.runFor(5s);
            for (const NodeView& node : cluster.session().snapshot().nodes)
                if (node.kind == NodeKind::Alertmanager)
                    kinds.insert(node.badgeKind);
        }
        QVERIFY(kinds.contains("ok") && !kinds.contains("alert"));
    }

    void keepsCommentsAndUnknownKeys()
    {
        auto design = test::makeCompanyDesign();
        std::string& jobs = test::mainConfigOf(design, "prometheus-2");
        replaceAll(jobs, "- job_name: node\n", "- job_name: node # ours\n  sample_limit: 7\n");
        std::string& routes = test::mainConfigOf(design, "alertmanager-1");
        replaceAll(routes, "- receiver: on-call\n", "- receiver: on-call\n    group_wait: 7s\n");
        QVERIFY(applyDesignEdit(design, test::parseFormEdit("targets node;path=/m")));
        QVERIFY(applyDesignEdit(design, test::parseFormEdit("receiver on-call;routing=as-well")));
        QVERIFY(test::mainConfigOf(design, "prometheus-2").contains("node # ours\n  sample_limit: 7\n"));
        for (const char* server : {"prometheus-1", "prometheus-2"})
            QVERIFY(test::mainConfigOf(design, server).contains("metrics_path: /m\n"));
        QVERIFY2(test::mainConfigOf(design, "alertmanager-1").contains("group_wait: 7s\n    continue: true"),
            test::mainConfigOf(design, "alertmanager-1").c_str());

        auto only = test::parseFormEdit("server prometheus-1;scrape_interval=15s");
        only.onlyNode = "prometheus-1";
        QVERIFY(applyDesignEdit(design, only));
        QCOMPARE(readForm(design, {PartKind::Server, "prometheus-1"}).values().at("scrape_interval"), "15s");
        QCOMPARE(readForm(design, {PartKind::Server, "prometheus-2"}).values().at("scrape_interval"), "30s");
    }

    void addressOfAMachineLeadsToItsServer()
    {
        auto design = test::makeCompanyDesign();
        QVERIFY(applyDesignEdit(design,
            test::parseFormEdit("targets +;name=own;addresses=mon2.example.org:9093 10.0.0.11:9093 10.0.0.11:9100")));
        const auto addresses = readForm(design, {.kind = PartKind::Targets, .name = "own"}).values().at("addresses");
        QCOMPARE(addresses, std::string("alertmanager-1:9093\nalertmanager-2:9093\n10.0.0.11:9100"));
    }

    void eachServiceShowsItsTestMessage_data()
    {
        QTest::addColumn<QString>("values");
        for (const char* values :
            {"slack", "pagerduty", "teams", "webhook", "webhook;url=http://tickets:81/in", "telegram;chat_id=-100",
                "email;to=a@example.org;from=b@example.org;smarthost=mail.example.org:587;auth_username=b"})
            QTest::newRow(values) << values;
    }
    void eachServiceShowsItsTestMessage()
    {
        QFETCH(const QString, values);
        ClusterDesign design;
        QVERIFY(applyDesignEdit(design, test::parseFormEdit("receiver +;name=first;service=slack")));
        const auto added =
            applyDesignEdit(design, test::parseFormEdit("receiver +;name=it;matchers=team=db;service=" + values));
        QVERIFY2(added, added ? "" : added.error().message.c_str());
        const auto message = simulateTestAlert(design, "it");
        QVERIFY2(message, message ? "" : message.error().message.c_str());
        QVERIFY2(message->find("After 30 s") == 0 && message->contains("TestAlert"), message->c_str());
    }

    void newReceiverHasUsefulDefaults()
    {
        auto design = test::makeCompanyDesign();
        const auto page = simulateTestAlert(design, "on-call").value(),
                   chat = simulateTestAlert(design, "team").value();
        QVERIFY2(page.contains(R"("severity":"critical")"), page.c_str());
        QVERIFY2(chat.contains(R"("text":)") && !chat.contains(R"("text":"")"), chat.c_str());
        QVERIFY(applyDesignEdit(
            design, test::parseFormEdit("receiver +;name=pager;service=pagerduty;matchers=severity=critical")));
        QVERIFY(convert::describePartEffect(convert::evaluateRouting(design), {PartKind::Rule, "InstanceDown"})
                    .ends_with("pager"));
        QVERIFY(simulateTestAlert(design, "pager"));
    }

    void realAddressesAnswerAndEachAlertArrivesOnce()
    {
        test::OpenedCluster cluster(convert::buildEmptyCluster());
        Session& session = cluster.session();
        drawCompanyDesign(session);
        cluster.runFor(2min);
        QCOMPARE(cluster.count(kind::targetDown), 0);
        const auto nodes = session.snapshot().nodes;
        QCOMPARE(std::ranges::find(nodes, "prometheus-1", &NodeView::name)->badge, "only the heartbeat");
        QCOMPARE(cluster.getJson("prometheus-2", "/api/v1/targets")["data"]["activeTargets"].size(), 16U);
        QVERIFY(
            session.perform({.fault = "machine.off", .node = {}, .otherNode = {}, .machineOrZone = "mon1.example.org"},
                Actor::Student));
        cluster.stop("shop");
        cluster.runFor(4min);
        QCOMPARE(cluster.count(kind::notificationSent, {{"firing_names", "ShopDown"}}), 1);
        QCOMPARE(cluster.getJson("on-call", "/api/notifications").size(), 3U); // with InstanceDown, for two jobs
        QCOMPARE(cluster.getJson("team", "/api/notifications").size(), 0U);
        QVERIFY(cluster.getJson("heartbeat", "/api/notifications").size() > 0);
    }

    void editRestartsOnlyTheNodesThatNeedIt()
    {
        test::OpenedCluster cluster(convert::buildEmptyCluster());
        Session& session = cluster.session();
        drawCompanyDesign(session);
        cluster.runFor(1s);
        std::set<std::string> started;
        session.world().trace().subscribe([&](const Event& event) { started.insert(event.node); }, kind::nodeStarted);
        for (const char* edit : {"targets node;addresses=db.example.org:9100", "receiver team;channel=#b",
                 "server prometheus-1;scrape_interval=20s"})
            QVERIFY(session.redesign(test::parseFormEdit(edit), Actor::Student));
        cluster.runFor(1min);
        QVERIFY(started.empty() && cluster.count(kind::targetDown) == 0);
        QVERIFY(session.redesign(test::parseFormEdit("server prometheus-1;retention=30d"), Actor::Student));
        cluster.runFor(1min);
        QVERIFY(started == std::set<std::string>({"prometheus-1", "prometheus-2"}));
    }

    void typedServiceGetsMockAndKeepsItWhileTheFileIsBroken()
    {
        test::OpenedCluster cluster(convert::buildCluster({}));
        Session& session = cluster.session();
        LabCommand typed{.fault = "config.set",
            .node = "alertmanager-1",
            .otherNode = {},
            .file = "/etc/alertmanager/alertmanager.yml",
            .text = "route: {receiver: chat}\nreceivers: [{name: chat, slack_configs: [{api_url: "
                    "'https://chat.example.org/x'}]}]\n"};
        QVERIFY(session.perform(typed, Actor::Student) && session.exercise().node("chat"));
        typed.node = "alertmanager-2";
        QVERIFY(session.perform(typed, Actor::Student));
        QCOMPARE(session.designState({}).undoCount, 1U);
        typed.text = "route: [";
        for (const char* node : {"alertmanager-1", "alertmanager-2"}) {
            typed.node = node;
            QVERIFY(session.perform(typed, Actor::Student) && session.exercise().node("chat"));
        }
        QVERIFY(session.redesign({.verb = DesignEdit::undo}, Actor::Student) &&
            session.redesign({.verb = DesignEdit::undo}, Actor::Student));
        QVERIFY(!session.exercise().node("chat"));
    }

    void debianExportAsksOnlyForSecretsAndOpensAgain()
    {
        auto design = test::makeCompanyDesign();
        QVERIFY(applyDesignEdit(design, test::parseFormEdit("server alertmanager-1;repeat_interval=30m")));
        const auto deployment = convert::makeDesignDeployment(design, "/lab");
        const auto exported = exports::exportDeployment(deployment, *exports::findExportTarget("debian"), {});
        QVERIFY(exported && exported->newErrors.empty());
        QCOMPARE(joined(exported->missingValues, " ", &exports::MissingValue::name),
            "secrets/alertmanager/team-url secrets/alertmanager/on-call-key secrets/alertmanager/heartbeat-url");
        for (const char* target : {"debian", "compose-two-machines"}) {
            const auto first = exportTexts(deployment, target);
            const auto reopened = deploy::readDeployment(first).deployment;
            QCOMPARE(reopened.servers.size(), std::size_t(4));
            const auto files = convert::makeClusterFiles(reopened, "t").value().files;
            const auto machines = convert::loadLabFromFiles(files).value().site.machines;
            QCOMPARE(joined(machines, " ", &MachineSpec::name), "mon1.example.org mon2.example.org");
            QCOMPARE(joined(machines, " ", &MachineSpec::address), "10.0.0.11 10.0.0.12");
            const auto second = exportTexts(reopened, target);
            std::string all;
            for (const auto& [path, text] : first) {
                const bool isConfiguration = !path.ends_with(".md") && !path.ends_with(".sh") && !path.contains("test");
                QVERIFY2(!isConfiguration || (second.contains(path) && second.at(path) == text), path.c_str());
                all += isConfiguration ? text : "";
            }
            for (const char* value :
                {"10.0.0.12", "web10.example.org:9100", "repeat_interval: 30m", "#alerts", "ShopDown"})
                QVERIFY2(all.contains(value), value);
        }
    }

    void undoRestoresFormsTypingAndFaults_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        for (const char* name : {"empty", "pair", "compose"})
            for (int i = 0; i < std::max(1, qEnvironmentVariableIntValue("HALAB_SEEDS")); ++i)
                QTest::addRow("%s, seed %d", name, first + i) << name << first + i;
    }
    void undoRestoresFormsTypingAndFaults()
    {
        QFETCH(const QString, name);
        QFETCH(const int, seed);
        constexpr std::size_t steps = 30;
        constexpr std::array faults{
            "kill", "pause", "resume", "start", "partition", "heal", "restart", "machine.off", "machine.on"};
        test::OpenedCluster cluster(test::makeEditedCluster(name.toStdString()));
        Session& session = cluster.session();
        std::mt19937 random(static_cast<unsigned>(seed));
        const auto pick = [&](const auto& items) { return items[random() % items.size()]; };
        const auto capture = [&] {
            cluster.runFor(100ms);
            return std::pair(session.asLabFiles(), describeStates(session));
        };
        std::vector states{capture()};
        std::string story;
        while (states.size() <= steps) {
            const auto design = session.designState({}).design;
            const auto& nodes = design.nodes;
            const auto choice = nodes.size() < 2 ? 0 : random() % 6;
            if (choice < 4) {
                const auto edit = choice < 3 ? test::randomFormEdit(design, random)
                                             : test::randomDesignEdit(session.exercise(), random);
                const auto result = session.redesign(edit, Actor::Student);
                story += edit.verb + " " + edit.part + " " + edit.name + " " + edit.to;
                for (const auto& [key, value] : edit.values)
                    story += ";" + key + "=" + value;
                story += result ? "\n" : " refused: " + result.error().message + "\n";
                QVERIFY2(result || session.asLabFiles() == states.back().first, story.c_str());
                QVERIFY2(areConfigurationsReadable(session.designState({}).design.nodes), story.c_str());
                // The form then shows what was written.
                const auto part = partOfEdit(edit);
                const auto shown = result && part
                    ? readForm(session.designState({}).design, {part->kind, *result}).values()
                    : FormValues();
                for (const char* key :
                    {"service", "channel", "expression", "severity", "summary", "scheme", "retention", "zone"})
                    QVERIFY2(!shown.contains(key) || !edit.values.contains(key) || shown.at(key) == edit.values.at(key),
                        (story + key).c_str());
            } else {
                const NodeSpec node = pick(nodes);
                LabCommand command{.fault = pick(faults),
                    .node = node.name,
                    .otherNode = pick(nodes).name,
                    .machineOrZone = node.machine};
                if (const auto path = mainConfigPathOf(node); choice == 4 && !path.empty())
                    command = {.fault = "config.set",
                        .node = node.name,
                        .otherNode = {},
                        .file = path,
                        .text = node.files.at(path) + "# " + std::to_string(states.size()) + "\n"};
                story += command.fault + " " + command.node + " " + command.otherNode + "\n";
                (void)session.perform(command, Actor::Student);
            }
            if (session.designState({}).undoCount == states.size())
                states.push_back(capture());
        }
        QVERIFY2(test::OpenedCluster(convert::ClusterFiles{.files = states.back().first, .notes = {}})
                     .session()
                     .asLabFiles() == states.back().first,
            story.c_str());
        for (std::size_t i = states.size() - 1; i > 0; --i)
            QVERIFY2(session.redesign({.verb = DesignEdit::undo}, Actor::Student) && capture() == states[i - 1],
                (story + std::to_string(i) + describeStates(session)).c_str());
        QVERIFY(!session.redesign({.verb = DesignEdit::undo}, Actor::Student));
        for (std::size_t i = 1; i < states.size(); ++i)
            QVERIFY2(session.redesign({.verb = DesignEdit::redo}, Actor::Student) && capture() == states[i],
                (story + std::to_string(i) + describeStates(session)).c_str());
    }
};

HALAB_TEST(DesignFormsTest, "design_forms")
#include "design_forms_test.moc"
