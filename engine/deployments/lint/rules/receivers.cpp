// Lint rules for notifications that reach nobody, or the same people twice.

#include "base/i18n.h"
#include "base/url.h"
#include "explain/shared_advice.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <map>

namespace halab::lint {

namespace {

void checkLeftoverLabReceiver(const DeploymentView& view, RuleReporter& report)
{
    constexpr std::string_view labName = "webhook";
    constexpr std::uint16_t labPort = 8080;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        for (const deploy::DeployedReceiver& receiver : server.alertmanager->receivers)
            for (const deploy::DeployedIntegration& integration : receiver.integrations) {
                const auto url = parseUrl(integration.url.value);
                if (!url || url->host != labName || url->port != labPort)
                    continue;
                const ResolvedAddress reach =
                    view.resolveAddress(server, {.value = "webhook:8080", .location = {}}, deploy::ServerKind::Other);
                if (!reach.servers.empty() || reach.frontend != nullptr)
                    continue;
                report.add({&server}, integration.url.location,
                    I18n::tr("Notifications still go to the lab's webhook, which does not exist here."));
                return; // one finding is enough
            }
    }
}

bool hasEmptyReceiver(const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route)
{
    const deploy::DeployedReceiver* receiver = setup.receiver(route.receiver.value);
    return route.receiver.known && receiver != nullptr && receiver->integrations.empty();
}

/// Returns false if a child route without matchers takes all alerts.
bool isRootReceiverUsed(const deploy::DeployedRoute& root)
{
    return std::ranges::none_of(root.routes, [](const deploy::DeployedRoute& child) {
        return child.matchers.empty() && child.areMatchersKnown && !child.continues;
    });
}

void reportEmptyReceiver(const deploy::DeployedRoute& route, RuleReporter& report)
{
    report.add(route.receiver.location.line > 0 ? route.receiver.location : route.location,
        formatText(I18n::tr("The receiver %1 has no integrations, so nobody is notified of these alerts."),
            {route.receiver.value}));
}

void checkNobodyIsNotified(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        const deploy::AlertmanagerSetup& setup = *server.alertmanager;
        if (isRootReceiverUsed(setup.route) && hasEmptyReceiver(setup, setup.route)) {
            reportEmptyReceiver(setup.route, report);
            continue;
        }
        for (const std::string severity : {"critical", "page"}) {
            const auto routes = setup.matchingRoutes({{"alertname", "Any"}, {"severity", severity}});
            const bool notifiesNobody =
                !routes.empty() && std::ranges::all_of(routes, [&](const deploy::DeployedRoute* route) {
                    return hasEmptyReceiver(setup, *route) && !isDiscardReceiverName(route->receiver.value);
                });
            if (notifiesNobody)
                reportEmptyReceiver(*routes.front(), report);
        }
    }
}

/// Returns true if `text` has a value that stands for a secret, so that equal texts may hide different values.
bool hidesValue(const std::string& text) { return text.contains('<') || text.contains("REPLACE-ME"); }

void checkRepeatedIntegration(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        for (const deploy::DeployedReceiver& receiver : server.alertmanager->receivers) {
            std::map<std::pair<std::string, std::string>, std::vector<SourceLocation>> locationsByDestination;
            for (const deploy::DeployedIntegration& integration : receiver.integrations)
                if (!hidesValue(integration.destination))
                    locationsByDestination[{integration.type, integration.destination}].push_back(integration.location);
            for (const auto& [destination, locations] : locationsByDestination)
                if (locations.size() > 1)
                    report.add({&server}, locations[1],
                        formatText(
                            I18n::tr("The receiver %1 has %2 entries below %3_configs with the same destination. "
                                     "Each of them sends every notification."),
                            {receiver.name.value, std::to_string(locations.size()), destination.first}));
        }
    }
}

} // namespace

const LintRule repeatedIntegration{
    .id = "two-integrations",
    .severity = Severity::Warning,
    .description = "A receiver has several integrations of one kind with the same destination. A dash before each key "
                   "has this effect, because each dash starts a new integration.",
    .consequence = "Every notification arrives once for each of them.",
    .fix = explain::advice::mergeIntegrations,
    .evidence = "https://prometheus.io/docs/alerting/latest/configuration/#receiver",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkRepeatedIntegration,
};

const LintRule leftoverLabReceiver{
    .id = "lab-receiver-left",
    .severity = Severity::Error,
    .description =
        "Notifications go to the webhook of the labs, http://webhook:8080. The deployment has no such server.",
    .consequence = "The notifications fail. Alertmanager retries for a while and then drops them.",
    .fix = I18n::trNoop("Configure your own receiver, for example e-mail, chat or an on-call service."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanagerYml, needs::complete(needs::alertmanagerNetwork)}),
    .check = checkLeftoverLabReceiver,
    .lossHeadline = I18n::trNoop("A receiver cannot be reached. The other results assume that it can."),
};

const LintRule nobodyIsNotified{
    .id = "nobody-is-told",
    .severity = Severity::Warning,
    .description =
        "Alerts end at a receiver without integrations. The rule checks the root route, and the routes of alerts "
        "with severity critical or page. Below the root route, it accepts receivers with a name such as null, "
        "none, blackhole, silent or drop.",
    .consequence = "Alertmanager flushes the groups and logs them as done, but nobody is notified.",
    .fix = I18n::trNoop("Add an integration to the receiver. If nobody should be notified, add the comment \"# halab: "
                        "allow nobody-is-told\"."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanager(deploy::ServerAspect::Configuration, "matchers")}),
    .check = checkNobodyIsNotified,
};

} // namespace halab::lint
