#pragma once

// The addresses of an export that do not work yet. The simulated trial has mocks for them, so it must be told.

#include <map>
#include <set>
#include <string>

namespace halab::exports {

struct TrialPlan {
    /// The receivers whose address is dead or still to be filled in, each with a sentence that says so.
    std::map<std::string, std::string> unreachableReceivers = {};
    std::set<std::string> unfilledAddresses = {}; ///< Addresses of the input that the user still has to replace.
    /// Those of `unfilledAddresses` that real servers have used, unlike the names of a lab's nodes. The trial does not
    /// vouch for what needs one, although a mock would answer.
    std::set<std::string> brokenAddresses = {};
    std::map<std::string, std::string> brokenReceivers = {}; ///< Those at such an address, each with a sentence.
    /// The URLs at the lab's webhook that the user has yet to replace. The trial assumes outside services for them.
    std::set<std::string> labHeartbeatUrls = {}, labNotificationUrls = {};
};

} // namespace halab::exports
