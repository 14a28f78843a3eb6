#include "convert/translation/rejected_settings.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "convert/configuration_edits.h"
#include "convert/server_node.h"
#include "deploy/setups.h"
#include "deploy/sources/source.h"
#include "drill/texts.h"
#include "lint/files/file_rejections.h"
#include "lint/files/unchecked_settings.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace halab::convert {

namespace {

/// Removes the member `key` whose key or value is at `location`. Returns false if there is none.
bool eraseMemberAt(yaml::Node& node, const std::string& key, const SourceLocation& location)
{
    // An error that names only a line is located at its first node, which may be the list around the member.
    if (!node.items.empty() && !node.items.front().members.empty() &&
        deploy::locationOf(node, location.file) == location)
        return eraseMemberAt(
            node.items.front(), key, deploy::locationOf(node.items.front().members.front().key, location.file));
    const auto found = std::ranges::find_if(node.members, [&](const yaml::Member& member) {
        return member.key.scalar == key &&
            (deploy::locationOf(member.key, location.file) == location ||
                deploy::locationOf(member.value, location.file) == location);
    });
    if (found != node.members.end()) {
        node.members.erase(found);
        return true;
    }
    const auto eraseBelow = [&](yaml::Node& child) { return eraseMemberAt(child, key, location); };
    return std::ranges::any_of(node.items, eraseBelow) ||
        std::ranges::any_of(node.members, eraseBelow, &yaml::Member::value);
}

/// Returns the errors that one validation finds in the server's files, without those that may not be real.
std::vector<deploy::Gap> findCertainRejections(const deploy::DeployedServer& server)
{
    using enum lint::FileRejection::Uncertainty;
    deploy::Deployment alone;
    alone.servers = {server};
    std::vector<deploy::Gap> out;
    const std::string release =
        server.version ? std::to_string(server.version->major) + "." + std::to_string(server.version->minor) : "";
    // Without a version, the newest known release decides. A named later release may know the setting.
    for (const lint::FileRejection& rejection : lint::findFileRejections(alone))
        if (rejection.uncertainty == None || (rejection.uncertainty == LaterRelease && !server.version))
            out.push_back({.reason = deploy::Gap::Reason::Skipped,
                .location = rejection.location,
                .text = formatText(I18n::tr("%1 %2 refuses this configuration: %3."),
                    {lint::kindName(server.kind, 1), release.empty() ? rejection.release : release,
                        rejection.message})});
    return out;
}

/// Removes the key of the main configuration that `rejection` names, and adds it to `keys`. Returns true if it did.
bool eraseRejectedKey(deploy::DeployedServer& server, const deploy::Gap& rejection, std::set<std::string>& keys)
{
    static const Regex keyError = *Regex::compile(R"(field (\S+) (not found|already set) in type)");
    std::string key;
    bool isErased = false;
    if (rejection.location.file == deploy::configurationFile(server)->document.location.file &&
        keyError.expandFirst(rejection.text, "${1}", key))
        editConfiguration(server, [&](yaml::Node& root) { isErased = eraseMemberAt(root, key, rejection.location); });
    if (isErased)
        keys.insert(key);
    return isErased;
}

bool containsLocation(const yaml::Node& node, const SourceLocation& location)
{
    const auto contains = [&](const yaml::Node& child) { return containsLocation(child, location); };
    return deploy::locationOf(node, location.file) == location || std::ranges::any_of(node.items, contains) ||
        std::ranges::any_of(node.members, contains, &yaml::Member::key) ||
        std::ranges::any_of(node.members, contains, &yaml::Member::value);
}

/// Removes the rule, or else the group, or else the top-level key at `location`. Returns false if there is none.
bool eraseRuleAt(yaml::Node& root, const SourceLocation& location)
{
    const auto contains = [&](const yaml::Node& node) { return containsLocation(node, location); };
    auto& groups = yaml::ensureMember(root, "groups").items;
    const auto group = std::ranges::find_if(groups, contains);
    if (group == groups.end())
        return std::erase_if(root.members, [&](const yaml::Member& member) { return contains(member.key); }) > 0;
    if (std::erase_if(yaml::ensureMember(*group, "rules").items, contains) == 0)
        groups.erase(group);
    return true;
}

/// Removes the part of a rule file that is at `location`. Returns true if it did.
bool eraseRejectedRule(deploy::DeployedServer& server, const SourceLocation& location)
{
    for (deploy::ServerFile& file : server.files) {
        deploy::SourceDocument& document = file.document;
        if (document.location.file != location.file || yaml::memberOf(document.root.get(), "groups") == nullptr)
            continue;
        if (const auto root = std::make_shared<yaml::Node>(*document.root); eraseRuleAt(*root, location)) {
            document.text = formatEditedYaml(document.text, *root);
            document.root = root;
            server.prometheus.reset();
            return true;
        }
    }
    return false;
}

/// Removes the innermost member `key` that contains `location`. Returns false if there is none.
bool eraseMemberAround(yaml::Node& node, const std::string& key, const SourceLocation& location)
{
    const auto eraseBelow = [&](yaml::Node& child) { return eraseMemberAround(child, key, location); };
    const auto isMember = [&](const yaml::Member& member) {
        return member.key.scalar == key &&
            (containsLocation(member.key, location) || containsLocation(member.value, location));
    };
    return std::ranges::any_of(node.items, eraseBelow) ||
        std::ranges::any_of(node.members, eraseBelow, &yaml::Member::value) ||
        std::erase_if(node.members, isMember) > 0;
}

/// Removes the values and rules that only the server's newer release may accept, until a node can load the files.
void removeUncheckedValues(deploy::DeployedServer& server)
{
    constexpr int passesMax = 20;
    bool isChanged = true;
    for (int pass = 0; pass < passesMax && std::exchange(isChanged, false) && !canStart(server); ++pass) {
        deploy::Deployment alone;
        alone.servers = {server};
        for (const deploy::Gap& gap : lint::findUncheckedSettings(alone))
            if (eraseRejectedRule(server, gap.location))
                isChanged = true;
            else if (gap.location.file == deploy::configurationFile(server)->document.location.file)
                editConfiguration(server,
                    [&](yaml::Node& root) { isChanged = eraseMemberAround(root, gap.key, gap.location) || isChanged; });
    }
}

std::vector<deploy::Gap> removeRejectedKeysAndRules(deploy::DeployedServer& server, std::vector<std::string>& caveats)
{
    constexpr int passesMax = 20;
    deploy::DeployedServer edited = server;
    std::set<std::string> keys, rules;
    std::vector<deploy::Gap> out;
    for (int pass = 0; pass < passesMax; ++pass) {
        const auto previousCount = out.size();
        for (deploy::Gap& gap : findCertainRejections(edited)) {
            if (eraseRejectedKey(edited, gap, keys)) {
                gap.key = rejectedKeyGap;
            } else if (eraseRejectedRule(edited, gap.location)) {
                gap.key = rejectedRuleGap;
                gap.aspect = deploy::ServerAspect::Rules; // the rule may be the one that reports a failure
                rules.insert(formatFileAndLine(gap.location));
            } else {
                continue;
            }
            out.push_back(std::move(gap));
        }
        if (out.size() == previousCount)
            break;
    }
    if (out.empty() || !canStart(edited))
        return {};
    server = std::move(edited);
    if (!keys.empty())
        caveats.push_back(formatText(I18n::tr("%1 has unknown or repeated keys, which HA Lab leaves out: %2."),
            {deploy::configurationFile(server)->document.location.file, joinAbbreviated(keys)}));
    if (!rules.empty())
        caveats.push_back(formatText(I18n::tr("HA Lab leaves out the invalid rules or groups at %1."),
            {drill::formatShortList({rules.begin(), rules.end()})}));
    return out;
}

} // namespace

std::vector<deploy::Gap> removeRejectedSettings(deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    std::vector<deploy::Gap> out;
    if (auto unchecked = lint::summarizeUncheckedSettings(lint::findUncheckedSettings(deployment)); !unchecked.empty())
        caveats.insert(caveats.begin(), std::move(unchecked));
    for (deploy::DeployedServer& server : deployment.servers) {
        // The lab supplies or ignores the other rejected flags by itself.
        std::erase_if(server.flags, [&](const deploy::ServerFlag& flag) {
            return flag.name == "web.external-url" && !lint::flagRejectionReason(server, flag).empty();
        });
        if (server.kind == deploy::ServerKind::Other || deploy::configurationFile(server) == nullptr ||
            canStart(server))
            continue;
        removeUncheckedValues(server);
        const auto gaps = removeRejectedKeysAndRules(server, caveats);
        out.append_range(gaps);
    }
    deploy::readSetups(deployment);
    return out;
}

} // namespace halab::convert
