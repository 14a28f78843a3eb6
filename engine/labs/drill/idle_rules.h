#pragma once

// Finds the rules that cannot have a result in a drill, because mocks do not export their metrics, and the metrics
// that no rule reads. In a stock Kubernetes stack, they would take most of the drill's time.

#include "drill/servers.h"

#include <set>
#include <string>

namespace halab::drill {

/// Returns the names that only such alerting and recording rules of `server` have.
std::set<std::string> findIdleRules(const ServerInventory::Prometheus& server);

/// Returns the names of the metric families that the rules of any server read. Returns an empty set if the other
/// families may matter too: a selector names no metric, a rule reads the size of scrapes, a job renames metrics, or the
/// scrape of a server fails, as it does above a sample_limit.
std::set<std::string> findReadMetrics(const ServerInventory& servers);

} // namespace halab::drill
