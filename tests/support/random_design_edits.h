#pragma once

// Chooses random gestures of the cluster editor, and the clusters to try them on.

#include "cluster/design/design_links.h"
#include "convert/cluster.h"
#include "deploy/sources/source.h"
#include "support/examples.h"

#include <array>
#include <random>

namespace halab::test {

inline constexpr std::array editedClusterNames{"empty", "pair", "compose", "debian", "kubernetes"};

/// Returns one of editedClusterNames. The last three are imported deployments.
inline Result<convert::ClusterFiles> makeEditedCluster(const std::string& name)
{
    if (name == "empty" || name == "pair")
        return name == "empty" ? convert::buildEmptyCluster() : convert::buildCluster({.machines = 2});
    return convert::makeClusterFiles(deploy::readDeployment(examples::filesForTarget(name)).deployment, name);
}

/// Returns an edit that the editor could offer for `cluster`. It may still be refused.
inline halab::lab::DesignEdit randomDesignEdit(const halab::lab::Exercise& cluster, std::mt19937& random)
{
    using halab::lab::DesignEdit;
    const auto pick = [&](const auto& items) { return items[random() % items.size()]; };
    constexpr std::array kinds{"prometheus", "alertmanager", "receiver", "target", "store", "balancer"};
    constexpr std::array matchers{"", "", "severity=\"page\"", "team=~\"a|b: #c\", x!=y"};
    DesignEdit addition{.verb = DesignEdit::addNode, .name = pick(kinds)};
    if (cluster.nodes.size() < 3)
        return addition;
    const std::string node = pick(cluster.nodes).name;
    const auto possible = halab::lab::listPossibleLinks(cluster.nodes, node),
               existing = halab::lab::listDesignLinks(cluster.nodes);
    std::vector<DesignEdit> edits{addition, {.verb = DesignEdit::remove, .name = node},
        {.verb = DesignEdit::replicate, .name = node}, {.verb = DesignEdit::addMachine},
        {.verb = DesignEdit::rename, .name = node, .to = "name-" + std::to_string(random() % 20)},
        {.verb = DesignEdit::swap, .name = node, .to = pick(cluster.nodes).name}};
    if (!cluster.site.machines.empty()) {
        edits.push_back({.verb = DesignEdit::move, .name = node, .to = pick(cluster.site.machines).name});
        edits.push_back({.verb = DesignEdit::spread, .name = pick(cluster.site.machines).name});
    }
    for (int i = 0; i < 6 && !possible.empty(); ++i)
        edits.emplace_back(halab::lab::makeLinkEdit(DesignEdit::link, pick(possible))).matchers = pick(matchers);
    for (int i = 0; i < 4 && !existing.empty(); ++i)
        edits.push_back(halab::lab::makeLinkEdit(DesignEdit::unlink, pick(existing)));
    return pick(edits);
}

} // namespace halab::test
