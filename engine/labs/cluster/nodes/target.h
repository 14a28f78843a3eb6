#pragma once

// A scrape target that stands in for an application that cannot run in a lab. It serves a few metrics at every path, so
// that `up` is 1 while it runs.

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct TargetOptions {
    std::string listenAddress = ":8080";
    Duration responseDelay{}; ///< The delay before each response to a scrape, to simulate a slow target.
    /// HTTP status of the responses to scrapes. An error status simulates a failing target.
    long long responseStatus = 200;
    /// Additional series that the target exposes, such as app_ok{zone="a"}. Each has the value 1.
    std::vector<std::string> extraSeries;
    long long requestsPerSecond = 0; ///< the rate of app_requests_total; 0 omits the counter
};

void bindFlags(Flags& flags, TargetOptions& options);

std::unique_ptr<Node> makeTarget(Host& host, TargetOptions options);

} // namespace halab::lab
