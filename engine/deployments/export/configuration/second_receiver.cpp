#include "export/configuration/second_receiver.h"

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "base/url.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/reasons.h"
#include "prometheus/rules/heartbeat.h"

#include <algorithm>

namespace halab::exports {

namespace {

using IntegrationList = std::vector<const deploy::DeployedIntegration*>;

/// How unlikely two integrations are to fail together, in ascending order.
enum class Independence { SameDestination, OtherDestination, OtherService };

Independence independenceOf(const deploy::DeployedIntegration& a, const deploy::DeployedIntegration& b)
{
    const auto firstUrl = parseUrl(a.url.value), secondUrl = parseUrl(b.url.value);
    const bool areHostsKnown = firstUrl && secondUrl && !firstUrl->host.empty() && !secondUrl->host.empty();
    if (a.type != b.type || (areHostsKnown && firstUrl->host != secondUrl->host))
        return Independence::OtherService;
    return a.destination == b.destination ? Independence::SameDestination : Independence::OtherDestination;
}

/// Returns the independence of the best pair with one integration from each list.
Independence bestIndependenceOf(const IntegrationList& first, const IntegrationList& second)
{
    Independence out = Independence::SameDestination;
    for (const deploy::DeployedIntegration* a : first)
        for (const deploy::DeployedIntegration* b : second)
            out = std::max(out, independenceOf(*a, *b));
    return out;
}

IntegrationList listIntegrations(
    const deploy::AlertmanagerSetup& setup, const std::vector<const deploy::DeployedRoute*>& routes)
{
    IntegrationList out;
    for (const deploy::DeployedRoute* route : routes)
        if (const deploy::DeployedReceiver* receiver = setup.receiver(route->receiver.value))
            for (const deploy::DeployedIntegration& integration : receiver->integrations)
                out.push_back(&integration);
    return out;
}

/// Returns true if the route asks for the usual name of a heartbeat, whose rule may be in files that were not read.
bool asksForHeartbeat(const deploy::DeployedRoute& route)
{
    return std::ranges::any_of(route.matchers, [](const model::Matcher& matcher) {
        return matcher.name() == "alertname" && matcher.type() == model::Matcher::Type::Equal &&
            prometheus::hasHeartbeatName(matcher.value());
    });
}

} // namespace

std::optional<SecondReceiver> chooseSecondReceiver(const deploy::AlertmanagerSetup& setup,
    std::map<std::string, std::string> labels, const std::set<std::string>& heartbeatReceivers)
{
    SecondReceiver out{.name = {}, .firstReceiver = {}, .conditions = {{"alertname", labels["alertname"]}}};
    const bool namesIntegration = labels.erase(integrationLabel) > 0;
    if (const auto usual = listIntegrations(setup, setup.matchingRoutes(labels)); namesIntegration && !usual.empty())
        out.conditions[integrationLabel] = labels[integrationLabel] = usual.front()->type;
    const auto routes = setup.matchingRoutes(labels);
    const IntegrationList reached = listIntegrations(setup, routes);
    if (reached.empty())
        return std::nullopt;
    Independence best = bestIndependenceOf(reached, reached);
    for (const deploy::DeployedRoute* route : setup.route.flattened()) {
        if (!route->receiver.known || heartbeatReceivers.contains(route->receiver.value) || asksForHeartbeat(*route))
            continue;
        if (const auto independence = bestIndependenceOf(reached, listIntegrations(setup, {route}));
            independence > best) {
            best = independence;
            out.name = route->receiver.value;
        }
    }
    if (out.name.empty())
        return std::nullopt;
    const auto notifies = [&](const deploy::DeployedRoute* route) { return !listIntegrations(setup, {route}).empty(); };
    out.firstReceiver = (*std::ranges::find_if(routes, notifies))->receiver.value;
    out.isFirstDefault = routes.front() == &setup.route;
    return out;
}

std::vector<std::vector<std::string>> formatSecondReceiverRoutes(const SecondReceiver& second, bool knowsMatchers)
{
    const std::string condition = formatRouteCondition(second.conditions, knowsMatchers);
    std::vector<std::vector<std::string>> out{
        {condition, "receiver: " + yaml::quoteScalar(second.name), "continue: true"}};
    if (second.isFirstDefault) // The root route takes only the alerts that match no other route.
        out.push_back({condition, "receiver: " + yaml::quoteScalar(second.firstReceiver)});
    return out;
}

Status addSecondReceiverRoutes(
    edit::YamlEditor& file, const edit::YamlPath& root, const SecondReceiver& second, bool knowsMatchers)
{
    using edit::operator/;
    const auto routes = formatSecondReceiverRoutes(second, knowsMatchers);
    for (std::size_t i = routes.size(); i-- > 0;)
        HALAB_TRY(file.addItem(root / "route" / "routes",
            std::string(i == 0
                    ? "# A receiver that fails cannot get the alert about it, so a second one gets it, too.\n"
                    : "") +
                "- " + joined(routes[i], "\n  ") + "\n",
            reasons::secondReceiver, edit::YamlEditor::InsertAt::First));
    return {};
}

} // namespace halab::exports
