#pragma once

// The catalogue of causes that `halab drill` and `halab explain` report, and that `halab check --explain` describes.

#include <span>
#include <string_view>

namespace halab::explain {

struct CauseInfo {
    std::string_view name; ///< If `halab check` has a rule for the cause, this is the ID of that rule.
    std::string_view description;
    /// The names that released versions of the drill and of `explain` use for this cause, if they differ from `name`.
    /// Each command still writes its own name to the JSON field `cause`.
    std::string_view drillAlias = {}, explainAlias = {};
};

std::span<const CauseInfo> causeCatalog();

/// Finds a cause by its name or an alias. Returns nullptr if there is none.
const CauseInfo* findCause(std::string_view name);

/// Resolves an alias. Any other name is returned unchanged.
std::string_view canonicalCauseName(std::string_view name);

} // namespace halab::explain
