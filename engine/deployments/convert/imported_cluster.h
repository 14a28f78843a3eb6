#pragma once

// A cluster that was opened from a user's deployment runs without its TLS, resources and other settings. These
// functions restore them for an export.

#include "base/result.h"
#include "deploy/deployment.h"
#include "deploy/sources/source.h"
#include "host/disk.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::convert {

/// The file in a cluster's folder that lists the absolute paths from which it was opened, one on each line.
inline constexpr char importedFromFileName[] = "imported-from.txt";
/// The file beside it with a checksum of each file that was read, by which later changes to them are noticed.
inline constexpr char importedChecksumsFileName[] = "imported-checksums.txt";
/// Starts the last line of that file if the user has chosen one of several deployments.
inline constexpr std::string_view importedDeploymentPrefix = "--deployment=";

/// Returns `source` with the changes that the user has made to its cluster: to files, flags, machines and the set of
/// servers. `cluster` is the cluster as it is now.
Result<deploy::Deployment> applyClusterEdits(const deploy::Deployment& source, const deploy::Deployment& cluster);

/// Calls applyClusterEdits() if the lab in `folder` was opened from a deployment. Returns an error if that deployment
/// can no longer be read.
Result<deploy::Deployment> restoreImportedSettings(
    const Disk& disk, const std::string& folder, const deploy::Deployment& cluster);

/// Reads the files from which the lab in `folder` was opened, as they are now. Returns std::nullopt if it was not
/// opened from a deployment, and an error if they can no longer be read.
Result<std::optional<deploy::DeploymentInput>> readImportedFiles(const Disk& disk, const std::string& folder);

/// Returns the content of the file `importedChecksumsFileName` for a cluster that is made from these texts.
std::string formatImportedChecksums(const std::map<std::string, std::string>& texts);

/// Returns true if `text` is that of one of the files that `checksums` was made from.
bool isImportedText(const std::string& checksums, const std::string& text);

/// Returns the lab `files` together with the record of where the lab in `folder` was opened from.
std::map<std::string, std::string> labFilesToSave(
    const Disk& disk, const std::string& folder, std::map<std::string, std::string> files);

} // namespace halab::convert
