#pragma once

// Unpacks labs that are distributed as zip files.

#include "base/result.h"

#include <string>

namespace halab::app {

/// Unpacks a zip with one lab into the user's data folder and returns the lab's folder. The same zip gives the same
/// folder; only the most recently unpacked ones are retained. Fails with NotFound if the zip has no lab.yaml, in which
/// case it may still describe a cluster.
Result<std::string> unpackLab(const std::string& zip);
/// Returns true if `folder` comes from unpackLab(), which may overwrite or remove it. Nothing may be saved there.
bool isUnpackedLab(const std::string& folder);

} // namespace halab::app
