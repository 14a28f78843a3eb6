#pragma once

// Lets a lab, a diagram or a drill go on despite an unknown or repeated key, an invalid rule or a rejected flag. The
// server would not start, which the caller reports. The copy runs without that setting.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::convert {

/// The Gap::key values of the gaps that removeRejectedSettings() returns, and the keywords of their findings.
inline constexpr char rejectedKeyGap[] = "key-refused", rejectedRuleGap[] = "file-refused";

/// Removes such keys and rules from each server that starts without them, and says so in `caveats`. Returns a gap with
/// the server's error for each. Also removes an external URL that the lint rule flag-refused reports, and
/// values that only a newer release may accept.
std::vector<deploy::Gap> removeRejectedSettings(deploy::Deployment& deployment, std::vector<std::string>& caveats);

} // namespace halab::convert
