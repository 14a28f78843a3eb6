#pragma once

// Finds the alerts that an edit of a design takes from their receivers.

#include "convert/design_routing.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::convert {

/// Some alerts of a AlertRouting: the indices into RoutedRule::alerts, by the index of their rule.
using AlertSelection = std::map<std::size_t, std::set<std::size_t>>;

struct RoutingLoss {
    std::string receiver; ///< Its name after the edit.
    std::set<std::string> remainingReceivers; ///< Who gets these alerts after the edit.
    AlertSelection alerts; ///< Refers to the routing before the edit.
    /// True if they only leave the route of all other alerts for another receiver, which is the purpose of a new route.
    bool isExpected = false;
};

/// Returns the losses, the unexpected ones first. An alert is not lost if its rule or its target has been removed. One
/// rule, one job and one receiver may have been renamed.
std::vector<RoutingLoss> findRoutingLosses(const exports::AlertRouting& before, const exports::AlertRouting& after);

} // namespace halab::convert
