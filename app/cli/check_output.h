#pragma once

// How `halab check` tells its findings, whether they come from files or from running servers.

#include "base/result.h"
#include "check/accepted.h"
#include "check/finding.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::app {

struct CheckOutput {
    std::string format = "text"; ///< of deploy::lint::formats
    deploy::lint::Severity failOn = deploy::lint::Severity::Error;
};

/// Names of rules whose findings were taken out.
struct PassedOver {
    std::string accepted{}; ///< by the team
    std::string meant{}; ///< by a lab, which is wrong on purpose
};

struct AcceptedFile {
    std::string folder{}; ///< where it lies; empty = there is none
    std::vector<deploy::lint::Accepted> entries{};

    /// A file or a folder as the entries name it.
    std::string pathOf(const Disk& disk, const std::string& name) const;
};

/// The .halab.yaml that holds for these paths or addresses.
Result<AcceptedFile> readAcceptedFile(const Disk& disk, const std::vector<std::string>& names);

/// Takes out what the team has accepted in its .halab.yaml. Says what is wrong with that file, and returns the rules.
Result<std::string> takeAccepted(const Disk& disk, const std::vector<std::string>& names,
    const deploy::Reading& reading, std::vector<deploy::lint::Finding>& findings);

/// Prints the findings and what was and was not checked, and returns the exit code: 0, or 1 with the reason on standard
/// error.
int tellFindings(const deploy::Reading& reading, const std::vector<deploy::lint::Finding>& findings,
    const PassedOver& told, const CheckOutput& output);

/// To standard error; returns the exit code 2.
int complainOfCheck(const std::string& message);

} // namespace halab::app
