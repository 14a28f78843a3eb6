// Makes sure that the replicas can start, do not fail together, and get later changes.

#include "base/edit/yaml_nodes.h"
#include "export/plan.h"
#include "pairing/kubernetes/kubernetes_steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

bool isTiedToNode(const PairMember& member)
{
    return member->placement.source == deploy::ServerPlacement::Source::Files;
}

bool usesChart(const PairMember& member)
{
    return isManaged(member) && member->syntax != deploy::ServerSyntax::Operator;
}

/// Returns the selector of the pods of `member`, as it may be written in its file.
yaml::Node selectorOf(const PairDraft& draft, const PairMember& member, const YamlPlace& object)
{
    if (!member->isOperatorManaged)
        return draft.read(object / "spec" / "selector");
    const std::string program = exports::programName(member->kind);
    return yaml::parseResolvedYaml("matchLabels:\n  app.kubernetes.io/name: " + program + "\n  " + program + ": " +
        yaml::quoteScalar(workloadOf(draft, member).name));
}

/// Returns true if the pods of this kind may share a node, and the patch can change that without losing samples.
bool needsSeparateNodes(const PairDraft& draft, ServerKind kind)
{
    const PairMember changed = listWorkloadMembers(draft, kind).back();
    return changed->placement.mayShareMachine && !isTiedToNode(changed) &&
        (kind == ServerKind::Alertmanager || changed.isNew || !losesDataInRestart(changed) ||
            isPodReplaced(draft, changed));
}

/// Keeps the pods of the last workload from those of the first. The scheduler applies such a rule in both directions.
Status separatePods(PairDraft& draft, ServerKind kind)
{
    const auto members = listWorkloadMembers(draft, kind);
    const auto first = findObjectOf(draft, members.front());
    const auto last = findObjectOf(draft, members.back());
    HALAB_TRY(first);
    HALAB_TRY(last);
    const YamlPlace pod = members.back()->isOperatorManaged ? *last / "spec" : *last / "spec" / "template" / "spec";
    const std::string term = formatAntiAffinityTerm(selectorOf(draft, members.front(), *first));
    return draft.append(antiAffinityTermsOf(pod), term, describeSeparateNodes());
}

/// Returns a selector for the pods of all `members`, or an empty string if their selectors share no key.
Result<std::string> formatCommonSelector(const PairDraft& draft, const std::vector<PairMember>& members)
{
    std::map<std::string, std::vector<std::string>> values;
    for (const PairMember& member : members) {
        const auto object = findObjectOf(draft, member);
        HALAB_TRY(object);
        const yaml::Node selector = selectorOf(draft, member, *object);
        if (members.size() == 1)
            return yaml::formatYaml(selector);
        for (const auto& [key, value] : yaml::stringMapOf(selector.find("matchLabels")))
            values[key].push_back(value);
    }
    std::string out;
    for (const auto& [key, list] : values)
        if (list.size() == members.size())
            out +=
                "- {key: " + yaml::quoteInFlow(key) + ", operator: In, values: " + yaml::formatFlowList(list) + "}\n";
    return out.empty() ? out : "matchExpressions:\n" + out;
}

Status addBudget(PairDraft& draft, ServerKind kind)
{
    const auto members = listWorkloadMembers(draft, kind);
    const auto selector = formatCommonSelector(draft, members);
    const auto object = findObjectOf(draft, members.front());
    HALAB_TRY(selector);
    HALAB_TRY(object);
    const std::string name = draft.read(*object / "metadata" / "name").scalar;
    const std::string prefix = members.front()->isOperatorManaged ? exports::programName(kind) + "-" : "";
    if (!selector->empty())
        appendObject(draft, *object, "apiVersion: policy/v1\nkind: PodDisruptionBudget", prefix + name + "-pair",
            "minAvailable: 1\nselector:\n" + yaml::indentedText(*selector, 2), describeBudget());
    return {};
}

/// Lets a Deployment stop its old pod first, if the new one would wait for its volume, its port or its node.
Status limitSurge(PairDraft& draft, const PairMember& member, bool needsEveryNode)
{
    const KubernetesWorkload& workload = workloadOf(draft, member);
    if (workload.update != KubernetesWorkload::Update::StartsNewPodFirst ||
        !(workload.holdsVolumeAlone || workload.hasHostPorts || needsEveryNode))
        return {};
    const auto object = findObjectOf(draft, member);
    HALAB_TRY(object);
    // Server-side apply refuses the type Recreate for a Deployment that has had the default.
    const YamlPlace update = *object / "spec" / "strategy" / "rollingUpdate";
    const std::string reason = I18n::tr("The old pod must stop before the new one can start.");
    HALAB_TRY(draft.set(update / "maxSurge", "0", reason));
    return draft.set(update / "maxUnavailable", "1", reason);
}

Status checkUpdateReachesPod(const PairDraft& draft, const PairMember& member)
{
    const KubernetesWorkload& workload = originalWorkloadOf(draft, member);
    if (workload.update != KubernetesWorkload::Update::SkipsFirstPod || !isPodChanged(draft, member))
        return {};
    return refuseAt(workload.updateLocation,
        I18n::tr("This partition keeps the changes from the first pod of %1. Remove it first."), {workload.name});
}

} // namespace

std::string describeSeparateNodes() { return I18n::tr("This keeps the replicas on separate nodes."); }

std::string describeBudget() { return I18n::tr("A drain of the nodes stops only one replica at a time."); }

std::string formatAntiAffinityTerm(const yaml::Node& selector)
{
    return "- topologyKey: kubernetes.io/hostname\n  labelSelector:\n" +
        yaml::indentedText(yaml::formatYaml(selector), 4);
}

YamlPlace antiAffinityTermsOf(const YamlPlace& pod)
{
    return pod / "affinity" / "podAntiAffinity" / "requiredDuringSchedulingIgnoredDuringExecution";
}

Status checkClaims(PairDraft& draft, ServerKind kind)
{
    using enum KubernetesWorkload::VolumeSupply;
    for (const PairMember& member : listWorkloadMembers(draft, kind)) {
        const KubernetesWorkload& workload = workloadOf(draft, member);
        const KubernetesWorkload& original = originalWorkloadOf(draft, member);
        if (workload.volumeSupply == Sufficient)
            continue;
        if (workload.volumeSupply == Unknown) {
            draft.warn(I18n::tr("The claim of %1 needs a hand-made volume. Create it before the rollout."),
                {draft.members(kind).back()->baseName()});
            continue;
        }
        draft.result().manualLines = {I18n::tr("Create a PersistentVolume for each new pod, on another node than that "
                                               "of the first. Add it to these files, and make the pair again.")};
        return refuseAt(original.claimLocation,
            workload.volumeSupply == VolumeTaken
                ? I18n::tr("Each claim of %1 would name this one volume, so the second pod would stay Pending. Replace "
                           "volumeName with a selector or a storage class.")
                : I18n::tr("No PersistentVolume in these files is left for a second claim of %1, so its pod would stay "
                           "Pending."),
            {lint::kindName(kind, 1)});
    }
    return {};
}

Status addSafeguards(PairDraft& draft, ServerKind kind)
{
    if (draft.members(kind).size() < 2)
        return {};
    const bool isChart = usesChart(draft.first(kind));
    const bool separates = needsSeparateNodes(draft, kind);
    if (separates && isChart)
        separateChartPods(draft, kind);
    else if (separates)
        HALAB_TRY(separatePods(draft, kind));
    draft.reread();
    if (separates && !draft.first(kind)->placement.mayShareMachine)
        draft.warn(I18n::tr("Your cluster needs two nodes, or a new pod stays Pending."));

    // Kubernetes evicts no pod that two budgets select. On one node, a budget would block each drain.
    const bool needsBudget = std::ranges::none_of(draft.members(kind),
        [&](const PairMember& member) { return workloadOf(draft, member).hasBudget || isTiedToNode(member); });
    if (needsBudget && isChart)
        addChartBudget(draft, kind);
    else if (needsBudget)
        HALAB_TRY(addBudget(draft, kind));
    draft.reread();

    const auto members = listWorkloadMembers(draft, kind);
    for (const PairMember& member : members) {
        HALAB_TRY(checkUpdateReachesPod(draft, member));
        HALAB_TRY(limitSurge(draft, member, separates && members.size() == 1));
    }
    draft.reread();
    return {};
}

} // namespace halab::pairing
