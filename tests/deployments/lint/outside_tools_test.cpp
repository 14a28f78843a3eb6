// Tests that files are read as systemd, Compose, Helm, Flux, kustomize and prometheus-operator read them. Each case has
// two versions that differ in one detail, and a finding or gap that only the first may get.

#include "base/text.h"
#include "lint/coverage.h"
#include "lint/formats.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <QtTest>

namespace outside_tools {

using Texts = std::map<std::string, std::string>;

struct Case {
    const char* name;
    Texts files; ///< With a ¶ where the versions differ.
    const char *reported, *silent;
    const char* reportText;
};

std::string resource(const std::string& kind, const std::string& spec, const std::string& labels = {})
{
    return "---\napiVersion: monitoring.coreos.com/v1\nkind: " + kind +
        "\nmetadata: {name: tide, namespace: bay, labels: {" + labels + "}}\nspec: " + spec + "\n";
}

std::string workload(const std::string& program, const std::string& podFields = {})
{
    return "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: " + program +
        "}\nspec:\n  replicas: 2\n  template:\n    metadata: {labels: {app: " + program + "}}\n    spec: {" +
        podFields + "containers: [{name: main, image: 'prom/" + program + ":v0.28.1'}]}\n";
}

std::vector<Case> operatorCases()
{
    const auto rule = resource("PrometheusRule", "{groups: [{name: a, rules: [{alert: Try, expr: vector(1)}]}]}");
    const auto routed = resource("Alertmanager", "{alertmanagerConfigSelector: {}}");
    const std::string secret =
        "---\napiVersion: v1\nkind: Secret\nmetadata: {name: hook, namespace: bay}\nstringData: {url: a}\n";
    return {
        {"shards are no replicas", {{"a.yaml", resource("Prometheus", "{shards: 2, replicas: ¶}")}}, "1", "2",
            "Each shard has only one"},
        {"cluster.label begins with 0.26",
            {{"a.yaml", resource("Alertmanager", "{version: v0.25.0, additionalArgs: [¶]}")}},
            "{name: cluster.label, value: x}", "", "[flag-refused]"},
        {"no selector for jobs", {{"p.yaml", resource("Prometheus", "{ruleSelector: {}, ¶}")}},
            "podMonitorSelector: null", "probeSelector: {}", "[operator-writes-no-config]"},
        {"key of the Secret",
            {{"a.yaml",
                resource("Alertmanager", "{}") +
                    "---\napiVersion: v1\nkind: Secret\nmetadata: {name: alertmanager-tide, namespace: "
                    "bay}\nstringData: {¶: '{route: {receiver: a}, receivers: [{name: a}]}'}\n"}},
            "alertmanager.yml", "alertmanager.yaml", "[operator-ignores-secret]"},
        {"top route",
            {{"a.yaml",
                routed +
                    resource("AlertmanagerConfig", "{route: {¶routes: [{receiver: a}]}, receivers: [{name: a}]}")}},
            "", "receiver: a, ", "[operator-skips-config]"},
        {"key of a receiver's Secret",
            {{"a.yaml",
                routed + secret +
                    resource("AlertmanagerConfig",
                        "{route: {receiver: a}, receivers: [{name: a, slackConfigs: [{apiURL: {name: hook, key: "
                        "¶}}]}]}")}},
            "link", "url", "the Secret hook has no key link"},
        {"integration of a later release",
            {{"a.yaml",
                resource("Alertmanager", "{alertmanagerConfigSelector: {}, version: ¶}") +
                    resource("AlertmanagerConfig",
                        "{route: {receiver: a}, receivers: [{name: a, msteamsConfigs: [{webhookUrl: {name: b, key: "
                        "c}}]}]}")}},
            "v0.25.0", "v0.26.0", "msteams needs Alertmanager 0.26"},
        {"key of additional jobs",
            {{"p.yaml",
                secret +
                    resource("Prometheus", "{probeSelector: {}, additionalScrapeConfigs: {name: hook, key: jobs¶}}")}},
            "", ", optional: true", "does not configure this Prometheus"},
        {"placeholder for sed", {{"a.yaml", resource("Alertmanager", "{externalUrl: ¶}")}}, "horn", "HORN_URL",
            "[flag-refused]"},
        {"script that writes a manifest",
            {{"a.yaml", resource("Alertmanager", "{}")},
                {"write", "¶\ncat <<END\napiVersion: v1\nkind: Secret\nmetadata: {name: alertmanager-tide}\nEND\n"}},
            "# a note", "#!/bin/sh", "not valid YAML"},
        {"one object in two places", {{"a.yaml", resource("Alertmanager", "{}") + resource("¶", "{}")}}, "Alertmanager",
            "Prometheus", "defines the Alertmanager tide a second time"},
        {"Secret of a key file",
            {{"a.yaml",
                resource("Alertmanager", "{secrets: [¶]}") +
                    "---\napiVersion: v1\nkind: Secret\nmetadata: {name: alertmanager-tide, namespace: "
                    "bay}\nstringData: "
                    "{alertmanager.yaml: '{route: {receiver: a}, receivers: [{name: a, webhook_configs: [{url_file: "
                    "/etc/alertmanager/secrets/hook/url}]}]}'}\n"}},
            "other", "hook", "[secret-not-mounted]"},
        {"role of the service account",
            {{"p.yaml",
                resource("Prometheus", "{probeSelector: {}, serviceAccountName: eye}") +
                    "---\napiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\nmetadata: {name: "
                    "eye}\nsubjects: [{kind: ServiceAccount, name: eye, namespace: ¶}]\n"}},
            "default", "bay", "only in another namespace"},
        {"monitor drops the metric of an alert",
            {{"p.yaml",
                resource("Prometheus", "{ruleSelector: {}, podMonitorSelector: {}}") +
                    resource("PrometheusRule", "{groups: [{name: a, rules: [{alert: Full, expr: disk_free < 1}]}]}") +
                    resource("PodMonitor",
                        "{podMetricsEndpoints: [{metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: "
                        "¶}]}]}")}},
            "disk_.*", "go_.*", "drops a metric that the alert Full uses"},
        {"global scrapeTimeout", {{"p.yaml", resource("Prometheus", "{probeSelector: {}, scrapeTimeout: ¶}")}}, "31s",
            "30s", "scrapeTimeout exceeds scrapeInterval"},
        {"route without matchers",
            {{"a.yaml",
                routed + rule + resource("Prometheus", "{ruleSelector: {}, probeSelector: {}, ¶}") +
                    resource("AlertmanagerConfig", "{route: {receiver: a}, receivers: [{name: a}]}")}},
            "replicas: 1", "enforcedNamespaceLabel: namespace", "[namespace-matcher]"},
        {"reserved external label",
            {{"p.yaml",
                resource(
                    "Prometheus", "{replicas: 2, probeSelector: {}, ¶externalLabels: {prometheus_replica: one}}")}},
            "replicaExternalLabelName: '', ", "", "[same-external-labels]"},
    };
}

std::vector<Case> chartCases()
{
    const auto rule = [](const std::string& labels) {
        return resource("PrometheusRule", "{groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]}", labels);
    };
    const std::string flux = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: watch}\nspec: "
                             "{targetNamespace: bay, chart: {spec: {chart: kube-prometheus-stack}}}\n";
    const std::string install = "#!/bin/sh\nhelm install horn prometheus-community/alertmanager -f values.yaml\n";
    return {
        {"Flux names the release", {{"release.yaml", flux + rule("release: ¶")}}, "watch", "bay-watch",
            "[rule-not-loaded]"},
        {"values of the user's own templates",
            {{"Chart.yaml", "name: own\n"}, {"templates/a.yaml", "kind: ¶\n"},
                {"values.yaml", "prometheus: {prometheusSpec: {replicas: 1}}\n"}},
            "Ingress", "Prometheus", "[single]"},
        {"helmfile that extracts CRDs",
            {{"helmfile.yaml", "helmDefaults: {args: [¶]}\nreleases: [{name: a, chart: b/kube-prometheus-stack}]\n"}},
            "--no-hooks", "--include-crds", "[single]"},
        {"all documents of a values file",
            {{"install.sh", install}, {"values.yaml", "replicaCount: 2\n---\nreplicaCount: ¶\n"}}, "1", "3",
            "[single]"},
        {"affinity beside podAntiAffinity",
            {{"install.sh", install},
                {"values.yaml", "replicaCount: 2\npodAntiAffinity: '¶'\naffinity: {nodeAffinity: {}}\n"}},
            "", "hard", "[same-node]"},
        {"additionalValuesFiles win",
            {{"kustomization.yaml",
                 "helmCharts: [{name: alertmanager, valuesInline: {replicaCount: 3}, additionalValuesFiles: "
                 "[last.yaml]}]\n"},
                {"last.yaml", "replicaCount: ¶\n"}},
            "1", "2", "[single]"},
    };
}

std::vector<Case> manifestCases()
{
    const std::string patch =
        "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: alertmanager}, spec: {replicas: ";
    const std::string budget = "---\napiVersion: ¶\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: "
                               "{maxUnavailable: 1, selector: {matchLabels: {app: alertmanager}}}\n";
    return {
        {"order of patches",
            {{"kustomization.yaml",
                 "resources: [a.yaml]\npatches: [{path: last.yaml}]\npatchesStrategicMerge: [first.yaml]\n"},
                {"a.yaml", workload("alertmanager")}, {"first.yaml", patch + "3}}\n"}, {"last.yaml", patch + "¶}}\n"}},
            "1", "2", "[single]"},
        {"kustomize overwrites a label",
            {{"kustomization.yaml", "resources: [a.yaml]\nlabels: [{pairs: {team: ¶}}]\n"},
                {"a.yaml",
                    resource("Prometheus", "{probeSelector: {}, ruleSelector: {matchLabels: {team: new}}}") +
                        resource("PrometheusRule", "{groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]}",
                            "team: old")}},
            "other", "new", "[rule-not-loaded]"},
        {"siblings share a cluster",
            {{"eye/kustomization.yaml", "resources: [p.yaml]\n"},
                {"eye/p.yaml",
                    resource("Prometheus",
                        "{probeSelector: {}, alerting: {alertmanagers: [{name: alertmanager-operated, port: ¶}]}}")},
                {"horn/kustomization.yaml", "resources: [a.yaml]\n"}, {"horn/a.yaml", resource("Alertmanager", "{}")}},
            "api", "web", "[alerts-not-accepted]"},
        {"topologyKey",
            {{"a.yaml",
                workload("alertmanager",
                    "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: ¶, "
                    "labelSelector: {matchLabels: {app: alertmanager}}}]}}, ")}},
            "hostname", "kubernetes.io/hostname", "only if your nodes have this label"},
        {"version of a budget", {{"a.yaml", workload("alertmanager") + budget}}, "policy/v1beta1", "policy/v1",
            "refuse a budget"},
    };
}

std::vector<Case> machineCases()
{
    const std::string unit = "[Service]\nExecStart=/usr/bin/alertmanager \\\n# a comment\n¶ "
                             "--cluster.advertise-address=horn:9094 \\\n  --config.file=/etc/a.yml\n";
    const std::string service = "{image: 'prom/alertmanager:v0.28.1', command: [--storage.path=/data]}";
    return {
        {"comment in ExecStart", {{"etc/systemd/system/alertmanager.service", unit}}, " ", "#",
            "[advertise-address-is-a-name]"},
        {"COMPOSE_FILE in another folder",
            {{".env", "COMPOSE_FILE=compose.yaml¶\n"},
                {"compose.yaml", "services: {a: " + service + ", b: " + service + "}\n"},
                {"stages/prod.yaml",
                    "services: {a: {volumes: ['d:/data']}, b: {volumes: ['d:/data']}}\nvolumes: {d: {}}\n"}},
            ":stages/prod.yaml", "", "[shared-data-folder]"},
        {"a tool of the image",
            {{"run.sh", "#!/bin/sh\ndocker run --entrypoint ¶ prom/alertmanager:v0.28.1 --version\n"}}, "alertmanager",
            "amtool", "[single]"},
    };
}

std::vector<Case> cases()
{
    std::vector<Case> out;
    for (const auto& group : {operatorCases(), chartCases(), manifestCases(), machineCases()})
        out.append_range(group);
    return out;
}

QString checkVersion(const Texts& templates, const std::string& detail)
{
    Texts files = templates;
    for (auto& file : files)
        halab::replaceAll(file.second, "¶", detail);
    const auto input = halab::deploy::readDeployment(files);
    return QString::fromStdString(
        halab::lint::formatAsText(halab::lint::checkDeployment(input), halab::lint::coverageOf(input)));
}

} // namespace outside_tools

class OutsideToolsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void reportsOnlyFirstVersion_data()
    {
        QTest::addColumn<int>("index");
        for (int index = 0; const auto& entry : outside_tools::cases())
            QTest::newRow(entry.name) << index++;
    }

    static void reportsOnlyFirstVersion()
    {
        QFETCH(const int, index);
        const auto entry = outside_tools::cases().at(static_cast<std::size_t>(index));
        const QString reported = outside_tools::checkVersion(entry.files, entry.reported);
        const QString silent = outside_tools::checkVersion(entry.files, entry.silent);
        QVERIFY2(reported.contains(entry.reportText), qPrintable(reported));
        QVERIFY2(!silent.contains(entry.reportText), qPrintable(silent));
    }
};

HALAB_TEST(OutsideToolsTest, "outside_tools")
#include "outside_tools_test.moc"
