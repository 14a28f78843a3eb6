#pragma once

// A load balancer for HTTP, as people put in front of their Alertmanagers: each request goes to one server, in turns;
// where that one cannot be reached, to the next. It knows nothing of what it carries.

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct BalancerOptions {
    std::string listenAddress = ":9093";
    std::vector<std::string> targets; ///< "alertmanager-1:9093", in the order of their turns
};

void bindFlags(Flags& flags, BalancerOptions& options);

std::unique_ptr<Node> makeBalancer(Host& host, BalancerOptions options);

} // namespace halab::lab
