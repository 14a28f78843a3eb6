// Connects an exported alertmanager.yml to the outside: replaces the lab's webhooks with the URLs that the user gave,
// and routes the heartbeat.

#include "base/gotext.h"
#include "base/ranges.h"
#include "base/text.h"
#include "base/url.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/reasons.h"
#include "export/plan.h"
#include "export/targets/yaml_nodes.h"

#include <algorithm>

namespace halab::exports {

namespace {

bool yamlContainsText(const yaml::Node& node, std::string_view word)
{
    return node.scalar.find(word) != std::string::npos ||
        std::ranges::any_of(node.items, [&](const yaml::Node& item) { return yamlContainsText(item, word); }) ||
        std::ranges::any_of(
            node.members, [&](const yaml::Member& member) { return yamlContainsText(member.value, word); });
}

/// Returns true if `server` is a lab node, or the busybox container that replaces such a node in an export. Returns
/// false for a user's own service.
bool isStandIn(const deploy::DeployedServer& server)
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
        (plan.hasLabNodes && parsed && containsValue(plan.otherServiceNames, parsed->host));
}

Status replaceLabWebhooks(
    deploy::YamlEditor& file, ExportPlan& plan, const std::string& ownFolder, const HeartbeatRouting& routing)
{
    for (std::size_t i = 0; i < deploy::itemsOf(file.at({"receivers"})).size(); ++i) {
        const deploy::YamlPath receiver = deploy::YamlPath{"receivers"} / i, configs = receiver / "webhook_configs";
        const bool isHeartbeat = routing.receivers.contains(memberText(file.at(receiver), "name"));
        const std::string& givenUrl = isHeartbeat ? plan.options->heartbeatUrl : plan.options->notificationUrl;
        for (std::size_t k = 0; k < deploy::itemsOf(file.at(configs)).size(); ++k) {
            const std::string url = memberText(file.at(configs / k), "url");
            if (!givenUrl.empty() && (isHeartbeat ? isLabNodeUrl(plan, url) : isLabReceiverUrl(plan, url))) {
                const auto [key, value] = useGivenUrl(plan, ownFolder, isHeartbeat);
                HALAB_TRY(key == "url" ? file.replace(configs / k / "url", value, reasons::givenUrl)
                                       : file.replaceMember(configs / k / "url", key, value, reasons::givenUrl));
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

Status addHeartbeatRoute(deploy::YamlEditor& file, ExportPlan& plan, const std::string& ownFolder)
{
    plan.addsHeartbeatRoute = true;
    std::string name = "heartbeat";
    const auto hasName = [&](const yaml::Node& receiver) { return memberText(&receiver, "name") == name; };
    while (std::ranges::any_of(deploy::itemsOf(file.at({"receivers"})), hasName))
        name += "-of-the-pair";
    const std::string interval = plan.alertmanager.size() > 4 ? "5m" : "1m"; // longer than the last member's peer wait
    std::string matcher = "alertname = " + goQuote(plan.heartbeatAlert);
    replaceAll(matcher, "'", "''");
    const std::string item = "- matchers: ['" + matcher + "']\n  receiver: " + name +
        "\n  group_interval: " + interval + "\n  repeat_interval: 5m\n";
    if (file.at({"route", "routes"}) == nullptr) // the key may be there without a value
        HALAB_TRY(file.removeMember({"route", "routes"}));
    HALAB_TRY(file.at({"route", "routes"}) != nullptr
            ? file.addItem({"route", "routes"}, item, reasons::heartbeat, deploy::YamlEditor::InsertAt::First)
            : file.addMembers({"route"}, "routes:\n" + item, reasons::heartbeat));
    const std::string comment = plan.options->heartbeatUrl.empty()
        ? "Use a service outside your network here. It must alert you when no heartbeat has come for 15 minutes."
        : "This service must alert you when no heartbeat has come for 15 minutes.";
    const auto [key, value] = chooseHeartbeatAddress(plan, ownFolder);
    return file.addItem({"receivers"},
        "\n- name: " + name + "\n  webhook_configs:\n  # " + comment + "\n  - " + key + ": '" + value +
            "'\n    send_resolved: false\n",
        reasons::heartbeat);
}

} // namespace

Status connectWebhooks(
    deploy::YamlEditor& file, ExportPlan& plan, const HeartbeatRouting& routing, const std::string& ownFolder)
{
    if (file.at({"route"}) == nullptr || file.at({"receivers"}) == nullptr)
        return {};
    HALAB_TRY(replaceLabWebhooks(file, plan, ownFolder, routing));
    const bool needsRoute = !routing.hasOwnRoute || (routing.isDiscarded && !plan.options->heartbeatUrl.empty());
    return needsRoute && !plan.prometheus.empty() ? addHeartbeatRoute(file, plan, ownFolder) : Status();
}

std::string findLabReceiver(const deploy::Deployment& deployment, const ExportPlan& plan)
{
    for (const PlannedServer& member : plan.alertmanager.members) {
        const deploy::ServerFile* main = member.server != nullptr ? mainConfigFile(*member.server) : nullptr;
        for (const deploy::DeployedServer* other : deployment.serversOfKind(deploy::ServerKind::Other))
            if (isStandIn(*other) && main != nullptr && main->document.root &&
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
