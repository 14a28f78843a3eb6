#pragma once

// What is wrong with a running cluster: the rules of the linter, and those that only a running cluster can break.

#include "check/finding.h"
#include "deploy/sources/source.h"
#include "running/discovery.h"
#include "running/observation.h"

#include <string>
#include <vector>

namespace halab::running {

/// Puts the rules for running clusters into the linter's list. Once, before somebody asks for it.
void addLiveRules();

/// The observation as the linter sees it, with its gaps.
deploy::Reading readingOf(const Observation& observation, const std::vector<Further>& unasked = {});

/// Findings name pages of the servers, without a line: those pages show a configuration otherwise than its file. They
/// hold no secret that a server has told, and errors come first.
std::vector<deploy::lint::Finding> check(const Observation& observation, const deploy::Reading& reading);

} // namespace halab::running
