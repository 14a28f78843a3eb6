// The lint rule for Prometheus servers and Alertmanagers that are scraped at the wrong path.

#include "base/i18n.h"
#include "deploy/paths.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::lint {

namespace {

/// Returns true if the Prometheus `server` uses the wrong path prefix when sending alerts to the Alertmanager
/// `scraped`. The lint rule path-prefix-missing already reports that. A wrong scrape path for this Alertmanager has the
/// same cause, so it needs no second finding.
bool sendsAlertsToWrongPath(
    const DeploymentView& view, const deploy::DeployedServer& server, const deploy::DeployedServer& scraped)
{
    return std::ranges::any_of(server.prometheus->alertmanagers, [&](const deploy::AlertmanagerTargets& entry) {
        return std::ranges::any_of(entry.targets.staticTargets, [&](const deploy::SourceValue& target) {
            return view.resolveAddress(server, target, deploy::ServerKind::Alertmanager).includes(scraped) &&
                deploy::normalizePath("/" + entry.pathPrefix) != deploy::normalizePath("/" + webPathOf(scraped));
        });
    });
}

void checkScrapePathWrong(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
            for (const deploy::SourceValue& target : job.targets.staticTargets) {
                const ResolvedAddress reach = view.resolveAddress(server, target, deploy::ServerKind::Other);
                if (job.metricsPath.empty() || reach.frontend != nullptr || reach.servers.size() != 1)
                    continue;
                const deploy::DeployedServer& scraped = *reach.servers.front();
                const std::string path = webPathOf(scraped) + "/metrics";
                const bool isKnown = scraped.kind != deploy::ServerKind::Other && scraped.areFlagsKnown &&
                    reach.port == webPortOf(scraped) && !path.contains('$');
                // The job may scrape another endpoint on purpose, such as /federate.
                if (!isKnown || path == job.metricsPath || !job.metricsPath.ends_with("/metrics") ||
                    sendsAlertsToWrongPath(view, server, scraped))
                    continue;
                report
                    .add({&server, &scraped}, target.location,
                        formatMessage(
                            I18n::tr("%1 scrapes %2 at %3, but its metrics are at %4. The target is always down."),
                            asSubject(server.name), asSubject(scraped.name), job.metricsPath, path))
                    .fix = formatText(I18n::tr("Give the job metrics_path: %1."), {path});
            }
        }
    }
}

} // namespace

const LintRule scrapePathWrong{
    .id = "scrape-path-wrong",
    .severity = Severity::Error,
    .description =
        "A job scrapes a Prometheus or an Alertmanager at a path where it does not answer. The path depends on "
        "--web.external-url and --web.route-prefix.",
    .consequence = "Every scrape ends with 404. The server counts as down, and alerts on up == 0 fire all the time.",
    .isMeasured = true,
    .fix = I18n::trNoop("Set metrics_path of the job to the path of the server, followed by /metrics."),
    .evidence = "P#3890",
    .requirements = RuleRequirements({needs::prometheusYml, needs::complete(needs::jobs),
        needs::complete(needs::both(deploy::ServerAspect::Flags, needs::pathFlags))}),
    .check = checkScrapePathWrong,
};

} // namespace halab::lint
