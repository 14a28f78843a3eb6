#include "lab/loading/theory.h"

#include "base/durations.h"
#include "base/yaml.h"
#include "base/yaml_access.h"
#include "host/vocabulary.h"
#include "cluster/nodes/faults.h"

#include <algorithm>

namespace halab::lab {

namespace theory_detail {

void duration(const yaml::Node* map, std::string_view key, Duration& out)
{
    const auto* node = map ? map->find(key) : nullptr;
    if (!node)
        return;
    if (const auto parsed = parseDuration(node->scalar))
        out = *parsed;
}

void firstAlert(const yaml::Node& rules, AlertingIntervals& out)
{
    for (const auto& group : yaml::itemsOf(&rules, "groups")) {
        for (const auto& rule : yaml::itemsOf(&group, "rules")) {
            if (!rule.find("alert"))
                continue;
            duration(&rule, "for", out.holdDuration);
            return;
        }
    }
}

} // namespace theory_detail

AlertingIntervals intervalsOf(const Exercise& exercise)
{
    AlertingIntervals out;
    for (const auto& node : exercise.nodes) {
        out.peerTimeout = flagOf(node.arguments, "cluster.peer-timeout").value_or(out.peerTimeout);
        for (const auto& [path, text] : node.files) {
            const auto document = yaml::load(text, path, yaml::Dialect::GoV2);
            if (!document)
                continue;
            theory_detail::duration(document->find("global"), "scrape_interval", out.scrape);
            theory_detail::duration(document->find("global"), "evaluation_interval", out.evaluation);
            theory_detail::duration(document->find("route"), "group_wait", out.groupWait);
            theory_detail::duration(document->find("route"), "group_interval", out.groupInterval);
            theory_detail::firstAlert(*document, out);
        }
    }
    return out;
}

bool changeTheory(const std::vector<Action>& actions)
{
    return std::ranges::any_of(actions, [](const Action& action) { return changesConfiguration(action.command); });
}

std::optional<Duration> flagOf(const std::vector<std::string>& arguments, std::string_view name)
{
    const auto start = "--" + std::string(name) + "=";
    for (const auto& argument : arguments) {
        if (argument.starts_with(start)) {
            if (const auto value = parseDuration(std::string_view(argument).substr(start.size())))
                return *value;
        }
    }
    return std::nullopt;
}

std::optional<ExpectedWindow> expectedSpan(const AlertingIntervals& intervals, const Step& step, const Predicate& predicate)
{
    if (!step.anchor)
        return std::nullopt;
    const auto nodeKind = step.anchor->fields.find("node_kind");
    if (nodeKind == step.anchor->fields.end() || nodeKind->second != "prometheus")
        return std::nullopt;
    if (step.anchor->kind == kind::nodeStopped || step.anchor->kind == kind::nodeKilled)
        return predicate.expectedWindow(AnchorKind::TargetStops, intervals);
    if (step.anchor->kind == kind::nodeStarted)
        return predicate.expectedWindow(AnchorKind::TargetStarts, intervals);
    return std::nullopt;
}

Duration readyTimeLimit(const Exercise& exercise)
{
    Duration longest = std::chrono::seconds{30};
    for (const auto& check : exercise.ready)
        longest = std::max(longest, check.temporal.to);
    for (const auto& action : exercise.setup)
        longest += action.kind == Action::Kind::Wait ? action.duration : Duration{};
    return longest * 2;
}

} // namespace halab::lab
