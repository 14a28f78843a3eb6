#include "cli/operate/server_query.h"

#include "base/display_escape.h"
#include "common/cluster_copy.h"
#include "common/terminal.h"
#include "host/world.h"

#include <algorithm>
#include <iostream>
#include <unistd.h>

namespace halab::app {

namespace {

bool canPromptUser() { return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0; }

/// Prompts for permission to query `servers`. Returns true only if the answer starts with "y" or "Y".
bool confirmDiscoveredServers(const std::vector<observe::DiscoveredServer>& servers)
{
    terminal::errorPage(
        "These servers also belong to the cluster:\n" + formatDiscoveredServers(servers) + "Ask them, too? [y/N] ");
    std::string answer;
    std::getline(std::cin, answer);
    return answer.starts_with('y') || answer.starts_with('Y');
}

} // namespace

void ServerQueryOptions::registerFlags(Flags& flags)
{
    flags.boolean("follow", followDiscovered,
        "For addresses: also ask the servers that the named ones name, such as the peers of an Alertmanager. Without "
        "this "
        "flag they are listed, and on a terminal you are asked first.");
    flags.string("http.config.file", httpConfigFile,
        "For addresses: a file with the user, the token, the client certificate or the proxy, as for amtool and "
        "promtool.");
}

std::string formatDiscoveredServers(const std::vector<observe::DiscoveredServer>& servers)
{
    std::string out;
    for (const auto& server : servers)
        out += "  " + escapeLineForDisplay(server.address.text()) + ", named by " +
            escapeLineForDisplay(server.discoveredBy) + (server.isAddressGuessed ? " (the port is a guess)" : "") +
            "\n";
    return out;
}

bool looksLikeAddress(const std::string& argument)
{
    return observe::hasHttpScheme(argument) ||
        (observe::isAddressWithoutScheme(argument) && !makeMachineHost()->host().disk().exists(argument));
}

Result<ObservedCluster> queryServers(const std::vector<std::string>& addresses, const ServerQueryOptions& options)
{
    const auto file = std::ranges::find_if_not(addresses, looksLikeAddress);
    if (file != addresses.end())
        return fail(ErrorKind::InvalidInput, "name files or addresses, not both: " + *file + " is no address");
    ObserveClusterOptions observeOptions{
        .httpConfigFile = options.httpConfigFile, .confirmDiscovered = {}, .progress = {}};
    if (::isatty(STDOUT_FILENO) != 0)
        observeOptions.progress = terminal::status;
    if (options.followDiscovered)
        observeOptions.confirmDiscovered = [](const auto&) { return true; };
    else if (canPromptUser())
        observeOptions.confirmDiscovered = confirmDiscoveredServers;
    return observeCluster(addresses, observeOptions);
}

Result<std::string> copyRunningCluster(
    const std::vector<std::string>& addresses, const ServerQueryOptions& options, convert::ClusterNotes& notes)
{
    const auto cluster = queryServers(addresses, options);
    HALAB_TRY(cluster);
    if (!cluster->unqueried.empty())
        terminal::errorPage(
            "Not copied, although they belong to the cluster:\n" + formatDiscoveredServers(cluster->unqueried));
    return writeClusterCopy(cluster->observation, &notes);
}

int openClusterCopyInWindow(const Arguments& arguments)
{
    ServerQueryOptions options;
    std::vector<std::string> addresses;
    Arguments windowArguments;
    constexpr std::string_view configFlag = "--http.config.file";
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const std::string& argument = arguments[i];
        if (observe::hasHttpScheme(argument))
            addresses.push_back(argument);
        else if (argument == "--follow")
            options.followDiscovered = true;
        else if (argument == configFlag && i + 1 < arguments.size())
            options.httpConfigFile = arguments[++i];
        else if (argument.starts_with(std::string(configFlag) + "="))
            options.httpConfigFile = argument.substr(configFlag.size() + 1);
        else
            windowArguments.push_back(argument);
    }
    convert::ClusterNotes notes;
    const auto folder = copyRunningCluster(addresses, options, notes);
    if (!folder) {
        terminal::error("halab", folder.error().toString());
        return 2;
    }
    windowArguments.insert(windowArguments.begin(), *folder);
    return openWindow(windowArguments);
}

} // namespace halab::app
