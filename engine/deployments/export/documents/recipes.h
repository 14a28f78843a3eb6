#pragma once

// Writes RECIPES.md: how the owner of an export makes the usual changes after the installation.

#include "export/plan.h"

#include <string>

namespace halab::exports {

/// `runbook` must have its verification steps.
std::string renderRecipes(const ExportPlan& plan, const Runbook& runbook);

} // namespace halab::exports
