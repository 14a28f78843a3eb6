#include "cli/tell_link.h"

#include "base/text.h"
#include "cli/lab_play.h"
#include "common/data_folder.h"
#include "common/terminal.h"
#include "share/link_player.h"
#include "share/link_text.h"
#include "share/link_words.h"

namespace halab::app {

int tellLink(const std::string& command, const std::string& text)
{
    const auto link = links::readLink(text);
    const auto arrival = link.and_then([](const auto& one) { return finished(links::LinkPlayer(one, labsFolder())); });
    if (!arrival) {
        terminal::error(command, arrival.error().toString());
        return exitUnknown;
    }
    // Indented, so that link content cannot imitate the verdict.
    terminal::lines("  ", trimSpace(links::actionsOf(*link)));
    for (const auto& [path, contents] : link->files)
        terminal::line("  file " + path + ", " + std::to_string(contents.size()) + " bytes");
    terminal::line(links::verdictOn(*link, arrival->digest));
    return arrival->digest == link->digest ? exitPass : exitFail;
}

} // namespace halab::app
