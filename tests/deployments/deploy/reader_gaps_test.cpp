// Tests the gaps (deploy::Gap) that the deployment readers record. A gap marks a place where a reader skipped or
// truncated input, assumed a value, or could not parse a file.

#include "base/text.h"
#include "deploy/sources/source.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <QtTest>

#include <algorithm>

using namespace halab;
using namespace halab::deploy;

namespace reader_gaps_test {

using Texts = std::map<std::string, std::string>;

const std::string deskRoute = "route: {receiver: desk}\nreceivers: [{name: desk}]\n";
const std::string dockerRunLine = "docker run --name horn prom/alertmanager:v0.28.1\n";

/// Returns `otherFiles` plus a Compose file with one Alertmanager, in which `extraYaml` starts at line 5.
Texts composeFilesWith(const std::string& extraYaml, Texts otherFiles = {})
{
    otherFiles["compose.yaml"] = "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n"
                                 "    volumes: [./horn.yml:/etc/alertmanager/alertmanager.yml]\n" +
        extraYaml;
    otherFiles["horn.yml"] = deskRoute;
    return otherFiles;
}

std::string workloadYaml(const std::string& kind, const std::string& extraYaml = {})
{
    return "apiVersion: apps/v1\nkind: " + kind + "\nmetadata: {name: horn}\nspec:\n" + extraYaml +
        "  template: {spec: {containers: [{name: horn, image: 'prom/alertmanager:v0.28.1'}]}}\n";
}

std::string alertmanagerResourceYaml(const std::string& spec)
{
    return "apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nmetadata: {name: horn}\nspec: " + spec + "\n";
}

/// Returns a kustomization of one StatefulSet, in which `extraYaml` starts at line 2.
Texts kustomizationWith(const std::string& extraYaml)
{
    return {{"kustomization.yaml", "resources: [horn.yaml]\n" + extraYaml}, {"horn.yaml", workloadYaml("StatefulSet")}};
}

std::string repeated(const char* text, int count) { return QString(text).repeated(count).toStdString(); }

/// Returns an env file with more variables than the reader accepts.
std::string manyVariables()
{
    std::string out;
    for (int i = 0; i < 10'001; ++i)
        out += "A" + std::to_string(i) + "=1\n";
    return out;
}

/// Adds a test row. `gap` is the expected record of missing information (deploy::Gap), in the form "REASON ASPECT
/// FILE:LINE".
void addGapRow(const char* name, const Texts& texts, const char* gap) { QTest::newRow(name) << texts << gap; }

void addContainerRows()
{
    addGapRow("latest", {{"up.sh", "docker run prom/alertmanager\n"}}, "unknown release up.sh:1");
    addGapRow("the tag of an own image", {{"up.sh", "docker run us/alertmanager:0.28.1\n"}}, "assumed release up.sh:1");
    addGapRow("an own image", {{"up.sh", "docker run us/alertmanager\n"}}, "passed-over flags up.sh:1");
    addGapRow("a wrapper", composeFilesWith("    entrypoint: [/start.sh]\n"), "passed-over flags compose.yaml:3");
    addGapRow("no --config.file", composeFilesWith("    command: [--log.level=info]\n"),
        "assumed configuration compose.yaml:3");
    addGapRow("variables", composeFilesWith("    env_file: gone.env\n"), "unknown environment compose.yaml:5");
    addGapRow(
        "too many", composeFilesWith("    env_file: a.env\n", {{"a.env", manyVariables()}}), "cut-off all a.env:0");
    addGapRow(
        "extends", composeFilesWith("    extends: {file: gone.yaml, service: a}\n"), "unknown all compose.yaml:5");
    addGapRow("include", composeFilesWith("include: [gone.yaml]\n"), "unknown other gone.yaml:0");
    addGapRow("volumes_from", composeFilesWith("    volumes_from: [a]\n"), "passed-over storage compose.yaml:5");
    addGapRow("a profile", composeFilesWith("    profiles: [a]\n"), "assumed replicas compose.yaml:5");
    addGapRow("replicas without a value", composeFilesWith("    scale: ${N}\n"), "assumed replicas compose.yaml:5");
    addGapRow("many replicas", composeFilesWith("    scale: 11\n"), "cut-off other compose.yaml:5");
    addGapRow("each node", composeFilesWith("    deploy: {mode: global}\n"), "assumed replicas compose.yaml:3");
    addGapRow("many ports", composeFilesWith("    ports: ['9000-9200:9000-9200']\n"), "assumed network compose.yaml:5");
    addGapRow("no Dockerfile", composeFilesWith("    build: .\n"), "unknown other compose.yaml:3");
    addGapRow("a command in one",
        composeFilesWith(
            "    build: .\n", {{"Dockerfile", "FROM prom/alertmanager\nRUN sed -i s/a/b/ alertmanager.yml\n"}}),
        "passed-over configuration Dockerfile:2");
    addGapRow("changes that nobody names",
        composeFilesWith({}, {{"compose.live.yaml", "services:\n  horn: {scale: 2}\n"}}),
        "passed-over other compose.live.yaml:2");
    addGapRow("a name alone", {{"compose.yaml", "services:\n  prometheus: {image: '${IMAGE}'}\n"}},
        "passed-over other compose.yaml:2");
    addGapRow("a copy",
        {{"up.sh", "docker run -v /srv/horn.yml:/etc/alertmanager/alertmanager.yml prom/alertmanager\n"},
            {"horn.yml", deskRoute}},
        "assumed configuration up.sh:1");
    addGapRow("options", {{"up.sh", "docker run $MORE prom/alertmanager\n"}}, "unknown all up.sh:1");
    addGapRow("started twice", {{"up.sh", dockerRunLine + dockerRunLine}}, "passed-over other up.sh:2");
    addGapRow("a long script", {{"up.sh", dockerRunLine + repeated("true\n", 20'001)}}, "cut-off all up.sh:0");
    addGapRow("a deep one", {{"up.sh", dockerRunLine + "f() { f; }\nf\n"}}, "cut-off all up.sh:0");
}

void addKubernetesRows()
{
    addGapRow("a DaemonSet", {{"a.yaml", workloadYaml("DaemonSet")}}, "assumed replicas a.yaml:3");
    addGapRow("pods without a number", {{"a.yaml", workloadYaml("StatefulSet", "  replicas: ${N}\n")}},
        "assumed replicas a.yaml:5");
    addGapRow("many pods", {{"a.yaml", alertmanagerResourceYaml("{replicas: 51}")}}, "cut-off other a.yaml:4");
    addGapRow("no namespace", {{"a.yaml", alertmanagerResourceYaml("{}")}}, "unknown other a.yaml:0");
    addGapRow("a fork in a chart",
        {{"a.yaml", "prometheus: {prometheusSpec: {image: {repository: us/fast, tag: 2.53.1}}}\n"}},
        "assumed release a.yaml:1");
    addGapRow("no Secret", {{"a.yaml", alertmanagerResourceYaml("{}")}}, "unknown configuration a.yaml:3");
    addGapRow("the operator's container",
        {{"a.yaml", alertmanagerResourceYaml("{containers: [{name: alertmanager, args: [a]}]}")}},
        "passed-over flags a.yaml:4");
    addGapRow("Cilium",
        {{"a.yaml", alertmanagerResourceYaml("{}")},
            {"b.yaml", "apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: a}\n"}},
        "passed-over other b.yaml:3");
    addGapRow("a base elsewhere", kustomizationWith("bases: ['https://git.example/a?ref=b']\n"),
        "unknown other kustomization.yaml:2");
    addGapRow("a patch that is missing", kustomizationWith("patches: [{path: gone.yaml}]\n"),
        "unknown all kustomization.yaml:2");
    addGapRow("one that cannot be applied",
        kustomizationWith("patches: [{target: {name: horn}, patch: '[{op: move, path: /a, from: /b}]'}]\n"),
        "passed-over all kustomization.yaml:2");
    addGapRow("replacements", kustomizationWith("replacements: [{targets: [{select: {kind: StatefulSet}}]}]\n"),
        "passed-over all kustomization.yaml:2");
    addGapRow("a circle",
        {{"kustomization.yaml", "resources: [horn.yaml]\ncomponents: [.]\n"},
            {"horn.yaml", workloadYaml("StatefulSet")}},
        "cut-off all kustomization.yaml:0");
    addGapRow("templates of a chart",
        {{"c/Chart.yaml", "name: c\n"}, {"c/templates/a.yaml", workloadYaml("StatefulSet")}},
        "passed-over other c/Chart.yaml:0");
    addGapRow("another chart", {{"up.sh", "helm install a bitnami/kube-prometheus\n"}}, "passed-over other up.sh:1");
}

} // namespace reader_gaps_test

class ReaderGapsTest : public QObject {
    Q_OBJECT

    using Texts = reader_gaps_test::Texts;

private Q_SLOTS:
    static void recordsGap_data()
    {
        using namespace reader_gaps_test;
        QTest::addColumn<Texts>("texts");
        QTest::addColumn<QString>("gap");
        addContainerRows();
        addKubernetesRows();
        const std::string unit = "[Service]\nExecStart=/bin/alertmanager --config.file=/etc/horn.yml\n";
        addGapRow("a unit by itself", {{"horn.service", unit}}, "assumed replicas horn.service:0");
        addGapRow(
            "its file", {{"horn.service", unit}, {"horn.yml", deskRoute}}, "assumed configuration horn.service:2");
        addGapRow("its variables", {{"horn.service", unit + "EnvironmentFile=/gone\n"}},
            "unknown environment horn.service:3");
        addGapRow("a configuration by itself", {{"horn.yml", deskRoute}}, "unknown flags horn.yml:0");
        addGapRow("Ansible", composeFilesWith({}, {{"roles/a/tasks/main.yml", "- name: Start Alertmanager\n"}}),
            "passed-over other roles/a/tasks/main.yml:0");
        addGapRow("a start without Docker",
            composeFilesWith({}, {{"up.sh", "cd /opt\n./alertmanager --cluster.peer=a:9094 &\n"}}),
            "passed-over other up.sh:2");
        addGapRow("a template",
            composeFilesWith({}, {{"values.yaml", "{% if a %}\nprometheus: {prometheusSpec: {}}\n"}}),
            "unreadable other values.yaml:1");
    }
    static void recordsGap()
    {
        QFETCH(Texts, texts);
        QFETCH(QString, gap);
        QStringList found;
        for (const auto& listed : gapsOf(readDeployment(texts).deployment))
            found << QString::fromStdString(std::string(keywordOf(listed.gap.reason)) + " " +
                std::string(keywordOf(listed.gap.aspect)) + " " + listed.gap.location.file + ":" +
                std::to_string(listed.gap.location.line));
        QVERIFY2(found.contains(gap), qPrintable(found.join("; ")));
    }

    static void fullyReadDeploymentHasNoGaps()
    {
        const auto gaps = gapsOf(readDeployment(reader_gaps_test::composeFilesWith({})).deployment);
        QCOMPARE(joined(gaps, "; ", formatGapLine), std::string());
    }

    static void uncertainInputCausesNoError_data()
    {
        using namespace reader_gaps_test;
        QTest::addColumn<Texts>("texts");
        QTest::newRow("a variable of Jinja that is YAML by chance") << Texts{{"horn.yml",
            "route: {receiver: desk}\nreceivers:\n- name: desk\n  webhook_configs:\n  - url: http://a.example\n    "
            "max_alerts: {{ most }}\n"}};
        QTest::newRow("a Service that peers do not use") << Texts{{"a.yaml",
            "apiVersion: v1\nkind: Pod\nmetadata: {name: horn, labels: {a: b}}\nspec: {containers: [{name: a, image: "
            "prom/alertmanager, args: [--cluster.peer=other:9094]}]}\n---\n"
            "apiVersion: v1\nkind: Service\nmetadata: {name: horn}\nspec: {type: NodePort, selector: {a: b}, ports: "
            "[{port: 9094}]}\n"}};
    }
    static void uncertainInputCausesNoError()
    {
        QFETCH(Texts, texts);
        for (const auto& finding : lint::checkDeployment(readDeployment(texts)))
            QVERIFY2(finding.severity != lint::Severity::Error, finding.message.c_str());
    }

    static void reportsInvalidYamlAsError_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("text");
        QTest::newRow("values") << "eyes.yaml"
                                << "alertmanager:\n  alertmanagerSpec:\n\treplicas: 2\n";
        QTest::newRow("a stack") << "stack.yml"
                                 << "services:\n  prometheus:\n\timage: a\n";
        QTest::newRow("a kustomization") << "k/kustomization.yaml"
                                         << "resources:\n- a\n\t- b\n";
    }
    static void reportsInvalidYamlAsError()
    {
        QFETCH(QString, name);
        QFETCH(QString, text);
        const auto input =
            readDeployment(reader_gaps_test::composeFilesWith({}, {{name.toStdString(), text.toStdString()}}));
        QCOMPARE(input.errors.size(), 1U);
        QCOMPARE(input.errors.front().file, name.toStdString());
        QCOMPARE(input.errors.front().line, 3);
    }
};

HALAB_TEST(ReaderGapsTest, "reader_gaps")
#include "reader_gaps_test.moc"
