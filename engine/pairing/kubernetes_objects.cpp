#include "pairing/kubernetes_objects.h"

#include "base/edit/yaml_nodes.h"
#include "deploy/sources/kubernetes/container.h"
#include "deploy/sources/programs.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::pairing {

Result<YamlPlace> findObjectOf(const PairDraft& draft, const PairMember& member)
{
    const auto name = draft.placeOf(member->location);
    HALAB_TRY(name);
    return name->parent().parent();
}

Result<YamlPlace> findContainerOf(const PairDraft& draft, const PairMember& member)
{
    const auto object = findObjectOf(draft, member);
    HALAB_TRY(object);
    const YamlPlace list = *object / "spec" / "template" / "spec" / "containers";
    const auto containers = draft.read(list).items;
    for (std::size_t i = 0; i < containers.size(); ++i)
        if (deploy::detectServerKind(yaml::memberText(&containers[i], "image"),
                deploy::kubernetes::commandOf(containers[i], {}, {}).words) == member->kind)
            return list.at(list.path / i);
    return refuseToChange(list.file);
}

bool mayChangePod(const PairMember& first)
{
    return first->kind != ServerKind::Prometheus || !losesDataInRestart(first);
}

std::string describeSeparateNodes() { return I18n::tr("The replicas never share a node, so your cluster needs two."); }

Status addAntiAffinity(PairDraft& draft, const PairMember& first, const YamlPlace& pod, const yaml::Node& selector)
{
    const YamlPlace terms = pod / "affinity" / "podAntiAffinity" / "requiredDuringSchedulingIgnoredDuringExecution";
    if (first->placement.source == deploy::ServerPlacement::Source::Files || !draft.read(terms).isNull())
        return {};
    draft.warn(describeSeparateNodes());
    return draft.append(terms,
        "- topologyKey: kubernetes.io/hostname\n  labelSelector:\n" + yaml::indentedText(yaml::formatYaml(selector), 4),
        describeSeparateNodes());
}

YamlPlace appendObject(PairDraft& draft, const YamlPlace& neighbour, const std::string& header, const std::string& name,
    const std::string& spec, const std::string& reason)
{
    const std::string nameSpace = draft.read(neighbour / "metadata" / "namespace").scalar;
    std::string text = draft.text(neighbour.file);
    text += std::string(text.ends_with('\n') ? "" : "\n") + "---\n";
    const SourceLocation start{neighbour.file, int(std::ranges::count(text, '\n')) + 1, 1};
    text += header + "\nmetadata:\n  name: " + yaml::quoteScalar(name) + "\n" +
        (nameSpace.empty() ? "" : "  namespace: " + yaml::quoteScalar(nameSpace) + "\n") + "spec:\n" +
        yaml::indentedText(spec, 2);
    draft.write(neighbour.file, text, reason);
    return deploy::findPlace(text, start).value_or(YamlPlace());
}

void addBudget(PairDraft& draft, const PairMember& first, const YamlPlace& object, const yaml::Node& selector)
{
    // Kubernetes evicts no pod that two budgets select.
    const auto hasBudget = [](const auto& file) {
        return file.second.find("kind: PodDisruptionBudget") != std::string::npos;
    };
    if (first->placement.source == deploy::ServerPlacement::Source::Files ||
        std::ranges::any_of(draft.original().files, hasBudget))
        return;
    const std::string name = draft.read(object / "metadata" / "name").scalar;
    appendObject(draft, object, "apiVersion: policy/v1\nkind: PodDisruptionBudget",
        first->isOperatorManaged ? exports::programName(first->kind) + "-" + name : name,
        "minAvailable: 1\nselector:\n" + yaml::indentedText(yaml::formatYaml(selector), 2),
        I18n::tr("A drain of the nodes stops only one replica at a time."));
}

} // namespace halab::pairing
