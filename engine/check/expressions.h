#pragma once

// What rules ask about the expression of an alert.

#include "deploy/prometheus_setup.h"
#include "promql/ast.h"

#include <vector>

namespace halab::deploy::lint {

/// The selector in `up == 0`, `up != 1` or `up < 1`, where that is what the alert asks; null otherwise.
const promql::VectorSelector* asksWhoIsDown(const promql::Expr& expr);

/// Selectors whose newest samples count. Not those of a range, of a recording rule, or within absent().
std::vector<const promql::VectorSelector*> newestSamples(const promql::Expr& expr);

/// Every selector, also those of ranges and within absent().
std::vector<const promql::VectorSelector*> allSelectors(const promql::Expr& expr);

/// Selectors whose series may be missing for the alert to fire: absent(x), count(x) < 2.
std::vector<const promql::VectorSelector*> missedSeries(const promql::Expr& expr);

/// Whether it would notice that all of a job is gone: it counts, or asks for what is absent.
bool noticesAbsence(const promql::Expr& expr, const ScrapeJob& job);

/// Whether a selector may mean the series of a job.
bool mayMean(const promql::VectorSelector& selector, const ScrapeJob& job);

} // namespace halab::deploy::lint
