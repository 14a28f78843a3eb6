#pragma once

// Lists the links that the files and flags of a cluster configure, and those that the user could add.

#include "exercise/cluster_view.h"
#include "exercise/design_edit.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// A link that the node `from` has in its files or flags. A gossip link has no direction.
struct DesignLink {
    std::string from, to;
    LinkLayer layer = LinkLayer::Scrape;

    bool touches(const std::string& node) const { return from == node || to == node; }
    bool operator==(const DesignLink& other) const;
};

/// Returns the edit with the verb DesignEdit::link or DesignEdit::unlink for `link`.
DesignEdit makeLinkEdit(const char* verb, const DesignLink& link);
/// Returns the link that `edit` names, or std::nullopt if it has no valid layer.
std::optional<DesignLink> linkOfEdit(const DesignEdit& edit);

/// Returns the configured links, including those with a wrong port. Alertmanagers are linked if their peer flags
/// connect them, directly or not.
std::vector<DesignLink> listDesignLinks(const std::vector<NodeSpec>& nodes);
/// Returns the links that `node` could have and lacks. A link with a wrong port counts as lacking. Of the links to one
/// node, the likeliest comes first.
std::vector<DesignLink> listPossibleLinks(const std::vector<NodeSpec>& nodes, const std::string& node);
/// Returns a translated sentence that tells the user why no link can be drawn between these two nodes. Returns an empty
/// string if their kinds give no reason.
std::string explainImpossibleLink(const NodeSpec& first, const NodeSpec& second);

/// Returns the other nodes that use the same file as `node` does at `path`.
std::vector<std::string> findNodesSharingFile(
    const std::vector<NodeSpec>& nodes, const NodeSpec& node, const std::string& path);

/// An address in a node's files or flags at which no node of the cluster listens.
struct DeadAddress {
    std::string node, address;

    bool operator==(const DeadAddress&) const = default;
};
std::vector<DeadAddress> findDeadAddresses(const std::vector<NodeSpec>& nodes);

} // namespace halab::lab
