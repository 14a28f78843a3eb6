// Tests that the Kubernetes model and a real control plane agree on generated disruption budgets and placement rules.
// HALAB_CASES sets the number of cases and HALAB_SEED the random seed.

#include "base/text.h"
#include "kubernetes/budget.h"
#include "kubernetes/scheduler.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QRandomGenerator>

class ControlPlaneTest : public QObject {
    Q_OBJECT

    /// The decision that HA Lab's Kubernetes model predicts for one operation: scheduling a pod, accepting a
    /// PodDisruptionBudget or evicting a pod.
    struct Expectation {
        bool isAllowed = false;
        /// The randomly generated Kubernetes specs behind this decision. Printed if the actual decision differs.
        std::string input;
    };

    QRandomGenerator m_random;
    /// Generated file contents, by file name.
    std::map<std::string, std::string> m_files;
    /// The decisions that HA Lab's Kubernetes model predicts, keyed by the name of the pod or disruption budget.
    std::map<std::string, Expectation> m_expected;
    halab::k8s::ClusterState m_nodes;

    std::string pick(const std::vector<std::string>& choices) { return choices[m_random.bounded(int(choices.size()))]; }

    void addManifest(
        const std::string& file, const std::string& version, const std::string& kind, const std::string& otherFields)
    {
        m_files[file] += "---\n{apiVersion: " + version + ", kind: " + kind + ", " + otherFields + "}\n";
    }
    static std::string toYaml(const halab::k8s::Labels& labels)
    {
        return "{" + halab::joined(labels, ", ", [](const auto& label) {
            return label.first + ": '" + label.second + "'";
        }) + "}";
    }

    /// Generates the Kubernetes nodes. Each node offers a unique extended resource, example.org/<name>. Requesting that
    /// resource pins a pod to the node without a node selector.
    void generateNodes()
    {
        m_nodes.addNode("worker-1").labels[halab::k8s::zoneLabel] = "zone-1"; // control_plane.sh adds this one
        for (const std::string name : {"a1", "a2", "b1", "cordoned", "zoneless"}) {
            auto& node = m_nodes.addNode(name);
            node.isCordoned = name == "cordoned";
            node.labels["pool"] = name == "b1" ? "small" : "large";
            if (name != "zoneless")
                node.labels[halab::k8s::zoneLabel] = name[0] == 'a' ? "zone-1" : name;
            addManifest("cluster.yaml", "v1", "Node",
                "metadata: {name: " + name + ", labels: " + toYaml(node.labels) + "}, spec: {" +
                    (node.isCordoned ? "unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: "
                                       "NoSchedule}]"
                                     : "") +
                    "}, status: {capacity: {pods: 2000, example.org/" + name +
                    ": 2000}, conditions: [{type: Ready, status: 'True'}]}");
        }
        addManifest("cluster.yaml", "v1", "Namespace", "metadata: {name: other}");
    }

    /// Returns a random label selector. It always requires the label `case` to equal `id`, which keeps the test cases
    /// independent of each other.
    std::string generateSelector(const std::string& id)
    {
        return "{matchLabels: {case: " + id + "}, matchExpressions: [" +
            pick({"", "", "", "{key: app, operator: In, values: [a]}", "{key: app, operator: NotIn, values: [b]}",
                "{key: app, operator: Exists}", "{key: app, operator: DoesNotExist}"}) +
            "]}";
    }

    std::string generateAntiAffinity(const std::string& id)
    {
        auto term = "labelSelector: " + generateSelector(id);
        term += ", topologyKey: " + pick({halab::k8s::hostnameLabel, halab::k8s::zoneLabel});
        term += pick({"", "", ", namespaces: [other]", ", namespaces: [default, other]", ", namespaceSelector: {}",
            ", namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other}}", ", matchLabelKeys: [track]"});
        return "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{" + term + "}]}}, ";
    }

    std::string generateSpread(const std::string& id)
    {
        auto constraint = "labelSelector: " + (m_random.bounded(10) == 0 ? "{}" : generateSelector(id));
        constraint +=
            ", topologyKey: " + pick({halab::k8s::hostnameLabel, halab::k8s::zoneLabel, halab::k8s::zoneLabel});
        constraint += ", maxSkew: " + pick({"1", "1", "2"});
        constraint += ", whenUnsatisfiable: " +
            pick({"DoNotSchedule", "DoNotSchedule", "DoNotSchedule", "DoNotSchedule, minDomains: 3", "ScheduleAnyway"});
        constraint += pick({"", ", nodeTaintsPolicy: Honor"});
        constraint += pick({"", "", ", nodeAffinityPolicy: Ignore"});
        return "topologySpreadConstraints: [{" + constraint + "}], ";
    }

    halab::k8s::Pod addPod(const std::string& name, halab::k8s::Pod pod, const std::string& rules)
    {
        pod.labels["app"] = pick({"a", "a", "b"});
        pod.labels["track"] = pick({"old", "new"});
        const auto spec =
            "{" + rules + "containers: [{name: c, image: c, resources: {limits: {example.org/" + pod.node + ": 1}}}]}";
        addManifest("pods.yaml", "v1", "Pod",
            "metadata: {name: " + name + ", namespace: " + pod.nameSpace + ", labels: " + toYaml(pod.labels) +
                "}, spec: " + spec);
        const auto root = halab::yaml::load(spec, {}).value();
        std::vector<halab::k8s::ManifestError> errors;
        pod.scheduling = halab::k8s::readSchedulingRules(halab::k8s::ManifestField::forUserDeployment(&root, errors));
        return pod;
    }

    void generatePlacementCase(const std::string& id)
    {
        const std::vector<std::string> nodes{"a1", "a1", "a1", "a1", "a2", "b1", "b1", "zoneless", "cordoned"};
        const auto begin = m_files["pods.yaml"].size();
        auto cluster = m_nodes;
        for (int i = m_random.bounded(1, 5); i > 0; --i) {
            const halab::k8s::Pod pod{.nameSpace = pick({"default", "default", "default", "other"}),
                .labels = {{"case", id}},
                .node = pick(nodes)};
            const auto rules =
                "nodeName: " + pod.node + ", " + (m_random.bounded(8) == 0 ? generateAntiAffinity(id) : "");
            cluster.pods.push_back(addPod(id + "-" + std::to_string(i), pod, rules));
        }
        auto rules = m_random.bounded(3) == 0 ? generateAntiAffinity(id) : generateSpread(id);
        rules += pick(
            {"", "", "", "nodeSelector: {pool: large}, ", "nodeSelector: {topology.kubernetes.io/zone: zone-1}, "});
        const auto pod = addPod(
            id, {.nameSpace = "default", .labels = {{"case", id}, {"candidate", "yes"}}, .node = pick(nodes)}, rules);
        m_expected[id] = {cluster.canSchedule(pod, pod.node), m_files["pods.yaml"].substr(begin)};
    }

    void generateBudgetCase(const std::string& id)
    {
        std::vector<halab::k8s::Pod> pods;
        std::map<std::string, halab::k8s::Pod> evicted;
        std::string input;
        for (const std::string ready : {"yes", "no"}) {
            const int replicas = ready == "yes" ? m_random.bounded(1, 4) : m_random.bounded(2);
            const halab::k8s::Pod pod{
                .labels = {{"case", id}, {"ready", ready}, {"app", pick({"a", "a", "b"})}}, .isReady = ready == "yes"};
            if (replicas == 0)
                continue;
            const auto name = id + "-" + ready, labels = toYaml(pod.labels);
            addManifest("workloads.yaml", "apps/v1", "StatefulSet",
                "metadata: {name: " + name + "}, spec: {podManagementPolicy: Parallel, replicas: " +
                    std::to_string(replicas) + ", selector: {matchLabels: " + labels +
                    "}, template: {metadata: {labels: " + labels + "}, spec: {containers: [{name: c, image: c}]}}}");
            pods.insert(pods.end(), replicas, pod);
            evicted[name + "-0"] = pod;
            input += std::to_string(replicas) + " × " + labels + "\n";
        }
        std::vector<halab::k8s::PodDisruptionBudget> budgets;
        for (int i = m_random.bounded(8) == 0 ? 2 : 1; i > 0; --i) {
            const auto amount = pick({"0", "1", "1", "2", "3", "0%", "34%", "50%", "60%", "100%", "101%"});
            const auto minAvailable = "minAvailable: " + amount + ", ",
                       maxUnavailable = "maxUnavailable: " + amount + ", ";
            auto spec = "{" +
                pick({minAvailable, minAvailable, minAvailable, minAvailable, maxUnavailable, maxUnavailable,
                    maxUnavailable, maxUnavailable, minAvailable + maxUnavailable, ""});
            spec += pick({"", "", "", "unhealthyPodEvictionPolicy: AlwaysAllow, "});
            spec += "selector: " + generateSelector(id) + "}";
            const auto name = id + "-" + std::to_string(i);
            addManifest(
                "budgets.yaml", "policy/v1", "PodDisruptionBudget", "metadata: {name: " + name + "}, spec: " + spec);
            const auto root = halab::yaml::load(spec, {}).value();
            std::vector<halab::k8s::ManifestError> errors;
            if (auto budget = halab::k8s::readBudget(halab::k8s::ManifestField::forUserDeployment(&root, errors), name);
                errors.empty())
                budgets.push_back(std::move(budget));
            m_expected[name] = {errors.empty(), spec};
            input += spec + "\n";
        }
        for (const auto& [name, pod] : evicted) {
            m_files["evictions"] += name + "\n";
            m_expected[name] = {halab::k8s::decideEviction(pod, pods, budgets).isAllowed, input};
        }
    }

    const QString m_programs = halab::test::upstreamReleasesDir() + "/kubernetes/bin",
                  m_tests = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests";

private Q_SLOTS:
    void initTestCase()
    {
        if (!QFile::exists(m_programs + "/kube-apiserver"))
            QSKIP("no Kubernetes control plane");
        if (halab::test::run("unshare", {"--map-root-user", "--net", "true"}).code != 0)
            QSKIP("needs user namespaces");
    }

    void acceptsTheManifestsOfTheCourse()
    {
        const auto result = halab::test::run("env",
            {"NODES=0", m_tests + "/support/control_plane.sh", m_programs, "sh", "-ec",
                R"(grep -rl '^apiVersion:' "$HALAB_SOURCE_DIR/labs" | )"
                "xargs -d '\\n' -n 1 kubectl apply --dry-run=server --validate=strict -f"},
            15 * halab::test::hangLimit);
        QVERIFY2(result.code == 0, result.err.constData());
        QVERIFY(result.out.count("created") >= 12);
    }

    void agreesWithTheModel()
    {
        using namespace halab;

        m_random.seed(qEnvironmentVariable("HALAB_SEED", "1").toUInt());
        generateNodes();
        for (int i = qEnvironmentVariable("HALAB_CASES", "12").toInt(); i > 0; --i) {
            generatePlacementCase("placement" + std::to_string(i));
            generateBudgetCase("budget" + std::to_string(i));
        }
        const QTemporaryDir folder;
        for (const auto& [name, text] : m_files)
            test::writeFile(folder.filePath(name.c_str()), text.c_str());
        const auto result = test::run("env",
            {"NODES=1", m_tests + "/support/control_plane.sh", m_programs,
                m_tests + "/oracle/labs/ask_control_plane.sh", folder.path()},
            15 * test::hangLimit);
        QVERIFY2(result.code == 0, result.err.constData());
        const auto answers = result.out.split('\n');
        int differences = 0;
        for (const auto& [name, expected] : m_expected) {
            if (answers.contains(QByteArray::fromStdString(name + " yes")) == expected.isAllowed)
                continue;
            qWarning(
                "%s: the model says %s\n%s", name.c_str(), expected.isAllowed ? "yes" : "no", expected.input.c_str());
            ++differences;
        }
        qInfo("%zu questions, %d refusals", m_expected.size(), int(result.out.count(" no\n")));
        QCOMPARE(differences, 0);
    }
};

HALAB_TEST(ControlPlaneTest, "control_plane")

#include "control_plane_test.moc"
