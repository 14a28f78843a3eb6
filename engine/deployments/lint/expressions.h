#pragma once

// Analyzes the PromQL expressions of alerts for the check rules.

#include "promql/ast.h"
#include "settings/prometheus_setup.h"

#include <vector>

namespace halab::lint {

/// Returns the selector if `expr` tests for `up == 0`, `up != 1` or `up < 1`, otherwise nullptr.
const promql::VectorSelector* findTargetDownSelector(const promql::Expr& expr);

/// Returns the instant vector selectors in `expr`, which read only the latest scraped sample. Excludes range selectors,
/// selectors for the output of recording rules, and selectors within absent().
std::vector<const promql::VectorSelector*> instantSelectors(const promql::Expr& expr);

/// Returns the selectors whose missing series can make the alert fire, as in absent(x) or count(x) < 2.
std::vector<const promql::VectorSelector*> findAbsenceSelectors(const promql::Expr& expr);

/// Returns true if `expr` would detect that the job's targets are gone, by counting them or testing for their absence.
bool detectsMissingJob(const promql::Expr& expr, const deploy::ScrapeJob& job);

/// Returns false if detectsMissingJob() is false for every job.
bool mayDetectMissingJob(const promql::Expr& expr);

/// Returns true if the `job` matchers of `selector` accept the job's name, or if that name is unknown. Matchers on
/// other labels are ignored.
bool mayMatchJob(const promql::VectorSelector& selector, const deploy::ScrapeJob& job);

} // namespace halab::lint
