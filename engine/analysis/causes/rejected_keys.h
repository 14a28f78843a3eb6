#pragma once

// Lets a drill go on although a configuration has an unknown or repeated key. The server would not start, which
// reviewBaseline() reports as a finding. The failures are tried without that key.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// The Gap::key of the gaps that removeRejectedKeys() returns.
inline constexpr char rejectedKeyGap[] = "rejected-key";

/// Removes such keys from each main configuration that loads without them, and says so in `caveats`. Returns a gap with
/// the server's error for each removed key.
std::vector<Gap> removeRejectedKeys(Deployment& deployment, std::vector<std::string>& caveats);

} // namespace halab::deploy
