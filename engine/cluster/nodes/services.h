#pragma once

// Where the messages of an Alertmanager go, by its configuration and the program's defaults.

#include "host/address.h"

#include <string>
#include <vector>

namespace halab::lab {

struct ServicePlace {
    std::string integration; ///< "slack"
    Endpoint place; ///< "hooks.slack.com", 443
};

/// Each place once, in the order of the receivers; none of a configuration that cannot be read. An address that stands
/// in a file of its own is not known.
std::vector<ServicePlace> servicesOf(const std::string& alertmanagerYml);

} // namespace halab::lab
