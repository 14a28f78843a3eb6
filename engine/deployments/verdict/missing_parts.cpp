#include "verdict/missing_parts.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "convert/configuration_edits.h"
#include "convert/translation/assumed_files.h"
#include "deploy/setups.h"
#include "deploy/sources/kubernetes/charts.h"
#include "lint/deployment_view.h"
#include "lint/heartbeats.h"
#include "lint/server_facts.h"
#include "prometheus/rules/heartbeat.h"
#include "settings/alert_condition.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace halab::verdict {

namespace {

using MockLabels = std::map<std::string, std::string>;

constexpr char mockRuleFile[] = "/etc/prometheus/stand-in/stand-in-rules.yml";
constexpr std::size_t mockRulesMax = 50;

/// Gives each receiver a webhook, except those that discard alerts on purpose. If there are no others, adds a receiver
/// for the root route. Adds the names of these receivers to `names`.
void addMockWebhooks(yaml::Node& root, std::set<std::string>& names)
{
    using yaml::ensureMember, yaml::memberText, deploy::kubernetes::parseSnippetAt;
    const auto discards = [](const yaml::Node& receiver) {
        return lint::isDiscardReceiverName(memberText(&receiver, "name"));
    };
    if (std::ranges::all_of(yaml::itemsOf(yaml::memberOf(&root, "receivers")), discards)) {
        yaml::setScalar(ensureMember(ensureMember(root, "route"), "receiver"), "stand-in");
        ensureMember(root, "receivers").items.push_back(parseSnippetAt("{name: stand-in}", root));
    }
    int count = 0;
    for (yaml::Node& receiver : ensureMember(root, "receivers").items) {
        if (discards(receiver))
            continue;
        names.insert(memberText(&receiver, "name"));
        ensureMember(receiver, "webhook_configs") =
            parseSnippetAt("[{url: 'http://stand-in-" + std::to_string(++count) + ".example/'}]", receiver);
    }
}

/// Returns a label value that `matcher` accepts, for a pattern such as "warning|critical" or "db-.*".
std::string exampleValueFor(const model::Matcher& matcher)
{
    std::string literal = matcher.value().substr(0, matcher.value().find('|'));
    replaceAll(literal, ".*", "x");
    replaceAll(literal, ".+", "x");
    replaceAll(literal, "(?:", "");
    std::erase_if(literal, [](char c) { return std::ranges::contains(std::string_view("^$()\\"), c); });
    if (matcher.type() == model::Matcher::Type::Equal)
        return matcher.value();
    return matcher.matches(literal) ? literal : "stand-in";
}

/// Adds labels that lead to `route` and to each of its descendants, if they reach a receiver with an integration.
void collectRouteLabels(const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route, MockLabels labels,
    std::vector<MockLabels>& out)
{
    for (const model::Matcher& matcher : route.matchers)
        if (std::string& value = labels[matcher.name()]; !matcher.matches(value))
            value = exampleValueFor(matcher);
    const auto notifies = [&](const deploy::DeployedRoute* matched) {
        const deploy::DeployedReceiver* receiver = setup.receiver(matched->receiver.value);
        return receiver != nullptr && !receiver->integrations.empty();
    };
    if (out.size() < mockRulesMax && !std::ranges::contains(out, labels) &&
        !prometheus::hasHeartbeatName(labels["alertname"]) &&
        std::ranges::any_of(setup.matchingRoutes(labels), notifies))
        out.push_back(labels);
    for (const deploy::DeployedRoute& child : route.routes)
        collectRouteLabels(setup, child, labels, out);
}

std::string formatMockRules(const deploy::Deployment& deployment)
{
    const MockLabels defaults{{"alertname", "StandIn"}, {"severity", "warning"}};
    std::vector<MockLabels> labelSets;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.alertmanager)
            collectRouteLabels(*server.alertmanager, server.alertmanager->route, defaults, labelSets);
    if (labelSets.empty())
        labelSets.push_back(defaults);
    std::string out = "groups:\n- name: stand-ins\n  rules:\n";
    int count = 0;
    for (MockLabels& labels : labelSets) {
        std::string name = labels.extract("alertname").mapped();
        if (name == defaults.at("alertname") && ++count > 1)
            name += std::to_string(count);
        out +=
            "  - alert: " + yaml::quoteScalar(name) + "\n    expr: standin_condition > 0\n    for: 2m\n    labels:\n";
        for (const auto& [label, value] : labels)
            out += "      " + yaml::quoteScalar(label) + ": " + yaml::quoteScalar(value) + "\n";
    }
    return out;
}

bool hasOrdinaryAlert(const deploy::DeployedServer& server)
{
    return server.prometheus && std::ranges::any_of(server.prometheus->alerts, [&](const deploy::AlertRule& alert) {
        return deploy::AlertCondition(alert.expression.value).selectsSeries() &&
            !lint::isHeartbeatOf(*server.prometheus, promql::parseOfAnyRelease(alert.expression.value).get());
    });
}

/// Returns the names of the largest group of Prometheus replicas. The same rule on unrelated servers would look like
/// redundancy, or like a duplicate.
std::set<std::string> findRuleEvaluators(const deploy::Deployment& deployment)
{
    deploy::DeploymentInput input;
    input.deployment = deployment;
    const lint::DeploymentView view(input);
    std::pair<bool, std::size_t> bestRank;
    std::set<std::string> out;
    for (const lint::ReplicaGroup& group : view.groups()) {
        const deploy::DeployedServer& first = *group.servers.front();
        if (!first.prometheus || lint::isAgent(first))
            continue;
        const std::pair rank(!first.prometheus->alertmanagers.empty(), group.servers.size());
        if (rank <= bestRank)
            continue;
        bestRank = rank;
        out.clear();
        for (const deploy::DeployedServer* server : group.servers)
            out.insert(server->name);
    }
    return out;
}

} // namespace

void supplyConfigurations(deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    const bool areAnyRoutesKnown = std::ranges::any_of(
        deployment.servers, [](const deploy::DeployedServer& server) { return server.alertmanager.has_value(); });
    for (deploy::DeployedServer& server : deployment.servers) {
        if (!convert::lacksConfiguration(server))
            continue;
        const bool isAlertmanager = server.kind == deploy::ServerKind::Alertmanager;
        if (!server.operatorGeneratedFiles.empty()) {
            server.files = std::exchange(server.operatorGeneratedFiles, {});
            caveats.push_back(isAlertmanager ? I18n::tr("The Secret of Alertmanager was not read. The drill takes only "
                                                        "the AlertmanagerConfig resources.")
                                             : I18n::tr("No configuration is mounted for Prometheus. The drill takes "
                                                        "the example file of its image."));
        } else if (isAlertmanager && !areAnyRoutesKnown) { // mock routes would differ from those of its peers
            caveats.push_back(I18n::tr("The configuration of Alertmanager was not read. The drill sends all alerts to "
                                       "a mock, with the default intervals."));
            convert::setConfiguration(server,
                deploy::makeDocument(
                    "{route: {receiver: stand-in, group_by: [alertname]}, receivers: [{name: stand-in, "
                    "webhook_configs: [{url: 'http://stand-in.example/'}]}]}",
                    server.location));
            // The real routes decide whether a heartbeat or a meta-alert reaches anybody.
            server.gaps.push_back({.aspect = deploy::ServerAspect::Rules,
                .location = server.location,
                .text = I18n::tr("The routes are mocks.")});
        }
    }
    deploy::readSetups(deployment);
}

void supplyReceivers(deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    const auto canNotify = [](const deploy::DeployedServer& server) {
        return server.alertmanager && deploy::hasIntegrations(*server.alertmanager);
    };
    if (std::ranges::any_of(deployment.servers, canNotify))
        return;
    std::set<std::string> names;
    for (deploy::DeployedServer& server : deployment.servers)
        if (server.alertmanager)
            convert::editConfiguration(server, [&](yaml::Node& root) { addMockWebhooks(root, names); });
    caveats.push_back(formatText(
        I18n::tr("No receiver has an integration, so these files notify nobody. The drill adds a mock webhook to: %1."),
        {joined(names)}));
    deploy::readSetups(deployment);
}

bool supplyRules(deploy::Deployment& deployment)
{
    if (std::ranges::any_of(deployment.servers, hasOrdinaryAlert))
        return false;
    const auto evaluators = findRuleEvaluators(deployment);
    const deploy::SourceDocument rules =
        deploy::makeDocument(formatMockRules(deployment), {.file = "stand-in-rules.yml", .line = 1});
    for (deploy::DeployedServer& server : deployment.servers) {
        if (!server.prometheus || !evaluators.contains(server.name) || !rules.root)
            continue;
        if (server.isOperatorManaged) {
            deploy::addRules(*rules.root, rules.location.file, *server.prometheus);
            continue;
        }
        server.files.push_back({.path = mockRuleFile, .document = rules, .mountLocation = server.location});
        convert::editConfiguration(server, [](yaml::Node& root) {
            yaml::Node& list = yaml::ensureMember(root, "rule_files");
            list.kind = yaml::Node::Kind::Sequence;
            list.items.push_back(deploy::kubernetes::parseSnippetAt(mockRuleFile, list));
        });
    }
    deploy::readSetups(deployment);
    return true;
}

} // namespace halab::verdict
