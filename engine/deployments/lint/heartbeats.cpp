#include "lint/heartbeats.h"

#include "prometheus/rules/heartbeat.h"

namespace halab::lint {

bool isHeartbeatOf(const deploy::PrometheusSetup& setup, const promql::Expr* expression)
{
    return prometheus::isHeartbeat(expression, [&] {
        std::vector<model::Labels> out;
        for (const deploy::ScrapeJob& job : setup.jobs)
            for (const deploy::SourceValue& target : job.targets.staticTargets)
                out.push_back({{"instance", target.value}, {"job", job.name.value}});
        return out;
    });
}

} // namespace halab::lint
