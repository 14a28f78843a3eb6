#include "check/advice.h"

#include "base/i18n.h"
#include "check/server_facts.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::lint {

namespace {

/// The Helm values that fix a rule's finding, below the key of the server. Empty if the chart has none.
struct ChartAdvice {
    std::string_view rule, stackPrometheus, stackAlertmanager, prometheus, alertmanager;
};

constexpr std::string_view enableBudget = "podDisruptionBudget: {enabled: true}";

constexpr auto chartAdvice = std::to_array<ChartAdvice>({
    {"single", "prometheusSpec: {replicas: 2}", "alertmanagerSpec: {replicas: 2}",
        "replicaCount: 2, statefulSet: {enabled: true}", "replicaCount: 2"},
    {"same-node", "prometheusSpec: {podAntiAffinity: hard}", "alertmanagerSpec: {podAntiAffinity: hard}",
        "podAntiAffinity: hard", "podAntiAffinity: hard"},
    {"drained-together", enableBudget, enableBudget, "podDisruptionBudget: {enabled: true, maxUnavailable: 1}",
        "podDisruptionBudget: {maxUnavailable: 1}"},
    {"forgetful",
        "prometheusSpec: {storageSpec: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}}}",
        "alertmanagerSpec: {storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}}",
        "persistentVolume: {enabled: true}", "persistence: {enabled: true}"},
    {"shared-data-folder", "", "", "statefulSet: {enabled: true}", ""},
    {"queries-take-turns", "service: {sessionAffinity: ClientIP}", "", "service: {sessionAffinity: ClientIP}", ""},
    {"killed-while-replaying", "prometheusSpec: {maximumStartupDurationSeconds: 900}", "", "", ""},
    {"rule-not-loaded",
        "prometheusSpec: {ruleSelectorNilUsesHelmValues: false, ruleSelector: {}, ruleNamespaceSelector: {}}", "", "",
        ""},
});

struct SyntaxAdvice {
    std::string_view rule;
    ServerSyntax syntax;
    const char* text; ///< Untranslated. %1 is the name of the program, and %2 its data folder.
    ServerKind kind = ServerKind::Other; ///< Other stands for both programs.
};

constexpr const char* antiAffinityAdvice =
    I18n::trNoop("In affinity.podAntiAffinity of the %1 pods, use requiredDuringSchedulingIgnoredDuringExecution with "
                 "topologyKey: kubernetes.io/hostname.");
constexpr const char* budgetAdvice = I18n::trNoop("Add a PodDisruptionBudget with maxUnavailable: 1 for the %1 pods.");

constexpr auto syntaxAdvice = std::to_array<SyntaxAdvice>({
    {"single", ServerSyntax::Operator, I18n::trNoop("In the spec of the %1 resource, set replicas: 2.")},
    {"single", ServerSyntax::Workload, I18n::trNoop("Run %1 as a StatefulSet with replicas: 2."),
        ServerKind::Prometheus},
    {"single", ServerSyntax::Workload,
        I18n::trNoop("Run %1 as a StatefulSet with replicas: 2. Name each pod in --cluster.peer, and below alerting in "
                     "prometheus.yml.")},
    {"same-node", ServerSyntax::Operator, antiAffinityAdvice},
    {"same-node", ServerSyntax::Workload, antiAffinityAdvice},
    {"drained-together", ServerSyntax::Operator, budgetAdvice},
    {"drained-together", ServerSyntax::Workload, budgetAdvice},
    {"forgetful", ServerSyntax::Operator,
        I18n::trNoop("In the spec of the %1 resource, set storage.volumeClaimTemplate.")},
    {"forgetful", ServerSyntax::Workload,
        I18n::trNoop("Run %1 as a StatefulSet with volumeClaimTemplates, and mount the volume at %2.")},
    {"forgetful", ServerSyntax::Compose, I18n::trNoop("Below volumes of the %1 service, mount a named volume at %2.")},
    {"rule-not-loaded", ServerSyntax::Operator,
        I18n::trNoop("Give it the labels and the namespace that ruleSelector and ruleNamespaceSelector of the %1 "
                     "resource ask for.")},
    {"alertmanager-not-told", ServerSyntax::Operator,
        I18n::trNoop(
            "In the spec of the %1 resource, name the Service of all Alertmanagers below alerting.alertmanagers.")},
});

/// Returns the values for the chart of `server` as one line of YAML, or an empty string.
std::string chartValuesFor(const ChartAdvice& advice, const Deployment& deployment, const DeployedServer& server)
{
    const auto below = [](const std::string& key, std::string_view values) {
        return values.empty() ? std::string() : key + ": {" + std::string(values) + "}";
    };
    const auto isParentChart = [&](const DeployedServer& other) {
        return other.site == server.site && other.syntax == ServerSyntax::PrometheusChart;
    };
    switch (server.syntax) {
    case ServerSyntax::StackChart:
        return server.kind == ServerKind::Prometheus ? below("prometheus", advice.stackPrometheus)
                                                     : below("alertmanager", advice.stackAlertmanager);
    case ServerSyntax::PrometheusChart:
        return server.kind == ServerKind::Prometheus ? below("server", advice.prometheus) : std::string();
    case ServerSyntax::AlertmanagerChart:
        return std::ranges::any_of(deployment.servers, isParentChart) ? below("alertmanager", advice.alertmanager)
                                                                      : std::string(advice.alertmanager);
    default:
        return {};
    }
}

} // namespace

std::string adviceFor(std::string_view rule, const Deployment& deployment, const DeployedServer& server)
{
    for (const ChartAdvice& advice : chartAdvice)
        if (const auto values = advice.rule == rule ? chartValuesFor(advice, deployment, server) : ""; !values.empty())
            return formatText(I18n::tr("In the chart's values, set `%1`."), {values});
    for (const SyntaxAdvice& advice : syntaxAdvice)
        if (advice.rule == rule && advice.syntax == server.syntax &&
            (advice.kind == ServerKind::Other || advice.kind == server.kind))
            return formatText(I18n::tr(advice.text), {kindName(server.kind, 1), server.storage.path});
    return {};
}

void tailorAdvice(const Deployment& deployment, std::vector<CheckFinding>& findings)
{
    for (CheckFinding& finding : findings)
        if (const auto* server = finding.servers.empty() ? nullptr : deployment.server(finding.servers.front()))
            if (auto advice = adviceFor(finding.rule, deployment, *server); !advice.empty())
                finding.fix = std::move(advice);
}

} // namespace halab::deploy::lint
