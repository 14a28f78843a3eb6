#pragma once

// Reads and applies the list of findings that a team has accepted. It is a separate file, because generated manifests
// lose their comments.
//
//     accept:
//     - rule: single
//       reason: The second server comes in March.
//     - {rule: same-node, path: clusters/test, reason: The test cluster has one node.}
//     - {rule: forgetful, node: alertmanager-2, reason: It only sends test alerts.}
//     - {drill: "noticed:cut:*", reason: The network team watches the links.}

#include "base/result.h"
#include "deploy/sources/source.h"
#include "lint/finding.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

inline constexpr char acceptFileName[] = ".halab.yaml";

/// One entry of the `accept` list in .halab.yaml. It identifies findings that the user has chosen to tolerate.
struct AcceptEntry {
    /// The ID of the `halab check` rule whose findings this entry accepts. Empty if the entry accepts a failure drill
    /// finding instead.
    std::string rule;
    std::string path; ///< A file or folder, in which "*" matches any text. Empty matches all files.
    std::string node; ///< The name of a server. Empty matches all servers.
    std::string reason;
    SourceLocation location;
    /// The name of the `halab drill` finding that this entry accepts. "*" matches any text. Empty if the entry accepts
    /// a `halab check` finding instead.
    std::string drill = {};
};

/// Parses the `accept` list of .halab.yaml, which names the findings that the user has accepted. Returns an error with
/// a line number if a key is unknown, or if an entry lacks its rule or its reason.
Result<std::vector<AcceptEntry>> parseAcceptEntries(std::string_view text, const std::string& file);

struct AcceptResult {
    /// The findings that remain open, because no entry of the user's `accept` list matches them.
    std::vector<CheckFinding> findings;
    std::vector<CheckFinding> accepted;
    /// One error for each obsolete entry of the user's `accept` list. An entry is obsolete if its lint rule does not
    /// exist or its finding no longer occurs.
    std::vector<Error> staleEntries;
};

/// Describes which files were linted, for matching findings against the user's file of accepted findings. Paths are
/// relative to that file's folder.
struct AcceptScope {
    const deploy::DeploymentInput& input;
    /// Returns the path of `file` relative to the folder of .halab.yaml, which lists the accepted findings.
    std::function<std::string(const std::string& file)> relativePathOf;
    /// True if the check covered the whole folder that contains the file of accepted findings. If false, an entry that
    /// matches no finding is not necessarily stale, because it may refer to an unchecked file.
    bool coversWholeFolder = true;
};

/// Returns true if an entry's `path` or `drill` pattern matches `path`. "*" matches any text, and a folder matches
/// everything in it.
bool matchesAcceptPattern(std::string_view pattern, std::string_view path);

/// Splits the lint `findings` into those that the user's `entries` accept and the rest. Also reports stale entries,
/// which match no finding. Ignores entries that accept findings of a failure drill.
AcceptResult applyAcceptEntries(
    const std::vector<AcceptEntry>& entries, std::vector<CheckFinding> findings, const AcceptScope& scope);

} // namespace halab::lint
