#pragma once

// Findings that a team has accepted, in a file of their own: manifests that are generated keep no comments.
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

inline constexpr char acceptedFile[] = ".halab.yaml";

struct Accepted {
    std::string rule; ///< of `halab check`; empty in an entry of the drill
    std::string path; ///< a file or a folder, "*" stands for any text; empty = everywhere
    std::string node; ///< the name of a server; empty = all
    std::string reason;
    Place place;
    std::string drill = {}; ///< the name of a drill's finding, "*" stands for any text; empty in an entry of `check`
};

/// Errors have the line: a key that is unknown, a rule or a reason that is missing.
Result<std::vector<Accepted>> readAccepted(std::string_view text, const std::string& file);

struct Judged {
    std::vector<Finding> findings; ///< that are left
    std::vector<Finding> accepted;
    std::vector<Error> complaints; ///< about rules that do not exist, and findings that no longer occur
};

/// What was checked, as the entries see it.
struct Scope {
    const Reading& reading;
    std::function<std::string(const std::string& file)> pathOf; ///< from the folder of the entries
    bool isWhole = true; ///< false: only a part of that folder was checked, and a finding may occur elsewhere
};

/// Whether an entry's `path` or `drill` means this one. "*" stands for any text, and a folder for all that is in it.
bool isMeantBy(std::string_view pattern, std::string_view path);

/// Passes over the entries of the drill.
Judged judge(const std::vector<Accepted>& all, std::vector<Finding> findings, const Scope& scope);

} // namespace halab::deploy::lint
