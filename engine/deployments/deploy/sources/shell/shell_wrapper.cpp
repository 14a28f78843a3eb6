#include "deploy/sources/shell/shell_wrapper.h"

#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/shell/script.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::shell {

namespace {

/// Returns true for a command such as "sh -c SCRIPT" or "bash -ec SCRIPT".
bool isShellInvocation(const std::vector<SourceValue>& command)
{
    static constexpr std::array<std::string_view, 4> shells{"sh", "bash", "ash", "dash"};
    return command.size() > 2 && std::ranges::contains(shells, fileNameOf(command[0].value)) &&
        command[1].value.starts_with('-') && command[1].value.ends_with('c');
}

} // namespace

std::vector<SourceValue> unwrapShellCommand(std::vector<SourceValue> command)
{
    if (!isShellInvocation(command))
        return command;
    const SourceValue& script = command[2];
    std::vector<SourceValue> out, last;
    readScript({{script.location.file, script.value}}, script.location.file, [&](const ShellCommand& inner) {
        if (out.empty() && detectServerKind({}, inner.words) != ServerKind::Other)
            out = inner.words;
        last = inner.words;
    });
    if (const auto program = last.empty() ? "" : fileNameOf(last.front().value);
        out.empty() && (program == "promtool" || program == "amtool"))
        out = last;
    for (SourceValue& word : out)
        word.location = script.location; // script lines are not file lines
    return out.empty() ? std::move(command) : std::move(out);
}

} // namespace halab::deploy::shell
