#include "cli/asking.h"

#include "base/visible.h"
#include "common/rehearse.h"
#include "common/terminal.h"
#include "host/world.h"

#include <algorithm>
#include <iostream>
#include <unistd.h>

namespace halab::app {

namespace asking_detail {

bool isSomebodyThere() { return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0; }

/// Prompts for permission to query `servers`. Anything but an explicit yes counts as no.
bool askUser(const std::vector<running::Further>& servers)
{
    terminal::errorPage("These servers also belong to the cluster:\n" + listOf(servers) + "Ask them, too? [y/N] ");
    std::string answer;
    std::getline(std::cin, answer);
    return answer.starts_with('y') || answer.starts_with('Y');
}

} // namespace asking_detail

void AskingOptions::bindTo(Flags& flags)
{
    flags.boolean("follow", follows,
        "For addresses: also ask the servers that the named ones name, such as the peers of an Alertmanager. Without "
        "this "
        "flag they are listed, and on a terminal you are asked first.");
    flags.string("http.config.file", clientFile,
        "For addresses: a file with the user, the token, the client certificate or the proxy, as for amtool and "
        "promtool.");
}

std::string listOf(const std::vector<running::Further>& servers)
{
    std::string out;
    for (const auto& one : servers)
        out += "  " + visibleLine(one.address.text()) + ", named by " + visibleLine(one.namedBy) +
            (one.isGuessed ? " (the port is a guess)" : "") + "\n";
    return out;
}

bool isMeantAsAddress(const std::string& word)
{
    return running::isAddress(word) || (running::lacksScheme(word) && !makeMachineHost()->host().disk().exists(word));
}

Result<SeenCluster> askServers(const std::vector<std::string>& addresses, const AskingOptions& options)
{
    const auto file = std::ranges::find_if_not(addresses, isMeantAsAddress);
    if (file != addresses.end())
        return fail(ErrorKind::InvalidInput, "name files or addresses, not both: " + *file + " is no address");
    LookOptions look{.clientFile = options.clientFile, .confirm = {}, .progress = {}};
    if (::isatty(STDOUT_FILENO) != 0)
        look.progress = terminal::live;
    if (options.follows)
        look.confirm = [](const auto&) { return true; };
    else if (asking_detail::isSomebodyThere())
        look.confirm = asking_detail::askUser;
    return lookAtCluster(addresses, look);
}

Result<std::string> copyServers(
    const std::vector<std::string>& addresses, const AskingOptions& options, std::vector<std::string>& notes)
{
    const auto seen = askServers(addresses, options);
    HALAB_TRY(seen);
    if (!seen->unasked.empty())
        terminal::errorPage("Not copied, although they belong to the cluster:\n" + listOf(seen->unasked));
    return writeTwin(seen->observation, &notes);
}

int rehearse(const Arguments& arguments)
{
    AskingOptions options;
    std::vector<std::string> addresses;
    Arguments forWindow;
    constexpr std::string_view file = "--http.config.file";
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const std::string& word = arguments[i];
        if (running::isAddress(word))
            addresses.push_back(word);
        else if (word == "--follow")
            options.follows = true;
        else if (word == file && i + 1 < arguments.size())
            options.clientFile = arguments[++i];
        else if (word.starts_with(std::string(file) + "="))
            options.clientFile = word.substr(file.size() + 1);
        else
            forWindow.push_back(word);
    }
    std::vector<std::string> notes;
    const auto folder = copyServers(addresses, options, notes);
    if (!folder) {
        terminal::error("halab", folder.error().toString());
        return 2;
    }
    forWindow.insert(forWindow.begin(), *folder);
    return openWindow(forWindow);
}

} // namespace halab::app
