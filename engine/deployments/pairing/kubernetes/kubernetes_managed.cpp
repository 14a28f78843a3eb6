// Adds a replica to a server of the operator or of a chart. These connect their replicas themselves.

#include "base/edit/yaml_nodes.h"
#include "export/plan.h"
#include "pairing/kubernetes/kubernetes_steps.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace halab::pairing {

namespace {

using deploy::ServerSyntax;

Status checkThanosSidecar(PairDraft& draft, const yaml::Node& thanos, const std::string& label, bool hasLabel)
{
    if (hasLabel) {
        draft.warn(I18n::tr("Thanos gets each series twice. Give its querier --query.replica-label=%1."), {label});
        return {};
    }
    draft.result().manualLines = {I18n::tr("Give Prometheus its replica label back, and let Thanos remove duplicates "
                                           "by that label. Or double only Alertmanager, with --only=alertmanager.")};
    return refuseAt(deploy::locationOf(thanos, draft.first(ServerKind::Prometheus)->location.file),
        I18n::tr("The replica label is cleared, so the Thanos sidecars of two pods would offer and upload different "
                 "samples under the same labels."));
}

/// The operator labels each series with its pod, so a second writer would double the store's samples.
Status limitOperatorWrites(PairDraft& draft, const YamlPlace& spec)
{
    const yaml::Node node = draft.read(spec);
    const PairMember first = draft.first(ServerKind::Prometheus);
    const auto& setup = first->prometheus;
    const std::string ownLabel = yaml::memberText(&node, "replicaExternalLabelName");
    const std::string label = ownLabel.empty() ? "prometheus_replica" : ownLabel;
    const std::size_t count = yaml::itemsOf(node.find("remoteWrite")).size();
    const bool hasLabel = setup && setup->externalLabels.contains(label);
    const yaml::Node* thanos = yaml::memberOf(originalWorkloadOf(draft, first).spec.get(), "thanos");
    if (thanos != nullptr)
        HALAB_TRY(checkThanosSidecar(draft, *thanos, label, hasLabel));
    if (hasLabel && label == "__replica__" && count > 0) {
        draft.warn(I18n::tr("Both pods use remote write. Your store must remove duplicates by the label __replica__."));
        return {};
    }
    const std::size_t storeCount = count + (thanos == nullptr ? 0 : 1);
    if ((setup && setup->remoteWriteLocations.size() > storeCount) || (count > 0 && !hasLabel) ||
        !yaml::itemsOf(node.find("additionalRemoteWrite")).empty()) {
        draft.result().manualLines = {I18n::tr("To double only Alertmanager, use --only=alertmanager.")};
        return refuseSecondWriter();
    }
    if (count > 0)
        draft.reportSingle(describeSingleWriter());
    return draft.edit(spec, describeSingleWriter(), [&](edit::YamlEditor& editor) -> Status {
        for (std::size_t i = 0; i < count; ++i)
            HALAB_TRY(prependItems(editor, spec.path / "remoteWrite" / i / "writeRelabelConfigs",
                "# Only the first pod writes.\n- sourceLabels: [" + label + "]\n  regex: .*-1\n  action: drop\n"));
        return {};
    });
}

/// Returns the maps that may hold the chart's values for `first`. Its location is at or near them.
std::vector<YamlPlace> listValuesCandidates(const PairDraft& draft, const PairMember& first)
{
    std::vector<YamlPlace> roots;
    if (const auto place = draft.placeOf(first->location)) {
        roots.push_back(*place);
        while (!roots.back().path.empty())
            roots.push_back(roots.back().parent());
        std::ranges::reverse(roots);
    }
    const std::string program = exports::programName(first->kind);
    std::vector<YamlPlace> out;
    for (const YamlPlace& root : roots) {
        if (first->syntax == ServerSyntax::AlertmanagerChart)
            out.push_back(root);
        if (first->syntax == ServerSyntax::StackChart)
            out.push_back(root / program / (program + "Spec"));
        else
            out.push_back(root / (first->kind == ServerKind::Prometheus ? "server" : program));
    }
    return out;
}

/// Applies `change` to the first candidate for which the reader then says `hasEffect`, and returns that map.
std::optional<YamlPlace> changeChartValues(PairDraft& draft, ServerKind kind,
    const std::function<Status(const YamlPlace& values)>& change, const std::function<bool()>& hasEffect)
{
    const auto before = draft.checkpoint();
    for (const YamlPlace& values : listValuesCandidates(draft, draft.first(kind))) {
        const bool isChanged = change(values).has_value();
        draft.reread();
        if (isChanged && !draft.members(kind).empty() && hasEffect())
            return values;
        draft.restore(before);
    }
    return std::nullopt;
}

Result<YamlPlace> raiseChartReplicas(PairDraft& draft, ServerKind kind)
{
    const std::string key = draft.first(kind)->syntax == ServerSyntax::StackChart ? "replicas" : "replicaCount";
    const auto values = changeChartValues(
        draft, kind, [&](const YamlPlace& place) { return draft.set(place / key, "2", describeSibling()); },
        [&] { return draft.members(kind).size() == 2; });
    if (!values)
        return refuseToChange(draft.first(kind)->location.file);
    const auto members = draft.members(kind);
    if (const std::string& data = members.front()->storage.identity;
        !data.empty() && data == members.back()->storage.identity) {
        draft.result().manualLines = {I18n::tr("Give each pod its own claim, and make the pair again.")};
        return refuseAt(originalServerOf(draft, members.front()).location,
            I18n::tr("Two pods of %1 would share one claim. A StatefulSet has one for each, but you must "
                     "move the data there yourself."),
            {lint::kindName(kind, 1)});
    }
    return *values;
}

Result<YamlPlace> raiseOperatorReplicas(PairDraft& draft, ServerKind kind)
{
    const auto object = findObjectOf(draft, draft.first(kind));
    HALAB_TRY(object);
    HALAB_TRY(draft.set(*object / "spec" / "replicas", "2", describeSibling()));
    return *object / "spec";
}

/// Helm replaces the chart's receivers with the user's, but keeps its route to "null". No Alertmanager starts with
/// that.
Status addNullReceiver(PairDraft& draft, const YamlPlace& spec)
{
    const PairMember first = draft.first(ServerKind::Alertmanager);
    const auto& setup = first->alertmanager;
    const YamlPlace config = spec.parent() / "config";
    if (first->syntax != ServerSyntax::StackChart || !setup || !setup->route.namesReceiver("null") ||
        setup->receiver("null") != nullptr || draft.read(config / "receivers").items.empty())
        return {};
    const std::string reason = I18n::tr("The patch adds the receiver \"null\", which the chart's routes need. Without "
                                        "it, Alertmanager refuses your configuration.");
    draft.warn("%1", {reason});
    return draft.append(config / "receivers", "- name: \"null\"\n", reason);
}

} // namespace

Status addManagedReplica(PairDraft& draft, ServerKind kind)
{
    const auto spec = draft.first(kind)->syntax == ServerSyntax::Operator ? raiseOperatorReplicas(draft, kind)
                                                                          : raiseChartReplicas(draft, kind);
    HALAB_TRY(spec);
    return kind == ServerKind::Prometheus ? limitOperatorWrites(draft, *spec) : addNullReceiver(draft, *spec);
}

Status mountManagedSecret(
    PairDraft& draft, const std::string& name, const std::string& folder, const std::string& reason)
{
    const PairMember first = draft.first(ServerKind::Alertmanager);
    if (first->syntax == ServerSyntax::Operator) {
        const auto object = findObjectOf(draft, first);
        HALAB_TRY(object);
        return draft.append(*object / "spec" / "secrets", "- " + name + "\n", reason);
    }
    const auto configurations = draft.configurations(ServerKind::Alertmanager);
    HALAB_TRY(configurations);
    const YamlPlace& configuration = configurations->begin()->first;
    if (configuration.path.empty() || configuration.path.back() != "config")
        return refuseToChange(configuration.file);
    const YamlPlace values = configuration.parent();
    if (first->syntax == ServerSyntax::StackChart)
        return draft.append(values / "alertmanagerSpec" / "secrets", "- " + name + "\n", reason);
    return draft.append(values / "extraSecretMounts",
        "- {name: " + name + ", secretName: " + name + ", mountPath: " + folder + ", readOnly: true}\n", reason);
}

void separateChartPods(PairDraft& draft, ServerKind kind)
{
    const bool hasDefaultRule = draft.first(kind)->syntax == ServerSyntax::StackChart;
    const auto change = [&](const YamlPlace& values) -> Status {
        const YamlPlace strength = values / "podAntiAffinity";
        if (draft.read(values / "affinity" / "podAntiAffinity").isNull())
            return draft.set(strength, "hard", describeSeparateNodes());
        // The charts write their own podAntiAffinity as a second key beside the user's.
        if (hasDefaultRule || !draft.read(strength).scalar.empty())
            HALAB_TRY(draft.set(strength, "''", describeSeparateNodes()));
        const auto selector =
            yaml::parseResolvedYaml("matchLabels: {app.kubernetes.io/name: " + exports::programName(kind) + "}");
        return draft.append(antiAffinityTermsOf(values), formatAntiAffinityTerm(selector), describeSeparateNodes());
    };
    changeChartValues(draft, kind, change, [&] { return !draft.first(kind)->placement.mayShareMachine; });
}

void addChartBudget(PairDraft& draft, ServerKind kind)
{
    const ServerSyntax syntax = draft.first(kind)->syntax;
    const auto change = [&](const YamlPlace& values) -> Status {
        if (syntax == ServerSyntax::StackChart)
            return draft.set(values.parent() / "podDisruptionBudget" / "enabled", "true", describeBudget());
        const YamlPlace budget = values / "podDisruptionBudget";
        if (syntax == ServerSyntax::PrometheusChart)
            HALAB_TRY(draft.set(budget / "enabled", "true", describeBudget()));
        return draft.read(budget / "minAvailable").isNull()
            ? draft.set(budget / "maxUnavailable", "1", describeBudget())
            : Status();
    };
    changeChartValues(draft, kind, change, [&] { return workloadOf(draft, draft.first(kind)).hasBudget; });
}

} // namespace halab::pairing
