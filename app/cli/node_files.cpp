#include "cli/node_files.h"

#include "base/text.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "lab/evidence/evidence.h"
#include "lab/runner/runner.h"

#include <QString>

#include <deque>

namespace halab::app {

namespace {

/// Returns the node that the first argument names. Fails with `usage` if `isWellFormed` is false.
Result<const lab::NodeSpec*> typedNode(
    const lab::Session& session, const std::vector<std::string>& words, bool isComplete, const std::string& usage)
{
    if (!isComplete)
        return fail(ErrorKind::InvalidInput, "Write it so: " + usage + ".");
    if (const auto* node = session.exercise().node(words.front()))
        return node;
    return fail(ErrorKind::NotFound, "There is no node “" + words.front() + "” in this lab.");
}

std::string pathsOfFiles(const lab::NodeSpec& node)
{
    return node.files.empty() ? "none" : joined(node.files, ", ", [](const auto& file) { return file.first; });
}

/// Returns the path of the node's file that `name` identifies, by full path or by trailing components.
Result<std::string> typedPath(const lab::NodeSpec& node, const std::string& name)
{
    for (const auto& [path, text] : node.files)
        if (path == name || path.ends_with("/" + name))
            return path;
    return fail(ErrorKind::NotFound, node.name + " has no file “" + name + "”. It has: " + pathsOfFiles(node) + ".");
}

} // namespace

Result<std::string> logOfNode(const lab::Session& session, const std::vector<std::string>& words)
{
    constexpr std::size_t linesMax = 40;
    const auto node = typedNode(session, words, words.size() == 1, "log NODE");
    HALAB_TRY(node);
    std::deque<std::string> lines;
    for (const Event& event : session.runner().evidence().events().of(kind::log)) {
        if (event.node != (*node)->name)
            continue;
        auto& line = lines.emplace_back(QString::number(seconds(event.at - session.startedAt()), 'f', 1).toStdString());
        line += " s";
        for (const auto& [key, value] : event.fields)
            if (const auto text = event.fieldText(key); !text.empty())
                line += key == "level" || key == "component" || key == "msg" ? " " + text : " " + key + "=" + text;
        if (lines.size() > linesMax)
            lines.pop_front();
    }
    return lines.empty() ? "No log lines yet." : joined(lines, "\n");
}

Result<std::string> showNodeFile(const lab::Session& session, const std::vector<std::string>& words)
{
    const auto node = typedNode(session, words, words.size() == 1 || words.size() == 2, "show NODE [FILE]");
    HALAB_TRY(node);
    if (words.size() == 1)
        return "Flags: " + joined((*node)->arguments, " ") + "\nFiles: " + pathsOfFiles(**node);
    const auto path = typedPath(**node, words[1]);
    HALAB_TRY(path);
    return (*node)->files.at(*path);
}

Result<std::string> changeNodeFile(lab::Session& session, const std::vector<std::string>& words, bool isWhole)
{
    constexpr std::uint64_t bytesMax = 4 * 1024 * 1024; // The same limit as for any lab file.
    const auto node = typedNode(session, words, words.size() == (isWhole ? 3U : 4U),
        isWhole ? "edit NODE FILE YOUR-FILE" : "set NODE FILE PATH VALUE");
    HALAB_TRY(node);
    const auto path = typedPath(**node, words[1]);
    HALAB_TRY(path);
    const auto text = isWhole ? makeMachineHost()->host().disk().readRange(words[2], 0, bytesMax + 1) : words[3];
    HALAB_TRY(text);
    if (text->size() > bytesMax)
        return fail(ErrorKind::Limit, "A file of a node has at most 4 MiB.");
    HALAB_TRY(session.perform({.fault = "config.set",
                                  .node = words[0],
                                  .other = {},
                                  .file = *path,
                                  .path = isWhole ? "" : words[2],
                                  .text = *text},
        lab::Actor::Student));
    return std::string();
}

Result<std::string> changeNodeFlags(lab::Session& session, const std::vector<std::string>& words)
{
    lab::LabCommand command{.fault = "args.set", .node = {}, .other = {}};
    bool isComplete = words.size() > 1;
    for (std::size_t i = 1; i < words.size(); ++i) {
        const auto from = words[i].find_first_not_of('-'), equals = words[i].find('=');
        isComplete = isComplete && equals != std::string::npos && from < equals;
        if (!isComplete)
            break;
        auto& values = command.flags[words[i].substr(from, equals - from)];
        if (equals + 1 < words[i].size())
            values.push_back(words[i].substr(equals + 1));
    }
    HALAB_TRY(typedNode(session, words, isComplete, "flag NODE NAME=VALUE …"));
    command.node = words.front();
    HALAB_TRY(session.perform(command, lab::Actor::Student));
    return std::string();
}

} // namespace halab::app
