#pragma once

// Lists the settings of a server in one form for all platforms, so that the proof can compare a copy with its original.

#include "pairing/draft.h"

#include <map>
#include <string>

namespace halab::pairing {

struct ServerSettings {
    /// By a name such as "--web.route-prefix", "$TZ" or "/etc/prometheus". It leaves out what a copy must have of its
    /// own: the name, the addresses, the data, the peers and the replica label.
    std::map<std::string, std::string> values = {};
    /// The paths in a Compose service that lead to a volume or to a folder of the machine, except for its data.
    std::vector<std::string> sharedMounts = {};
};

/// Returns the settings of each member of `draft`, in their order.
std::vector<ServerSettings> readServerSettings(const PairDraft& draft);

} // namespace halab::pairing
