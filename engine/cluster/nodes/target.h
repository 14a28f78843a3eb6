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
    Duration responseDelay{}; ///< simulates a slow target
    long long responseStatus = 200; ///< an error status simulates a failing target
    std::vector<std::string> extraSeries; ///< each is exposed with the value 1, such as app_ok{zone="a"}
    long long requestsPerSecond = 0; ///< the rate of app_requests_total; 0 omits the counter
};

void bindFlags(Flags& flags, TargetOptions& options);

std::unique_ptr<Node> makeTarget(Host& host, TargetOptions options);

} // namespace halab::lab
