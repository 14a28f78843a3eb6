// Tests lint rules on small deployments that differ in one detail, which decides whether a rule reports a finding. A
// rule must stay silent if flags, labels or targets may come from a source that the linter cannot read.

#include "lint/linter.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;

namespace {

using ContentsByPath = std::map<std::string, std::string>;

/// A deployment, and whether `rule` must report a finding for it.
struct LintVerdictCase {
    const char* name;
    ContentsByPath files;
    const char* rule;
    bool expectsFinding;
};

/// Returns a StatefulSet of two Alertmanagers without peers. `container` holds the container's fields as YAML.
std::string statefulSetManifest(const std::string& container)
{
    return "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: horn}\nspec:\n  replicas: 2\n  serviceName: horn\n"
           "  template:\n    spec:\n      containers:\n      - {name: horn, " +
        container + "}\n";
}

std::string composeWithTwoServices(const std::string& service)
{
    return "services:\n  horn-1: " + service + "\n  horn-2: " + service + "\n";
}

/// Returns the files of a Prometheus on its own machine, which finds `target` through file-based discovery.
ContentsByPath prometheusMachineFiles(const std::string& machine, const std::string& labels, const std::string& target,
    const std::string& relabelling = "[{regex: replica, action: labeldrop}]")
{
    const std::string folder = machine + "/etc/prometheus/";
    return {{folder + "prometheus.yml",
                "global: {external_labels: {" + labels +
                    "}}\nrule_files: [tide.yml]\nalerting:\n"
                    "  alert_relabel_configs: " +
                    relabelling +
                    "\n  alertmanagers: [{static_configs: [{targets: ['horn.example.org:9093']}]}]\n"
                    "scrape_configs: [{job_name: buoys, file_sd_configs: [{files: ['buoys/*.yml']}]}]\n"},
        {folder + "tide.yml", "groups: [{name: a, rules: [{alert: Down, expr: up == 0, for: 5m}]}]\n"},
        {folder + "buoys/all.yml", "- targets: ['" + target + "']\n"}};
}

ContentsByPath mergeFileSets(std::vector<ContentsByPath> fileSets)
{
    ContentsByPath out;
    for (auto& files : fileSets)
        out.merge(files);
    return out;
}

/// Returns the files of a Prometheus with DNS discovery and an alert "Gone" with the given expression.
ContentsByPath dnsDiscoveryWithAlert(const std::string& expression)
{
    return {{"prometheus.yml",
                "rule_files: [tide.yml]\nscrape_configs:\n- {job_name: buoy, dns_sd_configs: [{names: [b], type: A, "
                "port: 1}]}\n- {job_name: chart, static_configs: [{targets: ['c:1']}]}\n"},
        {"tide.yml",
            "groups:\n- name: a\n  rules:\n  - {alert: Down, expr: 'up{job=\"buoy\"} == 0', for: 5m}\n"
            "  - {alert: Gone, for: 5m, expr: '" +
                expression + "'}\n"}};
}

/// Returns the files of a Prometheus pair that shares one configuration, and of a third server that federates from
/// `source`.
ContentsByPath federationFiles(const std::string& source)
{
    const std::string image = "image: 'prom/prometheus:v3.5.0', volumes: ";
    return {{"compose.yaml",
                "services:\n  eye-1: {" + image + "['./eye:/etc/prometheus']}\n  eye-2: {" + image +
                    "['./eye:/etc/prometheus']}\n  far: {" + image + "['./far:/etc/prometheus']}\n"},
        {"eye/prometheus.yml", "scrape_configs: [{job_name: a, static_configs: [{targets: ['10.0.0.5:9100']}]}]\n"},
        {"far/prometheus.yml",
            "scrape_configs: [{job_name: f, metrics_path: /federate, static_configs: [{targets: [" + source +
                "]}]}]\n"}};
}

/// Returns a Compose deployment of one server. If `configuration` is empty, a minimal valid one is used.
ContentsByPath singleServerFiles(
    const std::string& image, const std::string& arguments, const std::string& configuration = {})
{
    const bool isPrometheus = image.contains("prometheus");
    const std::string name = isPrometheus ? "prometheus" : "alertmanager";
    ContentsByPath out{{"compose.yaml",
        "services:\n  one:\n    image: " + image + "\n    volumes: ['./conf:/etc/" + name + "']\n" +
            (arguments.empty()
                    ? ""
                    : "    command: [--config.file=/etc/" + name + "/" + name + ".yml, " + arguments + "]\n")}};
    out["conf/" + name + ".yml"] = !configuration.empty() ? configuration
        : isPrometheus                                    ? "scrape_configs: []\n"
                                                          : "route: {receiver: a}\nreceivers: [{name: a}]\n";
    return out;
}

const std::vector<LintVerdictCase>& lintVerdictCases()
{
    const std::string route = "route: {receiver: a}\nreceivers:\n- name: a\n";
    const std::string operatorManifests =
        "apiVersion: monitoring.coreos.com/v1alpha1\nkind: AlertmanagerConfig\nmetadata: {name: "
        "crew, namespace: tide, labels: {a: b}}\nspec:\n  route: {receiver: a, routes: [{receiver: a, matchers: "
        "[{name: alertname, value: Beat}]}]}\n  receivers: [{name: a}]\n---\n"
        "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: r, namespace: "
        "tide, labels: {a: b}}\nspec: {groups: [{name: a, rules: [{alert: Beat, expr: vector(1)}]}]}\n---\n"
        "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: eye, namespace: "
        "tide}\nspec: {ruleSelector: {matchLabels: {a: b}}}\n---\n"
        "apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nmetadata: {name: horn, namespace: "
        "tide}\nspec: {alertmanagerConfigSelector: {matchLabels: {a: b}}";
    static const std::vector<LintVerdictCase> cases{
        // Flags that an image or a wrapper may add.
        {"the project's image", {{"horn.yaml", statefulSetManifest("image: 'prom/alertmanager:v0.28.1'")}},
            "cluster-not-connected", true},
        {"a copy of it",
            {{"horn.yaml", statefulSetManifest("image: 'hub.example.org/copy/prom/alertmanager:v0.28.1'")}},
            "cluster-not-connected", true},
        {"an image of one's own", {{"horn.yaml", statefulSetManifest("image: 'hub.example.org/crew/alertmanager:7'")}},
            "cluster-not-connected", false},
        {"with arguments",
            {{"horn.yaml",
                statefulSetManifest("image: 'hub.example.org/crew/alertmanager:7', args: ['--log.level=debug']")}},
            "cluster-not-connected", false},
        {"with the program",
            {{"horn.yaml",
                statefulSetManifest("image: 'hub.example.org/crew/alertmanager:7', command: [/bin/alertmanager]")}},
            "cluster-not-connected", true},
        {"a wrapper in the project's image",
            {{"horn.yaml", statefulSetManifest("image: 'prom/alertmanager:v0.28.1', command: [/crew/start.sh]")}},
            "cluster-not-connected", false},
        {"of compose",
            {{"compose.yaml",
                composeWithTwoServices("{image: 'prom/alertmanager:v0.28.1', command: [--log.level=info]}")}},
            "cluster-not-connected", true},
        {"of compose, one's own",
            {{"compose.yaml", composeWithTwoServices("{image: 'crew/alertmanager:7', command: [--log.level=info]}")}},
            "cluster-not-connected", false},
        {"of compose, a wrapper",
            {{"compose.yaml",
                composeWithTwoServices("{image: 'prom/alertmanager:v0.28.1', entrypoint: [/crew/start.sh]}")}},
            "cluster-not-connected", false},

        // Servers with different targets are not replicas, whatever their labels are called.
        {"two places",
            mergeFileSets({prometheusMachineFiles("quay1", "quay: north, replica: a", "n:1"),
                prometheusMachineFiles("quay2", "quay: south, replica: b", "s:1")}),
            "replica-label-in-alerts", false},
        {"two places, the same list",
            mergeFileSets({prometheusMachineFiles("quay1", "quay: north, replica: a", "n:1"),
                prometheusMachineFiles("quay2", "quay: south, replica: b", "n:1")}),
            "replica-label-in-alerts", true},
        {"one place",
            mergeFileSets({prometheusMachineFiles("quay1", "quay: north, replica: a", "n:1", "[]"),
                prometheusMachineFiles("quay2", "quay: north, replica: b", "n:1", "[]")}),
            "replica-label-in-alerts", true},
        {"one label, two lists",
            mergeFileSets({prometheusMachineFiles("quay1", "replica: a", "n:1", "[]"),
                prometheusMachineFiles("quay2", "replica: b", "s:1", "[]")}),
            "replica-label-in-alerts", false},

        // The namespace matcher that the Prometheus Operator adds.
        {"one of several configurations", {{"all.yaml", operatorManifests + "}\n"}}, "namespace-matcher", true},
        {"the whole configuration", {{"all.yaml", operatorManifests + ", alertmanagerConfiguration: {name: crew}}\n"}},
            "namespace-matcher", false},

        // Alert expressions that do or do not detect vanished targets.
        {"unless they are up", dnsDiscoveryWithAlert("count(buoy_known) unless count(up{job=\"buoy\"} == 1)"),
            "gone-target-not-down", false},
        {"they were there before", dnsDiscoveryWithAlert("up{job=\"buoy\"} offset 1h unless up{job=\"buoy\"}"),
            "gone-target-not-down", false},
        {"fewer than there should be", dnsDiscoveryWithAlert("count(buoy_known) - count(up{job=\"buoy\"}) > 0"),
            "gone-target-not-down", false},
        {"the other way round", dnsDiscoveryWithAlert("3 > count(up{job=\"buoy\"})"), "gone-target-not-down", false},
        {"unless somebody works on it", dnsDiscoveryWithAlert("up{job=\"buoy\"} == 0 unless on (instance) at_work"),
            "gone-target-not-down", true},
        {"a share of them is down", dnsDiscoveryWithAlert("count(up == 0) / count(up) > 0.1"), "gone-target-not-down",
            true},

        // Flags and configuration keys that depend on the release.
        {"retention, 2.53", singleServerFiles("prom/prometheus:v2.53.3", "--storage.tsdb.retention=15d"),
            "flag-refused", false},
        {"retention, 3.5", singleServerFiles("prom/prometheus:v3.5.0", "--storage.tsdb.retention=15d"), "flag-refused",
            true},
        {"retention, the newest", singleServerFiles("prom/prometheus", "--storage.tsdb.retention=15d"), "flag-refused",
            true},
        {"nothing wrong, the newest", singleServerFiles("prom/prometheus", "--storage.tsdb.retention.time=15d"),
            "flag-refused", false},
        {"nothing wrong, the newest Alertmanager", singleServerFiles("prom/alertmanager:latest", "--cluster.label=a"),
            "flag-refused", false},
        {"retention, by its checksum", singleServerFiles("prom/prometheus@sha256:abc", "--storage.tsdb.retention=15d"),
            "flag-refused", false},
        {"retention, an image of one's own", singleServerFiles("crew/prometheus:3.5.0", "--storage.tsdb.retention=15d"),
            "flag-refused", false},
        {"one dash", singleServerFiles("prom/prometheus:v2.53.3", "-log.level=info"), "flag-refused", true},
        {"a switch", singleServerFiles("prom/prometheus:v2.53.3", "--no-storage.tsdb.wal-compression"), "flag-refused",
            false},
        {"a hidden flag", singleServerFiles("prom/prometheus:v3.5.0", "--storage.tsdb.min-block-duration=2h"),
            "flag-refused", false},
        {"a slip", singleServerFiles("prom/prometheus:v3.5.0", "--storage.tsdb.retention.tmie=15d"), "flag-refused",
            true},
        {"a label, 0.25", singleServerFiles("prom/alertmanager:v0.25.0", "--cluster.label=a"), "flag-refused", true},
        {"a label, 0.28", singleServerFiles("prom/alertmanager:v0.28.1", "--cluster.label=a"), "flag-refused", false},
        {"the other program's switch", singleServerFiles("prom/alertmanager:v0.28.1", "--web.enable-lifecycle"),
            "flag-refused", true},
        {"gossip of old", singleServerFiles("prom/alertmanager:v0.28.1", "--mesh.peer=a:6783"), "flag-refused", true},
        {"a key that 3.0 has renamed",
            singleServerFiles(
                "prom/prometheus:v3.13.2", "", "scrape_configs: [{job_name: a, scrape_classic_histograms: true}]\n"),
            "key-refused", true},
        {"the same key before",
            singleServerFiles(
                "prom/prometheus:v2.53.3", "", "scrape_configs: [{job_name: a, scrape_classic_histograms: true}]\n"),
            "key-refused", false},
        {"a key of tomorrow", singleServerFiles("prom/prometheus:v3.13.2", "", "tomorrow: {}\nscrape_configs: []\n"),
            "key-refused", true},
        {"a discovery that some leave out",
            singleServerFiles("prom/prometheus:v2.53.3", "",
                "scrape_configs: [{job_name: a, consul_sd_configs: [{server: 'c:8500'}], ec2_sd_configs: [{region: "
                "x}]}]\n"),
            "key-refused", false},
        {"a receiver of later",
            singleServerFiles(
                "prom/alertmanager:v0.25.0", "", route + "  msteams_configs: [{webhook_url: 'https://x/'}]\n"),
            "key-refused", true},
        {"the same receiver",
            singleServerFiles(
                "prom/alertmanager:v0.26.0", "", route + "  msteams_configs: [{webhook_url: 'https://x/'}]\n"),
            "key-refused", false},
        {"an address that is filled in",
            singleServerFiles("prom/alertmanager:v0.28.1", "", route + "  slack_configs: [{api_url: $SLACK}]\n"),
            "key-refused", false},
        {"an app that would change its messages",
            singleServerFiles("prom/alertmanager:latest", "",
                route +
                    "  slack_configs: [{app_token: t, app_url: 'https://slack.com/api/chat.postMessage', "
                    "update_message: true}]\n"),
            "key-refused", true},
        {"a bot that changes them",
            singleServerFiles("prom/alertmanager:latest", "",
                route +
                    "  slack_configs: [{api_url: 'https://slack.com/api/chat.postMessage', update_message: "
                    "true}]\n"),
            "key-refused", false},
    };
    return cases;
}

} // namespace

class VerdictsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsRuleOnlyWhenExpected_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& testCase : lintVerdictCases())
            QTest::newRow(testCase.name) << number++;
    }
    void reportsRuleOnlyWhenExpected()
    {
        QFETCH(const int, number);
        const auto& testCase = lintVerdictCases()[static_cast<std::size_t>(number)];
        const auto input = deploy::readDeployment(testCase.files);
        QVERIFY(!input.deployment.servers.empty());
        bool isReported = false;
        std::string messages;
        for (const auto& finding : lint::checkDeployment(input)) {
            isReported = isReported || finding.rule == testCase.rule;
            messages += "\n" + finding.message + " [" + finding.rule + "]";
        }
        QVERIFY2(isReported == testCase.expectsFinding, (std::string(testCase.rule) + ":" + messages).c_str());
    }

    /// Equal external labels matter less if no server collects the samples of both replicas.
    void sameLabelsAreOnlyHintUnlessFederated()
    {
        const auto severityWhenFederating = [](const std::string& source) {
            for (const auto& finding : lint::checkDeployment(deploy::readDeployment(federationFiles(source))))
                if (finding.rule == "same-external-labels")
                    return QString::fromStdString(std::string(lint::severityName(finding.severity)));
            return QString();
        };
        QCOMPARE(severityWhenFederating("'eye-1:9090', 'eye-2:9090'"), QString("warning"));
        QCOMPARE(severityWhenFederating("'eye.elsewhere.example.org:9090'"), QString("hint"));
    }
};

HALAB_TEST(VerdictsTest, "verdicts")

#include "verdicts_test.moc"
