#pragma once

// Parses /etc/resolv.conf as Go's miekg/dns does.

#include "host/address.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::dns {

struct ResolvConf {
    std::vector<SocketAddress> servers;
    std::vector<std::string> searchDomains;
    int ndots = 1; ///< A name with at least this many dots is first tried without a search domain.

    /// Returns the fully qualified names to query for `name`, in order. Each ends with a dot.
    std::vector<std::string> candidateNames(const std::string& name) const;
};

ResolvConf parseResolvConf(std::string_view text);

} // namespace halab::dns
