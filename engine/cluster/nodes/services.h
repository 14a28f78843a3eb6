#pragma once

// Finds the endpoints that an Alertmanager sends notifications to, from its configuration and the program's defaults.

#include "host/address.h"

#include <string>
#include <vector>

namespace halab::lab {

struct NotificationEndpoint {
    std::string integration; ///< The type of the Alertmanager integration, such as "slack".
    Endpoint endpoint; ///< The host and port that the integration sends to, such as hooks.slack.com:443.
    std::vector<std::string> receivers = {}; ///< The names of the receivers that send there.
    std::vector<std::string> proxyHosts =
        {}; ///< The host of the proxy_url for each of `receivers`, or an empty string.
};

/// Returns the distinct hosts and ports to which an Alertmanager configuration sends notifications, in the order of its
/// receivers. Omits addresses that are stored in separate files. Returns an empty list if the configuration is invalid.
std::vector<NotificationEndpoint> notificationEndpointsOf(const std::string& alertmanagerYml);

} // namespace halab::lab
