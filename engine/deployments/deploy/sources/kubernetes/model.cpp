#include "deploy/sources/kubernetes/model.h"

#include "base/i18n.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

std::uint16_t PodGroup::portNamed(const yaml::Node* name) const
{
    const auto port =
        name == nullptr ? ports.end() : std::ranges::find(ports, name->scalar, &k8s::ContainerPortSpec::name);
    return static_cast<std::uint16_t>(port == ports.end() ? 0 : port->number);
}

bool containsTemplate(const yaml::Node* node)
{
    return node != nullptr && (isTemplate(node->scalar) || std::ranges::any_of(node->items, [](const auto& item) {
        return containsTemplate(&item);
    }) || std::ranges::any_of(node->members, [](const auto& member) { return containsTemplate(&member.value); }));
}

std::map<std::string, std::string> statefulPodLabels(const std::string& podName, int ordinal)
{
    return {{k8s::podNameLabel, podName}, {"apps.kubernetes.io/pod-index", std::to_string(ordinal)}};
}

std::vector<k8s::Pod> modelPods(const PodGroup& pods)
{
    std::vector<k8s::Pod> replicas(
        pods.serverIndexes.size(), {.nameSpace = pods.nameSpace, .labels = pods.labels, .ports = pods.ports});
    for (std::size_t i = 0; i < replicas.size(); ++i) {
        for (const auto& [name, value] : pods.ownLabels.at(i))
            replicas[i].labels[name] = value;
    }
    return replicas;
}

void addWorkloadGap(ClusterContext& site, const PodGroup& pods, const Gap& gap)
{
    for (const auto index : pods.serverIndexes)
        site.deployment.servers[index].gaps.push_back(gap);
}

void addFieldGaps(ClusterContext& site, const PodGroup& pods, const std::vector<k8s::ManifestError>& errors,
    const std::string& file, ServerAspect aspect)
{
    for (const k8s::ManifestError& error : errors)
        if (!isTemplate(error.message)) // placeholders have gaps of their own
            addWorkloadGap(site, pods,
                {.reason = Gap::Reason::Skipped,
                    .aspect = aspect,
                    .location = {.file = file, .line = error.line, .column = error.column},
                    .text =
                        formatText(I18n::tr("HA Lab cannot judge this setting, which may affect availability (%1)."),
                            {error.message})});
}

} // namespace halab::deploy::kubernetes
