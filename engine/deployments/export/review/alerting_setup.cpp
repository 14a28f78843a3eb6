#include "export/review/alerting_setup.h"

#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "deploy/upstream_releases.h"
#include "export/plan.h"
#include "export/review/matcher_examples.h"
#include "lint/network/address_resolver.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <memory>

namespace halab::exports {

namespace {

ExportRelease assumedReleaseOf(const deploy::DeployedServer& server)
{
    if (server.version)
        return {.version = *server.version};
    return runsPrometheus3(server) ? ExportRelease{.version = deploy::recommendedRelease(server.kind).version}
                                   : debianReleaseOf(server.kind, true);
}

/// Adds the scrape jobs of one file.
void addSenderJobs(const yaml::Node& root, AlertSender& out)
{
    for (deploy::ScrapeJob& job : deploy::readJobs(root)) {
        const auto setsJob = [](const yaml::Node& rule) { return memberText(&rule, "target_label") == "job"; };
        if (!job.targets.discoveryKeys.empty()) {
            deploy::TargetClass& targets = out.discoveredTargets.emplace_back();
            targets.job = job.name.value;
            targets.programs.insert({.isDiscovered = true});
            if (std::ranges::none_of(yaml::itemsOf(nodeAt(root, job.path), "relabel_configs"), setsJob))
                targets.labels.set("job", targets.job);
        }
        if (job.interval)
            out.scrapeIntervals[job.name.value] = *job.interval;
        out.jobs.push_back(std::move(job));
    }
}

AlertSender makeAlertSender(
    const deploy::DeployedServer& server, const ExportRelease& release, const lint::AddressResolver& resolver)
{
    const prometheus::Traits& traits = prometheus::closestRelease(release.number());
    AlertSender out{
        .server = &server, .evaluator = deploy::makeAlertEvaluator(*server.prometheus), .semantics = *traits.semantics};
    out.evaluator.release = &traits;
    const auto hasFeature = [&](std::string_view name) {
        return std::ranges::any_of(server.flagsNamed("enable-feature"),
            [&](const deploy::SourceValue* flag) { return std::ranges::contains(splitAt(flag->value, ','), name); });
    };
    out.semantics.hasExperimentalFunctions = hasFeature("promql-experimental-functions");
    out.semantics.allowsDurationExpressions |= hasFeature("promql-duration-expr");
    auto files = filesReferencedBy(server, *mainConfigFile(server));
    files.insert(files.begin(), mainConfigFile(server));
    for (const deploy::ServerFile* file : files)
        if (file->document.root)
            addSenderJobs(*file->document.root, out);
    out.targets = deploy::listStaticTargets(
        out.jobs, traits.addsDefaultPort && !hasFeature("no-default-scrape-port"), resolver.makeServerLookup(server));
    out.evaluator.areTargetsComplete =
        !out.targets.empty() && out.discoveredTargets.empty() && deploy::areTargetLabelsKnown(*server.prometheus);
    const auto expanded = lint::externalLabelsOf(server);
    for (const auto& [name, value] : server.prometheus->externalLabels)
        out.evaluator.externalLabels.set(name, expanded && expanded->contains(name) ? expanded->at(name) : value.value);
    return out;
}

void collectRouteExamples(
    const deploy::DeployedRoute& route, std::vector<model::Matcher> matchers, std::set<model::Labels>& out)
{
    matchers.append_range(route.matchers);
    out.insert(withExampleValues({}, matchers));
    for (const deploy::DeployedRoute& child : route.routes)
        collectRouteExamples(child, matchers, out);
}

model::Labels groupLabelsOn(const deploy::DeployedRoute& route, const model::Labels& alert)
{
    if (std::ranges::contains(route.groupBy, "..."))
        return alert;
    model::Labels out;
    for (const std::string& name : route.groupBy)
        out.set(name, alert.get(name));
    return out;
}

} // namespace

AlertingSetup::AlertingSetup(const deploy::Deployment& deployment, const std::string& heartbeatAlert,
    const std::optional<ExportRelease>& prometheusRelease)
    : m_deployment(deployment)
{
    const lint::AddressResolver resolver(deployment);
    std::set<std::string> routerTexts;
    for (const deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerFile* main = server.kind == deploy::ServerKind::Other ? nullptr : mainConfigFile(server);
        if (main != nullptr && server.prometheus)
            m_senders.push_back(
                makeAlertSender(server, prometheusRelease.value_or(assumedReleaseOf(server)), resolver));
        else if (main != nullptr && server.alertmanager && routerTexts.insert(main->document.text).second)
            addRouter(server);
    }
    for (const AlertSender& sender : m_senders)
        for (const deploy::ServerFile* file : filesReferencedBy(*sender.server, *mainConfigFile(*sender.server)))
            addRuleFile(
                sender, file->document.root.get(), file->document.text.starts_with(deploy::generatedRulesHeader));
    for (const DeployedRule& rule : rulesNamed(heartbeatAlert))
        for (const model::Labels& labels : deliver(rule, predictSeriesLabels(rule.text)).alerts) {
            const auto heartbeat = std::make_shared<alertmanager::Alert>();
            heartbeat->labels = labels;
            for (Router& router : m_routers)
                for (alertmanager::InhibitRule& inhibitRule : router.inhibitRules)
                    inhibitRule.add(heartbeat);
        }
}

void AlertingSetup::addRuleFile(const AlertSender& sender, const yaml::Node* root, bool isGenerated)
{
    for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(root, "groups")))
        for (const yaml::Node& node : yaml::itemsOf(yaml::memberOf(&group, "rules"))) {
            RuleText text{.isAlert = yaml::memberOf(&node, "alert") != nullptr,
                .name = memberText(&node, "alert") + memberText(&node, "record"),
                .expression = std::string(trimmed(memberText(&node, "expr"), " \n")),
                .labels = yaml::stringMapOf(yaml::memberOf(&node, "labels"))};
            text.labels.merge(yaml::stringMapOf(yaml::memberOf(&group, "labels")));
            auto& namesakes = m_rulesByName[text.name];
            const auto [index, isNew] = m_indexByRule.try_emplace(text, namesakes.size());
            if (isNew) {
                const auto interval = parseDuration(memberText(&group, "interval"));
                std::ptrdiff_t number = 1;
                for (const DeployedRule& earlier : namesakes)
                    number += earlier.text.isAlert ? std::ranges::count(earlier.senders, &sender) : 0;
                if (text.isAlert)
                    m_alertingRules.emplace_back(text.name, namesakes.size());
                namesakes.push_back({.text = text,
                    .title = number == 1 ? text.name : text.name + " (" + std::to_string(number) + ")",
                    .holdDuration = parseDuration(memberText(&node, "for")).value_or(Duration{}),
                    .interval = interval ? std::optional(*interval) : std::nullopt,
                    // The user may have written a rule of their own into the generated file.
                    .isAdded = isGenerated && (isAddedAlert(text.name) || text.expression == "vector(1)")});
            }
            namesakes[index->second].senders.push_back(&sender);
        }
}

void AlertingSetup::removeInvalidRouters()
{
    std::erase_if(m_routers, [](const Router& router) { return !router.config; });
}

std::vector<const deploy::DeployedServer*> AlertingSetup::routers() const
{
    std::vector<const deploy::DeployedServer*> out;
    std::ranges::transform(m_routers, std::back_inserter(out), &Router::server);
    return out;
}

std::vector<const DeployedRule*> AlertingSetup::listAlertingRules() const
{
    std::vector<const DeployedRule*> out;
    out.reserve(m_alertingRules.size());
    for (const auto& [name, index] : m_alertingRules)
        out.push_back(&m_rulesByName.at(name)[index]);
    return out;
}

void AlertingSetup::addRouter(const deploy::DeployedServer& server)
{
    Router& router = m_routers.emplace_back(Router{
        .server = &server, .setup = &*server.alertmanager, .routes = deploy::RouteIndex(server.alertmanager->route)});
    for (const deploy::DeployedRoute* route : router.setup->route.flattened()) {
        router.indexByRoute.emplace(route, router.indexByRoute.size());
        for (const model::Matcher& matcher : route->matchers)
            if (matcher.isRegex())
                m_matchedLabels[matcher.name()].regexMatchers.push_back(matcher);
            else
                m_matchedLabels[matcher.name()].comparedValues.insert(matcher.value());
    }
    for (const deploy::DeployedReceiver& receiver : router.setup->receivers)
        for (const deploy::DeployedIntegration& integration : receiver.integrations)
            router.receivers[receiver.name.value].integrations.insert(integration.type);
    const alertmanager::Traits& release = server.alertmanagerRelease();
    auto config = alertmanager::loadConfig(mainConfigFile(server)->document.text, {}, release);
    if (!config)
        return;
    for (const alertmanager::InhibitRuleConfig& rule : config->inhibitRules)
        router.inhibitRules.emplace_back(rule, release);
    for (const alertmanager::ReceiverConfig& receiver : config->receivers)
        router.receivers[receiver.name].sendsResolved =
            std::ranges::any_of(receiver.integrations, &alertmanager::IntegrationConfig::sendResolved);
    router.config = std::move(*config);
}

const std::vector<DeployedRule>& AlertingSetup::rulesNamed(const std::string& name) const
{
    static const std::vector<DeployedRule> none;
    const auto found = m_rulesByName.find(name);
    return found == m_rulesByName.end() ? none : found->second;
}

std::string AlertingSetup::routingKeyOf(const model::Labels& alert) const
{
    std::string out;
    for (const auto& [name, label] : m_matchedLabels) {
        const std::string_view value = alert.get(name);
        auto key = label.keysByValue.find(value);
        if (key == label.keysByValue.end()) {
            std::string results;
            for (const model::Matcher& matcher : label.regexMatchers)
                results += matcher.matches(value) ? '1' : '0';
            if (label.comparedValues.contains(value))
                results.append("=").append(value);
            const auto shared =
                label.keysByResults.try_emplace(results, std::to_string(label.keysByResults.size()) + ",");
            key = label.keysByValue.emplace(value, shared.first->second).first;
        }
        out += key->second;
    }
    return out;
}

std::vector<model::Labels> AlertingSetup::exampleLabelsOfRoutes() const
{
    std::set<model::Labels> out;
    for (const Router& router : m_routers)
        collectRouteExamples(router.setup->route, {}, out);
    return {out.begin(), out.end()};
}

void AlertingSetup::route(const Router& router, std::size_t firstRoute, AlertDelivery& delivery) const
{
    std::map<std::string, std::set<std::pair<const deploy::DeployedRoute*, model::Labels>>> groupsByReceiver;
    for (const model::Labels& alert : delivery.alerts) {
        const auto [routes, isNew] = router.routesByKey.try_emplace(routingKeyOf(alert));
        if (isNew)
            routes->second = router.routes.match(alert);
        delivery.areRoutesKnown = delivery.areRoutesKnown && !routes->second.empty();
        delivery.isInhibited = delivery.isInhibited || std::ranges::any_of(router.inhibitRules, [&](const auto& rule) {
            return rule.inhibitedBy(alert, {}) != nullptr;
        });
        for (const deploy::DeployedRoute* matched : routes->second) {
            delivery.routes.insert(firstRoute + router.indexByRoute.at(matched));
            groupsByReceiver[matched->receiver.value].emplace(matched, groupLabelsOn(*matched, alert));
        }
    }
    for (const auto& [name, groups] : groupsByReceiver) {
        ReceiverDelivery& out = delivery.receivers[name];
        out.notificationCount = std::max(out.notificationCount, groups.size());
        for (const auto& group : groups) {
            const Duration interval = std::max(group.first->repeatInterval, group.first->groupInterval);
            out.repeatInterval = out.repeatInterval == Duration{} ? interval : std::min(out.repeatInterval, interval);
        }
        if (const auto receiver = router.receivers.find(name); receiver != router.receivers.end()) {
            out.integrations.insert(receiver->second.integrations.begin(), receiver->second.integrations.end());
            out.sendsResolved = receiver->second.sendsResolved;
        }
    }
}

AlertDelivery AlertingSetup::deliver(const DeployedRule& rule, const model::Labels& series) const
{
    return deliver(rule.text, rule.senders, series);
}

AlertDelivery AlertingSetup::deliver(
    const RuleText& rule, const std::vector<const AlertSender*>& senders, const model::Labels& series) const
{
    AlertDelivery out{.areRoutesKnown = !m_routers.empty()};
    const deploy::RuleLabels labels(rule.labels.begin(), rule.labels.end());
    for (const AlertSender* sender : senders)
        for (model::Labels& alert : sender->evaluator.send(rule.name, labels, series))
            out.alerts.insert(std::move(alert));
    std::size_t firstRoute = 0;
    for (const Router& router : m_routers) {
        route(router, firstRoute, out);
        firstRoute += router.indexByRoute.size();
    }
    return out;
}

model::Labels predictSeriesLabels(const RuleText& rule) { return deploy::AlertCondition(rule.expression).resultOf({}); }

} // namespace halab::exports
