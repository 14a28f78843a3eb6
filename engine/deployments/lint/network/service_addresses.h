#pragma once

// Resolves the addresses of scrape targets and receivers, behind which any program may run.

#include "deploy/gaps.h"
#include "lint/network/address_resolver.h"

#include <optional>
#include <vector>

namespace halab::lint {

ResolvedAddress resolveForAnyKind(
    const AddressResolver& addresses, const deploy::DeployedServer& from, const deploy::SourceValue& address);

/// Returns the host and port that `integration` connects to, or std::nullopt if they are unknown or on loopback.
std::optional<deploy::SourceValue> findRemoteAddress(const deploy::DeployedIntegration& integration);

/// Returns a gap for each target or receiver of `server` in a container whose definition names only other ports. The
/// program there may still listen on the port. Likewise for a receiver whose Service selects no pod.
std::vector<deploy::Gap> findUnconfirmedPorts(const AddressResolver& addresses, const deploy::DeployedServer& server);

} // namespace halab::lint
