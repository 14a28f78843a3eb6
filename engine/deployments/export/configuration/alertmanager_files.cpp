// Prepares alertmanager.yml and its templates for an export. Keeps the user's text, and adds production timings.

#include "alertmanager/defaults.h"
#include "base/append_unique.h"
#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "deploy/sources/kubernetes/operator/operator_keys.h"
#include "export/configuration/disabled_settings.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/reasons.h"
#include "export/configuration/second_receiver.h"
#include "export/documents/markdown.h"
#include "export/plan.h"
#include "export/targets/embedded_yaml.h"
#include "lint/rules/sending.h"
#include "lint/server_facts.h"
#include "settings/recommended_settings.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::exports {

namespace {

using std::chrono::minutes;

/// A timing setting of Alertmanager's root route, such as group_wait. Holds the production value and the YAML comment
/// that the export writes for it.
struct RouteTiming {
    std::string_view key;
    Duration productionValue;
    std::string_view comment;
    deploy::EditReason reason;
};

constexpr std::array<RouteTiming, 3> routeTimings{{
    {"group_wait", deploy::recommended::groupWait, "", reasons::groupWait},
    {"group_interval", deploy::recommended::groupInterval,
        "Longer than the last Alertmanager waits for the others: (Alertmanagers - 1) x --cluster.peer-timeout.",
        reasons::groupInterval},
    {"repeat_interval", deploy::recommended::repeatInterval,
        "Shorter than --data.retention (@R@). Then Alertmanager forgets a notification, and sends it again.",
        reasons::repeatInterval},
}};

/// Alertmanager's own defaults for the keys that kube-prometheus-stack has values for.
constexpr char keysThatTheChartSets[] = R"(global: {resolve_timeout: 5m}
route: {group_by: [], group_wait: 30s, group_interval: 5m, repeat_interval: 4h, routes: []}
inhibit_rules: []
templates: []
)";

/// Writes `value` into each heartbeat route below `route` that inherits `key` from it.
Status pinHeartbeatInterval(deploy::YamlEditor& file, const HeartbeatRouting& heartbeats, const deploy::YamlPath& route,
    const std::string& key, const std::string& value)
{
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(route / "routes")).size(); ++i)
        if (const deploy::YamlPath child = route / "routes" / i; file.at(child / key) == nullptr)
            HALAB_TRY(heartbeats.routes.contains(child)
                    ? file.addMembers(child, key + ": " + value + "\n", reasons::heartbeatInterval)
                    : pinHeartbeatInterval(file, heartbeats, child, key, value));
    return {};
}

/// Makes the root route group by `alertname`, too. With a long group_interval, an alert would otherwise wait for
/// minutes in a group that has just reported a failed server.
Status groupByAlertName(deploy::YamlEditor& file)
{
    const deploy::YamlPath path{"route", "group_by"};
    const auto& labels = yaml::itemsOf(file.at(path));
    const auto separatesAlerts = [](const yaml::Node& label) {
        return label.scalar == "alertname" || label.scalar == "...";
    };
    if (std::ranges::any_of(labels, separatesAlerts))
        return {};
    if (!labels.empty())
        return file.addItem(path, "- alertname\n", reasons::groupByAlertName);
    HALAB_TRY(file.removeMember(path));
    return file.addMembers({"route"}, "group_by: [alertname]\n", reasons::groupByAlertName);
}

/// Sets the root route's intervals to production values in two cases:
/// - The configuration comes from a lab, and the interval is unrealistically short.
/// - repeat_interval is at least as long as --data.retention, which cannot work.
/// Otherwise a user's own intervals are kept, because they are deliberate.
Status applyProductionTimings(deploy::YamlEditor& file, const ExportPlan& plan, const HeartbeatRouting& heartbeats)
{
    constexpr Duration realisticIntervalMin = std::chrono::hours{1};
    const std::string retention = plan.alertmanager.flagValue("data.retention", "120h");
    const Duration retentionDuration = parseGoDuration(retention).value_or(alertmanager::defaultRetention);
    for (const RouteTiming& timing : routeTimings) {
        const deploy::YamlPath path{"route", std::string(timing.key)};
        const Duration recommended = timing.productionValue;
        const Duration current = deploy::durationOf(file.at(path)).value_or(recommended);
        const bool exceedsRetention = timing.key == "repeat_interval" && current >= retentionDuration;
        const bool isLabTiming = plan.isLab && current < recommended && current < realisticIntervalMin;
        if (!isLabTiming && !exceedsRetention)
            continue;
        const deploy::EditReason& reason = exceedsRetention ? reasons::notificationRetention : timing.reason;
        if (isLabTiming && timing.key != "group_wait")
            HALAB_TRY(pinHeartbeatInterval(file, heartbeats, {"route"}, std::string(timing.key),
                formatDuration(std::max<Duration>(current, minutes{1}))));
        HALAB_TRY(file.replace(path, formatDuration(recommended), reason));
        if (!timing.comment.empty())
            file.addCommentAbove(path, fillPlaceholders(timing.comment, {{"R", retention}}), reason);
        if (isLabTiming && timing.key == "group_interval")
            HALAB_TRY(groupByAlertName(file));
    }
    return {};
}

/// Raises each group_interval in `route` and its descendants that does not outlast the wait of the last
/// Alertmanager. A user's heartbeat route is left unchanged,
/// because an external service relies on its interval.
Status raiseGroupIntervals(deploy::YamlEditor& file, const ExportPlan& plan, const HeartbeatRouting& heartbeats,
    const deploy::YamlPath& route, Duration peerTimeout)
{
    const deploy::YamlPath interval = route / "group_interval", list = route / "routes";
    const bool isPreserved = !plan.isLab && heartbeats.routes.contains(route);
    const Duration current = deploy::durationOf(file.at(interval)).value_or(minutes{5});
    const auto longer = lengthenGroupInterval(current, plan.alertmanager.size(), peerTimeout);
    if (!isPreserved && file.at(interval) != nullptr && longer)
        HALAB_TRY(file.replace(interval, formatDuration(plan.isLab ? deploy::recommended::groupInterval : *longer),
            reasons::groupInterval));
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(list)).size(); ++i)
        HALAB_TRY(raiseGroupIntervals(file, plan, heartbeats, list / i, peerTimeout));
    return {};
}

/// Lets a release before 0.31 send mail to port 465.
Status dropStartTlsInsideTls(deploy::YamlEditor& file, const ExportRelease& release)
{
    for (const lint::MailIntegration& mail : lint::findMailsWithDoubleTls(file.root(), release.number())) {
        const deploy::YamlPath path = deploy::YamlPath{"receivers"} / mail.receiver / "email_configs" / mail.index;
        if (file.has(path / "require_tls"))
            HALAB_TRY(file.set(path / "require_tls", "false", reasons::implicitTls));
        else if (file.has(path))
            HALAB_TRY(file.addMembers(path, "require_tls: false\n", reasons::implicitTls));
    }
    return {};
}

/// Gives the added alert about failed notifications a second receiver, if `server` has one to spare.
Status routeFailedNotifications(deploy::YamlEditor& file, ExportPlan& plan, const deploy::DeployedServer& server,
    const HeartbeatRouting& heartbeats)
{
    if (!server.alertmanager || plan.prometheus.empty() || plan.alertmanager.size() < 2) // the rule is not added
        return {};
    const deploy::PrometheusSetup& sender = firstPrometheusSetup(plan);
    const std::string alert = chooseAlertName(failedNotificationsAlert, listOwnAlertNames(sender));
    std::map<std::string, std::string> labels{
        {"alertname", alert}, {"severity", plan.severity}, {integrationLabel, {}}};
    for (const auto& [name, value] : sender.externalLabels)
        labels.try_emplace(name, value.value);
    const auto second = chooseSecondReceiver(*server.alertmanager, labels, heartbeats.receivers);
    if (!second || file.at({"route", "routes"}) == nullptr) // a merge key may bring the routes
        return {};
    appendUnique(plan.changeNotes,
        "Alertmanager: if notifications by " + markdownCode(second->conditions.at(integrationLabel)) + " fail, " +
            markdownCode(second->name) + " also gets the alert " + markdownCode(alert) + ", because " +
            markdownCode(second->firstReceiver) + " may be the receiver that fails.");
    return addSecondReceiverRoutes(file, {}, *second,
        hasFeature(deploy::ServerKind::Alertmanager, plan.alertmanager.release.version, PairFeature::RouteMatchers));
}

/// The chart always sets alertmanagerConfigSelector, with which the operator parses the file itself.
void commentOutKeysRefusedByOperator(deploy::AnnotatedLines& lines, ExportPlan& plan)
{
    for (std::size_t steps = 0; steps < lines.size() + 100; ++steps) { // one edit per pass, since positions shift
        const auto root = yaml::load(deploy::textOf(lines), {}, yaml::Dialect::GoV2);
        const yaml::Node* key = root
            ? deploy::kubernetes::findKeyRefusedByOperator(*root, deploy::kubernetes::OperatorRelease::Current)
            : nullptr;
        const auto element = key != nullptr
            ? findElementByKey(*root, [&](const yaml::Node& other) { return &other == key; })
            : std::nullopt;
        if (!element)
            return;
        appendUnique(plan.omissionNotes,
            markdownCode(key->scalar) +
                " in alertmanager.yml: the chart's operator does not know it, so it was taken out. The target "
                "`operator` keeps it.");
        disableElement(lines, *element, reasons::notInOperator);
    }
}

Result<ConfigFiles> buildAlertmanagerFiles(ExportPlan& plan, const deploy::DeployedServer& server, bool isShared)
{
    const deploy::ServerFile* main = mainConfigFile(server);
    auto file = deploy::YamlEditor::open(main->document.text, main->path);
    HALAB_TRY(file);
    ConfigFiles out;
    for (const deploy::ServerFile* referenced : filesReferencedBy(server, *main))
        out.push_back({.path = exportedRelativePath(plan.platform, *main, referenced->path),
            .lines = deploy::linesOf(referenced->document.text),
            .isGenerated = false});
    for (std::size_t i = 0; file->at({"templates", std::to_string(i)}) != nullptr; ++i) {
        const deploy::YamlPath path{"templates", std::to_string(i)};
        const std::string relativePath = exportedRelativePath(plan.platform, *main, file->at(path)->scalar);
        HALAB_TRY(file->replace(path, plan.platform.templatesFolder + relativePath, reasons::exportedPath));
    }
    const std::string ownFolder = isShared ? "" : plan.alertmanager.members[plan.alertmanager.files.size()].name;
    HALAB_TRY(addSecurityFiles(plan, server, ownFolder, out));
    HALAB_TRY(moveSecretsToFiles(*file, plan, server.kind, ownFolder));
    HALAB_TRY(dropStartTlsInsideTls(*file, plan.alertmanager.release));
    const HeartbeatRouting heartbeats =
        findHeartbeatRouting(file->root(), firstPrometheusSetup(plan), plan.heartbeatAlert);
    if (!plan.options->keepLabTimings && plan.options->correctsConfigurations) {
        HALAB_TRY(applyProductionTimings(*file, plan, heartbeats));
        const auto timeout = parseGoDuration(plan.alertmanager.flagValue("cluster.peer-timeout", {}));
        HALAB_TRY(raiseGroupIntervals(
            *file, plan, heartbeats, {"route"}, timeout.value_or(alertmanager::defaultPeerTimeout)));
    }
    if (plan.options->correctsConfigurations)
        HALAB_TRY(routeFailedNotifications(*file, plan, server, heartbeats));
    HALAB_TRY(connectWebhooks(*file, plan, heartbeats, ownFolder));
    if (plan.platform.isForChart())
        HALAB_TRY(addMissingMembers(*file, yaml::parseResolvedYaml(keysThatTheChartSets), reasons::chartDefault));
    if (isShared && plan.alertmanager.size() > 1)
        file->addHeaderComment(
            "Use the same file on all Alertmanagers. Their shared notification log refers to its routes and receivers.",
            reasons::sharedFile);
    out.push_back({.path = "alertmanager.yml", .lines = file->lines(), .isGenerated = false});
    for (ExportedFile& written : out)
        redactRemainingSecrets(written.lines, plan, written.path);
    commentOutUnknownSettings(out.back().lines, plan, plan.alertmanager.release, "alertmanager.yml");
    if (plan.platform.isForChart())
        commentOutKeysRefusedByOperator(out.back().lines, plan);
    return out;
}

} // namespace

bool peerWaitFitsGroupIntervals(const deploy::DeployedServer& alertmanager, std::size_t clusterSize)
{
    constexpr Duration defaultTimeout = alertmanager::defaultPeerTimeout;
    const Duration timeout =
        lint::durationOfFlag(alertmanager, "cluster.peer-timeout", defaultTimeout).value_or(defaultTimeout);
    const auto fits = [&](const deploy::DeployedRoute* route) {
        return !lengthenGroupInterval(route->groupInterval, clusterSize, timeout);
    };
    return !alertmanager.alertmanager || std::ranges::all_of(alertmanager.alertmanager->route.flattened(), fits);
}

Status planAlertmanagerFiles(const deploy::Deployment& deployment, ExportPlan& plan)
{
    plan.labReceiverHost = findLabReceiver(deployment, plan);
    std::vector<const deploy::DeployedServer*> servers;
    for (const PlannedServer& member : plan.alertmanager.members)
        if (member.server != nullptr)
            servers.push_back(member.server);
    const auto textsOf = [](const deploy::DeployedServer& server) {
        return std::pair(mainConfigFile(server)->document.text, auxiliaryFileTexts(server));
    };
    const bool isSame = std::ranges::all_of(
        servers, [&](const deploy::DeployedServer* server) { return textsOf(*server) == textsOf(*servers.front()); });
    if (!isSame && plan.platform.isKubernetes)
        plan.omissionNotes.push_back("The files of the other Alertmanagers: they differ from those of " +
            servers.front()->name + ", but all pods of a kind use the same files.");
    if (isSame || plan.platform.isKubernetes)
        servers.resize(std::min<std::size_t>(servers.size(), 1));
    for (const deploy::DeployedServer* server : servers) {
        auto files = buildAlertmanagerFiles(plan, *server, servers.size() == 1);
        HALAB_TRY(files);
        plan.alertmanager.files.push_back(std::move(*files));
    }
    return {};
}

} // namespace halab::exports
