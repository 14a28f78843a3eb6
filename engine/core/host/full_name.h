#pragma once

// Looks up this machine's fully qualified domain name.

#include <string>

namespace halab {

/// Returns this machine's fully qualified domain name, found by a reverse lookup of its address. A name with a dot gets
/// a trailing dot: "mon1.example.org.". Falls back to the plain host name if there is no result within two seconds.
/// Prometheus derives its scrape offsets from this name (util/osutil/hostname.go).
std::string machineFqdn();

} // namespace halab
