#pragma once

// NetworkPolicies, as kubernetes.io/docs/concepts/services-networking/network-policies describes them.

#include "kubernetes/pod.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::k8s {

struct NetworkPolicy {
    struct Peer {
        KubernetesSelector pods = {}, namespaces = {};
        bool isIpBlock = false; ///< Matches nothing here, because the model has no addresses.
    };
    /// A range of ports, or the destination pod's port with this name and protocol.
    struct Port {
        std::string protocol, name;
        int first = 1, last = maxPort;
        int line = 0, column = 0;

        bool covers(const Pod& destination, int number) const;
    };
    struct Rule {
        std::vector<Peer> peers; ///< If empty, all peers match.
        std::vector<Port> ports; ///< If empty, all ports match.
    };
    using Rules = std::optional<std::vector<Rule>>; ///< std::nullopt if the policy does not restrict that direction.

    std::string nameSpace;
    KubernetesSelector pods;
    Rules ingress, egress;

    bool selects(const Pod& pod) const
    {
        return mayBeSameNamespace(nameSpace, pod.nameSpace) && pods.matches(pod.labels);
    }
};

NetworkPolicy readNetworkPolicy(const ManifestField& spec, const std::string& nameSpace = {});

/// Reads the `protocol` of a port of a container or a policy.
std::string readProtocol(const ManifestField& port);

/// Returns whether traffic may leave `from` and enter `to`. `from` is nullptr for a sender that is not a pod.
bool allowsTraffic(
    const std::vector<NetworkPolicy>& policies, const Pod* from, const Pod& to, const std::string& protocol, int port);

} // namespace halab::k8s
