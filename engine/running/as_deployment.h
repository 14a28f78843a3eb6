#pragma once

// A running cluster as the deployment that the linter's rules and the builder of clusters take. A place in it is the
// page on which the server shows the same: "http://prometheus-1:9090/config".

#include "deploy/deployment.h"
#include "running/discovery.h"
#include "running/facts.h"
#include "running/observation.h"

namespace halab::running {

/// Its servers have the names of the observation's. What the APIs do not tell stays unknown: an Alertmanager's flags,
/// where a server keeps its data, by which other names it is known. Who could not be asked is left out. All
/// of that is among its gaps, and so are the servers that others name and that stayed `unasked`.
deploy::Deployment asDeployment(const Observation& observation, const std::vector<Further>& unasked = {});

/// One server of it with its gaps, with facts that somebody may have changed.
deploy::Server serverOf(const SeenServer& seen, const Facts& facts);

} // namespace halab::running
