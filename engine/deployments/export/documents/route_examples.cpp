#include "export/documents/route_examples.h"

#include "base/shell_quote.h"
#include "base/text.h"
#include "deploy/sources/source.h"
#include "export/configuration/second_receiver.h"
#include "export/documents/markdown.h"
#include "settings/inhibitions.h"
#include "settings/route_index.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

void collectMatchedNames(const deploy::DeployedRoute& root, std::set<std::string, std::less<>>& out)
{
    for (const deploy::DeployedRoute* route : root.flattened())
        for (const model::Matcher& matcher : route->matchers)
            out.insert(matcher.name());
}

/// Returns true if all releases of amtool read the label in the same way from a command line.
bool isPortableLabel(const model::Labels::View& label)
{
    return model::isValidLabelName(label.first) && std::ranges::none_of(label.second, [](unsigned char c) {
        return c < ' ' || c == '"' || c == '\\' || c == 0x7f;
    });
}

std::string formatAmtoolLabels(const model::Labels& labels)
{
    std::string out;
    for (const auto& [name, value] : labels)
        out += " " + quotedForShell(std::string(name) + "=\"" + std::string(value) + "\"");
    return out;
}

/// The test alerts in the README's section Verify. They must not inhibit each other.
class TestAlertSet {
public:
    TestAlertSet(const ExportPlan& plan, const deploy::AlertmanagerSetup& setup)
        : m_rules(deploy::readInhibitRules(
              yaml::load(deploy::textOf(plan.alertmanager.files.front().back().lines), {}, yaml::Dialect::GoV2)
                  .value_or(yaml::Node())))
    {
        collectMatchedNames(setup.route, m_routedNames);
        for (const char* name : {"TryIt", "TryAgain"})
            m_alerts.push_back({{"alertname", name}, {"severity", plan.severity}});
    }

    /// Adds the example, and returns its arguments for amtool. It gets values of its own for the labels that an
    /// inhibition compares. Returns std::nullopt if one alert would still inhibit another.
    std::optional<std::string> add(const RouteExample& example)
    {
        model::Labels labels = example.labels;
        for (const alertmanager::InhibitRuleConfig& rule : m_rules)
            for (const std::string& name : rule.equal)
                if (!m_routedNames.contains(name) && model::isValidLabelName(name))
                    labels.set(name, "test-" + std::to_string(m_alerts.size() - 1));
        if (deploy::makeInhibitionTest(m_rules, m_alerts)(labels) ||
            std::ranges::any_of(m_alerts, deploy::makeInhibitionTest(m_rules, {labels})))
            return std::nullopt;
        return formatAmtoolLabels(m_alerts.emplace_back(std::move(labels)));
    }

private:
    deploy::InhibitRules m_rules;
    std::set<std::string, std::less<>> m_routedNames;
    std::vector<model::Labels> m_alerts;
};

} // namespace

std::vector<model::Labels> listExampleAlerts(const AlertingSetup& exported, const AlertRouting& routing)
{
    std::vector<model::Labels> out;
    for (model::Labels labels : exported.exampleLabelsOfRoutes()) {
        if (!labels.has(model::alertNameLabel))
            labels.set(model::alertNameLabel, "Example");
        out.push_back(std::move(labels));
    }
    std::multimap<std::pair<bool, std::size_t>, const model::Labels*> alertsByRank;
    for (const RoutedRule& rule : routing.rules) {
        std::map<std::pair<std::string, std::vector<std::size_t>>, std::size_t> counts;
        std::set<model::Labels> kinds;
        for (const RoutedAlert& alert : rule.alerts)
            for (const model::Labels& labels : alert.delivery.alerts) {
                model::Labels kind = labels;
                kind.remove("instance");
                const bool isRepeated = !kinds.insert(std::move(kind)).second;
                const std::size_t rank = counts[{routing.jobOf(alert), alert.rows}]++;
                alertsByRank.emplace(std::pair(isRepeated && rank > 0, rank), &labels);
            }
    }
    for (const auto& [rank, labels] : alertsByRank)
        out.push_back(*labels);
    return out;
}

deploy::AlertmanagerSetup readPlannedRoutes(const ExportPlan& plan, const ConfigFiles& files)
{
    return deploy::readAlertmanagerSetup(deploy::makeDocument(deploy::textOf(files.back().lines), {}),
        alertmanager::closestRelease(plan.alertmanager.release.number()));
}

std::vector<RouteExample> routeExampleAlerts(const deploy::AlertmanagerSetup& setup,
    const std::vector<model::Labels>& alerts, std::size_t limit,
    const std::function<bool(std::string_view)>& isAlsoKept)
{
    std::set<std::string, std::less<>> names{model::alertNameLabel}, seen;
    collectMatchedNames(setup.route, names);
    const deploy::RouteIndex routes(setup.route);
    std::vector<RouteExample> out;
    for (std::size_t i = 0; i < alerts.size() && out.size() < limit; ++i) {
        RouteExample example;
        example.alertName = alerts[i].get(model::alertNameLabel);
        bool isPortable = true;
        for (const auto& label : alerts[i])
            if (names.contains(label.first) || (isAlsoKept && isPortableLabel(label) && isAlsoKept(label.second))) {
                isPortable = isPortable && isPortableLabel(label);
                example.labels.set(label.first, label.second);
            }
        example.arguments = formatAmtoolLabels(example.labels);
        if (!isPortable || !seen.insert(example.arguments).second)
            continue;
        for (const deploy::DeployedRoute* route : routes.match(example.labels))
            example.receivers.push_back(route->receiver.value);
        if (!example.receivers.empty())
            out.push_back(std::move(example));
    }
    return out;
}

void addReceiverVerification(const ExportPlan& plan, const std::vector<model::Labels>& alerts, Runbook& runbook)
{
    constexpr std::size_t examplesMax = 500;
    const auto firstTest =
        std::ranges::find(runbook.verification, RunbookStep::Purpose::TestAlert, &RunbookStep::purpose);
    if (firstTest == runbook.verification.end())
        return;
    const auto setup = readPlannedRoutes(plan, plan.alertmanager.files.front());
    std::set<std::string> untried;
    for (const deploy::DeployedReceiver& receiver : setup.receivers)
        if (!receiver.integrations.empty())
            untried.insert(receiver.name.value);
    for (const auto* route : setup.matchingRoutes({{"alertname", "TryIt"}, {"severity", plan.severity}}))
        untried.erase(route->receiver.value);
    auto examples = routeExampleAlerts(setup, alerts, untried.empty() ? 0 : examplesMax);
    // The added routes to a second receiver do not show that the user's own routes reach it.
    std::erase_if(
        examples, [](const RouteExample& example) { return example.alertName.ends_with(failedNotificationsAlert); });
    const auto isHeartbeat = [&](const RouteExample& example) { return example.alertName == plan.heartbeatAlert; };
    std::ranges::stable_partition(examples, isHeartbeat); // It tries its receivers by itself.
    std::vector<std::string> commands, tried;
    TestAlertSet sent(plan, setup);
    const auto isUntried = [&](const std::string& receiver) { return untried.contains(receiver); };
    for (const RouteExample& example : examples) {
        if (std::ranges::none_of(example.receivers, isUntried))
            continue;
        const auto arguments = isHeartbeat(example) ? std::string() : sent.add(example);
        if (!arguments)
            continue;
        if (!isHeartbeat(example))
            commands.push_back(runbook.amtool + "alert add" + *arguments);
        for (const std::string& receiver : example.receivers)
            if (untried.erase(receiver) > 0 && !isHeartbeat(example))
                tried.push_back(markdownCode(receiver));
    }
    if (!untried.empty())
        firstTest->description += " No step tries " + joined(untried, ", ", markdownCode) +
            ", because HA Lab found no labels that lead there beside the other test alerts.";
    if (commands.empty())
        return;
    RunbookStep step{joined(commands, "\n"),
        "Try the other receivers, and warn their people first. A notification arrives at each of these, unless a time "
        "interval mutes its route: " +
            joined(tried) + "."};
    if (plan.platform.hasMachines)
        step.machines = {plan.machineNames[plan.alertmanager.members.front().machineIndex]};
    runbook.verification.insert(firstTest + 1, std::move(step));
}

} // namespace halab::exports
