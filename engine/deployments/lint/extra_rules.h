#pragma once

// Lets higher-level modules register rules that cannot be checked from files. Those modules detect the violations.
// Registering the rules lets them be explained, accepted and printed like all others.

#include "lint/rule.h"

#include <span>

namespace halab::lint {

/// Registers additional lint rules, skipping any that are already registered. The `extraRules` have no `check`
/// function. Must be called before the first call to rules().
void registerRules(std::span<const LintRule> extraRules);

} // namespace halab::lint
