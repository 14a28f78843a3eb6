// Tests the Kubernetes model: manifest validation, probes, scheduling, evictions and network policies.

#include "cluster/nodes/kubernetes/manifests.h"
#include "lab/words/event_text.h"
#include "lab/words/step_timeline.h"
#include "lab/zoned_pair.h"
#include "support/registry.h"

#include <QRegularExpression>

namespace {

namespace played = halab::lab::kubernetes;

/// Returns a StatefulSet manifest with `pod` inserted at line 11 and `container` at line 13. READY and HEALTHY expand
/// to probe handlers, and TERM to an affinity term.
QString statefulSetYaml(const QString& container = {}, const QString& pod = {})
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

QString disruptionBudgetYaml(const QString& spec, const QString& name = "b")
{
    return "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: " + name + "}\nspec: {" + spec +
        "}\n";
}

QString networkPolicyYaml(const QString& spec, const QString& name = "np")
{
    return "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: " + name + "}\nspec: {" +
        spec + "}\n";
}

QString requiredAntiAffinityYaml()
{
    return "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{TERM}]}}";
}

/// Returns the files of a lab in which p-0 runs on machine a and p-1 on machine b. Each takes 20 s to replay its WAL.
std::map<std::string, std::string> kubernetesLabFiles(const QString& manifest)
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

} // namespace

class KubernetesModelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void rejectsInvalidManifest_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("error");
        const auto addRow = [](const QString& text, const char* error) { QTest::newRow(error) << text << error; };
        const auto changed = [](const char* before, const char* after) {
            return statefulSetYaml().replace(before, after);
        };
        addRow(
            statefulSetYaml("livenesProbe: {}"), "13 unknown field \"spec.template.spec.containers[0].livenesProbe\"");
        addRow(statefulSetYaml({}, "tolerations: []"),
            "11 unknown field \"spec.template.spec.tolerations\"; here this model");
        addRow(statefulSetYaml("name: q"), "13 duplicate field");
        addRow(statefulSetYaml("livenessProbe: {}"), "13 livenessProbe: Required value: must specify a handler type");
        addRow(statefulSetYaml("livenessProbe: {READY, periodSeconds: 5s}"), "13 \"5s\": must be a whole number");
        addRow(statefulSetYaml("livenessProbe: {READY, periodSeconds: -1}"), "13 Invalid value: -1: must be between 0");
        addRow(statefulSetYaml("startupProbe: {READY, successThreshold: 2}"), "13 Invalid value: 2: must be 1");
        addRow(
            statefulSetYaml("startupProbe: {tcpSocket: {port: http}}"), "13 the name of one of the container's ports");
        addRow(statefulSetYaml({}, requiredAntiAffinityYaml().remove('[').remove(']')), "11 must be a list");
        addRow(statefulSetYaml({}, requiredAntiAffinityYaml().replace("TERM", "")), "11 topologyKey: Required value");
        addRow(statefulSetYaml({}, requiredAntiAffinityYaml()).replace("kubernetes.io/hostname", "zone"),
            "11 Unsupported value: \"zone\"");
        addRow(changed("labels: {app: p}", "labels: {app: q}"), "9 `selector` does not match template `labels`");
        addRow(changed("replicas: 2", "replicas: 3"), "5 cannot scale");
        addRow(changed("app: p", "app: q"), "7 spec.selector: Forbidden");
        addRow(changed("image: p", "image: q"), "12 only the image p");
        addRow(changed("Parallel", "OrderedReady"), "6 supports only \"Parallel\"");
        addRow(changed("{name: p}", "{name: q}"), "3 cannot add a StatefulSet");
        addRow(changed("kind: StatefulSet", "kind: Deployment"), "2 Unsupported value: \"Deployment\"");
        addRow("# nothing", "0 cannot delete the StatefulSet");
        addRow(statefulSetYaml() + "---\na: b\n c: d", "16 error converting YAML to JSON");
        addRow(statefulSetYaml() + disruptionBudgetYaml("minAvailable: 1, maxUnavailable: 1"), "18 cannot be both set");
        addRow(statefulSetYaml() + disruptionBudgetYaml("minAvailable: half"), "18 a percentage");
        addRow(statefulSetYaml() + disruptionBudgetYaml("") + disruptionBudgetYaml(""), "22 Duplicate value");
        addRow(statefulSetYaml() + disruptionBudgetYaml("").replace("/v1", "/v1beta1"), "15 supports \"policy/v1\"");
        addRow(statefulSetYaml() + networkPolicyYaml("ingress: [{ports: [{protocol: udp}]}]"),
            "18 Unsupported value: \"udp\"");
        addRow(statefulSetYaml() + networkPolicyYaml("ingress: [{ports: [{port: 9094/UDP}]}]"),
            "18 must be a number without quotes");
        addRow(statefulSetYaml() + networkPolicyYaml("policyTypes: [Egress]"), "18 Unsupported value: \"Egress\"");
    }

    void rejectsInvalidManifest()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, error);
        const auto original = played::readManifests({{"a", statefulSetYaml().toStdString()}});
        QVERIFY(original);
        const auto parsed = played::readManifests({{"a", text.toStdString()}}, &*original);
        QVERIFY(!parsed);
        const auto& message = parsed.error().message;
        QVERIFY2(QString::fromStdString(message).contains(error.section(' ', 1)), message.c_str());
        QCOMPARE(parsed.error().line, error.section(' ', 0, 0).toInt());
    }

    /// Misspells each key of a valid manifest in turn. The error must name the misspelt key and its line.
    void reportsEveryMisspeltField()
    {
        const auto text = statefulSetYaml("startupProbe: {READY}, livenessProbe: {tcpSocket: {port: 1}}",
                              requiredAntiAffinityYaml()) +
            disruptionBudgetYaml("minAvailable: 1, selector: {matchExpressions: [{key: a, operator: Exists}]}") +
            networkPolicyYaml(
                "podSelector: {}, ingress: [{from: [{podSelector: {}}], ports: [{port: 1, endPort: 2}]}]");
        QVERIFY(played::readManifests({{"a", text.toStdString()}}));
        int keys = 0;
        for (auto matches = QRegularExpression("(\\w+):").globalMatch(text); matches.hasNext();) {
            const auto key = matches.next();
            if (key.captured(1) == "app") // a label
                continue;
            const auto parsed =
                played::readManifests({{"a", QString(text).insert(key.capturedEnd(1), 'x').toStdString()}});
            QVERIFY2(!parsed && parsed.error().message.contains(key.captured(1).toStdString() + "x\""),
                qPrintable(key.captured(1)));
            QCOMPARE(parsed.error().line, text.left(key.capturedStart()).count('\n') + 1);
            ++keys;
        }
        QVERIFY(keys > 50);
    }

    void networkPoliciesFilterTraffic_data()
    {
        QTest::addColumn<QString>("text");
        // for example "TU --": is TCP (T) or UDP (U) allowed on port 9090, first from a pod, then from outside
        QTest::addColumn<QString>("open");
        const auto addRow = [](const char* spec, const char* open) {
            QTest::newRow(spec) << networkPolicyYaml(spec) << open;
        };
        addRow("podSelector: {matchLabels: {app: q}}", "TU TU");
        addRow("podSelector: {}", "-- --");
        addRow("ingress: [{}]", "TU TU");
        addRow("ingress: [{ports: [{port: 9090}]}]", "T- T-");
        addRow("ingress: [{ports: [{protocol: UDP}]}]", "-U -U");
        addRow("ingress: [{ports: [{port: web}, {port: web, protocol: UDP}]}]", "T- T-");
        addRow("ingress: [{ports: [{port: 9000, endPort: 9090}, {port: 9091, protocol: UDP}]}]", "T- T-");
        addRow("ingress: [{from: [{podSelector: {}}]}]", "TU --");
        addRow("ingress: [{from: [{podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [p]}]}}]}]",
            "-- --");
        QTest::newRow("they add up") << networkPolicyYaml("") +
                networkPolicyYaml("ingress: [{ports: [{port: 9090}]}]", "m")
                                     << "T- T-";
    }

    void networkPoliciesFilterTraffic()
    {
        QFETCH(const QString, text);
        const auto objects = played::readManifests({{"a", (statefulSetYaml() + text).toStdString()}});
        QVERIFY(objects);
        const auto pod =
            played::LabPod{.name = "p-0", .spec = objects->statefulSets.front().podTemplate, .machine = {}}.toModel();
        QString found;
        for (const auto* from : {&pod, static_cast<const halab::k8s::Pod*>(nullptr)})
            found += QString(allowsTraffic(objects->policies, from, pod, "TCP", 9090) ? " T" : " -") +
                (allowsTraffic(objects->policies, from, pod, "UDP", 9090) ? "U" : "-");
        QTEST(found.trimmed(), "open");
    }

    /// Each row runs `commands` against the pods of `manifest` and checks the resulting events. `kinds` is a regular
    /// expression that selects events by kind. `told` lists the expected events, each with its time in seconds since
    /// the first command.
    void controlPlaneReactsToFaults_data()
    {
        QTest::addColumn<QString>("manifest");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("kinds");
        QTest::addColumn<QString>("expectedEvents");
        const auto addRow = [](const char* name, const QString& manifest, const char* commands, const char* kinds,
                                const char* expectedEvents) {
            QTest::newRow(name) << manifest << commands << kinds << expectedEvents;
        };
        const QString ready = "readinessProbe: {READY, periodSeconds: 3}", selectAll = "selector: {}, ";
        const auto withAntiAffinity = statefulSetYaml(ready, requiredAntiAffinityYaml());
        addRow("a crash loop", statefulSetYaml("livenessProbe: {READY, periodSeconds: 2}"), "kill p-0; wait 60s",
            "back_off", "6 p-0 back-off 10 s, 23 p-0 back-off 20 s, 49 p-0 back-off 40 s");
        addRow("the back-off ends", statefulSetYaml(), "kill p-0; wait 30s; kill p-0; wait 620s; kill p-0; wait 1s",
            "started", "0 p-0 started by Kubernetes, 40 p-0 started by Kubernetes, 650 p-0 started by Kubernetes");
        addRow("healthy answers", statefulSetYaml(ready + ", livenessProbe: {HEALTHY, periodSeconds: 1}"),
            "kill p-0; wait 30s", "killing|pod.ready", "20 p-0 ready");
        addRow("a startup probe protects",
            statefulSetYaml("startupProbe: {READY, periodSeconds: 7}, livenessProbe: {READY, periodSeconds: 1}"),
            "kill p-0; wait 30s", "killing|pod.ready", "21 p-0 ready");
        addRow("a short one kills", statefulSetYaml("startupProbe: {READY, periodSeconds: 6}"), "kill p-0; wait 25s",
            "killing", "18 p-0 startupProbe failed 3×");
        addRow("a hang", statefulSetYaml("livenessProbe: {HEALTHY, periodSeconds: 1, failureThreshold: 1}"),
            "pause p-0; wait 40s", "killed", "31 p-0 killed by Kubernetes");
        addRow("TCP does not see it", statefulSetYaml("livenessProbe: {tcpSocket: {port: web}}"), "pause p-0; wait 90s",
            "killing", "");
        addRow("a drain", statefulSetYaml(ready), "machine.drain a; wait 5s", "scheduled|drained",
            "0 p-0 placed on b, 0 kubernetes a is empty");
        addRow("required", withAntiAffinity, "machine.drain a; wait 5s; machine.uncordon a; wait 1s",
            "pending|scheduled", "0 p-0 Pending, 5 p-0 placed on a");
        addRow("spread",
            statefulSetYaml(ready, "topologySpreadConstraints: [{TERM, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]"),
            "machine.drain a; wait 5s", "pending|scheduled", "0 p-0 Pending");
        const auto* upgrade = "machine.upgrade a; machine.upgrade b; wait 40s";
        const auto* delayedEviction = "0 p-0 evicted, 5 p-1 eviction refused, 30 p-1 evicted";
        const auto* immediateEviction = "0 p-0 evicted, 5 p-1 evicted";
        addRow("no budget", withAntiAffinity, upgrade, "evict", immediateEviction);
        addRow("minAvailable", withAntiAffinity + disruptionBudgetYaml(selectAll + "minAvailable: 1"), upgrade, "evict",
            delayedEviction);
        addRow("percent", withAntiAffinity + disruptionBudgetYaml(selectAll + "minAvailable: 1%"), upgrade, "evict",
            delayedEviction);
        addRow("maxUnavailable", withAntiAffinity + disruptionBudgetYaml(selectAll + "maxUnavailable: 1"), upgrade,
            "evict", delayedEviction);
        addRow("is rounded up", withAntiAffinity + disruptionBudgetYaml(selectAll + "maxUnavailable: 51%"), upgrade,
            "evict", immediateEviction);
        addRow("no selector", withAntiAffinity + disruptionBudgetYaml("minAvailable: 1"), upgrade, "evict",
            immediateEviction);
        addRow("no number", withAntiAffinity + disruptionBudgetYaml(selectAll), upgrade, "evict",
            "0 p-0 eviction refused");
        addRow("two budgets",
            withAntiAffinity + disruptionBudgetYaml(selectAll + "minAvailable: 0") +
                disruptionBudgetYaml(selectAll + "minAvailable: 0", "c"),
            upgrade, "evict", "0 p-0 eviction refused");
        addRow("an unready pod may go", withAntiAffinity + disruptionBudgetYaml(selectAll + "minAvailable: 1"),
            "kill p-0; wait 1s; machine.drain a; machine.drain b; wait 9s", "evict",
            "1 p-0 evicted, 1 p-1 eviction refused");
        addRow("a machine is off", statefulSetYaml(ready), "machine.off a; wait 600s", "started|scheduled|unready",
            "0 p-0 ");
        addRow("restarts need no API", statefulSetYaml(), "stop kubernetes; kill p-0; wait 1s", "started",
            "0 p-0 started by Kubernetes");
        addRow("a rolling update", statefulSetYaml(ready), "change; wait 60s", "replaced",
            "0 p-1 rolling update, 20 p-0 rolling update");
        addRow("which does not wait without a probe", statefulSetYaml(), "change; wait 60s", "replaced",
            "0 p-1 rolling update, 0 p-0 rolling update");
        addRow("and halts at a broken pod", statefulSetYaml(ready + ", livenessProbe: {READY, periodSeconds: 1}"),
            "change; wait 120s", "replaced", "0 p-1 rolling update");
    }

    void controlPlaneReactsToFaults()
    {
        using namespace halab;
        QFETCH(const QString, manifest);
        QFETCH(QString, commands);
        QFETCH(const QString, kinds);
        auto opened = test::pair::openSession({.labFolder = {}, .runtime = "simulated"}, kubernetesLabFiles(manifest));
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        auto& session = **opened;
        QVERIFY(test::pair::runCommands(session, "wait 15s"));
        const Time begin = session.world().now();
        const QRegularExpression kindPattern(kinds);
        QStringList found;
        const int subscription = session.world().trace().subscribe([&](const Event& event) {
            if (QString::fromStdString(event.kind).contains(kindPattern))
                found << QString::fromStdString(std::to_string(static_cast<int>(seconds(event.at - begin))) + " " +
                    event.node + " " + lab::formatEventBrief(event));
        });
        if (commands.startsWith("change")) {
            const auto text = QString(manifest).replace("{labels:", "{annotations: {a: b}, labels:").toStdString();
            QVERIFY(session.perform({.fault = "config.set",
                                        .node = "kubernetes",
                                        .otherNode = {},
                                        .file = "/manifests/all.yaml",
                                        .text = text},
                lab::Actor::Student));
            commands.replace("change", "reload kubernetes");
        }
        QVERIFY(test::pair::runCommands(session, commands));
        session.world().trace().unsubscribe(subscription);
        QTEST(found.join(", "), "expectedEvents");
    }

    void pendingPodCannotBeStarted()
    {
        auto session = halab::test::pair::openSession({.labFolder = {}, .runtime = "simulated"},
            kubernetesLabFiles(statefulSetYaml({}, requiredAntiAffinityYaml())));
        QVERIFY(session && halab::test::pair::runCommands(**session, "wait 1s; machine.drain a; wait 2s"));
        QVERIFY(!halab::test::pair::runCommands(**session, "start p-0"));
        const auto snapshot = (*session)->snapshot();
        QCOMPARE(snapshot.nodes.front().stateText, std::string("Pending: no machine"));
        QVERIFY(snapshot.nodes.front().machine.empty() && snapshot.site.machines.front().isCordoned);
    }

    void timelineShowsEachOutageWithReason()
    {
        halab::lab::StepTimelineBuilder story;
        auto session = halab::test::pair::openSession({.labFolder = {}, .runtime = "simulated"},
            kubernetesLabFiles(statefulSetYaml("livenessProbe: {READY, periodSeconds: 2}")));
        QVERIFY(session && halab::test::pair::runCommands(**session, "wait 1s"));
        (*session)->world().trace().subscribe([&](const halab::Event& event) { story.onEvent(event); });
        QVERIFY(halab::test::pair::runCommands(**session, "machine.drain a; wait 10s"));
        QStringList outages;
        for (const auto& block : story.blocks())
            if (block.node == "p-0" && isDowntime(block.kind))
                outages << QString::fromStdString(block.text) + (block.isOpen() ? " …" : "");
        QCOMPARE(outages, QStringList({"evicted, placed on b", "livenessProbe failed 3×"}));
    }

    void networkPolicyOverridesManualHeal()
    {
        auto opened = halab::test::pair::openSession({.labFolder = {}, .runtime = "simulated"},
            kubernetesLabFiles(statefulSetYaml("readinessProbe: {READY}") +
                networkPolicyYaml("ingress: [{ports: [{protocol: UDP}]}]")));
        QVERIFY(opened && halab::test::pair::runCommands(**opened, "heal p-0 p-1; wait 11s"));
        const auto& link = (*opened)->world().links().between("p-0", "p-1");
        QVERIFY(link.stops({.toPort = 9090}) && !link.stops({.isUdp = true, .toPort = 9090}));
        QCOMPARE((*opened)->snapshot().nodes.back().stateText, std::string("2 of 2 pods ready"));
    }

    void everyReplicaNeedsLabNode()
    {
        const auto lab = halab::test::pair::loadFromFiles(
            kubernetesLabFiles(statefulSetYaml().replace("replicas: 2", "replicas: 3")));
        QVERIFY(!lab && lab.error().message.contains("needs a node called “p-2”"));
    }
};

HALAB_TEST(KubernetesModelTest, "kubernetes")

#include "kubernetes_test.moc"
