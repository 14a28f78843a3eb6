#pragma once

// Adds and removes links by editing the files and flags of the nodes. Comments and formatting are preserved. An edit
// of a file applies to all nodes that share it.

#include "base/result.h"
#include "cluster/design/design_links.h"

namespace halab::lab {

/// Returns `nodes` with `link` configured. For a link to a receiver, `matchers` selects its alerts; see
/// DesignEdit::matchers. Errors are user-facing.
Result<std::vector<NodeSpec>> withLinkAdded(
    std::vector<NodeSpec> nodes, const DesignLink& link, const std::string& matchers = {});

/// Returns `nodes` without `link`. Gossip joins all members, so removing a gossip link takes `link.to` out of its
/// cluster. If the link comes from service discovery, the error has the file and line of that setting.
Result<std::vector<NodeSpec>> withLinkRemoved(std::vector<NodeSpec> nodes, const DesignLink& link);

} // namespace halab::lab
