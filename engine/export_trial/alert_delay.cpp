#include "export_trial/alert_delay.h"

#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::export_trial {

namespace {

/// Returns the longest range in a PromQL expression, such as 5m for "avg_over_time(up[5m])".
Duration longestRangeIn(const std::string& expression)
{
    Duration out{};
    for (const std::string& part : splitAt(expression, '['))
        out = std::max(out, parseDuration(part.substr(0, part.find_first_of(":]"))).value_or(Duration{}));
    return out;
}

Duration timeUntilFiring(const deploy::DeployedServer& server, const deploy::AlertRule& rule)
{
    Duration scrape = server.prometheus->scrapeInterval, evaluation = server.prometheus->evaluationInterval;
    for (const deploy::ScrapeJob& job : server.prometheus->jobs)
        if (std::ranges::any_of(job.targets.staticTargets,
                [](const deploy::SourceValue& target) { return target.value.ends_with(":9090"); }))
            scrape = std::max(scrape, job.interval.value_or(scrape));
    for (const deploy::ServerFile& file : server.isOperatorManaged ? server.operatorGeneratedFiles : server.files)
        for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(file.document.root.get(), "groups")))
            if (yaml::memberText(&group, "name") == rule.group)
                evaluation =
                    std::max(evaluation, deploy::durationOf(yaml::memberOf(&group, "interval")).value_or(evaluation));
    return scrape + longestRangeIn(rule.expression.value) + 2 * evaluation + rule.forDuration.value_or(Duration{});
}

} // namespace

AlertDelay longestAlertDelay(const deploy::Deployment& deployment, const std::string& alert)
{
    const auto servers = deployment.serversOfKind(deploy::ServerKind::Prometheus),
               alertmanagers = deployment.serversOfKind(deploy::ServerKind::Alertmanager);
    AlertDelay out;
    if (servers.empty() || alertmanagers.empty() || !servers.front()->prometheus ||
        !alertmanagers.front()->alertmanager)
        return out;
    for (const deploy::AlertRule& rule : servers.front()->prometheus->alerts) {
        if (rule.name.value != alert)
            continue;
        auto labels = rule.labels;
        labels["alertname"] = alert;
        const Duration firing =
            timeUntilFiring(*servers.front(), rule) + std::ssize(alertmanagers) * alertmanager::defaultPeerTimeout;
        for (const deploy::DeployedRoute* route : alertmanagers.front()->alertmanager->matchingRoutes(labels)) {
            out.inNewGroup = std::max(out.inNewGroup, firing + route->groupWait);
            out.inExistingGroup = std::max({out.inExistingGroup, out.inNewGroup, firing + route->groupInterval});
            out.untilRepeated = std::max(out.untilRepeated, route->repeatInterval + route->groupInterval);
        }
    }
    return out;
}

} // namespace halab::export_trial
