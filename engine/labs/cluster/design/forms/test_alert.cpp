#include "cluster/design/forms/test_alert.h"

#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/route.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/alerting_rules.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mocks.h"
#include "cluster/nodes/headless_cluster.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/release.h"
#include "host/vocabulary.h"
#include "redact/messages.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

using AlertLabelMap = std::map<std::string, std::string>;

AlertLabelMap labelsOfRule(const DesignedRule& rule)
{
    auto out = stringMapOf(memberOf(&rule.node, "labels"));
    out.try_emplace("alertname", rule.alert());
    return out;
}

/// Returns the first Alertmanager that has the receiver, or nullptr.
const NodeSpec* findRoutingServer(const ClusterDesign& design, const DesignPart& part)
{
    const auto replicas = readForm(design, part).replicas;
    const auto found = std::ranges::find_first_of(design.nodes, replicas, {}, &NodeSpec::name);
    return found == design.nodes.end() ? nullptr : &*found;
}

/// Appends labels that satisfy the matchers of each route at or below `route`. A regular expression gets its first
/// alternative, so the caller must check where they lead.
void collectExampleLabels(const deploy::DeployedRoute& route, AlertLabelMap labels, std::vector<AlertLabelMap>& out)
{
    for (const model::Matcher& matcher : route.writtenMatchers())
        if (matcher.isEqual())
            labels[matcher.name()] = matcher.isRegex() ? splitAt(matcher.value(), '|').front() : matcher.value();
    out.push_back(labels);
    for (const deploy::DeployedRoute& child : route.routes)
        collectExampleLabels(child, labels, out);
}

std::optional<AlertLabelMap> chooseTestLabels(
    const ClusterDesign& design, const NodeSpec& server, const std::string& receiver)
{
    const auto path = mainConfigPathOf(server);
    const auto config =
        alertmanager::loadConfig(path.empty() ? "" : server.files.at(path), path, alertmanagerReleaseOf(server));
    const auto* configured = config ? config->receiver(receiver) : nullptr;
    if (!configured || configured->integrations.empty())
        return std::nullopt;
    std::vector<AlertLabelMap> candidates;
    collectExampleLabels(readRoutesOf(server).route, {{"alertname", "TestAlert"}, {"job", "test"}}, candidates);
    std::ranges::transform(listAlertingRules(design.nodes), std::back_inserter(candidates), labelsOfRule);
    const auto root = alertmanager::Route::build(config->route);
    for (const AlertLabelMap& labels : candidates)
        for (const auto* route : root->match(model::Labels::from({labels.begin(), labels.end()})))
            if (route->options().receiver == receiver)
                return labels;
    return std::nullopt;
}

std::string formatTestAlert(const AlertLabelMap& labels)
{
    json::Writer out;
    out.beginArray()
        .beginObject()
        .key("labels")
        .objectOf(labels)
        .key("annotations")
        .beginObject()
        .field("summary", "A test from HA Lab")
        .endObject()
        .endObject()
        .endArray();
    return out.take();
}

} // namespace

Result<std::string> simulateTestAlert(const ClusterDesign& design, const std::string& receiver)
{
    constexpr auto waitMax = std::chrono::minutes{4}; // The alert ends after five minutes by default.
    const NodeSpec* server = findRoutingServer(design, {.kind = PartKind::Receiver, .name = receiver});
    const auto labels = server ? chooseTestLabels(design, *server, receiver) : std::nullopt;
    if (!labels)
        return fail(ErrorKind::NotFound, I18n::tr("HA Lab finds no labels that lead to this receiver."));
    const auto allNodes = withMocks(design.nodes, design.site);
    auto nodes = allNodes;
    std::erase_if(
        nodes, [&](const NodeSpec& node) { return node.name != server->name && node.kind != NodeKind::Receiver; });
    for (NodeSpec& node : nodes) {
        node.start = true;
        if (node.name == server->name)
            node.arguments = withFlags(node.arguments, {{"cluster.listen-address", {""}}, {"cluster.peer", {}}});
    }
    HeadlessCluster cluster(nodes, design.site);
    std::optional<Event> arrival;
    cluster.subscribe(kind::notificationReceived, [&](const Event& event) {
        if (!arrival &&
            std::ranges::contains(findPartsOfNode(allNodes, event.node), DesignPart{PartKind::Receiver, receiver}))
            arrival = event;
    });
    HALAB_TRY(cluster.start());
    const Time start = cluster.now();
    HALAB_TRY(cluster.fetch(server->name, "/api/v2/alerts", formatTestAlert(*labels)));
    while (!arrival && cluster.now() - start < waitMax)
        cluster.advanceTime(std::chrono::seconds{1});
    if (!arrival)
        return fail(ErrorKind::NotFound, I18n::tr("No message arrived within 4 minutes."));
    const auto inbox = json::parse(cluster.fetch(arrival->node, "/api/notifications").value_or("[]"));
    const std::string body = inbox ? std::string(inbox->at(0)["body"].text()) : std::string();
    const std::string heading = formatText(I18n::tr("After %1 in a separate simulation, it got this message:"),
        {formatHumanDuration(std::chrono::round<std::chrono::seconds>(arrival->at - start))});
    return redact::redactMessage(
        heading + "\n" + field::title(*arrival) + "\n\n" + body, redact::findSecretsInFiles(server->files));
}

} // namespace halab::lab
