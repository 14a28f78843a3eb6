#pragma once

// Formats the result of `halab drill` in the output formats of `halab check`. The output does not depend on the machine
// or its clock, and user-supplied text is escaped.

#include "verdict/deployment_drill.h"

#include <map>
#include <string>
#include <string_view>

namespace halab::app {

/// What makes `halab drill` fail.
enum class DrillFailOn {
    Lost, ///< Only alerts that are lost without a failure.
    Finding, ///< Any open finding, or promises that cannot be judged.
    Incomplete, ///< Also runs that were left out, and any promise that is in doubt.
};

struct DrillOutput {
    verdict::DeploymentDrillResult result;
    drill::DrillOptions options = {};
    SourceLocation defaultLocation = {}; ///< Used for findings without a source location.
    /// For each accepted finding, the reason given in .halab.yaml. Keyed by index in DrillReport::findings.
    std::map<std::size_t, std::string> acceptanceReasons = {};
    std::string acceptFileName = ".halab.yaml"; ///< The file that those reasons come from.
    std::map<std::size_t, std::string> recordingPaths = {}; ///< Saved recordings, by index in DrillReport::findings.
    bool isInterrupted = false;
    bool isVerbose = false; ///< The text format also has the timelines, the table of all failures, and the notes.
    DrillFailOn failOn = DrillFailOn::Finding;
    std::vector<Error> brokenFiles = {}; ///< The input files that could not be parsed.

    /// Returns 0 (pass), 1 (a finding that `failOn` covers) or 2 (inconclusive). An interrupted drill never passes.
    int exitCode() const;
    /// Returns the exit code for the default of --fail-on.
    int defaultExitCode() const;
    /// Returns the report in `format`, a name from lint::outputFormats.
    std::string render(std::string_view format) const;
};

} // namespace halab::app
