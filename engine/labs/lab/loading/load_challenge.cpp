// Parses `moves`, `lost` and `ways` of a step of kind `challenge`.

#include "base/text.h"
#include "cluster/nodes/faults.h"
#include "lab/loading/loading.h"

namespace halab::lab::loading {

namespace {

constexpr int movesMax = 1000;

void readMoveRules(const yaml::Node& node, Challenge& out, Reading& reading)
{
    MapReader fields(node, "“moves”", reading);
    std::string counted;
    fields.choice("count", counted, {"actions", "lines"});
    out.countsLines = counted == "lines";
    fields.required("fewest");
    fields.integer("fewest", out.fewest, 1, movesMax);
    if (fields.integer("most", out.most, 1, movesMax) && out.most < out.fewest)
        reading.complain(node, "“most” of “moves” is less than “fewest”, so nobody can pass");
    fields.strings("only", out.only);
    fields.strings("spare", out.spared);
    fields.finish();
    for (const auto& moveName : out.only) {
        if (!faultNamed(moveName) && moveName != Challenge::silence)
            reading.complain(*node.find("only"),
                "“only” names “" + moveName + "”, which is no move; the moves are: " +
                    joined(faults(), ", ", [](const FaultDefinition& fault) { return std::string(fault.keyword); }) +
                    ", " + Challenge::silence);
    }
}

void readConditionalTexts(const yaml::Node& list, const std::string& key, std::vector<Feedback>& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence || list.items.empty())
        reading.complain(list, "“" + key + "” must be a list of {when, say}");
    for (const auto& item : list.items) {
        MapReader fields(item, "an entry of “" + key + "”", reading);
        auto& entry = out.emplace_back();
        if (const auto* when = fields.required("when"))
            entry.when = predicateAlone(*when, reading);
        fields.requiredText("say", entry.say);
        fields.finish();
    }
}

} // namespace

void challenge(MapReader& fields, Step& out, Reading& reading)
{
    if (!out.kind.hasMoveRules) {
        for (const auto* key : {"moves", "lost", "ways"})
            if (const auto* node = fields.optional(key))
                reading.complain(*node, "“" + std::string(key) + "” needs a step of the kind “challenge”");
        return;
    }
    auto& rules = out.challenge.emplace();
    if (const auto* node = fields.required("moves"))
        readMoveRules(*node, rules, reading);
    if (const auto* list = fields.optional("lost"))
        readConditionalTexts(*list, "lost", rules.lost, reading);
    if (const auto* list = fields.optional("ways"))
        readConditionalTexts(*list, "ways", rules.ways, reading);
}

} // namespace halab::lab::loading
