// Parses the `rounds` of a step, which repeat the same actions with a different failure each time. Rounds are expanded
// here, so later code only deals with actions and checks.

#include "lab/loading/loading.h"

#include <algorithm>
#include <string_view>

namespace halab::lab::loading {

namespace rounds_detail {

constexpr std::string_view place = "{{round}}";

/// Returns `node` with each placeholder replaced by the name of the round, recursively.
yaml::Node writtenFor(yaml::Node node, const std::string& round)
{
    for (auto at = node.scalar.find(place); at != std::string::npos; at = node.scalar.find(place, at + round.size()))
        node.scalar.replace(at, place.size(), round);
    for (auto& item : node.items)
        item = writtenFor(std::move(item), round);
    for (auto& [key, value] : node.members)
        value = writtenFor(std::move(value), round);
    return node;
}

/// A round with the actions that start and end it.
struct Written {
    Round round;
    std::vector<Action> begin, end;
};

Action begins(const Round& round)
{
    Action out;
    out.kind = Action::Kind::Round;
    out.id = round.name;
    out.value = round.title;
    return out;
}

Action waits(Duration time)
{
    Action out;
    out.duration = time;
    return out;
}

/// Returns the round that a bare node name stands for: the node is stopped during the round.
Written ofNode(const std::string& node)
{
    const auto command = [&](const char* fault) {
        Action out;
        out.kind = Action::Kind::Fault;
        out.command.fault = fault;
        out.command.node = node;
        return out;
    };
    return {.round = {.name = node, .title = node + " stopped"}, .begin = {command("stop")}, .end = {command("start")}};
}

std::vector<Written> each(const yaml::Node& list, Reading& reading)
{
    std::vector<Written> out;
    if (list.kind != yaml::Node::Kind::Sequence || list.items.empty())
        reading.complain(list, "“each” must be a list of nodes, or of {name, title, begin, end}");
    for (const auto& item : list.items) {
        if (item.kind == yaml::Node::Kind::Scalar) {
            out.push_back(ofNode(item.scalar));
        } else {
            MapReader fields(item, "a round", reading);
            auto& [round, begin, end] = out.emplace_back();
            fields.required("name");
            fields.string("name", round.name);
            round.title = round.name;
            fields.text("title", round.title);
            if (const auto* actionList = fields.required("begin"))
                actions(*actionList, begin, reading);
            if (const auto* actionList = fields.required("end"))
                actions(*actionList, end, reading);
            fields.finish();
        }
        const auto isSame = [&](const Written& one) { return one.round.name == out.back().round.name; };
        if (std::ranges::count_if(out, isSame) > 1)
            reading.complain(item, "two rounds are called “" + out.back().round.name + "”");
    }
    return out;
}

/// Adds the checks of `list` that apply to `round` to the step, with `number` appended to their ids.
void checksOf(const yaml::Node& list, const Round& round, std::size_t number, Step& out, Reading& reading)
{
    yaml::Node own = list;
    own.items.clear();
    for (const auto& item : list.items) {
        const auto* in = item.find("in");
        std::vector<std::string> names{round.name};
        if (in) {
            MapReader fields(item, "a check", reading);
            fields.strings("in", names);
        }
        if (std::ranges::find(names, round.name) == names.end())
            continue;
        auto& check = own.items.emplace_back(writtenFor(item, round.name));
        std::erase_if(check.members, [](const yaml::Member& one) { return one.key.scalar == "in"; });
        for (auto& [key, value] : check.members) {
            if (key.scalar == "id")
                value.scalar += "-" + std::to_string(number);
        }
    }
    const auto first = out.checks.size();
    if (own.items.empty())
        return reading.complain(list, "the round “" + round.name + "” has no check");
    checks(own, "a check", out.checks, reading);
    for (auto i = first; i < out.checks.size(); ++i) {
        out.checks[i].round = round.name;
        out.checks[i].title = round.title + ": " + out.checks[i].title;
    }
}

/// Reports each name in a check's `in` that is not one of `rounds`.
void namesOfRounds(const yaml::Node& checkList, const std::vector<Round>& rounds, Reading& reading)
{
    for (const auto& item : checkList.items) {
        std::vector<std::string> names;
        if (!item.find("in"))
            continue;
        MapReader fields(item, "a check", reading);
        fields.strings("in", names);
        for (const auto& name : names) {
            if (std::ranges::find(rounds, name, &Round::name) == rounds.end())
                reading.complain(*item.find("in"), "there is no round “" + name + "”");
        }
    }
}

} // namespace rounds_detail

void rounds(const yaml::Node& node, const yaml::Node* checkList, Step& out, Reading& reading)
{
    MapReader fields(node, "“rounds”", reading);
    if (!out.play.empty())
        reading.complain(node, "a step can have “rounds” or “play”, not both");
    fields.required("title");
    fields.text("title", out.playTitle);
    if (const auto* anchor = fields.required("anchor"))
        eventPattern(*anchor, out.roundAnchor.emplace(), reading);
    const auto* list = fields.required("each");
    const auto* commands = fields.required("do");
    Duration rest{};
    fields.duration("rest", rest);
    fields.finish();
    for (const auto& [round, begin, end] :
        list ? rounds_detail::each(*list, reading) : std::vector<rounds_detail::Written>()) {
        out.rounds.push_back(round);
        out.play.push_back(rounds_detail::begins(round));
        out.play.insert(out.play.end(), begin.begin(), begin.end());
        if (commands)
            actions(rounds_detail::writtenFor(*commands, round.name), out.play, reading);
        out.play.insert(out.play.end(), end.begin(), end.end());
        out.play.push_back(rounds_detail::waits(rest));
        if (checkList)
            rounds_detail::checksOf(*checkList, round, out.rounds.size(), out, reading);
    }
    if (checkList)
        rounds_detail::namesOfRounds(*checkList, out.rounds, reading);
    if (out.solve.empty())
        out.solve = out.play;
}

} // namespace halab::lab::loading
