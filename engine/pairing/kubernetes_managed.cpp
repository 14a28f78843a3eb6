// Adds a replica to a server of the operator or of a chart. These connect their replicas themselves.

#include "base/edit/yaml_nodes.h"
#include "export/plan.h"
#include "pairing/kubernetes_objects.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using deploy::ServerSyntax;

/// The operator labels each series with its pod, so a second writer would double the store's samples.
Status limitOperatorWrites(PairDraft& draft, const YamlPlace& spec)
{
    const yaml::Node node = draft.read(spec);
    const auto& setup = draft.first(ServerKind::Prometheus)->prometheus;
    const yaml::Node* ownLabel = yaml::memberOf(&node, "replicaExternalLabelName");
    const std::string label = ownLabel == nullptr || ownLabel->scalar.empty() ? "prometheus_replica" : ownLabel->scalar;
    const std::size_t count = yaml::itemsOf(node.find("remoteWrite")).size();
    const bool hasLabel = setup && setup->externalLabels.contains(label);
    if ((setup && setup->remoteWriteLocations.size() > count) || (count > 0 && !hasLabel) ||
        !yaml::itemsOf(node.find("additionalRemoteWrite")).empty())
        return refuseSecondWriter();
    if (count > 0)
        draft.reportSingle(describeSingleWriter());
    return draft.edit(spec, describeSingleWriter(), [&](edit::YamlEditor& editor) -> Status {
        for (std::size_t i = 0; i < count; ++i)
            HALAB_TRY(prependItems(editor, spec.path / "remoteWrite" / i / "writeRelabelConfigs",
                "# Only the first pod writes.\n- sourceLabels: [" + label + "]\n  regex: .*-1\n  action: drop\n"));
        return {};
    });
}

Status scaleOperatorResource(PairDraft& draft, const PairMember& first)
{
    const auto object = findObjectOf(draft, first);
    HALAB_TRY(object);
    const std::string program = exports::programName(first->kind);
    const yaml::Node selector = yaml::parseResolvedYaml("matchLabels:\n  app.kubernetes.io/name: " + program + "\n  " +
        program + ": " + yaml::quoteScalar(draft.read(*object / "metadata" / "name").scalar));
    HALAB_TRY(draft.set(*object / "spec" / "replicas", "2", describeSibling()));
    if (mayChangePod(first))
        HALAB_TRY(addAntiAffinity(draft, first, *object / "spec", selector));
    addBudget(draft, first, *object, selector);
    return first->kind == ServerKind::Prometheus ? limitOperatorWrites(draft, *object / "spec") : Status();
}

/// Returns the maps that may hold the chart's values for `first`. Its location is at or near them.
std::vector<YamlPlace> listValuesCandidates(const PairDraft& draft, const PairMember& first)
{
    std::vector<YamlPlace> roots, out;
    if (const auto place = draft.placeOf(first->location)) {
        roots.push_back(*place);
        while (!roots.back().path.empty())
            roots.push_back(roots.back().parent());
        std::ranges::reverse(roots);
    }
    const std::string program = exports::programName(first->kind);
    for (const YamlPlace& root : roots) {
        if (first->syntax == ServerSyntax::AlertmanagerChart)
            out.push_back(root);
        out.push_back(first->syntax == ServerSyntax::StackChart ? root / program / (program + "Spec")
                : first->kind == ServerKind::Prometheus         ? root / "server"
                                                                : root / program);
    }
    return out;
}

/// Sets the number of replicas in the values, and returns their map. The reader decides which candidate has an effect.
Result<YamlPlace> raiseChartReplicas(PairDraft& draft, ServerKind kind)
{
    const std::string key = draft.first(kind)->syntax == ServerSyntax::StackChart ? "replicas" : "replicaCount";
    const auto before = draft.checkpoint();
    for (const YamlPlace& values : listValuesCandidates(draft, draft.first(kind))) {
        if (!draft.set(values / key, "2", describeSibling()))
            continue;
        draft.reread();
        if (draft.members(kind).size() == 2)
            return values;
        draft.restore(before);
    }
    return refuseToChange(draft.first(kind)->location.file);
}

} // namespace

Status addManagedReplica(PairDraft& draft, ServerKind kind)
{
    const ServerSyntax syntax = draft.first(kind)->syntax;
    if (syntax == ServerSyntax::Operator)
        return scaleOperatorResource(draft, draft.first(kind));
    const auto values = raiseChartReplicas(draft, kind);
    HALAB_TRY(values);
    const auto members = draft.members(kind);
    if (const std::string& data = members.front()->storage.identity;
        !data.empty() && data == members.back()->storage.identity)
        return refuse(I18n::tr("Two pods of %1 would share one claim. A StatefulSet has one for each, but you must "
                               "move the data there yourself."),
            {lint::kindName(kind, 1)});
    if (members.front()->placement.mayShareMachine && mayChangePod(members.front())) {
        HALAB_TRY(draft.set(*values / "podAntiAffinity", "hard", describeSeparateNodes()));
        draft.warn(describeSeparateNodes());
    }
    const YamlPlace budget = (syntax == ServerSyntax::StackChart ? values->parent() : *values) / "podDisruptionBudget";
    if (syntax != ServerSyntax::PrometheusChart && draft.read(budget).isNull() && !draft.isOnOneMachine())
        HALAB_TRY(draft.set(budget / (syntax == ServerSyntax::StackChart ? "enabled" : "maxUnavailable"),
            syntax == ServerSyntax::StackChart ? "true" : "1",
            I18n::tr("A drain of the nodes stops only one replica at a time.")));
    return kind == ServerKind::Prometheus ? limitOperatorWrites(draft, *values) : Status();
}

} // namespace halab::pairing
