#include "kubernetes/scheduler.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::k8s {

namespace {

const std::string requiredAffinityKey = "requiredDuringSchedulingIgnoredDuringExecution";
const std::string preferredAffinityKey = "preferredDuringSchedulingIgnoredDuringExecution";

std::optional<std::string_view> findLabel(const Labels& labels, const std::string& key)
{
    const auto found = labels.find(key);
    return found == labels.end() ? std::nullopt : std::optional<std::string_view>(found->second);
}

/// Returns whether `rule` selects the pod `other`. `rule` is an anti-affinity or topology spread rule of the pod
/// `owner`.
bool ruleSelects(const SeparationRule& rule, const Pod& owner, const Pod& other)
{
    const auto isOtherNamespace = [&](const std::string& name) { return mayBeSameNamespace(name, other.nameSpace); };
    const bool isInNamespace = rule.namespaces.empty() && !rule.namespaceSelector.isSet
        ? isOtherNamespace(owner.nameSpace)
        : std::ranges::any_of(rule.namespaces, isOtherNamespace) ||
            rule.namespaceSelector.matchesNamespace(other.nameSpace);
    return isInNamespace && rule.selector.matches(other.labels) &&
        std::ranges::all_of(rule.matchLabelKeys, [&](const std::string& key) {
            return !owner.labels.contains(key) || findLabel(owner.labels, key) == findLabel(other.labels, key);
        });
}

bool matchesNodeTerms(const Pod& pod, const KubernetesNode& node)
{
    const auto& terms = pod.scheduling.nodeTerms;
    return terms.empty() ||
        std::ranges::any_of(terms, [&](const KubernetesSelector& term) { return term.matches(node.labels); });
}

/// Returns whether a required anti-affinity term of `owner` forbids this placement of `other`.
bool violatesAntiAffinity(
    const Pod& owner, const KubernetesNode& ownerNode, const Pod& other, const KubernetesNode& otherNode)
{
    return std::ranges::any_of(owner.scheduling.antiAffinity, [&](const SeparationRule& term) {
        const auto domain = findLabel(ownerNode.labels, term.topologyKey);
        return term.isRequired && domain && domain == findLabel(otherNode.labels, term.topologyKey) &&
            ruleSelects(term, owner, other);
    });
}

bool satisfiesSpread(
    const ClusterState& cluster, const Pod& pod, const KubernetesNode& target, const SeparationRule& constraint)
{
    // A node counts only if it has the topology labels of all required constraints.
    const auto isEligible = [&](const KubernetesNode& node) {
        return (!constraint.honorsTaints || !node.isCordoned) &&
            (!constraint.honorsNodeAffinity || matchesNodeTerms(pod, node)) &&
            std::ranges::all_of(pod.scheduling.spread,
                [&](const auto& rule) { return !rule.isRequired || node.labels.contains(rule.topologyKey); });
    };
    if (!isEligible(target))
        return false;
    std::map<std::string_view, int> podsByDomain;
    for (const auto& [name, node] : cluster.nodes)
        if (isEligible(node))
            podsByDomain.try_emplace(node.labels.at(constraint.topologyKey));
    // Unlike everywhere else, an empty selector counts no pod.
    const bool hasSelector = !constraint.selector.requirements.empty() ||
        std::ranges::any_of(
            constraint.matchLabelKeys, [&](const std::string& key) { return pod.labels.contains(key); });
    for (const Pod& other : cluster.pods) {
        const auto node = cluster.nodes.find(other.node);
        if (hasSelector && node != cluster.nodes.end() && isEligible(node->second) &&
            ruleSelects(constraint, pod, other))
            ++podsByDomain[node->second.labels.at(constraint.topologyKey)];
    }
    const int targetCount = podsByDomain[target.labels.at(constraint.topologyKey)];
    int minCount = std::ssize(podsByDomain) < constraint.minDomains ? 0 : targetCount;
    for (const auto& [domain, count] : podsByDomain)
        minCount = std::min(minCount, count);
    return targetCount + (constraint.selector.matches(pod.labels) ? 1 : 0) - minCount <= constraint.maxSkew;
}

SeparationRule readSeparationRule(const ManifestField& field, bool isRequired)
{
    const ManifestField key = field["topologyKey"].required();
    return {.selector = readSelector(field["labelSelector"]),
        .topologyKey = field.isForLab() ? key.choice({hostnameLabel}) : key.text(),
        .isRequired = isRequired,
        .matchLabelKeys = field["matchLabelKeys"].textItems()};
}

SeparationRule readAffinityTerm(const ManifestField& field, bool isRequired)
{
    field.checkKeys({"labelSelector", "topologyKey"}, {"matchLabelKeys", "namespaces", "namespaceSelector"});
    auto term = readSeparationRule(field, isRequired);
    term.namespaces = field["namespaces"].textItems();
    term.namespaceSelector = readSelector(field["namespaceSelector"]);
    return term;
}

SeparationRule readSpreadConstraint(const ManifestField& field)
{
    field.checkKeys({"maxSkew", "topologyKey", "whenUnsatisfiable", "labelSelector"},
        {"matchLabelKeys", "minDomains", "nodeAffinityPolicy", "nodeTaintsPolicy"});
    auto constraint = readSeparationRule(
        field, field["whenUnsatisfiable"].required().choice({"DoNotSchedule", "ScheduleAnyway"}) == "DoNotSchedule");
    constraint.maxSkew = field["maxSkew"].required().number(1, 1, maxCount);
    constraint.minDomains = field["minDomains"].number(1, 1, maxCount);
    constraint.honorsNodeAffinity = field["nodeAffinityPolicy"].choice({"Honor", "Ignore"}) == "Honor";
    constraint.honorsTaints = field["nodeTaintsPolicy"].choice({"Ignore", "Honor"}) == "Honor";
    return constraint;
}

/// Reads the required node affinity terms, each combined with the nodeSelector.
std::vector<KubernetesSelector> readNodeTerms(const ManifestField& spec)
{
    const ManifestField affinity = spec["affinity"]["nodeAffinity"];
    affinity.checkKeys({requiredAffinityKey, preferredAffinityKey});
    std::vector<KubernetesSelector> terms;
    for (const ManifestField& term : affinity[requiredAffinityKey]["nodeSelectorTerms"].items())
        terms.push_back(readSelector(term));
    const auto common = KubernetesSelector::fromLabels(spec["nodeSelector"].textMap());
    for (KubernetesSelector& term : terms)
        term.requirements.append_range(common.requirements);
    if (terms.empty() && !common.requirements.empty())
        terms.push_back(common);
    return terms;
}

} // namespace

KubernetesNode& ClusterState::addNode(const std::string& name)
{
    return nodes.try_emplace(name, KubernetesNode{{{hostnameLabel, name}}}).first->second;
}

bool ClusterState::canSchedule(const Pod& pod, const std::string& node) const
{
    const SchedulingRules& rules = pod.scheduling;
    const KubernetesNode& target = nodes.at(node);
    const auto usesSamePort = [&](const Pod& other) {
        return other.node == node &&
            std::ranges::find_first_of(rules.hostPorts, other.scheduling.hostPorts) != rules.hostPorts.end();
    };
    if (!matchesNodeTerms(pod, target) || std::ranges::any_of(pods, usesSamePort)) // the kubelet checks these, too
        return false;
    if (!rules.nodeName.empty())
        return rules.nodeName == node;
    // The anti-affinity of a running pod also keeps new pods away.
    const auto conflicts = [&](const Pod& other) {
        const auto otherNode = nodes.find(other.node);
        return otherNode != nodes.end() &&
            (violatesAntiAffinity(pod, target, other, otherNode->second) ||
                violatesAntiAffinity(other, otherNode->second, pod, target));
    };
    return !target.isCordoned && std::ranges::none_of(pods, conflicts) &&
        std::ranges::all_of(rules.spread,
            [&](const auto& rule) { return !rule.isRequired || satisfiesSpread(*this, pod, target, rule); });
}

int ClusterState::countAvoidedPods(const Pod& pod, const std::string& node) const
{
    int count = 0;
    for (const auto* rules : {&pod.scheduling.antiAffinity, &pod.scheduling.spread})
        for (const SeparationRule& rule : *rules)
            for (const Pod& other : pods)
                count += other.node == node && ruleSelects(rule, pod, other) ? 1 : 0;
    return count;
}

SchedulingRules readSchedulingRules(const ManifestField& spec)
{
    spec["affinity"].checkKeys({"podAntiAffinity"}, {"nodeAffinity"});
    const ManifestField antiAffinity = spec["affinity"]["podAntiAffinity"];
    antiAffinity.checkKeys({requiredAffinityKey, preferredAffinityKey});
    spec["schedulerName"].choice({"default-scheduler", ""});
    SchedulingRules rules{.nodeTerms = readNodeTerms(spec), .nodeName = spec["nodeName"].text()};
    for (const ManifestField& term : antiAffinity[requiredAffinityKey].items())
        rules.antiAffinity.push_back(readAffinityTerm(term, true));
    for (const ManifestField& weighted : antiAffinity[preferredAffinityKey].items()) {
        weighted.checkKeys({"weight", "podAffinityTerm"});
        weighted["weight"].required().number(1, 1, 100);
        rules.antiAffinity.push_back(readAffinityTerm(weighted["podAffinityTerm"], false));
    }
    for (const ManifestField& constraint : spec["topologySpreadConstraints"].items())
        rules.spread.push_back(readSpreadConstraint(constraint));
    return rules;
}

} // namespace halab::k8s
