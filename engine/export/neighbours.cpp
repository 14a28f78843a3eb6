// Warns about services that the exported configuration refers to but that the export does not include.

#include "check/server_facts.h"
#include "export/plan.h"
#include "export/reasons.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace halab::deploy {

namespace neighbours_detail {

/// Returns all tokens in the group's files, excluding comments. A "host:port" address is one token.
std::set<std::string> wordsOf(const Fleet& fleet)
{
    const auto isOfWord = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.' || c == ':';
    };
    std::set<std::string> out;
    const auto add = [&](const Line& line) {
        // An address that was moved to a secret file is still in use.
        const std::string& whole = line.reason.says == reasons::secret.says ? line.before : line.text;
        const std::string text = edit::isComment(whole) ? "" : whole.substr(0, whole.find(" #"));
        for (auto begin = text.begin(); begin != text.end();) {
            const auto end = std::find_if_not(begin, text.end(), isOfWord);
            out.emplace(begin, end);
            begin = std::find_if(end, text.end(), isOfWord);
        }
    };
    for (const ConfigFiles& files : fleet.files)
        for (const WrittenFile& file : files)
            std::ranges::for_each(file.lines, add);
    return out;
}

/// Reports loopback addresses that no longer reach the same program after the export.
void tellLoopback(const Fleet& fleet, const std::set<std::string>& words, Plan& plan)
{
    const Server* server = fleet.empty() ? nullptr : fleet.members.front().server;
    if (server == nullptr || (plan.manner.isForDebian && !lint::isContainer(*server)))
        return; // localhost still means the same machine
    for (const std::string& word : words)
        if (const auto [host, port] = lint::hostAndPort(word);
            lint::isLoopback(host) && port != 0 && port != webPort(fleet.kind))
            plan.changed.push_back("`" + word + "` now means the " +
                (plan.manner.isForDebian ? "machine" : "container") + " of each " + lint::kindName(fleet.kind, 1) +
                ", where the export starts nothing at this port. Write the address of the real program there.");
}

} // namespace neighbours_detail

void tellNeighbours(const Deployment& deployment, Plan& plan)
{
    std::set<std::string> hosts;
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager}) {
        const auto words = neighbours_detail::wordsOf(*fleet);
        neighbours_detail::tellLoopback(*fleet, words, plan);
        for (const std::string& word : words)
            hosts.insert(lint::hostAndPort(word).host);
    }
    const auto isNamed = [&](const std::string& name) { return hosts.contains(name) && !lint::isLoopback(name); };
    for (const Server* other : deployment.ofKind(Kind::Other))
        if (other->name != plan.receiver && (isNamed(other->name) || std::ranges::any_of(other->names, isNamed)))
            plan.leftOut.push_back("`" + other->name +
                "`: a configuration refers to it, but only Prometheus servers and Alertmanagers are exported. Write "
                "the address of the real one there.");
}

} // namespace halab::deploy
