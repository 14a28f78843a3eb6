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
#include "check/finding.h"
#include "deploy/sources/source.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

inline constexpr char acceptFileName[] = ".halab.yaml";

/// One entry of the `accept` list.
struct AcceptEntry {
    std::string rule; ///< The ID of a `halab check` rule; empty in a drill entry.
    std::string path; ///< A file or folder, in which "*" matches any text. Empty matches all files.
    std::string node; ///< The name of a server. Empty matches all servers.
    std::string reason;
    SourceLocation location;
    std::string drill = {}; ///< The name of a drill finding, in which "*" matches any text; empty in a `check` entry.
};

/// Parses the `accept` list. Returns an error with the line for an unknown key, or a missing rule or reason.
Result<std::vector<AcceptEntry>> parseAcceptEntries(std::string_view text, const std::string& file);

struct AcceptResult {
    /// The findings that remain open, because no entry of the user's `accept` list matches them.
    std::vector<CheckFinding> findings;
    std::vector<CheckFinding> accepted;
    std::vector<Error> staleEntries; ///< Entries whose rule does not exist, or whose finding no longer occurs.
};

/// Describes which files were linted, for matching findings against the user's file of accepted findings. Paths are
/// relative to that file's folder.
struct AcceptScope {
    const DeploymentInput& input;
    /// Returns a file's path relative to the folder that contains the accept file.
    std::function<std::string(const std::string& file)> relativePathOf;
    /// False if only part of the accept file's folder was checked. An unused entry may then refer to an unchecked file,
    /// so it is not necessarily stale.
    bool coversWholeFolder = true;
};

/// Returns true if an entry's `path` or `drill` pattern matches `path`. "*" matches any text, and a folder matches
/// everything in it.
bool matchesAcceptPattern(std::string_view pattern, std::string_view path);

/// Splits `findings` into accepted and remaining ones, and reports stale entries. Drill entries are ignored.
AcceptResult applyAcceptEntries(
    const std::vector<AcceptEntry>& entries, std::vector<CheckFinding> findings, const AcceptScope& scope);

} // namespace halab::deploy::lint
