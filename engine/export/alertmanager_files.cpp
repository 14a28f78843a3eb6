// Prepares alertmanager.yml and its templates for an export. Keeps the user's text, and adds production timings and a
// heartbeat route.

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/text.h"
#include "base/url.h"
#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"
#include "export/reasons.h"
#include "export/yaml_nodes.h"
#include "model/heartbeat.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

namespace halab::deploy {

namespace {

using std::chrono::minutes;

/// A timing setting of Alertmanager's root route, such as group_wait. Holds the production value and the YAML comment
/// that the export writes for it.
struct RouteTiming {
    std::string_view key, productionValue, comment;
    EditReason reason;
};

constexpr std::array<RouteTiming, 3> routeTimings{{
    {"group_wait", "30s", "", reasons::groupWait},
    {"group_interval", "5m",
        "Longer than the last Alertmanager waits for the others: (Alertmanagers - 1) x --cluster.peer-timeout.",
        reasons::groupInterval},
    {"repeat_interval", "4h",
        "Shorter than --data.retention (@R@). Then Alertmanager forgets a notification, and sends it again.",
        reasons::repeatInterval},
}};

/// Alertmanager's own defaults for the keys that kube-prometheus-stack has values for.
constexpr char keysThatTheChartSets[] = R"(global: {resolve_timeout: 5m}
route: {group_by: [], group_wait: 30s, group_interval: 5m, repeat_interval: 4h, routes: []}
inhibit_rules: []
templates: []
)";

Duration durationAt(const YamlEditor& file, const YamlPath& path, Duration fallback)
{
    const yaml::Node* value = file.at(path);
    return value != nullptr ? parseDuration(value->scalar).value_or(fallback) : fallback;
}

/// Sets the root route's intervals to production values in two cases:
/// - The configuration comes from a lab, and the interval is unrealistically short.
/// - repeat_interval is at least as long as --data.retention, which cannot work.
/// Otherwise a user's own intervals are kept, because they are deliberate.
Status applyProductionTimings(YamlEditor& file, const ExportPlan& plan)
{
    constexpr Duration realisticIntervalMin = std::chrono::hours{1};
    const std::string retention = plan.alertmanager.flagValue("data.retention", "120h");
    const Duration retentionDuration = parseGoDuration(retention).value_or(alertmanager::defaultRetention);
    for (const RouteTiming& timing : routeTimings) {
        const YamlPath path{"route", std::string(timing.key)};
        const Duration recommended = *parseDuration(timing.productionValue);
        const Duration current = durationAt(file, path, recommended);
        const bool exceedsRetention = timing.key == "repeat_interval" && current >= retentionDuration;
        const bool isLabTiming = plan.isLab && current < recommended && current < realisticIntervalMin;
        if (!isLabTiming && !exceedsRetention)
            continue;
        const EditReason& reason = exceedsRetention ? reasons::notificationRetention : timing.reason;
        HALAB_TRY(file.replace(path, timing.productionValue, reason));
        if (!timing.comment.empty())
            file.addCommentAbove(path, fillPlaceholders(timing.comment, {{"R", retention}}), reason);
    }
    return {};
}

bool yamlContainsText(const yaml::Node& node, std::string_view word)
{
    return node.scalar.find(word) != std::string::npos ||
        std::ranges::any_of(node.items, [&](const yaml::Node& item) { return yamlContainsText(item, word); }) ||
        std::ranges::any_of(
            node.members, [&](const yaml::Member& member) { return yamlContainsText(member.value, word); });
}

/// Raises each group_interval in `route` and its descendants that is not longer than `peerWaitMax`. `peerWaitMax` is
/// how long the last Alertmanager waits for its peers before notifying. A user's heartbeat route is left unchanged,
/// because an external service relies on its interval.
Status raiseGroupIntervals(YamlEditor& file, const ExportPlan& plan, const YamlPath& route, Duration peerWaitMax)
{
    const YamlPath interval = route / "group_interval", list = route / "routes";
    const auto isHeartbeat = [&](std::string_view key) {
        const yaml::Node* matchers = file.at(route / key);
        return matchers != nullptr &&
            (yamlContainsText(*matchers, plan.heartbeatAlert) || model::mentionsHeartbeat(canonicalYaml(*matchers)));
    };
    const bool isPreserved =
        !plan.isLab && (isHeartbeat("matchers") || isHeartbeat("match") || isHeartbeat("match_re"));
    if (!isPreserved && file.at(interval) != nullptr && durationAt(file, interval, minutes{5}) <= peerWaitMax)
        HALAB_TRY(file.replace(interval, plan.isLab ? "5m" : formatDuration(2 * peerWaitMax), reasons::groupInterval));
    const std::size_t count = file.at(list) != nullptr ? file.at(list)->items.size() : 0;
    for (std::size_t i = 0; i < count; ++i)
        HALAB_TRY(raiseGroupIntervals(file, plan, list / i, peerWaitMax));
    return {};
}

/// Returns a webhook URL that points to the lab's receiver. Looks only at the first webhook of each configured
/// receiver, and falls back to a default URL.
std::string labWebhookUrl(const YamlEditor& file, const ExportPlan& plan)
{
    const yaml::Node* receivers = file.at({"receivers"});
    for (std::size_t i = 0; receivers != nullptr && i < receivers->items.size(); ++i) {
        const yaml::Node* url = file.at({"receivers", std::to_string(i), "webhook_configs", "0", "url"});
        if (url != nullptr && isLabReceiverUrl(plan, url->scalar))
            return url->scalar;
    }
    return "http://" + plan.labReceiverHost + ":8080/";
}

/// Returns true if the heartbeat alert has a dedicated route. Either the routing tree mentions the alert's name, or the
/// alert matches a child route that no other alert matches.
bool hasHeartbeatRoute(const YamlEditor& file, const ExportPlan& plan)
{
    if (yamlContainsText(*file.at({"route"}), plan.heartbeatAlert))
        return true;
    const DeployedServer* server = plan.prometheus.members.front().server;
    if (server == nullptr || !server->prometheus)
        return false;
    const auto setup =
        readAlertmanagerSetup({.text = {}, .location = {}, .root = std::make_shared<const yaml::Node>(file.root())});
    std::set<const DeployedRoute*> heartbeatRoutes, otherRoutes{&setup.route};
    for (const AlertRule& alert : server->prometheus->alerts) {
        auto labels = alert.labels;
        labels["alertname"] = alert.name.value;
        for (const DeployedRoute* route : setup.matchingRoutes(labels))
            (alert.name.value == plan.heartbeatAlert ? heartbeatRoutes : otherRoutes).insert(route);
    }
    return !std::ranges::includes(otherRoutes, heartbeatRoutes);
}

Status addHeartbeatRoute(YamlEditor& file, const ExportPlan& plan)
{
    const yaml::Node* route = file.at({"route"});
    const yaml::Node* receivers = file.at({"receivers"});
    if (route == nullptr || receivers == nullptr || plan.prometheus.empty() || hasHeartbeatRoute(file, plan))
        return {};
    std::string name = "heartbeat";
    while (yamlContainsText(*receivers, name))
        name += "-of-the-pair";
    std::string url = plan.options->heartbeatUrl;
    if (url.empty()) {
        url = labWebhookUrl(file, plan);
        url += url.ends_with('/') ? "heartbeat/" : "/heartbeat/";
    }
    const std::string interval = plan.alertmanager.size() > 4 ? "5m" : "1m"; // longer than the last member's peer wait
    std::string matcher = "alertname = " + goQuote(plan.heartbeatAlert);
    replaceAll(matcher, "'", "''");
    const std::string item = "- matchers: ['" + matcher + "']\n  receiver: " + name +
        "\n  group_interval: " + interval + "\n  repeat_interval: 5m\n";
    if (file.at({"route", "routes"}) == nullptr) // the key may be there without a value
        HALAB_TRY(file.removeMember({"route", "routes"}));
    HALAB_TRY(file.at({"route", "routes"}) != nullptr
            ? file.addItem({"route", "routes"}, item, reasons::heartbeat, YamlEditor::InsertAt::First)
            : file.addMembers({"route"}, "routes:\n" + item, reasons::heartbeat));
    const std::string comment = plan.options->heartbeatUrl.empty()
        ? "Use a service outside your network here. It must alert you when no heartbeat has come for 15 minutes."
        : "This service must alert you when no heartbeat has come for 15 minutes.";
    return file.addItem({"receivers"},
        "\n- name: " + name + "\n  webhook_configs:\n  # " + comment + "\n  - url: '" + url +
            "'\n    send_resolved: false\n",
        reasons::heartbeat);
}

/// Redirects webhooks from the lab's receiver to the user's notification URL. Does nothing if the user gave no URL.
Status replaceLabWebhooks(YamlEditor& file, const ExportPlan& plan)
{
    const std::size_t count = file.at({"receivers"}) != nullptr ? file.at({"receivers"})->items.size() : 0;
    for (std::size_t i = 0; i < count && !plan.options->notificationUrl.empty(); ++i) {
        const YamlPath configs{"receivers", std::to_string(i), "webhook_configs"};
        for (std::size_t k = 0; file.at(configs) != nullptr && k < file.at(configs)->items.size(); ++k) {
            const YamlPath path = configs / k / "url";
            if (const yaml::Node* url = file.at(path); url != nullptr && isLabReceiverUrl(plan, url->scalar))
                HALAB_TRY(file.replace(path, plan.options->notificationUrl, reasons::notificationUrl));
        }
    }
    return {};
}

Result<ConfigFiles> buildAlertmanagerFiles(ExportPlan& plan, const DeployedServer& server, bool isShared)
{
    const ServerFile* main = mainConfigFile(server);
    auto file = YamlEditor::open(main->document.text, main->path);
    HALAB_TRY(file);
    ConfigFiles out;
    for (const ServerFile* referenced : filesReferencedBy(server, *main))
        out.push_back({.path = exportedRelativePath(plan.platform, *main, referenced->path),
            .lines = linesOf(referenced->document.text),
            .isGenerated = false});
    for (std::size_t i = 0; file->at({"templates", std::to_string(i)}) != nullptr; ++i) {
        const YamlPath path{"templates", std::to_string(i)};
        const std::string relativePath = exportedRelativePath(plan.platform, *main, file->at(path)->scalar);
        HALAB_TRY(file->replace(path, plan.platform.templatesFolder + relativePath, reasons::exportedPath));
    }
    const std::string ownFolder = isShared ? "" : plan.alertmanager.members[plan.alertmanager.files.size()].name;
    HALAB_TRY(addSecurityFiles(plan, server, ownFolder, out));
    HALAB_TRY(moveSecretsToFiles(
        *file, plan, server.kind, ownFolder, plan.platform.containerOfFile(server.kind, "alertmanager.yml")));
    if (!plan.options->keepLabTimings) {
        HALAB_TRY(applyProductionTimings(*file, plan));
        const auto timeout = parseGoDuration(plan.alertmanager.flagValue("cluster.peer-timeout", {}));
        HALAB_TRY(raiseGroupIntervals(*file, plan, {"route"},
            static_cast<std::int64_t>(plan.alertmanager.size() - 1) *
                timeout.value_or(alertmanager::defaultPeerTimeout)));
    }
    HALAB_TRY(replaceLabWebhooks(*file, plan)); // must come first, so that heartbeats do not go to the pager
    HALAB_TRY(addHeartbeatRoute(*file, plan));
    if (plan.platform.isForChart())
        HALAB_TRY(addMissingMembers(*file, parseResolvedYaml(keysThatTheChartSets), reasons::chartDefault));
    if (isShared && plan.alertmanager.size() > 1)
        file->addHeaderComment(
            "Use the same file on all Alertmanagers. Their shared notification log refers to its routes and receivers.",
            reasons::sharedFile);
    out.push_back({.path = "alertmanager.yml", .lines = file->lines(), .isGenerated = false});
    for (ExportedFile& written : out)
        redactRemainingSecrets(written.lines, plan, server.kind, written.path);
    if (plan.platform.isForDebian)
        commentOutKeysUnknownToDebian(out.back().lines, plan, ServerKind::Alertmanager, "alertmanager.yml");
    return out;
}

/// Returns true if `server` is a lab node, or the busybox container that replaces such a node in an export. Returns
/// false for a user's own service.
bool isStandIn(const DeployedServer& server) { return server.image.empty() || server.image.starts_with("busybox:"); }

/// Returns the name of the lab node that receives notifications, or "webhook" by default.
std::string findLabReceiver(const Deployment& deployment, const ExportPlan& plan)
{
    for (const PlannedServer& member : plan.alertmanager.members) {
        const ServerFile* main = member.server != nullptr ? mainConfigFile(*member.server) : nullptr;
        for (const DeployedServer* other : deployment.serversOfKind(ServerKind::Other))
            if (isStandIn(*other) && main != nullptr && main->document.root &&
                yamlContainsText(*main->document.root, "//" + other->name + ":"))
                return other->name;
    }
    return "webhook";
}

} // namespace

bool peerWaitFitsGroupIntervals(const DeployedServer& alertmanager, std::size_t clusterSize)
{
    constexpr Duration defaultTimeout = alertmanager::defaultPeerTimeout;
    const Duration peerWaitMax = static_cast<std::int64_t>(clusterSize - 1) *
        lint::durationOfFlag(alertmanager, "cluster.peer-timeout", defaultTimeout).value_or(defaultTimeout);
    const std::function<bool(const DeployedRoute&)> fits = [&](const DeployedRoute& route) {
        return route.groupInterval > peerWaitMax && std::ranges::all_of(route.routes, fits);
    };
    return !alertmanager.alertmanager || fits(alertmanager.alertmanager->route);
}

bool isLabReceiverUrl(const ExportPlan& plan, std::string_view url)
{
    return url.starts_with("http://" + plan.labReceiverHost + ":8080");
}

namespace {

/// Returns true if a line of an exported alertmanager.yml contains the lab receiver's address and satisfies
/// `predicate`.
bool hasReceiverLine(const ExportPlan& plan, const std::function<bool(const std::string& text)>& predicate)
{
    return std::ranges::any_of(plan.alertmanager.files, [&](const ConfigFiles& files) {
        return std::ranges::any_of(files.back().lines, [&](const AnnotatedLine& line) {
            return line.text.find("//" + plan.labReceiverHost + ":8080") != std::string::npos && predicate(line.text);
        });
    });
}

} // namespace

bool usesLabReceiver(const ExportPlan& plan)
{
    return hasReceiverLine(plan, [](const std::string&) { return true; });
}

bool notifiesLabReceiver(const ExportPlan& plan)
{
    return hasReceiverLine(plan, [](const std::string& text) { return text.find("/heartbeat/") == std::string::npos; });
}

Status planAlertmanagerFiles(const Deployment& deployment, ExportPlan& plan)
{
    plan.labReceiverHost = findLabReceiver(deployment, plan);
    std::vector<const DeployedServer*> servers;
    for (const PlannedServer& member : plan.alertmanager.members)
        if (member.server != nullptr)
            servers.push_back(member.server);
    const auto textsOf = [](const DeployedServer& server) {
        return std::pair(mainConfigFile(server)->document.text, auxiliaryFileTexts(server));
    };
    const bool isSame = std::ranges::all_of(
        servers, [&](const DeployedServer* server) { return textsOf(*server) == textsOf(*servers.front()); });
    if (!isSame && plan.platform.isKubernetes)
        plan.omissionNotes.push_back("The files of the other Alertmanagers: they differ from those of " +
            servers.front()->name + ", but all pods of a kind use the same files.");
    if (isSame || plan.platform.isKubernetes)
        servers.resize(std::min<std::size_t>(servers.size(), 1));
    for (const DeployedServer* server : servers) {
        auto files = buildAlertmanagerFiles(plan, *server, servers.size() == 1);
        HALAB_TRY(files);
        plan.alertmanager.files.push_back(std::move(*files));
    }
    return {};
}

} // namespace halab::deploy
