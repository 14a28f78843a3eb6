#pragma once

// Creates harmless stand-ins for the secret files that a configuration refers to.

#include "base/yaml.h"
#include "cluster/nodes/services.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

struct SecretStandIns {
    std::map<std::string, std::string> files; ///< The contents, by the path on the node.
    std::vector<NotificationEndpoint> services; ///< Where the stand-in URLs and the OAuth token URLs lead.
};

/// Returns a stand-in for each file such as password_file or ca_file that `config` names.
SecretStandIns listSecretStandIns(const yaml::Node& config, const std::string& configPath);

} // namespace halab::lab
