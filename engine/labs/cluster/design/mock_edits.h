#pragma once

// Translates gestures on a derived mock into edits of the job or receiver that it answers for.

#include "base/result.h"
#include "cluster/design/document.h"
#include "exercise/design_edit.h"

#include <optional>
#include <string>

namespace halab::lab {

/// Applies `change` like applyDesignEdit(), if it names a derived mock. Otherwise returns std::nullopt.
std::optional<Result<std::string>> applyMockEdit(ClusterDesign& design, const DesignEdit& change);

} // namespace halab::lab
