// The lint rule for Prometheus servers and Alertmanagers that are scraped at the wrong path.

#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"
#include "deploy/paths.h"

#include <algorithm>

namespace halab::deploy::lint {

namespace scrapes {

/// Returns true if `server` also sends alerts to the wrong path of `scraped`. Both have the same cause, which
/// path-prefix-missing reports.
bool isToldElsewhere(const View& view, const Server& server, const Server& scraped)
{
    return std::ranges::any_of(server.prometheus->alertmanagers, [&](const AlertmanagerTargets& entry) {
        return std::ranges::any_of(entry.targets.fixed, [&](const Text& target) {
            return view.reach(server, target, Kind::Alertmanager).includes(scraped) &&
                tidyPath("/" + entry.pathPrefix) != tidyPath("/" + webPathOf(scraped));
        });
    });
}

void lookForPaths(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const ScrapeJob& job : server.prometheus->jobs) {
            for (const Text& target : job.targets.fixed) {
                const Reach reach = view.reach(server, target, Kind::Other);
                if (job.path.empty() || reach.front != nullptr || reach.servers.size() != 1)
                    continue;
                const Server& scraped = *reach.servers.front();
                const std::string path = webPathOf(scraped) + "/metrics";
                const bool isKnown = scraped.kind != Kind::Other && scraped.areFlagsKnown &&
                    reach.port == webPortOf(scraped) && path.find('$') == std::string::npos;
                // The job may scrape another endpoint on purpose, such as /federate.
                if (!isKnown || path == job.path || !job.path.ends_with("/metrics") ||
                    isToldElsewhere(view, server, scraped))
                    continue;
                report
                    .add({&server, &scraped}, target.place,
                        filled(Words::tr("%1 scrapes %2 at %3, but its metrics are at %4. The target is always down."),
                            {server.name, scraped.name, job.path, path}))
                    .fix = filled(Words::tr("Give the job metrics_path: %1."), {path});
            }
        }
    }
}

} // namespace scrapes

const Rule scrapePathWrong{
    .id = "scrape-path-wrong",
    .severity = Severity::Error,
    .found = "A job scrapes a Prometheus or an Alertmanager at a path where it does not answer. The path depends on "
             "--web.external-url and --web.route-prefix.",
    .happens = "Every scrape ends with 404. The server counts as down, and alerts on up == 0 fire all the time.",
    .isMeasured = true,
    .fix = Words::marked("Set metrics_path of the job to the path of the server, followed by /metrics."),
    .evidence = "P#3890",
    .look = scrapes::lookForPaths,
};

} // namespace halab::deploy::lint
