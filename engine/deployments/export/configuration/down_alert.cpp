// Determines whether the user's rules alert anybody when a Prometheus stops. The rules are evaluated against synthetic
// `up` series in which that server's value drops to 0.

#include "export/configuration/pair_needs.h"
#include "export/plan.h"
#include "promql/engine.h"
#include "settings/static_targets.h"
#include "tsdb/head.h"

#include <algorithm>
#include <map>

namespace halab::exports {

namespace {

using std::chrono::minutes;

constexpr Duration outageStart = minutes{10}, outageEvaluationTime = minutes{16};
/// The longest `for` duration with which an alerting rule still counts as detecting a stopped server.
constexpr Duration maxDownAlertFor = minutes{10};

std::int64_t inMilliseconds(Duration duration)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

/// Evaluates PromQL expressions against a simulated outage. All targets start with `up` = 1. The target at
/// `stoppedAddress` drops to 0 at `outageStart`.
class OutageSimulation {
public:
    OutageSimulation(const std::vector<deploy::StaticTarget>& targets, const std::string& stoppedAddress)
    {
        auto appender = m_head.appender();
        for (const deploy::StaticTarget& target : targets) {
            model::Labels labels = target.labels;
            labels.set(model::metricNameLabel, "up");
            for (Duration now{}; now <= outageEvaluationTime; now += std::chrono::seconds{15})
                appender.append(
                    0, labels, inMilliseconds(now), target.address == stoppedAddress && now >= outageStart ? 0 : 1);
        }
        (void)appender.commit(); // cannot fail without a write-ahead log
    }

    /// Returns the label sets that `expression` yields during the outage but not before it.
    std::vector<model::Labels> newResultsDuringOutage(const std::string& expression) const
    {
        const auto parsed = promql::parseOfAnyRelease(expression);
        if (!parsed)
            return {};
        const auto before = evaluate(*parsed, outageStart - std::chrono::seconds{15});
        auto after = evaluate(*parsed, outageEvaluationTime);
        std::erase_if(after, [&](const model::Labels& labels) { return std::ranges::contains(before, labels); });
        return after;
    }

private:
    std::vector<model::Labels> evaluate(const promql::Expr& expression, Duration at) const
    {
        std::vector<model::Labels> out;
        const promql::Engine engine(promql::EngineOptions{.semantics = promql::Semantics::newest()});
        const auto value = engine.instant(m_head, expression, inMilliseconds(at));
        if (const auto* vector = value ? std::get_if<promql::Vector>(&*value) : nullptr)
            for (const promql::VectorSample& sample : *vector)
                out.push_back(sample.metric);
        return out;
    }

    tsdb::Head m_head;
};

} // namespace

bool reachesIntegration(
    const deploy::AlertmanagerSetup* setup, const deploy::AlertRule& alert, const model::Labels& seriesLabels)
{
    if (setup == nullptr)
        return true;
    std::map<std::string, std::string> labels = alert.labels;
    for (const auto& [name, value] : seriesLabels)
        labels.emplace(name, value);
    labels["alertname"] = alert.name.value;
    labels.erase(model::metricNameLabel);
    const auto routes = setup->matchingRoutes(labels);
    return routes.empty() || std::ranges::any_of(routes, [&](const deploy::DeployedRoute* route) {
        const deploy::DeployedReceiver* receiver = setup->receiver(route->receiver.value);
        return receiver == nullptr || !receiver->integrations.empty();
    });
}

std::string findDownAlert(const std::vector<deploy::StaticTarget>& targets, const std::string& address,
    const std::vector<deploy::AlertRule>& alerts, const deploy::AlertmanagerSetup* routes)
{
    const OutageSimulation simulation(targets, address);
    for (const deploy::AlertRule& alert : alerts) {
        if (alert.forDuration.value_or(Duration{}) > maxDownAlertFor)
            continue;
        for (const model::Labels& seriesLabels : simulation.newResultsDuringOutage(alert.expression.value))
            if (reachesIntegration(routes, alert, seriesLabels))
                return alert.name.value;
    }
    return {};
}

std::string findPrometheusDownAlert(const ExportPlan& plan, const yaml::Node& configuration, const ConfigFiles& files)
{
    deploy::PrometheusSetup rules;
    for (const ExportedFile& file : files)
        if (const auto root = yaml::load(deploy::textOf(file.lines), file.path, yaml::Dialect::GoV2))
            deploy::addRules(*root, file.path, rules);
    const deploy::DeployedServer* server =
        plan.alertmanager.empty() ? nullptr : plan.alertmanager.members.front().server;
    const auto* routes = server != nullptr && server->alertmanager ? &*server->alertmanager : nullptr;
    const auto targets = deploy::listStaticTargets(deploy::readJobs(configuration));
    std::string alertName;
    for (const PlannedServer& member : plan.prometheus.members) {
        alertName = findDownAlert(targets, plan.prometheus.addressOf(member), rules.alerts, routes);
        if (alertName.empty())
            return {};
    }
    return alertName;
}

ServerSeries findServerSeries(const ExportPlan& plan, const ServerGroup& group, const yaml::Node& configuration)
{
    ServerSeries out;
    if (plan.usesChartMonitors()) { // they find the pods by their addresses, and scrape a sidecar, too
        out.matchers = matcherForAny("namespace", {plan.platform.nameSpace}) + ", pod=~\"" +
            plan.platform.statefulSetOf(group.kind) + R"(-[0-9]+", endpoint="http-web")";
        for (const PlannedServer& member : group.members)
            out.labels.push_back({{"endpoint", "http-web"}, {"job", plan.platform.instanceOf(group.kind)},
                {"namespace", plan.platform.nameSpace}, {"pod", member.name}});
        return out;
    }
    const auto targets = deploy::listStaticTargets(deploy::readJobs(configuration));
    for (const PlannedServer& member : group.members) {
        const auto found = std::ranges::find(targets, group.addressOf(member), &deploy::StaticTarget::address);
        out.labels.push_back(
            found == targets.end() ? model::Labels{{"instance", group.addressOf(member)}} : found->labels);
    }
    out.matchers = matchersForTargets(out.labels);
    return out;
}

} // namespace halab::exports
