#pragma once

// Finds the endpoints that an Alertmanager sends notifications to, from its configuration and the program's defaults.

#include "host/address.h"

#include <string>
#include <vector>

namespace halab::lab {

struct NodeSpec;

struct NotificationEndpoint {
    std::string integration; ///< The type of the Alertmanager integration, such as "slack".
    Endpoint endpoint; ///< The host and port that the integration sends to, such as hooks.slack.com:443.
    std::vector<std::string> receivers = {}; ///< The names of the receivers that send there.
    std::vector<std::string> proxyHosts =
        {}; ///< The host of the proxy_url for each of `receivers`, or an empty string.
    bool isFromFile = false; ///< True if the URL stands in a file of its own, such as api_url_file.

    bool isMail() const { return integration == "email"; }
};

/// Returns the distinct hosts and ports to which an Alertmanager configuration sends notifications, in the order of its
/// receivers. Omits addresses that are stored in separate files. Returns an empty list if the configuration is invalid.
std::vector<NotificationEndpoint> notificationEndpointsOf(const std::string& alertmanagerYml);

/// Returns the endpoints of an Alertmanager's configuration, including the URLs in its other files.
std::vector<NotificationEndpoint> notificationEndpointsOf(const NodeSpec& alertmanager, const std::string& configPath);

/// Returns the absolute path of a file that the configuration at `configPath` names as `path`.
std::string resolveNodePath(const std::string& configPath, const std::string& path);

} // namespace halab::lab
