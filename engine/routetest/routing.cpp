#include "routetest/routing.h"

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/notify/stages/mute_stages.h"
#include "base/gotext.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::deploy::routetest {

namespace {

/// Describes the first matcher that does not match: "needs team="db", but the alert has team="web"". Returns an empty
/// string if all match.
std::string firstMiss(const std::vector<model::Matcher>& matchers, const model::Labels& alert)
{
    const auto miss = std::ranges::find_if(matchers, [&](const model::Matcher& one) { return !one.matches(alert); });
    if (miss == matchers.end())
        return {};
    const std::string value(alert.get(miss->name()));
    return "needs " + alertmanager::matcherText(*miss) + ", but the alert has " +
        (value.empty() ? "no label " + miss->name() : miss->name() + "=\"" + value + "\"");
}

} // namespace

std::string placeText(const std::string& file, int line) { return file + ":" + std::to_string(line) + ": "; }

Result<std::unique_ptr<Routing>> Routing::load(
    const Disk& disk, const std::string& file, const alertmanager::Traits& traits)
{
    const auto text = disk.read(file);
    HALAB_TRY(text);
    auto config = alertmanager::loadConfig(*text, file, traits);
    if (config)
        return std::make_unique<Routing>(std::move(*config), traits);
    config.error().message = redact::redactMessage(config.error().message, redact::findSecretsInFiles({{file, *text}}));
    config.error().file = file;
    return tl::unexpected(config.error());
}

Routing::Routing(alertmanager::Config config, const alertmanager::Traits& traits)
    : m_config(std::move(config))
    , m_traits(traits)
    , m_root(Route::build(m_config.route))
    , m_document(yaml::load(m_config.original, m_config.file, yaml::Dialect::GoV2).value_or(yaml::Node()))
{
    note(*m_root, m_config.route, nullptr);
}

void Routing::note(const Route& route, const alertmanager::RouteConfig& config, const Route* parent)
{
    m_written.push_back({.route = &route, .config = &config, .parent = parent});
    for (std::size_t i = 0; i < config.routes.size(); ++i)
        note(*route.children()[i], config.routes[i], &route);
}

std::string Routing::placeOf(const Route& route, const char* key) const
{
    const auto& config = *written(route).config;
    const auto found = config.lines.find(key);
    return placeText(m_config.file, found == config.lines.end() ? config.line : found->second);
}

std::string Routing::placeOf(std::string_view list, std::size_t index) const
{
    const auto* node = m_document.find(list);
    return node != nullptr && index < node->items.size() ? placeText(m_config.file, node->items[index].line)
                                                         : m_config.file + ": ";
}

std::string Routing::placeOfReceiver(const std::string& name) const
{
    const auto found = std::ranges::find(m_config.receivers, name, &alertmanager::ReceiverConfig::name);
    return placeOf("receivers", static_cast<std::size_t>(found - m_config.receivers.begin()));
}

std::string Routing::text(const Route& route) const
{
    return placeOf(route) +
        (written(route).parent == nullptr ? "the top route"
                                          : "the route " + alertmanager::matchersText(route.matchers())) +
        " leads to " + route.options().receiver;
}

std::string Routing::groupByText(const Route& route) const
{
    const auto* setter = &route;
    while (setter != nullptr && written(*setter).config->groupBy.empty() && !written(*setter).config->groupsAllTogether)
        setter = written(*setter).parent;
    if (setter == nullptr)
        return placeOf(route) + "neither this route nor one above it has group_by";
    return placeOf(*setter, "group_by") + "group_by is [" + joined(written(*setter).config->groupBy) + "]" +
        (setter == &route ? ""
                          : ", which the route in line " + std::to_string(written(route).config->line) + " inherits");
}

bool Routing::isMuted(const Route& route, Time now) const
{
    const auto& options = route.options();
    return !alertmanager::intervalsThatMute(m_config, options.muteTimeIntervals, options.activeTimeIntervals, now)
                .empty();
}

std::string Routing::intervalsText(const Route& route, Time now) const
{
    const auto& mute = route.options().muteTimeIntervals;
    const auto& active = route.options().activeTimeIntervals;
    const auto time = formatRfc3339Nano(now);
    if (const auto holding = alertmanager::intervalsThatMute(m_config, mute, {}, now); !holding.empty())
        return placeOf(route, "mute_time_intervals") + "muted, because " + time + " is in " + joined(holding);
    if (isMuted(route, now))
        return placeOf(route, "active_time_intervals") + "muted, because " + time + " is not in " +
            joined(active, " or ");
    if (!mute.empty())
        return placeOf(route, "mute_time_intervals") + "not muted, because " + time + " is not in " +
            joined(mute, " or ");
    if (!active.empty())
        return placeOf(route, "active_time_intervals") + "not muted, because " + time + " is in " +
            joined(active, " or ");
    return placeOf(route) + "this route has no time intervals, and they are not inherited";
}

/// Describes what stops the alert on its path from the root to `route`. Returns an empty string if it reaches the
/// route.
std::string Routing::whyNotTaken(const Route& route, const model::Labels& alert) const
{
    const auto* parent = written(route).parent;
    if (parent == nullptr)
        return {};
    if (auto above = whyNotTaken(*parent, alert); !above.empty())
        return above;
    if (const auto miss = firstMiss(route.matchers(), alert); !miss.empty())
        return placeOf(route) + "it " + miss;
    for (const auto& earlier : parent->children()) {
        if (earlier.get() == &route)
            break;
        if (!earlier->continues() && !earlier->match(alert).empty())
            return placeOf(*earlier) + "this route takes the alert first, and has no “continue: true”";
    }
    return {};
}

Names Routing::whyNotTo(const std::string& receiver, const model::Labels& alert) const
{
    Names lines;
    for (const auto& one : m_written) {
        if (one.route->options().receiver != receiver)
            continue;
        const auto why = whyNotTaken(*one.route, alert);
        const auto line = "not to " + receiver + ": " +
            (why.empty() ? placeOf(*one.route) + "a route below this one takes the alert" : why);
        if (lines.empty() || lines.back() != line)
            lines.push_back(line);
    }
    if (lines.empty())
        lines.push_back(m_config.receiver(receiver) == nullptr
                ? m_config.file + " has no receiver “" + receiver + "”"
                : placeOfReceiver(receiver) + "no route leads to " + receiver);
    return lines;
}

alertmanager::Alert alertOf(const TestAlert& alert, const TestCase& test)
{
    alertmanager::Alert out;
    out.labels = alert.labels;
    out.annotations = alert.annotations;
    out.startsAt = out.updatedAt = {test.start(), 0};
    out.endsAt = {test.start() + alert.endsAfter.value_or(test.duration + std::chrono::minutes{1}), 0};
    return out;
}

Holds::Holds(const Routing& routing, const TestCase& test, std::string file)
    : m_routing(routing)
    , m_test(test)
    , m_file(std::move(file))
{
    for (const auto& rule : routing.config().inhibitRules)
        m_rules.emplace_back(rule, routing.traits());
}

void Holds::add(const alertmanager::AlertPtr& alert)
{
    for (auto& rule : m_rules)
        rule.add(alert);
}

std::string Holds::inhibition(const model::Labels& alert, Time now) const
{
    for (std::size_t i = 0; i < m_rules.size(); ++i)
        if (const auto source = m_rules[i].inhibitedBy(alert, now))
            return m_routing.placeOf("inhibit_rules", i) + "this rule inhibits it while " + source->labels.toString() +
                " fires";
    return {};
}

std::string Holds::silence(const model::Labels& alert, Time now) const
{
    for (const auto& silence : m_test.silences)
        if ((!silence.endsAfter || now <= m_test.start() + *silence.endsAfter) &&
            model::matchesAll(silence.matchers, alert))
            return placeText(m_file, silence.line) + "the silence " + alertmanager::matchersText(silence.matchers) +
                " matches it";
    return {};
}

Names Holds::whyNotInhibited(const model::Labels& alert) const
{
    const auto& rules = m_routing.config().inhibitRules;
    Names close, far; // Rules that target the alert take precedence.
    for (std::size_t i = 0; i < rules.size(); ++i) {
        const auto place = m_routing.placeOf("inhibit_rules", i);
        if (const auto miss = firstMiss(rules[i].allTargetMatchers(), alert); !miss.empty()) {
            far.push_back(place + "the target of this rule " + miss);
            continue;
        }
        const auto sources = rules[i].allSourceMatchers();
        const auto differing = [&](const TestAlert& other) {
            return std::ranges::find_if(
                rules[i].equal, [&](const std::string& name) { return other.labels.get(name) != alert.get(name); });
        };
        const TestAlert* source = nullptr; // The source alert that comes closest to inhibiting it.
        for (const auto& other : m_test.alerts)
            if (other.fires && model::matchesAll(sources, other.labels) &&
                (source == nullptr || differing(other) > differing(*source)))
                source = &other;
        auto why = source == nullptr ? "no firing alert matches the source " + alertmanager::matchersText(sources)
                                     : "the source " + source->labels.toString();
        if (source != nullptr && differing(*source) != rules[i].equal.end())
            why += " differs in " + *differing(*source) + ", which must be equal";
        else if (m_rules[i].overlookedFor(alert, m_test.start()))
            why = "this release tries only the source that ends last, and that one does not inhibit the alert";
        else if (source != nullptr)
            why += " and the alert both match both sides of the rule, so neither inhibits the other";
        close.push_back(place + why);
    }
    if (rules.empty())
        return {m_routing.config().file + " has no inhibit_rules"};
    return close.empty() ? far : close;
}

} // namespace halab::deploy::routetest
