#include "routetest/routing_explainer.h"

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/notify/stages/mute_stages.h"
#include "base/gotext.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::routetest {

namespace {

/// Describes the first matcher that does not match: "needs team="db", but the alert has team="web"". Returns an empty
/// string if all match.
std::string describeFirstMismatch(const std::vector<model::Matcher>& matchers, const model::Labels& alert)
{
    const auto mismatch =
        std::ranges::find_if(matchers, [&](const model::Matcher& matcher) { return !matcher.matches(alert); });
    if (mismatch == matchers.end())
        return {};
    const std::string value(alert.get(mismatch->name()));
    return "needs " + alertmanager::matcherText(*mismatch) + ", but the alert has " +
        (value.empty() ? "no label " + mismatch->name() : mismatch->name() + "=\"" + value + "\"");
}

} // namespace

std::string formatLocationPrefix(const std::string& file, int line) { return file + ":" + std::to_string(line) + ": "; }

Result<std::unique_ptr<RoutingExplainer>> RoutingExplainer::load(
    const Disk& disk, const std::string& file, const alertmanager::Traits& traits)
{
    const auto text = disk.read(file);
    HALAB_TRY(text);
    auto config = alertmanager::loadConfig(*text, file, traits);
    if (config)
        return std::make_unique<RoutingExplainer>(std::move(*config), traits);
    config.error().message = redact::redactMessage(config.error().message, redact::findSecretsInFiles({{file, *text}}));
    config.error().file = file;
    return std::unexpected(config.error());
}

RoutingExplainer::RoutingExplainer(alertmanager::Config config, const alertmanager::Traits& traits)
    : m_config(std::move(config))
    , m_traits(traits)
    , m_root(Route::build(m_config.route))
    , m_document(yaml::load(m_config.original, m_config.file, yaml::Dialect::GoV2).value_or(yaml::Node()))
{
    indexRoutes(*m_root, m_config.route, nullptr);
}

void RoutingExplainer::indexRoutes(const Route& route, const alertmanager::RouteConfig& config, const Route* parent)
{
    m_routeEntries.push_back({.route = &route, .config = &config, .parent = parent});
    for (std::size_t i = 0; i < config.routes.size(); ++i)
        indexRoutes(*route.children()[i], config.routes[i], &route);
}

std::string RoutingExplainer::locationPrefix(const Route& route, const char* key) const
{
    const auto& config = *entryOf(route).config;
    const auto found = config.lines.find(key);
    return formatLocationPrefix(m_config.file, found == config.lines.end() ? config.line : found->second);
}

std::string RoutingExplainer::locationPrefix(std::string_view list, std::size_t index) const
{
    const auto* node = m_document.find(list);
    return node != nullptr && index < node->items.size() ? formatLocationPrefix(m_config.file, node->items[index].line)
                                                         : m_config.file + ": ";
}

std::string RoutingExplainer::receiverLocationPrefix(const std::string& name) const
{
    const auto found = std::ranges::find(m_config.receivers, name, &alertmanager::ReceiverConfig::name);
    return locationPrefix("receivers", static_cast<std::size_t>(found - m_config.receivers.begin()));
}

std::string RoutingExplainer::describeRoute(const Route& route) const
{
    return locationPrefix(route) +
        (entryOf(route).parent == nullptr ? "the top route"
                                          : "the route " + alertmanager::matchersText(route.matchers())) +
        " leads to " + route.options().receiver;
}

std::string RoutingExplainer::describeGroupBy(const Route& route) const
{
    const auto* definingRoute = &route;
    while (definingRoute != nullptr && entryOf(*definingRoute).config->groupBy.empty() &&
        !entryOf(*definingRoute).config->groupsAllTogether)
        definingRoute = entryOf(*definingRoute).parent;
    if (definingRoute == nullptr)
        return locationPrefix(route) + "neither this route nor one above it has group_by";
    return locationPrefix(*definingRoute, "group_by") + "group_by is [" +
        joined(entryOf(*definingRoute).config->groupBy) + "]" +
        (definingRoute == &route
                ? ""
                : ", which the route in line " + std::to_string(entryOf(route).config->line) + " inherits");
}

bool RoutingExplainer::isMuted(const Route& route, Time now) const
{
    const auto& options = route.options();
    return !alertmanager::intervalsThatMute(m_config, options.muteTimeIntervals, options.activeTimeIntervals, now)
                .empty();
}

std::string RoutingExplainer::describeTimeIntervals(const Route& route, Time now) const
{
    const auto& mute = route.options().muteTimeIntervals;
    const auto& active = route.options().activeTimeIntervals;
    const auto time = formatRfc3339Nano(now);
    if (const auto mutingIntervals = alertmanager::intervalsThatMute(m_config, mute, {}, now); !mutingIntervals.empty())
        return locationPrefix(route, "mute_time_intervals") + "muted, because " + time + " is in " +
            joined(mutingIntervals);
    if (isMuted(route, now))
        return locationPrefix(route, "active_time_intervals") + "muted, because " + time + " is not in " +
            joined(active, " or ");
    if (!mute.empty())
        return locationPrefix(route, "mute_time_intervals") + "not muted, because " + time + " is not in " +
            joined(mute, " or ");
    if (!active.empty())
        return locationPrefix(route, "active_time_intervals") + "not muted, because " + time + " is in " +
            joined(active, " or ");
    return locationPrefix(route) + "this route has no time intervals, and they are not inherited";
}

/// Explains why `alert` does not reach `route` in Alertmanager's routing tree. Returns an empty string if the alert
/// does reach the route.
std::string RoutingExplainer::explainRouteMismatch(const Route& route, const model::Labels& alert) const
{
    const auto* parent = entryOf(route).parent;
    if (parent == nullptr)
        return {};
    if (auto parentReason = explainRouteMismatch(*parent, alert); !parentReason.empty())
        return parentReason;
    if (const auto mismatch = describeFirstMismatch(route.matchers(), alert); !mismatch.empty())
        return locationPrefix(route) + "it " + mismatch;
    for (const auto& earlier : parent->children()) {
        if (earlier.get() == &route)
            break;
        if (!earlier->continues() && !earlier->match(alert).empty())
            return locationPrefix(*earlier) + "this route takes the alert first, and has no “continue: true”";
    }
    return {};
}

StringList RoutingExplainer::explainNotRoutedTo(const std::string& receiver, const model::Labels& alert) const
{
    StringList lines;
    for (const auto& entry : m_routeEntries) {
        if (entry.route->options().receiver != receiver)
            continue;
        const auto reason = explainRouteMismatch(*entry.route, alert);
        const auto line = "not to " + receiver + ": " +
            (reason.empty() ? locationPrefix(*entry.route) + "a route below this one takes the alert" : reason);
        if (lines.empty() || lines.back() != line)
            lines.push_back(line);
    }
    if (lines.empty())
        lines.push_back(m_config.receiver(receiver) == nullptr
                ? m_config.file + " has no receiver “" + receiver + "”"
                : receiverLocationPrefix(receiver) + "no route leads to " + receiver);
    return lines;
}

alertmanager::Alert makeAlert(const TestAlert& alert, const RouteTestCase& test)
{
    alertmanager::Alert out;
    out.labels = alert.labels;
    out.annotations = alert.annotations;
    out.startsAt = out.updatedAt = {test.start(), 0};
    out.endsAt = {test.start() + alert.endsAfter.value_or(test.duration + std::chrono::minutes{1}), 0};
    return out;
}

SuppressionExplainer::SuppressionExplainer(const RoutingExplainer& routing, const RouteTestCase& test, std::string file)
    : m_routing(routing)
    , m_test(test)
    , m_testFileName(std::move(file))
{
    for (const auto& rule : routing.config().inhibitRules)
        m_rules.emplace_back(rule, routing.traits());
}

void SuppressionExplainer::addSourceAlert(const alertmanager::AlertPtr& alert)
{
    for (auto& rule : m_rules)
        rule.add(alert);
}

std::string SuppressionExplainer::inhibitionReason(const model::Labels& alert, Time now) const
{
    for (std::size_t i = 0; i < m_rules.size(); ++i)
        if (const auto source = m_rules[i].inhibitedBy(alert, now))
            return m_routing.locationPrefix("inhibit_rules", i) + "this rule inhibits it while " +
                source->labels.toString() + " fires";
    return {};
}

std::string SuppressionExplainer::silenceReason(const model::Labels& alert, Time now) const
{
    for (const auto& silence : m_test.silences)
        if ((!silence.endsAfter || now <= m_test.start() + *silence.endsAfter) &&
            model::matchesAll(silence.matchers, alert))
            return formatLocationPrefix(m_testFileName, silence.line) + "the silence " +
                alertmanager::matchersText(silence.matchers) + " matches it";
    return {};
}

StringList SuppressionExplainer::explainNotInhibited(const model::Labels& alert) const
{
    const auto& rules = m_routing.config().inhibitRules;
    StringList targetingRuleReasons, otherRuleReasons; // Rules that target the alert take precedence.
    for (std::size_t i = 0; i < rules.size(); ++i) {
        const auto location = m_routing.locationPrefix("inhibit_rules", i);
        if (const auto mismatch = describeFirstMismatch(rules[i].allTargetMatchers(), alert); !mismatch.empty()) {
            otherRuleReasons.push_back(location + "the target of this rule " + mismatch);
            continue;
        }
        const auto sources = rules[i].allSourceMatchers();
        const auto firstUnequalLabel = [&](const TestAlert& other) {
            return std::ranges::find_if(
                rules[i].equal, [&](const std::string& name) { return other.labels.get(name) != alert.get(name); });
        };
        const TestAlert* source = nullptr; // The source alert that comes closest to inhibiting it.
        for (const auto& other : m_test.alerts)
            if (other.fires && model::matchesAll(sources, other.labels) &&
                (source == nullptr || firstUnequalLabel(other) > firstUnequalLabel(*source)))
                source = &other;
        auto reason = source == nullptr ? "no firing alert matches the source " + alertmanager::matchersText(sources)
                                        : "the source " + source->labels.toString();
        if (source != nullptr && firstUnequalLabel(*source) != rules[i].equal.end())
            reason += " differs in " + *firstUnequalLabel(*source) + ", which must be equal";
        else if (m_rules[i].overlookedFor(alert, m_test.start()))
            reason = "this release tries only the source that ends last, and that one does not inhibit the alert";
        else if (source != nullptr)
            reason += " and the alert both match both sides of the rule, so neither inhibits the other";
        targetingRuleReasons.push_back(location + reason);
    }
    if (rules.empty())
        return {m_routing.config().file + " has no inhibit_rules"};
    return targetingRuleReasons.empty() ? otherRuleReasons : targetingRuleReasons;
}

} // namespace halab::routetest
