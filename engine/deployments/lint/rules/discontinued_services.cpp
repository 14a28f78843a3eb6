// Check rules for notification services that are discontinued, with advice on their replacements.

#include "base/i18n.h"
#include "base/url.h"
#include "lint/rule_table.h"

#include <string>
#include <string_view>

namespace halab::lint {

namespace {

/// Calls `visit` with the receiver's name and the integration, for each integration of this type.
template <class Visitor>
void forEachIntegrationOfType(const DeploymentView& view, std::string_view type, const Visitor& visit)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        for (const deploy::DeployedReceiver& receiver : server.alertmanager->receivers)
            for (const deploy::DeployedIntegration& integration : receiver.integrations)
                if (integration.type == type)
                    visit(receiver.name.value, integration);
    }
}

/// Returns the host of the integration's URL, or an empty string if it has none.
std::string integrationHost(const deploy::DeployedIntegration& integration)
{
    const auto url = parseUrl(integration.url.value);
    return url ? url->host : std::string();
}

bool isInDomain(const std::string& host, std::string_view domain)
{
    return host == domain || host.ends_with("." + std::string(domain));
}

void checkOpsgenie(const DeploymentView& view, RuleReporter& report)
{
    forEachIntegrationOfType(
        view, "opsgenie", [&report](const std::string& receiver, const deploy::DeployedIntegration& integration) {
            // Jira Service Management accepts the same requests at a different address.
            const bool isOpsgenie = integration.url.known &&
                (integration.url.value.empty() || isInDomain(integrationHost(integration), "opsgenie.com"));
            if (isOpsgenie)
                report.add(integration.location,
                    formatText(
                        I18n::tr(
                            "Opsgenie is switched off on 5 April 2027. From then on, notifications of the receiver "
                            "%1 fail."),
                        {receiver}));
        });
}

void checkTeamsWebhooks(const DeploymentView& view, RuleReporter& report)
{
    forEachIntegrationOfType(
        view, "msteams", [&report](const std::string& receiver, const deploy::DeployedIntegration& integration) {
            const std::string host = integrationHost(integration);
            const bool isOfficeConnector = isInDomain(host, "office.com");
            // Any other host may be a proxy that converts the messages.
            if (!isOfficeConnector && !host.empty())
                return;
            const std::string text = I18n::tr("Microsoft has switched off the webhooks that msteams_configs uses. "
                                              "Notifications of the receiver %1 fail.");
            CheckFinding& finding = report.add(integration.location, formatText(text, {receiver}));
            if (!isOfficeConnector) // The URL is in a file or a variable.
                finding.severity = Severity::Warning;
        });
}

} // namespace

const LintRule opsgenieEnds{
    .id = "opsgenie-ends",
    .severity = Severity::Warning,
    .description = "Notifications go to Opsgenie, which Atlassian switches off on 5 April 2027.",
    .consequence =
        "From that day on, the notifications fail. New customers have not been able to use Opsgenie since June 2025.",
    .fix = I18n::trNoop("In Jira Service Management, create a Prometheus integration. Then set its key as api_key, and "
                        "api_url: https://api.atlassian.com/jsm/ops/integration/"),
    .evidence = "https://support.atlassian.com/opsgenie/docs/what-happens-when-opsgenie-is-turned-off AM#3949",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkOpsgenie,
};

const LintRule teamsWebhooksEnded{
    .id = "teams-webhooks-ended",
    .severity = Severity::Error,
    .description =
        "Notifications go to Microsoft Teams by msteams_configs. Its webhooks (Office 365 connectors) have ended.",
    .consequence = "The notifications fail, and nobody sees them in Teams.",
    .fix = I18n::trNoop("In Teams, create a workflow that posts webhook requests to a channel. Then use its address in "
                        "msteamsv2_configs, which Alertmanager has since 0.28."),
    .evidence = "https://devblogs.microsoft.com/microsoft365dev/"
                "retirement-of-office-365-connectors-within-microsoft-teams/",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkTeamsWebhooks,
    .lossHeadline = I18n::trNoop("A receiver cannot be reached. The other results assume that it can."),
};

} // namespace halab::lint
