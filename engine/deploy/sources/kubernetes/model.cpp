#include "deploy/sources/kubernetes/model.h"

#include "base/words.h"
#include "deploy/yaml_values.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

std::uint16_t Pods::portNamed(const yaml::Node* name) const
{
    const auto port = name == nullptr ? ports.end() : std::ranges::find(ports, name->scalar, &k8s::ContainerPort::name);
    return static_cast<std::uint16_t>(port == ports.end() ? 0 : port->number);
}

bool containsTemplate(const yaml::Node* node)
{
    return node != nullptr && (isTemplate(node->scalar) || std::ranges::any_of(node->items, [](const auto& item) {
        return containsTemplate(&item);
    }) || std::ranges::any_of(node->members, [](const auto& member) { return containsTemplate(&member.value); }));
}

std::vector<k8s::Pod> modelPods(const Site& site, const Pods& pods)
{
    std::vector<k8s::Pod> replicas(
        pods.servers.size(), {.nameSpace = pods.nameSpace, .labels = pods.labels, .ports = pods.ports});
    for (std::size_t i = 0; i < replicas.size(); ++i) {
        const Server& server = site.deployment.servers[pods.servers[i]];
        if (server.isOperated || server.resource.starts_with("statefulset/"))
            replicas[i].labels.emplace(k8s::podNameLabel, server.name);
        if (server.isOperated && !server.share.empty())
            replicas[i].labels["operator.prometheus.io/shard"] = server.share;
    }
    return replicas;
}

void addWorkloadGap(Site& site, const Pods& pods, const Gap& gap)
{
    for (const auto index : pods.servers)
        site.deployment.servers[index].gaps.push_back(gap);
}

void addFieldGaps(
    Site& site, const Pods& pods, const std::vector<k8s::Mistake>& mistakes, const std::string& file, Aspect aspect)
{
    for (const k8s::Mistake& mistake : mistakes)
        if (!isTemplate(mistake.text)) // placeholders have gaps of their own
            addWorkloadGap(site, pods,
                {.why = Gap::Why::PassedOver,
                    .aspect = aspect,
                    .place = {.file = file, .line = mistake.line, .column = mistake.column},
                    .text = filled(Words::tr("HA Lab cannot judge this setting, which may affect availability (%1)."),
                        {mistake.text})});
}

} // namespace halab::deploy::kubernetes
