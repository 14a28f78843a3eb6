#pragma once

// Assigns nodes to the columns of the topology diagram, from left to right in the direction of alert flow.

#include "exercise/cluster_view.h"

#include <cstddef>

namespace halab::lab {

struct Snapshot;

inline constexpr std::size_t columnCount = 6;
/// The diagram column for the second Alertmanager in a cluster of three. This column is to the right of the other two
/// Alertmanagers, so that the three form a triangle.
inline constexpr std::size_t triangleApexColumn = 4;

constexpr std::size_t columnOf(NodeKind kind)
{
    switch (kind) {
    case NodeKind::Target:
        return 0;
    case NodeKind::Prometheus:
        return 1;
    case NodeKind::Balancer:
        return 2;
    case NodeKind::Store: // Prometheus sends to both stores and Alertmanagers
    case NodeKind::Alertmanager:
        return 3;
    case NodeKind::Kubernetes:
    case NodeKind::Receiver:
        break;
    }
    return 5;
}

/// Returns true for a receiver that is scraped but never notified. It acts as an application and is drawn with the
/// targets.
bool actsAsScrapeTarget(const Snapshot& snapshot, const NodeView& node);

} // namespace halab::lab
