#pragma once

// Filters and prints the findings of `halab check`, whether they come from files or from running servers.

#include "base/result.h"
#include "check/accepted.h"
#include "check/finding.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::app {

struct CheckOutput {
    std::string format = "text"; ///< A name from deploy::lint::formats.
    /// Findings of this severity or a higher one give exit code 1.
    deploy::lint::Severity failOn = deploy::lint::Severity::Error;
};

/// The rules whose findings were removed, as comma-separated IDs.
struct PassedOver {
    std::string accepted{}; ///< Accepted in .halab.yaml.
    std::string meant{}; ///< Broken on purpose by a lab.
};

/// A parsed .halab.yaml, which lists the findings that a team has accepted.
struct AcceptedFile {
    std::string folder{}; ///< The folder that contains the file. Empty if no file was found.
    std::vector<deploy::lint::Accepted> entries{};

    /// Returns the path `name` as the entries would write it: relative to `folder` if it is inside, otherwise only
    /// normalized.
    std::string pathOf(const Disk& disk, const std::string& name) const;
};

/// Finds and parses the .halab.yaml that applies to these paths or addresses.
Result<AcceptedFile> readAcceptedFile(const Disk& disk, const std::vector<std::string>& names);

/// Removes the findings accepted in .halab.yaml and returns their rule IDs, separated by commas. Reports problems with
/// that file's entries on standard error.
Result<std::string> takeAccepted(const Disk& disk, const std::vector<std::string>& names,
    const deploy::Reading& reading, std::vector<deploy::lint::Finding>& findings);

/// Prints the findings and what was and was not checked, and returns the exit code: 0, or 1 with the reason on standard
/// error.
int tellFindings(const deploy::Reading& reading, const std::vector<deploy::lint::Finding>& findings,
    const PassedOver& told, const CheckOutput& output);

/// Prints `message` to standard error and returns exit code 2.
int complainOfCheck(const std::string& message);

} // namespace halab::app
