// Tests that whatever a deployment reader skips, truncates, assumes or cannot parse is recorded as a gap with its
// location.

#include "base/text.h"
#include "check/linter.h"
#include "deploy/sources/source.h"
#include "support/registry.h"

#include <QtTest>

#include <algorithm>

using namespace halab;
using namespace halab::deploy;

namespace reader_gaps_test {

using Texts = std::map<std::string, std::string>;

const std::string deskRoute = "route: {receiver: desk}\nreceivers: [{name: desk}]\n";
const std::string run = "docker run --name horn prom/alertmanager:v0.28.1\n";

/// Returns `otherFiles` plus a Compose file with one Alertmanager, in which `extraYaml` starts at line 5.
Texts compose(const std::string& more, Texts others = {})
{
    others["compose.yaml"] = "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n"
                             "    volumes: [./horn.yml:/etc/alertmanager/alertmanager.yml]\n" +
        more;
    others["horn.yml"] = deskRoute;
    return others;
}

std::string workload(const std::string& kind, const std::string& more = {})
{
    return "apiVersion: apps/v1\nkind: " + kind + "\nmetadata: {name: horn}\nspec:\n" + more +
        "  template: {spec: {containers: [{name: horn, image: 'prom/alertmanager:v0.28.1'}]}}\n";
}

std::string operated(const std::string& spec)
{
    return "apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nmetadata: {name: horn}\nspec: " + spec + "\n";
}

/// Returns a kustomization of one StatefulSet, in which `extraYaml` starts at line 2.
Texts kustomized(const std::string& more)
{
    return {{"kustomization.yaml", "resources: [horn.yaml]\n" + more}, {"horn.yaml", workload("StatefulSet")}};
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

/// Adds a test row. `gap` has the form "REASON ASPECT FILE:LINE".
void row(const char* name, const Texts& texts, const char* gap) { QTest::newRow(name) << texts << gap; }

void rowsOfContainers()
{
    row("latest", {{"up.sh", "docker run prom/alertmanager\n"}}, "unknown release up.sh:1");
    row("the tag of an own image", {{"up.sh", "docker run us/alertmanager:0.28.1\n"}}, "assumed release up.sh:1");
    row("an own image", {{"up.sh", "docker run us/alertmanager\n"}}, "passed-over flags up.sh:1");
    row("a wrapper", compose("    entrypoint: [/start.sh]\n"), "passed-over flags compose.yaml:3");
    row("no --config.file", compose("    command: [--log.level=info]\n"), "assumed configuration compose.yaml:3");
    row("variables", compose("    env_file: gone.env\n"), "unknown environment compose.yaml:5");
    row("too many", compose("    env_file: a.env\n", {{"a.env", manyVariables()}}), "cut-off all a.env:0");
    row("extends", compose("    extends: {file: gone.yaml, service: a}\n"), "unknown all compose.yaml:5");
    row("include", compose("include: [gone.yaml]\n"), "unknown other gone.yaml:0");
    row("volumes_from", compose("    volumes_from: [a]\n"), "passed-over storage compose.yaml:5");
    row("a profile", compose("    profiles: [a]\n"), "assumed replicas compose.yaml:5");
    row("replicas without a value", compose("    scale: ${N}\n"), "assumed replicas compose.yaml:5");
    row("many replicas", compose("    scale: 11\n"), "cut-off other compose.yaml:5");
    row("each node", compose("    deploy: {mode: global}\n"), "assumed replicas compose.yaml:3");
    row("many ports", compose("    ports: ['9000-9200:9000-9200']\n"), "assumed network compose.yaml:5");
    row("no Dockerfile", compose("    build: .\n"), "unknown other compose.yaml:3");
    row("a command in one",
        compose("    build: .\n", {{"Dockerfile", "FROM prom/alertmanager\nRUN sed -i s/a/b/ alertmanager.yml\n"}}),
        "passed-over configuration Dockerfile:2");
    row("changes that nobody names", compose({}, {{"compose.live.yaml", "services:\n  horn: {scale: 2}\n"}}),
        "passed-over other compose.live.yaml:0");
    row("a name alone", {{"compose.yaml", "services:\n  prometheus: {image: '${IMAGE}'}\n"}},
        "passed-over other compose.yaml:2");
    row("a copy",
        {{"up.sh", "docker run -v /srv/horn.yml:/etc/alertmanager/alertmanager.yml prom/alertmanager\n"},
            {"horn.yml", deskRoute}},
        "assumed configuration up.sh:1");
    row("options", {{"up.sh", "docker run $MORE prom/alertmanager\n"}}, "unknown all up.sh:1");
    row("started twice", {{"up.sh", run + run}}, "passed-over other up.sh:2");
    row("a long script", {{"up.sh", run + repeated("true\n", 20'001)}}, "cut-off all up.sh:0");
    row("a deep one", {{"up.sh", run + "f() { f; }\nf\n"}}, "cut-off all up.sh:0");
}

void rowsOfKubernetes()
{
    row("a DaemonSet", {{"a.yaml", workload("DaemonSet")}}, "assumed replicas a.yaml:3");
    row("pods without a number", {{"a.yaml", workload("StatefulSet", "  replicas: ${N}\n")}},
        "assumed replicas a.yaml:5");
    row("many pods", {{"a.yaml", operated("{replicas: 51}")}}, "cut-off other a.yaml:4");
    row("no namespace", {{"a.yaml", operated("{}")}}, "unknown other a.yaml:0");
    row("a fork in a chart",
        {{"a.yaml", "prometheus: {prometheusSpec: {image: {repository: us/fast, tag: 2.53.1}}}\n"}},
        "assumed release a.yaml:1");
    row("no Secret", {{"a.yaml", operated("{}")}}, "unknown configuration a.yaml:3");
    row("the operator's container", {{"a.yaml", operated("{containers: [{name: alertmanager, args: [a]}]}")}},
        "passed-over flags a.yaml:4");
    row("Cilium",
        {{"a.yaml", operated("{}")},
            {"b.yaml", "apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: a}\n"}},
        "passed-over other b.yaml:3");
    row("a base elsewhere", kustomized("bases: ['https://git.example/a?ref=b']\n"),
        "unknown other kustomization.yaml:2");
    row("a patch that is missing", kustomized("patches: [{path: gone.yaml}]\n"), "unknown all kustomization.yaml:2");
    row("one that cannot be applied",
        kustomized("patches: [{target: {name: horn}, patch: '[{op: move, path: /a, from: /b}]'}]\n"),
        "passed-over all kustomization.yaml:2");
    row("replacements", kustomized("replacements: [{targets: [{select: {kind: StatefulSet}}]}]\n"),
        "passed-over all kustomization.yaml:2");
    row("a circle",
        {{"kustomization.yaml", "resources: [horn.yaml]\ncomponents: [.]\n"}, {"horn.yaml", workload("StatefulSet")}},
        "cut-off all kustomization.yaml:0");
    row("templates of a chart", {{"c/Chart.yaml", "name: c\n"}, {"c/templates/a.yaml", workload("StatefulSet")}},
        "passed-over other c/Chart.yaml:0");
    row("another chart", {{"up.sh", "helm install a bitnami/kube-prometheus\n"}}, "passed-over other up.sh:1");
}

} // namespace reader_gaps_test

class ReaderGapsTest : public QObject {
    Q_OBJECT

    using Texts = reader_gaps_test::Texts;

private Q_SLOTS:
    static void isRecorded_data()
    {
        using namespace reader_gaps_test;
        QTest::addColumn<Texts>("texts");
        QTest::addColumn<QString>("gap");
        rowsOfContainers();
        rowsOfKubernetes();
        const std::string unit = "[Service]\nExecStart=/bin/alertmanager --config.file=/etc/horn.yml\n";
        row("a unit by itself", {{"horn.service", unit}}, "assumed replicas horn.service:0");
        row("its file", {{"horn.service", unit}, {"horn.yml", deskRoute}}, "assumed configuration horn.service:2");
        row("its variables", {{"horn.service", unit + "EnvironmentFile=/gone\n"}},
            "unknown environment horn.service:3");
        row("a configuration by itself", {{"horn.yml", deskRoute}}, "unknown flags horn.yml:0");
        row("Ansible", compose({}, {{"roles/a/tasks/main.yml", "- name: Start Alertmanager\n"}}),
            "passed-over other roles/a/tasks/main.yml:0");
        row("a start without Docker", compose({}, {{"up.sh", "cd /opt\n./alertmanager --cluster.peer=a:9094 &\n"}}),
            "passed-over other up.sh:2");
        row("a template", compose({}, {{"values.yaml", "{% if a %}\nprometheus: {prometheusSpec: {}}\n"}}),
            "unreadable other values.yaml:1");
    }
    static void isRecorded()
    {
        QFETCH(Texts, texts);
        QFETCH(QString, gap);
        QStringList found;
        for (const auto& one : gapsOf(readDeployment(texts).deployment))
            found << QString::fromStdString(std::string(keywordOf(one.gap.why)) + " " +
                std::string(keywordOf(one.gap.aspect)) + " " + one.gap.place.file + ":" +
                std::to_string(one.gap.place.line));
        QVERIFY2(found.contains(gap), qPrintable(found.join("; ")));
    }

    static void whatWasReadWholeHasNone()
    {
        const auto gaps = gapsOf(readDeployment(reader_gaps_test::compose({})).deployment);
        QCOMPARE(joined(gaps, "; ", asLine), std::string());
    }

    static void aGuessIsNoError_data()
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
    static void aGuessIsNoError()
    {
        QFETCH(Texts, texts);
        for (const auto& one : lint::check(readDeployment(texts)))
            QVERIFY2(one.severity != lint::Severity::Error, one.message.c_str());
    }

    static void whatIsNoYamlIsAnError_data()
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
    static void whatIsNoYamlIsAnError()
    {
        QFETCH(QString, name);
        QFETCH(QString, text);
        const auto reading = readDeployment(reader_gaps_test::compose({}, {{name.toStdString(), text.toStdString()}}));
        QCOMPARE(reading.errors.size(), 1U);
        QCOMPARE(reading.errors.front().file, name.toStdString());
        QCOMPARE(reading.errors.front().line, 3);
    }
};

HALAB_TEST(ReaderGapsTest, "reader_gaps")
#include "reader_gaps_test.moc"
