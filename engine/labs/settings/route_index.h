#pragma once

// Routes many alerts through a tree with many routes. It skips the routes that ask for another value of a label, so
// the time does not grow with the product of both numbers.

#include "model/labels.h"
#include "settings/alertmanager_setup.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace halab::deploy {

/// Must not outlive the routes.
class RouteIndex {
public:
    explicit RouteIndex(const DeployedRoute& root);

    /// Returns the children of `parent` that may match `labels`, in their order. If `isKnown` is set, any value may be
    /// that of a label for which it returns false.
    std::vector<const DeployedRoute*> findCandidates(const DeployedRoute& parent, const model::Labels& labels,
        const std::function<bool(const std::string&)>& isKnown = {}) const;
    /// Returns the same as AlertmanagerSetup::matchingRoutes().
    std::vector<const DeployedRoute*> match(const model::Labels& labels) const;

private:
    using RouteList = std::vector<const DeployedRoute*>;
    /// The children of one route.
    struct Children {
        /// By the name and the value of their first matcher of equality.
        std::map<std::string, std::map<std::string, RouteList, std::less<>>> byLabel;
        RouteList others;
    };

    const DeployedRoute* m_root;
    std::map<const DeployedRoute*, Children> m_children;
};

/// Returns the routes below `root` that take an alert. `index` may be nullptr, which is faster for a single alert.
std::vector<const DeployedRoute*> matchRoutes(
    const DeployedRoute& root, const model::Labels& labels, const RouteIndex* index);

} // namespace halab::deploy
