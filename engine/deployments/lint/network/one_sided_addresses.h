#pragma once

// Finds the scrape targets and receivers that only one of two replicas reaches, because they share a configuration but
// run on different machines. Used by the lint rules for addresses.

#include "lint/deployment_view.h"

#include <vector>

namespace halab::lint {

struct OneSidedAddress {
    enum class Reason {
        OwnMachine, ///< The address means the machine of whoever uses it, as localhost does.
        NameUnknown, ///< The name of a Compose service resolves only on its machine.
        PortNotPublished,
    };

    Reason reason = Reason::OwnMachine;
    deploy::SourceValue address; ///< After relabelling. The location is that of the target or the URL.
    const deploy::DeployedServer* reaching = nullptr;
    const deploy::DeployedServer* failing = nullptr;
};

/// Returns the targets or receivers of `server` that it does not reach, although a replica does.
std::vector<OneSidedAddress> findOneSidedAddresses(const DeploymentView& view, const deploy::DeployedServer& server);

/// Returns true if the file that starts `server` says that it is the second machine of a pair. Such a machine runs
/// only what its files start.
bool isMarkedAsSecond(const deploy::DeploymentInput& input, const deploy::DeployedServer& server);

} // namespace halab::lint
