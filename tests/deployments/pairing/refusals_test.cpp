// Tests that a refusal names the real obstacle with its file and line, and a next step that fits the input.

#include "base/edit/line_diff.h"
#include "base/edit/yaml_nodes.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

#include <random>

using namespace halab;
using namespace halab::test;

namespace {

struct ObstacleCase {
    const char* name;
    std::string input;
    Replacements replacements;
    std::vector<std::string> expected; ///< Parts of printPair(). With a leading "!", it must lack the part.
    pairing::PairOptions options = {};
};

const Replacements::value_type withoutComposeFile{"+compose.yaml", "# empty\n"};
const std::string playbook = "- hosts: monitoring\n  roles: [prometheus, alertmanager]\n";

Replacements::value_type withPrometheusLine(const std::string& line)
{
    return {"prometheus:v3.5.3\n", "prometheus:v3.5.3\n    " + line + "\n"};
}

const std::vector<ObstacleCase> obstacleCases{
    {"Ansible with both files", "compose", {withoutComposeFile, {"+site.yml", playbook}},
        {"site.yml", "Ansible", "/etc", "!start no", "!cluster.peer"}},
    {"Ansible with one file", "compose", {withoutComposeFile, {"+site.yml", playbook}, {"+conf/prometheus.yml", "#\n"}},
        {"site.yml", "Ansible", "!start no", "!cluster.peer"}},
    {"nothing starts the files", "compose", {withoutComposeFile}, {"conf/alertmanager.yml", "No file here starts"}},
    {"flag of Prometheus 1", "compose",
        {withPrometheusLine("command: ['-alertmanager.url=http://alertmanager:9093']"),
            {"+conf/prometheus.yml", "rule_files: [rules.yml]\n"}},
        {"compose.yaml:9", "-alertmanager.url", "Upgrade", "!Connect them", "!cluster.peer"}},
    {"Alertmanager without gossip", "compose", {{"v0.33.1", "v0.14.0"}},
        {"compose.yaml:14", "Upgrade", "0.15", "!--cluster.peer="}},
    {"no Alertmanager", "compose",
        {{"prom/alertmanager", "nginx"}, {"  alertmanager:", "  web:"}, {"route:", "other:"}, {"receivers:", "more:"}},
        {"no Alertmanager", "Add one", "!cluster.peer"}},
    {"Alertmanager in an override file of another folder", "compose",
        {{"prom/alertmanager", "nginx"}, {"  alertmanager:", "  web:"},
            {"+extras/alerts.yaml",
                "services:\n  prometheus: {depends_on: [alertmanager]}\n  alertmanager: {image: prom/alertmanager}\n"}},
        {"extras/alerts.yaml:2", "no Alertmanager", "after compose.yaml in COMPOSE_FILE", "!Neither its image"}},
    {"not connected", "compose", {{"+conf/prometheus.yml", "rule_files: [rules.yml]\n"}},
        {"conf/prometheus.yml:1", "alerting", "!cluster.peer"}},
    {"template", "compose", {{"rule_files:", "{% if rules %}\nrule_files:"}}, {"conf/prometheus.yml:5"}},
    {"server would not start", "compose", {{"group_wait: 5s", "group_wait: soon"}},
        {"conf/alertmanager.yml:4", "soon", "!cluster.peer"}},
    {"Swarm", "compose",
        {{"  cap_drop: [ALL]", "  deploy: {mode: global}"}, {"+up.sh", "docker stack deploy -c compose.yaml quay\n"}},
        {"compose.yaml:7", "each node", "halab check http"}},
    {"heartbeat for an unseen Secret", "operator", {{"name: alertmanager-main", "name: other"}},
        {"monitoring.yaml", "Leave out --heartbeat", "!replicas: 2"}, {.heartbeatUrl = "https://beat.example.org/"}},
    {"TLS, and gossip is off", "units",
        {{"- static_configs:", "- scheme: https\n      static_configs:"},
            {"--storage.path", "--cluster.listen-address= --storage.path"}},
        {"prometheus/prometheus.yml:", "TLS", "alertmanager.service:", "Remove the empty"}},
    {"only a script that checks rules", "compose",
        {withoutComposeFile,
            {"+lint.sh", "docker run --entrypoint sh prom/prometheus -c 'cat >/r && promtool check rules /r'\n"}},
        {"No file here starts", "!lint.sh"}},
    {"hook with a tab", "units", {{"ReadWritePaths=/srv/prometheus", "ExecStartPre=/bin/rm -rf\t/srv/prometheus/wal"}},
        {"prometheus.service:4", "ExecStartPre"}},
    {"data on a mount point", "units", {{"[Service]", "[Unit]\nConditionPathIsMountPoint=/srv/prometheus\n[Service]"}},
        {"prometheus.service:2", "ConditionPathIsMountPoint"}},
    {"log file", "units", {{"global:\n", "global:\n  query_log_file: /var/log/q/log\n"}},
        {"prometheus.yml:3", "query_log_file"}, {.machines = twoMachines}},
    {"configuration inside the data", "compose", {{"samples:/prometheus", "./conf/..:/prometheus"}},
        {"must not be copied"}, {.machines = twoMachines}},
    {"seccomp profile", "compose", {withPrometheusLine("security_opt: ['seccomp:./profile.json']")},
        {"compose.yaml:9", "profile.json"}, {.machines = twoMachines}},
    {"placeholder in an installed file", "units", {{"http://pager.example.org:8080/", "__PAGER_URL__"}},
        {"alertmanager.yml:", "placeholder", "!cluster.peer"}, {.heartbeatUrl = "https://beat.example.org/"}},
    {"ConfigMap of a script", "statefulsets", {{"+up.sh", "kubectl create configmap monitoring --from-file=conf\n"}},
        {"up.sh:1", "monitoring.yaml"}},
    {"immutable ConfigMap", "statefulsets", {{"kind: ConfigMap\n", "kind: ConfigMap\nimmutable: true\n"}},
        {"immutable"}},
    {"machines for pods", "statefulsets", {}, {"Leave out", "!publish"}, {.machines = twoMachines}},
    {"chart of another maker", "chart",
        {{"chart: kube-prometheus-stack", "chart: prometheus\n    repoURL: https://charts.example.org/acme"}},
        {"acme/prometheus", "helm template"}},
    {"variable in an old Prometheus", "compose",
        {{"v3.5.3", "v2.26.0"}, {"rule_files:", "remote_write: [{url: 'http://store.example.org/'}]\nrule_files:"}},
        {"conf/prometheus.yml", "2.27"}},
};

} // namespace

class PairRefusalsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void namesObstacleAndNextStep_data()
    {
        QTest::addColumn<std::size_t>("index");
        for (std::size_t i = 0; i < obstacleCases.size(); ++i)
            QTest::newRow(obstacleCases[i].name) << i;
    }
    static void namesObstacleAndNextStep()
    {
        QFETCH(std::size_t, index);
        const ObstacleCase& row = obstacleCases.at(index);
        const auto result =
            pairing::planPair(deploy::readDeployment(readPairInput(row.input, row.replacements)), row.options);
        const std::string text = printPair(result);
        QVERIFY2(!result.problem.empty(), text.c_str());
        const std::string unmet = findUnmetExpectation(text, row.expected);
        QVERIFY2(unmet.empty(), unmet.c_str());
    }

    static void givesSyntaxErrorOfReader()
    {
        const std::vector<std::string> names{"compose", "debian", "units", "deployments", "statefulsets", "operator"},
            damages{"\t", "\"", "[", "a: b: "};
        std::vector<std::string> misleading;
        int brokenCount = 0;
        for (unsigned seed = 0; seed < 120; ++seed) {
            std::mt19937 random(seed);
            auto files = readPairInput(names[seed % names.size()]);
            auto& [file, text] = *std::next(files.begin(), std::ptrdiff_t(random() % files.size()));
            auto lines = edit::splitLines(text);
            std::string& line = lines[random() % lines.size()];
            line.insert(0, damages[random() % damages.size()]);
            text = joined(lines, "\n") + "\n";
            const auto input = deploy::readDeployment(files);
            if (input.errors.empty())
                continue;
            ++brokenCount;
            const auto result = pairing::planPair(input, {});
            if (!result.problem.starts_with(input.errors.front().toString()) || !result.problem.contains("again") ||
                !result.manualLines.empty())
                misleading.push_back("seed " + std::to_string(seed) + ": " + result.problem.substr(0, 90));
        }
        QVERIFY(brokenCount > 60);
        QVERIFY2(misleading.empty(),
            (std::to_string(misleading.size()) + " of " + std::to_string(brokenCount) + "\n" + joined(misleading, "\n"))
                .c_str());
    }

    static void readsComposeInFlowStyle()
    {
        auto files = readPairInput("compose");
        const std::string flow = yaml::formatFlowYaml(yaml::parseResolvedYaml(files["compose.yaml"])) + "\n";
        const std::string json = R"({"services": {
  "prometheus": {"image": "prom/prometheus:v3.5.3", "volumes": ["./conf:/etc/prometheus"]},
  "alertmanager": {"image": "prom/alertmanager:v0.33.1", "volumes": ["./conf:/etc/alertmanager"]}
}}
)";
        for (const std::string& text : {flow, json}) {
            files["compose.yaml"] = text;
            const auto result = pairing::planPair(deploy::readDeployment(files), {});
            QVERIFY2(result.newServers.size() == 2, printPair(result).c_str());
        }
    }
};

HALAB_TEST(PairRefusalsTest, "refusals")
#include "refusals_test.moc"
