#pragma once

// The steps and the parts of a MachineSync that Compose and systemd have in common.

#include "pairing/platform.h"

#include <string>
#include <vector>

namespace halab::pairing {

/// Returns a step without actions, for those that create data folders.
RolloutStep makeDataFolderStep();
/// Returns a step for each machine.
std::vector<RolloutStep> listLateAddressSteps(const PairDraft& draft);
RolloutStep makeLateAddressUndoStep();
/// Returns the steps in which the second machine tries PairPlatform::sharedAddresses() and remoteTargets().
std::vector<RolloutStep> listReachabilitySteps(const PairPlatform& platform);
/// Returns the step that copies the files to the second machine, and starts its servers.
RolloutStep makeScriptStartStep(const Result<MachineSync>& sync);
RolloutStep makeScriptRemoveStep(const PairDraft& draft);

/// Returns the text of the step that restarts the first Prometheus, once the new one fires the same alerts.
std::string describeWait(const PairDraft& draft);
/// Returns the text of an undo's first change. It must come before the removal: the last samples of a removed job stay
/// visible for five minutes, so a target that was down at the reload would still fire.
std::string describeReturn();
std::string describeRemoval();

/// Returns the server's main configuration, followed by those for TLS, as it sees their paths.
std::vector<std::string> listConfigurationPaths(const PairMember& member);
/// Returns the other files and folders that the server's flags and variables name.
std::vector<std::string> listStartupPaths(const PairMember& member);
/// Returns all paths that the server reads, as far as its flags, variables and files name them.
std::vector<std::string> listReadPaths(const PairMember& member);
SyncedServer describeSyncedServer(const PairMember& member, const std::string& name);
std::unexpected<Error> refuseSharedSecrets(
    const std::string& file, const std::string& other, const std::string& server);

} // namespace halab::pairing
