// Tests the linter's verdicts: a server that cannot start is reported first, an error is based only on what was read,
// and anything uncertain is listed as a gap.

#include "check/needs.h"
#include "composed_pair.h"
#include "support/registry.h"

#include <QRegularExpression>
#include <QtTest>

using namespace halab;

namespace judged {

using test::composed::pair, test::composed::Texts, test::composed::with;

/// A deployment's files, and regular expressions that its lint report must and must not match.
struct Case {
    const char* name;
    Texts texts;
    const char* says;
    const char* saysNot = ": error: ";
};

constexpr char never[] = "^$x";
const std::string eye = "conf/prometheus.yml", rules = "conf/rules.yml", horn = "conf/alertmanager.yml";

Texts latest() { return pair("latest", "latest"); }

Texts alone(const std::string& text) { return {{"alertmanager.yml", text}}; }

Texts withTemplate(const std::string& text)
{
    auto out = with(pair(), horn, "route:\n  rec", "templates: ['*.tmpl']\nroute:\n  rec");
    out["conf/page.tmpl"] = text;
    return out;
}

Texts values(const std::string& config)
{
    return {{"values.yaml",
        "prometheus:\n  prometheusSpec: {replicas: 2}\nalertmanager:\n  alertmanagerSpec: {replicas: 2}\n  config:\n" +
            config}};
}

Texts operated(const std::string& rule)
{
    return {{"all.yaml",
        "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: eye}\n"
        "spec: {replicas: 2, version: v3.5.0, ruleSelector: {}}\n---\n"
        "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: tide}\nspec:\n  groups:\n"
        "  - name: tide\n    partial_response_strategy: warn\n    rules:\n    - alert: Low\n      expr: " +
            rule + "\n"}};
}

std::vector<Case> refusals()
{
    return {
        {"a receiver that is not there", with(pair(), horn, "receiver: pager", "receiver: Pager"),
            "^conf/alertmanager.yml:6: error: horn-1 does not start.*Alertmanager 0.28.*undefined receiver .Pager. "
            "used in route",
            never},
        {"a duration without a unit", with(pair(), horn, "wait: 30s", "wait: 30"),
            "^conf/alertmanager.yml:8: error: .*duration", never},
        {"an empty file", with(pair(), horn, test::composed::alertmanagerYml, ""),
            "^conf/alertmanager.yml:.*error: .*no route provided", never},
        {"no YAML, with templates of its own", with(pair(), horn, "  group_wait", " group_wait"),
            "^conf/alertmanager.yml:8: error: .*not valid YAML", never},
        {"an expression", with(pair(), rules, "up == 0", "up = 0"),
            "^conf/rules.yml:8: error: .*could not parse expression", never},
        {"a function of a template", with(pair(), rules, "instance }}", "instance | loud }}"),
            "^conf/rules.yml:13: error: .*\"loud\" not defined", never},
        {"a job twice", with(pair(), eye, "name: buoys", "name: watchers"),
            "^conf/prometheus.yml:20: error: .*multiple scrape configs", never},
        {"a key twice, with a template", with(pair(), horn, "    text:", "    text: a\n    text:"),
            "^conf/alertmanager.yml:26: error: .*already set", never},
        {"a slip in a discovery", with(pair(), eye, "  honor_labels: true", "  dnss_sd_configs: []"),
            "^conf/prometheus.yml:22: error: .*key-refused", never},
        {"a template of notifications", withTemplate("\n{{ define \"page\" }}{{ .Status }\n"),
            "^conf/page.tmpl:2: error: .*template: ", never},
        {"a sound template", withTemplate("{{ define \"page\" }}{{ .Status | toUpper }}{{ end }}\n"), "hint"},
        {"other findings stay",
            with(with(pair(), rules, "up == 0", "up = 0"), rules, "severity: page", "level: '{{ $value }}'"),
            "^conf/rules.yml:8: error: (?s:.*)value-in-label", never},
        {"a secret is not quoted",
            with(pair(), horn, "https://pager.example.org/", "https://pager.example.org:port/s3cr3t"),
            ": error: ", "s3cr3t"},
        {"a resource of the operator", operated("tide = 0"), "^all.yaml:15: error: .*none of the rules", never},
        {"a sound resource", operated("tide < 0"), "", "refused\\]"},
        {"values that lose the chart's receiver",
            values("    route: {receiver: crew}\n    receivers: [{name: crew}]\n"),
            "^values.yaml:\\d+: error: .*undefined receiver \"null\"", never},
        {"values whose secret comes later", values("    receivers: [{name: 'null', slack_configs: [{channel: a}]}]\n"),
            "warning: Unless .*no Slack API URL"},

        // Releases.
        {"a key of tomorrow, known release", with(pair(), eye, "rule_files:", "tide: {}\nrule_files:"),
            "^conf/prometheus.yml:6: error: .*field tide not found", never},
        {"a key of tomorrow, later release", with(pair("v3.99.0"), eye, "rule_files:", "tide: {}\nrule_files:"),
            "prometheus.yml:6: hint: .*field tide not found"},
        {"a fault behind a key of tomorrow",
            with(with(latest(), horn, "route:\n  rec", "tide: {}\nroute:\n  rec"), horn, "receiver: pager",
                "receiver: Pager"),
            "^conf/alertmanager.yml:7: error: .*undefined receiver(?s:.*)hint: .*field tide", never},
        {"a function of tomorrow", with(latest(), rules, "vector(1)", "tide(up)"),
            "rules.yml:15: hint: .*unknown function"},
        {"a function that 3.14 has switched on", with(pair("v3.14.0"), rules, "vector(1)", "first_over_time(up[5m])"),
            "", "first_over_time"},
        {"no expression in any release", with(latest(), rules, "up == 0", "up = 0"),
            "^conf/rules.yml:8: error: ", never},
        {"a key that the release before knows", with(pair("v2.55.1"), eye, "honor_labels", "scrape_classic_histograms"),
            "gap: .*Prometheus 2.55"},
        {"a function that is switched off", with(pair(), rules, "vector(1)", "mad_over_time(up[5m])"),
            "error: .*not enabled", never},
        {"and switched on",
            with(with(pair(), rules, "vector(1)", "mad_over_time(up[5m])"), "compose.yaml", "--storage.tsdb.path=/data",
                "--storage.tsdb.path=/data, --enable-feature=promql-experimental-functions"),
            ""},
        {"no release is named", alone("route: {receiver: a}\nreceivers: [{name: b}]\n"),
            "^alertmanager.yml:1: error: .*undefined receiver", never},
        {"a file of another program", alone("tenant: a\nroute: {receiver: a}\nreceivers: [{name: b}]\n"),
            "hint: .*field tenant"},

        // Placeholders.
        {"a variable", with(pair(), horn, "https://pager.example.org/", "${PAGER}"),
            "alertmanager.yml:21: hint: .*placeholder"},
        {"words for the reader", with(pair(), horn, "https://pager.example.org/", "<your address>"),
            "hint: .*placeholder"},
        {"a word for sed", with(pair(), horn, "mail.example.org:25", "MAIL_HOST"), "hint: .*placeholder"},
        {"Jinja", with(pair(), horn, "wait: 30s", "wait: '{{ wait }}'"),
            "hint: .*placeholder(?s:.*)gap: conf/alertmanager.yml:8: "},
        {"Jinja without quotes", with(pair(), horn, "wait: 30s", "wait: {{ wait }}"),
            "gap: conf/alertmanager.yml:8: .*placeholder"},
        {"a loop of Jinja", with(pair(), horn, "receivers:\n", "receivers:\n{% for team in teams %}\n"),
            "gap: conf/alertmanager.yml.*template"},
        {"a template of its own without quotes",
            with(pair(), horn, "'{{ .CommonLabels.job }}'", "{{ .CommonLabels.job }}"),
            "^conf/alertmanager.yml:25: error: ", never},
        {"Jinja in an annotation", with(pair(), rules, "$labels.instance", "harbour_name"), "hint: .*placeholder"},
        {"the name of a receiver", with(pair(), horn, "name: pager", "name: ${TEAM}"),
            "gap: conf/alertmanager.yml:19: "},
        {"a fault behind a placeholder",
            with(with(pair(), horn, "https://pager.example.org/", "${PAGER}"), horn, "receiver: pager",
                "receiver: Pager"),
            "^conf/alertmanager.yml:6: error: .*undefined receiver", never},
    };
}

/// Returns two standalone Prometheus configs that scrape `target` and differ in the external label `label`, unless it
/// is empty.
Texts files(const std::string& a, const std::string& b, const std::string& label, const std::string& target)
{
    const auto text = [&](const std::string& value) {
        return "global: {external_labels: {" + (label.empty() ? "" : label + ": " + value) +
            "}}\nrule_files: [rules.yml]\n"
            "alerting: {alertmanagers: [{static_configs: [{targets: ['horn.example.org:9093']}]}]}\n"
            "scrape_configs: [{job_name: buoys, static_configs: [{targets: ['" +
            target + "']}]}]\n";
    };
    return {{a, text("a")}, {b, text("b")}, {"rules.yml", test::composed::rulesYml}};
}

/// Returns the HA pair with a separate config for eye-2. `before` is replaced with `first` for eye-1 and with `second`
/// for eye-2.
Texts apart(const std::string& before, const std::string& first, const std::string& second)
{
    auto out =
        with(pair(), "compose.yaml", "prometheus.yml, --storage.tsdb.path=/data]\n    volumes: [./conf:/conf, eye-2",
            "other.yml, --storage.tsdb.path=/data]\n    volumes: [./conf:/conf, eye-2");
    out["conf/other.yml"] = out[eye];
    return with(with(out, eye, before, first), "conf/other.yml", before, second);
}

Texts pods(const std::string& more)
{
    return {{"all.yaml",
        "apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nmetadata: {name: horn, namespace: quay}\n" + more}};
}

std::vector<Case> verdicts()
{
    const std::string jobs = "scrape_configs:\n", relabels = "  alert_relabel_configs:\n";
    const auto watching = [&](const std::string& other) {
        return jobs + "- {job_name: other, static_configs: [{targets: ['" + other + ":9090'], labels: {name: " + other +
            "}}]}\n";
    };
    const std::string policy =
        "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: web, namespace: quay}\n"
        "spec: {podSelector: {}, ingress: [{ports: [{port: 9093}]}]}\n";
    const auto flagged = [](const std::string& flag) {
        return with(pair(), "compose.yaml", "--storage.path=/data", "--storage.path=/data, " + flag);
    };
    const auto noPeers = with(pair(), "compose.yaml", ", --cluster.peer=horn-1:9094, --cluster.peer=horn-2:9094", "");
    return {
        {"all was judged", pair(), "hint", "gap: |warning|error"},
        {"no peers", noPeers, "error: .*cluster-not-connected", "gap: "},
        {"a label that may be dropped",
            with(apart("site: harbour", "replica: a", "replica: b"), eye, "regex: replica", "regex: ${LABEL}"),
            "warning: .*not certain: conf/prometheus.yml:10: .*replica-label-in-alerts"},
        {"a placeholder that changes no label",
            with(apart("site: harbour", "site: a", "site: b"), eye, "scheme: http", "path_prefix: /${PATH}"),
            "error: .*replica-label-in-alerts(?s:.*)gap: .*path_prefix.*alertmanager-not-told",
            "certain.*replica-label"},
        {"the port of gossip that is off",
            with(with(pair(), eye, "[horn-1:9093, horn-2", "[horn-1:9094, horn-2"), "compose.yaml",
                "--cluster.peer=horn-1:9094", "--cluster.listen-address="),
            "error: horn-1:9094 .*gossip is off", never},
        {"the image's own file", {{"compose.yaml", "services: {eye: {image: 'prom/prometheus:v3.14.0'}}\n"}},
            "gap: .*example file has no rules"},
        {"a release that is only assumed", pods("spec: {additionalArgs: [{name: tide}]}\n"), "gap: .*assumes v0.33.1"},
        {"a slip in a port", with(pair(), eye, "[horn-1:9093, horn-2", "[horn-1:9039, horn-2"),
            "error: horn-1 does not listen at horn-1:9039", never},
        {"it listens in its container alone", flagged("--web.listen-address=127.0.0.1:9093"),
            "error: horn-1 does not listen", never},
        {"HTTPS without TLS", with(pair(), eye, "scheme: http", "scheme: https"), "error: .*has no TLS", never},
        {"HTTPS with TLS", with(flagged("--web.config.file=/conf/web.yml"), eye, "scheme: http", "scheme: https"),
            "gap: .*passwords and certificates"},
        {"an agent with rules", with(pair(), "compose.yaml", "--storage.tsdb.path=/data", "--agent"),
            "error: .*not allowed in agent mode", never},
        {"days for Go", flagged("--data.retention=5d"), "error: .*--data.retention.*unknown unit", never},
        {"no wait, until 0.33", flagged("--cluster.peer-timeout=0s"), "", "flag-refused"},
        {"no wait, since 0.34", with(flagged("--cluster.peer-timeout=0s"), "compose.yaml", "v0.28.1", "v0.34.0"),
            "error: .*must be positive", never},
        {"alerts for nobody", with(pair(), eye, "[horn-1:9093, horn-2:9093]\nscr", "[]\nscr"),
            "warning: eye-1 .*to no Alertmanager"},
        {"networks apart", with(pair(), "compose.yaml", "  horn-2:\n", "  horn-2:\n    networks: [back]\n"),
            "gap: .*share no network"},
        {"a port that may be another one",
            with(with(pair(), eye, "[horn-1:9093, horn-2", "[horn-1:9094, horn-2"), "compose.yaml", "prom/alertmanager",
                "crew/alertmanager"),
            "warning: .*not certain.*gossip-port-as-target(?s:.*)gap: .*flags.*cluster-not-connected"},
        {"discovered Alertmanagers",
            with(pair(), eye, "  - scheme: http\n", "  - consul_sd_configs: [{server: 'c:8500'}]\n"),
            "gap: .*discovery.*alertmanager-not-told"},
        {"a rule file elsewhere",
            with(pair(), "compose.yaml", "./conf:/conf, eye",
                "./conf/prometheus.yml:/conf/prometheus.yml, /srv/r:/conf/rules.yml, eye"),
            "gap: conf/prometheus.yml:7: eye-1, eye-2: rules.yml is not among.*no-dead-mans-switch"},

        {"a number within the name", files("eye0_west.yml", "eye1_west.yml", "eye", "buoy:9100"),
            "error: .*replica-label-in-alerts", "for its replica"},
        {"replicas by their label", files("castor.yml", "pollux.yml", "replica", "buoy:9100"),
            "error: .*replica-label-in-alerts", never},
        {"replicas by their targets", files("castor.yml", "pollux.yml", "monitor", "192.0.2.7:9100"),
            "error: .*replica-label-in-alerts", never},
        {"variants", files("test.yml", "live.yml", "monitor", "buoy:9100"),
            "gap: .*No other server.*replica-label-in-alerts"},
        {"a copy", files("eye.yml", "eye-old.yml", "", "192.0.2.7:9100"), "gap: .*No other server"},

        {"each watches the other", apart(jobs, watching("eye-2"), watching("eye-1")), ""},
        {"one watches more", apart("[buoy:9100]", "[buoy:9100]", "[buoy:9100, crane:9100]"),
            "error: .*prometheus-servers-differ", never},
        {"one drops pages",
            apart(relabels, relabels, relabels + "  - {source_labels: [severity], regex: page, action: drop}\n"),
            "error: eye-2 drops the alert Down", never},
        {"both drop them",
            with(pair(), eye, relabels, relabels + "  - {source_labels: [severity], regex: page, action: drop}\n"), ""},

        {"a value that chooses a label",
            with(pair(), rules, "severity: page", "severity: '{{ if gt $value 5.0 }}page{{ end }}'"), "",
            "value-in-label"},
        {"a value that is formatted", with(pair(), rules, "severity: page", "depth: '{{ printf \"%.1f\" $value }}'"),
            "warning: .*value-in-label"},
        {"a repeat as long as the memory", with(pair(), horn, "group_wait: 30s", "repeat_interval: 5d"), "",
            "repeat-beyond-retention"},

        {"a peer at another site",
            pods("spec: {forceEnableClusterMode: true, additionalPeers: ['horn.example.org:9094']}\n"),
            "gap: .*horn.example.org", "\\[single\\]"},
        {"a peer without gossip", pods("spec: {additionalPeers: ['horn.example.org:9094']}\n"), "\\[single\\]"},
        {"a policy", pods("spec: {replicas: 2}\n" + policy), "all.yaml:8: error: .*NetworkPolicy", "finds no peer"},
    };
}

const std::vector<Case>& cases()
{
    static const auto all = [] {
        auto out = refusals();
        std::ranges::move(verdicts(), std::back_inserter(out));
        return out;
    }();
    return all;
}

} // namespace judged

class JudgedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void said_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& one : judged::cases())
            QTest::newRow(one.name) << number++;
    }
    void said()
    {
        QFETCH(const int, number);
        const auto& one = judged::cases()[static_cast<std::size_t>(number)];
        const auto reading = deploy::readDeployment(one.texts);
        QVERIFY(!reading.deployment.servers.empty());
        const auto report = QString::fromStdString(test::composed::reportOn(reading));
        QVERIFY2(report.contains(QRegularExpression(one.says)), qPrintable("\n" + report));
        QVERIFY2(!report.contains(QRegularExpression(one.saysNot)), qPrintable("\n" + report));
    }

    void eachRuleSaysWhatItNeeds()
    {
        for (const auto& rule : deploy::lint::rules())
            QVERIFY2(rule.look == nullptr || deploy::lint::hasNeeds(rule), std::string(rule.id).c_str());
    }

    /// This applies to every rule, but only if the assumption concerns a server that the finding is about.
    void anAssumptionMakesAWarning()
    {
        auto reading =
            deploy::readDeployment(judged::with(judged::pair(), "compose.yaml", "horn-2:/data", "horn-1:/data"));
        QCOMPARE(deploy::lint::check(reading).size(), std::size_t{3});
        const auto severity = [&] {
            const auto all = deploy::lint::check(reading);
            return std::ranges::find(all, "shared-data-folder", &deploy::lint::Finding::rule)->severity;
        };
        const deploy::Gap guess{
            .why = deploy::Gap::Why::Assumed, .aspect = deploy::Aspect::Storage, .text = "A guess."};
        const auto guessAbout = [&](const std::string& name) {
            std::ranges::find(reading.deployment.servers, name, &deploy::Server::name)->gaps.push_back(guess);
        };
        guessAbout("eye-1");
        QVERIFY(severity() == deploy::lint::Severity::Error);
        guessAbout("horn-2");
        QVERIFY(severity() == deploy::lint::Severity::Warning);
    }
};

HALAB_TEST(JudgedTest, "judged")

#include "judged_test.moc"
