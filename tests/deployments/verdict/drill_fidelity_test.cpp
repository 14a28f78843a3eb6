// Tests that a drill starts from what should arrive, and that its copy is as broken as the deployment.

#include "convert/design_deployment.h"
#include "deploy/ferry_deployments.h"
#include "drill/idle_rules.h"
#include "support/registry.h"

#include <QTest>

namespace drill_fidelity {

using namespace halab;
using namespace halab::drill;
using namespace halab::test::ferry;
using namespace std::chrono_literals;

verdict::DeploymentDrillResult runDrill(const edit::FileTexts& files, DrillOptions options)
{
    options.simultaneousFailures = 0;
    options.cores = 1;
    verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(files)).value(), options);
    drill.finish();
    return drill.result();
}

QString describeResult(const verdict::DeploymentDrillResult& result)
{
    std::string out =
        result.report.headline + " " + result.report.summary + "\n" + joined(result.report.caveats) + "\n";
    if (const auto& findings = result.report.findings; !findings.empty() && findings.front().isOpen())
        out += findings.front().headline + "\n";
    for (const DrillDoubt& doubt : result.report.doubts)
        out += doubt.text + "\n";
    for (const DeliveryRow& row : result.report.deliveries)
        out += row.title + ", " + describeRuleCount(row) + ": " + describeOutcomes(row) + "\n";
    for (const auto& cause : result.causes)
        out += cause.explanation.text + " " + cause.advice + "\n";
    return QString::fromStdString(out);
}

struct Case {
    const char* name;
    edit::FileTexts files;
    std::string causes; ///< The keywords of all expected causes.
    QString text; ///< A part of describeResult().
    std::vector<std::vector<DrillFailure>> failures = {};
    DrillPromise promise = DrillPromise::Notified;
};

std::vector<Case> cases()
{
    using enum DrillFailure::Kind;
    const auto compose = [](const char* before, const char* after) { return changed(composeFiles(), before, after); };
    const auto operated = [](const char* before, const char* after) { return changed(operatorFiles(), before, after); };
    const auto login = [&](const std::string& password) {
        return changed(
            compose("users: {}", "users: {mate: $2b$04$abcdefghijklmnopqrstuuS8gsinzuxXK7OBHGmhyeCyFuvLQHuUG}"),
            "scheme: http", "basic_auth: {username: mate, " + password + "}");
    };
    const DrillFailure port{MachineOff, {"port"}}, horn{Kill, {"alertmanager-ferry-0"}};
    const std::vector<DrillFailure> eyes{{Kill, {"prometheus-ferry-0"}}, {Kill, {"prometheus-ferry-1"}}};
    const auto wrongPath = compose("scheme: http", "path_prefix: /horn");
    const auto onlyBrokenTemplate = [](edit::FileTexts files) {
        for (auto& [name, text] : files)
            if (name.ends_with("alertmanager.yml"))
                text = "route: {receiver: chat}\nreceivers: [{name: chat, slack_configs: [{api_url: "
                       "'http://chat.example/', text: '{{ shout }}'}]}]\n";
        return files;
    };
    return {
        {"office hours are only listed", composeFiles(), "", "min (Mon-Fri 06:00-18:00 UTC)"},
        {"null route is only listed", compose("deck, webhook_configs: [{url: 'http://deck.example/'}]", "deck"), "",
            "info, 1 rule: nobody (receiver deck)"},
        {"undefined template", compose("__subject", "title"), "cannot-send",
            "pager NEVER: template \"title\" not defined (alertmanager.yml:30)"},
        {"unknown key", compose("html: x", "html: x, subject: y"), "key-refused", "field subject not found"},
        {"invalid rule", compose("ramp_open", "rate(ramp_open)"), "file-refused", "leaves out the invalid rules",
            {{port}}},
        {"invalid external URL", compose("--storage.path=/state", "--web.external-url=/horn"), "flag-refused",
            "invalid \"\" scheme", {{port}}},
        {"unknown flag", compose("--storage.path=/state", "--storage.tsdb.path=/state"), "flag-refused",
            "does not start"},
        {"rejected flag while nobody is notified",
            changed(wrongPath, "--storage.path=/state", "--web.external-url=/bell"), "alerts-not-taken",
            "do not start"},
        {"failure behind a wrong path", changed(wrongPath, "smtp.example", "10.7.0.1"),
            "alerts-not-taken receiver-fails-too", "NEVER: no Alertmanager receives", {{port}}},
        {"failure behind a wrong port name", changed(operated("port: api, n", "port: web, n"), "2 # horns", "1"),
            "alerts-not-taken single", "Nobody is notified, even", {{horn}}},
        {"failure behind two faults", onlyBrokenTemplate(changed(wrongPath, "ramp.example", "10.7.0.1")),
            "alerts-not-taken cannot-send exporter-fails-too", "with the default templates", {{port}}},
        {"rule without a job", compose("job_name: ramp", "job_name: gate"), "series-not-scraped",
            "critical, 1 rule: NEVER: RampOpen cannot fire"},
        {"pager without an integration", compose("pagerduty_configs:", "#"), "routed-to-nobody", "pager never gets"},
        {"unread template", changed(compose("__subject", "title"), "route:", "templates: [/other/*.tmpl]\nroute:"), "",
            "assumed to exist: title"},
        {"template that needs real alerts", compose("{{ .Status }}", "{{ index .Alerts 5 }}"), "", "pager not judged"},
        {"uncovered hours", compose("continue: true", "active_time_intervals: [shift]"),
            "receiver-unreached alert-muted", "nobody on Mon-Fri 00:00-06:00 18:00-24:00, Sat-Sun UTC"},
        {"right password", login("password: aboard"), "", "pager after"},
        {"wrong password", login("password: ashore"), "alerts-not-taken", "requires a login"},
        {"unknown password", login("password_file: /run/word"), "", "assumed to have the password"},
        {"port on loopback", compose("${HERE}:9093:9093", "127.0.0.1:9093:9093"), "alertmanager-not-told",
            "Publish the port on this address"},
        {"route behind one for all alerts",
            compose("  - matchers: [severity=critical]\n",
                "  - {matchers: [job=~.*], receiver: log}\n  - matchers: [severity=critical]\n"),
            "receiver-unreached", "the receiver pager"},
        {"shards without replicas", operated("replicas: 2 # eyes", "shards: 2"), "", "does not divide the targets"},
        {"listenLocal",
            operated("kind: Alertmanager\nmetadata: {name: ferry, namespace: dock, labels: {line: ferry}}\nspec:\n",
                "kind: Alertmanager\nmetadata: {name: ferry, namespace: dock, labels: {line: ferry}}\nspec:\n  "
                "listenLocal: true\n"),
            "alerts-not-taken", "listens only inside its pod"},
        {"no rule is loaded", compose("rule_files: [rules.yml]", "rule_files: ['*.rules']"), "rule-file-missing",
            "No rule file matches"},
        {"port name", operated("port: api, n", "port: web, n"), "alerts-not-taken", "no port named web"},
        {"policy", operated("{port: 9093}", "{port: 80}"), "alerts-not-taken", "Allow TCP port 9093"},
        {"proxy", compose("resolve_timeout: 5m", "http_config: {proxy_url: 'http://10.7.0.1:3128'}"), "proxy-fails-too",
            "runs on port", {{port}}},
        {"mail relay", compose("smtp.example", "10.7.0.1"), "receiver-fails-too", "mail runs on port", {{port}}},
        {"exporter", compose("ramp.example", "10.7.0.1"), "exporter-fails-too", "runs on port", {{port}}},
        {"exporter of the machine itself", changed(compose("ramp.example", "10.7.0.1"), "ramp_open", "node_load1"), "",
            "arrived in 1 of 1", {{port}}},
        {"two causes", changed(operated("2 # horns", "1"), "2 # eyes", "1"), "single single", "lose all alerts",
            {{horn}, {eyes.front()}}},
        {"advice for the operator", operated("2 # horns", "1"), "single", "set replicas: 2", {{horn}}},
        {"monitor labels",
            operated("job=\"horns\"",
                R"(job="horns",namespace="dock",service="horns",container="alertmanager",endpoint="api")"),
            "", "No weak spot was found", {{horn}}, DrillPromise::Noticed},
        {"monitor of another port", operated("[{port: api}]", "[{port: web}]"), "not-scraped", "Nobody learns",
            {{horn}}, DrillPromise::Noticed},
        {"monitor renames the job",
            operated("[{port: api}]", "[{port: api, relabelings: [{targetLabel: job, replacement: bells}]}]"),
            "no-rule-for-up", "bells", {{horn}}, DrillPromise::Noticed},
        {"rare heartbeat", operated("50s", "4h"), "heartbeat-rare", "every 4 h", {eyes}, DrillPromise::Noticed},
        {"gossip cut", operatorFiles(), "no-rule-for-peers", "members < 2",
            {{{Cut, {"alertmanager-ferry-0", "alertmanager-ferry-1"}}}}, DrillPromise::Noticed},
        {"long for", operated("for: 0m", "for: 9m"), "for-not-restored", "Wait 9m",
            {{{RollingRestart, {"prometheus-ferry-0", "prometheus-ferry-1"}, 3min}}}, DrillPromise::Truthful},
    };
}

} // namespace drill_fidelity

class DrillFidelityTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsCause_data()
    {
        QTest::addColumn<int>("index");
        for (int index = 0; const auto& entry : drill_fidelity::cases())
            QTest::newRow(entry.name) << index++;
    }
    void reportsCause()
    {
        QFETCH(const int, index);
        const auto entry = drill_fidelity::cases().at(static_cast<std::size_t>(index));
        const auto result = drill_fidelity::runDrill(entry.files,
            {.promises = {entry.promise},
                .explicitFailures = entry.failures,
                .isBrief = entry.promise != halab::drill::DrillPromise::Truthful});
        const QString text = drill_fidelity::describeResult(result);
        const std::string causes = halab::joined(result.causes, " ", &halab::verdict::RootCause::keyword);
        QVERIFY2(result.report.isComplete && causes == entry.causes && text.contains(entry.text),
            qPrintable(causes.c_str() + (": " + text)));
    }

    void findsRulesWithoutMetrics()
    {
        halab::drill::ServerInventory::Prometheus server;
        server.metricNames = {"up"};
        auto& rules = server.groups.emplace_back().rules;
        for (const auto& [name, expression] : std::map<std::string, std::string>{{"a", "z > 0"}, {"b", "absent(no)"},
                 {"c", "no or up"}, {"d", "up unless no"}, {"e", "up > scalar(no)"}, {"f", "alertmanager_errors"},
                 {"idle1", "rate(no[5m]) > 0"}, {"idle2", "up and idle1"}, {"z", "sum(up)"}}) {
            rules.emplace_back().record = name;
            rules.back().expr = expression;
        }
        QCOMPARE(halab::joined(findIdleRules(server)), "idle1, idle2");
    }

    void repairKeepsClassroomTiming()
    {
        QCOMPARE(halab::lab::applyTiming("wait: 30s\nto: [a, b]\n", "wait: 30s\nto: [a]\n", "wait: 2s\nto: [a]\n"),
            "wait: 2s\nto: [a, b]\n");
    }
};

HALAB_TEST(DrillFidelityTest, "drill_fidelity")
#include "drill_fidelity_test.moc"
