#pragma once

// The catalogue of causes that `halab drill` and `halab explain` report, and that `halab check --explain` describes.

#include <span>
#include <string_view>

namespace halab::explain {

struct CauseInfo {
    /// The cause's identifier. If `halab check` has a rule for the cause, it equals that rule's ID.
    std::string_view name;
    std::string_view description;
    /// Older names of this cause in `halab drill` and `halab explain`. An alias is empty if the command uses `name`.
    /// Each command still writes its alias to the JSON field `cause`, as released versions do.
    std::string_view drillAlias = {}, explainAlias = {};
};

std::span<const CauseInfo> causeCatalog();

/// Finds a cause by its name or an alias. Returns nullptr if there is none.
const CauseInfo* findCause(std::string_view name);

/// Returns the canonical name of the cause that has the alias `name`. Any other name is returned unchanged.
std::string_view canonicalCauseName(std::string_view name);

} // namespace halab::explain
