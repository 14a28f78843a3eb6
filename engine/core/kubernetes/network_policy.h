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
        /// True if the peer is an `ipBlock`. Such a peer matches no pod, because HA Lab's Kubernetes model has no IP
        /// addresses.
        bool isIpBlock = false;
    };
    /// One entry of a rule's `ports` list. It is either a numeric range, or a named port that is looked up on the
    /// destination pod by name and protocol.
    struct Port {
        std::string protocol, name;
        int first = 1, last = maxPort;
        int line = 0, column = 0;

        bool covers(const Pod& destination, int number) const;
    };
    struct Rule {
        /// The sources or destinations whose traffic the rule allows. If empty, all peers match.
        std::vector<Peer> peers;
        std::vector<Port> ports; ///< The destination ports that the rule allows. If empty, all ports are allowed.
    };
    /// The rules for one traffic direction, ingress or egress. std::nullopt if the policy does not restrict that
    /// direction.
    using Rules = std::optional<std::vector<Rule>>;

    std::string nameSpace;
    KubernetesSelector pods;
    Rules ingress, egress;

    bool selects(const Pod& pod) const
    {
        return mayBeSameNamespace(nameSpace, pod.nameSpace) && pods.matches(pod.labels);
    }
};

NetworkPolicy readNetworkPolicy(const ManifestField& spec, const std::string& nameSpace = {});

/// Reads the `protocol` field (TCP, UDP or SCTP) of a container port or a NetworkPolicy port.
std::string readProtocol(const ManifestField& port);

/// Returns whether traffic may leave `from` and enter `to`. `from` is nullptr for a sender that is not a pod.
bool allowsTraffic(
    const std::vector<NetworkPolicy>& policies, const Pod* from, const Pod& to, const std::string& protocol, int port);

} // namespace halab::k8s
