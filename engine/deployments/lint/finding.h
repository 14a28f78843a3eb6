#pragma once

// Defines a finding: one problem that the linter reports about a deployment.

#include "base/edit/text_edit.h"
#include "deploy/gaps.h"
#include "settings/source_value.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

enum class Severity {
    Error, ///< the deployment is not highly available, or notifies wrongly
    Warning, ///< the deployment works now, but can lose high availability during a failure
    Hint, ///< The finding is only informational.
};

/// Returns "error", "warning" or "hint".
std::string_view severityName(Severity severity);

struct CheckFinding {
    std::string rule; ///< rule ID, such as "replica-label-in-alerts"
    Severity severity = Severity::Warning;
    SourceLocation location;
    std::string message;
    /// Advice for the user on how to fix the problem.
    std::string fix;
    /// A proposed edit. Try it with keepTriedRepairs() or a drill before offering it to the user.
    std::optional<edit::TextEdit> repair;
    std::vector<std::string> servers = {}; ///< servers that the finding is based on; empty means all
    /// The names and addresses of the servers that `message` names. See isAmongSubjects().
    std::vector<std::string> subjects = {};
    /// The category of server facts that the finding concerns, such as the alerting rules. Set only by lint rules that
    /// compare several categories.
    std::optional<deploy::ServerAspect> aspect = {};
    bool restsOnGuess = false; ///< True if a gap with an impact on alerting may make the finding wrong.
    bool isUncertainError = false; ///< True if only a gap has lowered `severity` from an error to a warning.
};

} // namespace halab::lint
