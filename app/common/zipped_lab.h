#pragma once

#include "base/result.h"

#include <string>

namespace halab::app {

/// The folder of the one lab in a zip, unpacked below the user's data. The same zip gives the same folder; only those
/// that were unpacked last are kept. NotFound where the zip has no lab.yaml: it may still describe a cluster.
Result<std::string> unpackLab(const std::string& zip);

} // namespace halab::app
