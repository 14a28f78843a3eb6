// Parses the action lists `solve`, `play` and `setup` of lab.yaml. Each list entry is one action.

#include "cluster/nodes/faults.h"
#include "lab/loading/loading.h"

#include <array>

namespace halab::lab::loading {

namespace {

using ActionKind = Action::Kind;

/// Parses `config.set`, which sets one value in a file or replaces the file with another.
void readConfigSet(MapReader& fields, LabCommand& out, Reading& reading)
{
    fields.requiredString("file", out.file);
    std::string source;
    if (fields.string("source", source)) {
        if (reading.fileFor)
            out.text = reading.fileFor(source, out.file, *fields.optional("source"));
        return;
    }
    fields.requiredString("path", out.path);
    fields.requiredString("value", out.text);
}

/// Returns the lab.yaml key that names what a fault applies to, such as "node" or "zone". For a fault between two
/// nodes, returns the key for the first node.
const char* targetKeyOf(FaultDefinition::Target target)
{
    switch (target) {
    case FaultDefinition::Target::Pair:
        return "a";
    case FaultDefinition::Target::Link:
        return "from";
    case FaultDefinition::Target::Machine:
        return "machine";
    case FaultDefinition::Target::Zone:
        return "zone";
    default:
        return "node";
    }
}

/// Reads a duration that may be negative, as for a clock that is behind.
bool readSignedDuration(yaml::Node node, const std::string& what, Reading& reading, Duration& out)
{
    const bool isNegative = node.scalar.starts_with('-');
    node.scalar.erase(0, isNegative ? 1 : 0);
    const bool isValid = readDuration(node, what, reading, out);
    out = isNegative ? -out : out;
    return isValid;
}

void readFaultValue(MapReader& fields, const FaultDefinition& fault, LabCommand& out, Reading& reading)
{
    const auto& value = fault.parameter;
    const auto* node = fields.required(value.key);
    if (!value.isDuration)
        fields.integer(value.key, out.number, value.min, value.max);
    else if (node && readSignedDuration(*node, "“" + std::string(value.key) + "”", reading, out.duration))
        if (const auto valid = validateFaultParameter(fault, out); !valid)
            reading.complain(*node, valid.error().message);
}

/// Parses a fault action: its target (`{node: x}`, a bare name, or both ends of a link) and any further parameters that
/// the fault takes.
void readFaultAction(const yaml::Node& node, const FaultDefinition& fault, Action& out, Reading& reading)
{
    using Target = FaultDefinition::Target;
    out.kind = ActionKind::Fault;
    out.command.fault = fault.keyword;
    auto& name = fault.targetsMachineOrZone() ? out.command.machineOrZone : out.command.node;
    const bool takesNameAlone =
        (fault.target == Target::Node || fault.targetsMachineOrZone()) && fault.parameter.key.empty();
    if (takesNameAlone && node.kind == yaml::Node::Kind::Scalar) {
        name = node.scalar;
        return;
    }
    MapReader fields(node, "“" + std::string(fault.keyword) + "”", reading);
    const bool isPair = fault.target == Target::Pair, isLink = fault.target == Target::Link;
    const char* const firstKey = targetKeyOf(fault.target);
    const char* const secondKey = isPair ? "b" : "to";
    fields.requiredString(firstKey, name);
    if (isPair || isLink)
        fields.requiredString(secondKey, out.command.otherNode);
    if (!fault.parameter.key.empty())
        readFaultValue(fields, fault, out.command, reading);
    if (fault.target == Target::File)
        readConfigSet(fields, out.command, reading);
    if (fault.target == Target::Flags) {
        if (const auto* args = fields.required("args"))
            readFlagChanges(*args, out.command.flags, reading);
    }
    if (isLink) {
        auto& link = out.command.link;
        fields.boolean("cut", link.cut);
        fields.duration("delay", link.delay);
        fields.duration("jitter", link.jitter);
        for (auto [key, chance] : {std::pair{"loss", &link.loss}, std::pair{"duplication", &link.duplication}}) {
            if (fields.number(key, *chance) && !(*chance >= 0 && *chance <= 1))
                reading.complain(node, "“" + std::string(key) + "” must be a probability from 0 to 1");
        }
    }
    fields.finish();
}

void readSilenceCreate(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "“silence.create”", reading);
    fields.requiredString("at", out.node);
    if (!fields.string("matchers", out.value))
        fields.required("match");
    fields.stringMap("match", out.labels);
    out.duration = std::chrono::hours{2};
    fields.duration("for", out.duration);
    fields.string("comment", out.comment);
    fields.finish();
}

void readSilenceExpire(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "“silence.expire”", reading);
    fields.requiredString("at", out.node);
    fields.required("match");
    fields.stringMap("match", out.labels);
    fields.finish();
}

/// Parses the lab.yaml action `silences.save` or `silences.import`. Its only field, `at`, names a lab node.
void readSilenceFileAction(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "the action", reading);
    fields.requiredString("at", out.node);
    fields.finish();
}

void readAlertPost(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "“alert.post”", reading);
    fields.requiredStrings("at", out.nodes);
    fields.required("labels");
    fields.stringMap("labels", out.labels);
    fields.duration("since", out.since);
    fields.duration("lasts", out.duration);
    constexpr Duration intervalMin = std::chrono::milliseconds{100};
    if (fields.duration("every", out.every) && out.every < intervalMin)
        reading.complain(node, "“every” must be at least 100ms");
    fields.finish();
}

void readRunUntil(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "“run_until”", reading);
    fields.requiredString("check", out.id);
    fields.finish();
}

void readAnswerAction(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "the action “answer”", reading);
    fields.requiredString("id", out.id);
    fields.requiredString("value", out.value);
    fields.finish();
}

void readWaitAction(const yaml::Node& node, Action& out, Reading& reading)
{
    readDuration(node, "“wait”", reading, out.duration);
}

void readUiOpen(const yaml::Node& node, Action& out, Reading& reading)
{
    readString(node, "“ui.open”", reading, out.id);
}

void readPlayAction(const yaml::Node& node, Action& /*out*/, Reading& reading)
{
    MapReader(node, "the action “play”", reading).finish();
}

void readBeginTry(const yaml::Node& node, Action& /*out*/, Reading& reading)
{
    MapReader(node, "the action “try.begin”", reading).finish();
}

/// Maps the YAML key of an action to its kind and its parser.
struct ActionParser {
    const char* key;
    ActionKind kind;
    void (*read)(const yaml::Node&, Action&, Reading&);
};

constexpr std::array<ActionParser, 12> actionTable{{
    {"silence.create", ActionKind::SilenceCreate, readSilenceCreate},
    {"silence.expire", ActionKind::SilenceExpire, readSilenceExpire},
    {"silences.save", ActionKind::SilencesSave, readSilenceFileAction},
    {"silences.import", ActionKind::SilencesImport, readSilenceFileAction},
    {"alert.post", ActionKind::AlertPost, readAlertPost},
    {"wait", ActionKind::Wait, readWaitAction},
    {"run_until", ActionKind::RunUntil, readRunUntil},
    {"ui.open", ActionKind::UiOpen, readUiOpen},
    {"answer", ActionKind::Answer, readAnswerAction},
    {"play", ActionKind::Play, readPlayAction},
    {"drill", ActionKind::Drill, drillAction},
    {"try.begin", ActionKind::BeginTry, readBeginTry},
}};

/// Parses actions that apply only for certain variable values: {when: {cause: a cut link}, do: [ACTIONS]}.
void readConditionalActions(MapReader& fields, const yaml::Node& when, std::vector<Action>& out, Reading& reading)
{
    std::map<std::string, std::string> values;
    fields.stringMap("when", values);
    if (values.empty())
        reading.complain(when, "“when” must name variables and their values: {cause: a cut link}");
    const auto first = out.size();
    if (const auto* list = fields.required("do"))
        actions(*list, out, reading);
    for (auto i = first; i < out.size(); ++i)
        out[i].when.insert(values.begin(), values.end());
}

void readAction(const yaml::Node& node, std::vector<Action>& out, Reading& reading)
{
    MapReader fields(node, "an action", reading);
    if (const auto* when = node.find("when")) {
        readConditionalActions(fields, *when, out, reading);
        return fields.finish();
    }
    fields.optional("when");
    int actionCount = 0;
    /// Returns the YAML value of the action keyword `key`, or nullptr if the key is absent. A list entry may have only
    /// one action, so a second action is reported as an error and also gives nullptr.
    const auto actionValue = [&](std::string_view key) {
        const auto* value = fields.optional(key);
        if (value && ++actionCount > 1)
            reading.complain(*value, "an entry can have only one action; move this one to its own entry");
        return actionCount > 1 ? nullptr : value;
    };
    for (const auto& fault : faults()) {
        if (const auto* value = actionValue(fault.keyword)) {
            readFaultAction(*value, fault, out.emplace_back(), reading);
            out.back().keyword = fault.keyword;
        }
    }
    for (const auto& entry : actionTable) {
        if (const auto* value = actionValue(entry.key)) {
            out.emplace_back().kind = entry.kind;
            out.back().keyword = entry.key;
            entry.read(*value, out.back(), reading);
        }
    }
    if (actionCount == 0 && node.kind == yaml::Node::Kind::Map && node.members.empty())
        reading.complain(node, "an empty action");
    fields.finish();
}

} // namespace

void actions(const yaml::Node& list, std::vector<Action>& out, Reading& reading)
{
    for (const auto& item : list.items)
        readAction(item, out, reading);
}

void readFlagChanges(const yaml::Node& args, FlagValues& out, Reading& reading)
{
    if (args.kind != yaml::Node::Kind::Map)
        return reading.complain(args, "“args” must be a map of flags and values: {cluster.peer-timeout: 15s}");
    for (const auto& [flag, value] : args.members) {
        auto& values = out[flag.scalar];
        if (value.kind == yaml::Node::Kind::Sequence) {
            for (const auto& item : value.items)
                readString(item, "the flag “" + flag.scalar + "”", reading, values.emplace_back());
        } else if (value.kind != yaml::Node::Kind::Null) {
            readString(value, "the flag “" + flag.scalar + "”", reading, values.emplace_back());
        }
    }
}

} // namespace halab::lab::loading
