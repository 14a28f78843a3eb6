// Reads the top-level key `reveal` of lab.yaml, which gives a lab its calm view.

#include "base/text.h"
#include "lab/action_wording.h"
#include "lab/loading/loading.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::loading {

namespace {

struct WindowPartName {
    std::string_view name;
    WindowPart part;
};

constexpr auto windowPartNames = std::to_array<WindowPartName>({{"story", WindowPart::Story},
    {"tabs", WindowPart::Tabs}, {"faults", WindowPart::Faults}, {"legend", WindowPart::Legend},
    {"positions", WindowPart::Positions}, {"time", WindowPart::Time}, {"try", WindowPart::Commands}});

/// What one step adds to the calm view.
struct StepAdditions {
    std::set<WindowPart> parts;
    std::vector<std::string> nodes;
};

StepAdditions readStepAdditions(const yaml::Node& node, const Exercise& exercise, Reading& reading)
{
    StepAdditions out;
    std::vector<std::string> parts, knownParts;
    MapReader fields(node, "an entry of “reveal”", reading);
    fields.strings("parts", parts);
    fields.strings("nodes", out.nodes);
    fields.finish();
    for (const auto& [name, part] : windowPartNames) {
        knownParts.emplace_back(name);
        if (std::erase(parts, name) > 0)
            out.parts.insert(part);
    }
    for (const auto& name : parts)
        reading.complain(
            *node.find("parts"), "the window has no part “" + name + "”; its parts are " + joined(knownParts, ", "));
    for (const auto& name : out.nodes)
        if (exercise.node(name) == nullptr)
            reading.complain(*node.find("nodes"), "this lab has no node “" + name + "”");
    return out;
}

/// Returns true if `step` names its evidence, or sends the student to the pane that shows it.
bool refersToPane(const Step& step)
{
    const auto opensPane = [](const TextAction& action) { return action.verb == "events" || action.verb == "samples"; };
    return step.evidence || std::ranges::any_of(findTextActions(step.text), opensPane);
}

} // namespace

void readReveal(MapReader& fields, Exercise& out, Reading& reading)
{
    using enum WindowPart;
    if (fields.node().find("incidents") != nullptr)
        return;
    const auto* value = fields.optional("reveal");
    yaml::Node noEntries;
    noEntries.kind = yaml::Node::Kind::Map;
    MapReader byStepId(value != nullptr ? *value : noEntries, "“reveal”", reading);
    std::vector<StepAdditions> additions;
    CalmStage stage;
    if (value == nullptr)
        stage.parts = {Tabs, Faults, Positions, Time, Commands};
    for (const auto& step : out.steps) {
        const auto* entry = byStepId.optional(step.id);
        additions.push_back(entry != nullptr ? readStepAdditions(*entry, out, reading) : StepAdditions());
        stage.hiddenNodes.insert(additions.back().nodes.begin(), additions.back().nodes.end());
    }
    byStepId.finish();
    for (std::size_t i = 0; i < out.steps.size(); ++i) {
        stage.parts.merge(additions[i].parts);
        for (const auto& node : additions[i].nodes)
            stage.hiddenNodes.erase(node);
        auto& step = out.steps[i];
        step.stage.calm = stage;
        if (refersToPane(step))
            step.stage.calm->parts.insert(Story);
        step.stage.button = findCardButton(step.text);
    }
}

} // namespace halab::lab::loading
