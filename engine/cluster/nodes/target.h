#pragma once

// What a Prometheus scrapes where the real program cannot run: it answers each path with a few metrics of its own, so
// that `up` is 1 as long as it runs.

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct TargetOptions {
    std::string listenAddress = ":8080";
    Duration answerDelay{}; ///< one that is slow
    long long answerStatus = 200; ///< one that is ill
    std::vector<std::string> series; ///< that it has besides its own, each with the value 1: app_ok{zone="a"}
    long long requestsPerSecond = 0; ///< by which app_requests_total grows; 0 = there is no such counter
};

void bindFlags(Flags& flags, TargetOptions& options);

std::unique_ptr<Node> makeTarget(Host& host, TargetOptions options);

} // namespace halab::lab
