#include "lint/heartbeats.h"

#include "lint/expressions.h"
#include "prometheus/rules/heartbeat.h"

#include <algorithm>

namespace halab::lint {

bool isHeartbeatOf(const deploy::PrometheusSetup& setup, const promql::Expr* expression)
{
    return prometheus::isHeartbeat(expression, [&] {
        std::vector<model::Labels> out;
        const auto selectors = allSelectors(*expression);
        for (const deploy::ScrapeJob& job : setup.jobs)
            if (std::ranges::any_of(selectors, [&](const auto* selector) { return mayMatchJob(*selector, job); }))
                for (const deploy::SourceValue& target : job.targets.staticTargets)
                    out.push_back({{"instance", target.value}, {"job", job.name.value}});
        return out;
    });
}

} // namespace halab::lint
