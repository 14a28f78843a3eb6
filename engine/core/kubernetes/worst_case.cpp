#include "kubernetes/worst_case.h"

#include "kubernetes/scheduler.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::k8s {

namespace {

constexpr std::size_t assumedZoneCount = 3, maxZoneCount = 26, maxNamedValues = 50;

/// Simplifies the pod's scheduling rules so that they use only the hostname and zone labels. Any other topology key is
/// treated as the hostname, because a different rack or region implies a different node.
void normalizeTopology(Pod& pod)
{
    const auto isZone = [](const std::string& key) {
        return key == zoneLabel || key == "failure-domain.beta.kubernetes.io/zone";
    };
    for (auto* rules : {&pod.scheduling.antiAffinity, &pod.scheduling.spread})
        for (SeparationRule& rule : *rules)
            rule.topologyKey = isZone(rule.topologyKey) ? zoneLabel : hostnameLabel;
    for (KubernetesSelector& term : pod.scheduling.nodeTerms) {
        std::erase_if(term.requirements, [&](const auto& requirement) {
            return requirement.values.empty() || (!isZone(requirement.key) && requirement.key != hostnameLabel);
        });
        for (auto& requirement : term.requirements)
            requirement.key = isZone(requirement.key) ? zoneLabel : hostnameLabel;
    }
}

/// Returns the values of the node label `key` that the pod accepts, at most `maxNamedValues`. Returns an empty set if
/// the pod is not limited to a list of values.
std::set<std::string> allowedValues(const Pod& pod, const std::string& key)
{
    if (key == hostnameLabel && !pod.scheduling.nodeName.empty())
        return {pod.scheduling.nodeName};
    std::set<std::string> values;
    for (const KubernetesSelector& term : pod.scheduling.nodeTerms) {
        const auto limit = std::ranges::find_if(term.requirements,
            [&](const auto& requirement) { return requirement.key == key && !requirement.isNegated; });
        if (limit == term.requirements.end())
            return {};
        for (const auto& value : limit->values)
            if (values.size() < maxNamedValues)
                values.insert(value);
    }
    return values;
}

bool requiresZones(const SeparationRule& rule) { return rule.isRequired && rule.topologyKey == zoneLabel; }

/// A hypothetical Kubernetes cluster for computing the worst-case pod placement. It gains nodes as pods are scheduled,
/// so that each zone always has one empty node.
class AssumedCluster {
public:
    explicit AssumedCluster(std::vector<Pod> pods)
        : m_pods(std::move(pods))
    {
        std::ranges::for_each(m_pods, normalizeTopology);
        const auto zones = chooseZones();
        for (const Pod& pod : m_pods) {
            const auto ownZones = allowedValues(pod, zoneLabel);
            const auto choices = ownZones.empty() ? zones : std::vector(ownZones.begin(), ownZones.end());
            for (const auto& name : allowedValues(pod, hostnameLabel))
                if (m_namedNodes.insert(name).second)
                    addNode(name, dependsOnZone(pod) ? choices[(m_namedNodes.size() - 1) % choices.size()] : "");
        }
        addSpareNode("");
        for (const auto& zone : zones)
            addSpareNode(zone);
    }

    std::vector<PodPlacement> placeAll()
    {
        std::vector<PodPlacement> placements;
        placements.reserve(m_pods.size());
        for (const Pod& pod : m_pods)
            placements.push_back(place(pod));
        return placements;
    }

    bool fitAllOnOneNode()
    {
        const bool needsZone = std::ranges::any_of(m_pods, [&](const Pod& pod) { return dependsOnZone(pod); });
        const auto candidates = m_nodeOrder;
        for (const auto& node : candidates) // a spread constraint compares with the emptiest node
            addSpareNode(zoneOf(node));
        return std::ranges::any_of(candidates, [&](const std::string& node) {
            m_state.pods.clear();
            return (!needsZone || !zoneOf(node).empty()) &&
                std::ranges::all_of(m_pods, [&](const Pod& pod) { return tryBind(pod, node); });
        });
    }

private:
    /// Returns the zones of the assumed cluster. Starts with the zones named by the pods. Adds "zone-a", "zone-b" and
    /// so on if the pods' rules need more zones.
    std::vector<std::string> chooseZones() const
    {
        std::set<std::string> named;
        std::size_t count = 0, exclusivePods = 0;
        for (const Pod& pod : m_pods) {
            named.merge(allowedValues(pod, zoneLabel));
            exclusivePods += std::ranges::any_of(pod.scheduling.antiAffinity, requiresZones) ? 1 : 0;
            for (const SeparationRule& rule : pod.scheduling.spread)
                if (requiresZones(rule))
                    count = std::max(
                        count, rule.minDomains > 1 ? static_cast<std::size_t>(rule.minDomains) : assumedZoneCount);
        }
        count = std::min(std::max(count, exclusivePods > 0 ? m_pods.size() : 0), maxZoneCount);
        std::vector<std::string> zones(named.begin(), named.end());
        for (char letter = 'a'; zones.size() < count; ++letter)
            if (auto name = std::string("zone-") + letter; !named.contains(name))
                zones.push_back(std::move(name));
        return zones;
    }

    bool dependsOnZone(const Pod& pod) const
    {
        return !allowedValues(pod, zoneLabel).empty() || std::ranges::any_of(m_pods, [&](const Pod& owner) {
            const auto concernsPod = [&](const SeparationRule& rule) {
                return requiresZones(rule) && (&owner == &pod || rule.selector.matches(pod.labels));
            };
            return std::ranges::any_of(owner.scheduling.antiAffinity, concernsPod) ||
                std::ranges::any_of(owner.scheduling.spread, concernsPod);
        });
    }

    std::string zoneOf(const std::string& node) const
    {
        const Labels& labels = m_state.nodes.at(node).labels;
        return labels.contains(zoneLabel) ? labels.at(zoneLabel) : "";
    }

    void addNode(const std::string& name, const std::string& zone)
    {
        KubernetesNode& node = m_state.addNode(name);
        node.isCordoned = true;
        if (!zone.empty())
            node.labels[zoneLabel] = zone;
        m_nodeOrder.push_back(name);
    }

    /// Adds an empty node to `zone`. Its name contains a space, so that it cannot collide with a real hostname.
    void addSpareNode(const std::string& zone) { addNode("spare " + std::to_string(m_nodeOrder.size()), zone); }

    bool tryBind(const Pod& pod, const std::string& node)
    {
        m_state.nodes.at(node).isCordoned = false;
        const bool fits = m_state.canSchedule(pod, node);
        m_state.nodes.at(node).isCordoned = true;
        if (fits)
            m_state.pods.emplace_back(pod).node = node;
        return fits;
    }

    PodPlacement place(const Pod& pod)
    {
        const auto hosts = allowedValues(pod, hostnameLabel), zones = allowedValues(pod, zoneLabel);
        const bool needsZone = dependsOnZone(pod);
        std::vector<std::string> candidates(hosts.begin(), hosts.end());
        for (const auto& node : m_nodeOrder)
            if (hosts.empty() && !m_namedNodes.contains(node) && zoneOf(node).empty() != needsZone &&
                (zones.empty() || zones.contains(zoneOf(node))))
                candidates.push_back(node);
        std::ranges::stable_sort(
            candidates, {}, [&](const std::string& node) { return zoneOf(node); }); // fill one zone first
        const auto bound =
            std::ranges::find_if(candidates, [&](const std::string& node) { return tryBind(pod, node); });
        const std::string& node = bound == candidates.end() ? candidates.front() : *bound;
        return {.node = hosts.empty() ? nameSpareNode(node) : node,
            .zone = zoneOf(node),
            .isNodePinned = hosts.size() == 1,
            .isZonePinned = zones.size() == 1,
            .isPending = bound == candidates.end()};
    }

    /// Returns the display name, such as "node-1", of a spare (initially empty) Kubernetes node. Nodes are numbered in
    /// order of first use. The first call for `node` also adds a new spare node to its zone.
    std::string nameSpareNode(const std::string& node)
    {
        auto& name = m_displayNames[node];
        if (name.empty())
            addSpareNode(zoneOf(node));
        while (name.empty() || m_namedNodes.contains(name))
            name = "node-" + std::to_string(++m_lastNumber);
        return name;
    }

    std::vector<Pod> m_pods;
    ClusterState m_state;
    std::vector<std::string> m_nodeOrder; ///< The nodes in the order in which they were added.
    /// The Kubernetes nodes that at least one pod requests by name.
    std::set<std::string> m_namedNodes;
    std::map<std::string, std::string> m_displayNames;
    int m_lastNumber = 0;
};

} // namespace

std::vector<PodPlacement> placeTogether(std::vector<Pod> pods) { return AssumedCluster(std::move(pods)).placeAll(); }

bool canShareNode(std::vector<Pod> pods) { return AssumedCluster(std::move(pods)).fitAllOnOneNode(); }

} // namespace halab::k8s
