// Tests the Kubernetes model: manifest validation, probes, scheduling, evictions and network policies.

#include "cluster/nodes/kubernetes/manifests.h"
#include "lab/placed_pair.h"
#include "lab/words/event_words.h"
#include "lab/words/step_story.h"
#include "support/registry.h"

#include <QRegularExpression>

namespace kubernetes_test_detail {

namespace played = halab::lab::kubernetes;

/// Returns a StatefulSet manifest with `pod` inserted at line 11 and `container` at line 13. READY and HEALTHY expand
/// to probe handlers, and TERM to an affinity term.
QString statefulSet(const QString& container = {}, const QString& pod = {})
{
    return QString("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: p}\nspec:\n  replicas: 2\n"
                   "  podManagementPolicy: Parallel\n  selector: {matchLabels: {app: p}}\n  template:\n"
                   "    metadata: {labels: {app: p}}\n    spec:\n      POD\n"
                   "      containers:\n      - {name: p, image: p, ports: [{name: web, containerPort: 9090}], MORE}\n")
        .replace("POD", pod)
        .replace("MORE", container)
        .replace("READY", "httpGet: {path: /-/ready, port: web}")
        .replace("HEALTHY", "httpGet: {path: /-/healthy, port: 9090}")
        .replace("TERM", "topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: p}}");
}

QString budget(const QString& spec, const QString& name = "b")
{
    return "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: " + name + "}\nspec: {" + spec +
        "}\n";
}

QString policy(const QString& spec, const QString& name = "np")
{
    return "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: " + name + "}\nspec: {" +
        spec + "}\n";
}

QString required() { return "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{TERM}]}}"; }

/// Returns the files of a lab in which p-0 runs on machine a and p-1 on machine b. Each takes 20 s to replay its WAL.
std::map<std::string, std::string> labWith(const QString& manifest)
{
    return {{"lab.yaml", R"(halab: 2
id: pods
title: Pods
topology:
  defaults:
    prometheus: {files: {/p.yml: p.yml}, args: {config.file: /p.yml}}
  nodes:
    p-0: {kind: prometheus, machine: a, replay: 20s}
    p-1: {kind: prometheus, machine: b, replay: 20s}
    kubernetes: {kind: kubernetes, files: {/manifests/all.yaml: all.yaml}}
)"},
        {"p.yml", "global: {}\n"}, {"all.yaml", manifest.toStdString()}};
}

} // namespace kubernetes_test_detail

class KubernetesModelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void mistakes_data()
    {
        using namespace kubernetes_test_detail;
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("error");
        const auto row = [](const QString& text, const char* error) { QTest::newRow(error) << text << error; };
        const auto changed = [](const char* before, const char* after) { return statefulSet().replace(before, after); };
        row(statefulSet("livenesProbe: {}"), "13 unknown field \"spec.template.spec.containers[0].livenesProbe\"");
        row(statefulSet({}, "tolerations: []"), "11 unknown field \"spec.template.spec.tolerations\"; here this model");
        row(statefulSet("name: q"), "13 duplicate field");
        row(statefulSet("livenessProbe: {}"), "13 livenessProbe: Required value: must specify a handler type");
        row(statefulSet("livenessProbe: {READY, periodSeconds: 5s}"), "13 \"5s\": must be a whole number");
        row(statefulSet("livenessProbe: {READY, periodSeconds: -1}"), "13 Invalid value: -1: must be between 0");
        row(statefulSet("startupProbe: {READY, successThreshold: 2}"), "13 Invalid value: 2: must be 1");
        row(statefulSet("startupProbe: {tcpSocket: {port: http}}"), "13 the name of one of the container's ports");
        row(statefulSet({}, required().remove('[').remove(']')), "11 must be a list");
        row(statefulSet({}, required().replace("TERM", "")), "11 topologyKey: Required value");
        row(statefulSet({}, required()).replace("kubernetes.io/hostname", "zone"), "11 Unsupported value: \"zone\"");
        row(changed("labels: {app: p}", "labels: {app: q}"), "9 `selector` does not match template `labels`");
        row(changed("replicas: 2", "replicas: 3"), "5 cannot scale");
        row(changed("app: p", "app: q"), "7 spec.selector: Forbidden");
        row(changed("image: p", "image: q"), "12 only the image p");
        row(changed("Parallel", "OrderedReady"), "6 supports only \"Parallel\"");
        row(changed("{name: p}", "{name: q}"), "3 cannot add a StatefulSet");
        row(changed("kind: StatefulSet", "kind: Deployment"), "2 Unsupported value: \"Deployment\"");
        row("# nothing", "0 cannot delete the StatefulSet");
        row(statefulSet() + "---\na: b\n c: d", "16 error converting YAML to JSON");
        row(statefulSet() + budget("minAvailable: 1, maxUnavailable: 1"), "18 cannot be both set");
        row(statefulSet() + budget("minAvailable: half"), "18 a percentage");
        row(statefulSet() + budget("") + budget(""), "22 Duplicate value");
        row(statefulSet() + budget("").replace("/v1", "/v1beta1"), "15 supports \"policy/v1\"");
        row(statefulSet() + policy("ingress: [{ports: [{protocol: udp}]}]"), "18 Unsupported value: \"udp\"");
        row(statefulSet() + policy("ingress: [{ports: [{port: 9094/UDP}]}]"), "18 must be a number without quotes");
        row(statefulSet() + policy("policyTypes: [Egress]"), "18 Unsupported value: \"Egress\"");
    }

    void mistakes()
    {
        using namespace kubernetes_test_detail;
        QFETCH(const QString, text);
        QFETCH(const QString, error);
        const auto given = played::readManifests({{"a", statefulSet().toStdString()}});
        QVERIFY(given);
        const auto read = played::readManifests({{"a", text.toStdString()}}, &*given);
        QVERIFY(!read);
        const auto& message = read.error().message;
        QVERIFY2(QString::fromStdString(message).contains(error.section(' ', 1)), message.c_str());
        QCOMPARE(read.error().line, error.section(' ', 0, 0).toInt());
    }

    /// The error must name the key and its line.
    void noFieldIsIgnored()
    {
        using namespace kubernetes_test_detail;
        const auto text = statefulSet("startupProbe: {READY}, livenessProbe: {tcpSocket: {port: 1}}", required()) +
            budget("minAvailable: 1, selector: {matchExpressions: [{key: a, operator: Exists}]}") +
            policy("podSelector: {}, ingress: [{from: [{podSelector: {}}], ports: [{port: 1, endPort: 2}]}]");
        QVERIFY(played::readManifests({{"a", text.toStdString()}}));
        int keys = 0;
        for (auto all = QRegularExpression("(\\w+):").globalMatch(text); all.hasNext();) {
            const auto key = all.next();
            if (key.captured(1) == "app") // a label
                continue;
            const auto read =
                played::readManifests({{"a", QString(text).insert(key.capturedEnd(1), 'x').toStdString()}});
            QVERIFY2(!read && read.error().message.find(key.captured(1).toStdString() + "x\"") != std::string::npos,
                qPrintable(key.captured(1)));
            QCOMPARE(read.error().line, text.left(key.capturedStart()).count('\n') + 1);
            ++keys;
        }
        QVERIFY(keys > 50);
    }

    void policies_data()
    {
        using namespace kubernetes_test_detail;
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("open"); // protocols allowed on port 9090 (T, U), from a pod and from outside
        const auto row = [](const char* spec, const char* open) { QTest::newRow(spec) << policy(spec) << open; };
        row("podSelector: {matchLabels: {app: q}}", "TU TU");
        row("podSelector: {}", "-- --");
        row("ingress: [{}]", "TU TU");
        row("ingress: [{ports: [{port: 9090}]}]", "T- T-");
        row("ingress: [{ports: [{protocol: UDP}]}]", "-U -U");
        row("ingress: [{ports: [{port: web}, {port: web, protocol: UDP}]}]", "T- T-");
        row("ingress: [{ports: [{port: 9000, endPort: 9090}, {port: 9091, protocol: UDP}]}]", "T- T-");
        row("ingress: [{from: [{podSelector: {}}]}]", "TU --");
        row("ingress: [{from: [{podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [p]}]}}]}]",
            "-- --");
        QTest::newRow("they add up") << policy("") + policy("ingress: [{ports: [{port: 9090}]}]", "m") << "T- T-";
    }

    void policies()
    {
        using namespace kubernetes_test_detail;
        QFETCH(const QString, text);
        const auto objects = played::readManifests({{"a", (statefulSet() + text).toStdString()}});
        QVERIFY(objects);
        const auto pod = played::Pod{.name = "p-0", .spec = objects->sets.front().pod, .machine = {}}.toModel();
        QString found;
        for (const auto* from : {&pod, static_cast<const halab::k8s::Pod*>(nullptr)})
            found += QString(allowsTraffic(objects->policies, from, pod, "TCP", 9090) ? " T" : " -") +
                (allowsTraffic(objects->policies, from, pod, "UDP", 9090) ? "U" : "-");
        QTEST(found.trimmed(), "open");
    }

    /// Each row lists the expected events whose kind matches a pattern, with the seconds since the first command.
    void decisions_data()
    {
        using namespace kubernetes_test_detail;
        QTest::addColumn<QString>("manifest");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("kinds");
        QTest::addColumn<QString>("told");
        const auto row = [](const char* name, const QString& manifest, const char* commands, const char* kinds,
                             const char* told) { QTest::newRow(name) << manifest << commands << kinds << told; };
        const QString ready = "readinessProbe: {READY, periodSeconds: 3}", all = "selector: {}, ";
        const auto apart = statefulSet(ready, required());
        row("a crash loop", statefulSet("livenessProbe: {READY, periodSeconds: 2}"), "kill p-0; wait 60s", "back_off",
            "6 p-0 back-off 10 s, 23 p-0 back-off 20 s, 49 p-0 back-off 40 s");
        row("the back-off ends", statefulSet(), "kill p-0; wait 30s; kill p-0; wait 620s; kill p-0; wait 1s", "started",
            "0 p-0 started by Kubernetes, 40 p-0 started by Kubernetes, 650 p-0 started by Kubernetes");
        row("healthy answers", statefulSet(ready + ", livenessProbe: {HEALTHY, periodSeconds: 1}"),
            "kill p-0; wait 30s", "killing|pod.ready", "21 p-0 ready");
        row("a startup probe protects",
            statefulSet("startupProbe: {READY, periodSeconds: 7}, livenessProbe: {READY, periodSeconds: 1}"),
            "kill p-0; wait 30s", "killing|pod.ready", "21 p-0 ready");
        row("a short one kills", statefulSet("startupProbe: {READY, periodSeconds: 6}"), "kill p-0; wait 25s",
            "killing", "18 p-0 startupProbe failed 3×");
        row("a hang", statefulSet("livenessProbe: {HEALTHY, periodSeconds: 1, failureThreshold: 1}"),
            "pause p-0; wait 40s", "killed", "31 p-0 killed by Kubernetes");
        row("TCP does not see it", statefulSet("livenessProbe: {tcpSocket: {port: web}}"), "pause p-0; wait 90s",
            "killing", "");
        row("a drain", statefulSet(ready), "machine.drain a; wait 5s", "scheduled|drained",
            "0 p-0 placed on b, 0 kubernetes a is empty");
        row("required", apart, "machine.drain a; wait 5s; machine.uncordon a; wait 1s", "pending|scheduled",
            "0 p-0 Pending, 5 p-0 placed on a");
        row("spread",
            statefulSet(ready, "topologySpreadConstraints: [{TERM, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]"),
            "machine.drain a; wait 5s", "pending|scheduled", "0 p-0 Pending");
        const auto* upgrade = "machine.upgrade a; machine.upgrade b; wait 40s";
        const auto* waits = "0 p-0 evicted, 5 p-1 eviction refused, 30 p-1 evicted";
        const auto* hurries = "0 p-0 evicted, 5 p-1 evicted";
        row("no budget", apart, upgrade, "evict", hurries);
        row("minAvailable", apart + budget(all + "minAvailable: 1"), upgrade, "evict", waits);
        row("percent", apart + budget(all + "minAvailable: 1%"), upgrade, "evict", waits);
        row("maxUnavailable", apart + budget(all + "maxUnavailable: 1"), upgrade, "evict", waits);
        row("is rounded up", apart + budget(all + "maxUnavailable: 51%"), upgrade, "evict", hurries);
        row("no selector", apart + budget("minAvailable: 1"), upgrade, "evict", hurries);
        row("no number", apart + budget(all), upgrade, "evict", "0 p-0 eviction refused");
        row("two budgets", apart + budget(all + "minAvailable: 0") + budget(all + "minAvailable: 0", "c"), upgrade,
            "evict", "0 p-0 eviction refused");
        row("an unready pod may go", apart + budget(all + "minAvailable: 1"),
            "kill p-0; wait 1s; machine.drain a; machine.drain b; wait 9s", "evict",
            "1 p-0 evicted, 1 p-1 eviction refused");
        row("a machine is off", statefulSet(ready), "machine.off a; wait 600s", "started|scheduled|unready", "0 p-0 ");
        row("restarts need no API", statefulSet(), "stop kubernetes; kill p-0; wait 1s", "started",
            "0 p-0 started by Kubernetes");
        row("a rolling update", statefulSet(ready), "change; wait 60s", "replaced",
            "0 p-1 rolling update, 21 p-0 rolling update");
        row("which does not wait without a probe", statefulSet(), "change; wait 60s", "replaced",
            "0 p-1 rolling update, 0 p-0 rolling update");
        row("and halts at a broken pod", statefulSet(ready + ", livenessProbe: {READY, periodSeconds: 1}"),
            "change; wait 120s", "replaced", "0 p-1 rolling update");
    }

    void decisions()
    {
        using namespace halab;
        QFETCH(const QString, manifest);
        QFETCH(QString, commands);
        QFETCH(const QString, kinds);
        auto opened =
            test::pair::open({.labFolder = {}, .runtime = "simulated"}, kubernetes_test_detail::labWith(manifest));
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        auto& session = **opened;
        QVERIFY(test::pair::play(session, "wait 15s"));
        const Time begin = session.world().now();
        const QRegularExpression wanted(kinds);
        QStringList found;
        const int subscription = session.world().trace().subscribe([&](const Event& event) {
            if (QString::fromStdString(event.kind).contains(wanted))
                found << QString::fromStdString(std::to_string(static_cast<int>(seconds(event.at - begin))) + " " +
                    event.node + " " + lab::eventInBrief(event));
        });
        if (commands.startsWith("change")) {
            const auto text = QString(manifest).replace("{labels:", "{annotations: {a: b}, labels:").toStdString();
            QVERIFY(session.perform(
                {.fault = "config.set", .node = "kubernetes", .other = {}, .file = "/manifests/all.yaml", .text = text},
                lab::Actor::Student));
            commands.replace("change", "reload kubernetes");
        }
        QVERIFY(test::pair::play(session, commands));
        session.world().trace().unsubscribe(subscription);
        QTEST(found.join(", "), "told");
    }

    void aPendingPodCannotBeStarted()
    {
        using namespace kubernetes_test_detail;
        auto session =
            halab::test::pair::open({.labFolder = {}, .runtime = "simulated"}, labWith(statefulSet({}, required())));
        QVERIFY(session && halab::test::pair::play(**session, "wait 1s; machine.drain a; wait 2s"));
        QVERIFY(!halab::test::pair::play(**session, "start p-0"));
        const auto shown = (*session)->snapshot();
        QCOMPARE(shown.nodes.front().stateText, std::string("Pending: no machine"));
        QVERIFY(shown.nodes.front().machine.empty() && shown.site.machines.front().isCordoned);
    }

    void theStoryHasEachAbsenceWithItsReason()
    {
        using namespace kubernetes_test_detail;
        halab::lab::StoryReader story;
        auto session = halab::test::pair::open({.labFolder = {}, .runtime = "simulated"},
            labWith(statefulSet("livenessProbe: {READY, periodSeconds: 2}")));
        QVERIFY(session && halab::test::pair::play(**session, "wait 1s"));
        (*session)->world().trace().subscribe([&](const halab::Event& event) { story.take(event); });
        QVERIFY(halab::test::pair::play(**session, "machine.drain a; wait 10s"));
        QStringList told;
        for (const auto& block : story.blocks())
            if (block.node == "p-0" && isAbsence(block.kind))
                told << QString::fromStdString(block.text) + (block.isOpen() ? " …" : "");
        QCOMPARE(told, QStringList({"evicted, placed on b", "livenessProbe failed 3×"}));
    }

    void aPolicyHasTheLastWord()
    {
        using namespace kubernetes_test_detail;
        auto opened = halab::test::pair::open({.labFolder = {}, .runtime = "simulated"},
            labWith(statefulSet("readinessProbe: {READY}") + policy("ingress: [{ports: [{protocol: UDP}]}]")));
        QVERIFY(opened && halab::test::pair::play(**opened, "heal p-0 p-1; wait 11s"));
        const auto& link = (*opened)->world().links().between("p-0", "p-1");
        QVERIFY(link.stops({.toPort = 9090}) && !link.stops({.isUdp = true, .toPort = 9090}));
        QCOMPARE((*opened)->snapshot().nodes.back().stateText, std::string("2 of 2 pods ready"));
    }

    void eachPodIsANode()
    {
        using namespace kubernetes_test_detail;
        const auto lab = halab::test::pair::load(labWith(statefulSet().replace("replicas: 2", "replicas: 3")));
        QVERIFY(!lab && lab.error().message.find("needs a node called “p-2”") != std::string::npos);
    }
};

HALAB_TEST(KubernetesModelTest, "kubernetes")

#include "kubernetes_test.moc"
