#include "convert/alert_ways.h"

#include "base/append_unique.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/forms/inhibition_form.h"
#include "cluster/design/link_settings.h"
#include "convert/routing_texts.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::convert {

using lab::PartKind;

namespace {

/// Calls `visit` with each selected rule and alert.
void forEachSelectedAlert(const exports::AlertRouting& routing, const AlertSelection& selection, const auto& visit)
{
    for (const auto& [index, alerts] : selection)
        for (const std::size_t alert : alerts)
            visit(routing.rules[index], routing.rules[index].alerts[alert]);
}

/// Returns the alerts for which `isSelected` is true. Guesses count only for a rule that has nothing else.
AlertSelection selectAlerts(const exports::AlertRouting& routing, const auto& isSelected)
{
    AlertSelection out;
    for (std::size_t i = 0; i < routing.rules.size(); ++i) {
        const exports::RoutedRule& rule = routing.rules[i];
        const bool hasLikelyAlert = std::ranges::any_of(rule.alerts, &exports::RoutedAlert::isLikely);
        for (std::size_t k = 0; k < rule.alerts.size(); ++k)
            if ((rule.alerts[k].isLikely || !hasLikelyAlert) && isSelected(rule, rule.alerts[k]))
                out[i].insert(k);
    }
    return out;
}

/// Returns the labels with which `rule` fires `alert`, before the server adds its own and relabels them.
model::Labels firedLabelsOf(const exports::RoutedRule& rule, const exports::RoutedAlert& alert)
{
    const deploy::AlertEvaluator bare{.relabellings = {{}}, .release = &prometheus::newestRelease()};
    return bare.send(rule.alertName, rule.labels, alert.series).front();
}

bool isFollowedRule(const lab::DesignPart& part, const exports::RoutedRule& rule)
{
    return part.name.empty() ? rule.isAdded : rule.name == part.name;
}

} // namespace

AlertWays::AlertWays(const lab::ClusterDesign& design, const std::vector<lab::NodeSpec>& nodes,
    std::shared_ptr<const exports::AlertRouting> routing)
    : m_routing(std::move(routing))
    , m_nodesOfParts(lab::listNodesOfParts(nodes))
    , m_alertLinks(lab::listDesignLinks(nodes))
{
    std::erase_if(m_alertLinks, [](const lab::DesignLink& link) { return link.layer != lab::LinkLayer::Alert; });
    for (const lab::NodeSpec& node : design.nodes) {
        const lab::NodeSpec& first = *std::ranges::find(design.nodes, node.files, &lab::NodeSpec::files);
        if (node.kind == lab::NodeKind::Prometheus)
            m_evaluatedReplicas[node.name] = first.name;
        if (node.kind != lab::NodeKind::Alertmanager || &first != &node)
            continue;
        for (auto& rule : deploy::readInhibitRules(lab::loadMainConfig(node).value_or(yaml::Node())))
            if (!std::ranges::contains(m_inhibitRules, lab::nameOfInhibition(rule), lab::nameOfInhibition))
                m_inhibitRules.push_back(std::move(rule));
    }
}

std::vector<AlertWayEntry> AlertWays::listEntries() const
{
    std::map<const exports::RoutedRule*, std::set<std::string>> receivers; // nullptr for the added rules
    forEachSelectedAlert(*m_routing, selectAlerts(*m_routing, [](const auto&...) { return true; }),
        [&](const exports::RoutedRule& rule, const exports::RoutedAlert& alert) {
            receivers[rule.isAdded ? nullptr : &rule].merge(m_routing->receiversOf(alert));
        });
    std::vector<AlertWayEntry> out;
    const auto add = [&](const std::string& name, std::string title, const std::set<std::string>& names) {
        out.push_back({.part = {.kind = PartKind::Rule, .name = name},
            .title = std::move(title),
            .receivers = names.empty() ? I18n::tr("nobody") : joined(names),
            .reachesNobody = names.empty()});
    };
    for (const exports::RoutedRule& rule : m_routing->rules)
        if (!rule.isAdded)
            add(rule.name, rule.name, receivers[&rule]);
    if (const auto count = std::ranges::count_if(m_routing->rules, &exports::RoutedRule::isAdded); count > 0)
        add({}, I18n::tr("%n rule about the pair|%n rules about the pair", nullptr, int(count)), receivers[nullptr]);
    for (const alertmanager::InhibitRuleConfig& rule : m_inhibitRules) {
        const std::string name = lab::nameOfInhibition(rule);
        out.push_back({.part = {.kind = PartKind::Inhibition, .name = name},
            .title = I18n::tr("Inhibition"),
            .receivers =
                formatText(I18n::tr("mutes %1"), {joined(rule.allTargetMatchers(), ", ", &model::Matcher::toString)})});
    }
    return out;
}

AlertWays::RuleExamples AlertWays::listExampleOfEachRule() const
{
    RuleExamples out;
    for (const auto& [index, alerts] :
        selectAlerts(*m_routing, [](const auto& rule, const auto& /*alert*/) { return !rule.isAdded; })) {
        const exports::RoutedRule& rule = m_routing->rules[index];
        out.emplace_back(rule.name, firedLabelsOf(rule, rule.alerts[*alerts.begin()]));
    }
    return out;
}

std::vector<lab::DesignPart> AlertWays::partsOf(const std::string& node) const
{
    std::vector<lab::DesignPart> out;
    const bool isServer = std::ranges::any_of(m_alertLinks, [&](const auto& link) { return link.touches(node); });
    for (const auto& [part, name] : m_nodesOfParts)
        if (name == node && !isServer)
            out.push_back(part);
    return out;
}

deploy::InhibitRules AlertWays::inhibitRulesOf(const lab::DesignPart& part) const
{
    deploy::InhibitRules out = m_inhibitRules;
    if (part.kind == PartKind::Inhibition)
        std::erase_if(out, [&](const auto& rule) { return lab::nameOfInhibition(rule) != part.name; });
    return out;
}

AlertSelection AlertWays::select(const lab::DesignPart& part) const
{
    const auto inhibitions = part.kind == PartKind::Inhibition ? inhibitRulesOf(part) : deploy::InhibitRules();
    const auto sources = inhibitions.empty() ? std::vector<model::Matcher>() : inhibitions.front().allSourceMatchers();
    return selectAlerts(*m_routing, [&](const exports::RoutedRule& rule, const exports::RoutedAlert& alert) {
        switch (part.kind) {
        case PartKind::Rule:
            return isFollowedRule(part, rule);
        case PartKind::Receiver:
            return m_routing->receiversOf(alert).contains(part.name);
        case PartKind::Inhibition:
            return !inhibitions.empty() && model::matchesAll(sources, *alert.delivery.alerts.begin());
        default:
            return m_routing->jobOf(alert) == part.name;
        }
    });
}

void AlertWays::addNodesOf(PartKind kind, const std::string& name, std::set<std::string>& out) const
{
    for (const auto& [part, node] : m_nodesOfParts)
        if (part.name == name && (part.kind == PartKind::Receiver) == (kind == PartKind::Receiver))
            out.insert(node);
}

/// Adds the servers that fire the alerts, and all that they send to, also through a load balancer.
void AlertWays::addServers(const std::set<std::string>& firing, AlertWay& way) const
{
    for (const auto& [server, evaluated] : m_evaluatedReplicas)
        if (firing.contains(evaluated))
            way.senders.push_back(server);
    std::vector<std::string> reached = way.senders;
    for (std::size_t i = 0; i < reached.size(); ++i)
        for (const lab::DesignLink& link : m_alertLinks)
            if (link.from == reached[i])
                appendUnique(reached, link.to);
    way.nodes.insert(reached.begin(), reached.end());
}

std::string AlertWays::describeArrival(const AlertSelection& alerts) const
{
    constexpr std::size_t arrivalsMax = 4;
    std::map<std::size_t, std::string> arrivalByRow;
    Duration latest{};
    forEachSelectedAlert(
        *m_routing, alerts, [&](const exports::RoutedRule& /*rule*/, const exports::RoutedAlert& alert) {
            for (const std::size_t index : alert.rows)
                if (const exports::RouteRow& row = m_routing->rows[index]; row.notifies) {
                    latest = std::max(latest, alert.firingDelay + row.groupWait);
                    arrivalByRow[index] = row.number.empty()
                        ? formatText(I18n::tr("%1 by the default route"), {row.receiver})
                        : formatText(I18n::tr("%1 by route %2"), {row.receiver, row.number});
                }
        });
    std::vector<std::string> arrivals;
    for (const auto& [row, text] : arrivalByRow)
        appendUnique(arrivals, text);
    if (arrivals.empty())
        return alerts.empty() ? I18n::tr("It is never sent: no target has its metric, or relabelling drops it.")
                              : I18n::tr("It reaches nobody, because its route has no receiver that notifies.");
    if (const auto more = int(arrivals.size()) - int(arrivalsMax) + 1; more > 1) {
        arrivals.resize(arrivalsMax);
        arrivals.back() = I18n::tr("%n more route|%n more routes", nullptr, more);
    }
    return formatText(I18n::tr("Reaches %1, at most %2 after the failure."),
        {lint::joinWithAnd(arrivals), formatHumanDuration(latest)});
}

void AlertWays::addInhibited(const lab::DesignPart& part, const AlertSelection& alerts, AlertWay& way) const
{
    constexpr std::size_t namesMax = 3;
    std::vector<model::Labels> sources;
    forEachSelectedAlert(
        *m_routing, alerts, [&](const exports::RoutedRule& /*rule*/, const exports::RoutedAlert& alert) {
            sources.append_range(alert.delivery.alerts);
        });
    const auto isInhibited = deploy::makeInhibitionTest(inhibitRulesOf(part), sources);
    const AlertSelection muted = selectAlerts(*m_routing, [&](const auto& /*rule*/, const exports::RoutedAlert& alert) {
        return std::ranges::any_of(alert.delivery.alerts, std::ref(isInhibited));
    });
    forEachSelectedAlert(
        *m_routing, muted, [&](const exports::RoutedRule& /*rule*/, const exports::RoutedAlert& alert) {
            for (const std::string& receiver : m_routing->receiversOf(alert))
                addNodesOf(PartKind::Receiver, receiver, way.inhibitedNodes);
        });
    if (!muted.empty())
        way.sentence = trimSpace(way.sentence + " " +
            formatText(I18n::tr("It inhibits %1."), {describeAlerts(*m_routing, muted, namesMax)}));
    else if (part.kind == PartKind::Inhibition)
        way.sentence = I18n::tr("It inhibits no alert of this design.");
}

void AlertWays::addExamples(const AlertSelection& alerts, AlertWay& way) const
{
    constexpr std::size_t examplesMax = 5;
    std::set<std::vector<std::size_t>> routes;
    forEachSelectedAlert(*m_routing, alerts, [&](const exports::RoutedRule& rule, const exports::RoutedAlert& alert) {
        if (routes.insert(alert.rows).second && way.examples.size() < examplesMax)
            way.examples.push_back(firedLabelsOf(rule, alert));
    });
    if (way.examples.empty())
        return;
    std::vector<std::string> texts;
    for (const auto& label : way.examples.front())
        if (label.first != model::alertNameLabel && label.first != "instance" &&
            std::ranges::all_of(
                way.examples, [&](const auto& other) { return other.get(label.first) == label.second; }))
            texts.push_back(std::string(label.first) + "=\"" + std::string(label.second) + '"');
    way.labels = joined(texts, " ");
}

AlertWay AlertWays::follow(const lab::DesignPart& part) const
{
    const AlertSelection alerts = select(part);
    AlertWay out{
        .title = part.name.empty() ? I18n::tr("The rules with which the servers watch each other") : part.name};
    std::set<std::string> jobs, servers, receivers;
    forEachSelectedAlert(
        *m_routing, alerts, [&](const exports::RoutedRule& /*rule*/, const exports::RoutedAlert& alert) {
            jobs.insert(m_routing->jobOf(alert));
            servers.insert(alert.servers.begin(), alert.servers.end());
            receivers.merge(m_routing->receiversOf(alert));
        });
    if (part.kind != PartKind::Rule && part.kind != PartKind::Inhibition)
        (part.kind == PartKind::Receiver ? receivers : jobs) = {part.name};
    for (const std::string& job : jobs)
        addNodesOf(PartKind::Targets, job, out.nodes);
    for (const std::string& receiver : receivers)
        addNodesOf(PartKind::Receiver, receiver, out.nodes);
    addServers(servers, out);
    out.sentence = part.kind == PartKind::Rule ? describeArrival(alerts) : describePartEffect(*m_routing, part);
    if (part.kind == PartKind::Rule || part.kind == PartKind::Inhibition)
        addInhibited(part, alerts, out);
    if (part.kind == PartKind::Rule)
        addExamples(alerts, out);
    return out;
}

} // namespace halab::convert
