#pragma once

// Creates harmless mocks for the secret files that a configuration refers to.

#include "base/yaml.h"
#include "cluster/nodes/services.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

struct SecretMocks {
    std::map<std::string, std::string> files; ///< The contents, by the path on the node.
    std::vector<NotificationEndpoint> services; ///< Where the mock URLs and the OAuth token URLs lead.
};

/// Returns a mock for each file such as password_file or ca_file that `config` names.
SecretMocks listSecretMocks(const yaml::Node& config, const std::string& configPath);

} // namespace halab::lab
