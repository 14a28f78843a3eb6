#pragma once

// Decides whether the input is one that `halab pair` can work on, before any file is changed.

#include "pairing/draft.h"

namespace halab::pairing {

/// Fails unless the files can be read, start both programs in releases that can form a pair, and connect them.
Status checkServers(const PairDraft& draft);

/// Returns why no deployment could be selected from `input`, and a next step. `error` is that of the selection.
std::string explainMissingDeployment(const deploy::DeploymentInput& input, const Error& error);

/// Fails with the reader's own reason if the main configuration file of `member` was not read.
Status checkConfigurationWasRead(const PairMember& member);

} // namespace halab::pairing
