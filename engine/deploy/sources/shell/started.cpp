#include "deploy/sources/shell/started.h"

#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/shell/script.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::shell {

namespace started_detail {

/// Returns true for a command such as "sh -c SCRIPT" or "bash -ec SCRIPT".
bool isShell(const std::vector<Text>& command)
{
    static constexpr std::array<std::string_view, 4> shells{"sh", "bash", "ash", "dash"};
    return command.size() > 2 && std::ranges::find(shells, fileNameOf(command[0].value)) != shells.end() &&
        command[1].value.starts_with('-') && command[1].value.ends_with('c');
}

} // namespace started_detail

std::vector<Text> startedBy(std::vector<Text> command)
{
    if (!started_detail::isShell(command))
        return command;
    const Text& script = command[2];
    std::vector<Text> out;
    readScript({{script.place.file, script.value}}, script.place.file, [&](const Command& one) {
        if (out.empty() && kindOf({}, one.words) != Kind::Other)
            out = one.words;
    });
    for (Text& word : out)
        word.place = script.place; // script lines are not file lines
    return out.empty() ? std::move(command) : std::move(out);
}

} // namespace halab::deploy::shell
