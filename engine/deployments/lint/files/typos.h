#pragma once

// Recognizes typing mistakes in configuration keys.

#include <string_view>

namespace halab::lint {

/// Returns true if `key` is a common key of prometheus.yml, alertmanager.yml or a rule file with one typing mistake, or
/// with capitals or hyphens in place of underscores. No later release will accept such a key.
bool isMistypedKey(std::string_view key);

} // namespace halab::lint
