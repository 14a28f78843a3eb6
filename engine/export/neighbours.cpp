// Warns about services that the exported configuration refers to but that the export does not include.

#include "check/server_facts.h"
#include "export/plan.h"
#include "export/reasons.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace halab::deploy {

namespace {

/// Returns all words in the configuration files of the servers in `group`, excluding comments. A "host:port" address
/// counts as one word.
std::set<std::string> collectConfigTokens(const ServerGroup& group)
{
    const auto isTokenCharacter = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.' || c == ':';
    };
    std::set<std::string> out;
    const auto add = [&](const AnnotatedLine& line) {
        // An address that was moved to a secret file is still in use.
        const std::string& sourceLine = line.reason.text == reasons::secret.text ? line.originalText : line.text;
        const std::string text = edit::isComment(sourceLine) ? "" : sourceLine.substr(0, sourceLine.find(" #"));
        for (auto begin = text.begin(); begin != text.end();) {
            const auto end = std::find_if_not(begin, text.end(), isTokenCharacter);
            out.emplace(begin, end);
            begin = std::find_if(end, text.end(), isTokenCharacter);
        }
    };
    for (const ConfigFiles& files : group.files)
        for (const ExportedFile& file : files)
            std::ranges::for_each(file.lines, add);
    return out;
}

/// Adds a note to `plan` for each loopback address in `tokens` that will no longer reach the same program after the
/// export.
void reportLoopbackAddresses(const ServerGroup& group, const std::set<std::string>& tokens, ExportPlan& plan)
{
    const DeployedServer* server = group.empty() ? nullptr : group.members.front().server;
    if (server == nullptr || (plan.platform.isForDebian && !lint::isContainer(*server)))
        return; // localhost still means the same machine
    for (const std::string& token : tokens)
        if (const auto [host, port] = lint::parseHostAndPort(token);
            lint::isLoopback(host) && port != 0 && port != defaultWebPort(group.kind))
            plan.changeNotes.push_back("`" + token + "` now means the " +
                (plan.platform.isForDebian ? "machine" : "container") + " of each " + lint::kindName(group.kind, 1) +
                ", where the export starts nothing at this port. Write the address of the real program there.");
}

} // namespace

void reportUnexportedServices(const Deployment& deployment, ExportPlan& plan)
{
    std::set<std::string> hosts;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const auto tokens = collectConfigTokens(*group);
        reportLoopbackAddresses(*group, tokens, plan);
        for (const std::string& token : tokens)
            hosts.insert(lint::parseHostAndPort(token).host);
    }
    const auto isReferenced = [&](const std::string& name) { return hosts.contains(name) && !lint::isLoopback(name); };
    for (const DeployedServer* other : deployment.serversOfKind(ServerKind::Other))
        if (other->name != plan.labReceiverHost &&
            (isReferenced(other->name) || std::ranges::any_of(other->names, isReferenced)))
            plan.omissionNotes.push_back("`" + other->name +
                "`: a configuration refers to it, but only Prometheus servers and Alertmanagers are exported. Write "
                "the address of the real one there.");
}

} // namespace halab::deploy
