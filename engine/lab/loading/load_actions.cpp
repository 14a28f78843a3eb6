// Parses the action lists `solve`, `play` and `setup` of lab.yaml. Each list entry is one action.

#include "cluster/nodes/faults.h"
#include "lab/loading/loading.h"

#include <array>

namespace halab::lab::loading {

namespace actions_detail {

using Kind = Action::Kind;

/// Parses `config.set`, which sets one value in a file or replaces the file with another.
void newText(MapReader& fields, LabCommand& out, Reading& reading)
{
    fields.required("file");
    fields.string("file", out.file);
    std::string source;
    if (fields.string("source", source)) {
        if (reading.fileFor)
            out.text = reading.fileFor(source, out.file, *fields.optional("source"));
        return;
    }
    fields.required("path");
    fields.string("path", out.path);
    fields.required("value");
    fields.string("value", out.text);
}

/// Parses the `args` of `args.set`. Each flag has a value, a list of values, or null to remove the flag.
void newFlags(const yaml::Node& args, FlagValues& out, Reading& reading)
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

/// Returns the YAML key that names a fault's target, or the first end of a pair or link.
const char* firstKeyOf(Fault::Target target)
{
    switch (target) {
    case Fault::Target::Pair:
        return "a";
    case Fault::Target::Link:
        return "from";
    case Fault::Target::Machine:
        return "machine";
    case Fault::Target::Zone:
        return "zone";
    default:
        return "node";
    }
}

void faultValue(MapReader& fields, const Fault& fault, LabCommand& out, Reading& reading)
{
    const auto& value = fault.value;
    const auto* node = fields.required(value.key);
    if (!value.isSpan)
        fields.integer(value.key, out.number, value.min, value.max);
    else if (fields.duration(value.key, out.by))
        if (const auto fits = checkValue(fault, out); !fits)
            reading.complain(*node, fits.error().message);
}

/// Parses a fault action: its target (`{node: x}`, a bare name, or both ends of a link) and any further parameters that
/// the fault takes.
void faultAction(const yaml::Node& n, const Fault& fault, Action& out, Reading& reading)
{
    using Target = Fault::Target;
    out.kind = Kind::Fault;
    out.command.fault = fault.word;
    auto& name = fault.isOfPlace() ? out.command.place : out.command.node;
    const bool takesNameAlone = (fault.target == Target::Node || fault.isOfPlace()) && fault.value.key.empty();
    if (takesNameAlone && n.kind == yaml::Node::Kind::Scalar) {
        name = n.scalar;
        return;
    }
    MapReader fields(n, "“" + std::string(fault.word) + "”", reading);
    const bool isPair = fault.target == Target::Pair, isLink = fault.target == Target::Link;
    const char* const one = firstKeyOf(fault.target);
    const char* const other = isPair ? "b" : "to";
    fields.required(one);
    fields.string(one, name);
    if (isPair || isLink) {
        fields.required(other);
        fields.string(other, out.command.other);
    }
    if (!fault.value.key.empty())
        faultValue(fields, fault, out.command, reading);
    if (fault.target == Target::File)
        newText(fields, out.command, reading);
    if (fault.target == Target::Flags) {
        if (const auto* args = fields.required("args"))
            newFlags(*args, out.command.flags, reading);
    }
    if (isLink) {
        auto& link = out.command.link;
        fields.boolean("cut", link.cut);
        fields.duration("delay", link.delay);
        fields.duration("jitter", link.jitter);
        for (auto [key, chance] : {std::pair{"loss", &link.loss}, std::pair{"duplication", &link.duplication}}) {
            if (fields.number(key, *chance) && !(*chance >= 0 && *chance <= 1))
                reading.complain(n, "“" + std::string(key) + "” must be a probability from 0 to 1");
        }
    }
    fields.finish();
}

void silenceCreate(const yaml::Node& n, Action& out, Reading& reading)
{
    MapReader fields(n, "“silence.create”", reading);
    fields.required("at");
    fields.string("at", out.node);
    if (!fields.string("matchers", out.value))
        fields.required("match");
    fields.stringMap("match", out.labels);
    out.duration = std::chrono::hours{2};
    fields.duration("for", out.duration);
    fields.string("comment", out.comment);
    fields.finish();
}

void silenceExpire(const yaml::Node& n, Action& out, Reading& reading)
{
    MapReader fields(n, "“silence.expire”", reading);
    fields.required("at");
    fields.string("at", out.node);
    fields.required("match");
    fields.stringMap("match", out.labels);
    fields.finish();
}

/// Parses `silences.save` and `silences.import`, which only name a node.
void silenceFile(const yaml::Node& n, Action& out, Reading& reading)
{
    MapReader fields(n, "the action", reading);
    fields.required("at");
    fields.string("at", out.node);
    fields.finish();
}

void alertPost(const yaml::Node& n, Action& out, Reading& reading)
{
    MapReader fields(n, "“alert.post”", reading);
    fields.required("at");
    fields.strings("at", out.nodes);
    fields.required("labels");
    fields.stringMap("labels", out.labels);
    fields.duration("since", out.since);
    fields.duration("lasts", out.duration);
    constexpr Duration everyLeast = std::chrono::milliseconds{100};
    if (fields.duration("every", out.every) && out.every < everyLeast)
        reading.complain(n, "“every” must be at least 100ms");
    fields.finish();
}

void runUntil(const yaml::Node& n, Action& out, Reading& reading)
{
    MapReader fields(n, "“run_until”", reading);
    fields.required("check");
    fields.string("check", out.id);
    fields.notYet({"event"});
    fields.finish();
}

void answer(const yaml::Node& n, Action& out, Reading& reading)
{
    MapReader fields(n, "the action “answer”", reading);
    fields.required("id");
    fields.string("id", out.id);
    fields.required("value");
    fields.string("value", out.value);
    fields.finish();
}

void wait(const yaml::Node& n, Action& out, Reading& reading) { readDuration(n, "“wait”", reading, out.duration); }

void uiOpen(const yaml::Node& n, Action& out, Reading& reading) { readString(n, "“ui.open”", reading, out.id); }

void play(const yaml::Node& n, Action& /*out*/, Reading& reading)
{
    MapReader(n, "the action “play”", reading).finish();
}

/// Maps the YAML key of an action to its kind and its parser.
struct Entry {
    const char* key;
    Kind kind;
    void (*read)(const yaml::Node&, Action&, Reading&);
};

constexpr std::array<Entry, 11> actionTable{{
    {"silence.create", Kind::SilenceCreate, silenceCreate},
    {"silence.expire", Kind::SilenceExpire, silenceExpire},
    {"silences.save", Kind::SilencesSave, silenceFile},
    {"silences.import", Kind::SilencesImport, silenceFile},
    {"alert.post", Kind::AlertPost, alertPost},
    {"wait", Kind::Wait, wait},
    {"run_until", Kind::RunUntil, runUntil},
    {"ui.open", Kind::UiOpen, uiOpen},
    {"answer", Kind::Answer, answer},
    {"play", Kind::Play, play},
    {"drill", Kind::Drill, drillAction},
}};

/// Parses actions that apply only for certain variable values: {when: {cause: a cut link}, do: [ACTIONS]}.
void whenChosen(MapReader& fields, const yaml::Node& when, std::vector<Action>& out, Reading& reading)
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

void action(const yaml::Node& node, std::vector<Action>& out, Reading& reading)
{
    MapReader fields(node, "an action", reading);
    if (const auto* when = node.find("when")) {
        whenChosen(fields, *when, out, reading);
        return fields.finish();
    }
    fields.optional("when");
    int found = 0;
    /// Returns the value of `key`, or nullptr if it is absent or the entry already has an action.
    const auto next = [&](std::string_view key) {
        const auto* value = fields.optional(key);
        if (value && ++found > 1)
            reading.complain(*value, "an entry can have only one action; move this one to its own entry");
        return found > 1 ? nullptr : value;
    };
    for (const auto& fault : faults()) {
        if (const auto* value = next(fault.word))
            faultAction(*value, fault, out.emplace_back(), reading);
    }
    for (const auto& entry : actionTable) {
        if (const auto* value = next(entry.key)) {
            out.emplace_back().kind = entry.kind;
            entry.read(*value, out.back(), reading);
        }
    }
    if (found == 0 && node.kind == yaml::Node::Kind::Map && node.members.empty())
        reading.complain(node, "an empty action");
    fields.finish();
}

} // namespace actions_detail

void actions(const yaml::Node& list, std::vector<Action>& out, Reading& reading)
{
    for (const auto& item : list.items)
        actions_detail::action(item, out, reading);
}

} // namespace halab::lab::loading
