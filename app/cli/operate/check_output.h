#pragma once

// Filters and prints the findings of `halab check`, whether they come from files or from running servers.

#include "base/result.h"
#include "deploy/sources/source.h"
#include "lint/accepted.h"
#include "lint/finding.h"

#include <string>
#include <vector>

namespace halab::app {

struct CheckOutputOptions {
    std::string format = "text"; ///< A name from lint::outputFormats.
    /// Findings of this severity or a higher one give exit code 1.
    lint::Severity failOn = lint::Severity::Error;
    bool isVerbose = false; ///< True if the text format lists all gaps.
};

/// The rules whose findings were removed, as comma-separated IDs.
struct SuppressedRules {
    /// Comma-separated IDs of the rules whose findings are hidden because .halab.yaml accepts them.
    std::string accepted{};
    std::string intentional{}; ///< Comma-separated IDs of the lint rules that the lab violates on purpose.
    std::string acceptFileName{}; ///< The file that `accepted` comes from, without its folder.
};

/// A parsed .halab.yaml, which lists the findings that a team has accepted.
struct AcceptedFindingsFile {
    std::string folder{}; ///< The folder that contains the file. Empty if no file was found.
    std::string fileName{}; ///< ".halab.yaml" or ".halab.yml".
    std::vector<lint::AcceptEntry> entries{};

    /// Converts the path `name` to the form used in `entries`. A path inside `folder` becomes relative to `folder`. Any
    /// other path is only normalized.
    std::string relativePath(const Disk& disk, const std::string& name) const;
};

/// Finds and parses the nearest .halab.yaml, searching upwards from the first path in `names`. Starts in the current
/// folder if `names` is empty or holds server addresses. A missing file is not an error.
Result<AcceptedFindingsFile> readAcceptedFile(const Disk& disk, const std::vector<std::string>& names);

/// Removes the findings accepted in .halab.yaml and returns their rules. Reports problems with that file's entries on
/// standard error.
Result<SuppressedRules> removeAcceptedFindings(const Disk& disk, const std::vector<std::string>& names,
    const deploy::DeploymentInput& input, std::vector<lint::CheckFinding>& findings);

/// Prints the findings and the coverage of the check. Returns exit code 1 if a finding reaches the severity
/// `output.failOn` or a file could not be read, and prints that reason to standard error. Otherwise returns 2 if an
/// error is uncertain, or else 0.
int printCheckFindings(const deploy::DeploymentInput& input, const std::vector<lint::CheckFinding>& findings,
    const SuppressedRules& suppressed, const CheckOutputOptions& output, std::vector<std::string> conclusions = {});

/// Prints `message` to standard error and returns exit code 2.
int reportCheckError(const std::string& message);

} // namespace halab::app
