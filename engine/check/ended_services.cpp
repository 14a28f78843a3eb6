// Check rules for notification services that are discontinued, with advice on their replacements.

#include "base/url.h"
#include "base/words.h"
#include "check/families.h"

#include <string>
#include <string_view>

namespace halab::deploy::lint {

namespace ended_services {

/// Calls `visit` with the receiver's name and the integration, for each integration of this type.
template <class Use> void each(const View& view, std::string_view type, const Use& use)
{
    for (const Server& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        for (const Receiver& receiver : server.alertmanager->receivers)
            for (const Integration& one : receiver.integrations)
                if (one.type == type)
                    use(receiver.name.value, one);
    }
}

/// Returns the host of the integration's URL, or an empty string if it has none.
std::string hostOf(const Integration& integration)
{
    const auto url = parseUrl(integration.url.value);
    return url ? url->host : std::string();
}

bool isBelow(const std::string& host, std::string_view domain)
{
    return host == domain || host.ends_with("." + std::string(domain));
}

void lookForOpsgenie(const View& view, Report& report)
{
    each(view, "opsgenie", [&report](const std::string& receiver, const Integration& one) {
        // Jira Service Management accepts the same requests at a different address.
        const bool isOpsgenie = one.url.known && (one.url.value.empty() || isBelow(hostOf(one), "opsgenie.com"));
        if (isOpsgenie)
            report.add(one.place,
                filled(
                    Words::tr("Opsgenie is switched off on 5 April 2027. From then on, notifications of the receiver "
                              "%1 fail."),
                    {receiver}));
    });
}

void lookForTeamsWebhook(const View& view, Report& report)
{
    each(view, "msteams", [&report](const std::string& receiver, const Integration& one) {
        const std::string host = hostOf(one);
        const bool isOld = isBelow(host, "office.com");
        // Any other host may be a proxy that converts the messages.
        if (!isOld && !host.empty())
            return;
        const std::string text = Words::tr("Microsoft has switched off the webhooks that msteams_configs uses. "
                                           "Notifications of the receiver %1 fail.");
        Finding& finding = report.add(one.place, filled(text, {receiver}));
        if (!isOld) // The URL is in a file or a variable.
            finding.severity = Severity::Warning;
    });
}

} // namespace ended_services

const Rule opsgenieEnds{
    .id = "opsgenie-ends",
    .severity = Severity::Warning,
    .found = "Notifications go to Opsgenie, which Atlassian switches off on 5 April 2027.",
    .happens =
        "From that day on, the notifications fail. New customers have not been able to use Opsgenie since June 2025.",
    .fix =
        Words::marked("In Jira Service Management, create a Prometheus integration. Then set its key as api_key, and "
                      "api_url: https://api.atlassian.com/jsm/ops/integration/"),
    .evidence = "https://support.atlassian.com/opsgenie/docs/what-happens-when-opsgenie-is-turned-off AM#3949",
    .look = ended_services::lookForOpsgenie,
};

const Rule teamsWebhooksEnded{
    .id = "teams-webhooks-ended",
    .severity = Severity::Error,
    .found = "Notifications go to Microsoft Teams by msteams_configs. Its webhooks (Office 365 connectors) have ended.",
    .happens = "The notifications fail, and nobody sees them in Teams.",
    .fix =
        Words::marked("In Teams, create a workflow that posts webhook requests to a channel. Then use its address in "
                      "msteamsv2_configs, which Alertmanager has since 0.28."),
    .evidence = "https://devblogs.microsoft.com/microsoft365dev/"
                "retirement-of-office-365-connectors-within-microsoft-teams/",
    .look = ended_services::lookForTeamsWebhook,
};

} // namespace halab::deploy::lint
