// Reading routes and inhibition rules.

#include "alertmanager/config/block_reader.h"
#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/config/readers.h"
#include "alertmanager/config/schema.h"
#include "base/gotext.h"

#include <algorithm>
#include <set>

namespace halab::alertmanager {

namespace route_reader {

/// A list with a reader of its own: those of a merged map stay.
void readMatchers(const yaml::Node& node, std::vector<model::Matcher>& out, ConfigErrors& errors)
{
    if (node.isNull())
        out.clear();
    const auto texts = yaml::toStrings(node, errors.shape());
    if (!texts)
        return;
    for (std::size_t i = 0; i < texts->size(); ++i) {
        auto parsed = parseMatchers((*texts)[i], errors.matcherMode(), &errors.notices());
        if (!parsed)
            return errors.refuse(node.items[i], parsed.error());
        out.insert(out.end(), parsed->begin(), parsed->end());
    }
    sortMatchers(out);
}

/// The old ways to name labels (match, match_re and their like) never took more than letters, digits and _.
constexpr auto oldNames = MatcherMode::Classic;

void checkNames(const yaml::Node& where, const std::map<std::string, std::string>& match, ConfigErrors& errors)
{
    for (const auto& [name, value] : match)
        if (!isLabelName(name, oldNames))
            return errors.refuse(where, "invalid label name " + goQuote(name));
}

/// Expressions are compiled anchored; the text stays as written.
void readMatchRe(const yaml::Node& node, std::map<std::string, std::string>& out, ConfigErrors& errors)
{
    if (node.isNull())
        out.clear();
    const auto before = errors.count();
    yaml::readPairs(node, commonPackage(errors.traits()) + ".plain", errors.shape(), [&](const yaml::Node& name, const yaml::Node& value) {
        auto text = yaml::toString(value, errors.shape());
        if (!text && !value.isNull())
            return true;
        if (const auto compiled = Regex::compileAnchored(text.value_or("")); !compiled)
            errors.refuse(value, compiled.error());
        return out.emplace(name.text(), std::move(text).value_or("")).second;
    });
    if (errors.count() != before)
        return;
    for (const auto& [key, value] : node.members) {
        if (!isLabelName(key.text(), oldNames))
            errors.refuse(key, "invalid label name " + goQuote(key.text()));
        if (value.isNull())
            errors.refuse(key, "invalid regexp value for " + goQuote(key.text()));
    }
}

void readSpan(BlockReader& block, const char* key, std::optional<Duration>& out, ConfigErrors& errors)
{
    block.member(key, [&](const yaml::Node& node) {
        if (node.isNull())
            out.reset();
        const auto text = yaml::toString(node, errors.shape());
        if (!text)
            return;
        const auto span = parseSpan(*text, errors.traits());
        if (span)
            out = *span;
        else
            errors.refuse(node, span.error());
    });
}

void checkRoute(const yaml::Node& node, const RouteConfig& route, ConfigErrors& errors)
{
    checkNames(node, route.match, errors);
    const bool isGroupByAll = std::ranges::find(route.groupBy, "...") != route.groupBy.end();
    std::set<std::string> names;
    std::optional<std::string> repeated;
    for (const auto& name : route.groupBy) {
        if (name == "...")
            continue;
        if (!isLabelName(name, errors.matcherMode()))
            return errors.refuse(node, "invalid label name " + goQuote(name) + " in group_by list");
        if (!names.insert(name).second && !repeated)
            repeated = name;
    }
    if (isGroupByAll && !names.empty())
        return errors.refuse(node,
            "cannot have wildcard group_by (`...`) and other " + std::string(errors.traits().isAtLeast(v0_29) ? "" : "other ") +
                "labels at the same time");
    if (repeated)
        return errors.refuse(node, "duplicated label " + goQuote(*repeated) + " in group_by");
    if (route.groupInterval && *route.groupInterval == Duration{})
        return errors.refuse(node, "group_interval cannot be zero");
    if (route.repeatInterval && *route.repeatInterval == Duration{})
        return errors.refuse(node, "repeat_interval cannot be zero");
    for (const auto& [name, value] : route.labels)
        if (!isLabelName(name, MatcherMode::Utf8))
            return errors.refuse(node, goQuote(name) + " is not a valid label name");
}

std::vector<model::Matcher> merged(const std::map<std::string, std::string>& match,
    const std::map<std::string, std::string>& matchRe, const std::vector<model::Matcher>& matchers)
{
    std::vector<model::Matcher> all;
    const auto add = [&all](model::Matcher::Type type, const std::string& name, std::string value) {
        if (auto matcher = model::Matcher::make(type, name, std::move(value)))
            all.push_back(std::move(*matcher));
    };
    for (const auto& [name, value] : match)
        add(model::Matcher::Type::Equal, name, value);
    for (const auto& [name, value] : matchRe)
        add(model::Matcher::Type::Regex, name, "^(?:" + value + ")$");
    all.insert(all.end(), matchers.begin(), matchers.end());
    sortMatchers(all);
    return all;
}

} // namespace route_reader

bool readRoute(const yaml::Node& node, RouteConfig& route, ConfigErrors& errors)
{
    using namespace route_reader;
    route.line = node.line;
    for (const auto& [key, value] : node.members)
        route.lines[std::string(key.text())] = key.line;
    BlockReader block(node, "config.plain", errors);
    block.text("receiver", route.receiver);
    block.texts("group_by", route.groupBy);
    block.pairs("match", route.match);
    block.member("match_re", [&](const yaml::Node& n) { readMatchRe(n, route.matchRe, errors); });
    block.member("matchers", [&](const yaml::Node& n) { readMatchers(n, route.matchers, errors); });
    block.texts("mute_time_intervals", route.muteTimeIntervals);
    block.texts("active_time_intervals", route.activeTimeIntervals);
    block.flag("continue", route.continues);
    block.list("routes", "[]*config.Route", route.routes, [&](const yaml::Node& child) {
        if (child.isNull()) // 0.25 falls over it
            errors.refuse(child, "an entry of routes is null");
        else
            readRoute(child, route.routes.emplace_back(), errors);
    });
    readSpan(block, "group_wait", route.groupWait, errors);
    readSpan(block, "group_interval", route.groupInterval, errors);
    readSpan(block, "repeat_interval", route.repeatInterval, errors);
    block.pairs("labels", 34, route.labels);
    const bool isRead = block.read();
    if (const auto* grouping = node.find("group_by"); grouping && errors.traits().emptyGroupByResets)
        route.groupsAllTogether = grouping->kind == yaml::Node::Kind::Sequence && grouping->items.empty();
    if (isRead)
        checkRoute(node, route, errors);
    return isRead;
}

InhibitRuleConfig readInhibitRule(const yaml::Node& node, ConfigErrors& errors)
{
    using namespace route_reader;
    InhibitRuleConfig rule;
    const auto& traits = errors.traits();
    BlockReader block(node, commonPackage(traits) + ".plain", errors);
    block.member("name", 30, [&](const yaml::Node& n) { rule.name = yaml::toString(n, errors.shape()).value_or(""); });
    block.pairs("source_match", rule.sourceMatch);
    block.member("source_match_re", [&](const yaml::Node& n) { readMatchRe(n, rule.sourceMatchRe, errors); });
    block.member("source_matchers", [&](const yaml::Node& n) { readMatchers(n, rule.sourceMatchers, errors); });
    block.pairs("target_match", rule.targetMatch);
    block.member("target_match_re", [&](const yaml::Node& n) { readMatchRe(n, rule.targetMatchRe, errors); });
    block.member("target_matchers", [&](const yaml::Node& n) { readMatchers(n, rule.targetMatchers, errors); });
    // A type of its own until 0.28, which checks itself.
    const bool checksItself = !traits.checksEqualInRule;
    block.list("equal", checksItself ? "model.LabelNames" : "[]string", rule.equal, [&](const yaml::Node& item) {
        const auto name = yaml::toString(item, errors.shape());
        if (checksItself && name && !isLabelName(*name, errors.matcherMode()))
            errors.refuse(item, goQuote(*name) + " is not a valid label name");
        rule.equal.push_back(name.value_or(""));
    });
    if (!block.read())
        return rule;
    checkNames(node, rule.sourceMatch, errors);
    checkNames(node, rule.targetMatch, errors);
    for (const auto& name : rule.equal)
        if (!checksItself && !isLabelName(name, errors.matcherMode()))
            errors.refuse(node, "invalid label name " + goQuote(name) + " in equal list");
    return rule;
}

std::vector<model::Matcher> RouteConfig::allMatchers() const { return route_reader::merged(match, matchRe, matchers); }

std::vector<model::Matcher> InhibitRuleConfig::allSourceMatchers() const
{
    return route_reader::merged(sourceMatch, sourceMatchRe, sourceMatchers);
}

std::vector<model::Matcher> InhibitRuleConfig::allTargetMatchers() const
{
    return route_reader::merged(targetMatch, targetMatchRe, targetMatchers);
}

} // namespace halab::alertmanager
