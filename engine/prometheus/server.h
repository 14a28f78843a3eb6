#pragma once

// A Prometheus: everything of one node joined (cmd/prometheus/main.go).

#include "host/host.h"
#include "host/node.h"
#include "prometheus/flags/options.h"

#include <map>
#include <memory>

namespace halab::prometheus {

/// What the program does before anything else: with a configuration file that cannot be loaded it ends with exit code 2.
/// The error is in the log.
Status checkConfigFile(Host& host, const Options& options);

std::unique_ptr<Node> makeServer(Host& host, Options options);

/// Makes `node` send an alert as if one of its rules had produced it: with its external labels and relabelling, to the
/// Alertmanagers that it has discovered. Returns false if there are none, or if `node` is not a server from makeServer().
bool injectAlert(Node& node, const std::map<std::string, std::string>& labels, Time startsAt, Time endsAt, bool isResolved);

} // namespace halab::prometheus
