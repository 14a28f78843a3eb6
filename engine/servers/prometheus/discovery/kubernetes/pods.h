#pragma once

// Extracts the containers and meta labels of pods, for the pod, endpoints and endpointslice roles.

#include "prometheus/discovery/kubernetes/labels.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::prometheus::kubernetes {

struct DiscoveredPort {
    std::uint16_t number = 0;
    std::string name, protocol;
};

struct DiscoveredContainer {
    std::string name, image, id;
    bool isInit = false; ///< an init container, which may be a sidecar
    std::vector<DiscoveredPort> ports;
};

std::vector<DiscoveredContainer> containersOf(const json::Value& pod, bool includeInitContainers);

MetaLabels podLabels(const json::Value& pod);
MetaLabels containerLabels(const DiscoveredContainer& container);
MetaLabels portLabels(const DiscoveredPort& port);

/// Returns `value` as a port number, or 0 if it is not a valid port.
std::uint16_t toPortNumber(const json::Value& value);

} // namespace halab::prometheus::kubernetes
