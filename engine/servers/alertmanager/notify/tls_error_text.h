#pragma once

// Adapts TLS error messages to the emulated release.

#include "alertmanager/traits.h"

#include <string>

namespace halab::alertmanager {

/// Rewords an error about a server certificate or the files of a tls_config for the given release. `text` has the
/// wording of 0.25: `unable to load specified CA cert F: open F: no such file or directory`.
std::string rewordTlsError(const Traits& traits, std::string text);

} // namespace halab::alertmanager
