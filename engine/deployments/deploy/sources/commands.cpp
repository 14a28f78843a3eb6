#include "deploy/sources/commands.h"

#include "base/ascii.h"
#include "deploy/paths.h"
#include "deploy/sources/shell/words.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

std::vector<shell::ShellCommand> findScriptCommands(const DeploymentInput& input, std::string_view program)
{
    std::vector<shell::ShellCommand> out;
    const auto onCommand = [&](shell::ShellCommand command) {
        auto& words = command.words;
        words.front().value.erase(0, words.front().value.starts_with('@') ? 1 : 0); // make's no-echo prefix
        words.erase(words.begin(), std::ranges::find_if(words, [](const SourceValue& word) {
            return word.value != "sudo" && word.value != "exec" && word.value != "env" && !word.value.contains('=');
        }));
        if (!words.empty() && fileNameOf(words.front().value).starts_with(program))
            out.push_back(std::move(command));
    };
    for (const auto& [name, text] : input.files) {
        const auto fileName = lowerAscii(std::string(fileNameOf(name)));
        const bool isScript = fileName.ends_with(".sh") || fileName.ends_with(".bash") || fileName == "makefile" ||
            fileName == "justfile" || text.starts_with("#!");
        if (isScript && text.contains(program))
            shell::readScript(input.files, name, onCommand);
    }
    return out;
}

std::vector<SourceValue> optionValues(const shell::ShellCommand& command, std::initializer_list<std::string_view> names)
{
    std::vector<SourceValue> out;
    for (auto word = command.words.begin(); word != command.words.end(); ++word) {
        const auto equals = word->value.find('=');
        if (!std::ranges::contains(names, std::string_view(word->value).substr(0, equals)))
            continue;
        if (equals != std::string::npos)
            out.push_back({.value = word->value.substr(equals + 1), .location = word->location, .known = word->known});
        else if (word + 1 != command.words.end())
            out.push_back(*++word);
    }
    return out;
}

std::string findFileUpwards(const DeploymentInput& input, std::string folder, const std::string& path)
{
    for (;; folder = folderOf(folder)) {
        auto name = shell::resolveCommandPath(folder, path);
        if (input.files.contains(name))
            return name;
        if (folder.empty() || folder == "/")
            return {};
    }
}

} // namespace halab::deploy
