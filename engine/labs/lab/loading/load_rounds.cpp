// Parses the `rounds` of a step, which repeat the same actions with a different failure each time. Rounds are expanded
// here, so later code only deals with actions and checks.

#include "base/text.h"
#include "lab/loading/loading.h"

#include <algorithm>
#include <string_view>

namespace halab::lab::loading {

namespace {

/// Returns `node` with every "{{round}}" replaced by `round`, recursively. A round is one repetition of an exercise
/// step's experiment.
yaml::Node substituteRound(yaml::Node node, const std::string& round)
{
    replaceAll(node.scalar, "{{round}}", round);
    for (auto& item : node.items)
        item = substituteRound(std::move(item), round);
    for (auto& [key, value] : node.members)
        value = substituteRound(std::move(value), round);
    return node;
}

/// One repetition (round) of a step's experiment, with the actions that start and end the round.
struct RoundDefinition {
    Round round;
    std::vector<Action> beginActions, endActions;
};

Action makeRoundStartAction(const Round& round)
{
    Action out;
    out.kind = Action::Kind::Round;
    out.id = round.name;
    out.value = round.title;
    return out;
}

Action makeWaitAction(Duration time)
{
    Action out;
    out.duration = time;
    return out;
}

/// Returns a round (one repetition of a step's experiment) that stops `node` at its beginning and starts it again at
/// its end. Used if lab.yaml gives only a node name for a round.
RoundDefinition makeStoppedNodeRound(const std::string& node)
{
    const auto command = [&](const char* fault) {
        Action out;
        out.kind = Action::Kind::Fault;
        out.command.fault = fault;
        out.command.node = node;
        return out;
    };
    return {.round = {.name = node, .title = node + " stopped"},
        .beginActions = {command("stop")},
        .endActions = {command("start")}};
}

std::vector<RoundDefinition> readRoundDefinitions(const yaml::Node& list, Reading& reading)
{
    std::vector<RoundDefinition> out;
    if (list.kind != yaml::Node::Kind::Sequence || list.items.empty())
        reading.complain(list, "“each” must be a list of nodes, or of {name, title, begin, end}");
    for (const auto& item : list.items) {
        if (item.kind == yaml::Node::Kind::Scalar) {
            out.push_back(makeStoppedNodeRound(item.scalar));
        } else {
            MapReader fields(item, "a round", reading);
            auto& [round, begin, end] = out.emplace_back();
            fields.requiredString("name", round.name);
            round.title = round.name;
            fields.text("title", round.title);
            if (const auto* actionList = fields.required("begin"))
                actions(*actionList, begin, reading);
            if (const auto* actionList = fields.required("end"))
                actions(*actionList, end, reading);
            fields.finish();
        }
        const auto hasSameName = [&](const RoundDefinition& other) {
            return other.round.name == out.back().round.name;
        };
        if (std::ranges::count_if(out, hasSameName) > 1)
            reading.complain(item, "two rounds are called “" + out.back().round.name + "”");
    }
    return out;
}

/// Adds one round's checks to the step. Skips a check if its `in` key excludes `round`. Appends `number` to each
/// check's id, as in "notified-2".
void addRoundChecks(const yaml::Node& list, const Round& round, std::size_t number, Step& out, Reading& reading)
{
    yaml::Node roundChecks = list;
    roundChecks.items.clear();
    for (const auto& item : list.items) {
        const auto* in = item.find("in");
        std::vector<std::string> names{round.name};
        if (in) {
            MapReader fields(item, "a check", reading);
            fields.strings("in", names);
        }
        if (!std::ranges::contains(names, round.name))
            continue;
        auto& check = roundChecks.items.emplace_back(substituteRound(item, round.name));
        std::erase_if(check.members, [](const yaml::Member& member) { return member.key.scalar == "in"; });
        for (auto& [key, value] : check.members) {
            if (key.scalar == "id")
                value.scalar += "-" + std::to_string(number);
        }
    }
    const auto first = out.checks.size();
    if (roundChecks.items.empty())
        return reading.complain(list, "the round “" + round.name + "” has no check");
    checks(roundChecks, "a check", out.checks, reading);
    for (auto i = first; i < out.checks.size(); ++i) {
        out.checks[i].round = round.name;
        out.checks[i].title = round.title + ": " + out.checks[i].title;
    }
}

/// Reports an error if a check's `in` key names a round that is not in `rounds`. A round is one repetition of an
/// exercise step.
void validateRoundReferences(const yaml::Node& checkList, const std::vector<Round>& rounds, Reading& reading)
{
    for (const auto& item : checkList.items) {
        std::vector<std::string> names;
        if (!item.find("in"))
            continue;
        MapReader fields(item, "a check", reading);
        fields.strings("in", names);
        for (const auto& name : names) {
            if (!std::ranges::contains(rounds, name, &Round::name))
                reading.complain(*item.find("in"), "there is no round “" + name + "”");
        }
    }
}

} // namespace

void rounds(const yaml::Node& node, const yaml::Node* checkList, Step& out, Reading& reading)
{
    MapReader fields(node, "“rounds”", reading);
    if (!out.play.empty())
        reading.complain(node, "a step can have “rounds” or “play”, not both");
    fields.requiredText("title", out.playTitle);
    if (const auto* anchor = fields.required("anchor"))
        eventPattern(*anchor, out.roundAnchor.emplace(), reading);
    const auto* list = fields.required("each");
    const auto* commands = fields.required("do");
    Duration rest{};
    fields.duration("rest", rest);
    fields.finish();
    for (const auto& [round, begin, end] :
        list ? readRoundDefinitions(*list, reading) : std::vector<RoundDefinition>()) {
        out.rounds.push_back(round);
        out.play.push_back(makeRoundStartAction(round));
        out.play.append_range(begin);
        if (commands)
            actions(substituteRound(*commands, round.name), out.play, reading);
        out.play.append_range(end);
        out.play.push_back(makeWaitAction(rest));
        if (checkList)
            addRoundChecks(*checkList, round, out.rounds.size(), out, reading);
    }
    if (checkList)
        validateRoundReferences(*checkList, out.rounds, reading);
    if (out.solve.empty())
        out.solve = out.play;
}

} // namespace halab::lab::loading
