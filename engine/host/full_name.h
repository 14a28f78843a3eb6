#pragma once

// Looks up this machine's fully qualified domain name.

#include <string>

namespace halab {

/// Returns the first name from a reverse lookup of this machine's address, with a trailing dot if it contains a dot.
/// Falls back to the plain host name if there is no result within two seconds. Prometheus derives its scrape offsets
/// from this name (util/osutil/hostname.go).
std::string machineFqdn();

} // namespace halab
