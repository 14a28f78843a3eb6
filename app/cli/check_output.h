#pragma once

// Filters and prints the findings of `halab check`, whether they come from files or from running servers.

#include "base/result.h"
#include "check/accepted.h"
#include "check/finding.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::app {

struct CheckOutputOptions {
    std::string format = "text"; ///< A name from deploy::lint::formats.
    /// Findings of this severity or a higher one give exit code 1.
    deploy::lint::Severity failOn = deploy::lint::Severity::Error;
};

/// The rules whose findings were removed, as comma-separated IDs.
struct SuppressedRules {
    std::string accepted{}; ///< Accepted in .halab.yaml.
    std::string intentional{}; ///< Broken on purpose by a lab.
};

/// A parsed .halab.yaml, which lists the findings that a team has accepted.
struct AcceptedFindingsFile {
    std::string folder{}; ///< The folder that contains the file. Empty if no file was found.
    std::vector<deploy::lint::AcceptEntry> entries{};

    /// Returns the path `name` as the entries would write it: relative to `folder` if it is inside, otherwise only
    /// normalized.
    std::string relativePath(const Disk& disk, const std::string& name) const;
};

/// Finds and parses the .halab.yaml that applies to these paths or addresses.
Result<AcceptedFindingsFile> readAcceptedFile(const Disk& disk, const std::vector<std::string>& names);

/// Removes the findings accepted in .halab.yaml and returns their rule IDs, separated by commas. Reports problems with
/// that file's entries on standard error.
Result<std::string> removeAcceptedFindings(const Disk& disk, const std::vector<std::string>& names,
    const deploy::DeploymentInput& input, std::vector<deploy::lint::CheckFinding>& findings);

/// Prints the findings and what was and was not checked, and returns the exit code: 0, or 1 with the reason on standard
/// error.
int printCheckFindings(const deploy::DeploymentInput& input, const std::vector<deploy::lint::CheckFinding>& findings,
    const SuppressedRules& suppressed, const CheckOutputOptions& output);

/// Prints `message` to standard error and returns exit code 2.
int reportCheckError(const std::string& message);

} // namespace halab::app
