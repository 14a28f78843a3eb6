#include "gui/operate/cluster/forecast.h"

#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/route.h"
#include "base/json.h"
#include "common/lab_time.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/alert_texts.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

/// The translation context for this file.
struct ForecastText {
    Q_DECLARE_TR_FUNCTIONS(AlertForecast)
};

json::Value cachedApiResponse(const lab::Snapshot& snapshot, const std::string& node, std::string_view path)
{
    const auto found = std::ranges::find_if(snapshot.responses,
        [&](const lab::ResponseView& response) { return response.node == node && response.path == path; });
    return found == snapshot.responses.end() ? json::Value() : json::parse(*found->body).value_or(json::Value());
}

bool isSilencedBy(const json::Value& silence, const model::Labels& labels)
{
    using Type = model::Matcher::Type;
    const auto& matchers = silence["matchers"];
    if (silence["status"]["state"].text() != "active")
        return false;
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto& matcherJson = matchers.at(i);
        const bool isEqual = matcherJson["isEqual"].boolOr(true), isRegex = matcherJson["isRegex"].boolOr(false);
        const auto type = isRegex ? (isEqual ? Type::Regex : Type::NotRegex) : (isEqual ? Type::Equal : Type::NotEqual);
        const auto matcher = model::Matcher::make(type, matcherJson["name"].text(), matcherJson["value"].text());
        if (!matcher || !matcher->matches(labels))
            return false;
    }
    return matchers.size() > 0;
}

/// Describes the silence or inhibition that would mute `labels`, or returns an empty string.
QString muteReason(const model::Labels& labels, const alertmanager::Config& config, const json::Value& allSilences,
    const json::Value& alerts)
{
    for (std::size_t i = 0; i < allSilences.size(); ++i)
        if (isSilencedBy(allSilences.at(i), labels)) {
            const auto comment = sanitizeLine(allSilences.at(i)["comment"].text());
            return comment.isEmpty() ? ForecastText::tr("by a silence")
                                     : ForecastText::tr("by the silence “%1”").arg(comment);
        }
    for (const auto& rule : config.inhibitRules) {
        const auto source = rule.allSourceMatchers(), target = rule.allTargetMatchers();
        if (!matchesAll(target, labels))
            continue;
        const bool isOnBothSides = matchesAll(source, labels); // alerts that match both sides don't inhibit each other
        for (std::size_t i = 0; i < alerts.size(); ++i) {
            const auto other = model::labelsFromJson(alerts.at(i)["labels"]);
            const bool areEqual = std::ranges::all_of(
                rule.equal, [&](const std::string& name) { return other.get(name) == labels.get(name); });
            if (areEqual && matchesAll(source, other) && !(isOnBothSides && matchesAll(target, other)))
                return ForecastText::tr("by %1, which is firing")
                    .arg(sanitizeLine(std::string(other.get(model::alertNameLabel))));
        }
    }
    return {};
}

/// Parses the configuration in an Alertmanager's /api/v2/status response. Follows the rules of the release named in the
/// response, or of the newest release if that release is unknown. `member` serves as the file name in errors.
Result<alertmanager::Config> runningConfig(const json::Value& status, const std::string& member)
{
    const auto version = std::string(status["versionInfo"]["version"].text());
    const auto* release = alertmanager::findRelease(version.substr(0, version.rfind('.')));
    return alertmanager::loadConfig(
        status["config"]["original"].text(), member, release != nullptr ? *release : alertmanager::newestRelease());
}

QString receiverText(const alertmanager::Config& config, const std::string& name)
{
    const auto* receiver = config.receiver(name);
    QStringList types;
    if (receiver != nullptr)
        for (const auto& integration : receiver->integrations)
            if (const auto type = sanitizeLine(integration.type); !types.contains(type))
                types << type;
    return types.isEmpty() ? ForecastText::tr("%1, which notifies nobody").arg(sanitizeLine(name))
                           : QStringLiteral("%1 (%2)").arg(sanitizeLine(name), types.join(QStringLiteral(", ")));
}

} // namespace

AlertForecast forecastAlert(const AlertLabels& labels, const std::vector<std::string>& nodes,
    const lab::Snapshot& snapshot, Duration peerTimeout, const std::map<std::string, deploy::PrometheusSetup>& servers)
{
    // Follow the alert from the running Prometheus servers and load balancers.
    auto alertmanagers = nodes;
    auto sentLabels = labels;
    for (const auto kind : {lab::NodeKind::Prometheus, lab::NodeKind::Balancer})
        for (const auto& link : snapshot.links) {
            const auto* source = snapshot.node(link.from);
            if (link.layer != lab::LinkLayer::Alert || link.cut || !std::ranges::contains(alertmanagers, link.from) ||
                source == nullptr || source->kind != kind || source->state != lab::NodeState::Running)
                continue;
            const auto server = servers.find(link.from);
            if (const auto sent = server == servers.end() ? sentLabels : labelsSentBy(server->second, labels)) {
                alertmanagers.push_back(link.to);
                sentLabels = *sent;
            }
        }

    // Of the running members that receive the alert, the one with the lowest position sends the notification.
    const lab::NodeView* sender = nullptr;
    for (const auto& node : snapshot.nodes) {
        const bool isUp = node.state == lab::NodeState::Running || node.state == lab::NodeState::Settling;
        if (isUp && node.kind == lab::NodeKind::Alertmanager && std::ranges::contains(alertmanagers, node.name) &&
            (sender == nullptr || node.position < sender->position))
            sender = &node;
    }
    if (sender == nullptr)
        return {.error = ForecastText::tr("Nobody would be notified: the alert reaches no running Alertmanager.")};
    const auto config = runningConfig(cachedApiResponse(snapshot, sender->name, "/api/v2/status"), sender->name);
    if (!config)
        return {.error = ForecastText::tr("The configuration of %1 is not known yet.").arg(sanitizeLine(sender->name))};
    const auto alert = model::Labels::from({sentLabels.begin(), sentLabels.end()});
    const auto alerts = cachedApiResponse(snapshot, sender->name, "/api/v2/alerts");
    const auto tree = alertmanager::Route::build(config->route);
    AlertForecast out;
    out.mutedBy = muteReason(alert, *config, cachedApiResponse(snapshot, sender->name, "/api/v2/silences"), alerts);
    for (const auto* route : tree->match(alert)) {
        const auto group = route->groupLabels(alert);
        bool groupExists = false;
        for (std::size_t i = 0; i < alerts.size() && !groupExists; ++i) {
            const auto other = model::labelsFromJson(alerts.at(i)["labels"]);
            groupExists = std::ranges::contains(tree->match(other), route) && route->groupLabels(other) == group;
        }
        const auto peerWait = peerTimeout * std::max(sender->position, 0);
        const auto first = spanText(seconds(route->options().groupWait + peerWait));
        const auto next = spanText(seconds(route->options().groupInterval + peerWait));
        out.notifications.push_back({.group = group.empty() ? ForecastText::tr("{} (all alerts of this route)")
                                                            : sanitizeLine(group.toString()),
            .receiver = receiverText(*config, route->options().receiver),
            .when = groupExists ? ForecastText::tr("with the group's next notification, within %1").arg(next)
                                : ForecastText::tr("after %1").arg(first),
            .groupKey = route->groupKey(group)});
    }
    return out;
}

} // namespace halab::app
