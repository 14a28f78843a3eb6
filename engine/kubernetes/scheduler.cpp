#include "kubernetes/scheduler.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::k8s {

namespace {

const std::string requiredKey = "requiredDuringSchedulingIgnoredDuringExecution";
const std::string preferredKey = "preferredDuringSchedulingIgnoredDuringExecution";

std::optional<std::string_view> findLabel(const Labels& labels, const std::string& key)
{
    const auto found = labels.find(key);
    return found == labels.end() ? std::nullopt : std::optional<std::string_view>(found->second);
}

/// Returns whether a rule of the pod `owner` applies to the pod `other`.
bool ruleSelects(const SeparationRule& rule, const Pod& owner, const Pod& other)
{
    const auto isItsNamespace = [&](const std::string& name) { return mayBeSameNamespace(name, other.nameSpace); };
    const bool isInNamespace = rule.namespaces.empty() && !rule.namespaceSelector.isGiven
        ? isItsNamespace(owner.nameSpace)
        : std::ranges::any_of(rule.namespaces, isItsNamespace) ||
            rule.namespaceSelector.matchesNamespace(other.nameSpace);
    return isInNamespace && rule.selector.matches(other.labels) &&
        std::ranges::all_of(rule.matchLabelKeys, [&](const std::string& key) {
            return !owner.labels.contains(key) || findLabel(owner.labels, key) == findLabel(other.labels, key);
        });
}

bool matchesNodeTerms(const Pod& pod, const Node& node)
{
    const auto& terms = pod.scheduling.nodeTerms;
    return terms.empty() || std::ranges::any_of(terms, [&](const Selector& term) { return term.matches(node.labels); });
}

/// Returns whether a required anti-affinity term of `owner` forbids this placement of `other`.
bool repels(const Pod& owner, const Node& ownerNode, const Pod& other, const Node& otherNode)
{
    return std::ranges::any_of(owner.scheduling.antiAffinity, [&](const SeparationRule& term) {
        const auto domain = findLabel(ownerNode.labels, term.topologyKey);
        return term.isRequired && domain && domain == findLabel(otherNode.labels, term.topologyKey) &&
            ruleSelects(term, owner, other);
    });
}

bool satisfiesSpread(const ClusterState& cluster, const Pod& pod, const Node& target, const SeparationRule& constraint)
{
    // A node counts only if it has the topology labels of all required constraints.
    const auto counts = [&](const Node& node) {
        return (!constraint.honorsTaints || !node.isCordoned) &&
            (!constraint.honorsNodeAffinity || matchesNodeTerms(pod, node)) &&
            std::ranges::all_of(pod.scheduling.spread,
                [&](const auto& one) { return !one.isRequired || node.labels.contains(one.topologyKey); });
    };
    if (!counts(target))
        return false;
    std::map<std::string_view, int> podsByDomain;
    for (const auto& [name, node] : cluster.nodes)
        if (counts(node))
            podsByDomain.try_emplace(node.labels.at(constraint.topologyKey));
    // Unlike everywhere else, an empty selector counts no pod.
    const bool hasSelector = !constraint.selector.requirements.empty() ||
        std::ranges::any_of(
            constraint.matchLabelKeys, [&](const std::string& key) { return pod.labels.contains(key); });
    for (const Pod& other : cluster.pods) {
        const auto node = cluster.nodes.find(other.node);
        if (hasSelector && node != cluster.nodes.end() && counts(node->second) && ruleSelects(constraint, pod, other))
            ++podsByDomain[node->second.labels.at(constraint.topologyKey)];
    }
    const int here = podsByDomain[target.labels.at(constraint.topologyKey)];
    int fewest = std::ssize(podsByDomain) < constraint.minDomains ? 0 : here;
    for (const auto& [domain, count] : podsByDomain)
        fewest = std::min(fewest, count);
    return here + (constraint.selector.matches(pod.labels) ? 1 : 0) - fewest <= constraint.maxSkew;
}

SeparationRule readRule(const Field& field, bool isRequired)
{
    const Field key = field["topologyKey"].required();
    return {.selector = readSelector(field["labelSelector"]),
        .topologyKey = field.isForLab() ? key.choice({hostnameLabel}) : key.text(),
        .isRequired = isRequired,
        .matchLabelKeys = field["matchLabelKeys"].textItems()};
}

SeparationRule readAffinityTerm(const Field& field, bool isRequired)
{
    field.knows({"labelSelector", "topologyKey"}, {"matchLabelKeys", "namespaces", "namespaceSelector"});
    auto term = readRule(field, isRequired);
    term.namespaces = field["namespaces"].textItems();
    term.namespaceSelector = readSelector(field["namespaceSelector"]);
    return term;
}

SeparationRule readSpreadConstraint(const Field& field)
{
    field.knows({"maxSkew", "topologyKey", "whenUnsatisfiable", "labelSelector"},
        {"matchLabelKeys", "minDomains", "nodeAffinityPolicy", "nodeTaintsPolicy"});
    auto constraint = readRule(
        field, field["whenUnsatisfiable"].required().choice({"DoNotSchedule", "ScheduleAnyway"}) == "DoNotSchedule");
    constraint.maxSkew = field["maxSkew"].required().number(1, 1, maxCount);
    constraint.minDomains = field["minDomains"].number(1, 1, maxCount);
    constraint.honorsNodeAffinity = field["nodeAffinityPolicy"].choice({"Honor", "Ignore"}) == "Honor";
    constraint.honorsTaints = field["nodeTaintsPolicy"].choice({"Ignore", "Honor"}) == "Honor";
    return constraint;
}

/// Reads the required node affinity terms, each combined with the nodeSelector.
std::vector<Selector> readNodeTerms(const Field& spec)
{
    const Field affinity = spec["affinity"]["nodeAffinity"];
    affinity.knows({requiredKey, preferredKey});
    std::vector<Selector> terms;
    for (const Field& term : affinity[requiredKey]["nodeSelectorTerms"].items())
        terms.push_back(readSelector(term));
    const auto common = Selector::ofLabels(spec["nodeSelector"].texts());
    for (Selector& term : terms)
        term.requirements.insert(term.requirements.end(), common.requirements.begin(), common.requirements.end());
    if (terms.empty() && !common.requirements.empty())
        terms.push_back(common);
    return terms;
}

} // namespace

Node& ClusterState::addNode(const std::string& name)
{
    return nodes.try_emplace(name, Node{{{hostnameLabel, name}}}).first->second;
}

bool ClusterState::canSchedule(const Pod& pod, const std::string& node) const
{
    const SchedulingRules& rules = pod.scheduling;
    const Node& target = nodes.at(node);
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
        const auto its = nodes.find(other.node);
        return its != nodes.end() &&
            (repels(pod, target, other, its->second) || repels(other, its->second, pod, target));
    };
    return !target.isCordoned && std::ranges::none_of(pods, conflicts) &&
        std::ranges::all_of(
            rules.spread, [&](const auto& one) { return !one.isRequired || satisfiesSpread(*this, pod, target, one); });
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

SchedulingRules readSchedulingRules(const Field& spec)
{
    spec["affinity"].knows({"podAntiAffinity"}, {"nodeAffinity"});
    const Field antiAffinity = spec["affinity"]["podAntiAffinity"];
    antiAffinity.knows({requiredKey, preferredKey});
    spec["schedulerName"].choice({"default-scheduler", ""});
    SchedulingRules rules{.nodeTerms = readNodeTerms(spec), .nodeName = spec["nodeName"].text()};
    for (const Field& term : antiAffinity[requiredKey].items())
        rules.antiAffinity.push_back(readAffinityTerm(term, true));
    for (const Field& weighted : antiAffinity[preferredKey].items()) {
        weighted.knows({"weight", "podAffinityTerm"});
        weighted["weight"].required().number(1, 1, 100);
        rules.antiAffinity.push_back(readAffinityTerm(weighted["podAffinityTerm"], false));
    }
    for (const Field& constraint : spec["topologySpreadConstraints"].items())
        rules.spread.push_back(readSpreadConstraint(constraint));
    return rules;
}

} // namespace halab::k8s
