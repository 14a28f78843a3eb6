#pragma once

// Extracts the containers and meta labels of pods, for the pod, endpoints and endpointslice roles.

#include "prometheus/discovery/kubernetes/labels.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::prometheus::kubernetes {

struct ContainerPort {
    std::uint16_t number = 0;
    std::string name, protocol;
};

struct Container {
    std::string name, image, id;
    bool isInit = false; ///< an init container, which may be a sidecar
    std::vector<ContainerPort> ports;
};

std::vector<Container> containersOf(const json::Value& pod, bool withInit);

MetaLabels podLabels(const json::Value& pod);
MetaLabels containerLabels(const Container& container);
MetaLabels portLabels(const ContainerPort& port);

/// Returns `value` as a port number, or 0 if it is not a valid port.
std::uint16_t portIn(const json::Value& value);

} // namespace halab::prometheus::kubernetes
