// Tests what an export tells its reader: the values to fill in, the commands for each machine, and the promises that it
// must not make before those values are there.

#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "deploy/production_pair.h"
#include "export/documents/summary.h"
#include "support/registry.h"
#include "verdict/export_trial.h"

#include <QRegularExpression>

using namespace halab;
using namespace halab::test;

class ExportRunbookTest : public QObject {
    Q_OBJECT

    static constexpr char secretUrl[] = "https://hooks.chat.example/services/Kq7Zt2Lm9Xw4?a=1&b=2";

    static void addRowPerTarget()
    {
        QTest::addColumn<std::string>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << std::string(target.name);
    }

    static exports::ExportOptions withUrls(std::string notifications, std::string heartbeat)
    {
        exports::ExportOptions out;
        out.notificationUrl = std::move(notifications);
        out.heartbeatUrl = std::move(heartbeat);
        return out;
    }

    static QString readmeOf(const exports::ExportResult& exported) { return textsOf(exported).at("README.md").c_str(); }

private Q_SLOTS:
    /// Replacing the listed values at the listed lines leaves none of them anywhere.
    void listsEveryPlaceToFillIn_data() { addRowPerTarget(); }
    void listsEveryPlaceToFillIn()
    {
        QFETCH(const std::string, target);
        auto files = composePairFiles({.prometheusFlags =
                                           ", '--web.external-url=https://pilot:Kq7Zt2Lm9X@eye.example/'",
            .prometheusConfig = "rule_files: [tides.yml]\nglobal: {external_labels: {tenant: "
                                "'${tenant}'}}\nscrape_configs:\n- job_name: cranes\n"
                                "  static_configs: [{targets: ['crane:80', 'crane.example:80', 'localhost:9100']}]\n"
                                "remote_write: [{url: 'https://store.example/push?token=Kq7Zt2Lm9Xw4'}]\n"});
        replaceAll(files["compose.yaml"], "services:\n", "services:\n  crane: {image: example/crane}\n");
        replaceAll(files["compose.yaml"], "v2.53.5", "v3.5.0");
        auto exported = exportFiles(files, target).value();
        const QString readme = readmeOf(exported);
        const QString section = readme.section("\n## Fill in\n", 1).section("\n## Install\n", 0, 0);
        for (const char* part : {"`crane:80`", "`localhost:9100`", "`${tenant}`", "`tides.yml`", "REPLACE-ME"})
            QVERIFY2(section.contains(part), qPrintable(part + readme));
        QVERIFY(!section.contains("`crane.example"));
        QCOMPARE(
            section.contains("`192.0.2.12` is an example"), exports::findExportTarget(target)->needsMachineAddresses);
        for (const exports::MissingValue& value : exported.missingValues)
            for (const auto& [path, number] : value.places) {
                QVERIFY(section.contains(
                    QRegularExpression(QString("`%1` lines? [\\d, ]*\\b%2\\b").arg(path.c_str()).arg(number))));
                auto& lines = std::ranges::find(exported.files, path, &exports::ExportedFile::path)->lines;
                replaceAll(lines.at(static_cast<std::size_t>(number - 1)).text,
                    !value.text.contains("REPLACE-ME") ? value.text : "REPLACE-ME", "done");
            }
        const QRegularExpression left(R"(^[^#\n]*(192\.0\.2|REPLACE-ME|\$\{tenant|\bcrane:80|localhost:9100).*)",
            QRegularExpression::MultilineOption);
        for (const auto& [path, text] : textsOf(exported))
            QVERIFY2(path.ends_with(".md") || !QString(text.c_str()).contains(left), (path + text).c_str());
        QVERIFY(readme.contains(QRegularExpression("\n## Install\n.*\n## Verify\n.*\n## Reload\n.*\n## Remove\n",
            QRegularExpression::DotMatchesEverythingOption)));
    }

    void tellsRemovedSecretsApart()
    {
        const auto files = composePairFiles(
            {.alertmanagerConfig = "route: {receiver: day}\nreceivers:\n"
                                   "- name: day\n  webhook_configs:\n  - url: https://bell.example/day\n"
                                   "- name: night\n  webhook_configs:\n  - url: https://bell.example/night\n"});
        const QString readme = readmeOf(exportFiles(files, "debian").value());
        for (const QString receiver : {"day", "night"})
            QVERIFY2(
                readme.contains("of `" + receiver + "` needs its secret URL. Write the whole URL"), qPrintable(readme));
    }

    void machineGetsOnlyItsOwnPrograms()
    {
        const auto cluster =
            convert::readLabFiles(convert::buildCluster({.alertmanagers = 3, .machines = 3}).files).value();
        const auto runbook =
            exports::exportDeployment(cluster, *exports::findExportTarget("debian"), {}).value().runbook;
        const QRegularExpression prometheus("(install|restart|reload|now|stop|start) prometheus( |$)|promtool");
        std::size_t count = 0;
        for (const auto* steps : {&runbook.installation, &runbook.verification, &runbook.reload, &runbook.removal})
            for (const exports::RunbookStep& step : *steps) {
                QVERIFY2(!step.machines.empty(), step.command.c_str());
                if (!std::ranges::contains(step.machines, "machine-3"))
                    continue;
                QVERIFY2(!QString(step.command.c_str()).contains(prometheus), step.command.c_str());
                count += step.command.ends_with("prometheus-alertmanager") ? 1 : 0;
            }
        QCOMPARE(count, 4U); // install, restart, reload, disable
    }

    void trialAdmitsMocks_data()
    {
        QTest::addColumn<std::string>("target");
        QTest::addColumn<std::string>("notifications");
        QTest::addColumn<std::string>("heartbeat");
        QTest::addColumn<QString>("untried"); // why the test alert's receiver and the heartbeat's have mocks
        const auto row = [](const char* name, const char* target, const char* notifications, const char* heartbeat,
                             const char* untried) {
            QTest::newRow(name) << std::string(target) << std::string(notifications) << std::string(heartbeat)
                                << untried;
        };
        row("the test receiver", "compose", "", "", "^\\|$");
        row("no receiver", "debian", "", "", "web.hook is still to be filled in.\\|.*heartbeat is still");
        row("the lab's webhook, given", "debian", "http://webhook:8080/", secretUrl, "still to be filled in.\\|$");
        row("the host of a container", "compose", "http://host.docker.internal/", "", "where nothing answers.\\|$");
        row("no heartbeat", "helm", "http://pager.example/", "", "^\\|.*heartbeat is still");
        row("a container's loopback", "compose", "http://localhost:5001/", "",
            "localhost:5001, where nothing answers.\\|$");
        row("without a port", "kubernetes", "http://pager.example/", "http://localhost/",
            "^\\|.*localhost, where nothing");
        row("in a secret", "docker", "", "http://127.0.0.1:81/ping/Kq7Zt2Lm9Xw4", "^\\|.*127.0.0.1:81, where nothing");
        row("a machine's loopback", "debian", "http://localhost:5001/", secretUrl, "^\\|$");
        row("secret URLs", "operator", secretUrl, "https://hc-ping.com/Kq7Zt2Lm9Xw5", "^\\|$");
    }
    void trialAdmitsMocks()
    {
        QFETCH(const std::string, target);
        QFETCH(const std::string, notifications);
        QFETCH(const std::string, heartbeat);
        QFETCH(const QString, untried);
        auto exported = exportLab("lose-one-prometheus", target.c_str(), withUrls(notifications, heartbeat)).value();
        exported.verdict = {.rows = {{.part = drill::FailedPart::Prometheus}}};
        QVERIFY(exported.trialPlan.brokenReceivers.empty());
        auto reasons = exported.trialPlan.unreachableReceivers;
        const QString actual = (reasons["web.hook"] + "|" + reasons["heartbeat"]).c_str();
        QVERIFY2(actual.contains(QRegularExpression(untried)), qPrintable(actual));
        const QString summary = joined(exports::summarizeExport(exported), "\n", [](const auto& line) {
            return line.text + joined(line.details);
        }).c_str();
        QCOMPARE(summary.count("the real addresses were not tried"), actual == "|" ? 0 : 1);
    }

    static void trialDoesNotVouchForAddressesThatTheExportBreaks()
    {
        auto files = composePairFiles(
            {.prometheusConfig = "scrape_configs: [{job_name: a, static_configs: [{targets: ['bridge:81']}]}]\n",
                .alertmanagerConfig = "route: {receiver: crew}\nreceivers: [{name: crew, webhook_configs: [{url: "
                                      "'http://bridge:82/'}]}]\n"});
        replaceAll(files["compose.yaml"], "services:\n", "services:\n  bridge: {image: example/bridge}\n");
        const auto verdict = verdict::runExportTrial(exportFiles(files, "compose").value()).verdict;
        const QString caveats = joined(verdict->caveats, " ").c_str();
        QVERIFY2(verdict->tone == drill::VerdictTone::Error, verdict->sentence.c_str());
        QCOMPARE(std::ranges::count(verdict->rows, drill::VerdictTone::Good, &drill::VerdictRow::tone), 0);
        QVERIFY2(caveats.contains("The receiver crew sends to bridge:82, where nothing answers.") &&
                caveats.contains("for real: bridge:81"),
            qPrintable(caveats));
    }

    static void noGoodVerdictStandsBesideLostAlert()
    {
        exports::ExportResult exported;
        exported.verdict = {.tone = drill::VerdictTone::Good};
        QVERIFY(exports::verdictToShow(exported));
        exported.alertVerdicts.alerts = {{.alert = "Ebb", .fate = exports::AlertFate::MaybeLost}};
        QVERIFY(!exports::verdictToShow(exported));
        QCOMPARE(joined(exports::summarizeExport(exported), " ", &exports::ExportSummaryLine::text),
            "1 of 1 alerts may be lost.");
    }

    void findsUnreachableReceiver_data()
    {
        QTest::addColumn<std::string>("configuration");
        QTest::addColumn<bool>("isUnreachable");
        const auto row = [](const char* name, const std::string& global, const std::string& integration,
                             bool isUnreachable) {
            QTest::newRow(name) << "global: {" + global + "}\nroute: {receiver: crew}\nreceivers: [{name: crew, " +
                    integration +
                    "}]\n" << isUnreachable;
        };
        const std::string mail = "email_configs: [{to: a@b.example, from: a@b.example}]";
        row("a mail server", "smtp_smarthost: 'mail.example:25'", mail, false);
        row("mail on localhost", "smtp_smarthost: 'localhost:25'", mail, true);
        row("a service beside the servers", "", "webhook_configs: [{url: 'http://bridge:8060/'}]", true);
        row("a removed global URL", "slack_api_url: 'https://hooks.example/a'", "slack_configs: [{channel: quay}]",
            true);
        row("a public API", "", "pagerduty_configs: [{routing_key: a, client_url: 'http://localhost:3000/'}]", false);
    }
    void findsUnreachableReceiver()
    {
        QFETCH(const std::string, configuration);
        auto files = composePairFiles({.alertmanagerConfig = configuration});
        replaceAll(files["compose.yaml"], "services:\n", "services:\n  bridge: {image: example/bridge}\n");
        QTEST(exportFiles(files, "compose")->trialPlan.unreachableReceivers.contains("crew"), "isUnreachable");
    }

    void givenSecretGoesToSecretsFolder_data() { addRowPerTarget(); }
    void givenSecretGoesToSecretsFolder()
    {
        QFETCH(const std::string, target);
        const auto exported =
            exportLab("lose-one-prometheus", target.c_str(), withUrls(secretUrl, "http://beat.example/")).value();
        auto files = textsOf(exported);
        QCOMPARE(files.extract("secrets/alertmanager/notification-url").mapped(), secretUrl + std::string("\n"));
        const QString rest = joined(files, "", [](const auto& file) { return file.second; }).c_str();
        QVERIFY(!rest.contains("Kq7Zt2Lm9Xw4") && rest.contains("http://beat.example/"));
        QVERIFY(rest.contains(target == "debian" ? "'https://notification-url.invalid/'" : "url_file: "));
        QVERIFY(std::ranges::all_of(exported.missingValues,
            [](const auto& value) { return value.kind == exports::MissingValue::Kind::MachineAddress; }));
        QCOMPARE(joined(exported.newErrors), std::string());
    }

    /// The heartbeat of an earlier export must not follow the notifications to the pager.
    void urlsReplaceTheirOwnWebhooks()
    {
        const auto earlier = textsOf(exportLab("lose-one-prometheus", "compose").value());
        const auto exported =
            exportFiles(earlier, "compose", withUrls("http://pager.example/", "http://beat.example/")).value();
        const QString text = textsOf(exported).at("conf/alertmanager.yml").c_str();
        QVERIFY2(text.count("pager.example") == 1 && text.section("- name: heartbeat", 1).contains("beat.example"),
            qPrintable(text));
        QVERIFY(exported.unusedOptions.empty());
    }

    void reportsUnusedOptions()
    {
        auto options = withUrls("http://pager.example/", "http://beat.example/");
        options.keepLabTimings = true;
        QVERIFY(exportLab("lose-one-prometheus", "compose", options)->unusedOptions.empty());
        const auto own = composePairFiles(
            {.alertmanagerConfig =
                    "route: {receiver: crew, routes: [{matchers: [alertname=Watchdog], receiver: crew}]}\n"
                    "receivers: [{name: crew, webhook_configs: [{url: 'https://bell.example/'}]}]\n"});
        QCOMPARE(exportFiles(own, "compose", options)->unusedOptions.size(), 3U);
        const auto discarded =
            composePairFiles({.alertmanagerConfig = "route: {receiver: 'null', routes: [{matchers: "
                                                    "[alertname=Watchdog]}]}\nreceivers: [{name: 'null'}]\n"});
        QCOMPARE(exportFiles(discarded, "compose", options)->unusedOptions.size(), 2U);
    }

    void listsSuspectedSecrets()
    {
        const auto exported = exportFiles(
            composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\n",
                .rules = "groups:\n- name: quay\n  rules:\n  - alert: Low\n    expr: tide < 1\n    annotations:\n"
                         "      graph: https://graphs.example/d/Kq7Zt2Lm9Xw4Bn6Vc8\n      wiki: "
                         "https://wiki.example/low\n"}),
            "compose")
                                  .value();
        QVERIFY2(
            readmeOf(exported).contains("held a secret: `conf/rules.yml` line 7."), qPrintable(readmeOf(exported)));
    }
};

HALAB_TEST(ExportRunbookTest, "export_runbook")
#include "export_runbook_test.moc"
