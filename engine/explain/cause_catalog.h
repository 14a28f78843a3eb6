#pragma once

// The catalogue of causes that `halab drill` and `halab explain` report, and that `halab check --explain` describes.

#include <span>
#include <string_view>

namespace halab::explain {

struct CauseInfo {
    std::string_view name; ///< If `halab check` has a rule for the cause, this is the ID of that rule.
    std::string_view description;
    /// Older names of this cause in `halab drill` and `halab explain`. An alias is empty if the command uses `name`.
    /// Each command still writes its alias to the JSON field `cause`, as released versions do.
    std::string_view drillAlias = {}, explainAlias = {};
};

std::span<const CauseInfo> causeCatalog();

/// Finds a cause by its name or an alias. Returns nullptr if there is none.
const CauseInfo* findCause(std::string_view name);

/// Resolves an alias. Any other name is returned unchanged.
std::string_view canonicalCauseName(std::string_view name);

} // namespace halab::explain
