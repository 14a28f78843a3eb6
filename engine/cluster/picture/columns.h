#pragma once

// Nodes stand in columns from left to right, as alerts go.

#include "exercise/cluster_view.h"

#include <cstddef>

namespace halab::lab {

struct Snapshot;

inline constexpr std::size_t columnCount = 5;

constexpr std::size_t columnOf(NodeKind kind)
{
    switch (kind) {
    case NodeKind::Target:
        return 0;
    case NodeKind::Prometheus:
        return 1;
    case NodeKind::Balancer:
        return 2;
    case NodeKind::Store: // the Prometheus servers send to both
    case NodeKind::Alertmanager:
        return 3;
    case NodeKind::Kubernetes:
    case NodeKind::Receiver:
        break;
    }
    return 4;
}

/// What is scraped and never notified is an app, whatever program plays it. It stands with the targets.
bool isApp(const Snapshot& snapshot, const NodeView& node);

} // namespace halab::lab
