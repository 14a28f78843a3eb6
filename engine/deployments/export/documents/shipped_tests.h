#pragma once

// Adds the tests that come with an export, and the script that runs them with promtool and amtool.

#include "export/plan.h"
#include "export/review/alerting_setup.h"

#include <string>

namespace halab::exports {

/// Adds tests/NAME.test.yml. `rulePath` leads from the export's folder to the rules. For the operator's targets, the
/// script extracts each set of rules to rules/NAME.yml.
void addRuleTestFile(ExportResult& out, const std::string& name, const std::string& rulePath, const std::string& tests);

/// Adds test.sh, the tests of the routes with `alerts`, and those of the added rules in configuration folders.
void addShippedTests(const ExportPlan& plan, const std::vector<model::Labels>& alerts, ExportResult& out);

} // namespace halab::exports
