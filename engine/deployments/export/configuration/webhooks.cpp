// Connects an exported alertmanager.yml to the outside: replaces the lab's webhooks with the URLs that the user gave,
// and routes the heartbeat.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "base/url.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/reasons.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::exports {

namespace {

bool yamlContainsText(const yaml::Node& node, std::string_view word)
{
    return node.scalar.contains(word) ||
        std::ranges::any_of(node.items, [&](const yaml::Node& item) { return yamlContainsText(item, word); }) ||
        std::ranges::any_of(
            node.members, [&](const yaml::Member& member) { return yamlContainsText(member.value, word); });
}

/// Returns true if `server` is a lab node, or the busybox container that replaces such a node in an export. Returns
/// false for a user's own service.
bool isMock(const deploy::DeployedServer& server)
{
    return server.image.empty() || server.image.starts_with("busybox:");
}

/// The key and the value with which a webhook reaches a URL of the options.
struct WebhookAddress {
    std::string key, value;
};

WebhookAddress useGivenUrl(ExportPlan& plan, const std::string& ownFolder, bool isHeartbeat)
{
    (isHeartbeat ? plan.usesHeartbeatUrl : plan.usesNotificationUrl) = true;
    const std::string& url = isHeartbeat ? plan.options->heartbeatUrl : plan.options->notificationUrl;
    if (isLabReceiverUrl(plan, url))
        (isHeartbeat ? plan.labHeartbeatUrls : plan.labNotificationUrls).insert(url);
    const std::string reference =
        storeIfSecret(plan, ownFolder, isHeartbeat ? "heartbeat-url" : "notification-url", url);
    if (reference.empty())
        return {"url", url};
    return {reference.starts_with('/') ? "url_file" : "url", reference};
}

/// Returns whether `url` leads to a receiver node of the lab.
bool isLabNodeUrl(const ExportPlan& plan, const std::string& url)
{
    const auto parsed = parseUrl(url);
    return isLabReceiverUrl(plan, url) ||
        (plan.hasLabNodes && parsed && std::ranges::contains(plan.otherServiceNames, parsed->host));
}

/// Removes the receiver with which a design started, if it only notifies the lab and has lost its last route.
Status removeUnusedLabReceivers(deploy::YamlEditor& file, const ExportPlan& plan)
{
    const auto setup = deploy::readRoutes(file.root());
    const auto isAtLab = [&](const deploy::DeployedIntegration& own) { return isLabNodeUrl(plan, own.url.value); };
    for (std::size_t i = setup.receivers.size(); i-- > 0;)
        if (const deploy::DeployedReceiver& receiver = setup.receivers[i]; !receiver.integrations.empty() &&
            std::ranges::all_of(receiver.integrations, isAtLab) && !setup.route.namesReceiver(receiver.name.value))
            HALAB_TRY(file.removeItem(receiver.path, {}));
    return {};
}

Status replaceLabWebhooks(
    deploy::YamlEditor& file, ExportPlan& plan, const std::string& ownFolder, const HeartbeatRouting& routing)
{
    for (std::size_t i = 0; i < yaml::itemsOf(file.at({"receivers"})).size(); ++i) {
        const deploy::YamlPath receiver = deploy::YamlPath{"receivers"} / i, configs = receiver / "webhook_configs";
        const bool isHeartbeat = routing.receivers.contains(memberText(file.at(receiver), "name"));
        const std::string& givenUrl = isHeartbeat ? plan.options->heartbeatUrl : plan.options->notificationUrl;
        const ProjectSettings& earlier = plan.options->earlier;
        for (std::size_t k = 0; k < yaml::itemsOf(file.at(configs)).size(); ++k) {
            const std::string oldKey = file.has(configs / k / "url_file") ? "url_file" : "url";
            const std::string url = memberText(file.at(configs / k), oldKey);
            const bool isAtLab = isHeartbeat ? isLabNodeUrl(plan, url) : isLabReceiverUrl(plan, url);
            if (!givenUrl.empty() &&
                (isAtLab || isEarlierUrl(isHeartbeat ? earlier.heartbeatUrl : earlier.notificationUrl, url))) {
                const auto [key, value] = useGivenUrl(plan, ownFolder, isHeartbeat);
                HALAB_TRY(key == oldKey ? file.replace(configs / k / key, value, reasons::givenUrl)
                                        : file.replaceMember(configs / k / oldKey, key, value, reasons::givenUrl));
            } else if (isLabReceiverUrl(plan, url)) {
                (isHeartbeat ? plan.labHeartbeatUrls : plan.labNotificationUrls).insert(url);
            }
        }
    }
    return {};
}

WebhookAddress chooseHeartbeatAddress(ExportPlan& plan, const std::string& ownFolder)
{
    if (!plan.options->heartbeatUrl.empty())
        return useGivenUrl(plan, ownFolder, true);
    std::string url = plan.labNotificationUrls.empty() ? "http://" + plan.labReceiverHost + ":8080/"
                                                       : *plan.labNotificationUrls.begin();
    url += url.ends_with('/') ? "heartbeat/" : "/heartbeat/";
    plan.labHeartbeatUrls.insert(url);
    return {"url", url};
}

} // namespace

Status connectWebhooks(
    deploy::YamlEditor& file, ExportPlan& plan, const HeartbeatRouting& routing, const std::string& ownFolder)
{
    if (file.at({"route"}) == nullptr || file.at({"receivers"}) == nullptr)
        return {};
    if (deploy::YamlEditor cleaned = file; plan.hasLabNodes && !plan.isLab && removeUnusedLabReceivers(cleaned, plan))
        file = std::move(cleaned); // A receiver in a flow list cannot be removed, and does no harm.
    HALAB_TRY(replaceLabWebhooks(file, plan, ownFolder, routing));
    const bool needsRoute = !routing.hasOwnRoute || (routing.isDiscarded && !plan.options->heartbeatUrl.empty());
    const bool mayAddRoute =
        plan.options->correctsConfigurations || plan.options->heartbeatUrl != plan.options->earlier.heartbeatUrl;
    if (!needsRoute || !mayAddRoute || plan.prometheus.empty())
        return {};
    plan.addsHeartbeatRoute = true;
    const auto [key, value] = chooseHeartbeatAddress(plan, ownFolder);
    return addHeartbeatRoute(file, {},
        {.alert = plan.heartbeatAlert,
            .urlKey = key,
            .url = value,
            .alertmanagerCount = plan.alertmanager.size(),
            .isPlaceholder = plan.options->heartbeatUrl.empty(),
            .knowsMatchers = hasFeature(
                deploy::ServerKind::Alertmanager, plan.alertmanager.release.version, PairFeature::RouteMatchers)});
}

std::string findLabReceiver(const deploy::Deployment& deployment, const ExportPlan& plan)
{
    for (const PlannedServer& member : plan.alertmanager.members) {
        const deploy::ServerFile* main = member.server != nullptr ? mainConfigFile(*member.server) : nullptr;
        for (const deploy::DeployedServer* other : deployment.serversOfKind(deploy::ServerKind::Other))
            if (isMock(*other) && main != nullptr && main->document.root &&
                yamlContainsText(*main->document.root, "//" + other->name + ":"))
                return other->name;
    }
    return "webhook";
}

bool isLabReceiverUrl(const ExportPlan& plan, std::string_view url)
{
    return url.starts_with("http://" + plan.labReceiverHost + ":8080");
}

bool usesLabReceiver(const ExportPlan& plan) { return notifiesLabReceiver(plan) || !plan.labHeartbeatUrls.empty(); }

bool notifiesLabReceiver(const ExportPlan& plan) { return !plan.labNotificationUrls.empty(); }

} // namespace halab::exports
