#include "analysis/causes/rejected_keys.h"

#include "analysis/causes/missing_parts.h"
#include "analysis/cluster/server_node.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "check/file_rejections.h"
#include "check/server_facts.h"
#include "deploy/setups.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::deploy {

namespace {

/// Removes the member `key` whose key or value is at `location`. Returns false if there is none.
bool eraseMemberAt(yaml::Node& node, const std::string& key, const SourceLocation& location)
{
    const auto found = std::ranges::find_if(node.members, [&](const yaml::Member& member) {
        return member.key.scalar == key &&
            (locationOf(member.key, location.file) == location || locationOf(member.value, location.file) == location);
    });
    if (found != node.members.end()) {
        node.members.erase(found);
        return true;
    }
    const auto eraseBelow = [&](yaml::Node& child) { return eraseMemberAt(child, key, location); };
    return std::ranges::any_of(node.items, eraseBelow) ||
        std::ranges::any_of(node.members, eraseBelow, &yaml::Member::value);
}

/// Removes the keys that one validation of the server's files rejects. Returns false if there are none.
bool eraseRejectedMembers(DeployedServer& server, std::set<std::string>& keys, std::vector<Gap>& gaps)
{
    static const Regex keyError = *Regex::compile(R"(field (\S+) (not found|already set) in type)");
    Deployment alone;
    alone.servers = {server};
    const std::string file = configurationFile(server)->document.location.file;
    const auto previousCount = gaps.size();
    editConfiguration(server, [&](yaml::Node& root) {
        for (const lint::FileRejection& rejection : lint::findFileRejections(alone)) {
            using enum lint::FileRejection::Uncertainty;
            // Without a version, the newest known release decides. A named later release may know the key.
            const bool isRejected =
                rejection.uncertainty == None || (rejection.uncertainty == LaterRelease && !server.version);
            std::string key;
            if (!isRejected || rejection.location.file != file ||
                !keyError.expandFirst(rejection.message, "${1}", key) || !eraseMemberAt(root, key, rejection.location))
                continue;
            keys.insert(key);
            gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = rejection.location,
                .text = formatText(I18n::tr("%1 %2 refuses this configuration: %3."),
                    {lint::kindName(server.kind, 1), rejection.release, rejection.message}),
                .key = rejectedKeyGap});
        }
    });
    return gaps.size() > previousCount;
}

} // namespace

std::vector<Gap> removeRejectedKeys(Deployment& deployment, std::vector<std::string>& caveats)
{
    constexpr int passesMax = 8;
    std::vector<Gap> out;
    for (DeployedServer& server : deployment.servers) {
        if (server.kind == ServerKind::Other || configurationFile(server) == nullptr || canStart(server))
            continue;
        DeployedServer edited = server;
        std::set<std::string> keys;
        std::vector<Gap> gaps;
        for (int pass = 0; pass < passesMax && eraseRejectedMembers(edited, keys, gaps); ++pass) { }
        if (gaps.empty() || !canStart(edited))
            continue;
        server = std::move(edited);
        caveats.push_back(formatText(I18n::tr("%1 has unknown or repeated keys, which the drill leaves out: %2."),
            {gaps.front().location.file, joinAbbreviated(keys)}));
        out.insert(out.end(), gaps.begin(), gaps.end());
    }
    readSetups(deployment);
    return out;
}

} // namespace halab::deploy
