#pragma once

// What the linter says about a deployment.

#include "base/edit/text_edit.h"
#include "deploy/gaps.h"
#include "deploy/place.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

enum class Severity {
    Error, ///< the deployment is not highly available, or notifies wrongly
    Warning, ///< it will not be on a bad day
    Hint, ///< worth knowing
};

/// "error", "warning", "hint"
std::string_view severityName(Severity severity);

struct Finding {
    std::string rule; ///< "replica-label-in-alerts"
    Severity severity = Severity::Warning;
    Place place;
    std::string message;
    std::string fix;
    std::optional<edit::TextEdit> repair; ///< where it is certain; `before` was seen at its place
    std::vector<std::string> servers = {}; ///< whose facts it rests on; empty = those of all
    std::optional<Aspect> aspect = {}; ///< that it is about, where its rule compares several
};

} // namespace halab::deploy::lint
