// Tests how whole repositories are read: the choice among deployments, mocks, gaps, advice and repairs.

#include "base/text.h"
#include "convert/selection.h"
#include "drill/delivery_survey.h"
#include "drill/scenario.h"
#include "export/export_support.h"
#include "host/world.h"
#include "lint/formats.h"
#include "lint/linter.h"
#include "lint/tried_repairs.h"
#include "oracle/processes.h"
#include "support/registry.h"
#include "verdict/deployment_drill.h"
#include "verdict/drill_input.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;
using namespace halab::convert;
using namespace halab::verdict;

class RepositoriesTest : public QObject {
    Q_OBJECT

    using Files = std::map<std::string, std::string>;

    static Files stackIn(const std::string& folder)
    {
        return {{folder + "compose.yaml",
                    "services:\n  eye: {image: prom/prometheus, volumes: ['./eye:/etc/prometheus']}\n  horn: {image: "
                    "prom/alertmanager, volumes: ['./horn:/etc/alertmanager']}\n"},
            {folder + "eye/prometheus.yml",
                "rule_files: [rules.yml]\nalerting: {alertmanagers: [{static_configs: [{targets: ['horn:9093']}]}]}\n"},
            {folder + "eye/rules.yml",
                "groups: [{name: sea, interval: 15s, rules: [{alert: Fog, expr: sight < 1, for: 30s}]}]\n"},
            {folder + "horn/alertmanager.yml", routesWith("webhook_configs: [{url: 'http://crew.example/'}]")}};
    }
    static std::string routesWith(const std::string& integration)
    {
        return "route:\n  receiver: crew\n  routes: [{matchers: ['deck=~\"(aft|bow)\"'], group_wait: "
               "5s}]\nreceivers:\n- name: crew\n  " +
            integration + "\n";
    }
    /// Returns `files` with `changes` applied. An empty text removes the file.
    static Files changed(Files files, Files changes)
    {
        changes.merge(files);
        std::erase_if(changes, [](const auto& file) { return file.second.empty(); });
        return changes;
    }
    static void addColumns()
    {
        QTest::addColumn<Files>("files");
        QTest::addColumn<QString>("expected");
    }
    static void verifyContainsExpected(const std::string& text)
    {
        QFETCH(const QString, expected);
        QVERIFY2(QString::fromStdString(text).contains(expected), text.c_str());
    }

private Q_SLOTS:
    static void cancellingEndsBaselineSurvey()
    {
        const auto input = loadLabDrillInput(makeMachineHost()->host().disk(),
            qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/lose-one-prometheus")
                               .value();
        QVERIFY(!drill::surveyDeliveries(input.cluster, 1).value().empty());
        DeploymentDrill cancelled(input, {});
        int polls = 0;
        cancelled.finish({}, [&] { return ++polls > 2; });
        QVERIFY(cancelled.result().report.deliveries.empty());
        QCOMPARE(cancelled.completedRunCount(), 0U);
    }

    static void selectsCompleteDeployment_data()
    {
        addColumns();
        const Files stack = stackIn("harbour/");
        QTest::newRow("sample") << changed(stack, stackIn("docs/")) << "harbour/compose.yaml: 2; docs/compose.yaml";
        QTest::newRow("broken variant") << changed(changed(stack, stackIn("a/")),
                                               {{"a/horn/alertmanager.yml", "route: {receiver: x}\nreceivers: []\n"}})
                                        << "harbour/compose.yaml: 2; a/compose.yaml";
        QTest::newRow("half a stack") << changed(stack, {{"compose.yaml", "services: {p: {image: prom/prometheus}}\n"}})
                                      << "harbour/compose.yaml: 2; compose.yaml";
        QTest::newRow("unit test") << changed(stack, {{"fog.yml", "rule_files: [x]\ntests: [{}]\n"}})
                                   << "harbour/compose.yaml: 2; ";
        QTest::newRow("stray file") << changed(stack, {{"harbour/cloud/prometheus.yml", "scrape_configs: 1\n"}})
                                    << "harbour/compose.yaml: 2; ";
        const std::string head = "---\napiVersion: monitoring.coreos.com/v1\nkind: ";
        QTest::newRow("unused Alertmanager")
            << Files{{"spare.yaml", head + "Alertmanager\nmetadata: {name: spare, namespace: b}\nspec: {}\n"},
                   {"main.yaml",
                       head + "Alertmanager\nmetadata: {name: main, namespace: a}\nspec: {}\n" + head +
                           "Prometheus\nmetadata: {name: main, namespace: a}\nspec: {alerting: {alertmanagers: [{name: "
                           "alertmanager-operated, port: web}]}}\n"}}
            << "main.yaml: 2; spare.yaml";
        QTest::newRow("two platforms")
            << changed(stack,
                   {{"compose.yaml",
                        "services: {p: {image: prom/prometheus, volumes: ['./harbour/eye:/etc/prometheus']}}\n"},
                       {"harbour/compose.yaml", ""}, {"harbour/horn/alertmanager.yml", ""},
                       {"k/kustomization.yaml", "resources: [p.yaml]\n"},
                       {"k/p.yaml",
                           head +
                               "Prometheus\nmetadata: {name: p}\nspec: {alerting: {alertmanagers: [{name: horn, port: "
                               "web}]}}\n"},
                       {"k/a.yaml", head + "Alertmanager\nmetadata: {name: a}\nspec: {}\n"}})
            << "k/kustomization.yaml: 2; compose.yaml";
        QTest::newRow("machines") << changed(stackIn("host-1/"), stackIn("host-2/")) << "host-1/compose.yaml: 4; ";
        QTest::newRow("lessons") << changed(stackIn("part-1/"), stackIn("part-2/"))
                                 << "part-1/compose.yaml: 2; part-2/compose.yaml";
        QTest::newRow("only configurations")
            << changed(stack, {{"harbour/compose.yaml", ""}}) << "harbour/eye/prometheus.yml: 2; ";
    }
    static void selectsCompleteDeployment()
    {
        QFETCH(const Files, files);
        auto input = readDeployment(files);
        const auto selected = selectDeployment(input);
        QVERIFY(selected);
        QTEST(QString::fromStdString(selected->name + ": " + std::to_string(selected->deployment.servers.size()) +
                  "; " + joined(selected->otherNames)),
            "expected");
        for (const std::string& name : selected->otherNames) {
            input.options.deploymentName = name;
            QCOMPARE(selectDeployment(input).value().name, name);
        }
    }

    /// `expected` is a part of "alerts that are fired; caveats", or of the refusal.
    static void suppliesMissingParts_data()
    {
        addColumns();
        const Files stack = stackIn("");
        const auto withRoutes = [&](const std::string& integration) {
            return changed(stack, {{"horn/alertmanager.yml", routesWith(integration)}});
        };
        QTest::newRow("nothing") << stack << "Fog; <end>";
        QTest::newRow("rules") << changed(stack, {{"eye/rules.yml", "groups: []\n"}})
                               << "StandIn, StandIn2; No alerting rule";
        QTest::newRow("integrations") << withRoutes("") << "Fog; No receiver has an integration";
        QTest::newRow("blank secret") << withRoutes("slack_configs: [{api_url: ''}]") << "filled in: api_url.";
        QTest::newRow("placeholders")
            << withRoutes("telegram_configs: [{bot_token: $BOT, chat_id: $CHAT, send_resolved: $ALL}]")
            << "filled in: chat_id, send_resolved.";
        QTest::newRow("a mistake stays") << withRoutes("webhook_configs: [{url: 'crew:80/in'}]")
                                         << "refused: horn/alertmanager.yml";
        QTest::newRow("routes") << changed(stack, {{"horn/alertmanager.yml", ""}})
                                << "Fog; The configuration of Alertmanager was not read. The drill sends";
        QTest::newRow("template") << changed(stack,
                                         {{"horn/alertmanager.yml", ""},
                                             {"routes.yml.in", stack.at("horn/alertmanager.yml")}})
                                  << "made from routes.yml.in";
        QTest::newRow("stack values") << Files{{"values.yaml", "prometheus: {prometheusSpec: {replicas: 2}}\n"}}
                                      << "StandIn; No receiver";
        QTest::newRow("prometheus values")
            << Files{{"values.yaml", "serverFiles:\n  alerting_rules.yml:\n    " + stack.at("eye/rules.yml")}}
            << "Fog; No receiver";
        QTest::newRow("path with a dot")
            << changed(stack, {{"eye/prometheus.yml", "rule_files: [./" + stack.at("eye/prometheus.yml").substr(13)}})
            << "Fog; <end>";
        QTest::newRow("write loop") << changed(stack,
                                           {{"eye/prometheus.yml",
                                               stack.at("eye/prometheus.yml") +
                                                   "remote_write: [{url: 'http://localhost:9090/api/v1/write'}]\n"}})
                                    << "leads back to itself";
        QTest::newRow("Prometheus 1")
            << Files{{"compose.yaml", "services: {a: {image: prom/prometheus, command: [-alertmanager.url=x]}}\n"}}
            << "Only Prometheus 1";
        QTest::newRow("mail placeholder")
            << withRoutes("email_configs: [{to: $TO, from: a@b.example, smarthost: 'b.example:25'}]")
            << "filled in: to.";
        QTest::newRow("edited chart") << Files{{"notes", "a"}, {"a/Chart.yaml", "name: kube-prometheus-stack\n"},
                                             {"a/values.yaml", "prometheus: {prometheusSpec: {replicas: 2}}\n"}}
                                      << "StandIn; No receiver";
        QTest::newRow("installed rules") << changed(stack,
                                                {{"compose.yaml", ""}, {"eye/rules.yml", ""},
                                                    {"alerts/rules.yml", stack.at("eye/rules.yml")}})
                                         << "assumes: alerts/rules.yml.";
        QTest::newRow("omitted secret") << changed(withRoutes("slack_configs: [{channel: a}]"), {{"compose.yaml", ""}})
                                        << "filled in: slack_api_url.";
        const std::string webhook = "webhook_configs: [{url: 'http://crew.example/'}]";
        QTest::newRow("unknown keys") << withRoutes(webhook + "\n  title: a\n  body: b") << "leaves out: body, title.";
        QTest::newRow("repeated key") << withRoutes(webhook + "\n  " + webhook) << "leaves out: webhook_configs.";
        QTest::newRow("mistyped required key") << withRoutes("webhook_configs: [{uri: a}]") << "field uri not found";
        const auto withGroup = [&](const std::string& group) {
            return changed(stack,
                {{"eye/rules.yml",
                    "groups:\n- {name: sea, rules: [{alert: Fog, expr: sight < 1}]}\n- " + group + "\n"}});
        };
        QTest::newRow("invalid rule") << withGroup("name: air\n  rules:\n  - {alert: Gale, expr: 'wind >'}")
                                      << "Fog; HA Lab leaves out the invalid rules or groups at eye/rules.yml:5.";
        QTest::newRow("rule in place of a group")
            << withGroup("{record: gust, expr: wind}") << "Fog; HA Lab leaves out";
        auto later = withRoutes(webhook + "\n  title: a");
        replaceAll(later["compose.yaml"], "prom/alertmanager", "prom/alertmanager:v0.99.0");
        QTest::newRow("key of a later release")
            << later << "Fog; Your release is newer than HA Lab, so these settings are not checked: title.<end>";
        const Files loose = changed(stack, {{"compose.yaml", ""}});
        const std::string broken = stack.at("eye/prometheus.yml") + "global: {scrape_interval: often}\n";
        QTest::newRow("broken copy") << changed(loose, {{"eye/a.yml", broken}}) << "drill is of eye/prometheus.yml";
        QTest::newRow("only the broken copy alerts")
            << changed(loose, {{"eye/a.yml", broken}, {"eye/prometheus.yml", "rule_files: [rules.yml]\n"}})
            << "drill is of eye/prometheus.yml";
        QTest::newRow("copy with an unknown key")
            << changed(loose, {{"eye/a.yml", stack.at("eye/prometheus.yml") + "global: {often: 1}\n"}}) << "Fog; ";
        QTest::newRow("broken copy of the routes")
            << changed(loose, {{"horn/a.yml", "route: {receiver: x}\nreceivers: []\n"}}) << "Fog; ";
        auto withDns = stack;
        replaceAll(withDns["compose.yaml"], "horn: {", "horn: {dns: 192.0.2.1, ");
        QTest::newRow("DNS server") << withDns << "Fog; HA Lab does not apply dns.";
        QTest::newRow("forgotten secret") << withRoutes("slack_configs: [{channel: a}]") << "refused: ";
    }
    static void suppliesMissingParts()
    {
        QFETCH(const Files, files);
        const auto input = makeDrillInput(readDeployment(files));
        if (!input)
            return verifyContainsExpected("refused: " + input.error().toString());
        const auto scenario = drill::buildScenario(input->cluster, 1);
        QVERIFY2(scenario, scenario ? "" : scenario.error().message.c_str());
        std::set<std::string> alerts;
        for (const auto& alert : scenario->alerts)
            alerts.insert(alert.name);
        auto caveats = input->cluster.caveats;
        for (const drill::DrillDoubt& doubt : input->doubts)
            caveats.push_back(doubt.text);
        verifyContainsExpected(joined(alerts) + "; " + joined(caveats) + "<end>");
    }

    static void reportNamesWhatItRead_data()
    {
        addColumns();
        const std::string service = "services:\n  horn:\n    image: prom/alertmanager\n    ";
        const std::string head = "---\napiVersion: monitoring.coreos.com/v1\nmetadata: {name: main}\nkind: ";
        const std::string server = head + "Prometheus\nspec: {ruleSelector: {matchLabels: {a: b}}}\n";
        auto slow = stackIn("");
        slow["eye/prometheus.yml"] += "global: {scrape_interval: 9m}\n";
        QTest::newRow("slow scrapes") << slow << "Scrape at least every 2 minutes";
        QTest::newRow("compose key") << Files{{"compose.yaml", service + "dns: 192.0.2.1\n"}} << "not apply dns";
        QTest::newRow("docker flag") << Files{{"up.sh", "docker run --dns 192.0.2.1 prom/alertmanager\n"}}
                                     << "not apply --dns";
        auto searched = stackIn("");
        replaceAll(searched["compose.yaml"], "eye: {", "eye: {dns_search: sea.example, ");
        replaceAll(searched["eye/prometheus.yml"], "horn:", "far:");
        QTest::newRow("search domain") << searched << "not known which server answers at far";
        QTest::newRow("compose tag") << Files{{"compose.yaml", service + "deploy: {replicas: !reset 2}\n"}}
                                     << "not apply !reset";
        QTest::newRow("kustomize key") << Files{{"a.yaml", server},
                                              {"kustomization.yaml", "resources: [a.yaml]\nopenapi: {}\n"}}
                                       << "not apply openapi";
        QTest::newRow("helm flag") << Files{{"up.sh",
                                          "helm install a prometheus-community/prometheus --post-renderer=x\n"}}
                                   << "not apply --post-renderer";
        QTest::newRow("other sender") << Files{{"compose.yaml",
                                             service + "\n  vm: {image: vmalert, command: [--notifier.url=x]}\n"}}
                                      << "vm also sends alerts";
        QTest::newRow("unselected rule")
            << Files{{"a.yaml", server + head + "PrometheusRule\nspec:\n  " + stackIn("").at("eye/rules.yml")}}
            << "selects the PrometheusRule main";
        const std::string peers = service +
            "ports: ['9094:9094', '9094:9094/udp']\n    command: [--cluster.peer=aft:9094, --cluster.peer=bow:9094]\n";
        QTest::newRow("short peer names")
            << Files{{"aft/compose.yaml", peers}, {"bow/compose.yaml", peers}} << "[advertise-address-missing]";
    }
    static void reportNamesWhatItRead()
    {
        QFETCH(const Files, files);
        const auto input = readDeployment(files);
        verifyContainsExpected(lint::formatAsText(lint::checkDeployment(input), lint::coverageOf(input)));
    }

    /// Follows the advice for each chart, one finding after the other, until none is left.
    static void advisedHelmValuesFixFindings()
    {
        for (const std::string chart : {"kube-prometheus-stack", "prometheus", "alertmanager"}) {
            Files files{{"up.sh", "helm install a prometheus-community/" + chart}};
            std::set<std::string> followed;
            for (;;) {
                const auto findings = lint::checkDeployment(readDeployment(files));
                const auto finding = std::ranges::find_if(
                    findings, [](const auto& candidate) { return candidate.fix.starts_with("In the chart's values"); });
                if (finding == findings.end())
                    break;
                QVERIFY2(followed.insert(finding->fix).second, finding->fix.c_str());
                const std::string name = std::to_string(followed.size()) + ".yaml";
                files[name] = splitAt(finding->fix, '`').at(1) + "\n";
                files["up.sh"] += " -f " + name;
            }
            QVERIFY2(followed.size() >= 3, chart.c_str());
        }
    }

    static void offersOnlyRepairsThatWork()
    {
        const auto input = readDeployment(stackIn(""));
        const auto isOffered = [&](const std::string& duration) {
            auto findings = lint::checkDeployment(input);
            for (auto& finding : findings)
                if (finding.repair)
                    finding.repair->after = duration;
            return std::ranges::any_of(lint::keepTriedRepairs(input, findings),
                [](const auto& finding) { return finding.repair.has_value(); });
        };
        QVERIFY(isOffered("2m"));
        QVERIFY(!isOffered("30s")); // changes nothing
        QVERIFY(!isOffered("45s")); // is not enough
        QVERIFY(!isOffered("soon")); // breaks the file
    }

    static void commandsSayHowToGoOn_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("halab drill a/eye") << "Try: halab check a/eye\n";
        QTest::newRow("halab drill . --deployment=c") << "a/compose.yaml, b/compose.yaml.\n    Try: halab drill .\n";
        QTest::newRow("halab drill a --render") << "not installed\n    Try: halab drill a\n";
        QTest::newRow("halab drill - </dev/null") << "standard input is empty";
        QTest::newRow("halab draw . --to=x.svg") << "halab draw --output=x.svg . --deployment=b/compose.yaml";
        QTest::newRow("cd a; halab check - <compose.yaml") << "eye/rules.yml:1";
        QTest::newRow("halab check a/eye b/eye b/horn") << "more. --verbose lists all";
        QTest::newRow("halab check a/eye") << "Set `for` to at least two";
        QTest::newRow("halab check a --verbose") << "Rules that could not be applied";
    }
    static void commandsSayHowToGoOn()
    {
        const QTemporaryDir folder;
        test::writeTexts(changed(stackIn("a/"), stackIn("b/")), folder.path());
        const QString setup =
            R"(cd "$1"; export XDG_DATA_HOME="$1/.data" PATH=/nowhere; halab() { "$0" "$@" 2>&1; }; )";
        const auto ran = test::run("sh", {"-c", setup + QTest::currentDataTag(), test::ourProgram(), folder.path()});
        verifyContainsExpected(ran.out.toStdString() + "<end>");
    }
};

HALAB_TEST(RepositoriesTest, "repositories")

#include "repositories_test.moc"
