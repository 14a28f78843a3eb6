#include "cli/verify_link.h"

#include "base/text.h"
#include "cli/lab_play.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/terminal.h"
#include "share/link_description.h"
#include "share/link_player.h"
#include "share/link_text.h"

namespace halab::app {

int verifyLink(const std::string& command, const std::string& text)
{
    const auto link = share::decodeLink(text);
    const auto playback =
        link.and_then([](const auto& parsed) { return runToCompletion(share::LinkPlayer(parsed, labsFolder())); });
    if (!playback)
        return reportCommandError(command, playback.error().toString());
    // Indented, so that link content cannot imitate the verdict.
    terminal::lines("  ", trimSpace(share::describeLink(*link)));
    for (const auto& [path, contents] : link->files)
        terminal::line("  file " + path + ", " + std::to_string(contents.size()) + " bytes");
    const auto verdict = share::judgeReplay(*link, *playback);
    terminal::line(verdict.message);
    return verdict.isAsShared ? exitPass : exitFail;
}

} // namespace halab::app
