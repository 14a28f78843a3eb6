#include "lab/loading/incident_edits.h"

#include "cluster/nodes/kinds.h"
#include "lab/loading/loading.h"

#include <algorithm>

namespace halab::lab::loading {

namespace {

/// Appends `replacement` if `text` is empty.
Status replaceInNodeFile(
    NodeSpec& node, const std::string& name, const std::string& text, const std::string& replacement)
{
    const auto file = std::ranges::find_if(
        node.files, [&](const auto& entry) { return entry.first == name || entry.first.ends_with('/' + name); });
    if (file == node.files.end())
        return fail(ErrorKind::NotFound, node.name + " has no file “" + name + "”");
    const auto at = text.empty() ? file->second.size() : file->second.find(text);
    if (at == std::string::npos || at != file->second.rfind(text))
        return fail(ErrorKind::InvalidInput, "“" + text + "” must occur exactly once in " + name + " of " + node.name);
    node.originalFiles[file->first] = file->second.replace(at, text.size(), replacement);
    return {};
}

Status changeNodeArguments(NodeSpec& node, const FlagValues& flags)
{
    node.arguments = withFlags(node.arguments, flags);
    std::ranges::stable_sort(node.arguments, {},
        [](const std::string& flag) { return flag.substr(0, flag.find('=')); }); // the last place would stand out
    node.originalArguments = withFlags(node.originalArguments, flags);
    return kindOf(node.kind).validateArguments(node.arguments);
}

void applyIncidentEdit(const yaml::Node& edit, std::vector<NodeSpec>& nodes, Reading& reading)
{
    MapReader fields(edit, "an edit", reading);
    std::vector<std::string> names;
    fields.requiredStrings("at", names);
    FlagValues flags;
    std::string file, text, replacement;
    if (const auto* arguments = fields.optional("args")) {
        readFlagChanges(*arguments, flags, reading);
    } else if (fields.string("append", replacement)) {
        if (!fields.requiredString("file", file))
            return;
    } else {
        for (const auto& [key, value] : {std::pair{"file", &file}, {"replace", &text}, {"with", &replacement}})
            if (!fields.requiredString(key, *value))
                return;
    }
    fields.finish();
    for (const auto& name : names) {
        const auto node = std::ranges::find(nodes, name, &NodeSpec::name);
        if (node == nodes.end())
            return reading.complain(edit, "there is no node “" + name + "”");
        if (const auto changed =
                file.empty() ? changeNodeArguments(*node, flags) : replaceInNodeFile(*node, file, text, replacement);
            !changed)
            reading.complain(edit, changed.error().message);
    }
}

/// Parses arguments as formatFlagArgument() writes them.
FlagValues toFlagValues(const std::vector<std::string>& arguments)
{
    FlagValues out;
    for (const auto& argument : arguments) {
        if (const auto equals = argument.find('='); equals != std::string::npos)
            out[argument.substr(2, equals - 2)].push_back(argument.substr(equals + 1));
        else if (argument.starts_with("--no-"))
            out[argument.substr(5)] = {"false"};
        else
            out[argument.substr(2)] = {"true"};
    }
    return out;
}

} // namespace

void applyIncidentEdits(MapReader& fields, std::vector<NodeSpec>& nodes, Reading& reading)
{
    constexpr std::size_t editsMax = 50;
    const auto* list = fields.optional("edits");
    if (list == nullptr)
        return;
    if (list->items.empty() || list->items.size() > editsMax)
        return reading.complain(*list, "“edits” must be a list of 1 to " + std::to_string(editsMax) + " edits");
    for (const auto& edit : list->items)
        applyIncidentEdit(edit, nodes, reading);
}

std::vector<Action> makeUndoActions(const std::vector<NodeSpec>& original, const std::vector<NodeSpec>& edited)
{
    std::vector<Action> out;
    for (std::size_t i = 0; i < original.size(); ++i) {
        const auto add = [&](const char* fault) -> LabCommand& {
            auto& action = out.emplace_back();
            action.kind = Action::Kind::Fault;
            action.keyword = action.command.fault = fault;
            action.command.node = original[i].name;
            return action.command;
        };
        for (const auto& [path, text] : original[i].files) {
            if (edited[i].files.at(path) == text)
                continue;
            auto& command = add("config.set");
            command.file = path;
            command.text = text;
        }
        if (original[i].arguments != edited[i].arguments) {
            auto& flags = add("args.set").flags = toFlagValues(original[i].arguments);
            for (const auto& [name, values] : toFlagValues(edited[i].arguments))
                flags.try_emplace(name);
            add("restart");
        } else if (original[i].files != edited[i].files) {
            add("reload");
        }
    }
    return out;
}

} // namespace halab::lab::loading
