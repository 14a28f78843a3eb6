// Tests the severity and order of lint findings. A server that cannot start must be reported first. An error may be
// based only on input that was actually read. Anything uncertain must be listed as a gap (deploy::Gap).

#include "deploy/composed_pair.h"
#include "lint/rule.h"
#include "support/registry.h"

#include <QRegularExpression>
#include <QtTest>

using namespace halab;

namespace judged {

using test::composed::makePairFiles, test::composed::ComposeFileTexts, test::composed::withReplacement;

/// A deployment's files, and regular expressions that its lint report must and must not match.
struct LintReportCase {
    const char* name;
    ComposeFileTexts texts;
    const char* expectedPattern;
    const char* forbiddenPattern = ": error: ";
};

constexpr char matchesNothing[] = "^$x";
const std::string prometheusPath = "conf/prometheus.yml", rulesPath = "conf/rules.yml",
                  alertmanagerPath = "conf/alertmanager.yml";

ComposeFileTexts pairWithLatestTags() { return makePairFiles("latest", "latest"); }

ComposeFileTexts loneAlertmanagerConfig(const std::string& text) { return {{"alertmanager.yml", text}}; }

ComposeFileTexts withTemplate(const std::string& text)
{
    auto out =
        withReplacement(makePairFiles(), alertmanagerPath, "route:\n  rec", "templates: ['*.tmpl']\nroute:\n  rec");
    out["conf/page.tmpl"] = text;
    return out;
}

ComposeFileTexts helmValuesWithConfig(const std::string& config)
{
    return {{"values.yaml",
        "prometheus:\n  prometheusSpec: {replicas: 2}\nalertmanager:\n  alertmanagerSpec: {replicas: 2}\n  config:\n" +
            config}};
}

ComposeFileTexts operatorFilesWithRule(const std::string& expression)
{
    return {{"all.yaml",
        "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: eye}\n"
        "spec: {replicas: 2, version: v3.5.0, ruleSelector: {}}\n---\n"
        "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: tide}\nspec:\n  groups:\n"
        "  - name: tide\n    partial_response_strategy: warn\n    rules:\n    - alert: Low\n      expr: " +
            expression + "\n"}};
}

std::vector<LintReportCase> configLoadingCases()
{
    return {
        {"a receiver that is not there",
            withReplacement(makePairFiles(), alertmanagerPath, "receiver: pager", "receiver: Pager"),
            "^conf/alertmanager.yml:6: error: horn-1 and horn-2 do not start.*Alertmanager 0.28.*undefined receiver "
            ".Pager. "
            "used in route",
            matchesNothing},
        {"gossip on loopback, and a peer outside the files",
            {{"compose.yaml",
                "services: {horn: {image: 'prom/alertmanager:v0.28.1', ports: ['9094:9094', '9094:9094/udp'], command: "
                "[--cluster.listen-address=127.0.0.1:9094, --cluster.peer=192.0.2.7:9094]}}"}},
            "horn listens for gossip only on 127.0.0.1", matchesNothing},
        {"a target at a port that its container does not name",
            withReplacement(makePairFiles(), "compose.yaml", "services:\n",
                "services:\n  buoy: {image: example/buoy, ports: ['9110:9110']}\n"),
            "gap: .*whether buoy listens on port 9100"},
        {"a rate over one scrape interval",
            withReplacement(makePairFiles(), rulesPath, "up == 0", "rate(waves[15s]) > 0"), "range-too-short"},
        {"a user who may be unable to write",
            withReplacement(makePairFiles(), "compose.yaml", "  eye-1:\n", "  eye-1:\n    user: '1000'\n"),
            "gap: .*The user 1000 may be unable to write"},
        {"a for that ends before the next scrape, and an evaluation after it",
            withReplacement(withReplacement(makePairFiles(), rulesPath, "for: 2m", "for: 10s"), rulesPath,
                "interval: 30s", "interval: 15s"),
            "", "for-shorter-than-a-scrape"},
        {"a duration without a unit", withReplacement(makePairFiles(), alertmanagerPath, "wait: 30s", "wait: 30"),
            "^conf/alertmanager.yml:8: error: .*duration", matchesNothing},
        {"an empty file", withReplacement(makePairFiles(), alertmanagerPath, test::composed::alertmanagerYml, ""),
            "^conf/alertmanager.yml:.*error: .*no route provided", matchesNothing},
        {"no YAML, with templates of its own",
            withReplacement(makePairFiles(), alertmanagerPath, "  group_wait", " group_wait"),
            "^conf/alertmanager.yml:8: error: .*not valid YAML", matchesNothing},
        {"an expression", withReplacement(makePairFiles(), rulesPath, "up == 0", "up = 0"),
            "^conf/rules.yml:8: error: .*could not parse expression", matchesNothing},
        {"a function of a template", withReplacement(makePairFiles(), rulesPath, "instance }}", "instance | loud }}"),
            "^conf/rules.yml:13: error: .*\"loud\" not defined", matchesNothing},
        {"a job twice", withReplacement(makePairFiles(), prometheusPath, "name: buoys", "name: watchers"),
            "^conf/prometheus.yml:20: error: .*multiple scrape configs", matchesNothing},
        {"a key twice, with a template",
            withReplacement(makePairFiles(), alertmanagerPath, "    text:", "    text: a\n    text:"),
            "^conf/alertmanager.yml:26: error: .*already set", matchesNothing},
        {"a slip in a discovery",
            withReplacement(makePairFiles(), prometheusPath, "  honor_labels: true", "  dnss_sd_configs: []"),
            "^conf/prometheus.yml:22: error: .*key-refused", matchesNothing},
        {"a template of notifications", withTemplate("\n{{ define \"page\" }}{{ .Status }\n"),
            "^conf/page.tmpl:2: error: .*template: ", matchesNothing},
        {"a sound template", withTemplate("{{ define \"page\" }}{{ .Status | toUpper }}{{ end }}\n"), "hint"},
        {"other findings stay",
            withReplacement(withReplacement(makePairFiles(), rulesPath, "up == 0", "up = 0"), rulesPath,
                "severity: page", "level: '{{ $value }}'"),
            "^conf/rules.yml:8: error: (?s:.*)value-in-label", matchesNothing},
        {"a secret is not quoted",
            withReplacement(makePairFiles(), alertmanagerPath, "https://pager.example.org/",
                "https://pager.example.org:port/s3cr3t"),
            ": error: ", "s3cr3t"},
        {"a resource of the operator", operatorFilesWithRule("tide = 0"), "^all.yaml:15: error: .*none of the rules",
            matchesNothing},
        {"a sound resource", operatorFilesWithRule("tide < 0"), "", "refused\\]"},
        {"values that lose the chart's receiver",
            helmValuesWithConfig("    route: {receiver: crew}\n    receivers: [{name: crew}]\n"),
            "^values.yaml:\\d+: error: .*undefined receiver \"null\"", matchesNothing},
        {"values whose secret comes later",
            helmValuesWithConfig("    receivers: [{name: 'null', slack_configs: [{channel: a}]}]\n"),
            "warning: Unless .*no Slack API URL"},

        // Releases.
        {"a key of tomorrow, known release",
            withReplacement(makePairFiles(), prometheusPath, "rule_files:", "tide: {}\nrule_files:"),
            "^conf/prometheus.yml:6: error: .*field tide not found", matchesNothing},
        {"a key of tomorrow, later release",
            withReplacement(makePairFiles("v3.99.0"), prometheusPath, "rule_files:", "tide: {}\nrule_files:"),
            "gap: conf/prometheus.yml:6: .*does not know this use of tide"},
        {"a fault behind a key of tomorrow",
            withReplacement(
                withReplacement(pairWithLatestTags(), alertmanagerPath, "route:\n  rec", "tide: {}\nroute:\n  rec"),
                alertmanagerPath, "receiver: pager", "receiver: Pager"),
            "^conf/alertmanager.yml:7: error: .*undefined receiver(?s:.*)hint: .*field tide", matchesNothing},
        {"a function of tomorrow", withReplacement(pairWithLatestTags(), rulesPath, "vector(1)", "tide(up)"),
            "rules.yml:15: hint: .*unknown function"},
        {"a function that 3.14 has switched on",
            withReplacement(makePairFiles("v3.14.0"), rulesPath, "vector(1)", "first_over_time(up[5m])"), "",
            "first_over_time"},
        {"no expression in any release", withReplacement(pairWithLatestTags(), rulesPath, "up == 0", "up = 0"),
            "^conf/rules.yml:8: error: ", matchesNothing},
        {"a key that the release before knows",
            withReplacement(makePairFiles("v2.55.1"), prometheusPath, "honor_labels", "scrape_classic_histograms"),
            "gap: .*Prometheus 2.55"},
        {"a function that is switched off",
            withReplacement(makePairFiles(), rulesPath, "vector(1)", "mad_over_time(up[5m])"), "error: .*not enabled",
            matchesNothing},
        {"and switched on",
            withReplacement(withReplacement(makePairFiles(), rulesPath, "vector(1)", "mad_over_time(up[5m])"),
                "compose.yaml", "--storage.tsdb.path=/data",
                "--storage.tsdb.path=/data, --enable-feature=promql-experimental-functions"),
            ""},
        {"no release is named", loneAlertmanagerConfig("route: {receiver: a}\nreceivers: [{name: b}]\n"),
            "^alertmanager.yml:1: error: .*undefined receiver", matchesNothing},
        {"a file of another program",
            loneAlertmanagerConfig("tenant: a\nroute: {receiver: a}\nreceivers: [{name: b}]\n"),
            "hint: .*field tenant"},

        // Placeholders.
        {"a variable", withReplacement(makePairFiles(), alertmanagerPath, "https://pager.example.org/", "${PAGER}"),
            "alertmanager.yml:21: hint: .*placeholder"},
        {"words for the reader",
            withReplacement(makePairFiles(), alertmanagerPath, "https://pager.example.org/", "<your address>"),
            "hint: .*placeholder"},
        {"a word for sed", withReplacement(makePairFiles(), alertmanagerPath, "mail.example.org:25", "MAIL_HOST"),
            "hint: .*placeholder"},
        {"Jinja", withReplacement(makePairFiles(), alertmanagerPath, "wait: 30s", "wait: '{{ wait }}'"),
            "hint: .*placeholder(?s:.*)gap: conf/alertmanager.yml:8: "},
        {"Jinja without quotes", withReplacement(makePairFiles(), alertmanagerPath, "wait: 30s", "wait: {{ wait }}"),
            "gap: conf/alertmanager.yml:8: .*placeholder"},
        {"a loop of Jinja",
            withReplacement(makePairFiles(), alertmanagerPath, "receivers:\n", "receivers:\n{% for team in teams %}\n"),
            "gap: conf/alertmanager.yml.*template"},
        {"a template of its own without quotes",
            withReplacement(makePairFiles(), alertmanagerPath, "'{{ .CommonLabels.job }}'", "{{ .CommonLabels.job }}"),
            "^conf/alertmanager.yml:25: error: ", matchesNothing},
        {"Jinja in an annotation", withReplacement(makePairFiles(), rulesPath, "$labels.instance", "harbour_name"),
            "hint: .*placeholder"},
        {"the name of a receiver", withReplacement(makePairFiles(), alertmanagerPath, "name: pager", "name: ${TEAM}"),
            "gap: conf/alertmanager.yml:19: "},
        {"a fault behind a placeholder",
            withReplacement(
                withReplacement(makePairFiles(), alertmanagerPath, "https://pager.example.org/", "${PAGER}"),
                alertmanagerPath, "receiver: pager", "receiver: Pager"),
            "^conf/alertmanager.yml:6: error: .*undefined receiver", matchesNothing},
    };
}

/// Returns two standalone Prometheus configs, in the files `firstName` and `secondName`, and a rule file. Both configs
/// scrape `target`. They have different values for the external label `label`. If `label` is empty, the configs are
/// identical.
ComposeFileTexts twoPrometheusConfigs(
    const std::string& firstName, const std::string& secondName, const std::string& label, const std::string& target)
{
    const auto text = [&](const std::string& value) {
        return "global: {external_labels: {" + (label.empty() ? "" : label + ": " + value) +
            "}}\nrule_files: [rules.yml]\n"
            "alerting: {alertmanagers: [{static_configs: [{targets: ['horn.example.org:9093']}]}]}\n"
            "scrape_configs: [{job_name: buoys, static_configs: [{targets: ['" +
            target + "']}]}]\n";
    };
    return {{firstName, text("a")}, {secondName, text("b")}, {"rules.yml", test::composed::rulesYml}};
}

/// Returns the Compose files of an HA pair whose Prometheus servers, eye-1 and eye-2, have separate configurations. The
/// text `before` is replaced with `first` for eye-1 and with `second` for eye-2.
ComposeFileTexts pairWithDifferentConfigs(
    const std::string& before, const std::string& first, const std::string& second)
{
    auto out = withReplacement(makePairFiles(), "compose.yaml",
        "prometheus.yml, --storage.tsdb.path=/data]\n    volumes: [./conf:/conf, eye-2",
        "other.yml, --storage.tsdb.path=/data]\n    volumes: [./conf:/conf, eye-2");
    out["conf/other.yml"] = out[prometheusPath];
    return withReplacement(withReplacement(out, prometheusPath, before, first), "conf/other.yml", before, second);
}

ComposeFileTexts alertmanagerResourceFiles(const std::string& specYaml)
{
    return {{"all.yaml",
        "apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nmetadata: {name: horn, namespace: quay}\n" +
            specYaml}};
}

std::vector<LintReportCase> verdictCases()
{
    const std::string jobs = "scrape_configs:\n", relabels = "  alert_relabel_configs:\n";
    const auto scraping = [&](const std::string& other) {
        return jobs + "- {job_name: other, static_configs: [{targets: ['" + other + ":9090'], labels: {name: " + other +
            "}}]}\n";
    };
    const std::string policy =
        "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: web, namespace: quay}\n"
        "spec: {podSelector: {}, ingress: [{ports: [{port: 9093}]}]}\n";
    const auto withFlag = [](const std::string& flag) {
        return withReplacement(
            makePairFiles(), "compose.yaml", "--storage.path=/data", "--storage.path=/data, " + flag);
    };
    const auto noPeers = withReplacement(
        makePairFiles(), "compose.yaml", ", --cluster.peer=horn-1:9094, --cluster.peer=horn-2:9094", "");
    return {
        {"all was judged", makePairFiles(), "hint", "gap: |warning|error"},
        {"no peers", noPeers, "error: .*cluster-not-connected", "gap: "},
        {"a label that may be dropped",
            withReplacement(pairWithDifferentConfigs("site: harbour", "replica: a", "replica: b"), prometheusPath,
                "regex: replica", "regex: ${LABEL}"),
            "warning: .*not certain: conf/prometheus.yml:10: .*replica-label-in-alerts"},
        {"a placeholder that changes no label",
            withReplacement(pairWithDifferentConfigs("site: harbour", "site: a", "site: b"), prometheusPath,
                "scheme: http", "path_prefix: /${PATH}"),
            "error: .*replica-label-in-alerts(?s:.*)gap: .*path_prefix.*alertmanager-not-told",
            "certain.*replica-label"},
        {"the port of gossip that is off",
            withReplacement(
                withReplacement(makePairFiles(), prometheusPath, "[horn-1:9093, horn-2", "[horn-1:9094, horn-2"),
                "compose.yaml", "--cluster.peer=horn-1:9094", "--cluster.listen-address="),
            "error: horn-1:9094 .*gossip is off", matchesNothing},
        {"the image's own file", {{"compose.yaml", "services: {eye: {image: 'prom/prometheus:v3.14.0'}}\n"}},
            "gap: .*example file has no rules"},
        {"a release that is only assumed", alertmanagerResourceFiles("spec: {additionalArgs: [{name: tide}]}\n"),
            "gap: .*assumes v0.33.1"},
        {"a slip in a port",
            withReplacement(makePairFiles(), prometheusPath, "[horn-1:9093, horn-2", "[horn-1:9039, horn-2"),
            "error: horn-1 does not listen at horn-1:9039", matchesNothing},
        {"it listens in its container alone", withFlag("--web.listen-address=127.0.0.1:9093"),
            "error: horn-1 does not listen", matchesNothing},
        {"HTTPS without TLS", withReplacement(makePairFiles(), prometheusPath, "scheme: http", "scheme: https"),
            "error: .*has no TLS", matchesNothing},
        {"HTTPS with TLS",
            withReplacement(
                withFlag("--web.config.file=/conf/web.yml"), prometheusPath, "scheme: http", "scheme: https"),
            "gap: .*passwords and certificates"},
        {"an agent with rules",
            withReplacement(makePairFiles(), "compose.yaml", "--storage.tsdb.path=/data", "--agent"),
            "error: .*not allowed in agent mode", matchesNothing},
        {"days for Go", withFlag("--data.retention=5d"), "error: .*--data.retention.*unknown unit", matchesNothing},
        {"no wait, until 0.33", withFlag("--cluster.peer-timeout=0s"), "", "flag-refused"},
        {"no wait, since 0.34",
            withReplacement(withFlag("--cluster.peer-timeout=0s"), "compose.yaml", "v0.28.1", "v0.34.0"),
            "error: .*must be positive", matchesNothing},
        {"alerts for nobody",
            withReplacement(makePairFiles(), prometheusPath, "[horn-1:9093, horn-2:9093]\nscr", "[]\nscr"),
            "warning: eye-1 .*to no Alertmanager"},
        {"networks apart",
            withReplacement(makePairFiles(), "compose.yaml", "  horn-2:\n", "  horn-2:\n    networks: [back]\n"),
            "error: eye-1 and horn-2 share no network(?s:.*)gap: .*share no network", matchesNothing},
        {"a port that may be another one",
            withReplacement(
                withReplacement(makePairFiles(), prometheusPath, "[horn-1:9093, horn-2", "[horn-1:9094, horn-2"),
                "compose.yaml", "prom/alertmanager", "crew/alertmanager"),
            "warning: .*not certain.*gossip-port-as-target(?s:.*)gap: .*flags.*cluster-not-connected"},
        {"discovered Alertmanagers",
            withReplacement(
                makePairFiles(), prometheusPath, "  - scheme: http\n", "  - consul_sd_configs: [{server: 'c:8500'}]\n"),
            "gap: .*discovery.*alertmanager-not-told"},
        {"a rule file elsewhere",
            withReplacement(makePairFiles(), "compose.yaml", "./conf:/conf, eye",
                "./conf/prometheus.yml:/conf/prometheus.yml, /srv/r:/conf/rules.yml, eye"),
            "gap: conf/prometheus.yml:7: eye-1, eye-2: rules.yml is not among.*no-dead-mans-switch"},

        {"a number within the name", twoPrometheusConfigs("eye0_west.yml", "eye1_west.yml", "eye", "buoy:9100"),
            "error: .*replica-label-in-alerts", "for its replica"},
        {"replicas by their label", twoPrometheusConfigs("castor.yml", "pollux.yml", "replica", "buoy:9100"),
            "error: .*replica-label-in-alerts", matchesNothing},
        {"replicas by their targets", twoPrometheusConfigs("castor.yml", "pollux.yml", "monitor", "192.0.2.7:9100"),
            "error: .*replica-label-in-alerts", matchesNothing},
        {"variants", twoPrometheusConfigs("test.yml", "live.yml", "monitor", "buoy:9100"),
            "gap: .*No other server.*replica-label-in-alerts"},
        {"a copy", twoPrometheusConfigs("eye.yml", "eye-old.yml", "", "192.0.2.7:9100"), "gap: .*No other server"},

        {"each watches the other", pairWithDifferentConfigs(jobs, scraping("eye-2"), scraping("eye-1")), ""},
        {"one watches more", pairWithDifferentConfigs("[buoy:9100]", "[buoy:9100]", "[buoy:9100, crane:9100]"),
            "error: .*prometheus-servers-differ", matchesNothing},
        {"one drops pages",
            pairWithDifferentConfigs(
                relabels, relabels, relabels + "  - {source_labels: [severity], regex: page, action: drop}\n"),
            "error: eye-2 drops the alert Down", matchesNothing},
        {"both drop them",
            withReplacement(makePairFiles(), prometheusPath, relabels,
                relabels + "  - {source_labels: [severity], regex: page, action: drop}\n"),
            ""},

        {"a value that chooses a label",
            withReplacement(
                makePairFiles(), rulesPath, "severity: page", "severity: '{{ if gt $value 5.0 }}page{{ end }}'"),
            "", "value-in-label"},
        {"a value that is formatted",
            withReplacement(makePairFiles(), rulesPath, "severity: page", "depth: '{{ printf \"%.1f\" $value }}'"),
            "warning: .*value-in-label"},
        {"a repeat as long as the memory",
            withReplacement(makePairFiles(), alertmanagerPath, "group_wait: 30s", "repeat_interval: 5d"), "",
            "repeat-beyond-retention"},

        {"a peer at another site",
            alertmanagerResourceFiles(
                "spec: {forceEnableClusterMode: true, additionalPeers: ['horn.example.org:9094']}\n"),
            "gap: .*horn.example.org", "\\[single\\]"},
        {"a peer without gossip", alertmanagerResourceFiles("spec: {additionalPeers: ['horn.example.org:9094']}\n"),
            "single.\n(?s:.*)error: .*cluster-switched-off", matchesNothing},
        {"a policy", alertmanagerResourceFiles("spec: {replicas: 2}\n" + policy), "all.yaml:8: error: .*NetworkPolicy",
            "finds no peer"},
    };
}

const std::vector<LintReportCase>& allReportCases()
{
    static const auto combined = [] {
        auto out = configLoadingCases();
        std::ranges::move(verdictCases(), std::back_inserter(out));
        return out;
    }();
    return combined;
}

} // namespace judged

class JudgedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportMatchesPatterns_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& testCase : judged::allReportCases())
            QTest::newRow(testCase.name) << number++;
    }
    void reportMatchesPatterns()
    {
        QFETCH(const int, number);
        const auto& testCase = judged::allReportCases()[static_cast<std::size_t>(number)];
        const auto input = deploy::readDeployment(testCase.texts);
        QVERIFY(!input.deployment.servers.empty());
        const auto report = QString::fromStdString(test::composed::formatLintReport(input));
        QVERIFY2(report.contains(QRegularExpression(testCase.expectedPattern)), qPrintable("\n" + report));
        QVERIFY2(!report.contains(QRegularExpression(testCase.forbiddenPattern)), qPrintable("\n" + report));
    }

    /// An error becomes a warning if it depends on a value that the reader had to assume. The assumption must concern
    /// one of the finding's servers. The test uses the rule shared-data-folder as its example.
    void assumptionDowngradesErrorToWarning()
    {
        auto input = deploy::readDeployment(
            judged::withReplacement(judged::makePairFiles(), "compose.yaml", "horn-2:/data", "horn-1:/data"));
        QCOMPARE(lint::checkDeployment(input).size(), std::size_t{3});
        const auto severity = [&] {
            const auto findings = lint::checkDeployment(input);
            return std::ranges::find(findings, "shared-data-folder", &lint::CheckFinding::rule)->severity;
        };
        const deploy::Gap guess{
            .reason = deploy::Gap::Reason::Assumed, .aspect = deploy::ServerAspect::Storage, .text = "A guess."};
        const auto guessAbout = [&](const std::string& name) {
            std::ranges::find(input.deployment.servers, name, &deploy::DeployedServer::name)->gaps.push_back(guess);
        };
        guessAbout("eye-1");
        QVERIFY(severity() == lint::Severity::Error);
        guessAbout("horn-2");
        QVERIFY(severity() == lint::Severity::Warning);
    }
};

HALAB_TEST(JudgedTest, "judged")

#include "judged_test.moc"
