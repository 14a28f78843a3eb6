#pragma once

// A round-robin HTTP load balancer, like those that people put in front of their Alertmanagers. If a server is
// unreachable, it tries the next one. It does not inspect the requests.

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct BalancerOptions {
    std::string listenAddress = ":9093";
    std::vector<std::string> targets; ///< The backend addresses, such as "alertmanager-1:9093", in round-robin order.
};

void bindFlags(Flags& flags, BalancerOptions& options);

std::unique_ptr<Node> makeBalancer(Host& host, BalancerOptions options);

} // namespace halab::lab
