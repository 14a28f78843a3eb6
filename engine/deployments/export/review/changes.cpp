#include "export/review/changes.h"

#include "base/append_unique.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/review/effective_settings.h"
#include "lint/server_facts.h"
#include "redact/messages.h"

#include <algorithm>
#include <map>

namespace halab::exports {

namespace {

/// Returns whether an added or removed section is described by its children, because its name alone says too little.
bool isDescribedByChildren(const std::string& parentPath, const EffectiveSetting& setting)
{
    const std::string& name = setting.name;
    return setting.value.empty() &&
        (parentPath.empty() || setting.isOrdered || name == "targets" || name == "external_labels" ||
            name == "alertmanagers" || (name.starts_with('#') && !setting.children.empty()));
}

/// Returns the absolute path of the folder that holds the files of all servers, or an empty string.
std::string findInputFolder(const deploy::Deployment& input)
{
    std::string out = folderOf(input.servers.front().location.file);
    const auto widenTo = [&](const std::string& file) {
        while (out.size() > 1 && file.starts_with('/') && !file.starts_with(out + "/"))
            out = folderOf(out);
    };
    for (const deploy::DeployedServer& server : input.servers) {
        widenTo(server.location.file);
        if (const deploy::ServerFile* main = mainConfigFile(server))
            widenTo(main->document.location.file);
    }
    for (const deploy::Gap& gap : input.gaps)
        widenTo(gap.location.file);
    return out.size() > 1 && out.starts_with('/') ? out : "";
}

/// Makes the paths in `text` relative, so that an export does not depend on where its input was.
std::string withoutInputFolder(std::string text, const std::string& folder)
{
    if (!folder.empty()) {
        replaceAll(text, folder + "/", "./");
        replaceAll(text, folder + " ", ". ");
    }
    return text;
}

/// Describes how the settings of an exported server differ from those of the original.
struct SettingsComparison {
    EffectiveSettingsReader& reader;
    bool isLab = false; ///< A lab's timing can set what its files leave out, so a default may not be the old value.
    std::string inputFolder;
    std::vector<std::string> sentences = {};

    /// Returns the value, or an empty string if it cannot be shown.
    std::string valueOf(const EffectiveSetting& setting) const
    {
        constexpr std::size_t lengthMax = 4000;
        const std::string value = isLab && setting.isDefault ? "" : reader.describeValue(setting, setting.name);
        return value.size() <= lengthMax ? value : value.substr(0, edit::byteOffsetOfColumn(value, lengthMax)) + " …";
    }

    std::string describe(const EffectiveSetting& setting) const
    {
        const std::string value = valueOf(setting);
        return markdownCode(value.empty() ? setting.name : setting.name + ": " + value);
    }

    /// Adds one sentence for each section in which something differs.
    void compare(const std::string& path, const EffectiveSetting& before, const EffectiveSetting& after)
    {
        std::map<std::string_view, const EffectiveSetting*> remaining;
        for (const EffectiveSetting& child : after.children)
            remaining[child.name] = &child;
        const auto pathOf = [&](const EffectiveSetting& child) {
            return (path.empty() ? "" : path + " > ") + child.name;
        };
        const EffectiveSetting absent{.name = {}};
        std::vector<std::string> parts, removed, added;
        std::vector<const EffectiveSetting*> kept;
        for (const EffectiveSetting& old : before.children) {
            const auto found = remaining.extract(old.name);
            if (found.empty()) {
                if (isDescribedByChildren(path, old))
                    compare(pathOf(old), old, absent);
                else
                    removed.push_back(describe(old));
                continue;
            }
            const EffectiveSetting& now = *kept.emplace_back(found.mapped());
            if (old.value == now.value)
                compare(pathOf(old), old, now);
            else if (now.value != secretPlaceholder) // the README asks for the secrets separately
                parts.push_back(describe(old) +
                    (valueOf(now).empty() || path.starts_with("platform settings")
                            ? " has changed"
                            : " is now " + markdownCode(valueOf(now))));
        }
        for (const auto& [name, child] : remaining)
            if (isDescribedByChildren(path, *child))
                compare(pathOf(*child), absent, *child);
            else if (!path.starts_with("platform settings") && name != "image") // the exported files explain their own
                added.push_back(child->children.empty() ? describe(*child) : markdownCode(name));
        if (!removed.empty())
            parts.push_back("removed " + joined(removed));
        if (!added.empty())
            parts.push_back("added " + joined(added));
        if (before.isOrdered && !std::ranges::is_sorted(kept))
            parts.emplace_back("the order has changed");
        if (!parts.empty())
            sentences.push_back((path.empty() ? "" : ", " + markdownCode(path)) + ": " +
                withoutInputFolder(joined(parts, "; "), path.starts_with("platform settings") ? inputFolder : "") +
                ".");
    }
};

/// Returns the server that the reader has found for `member`, or nullptr.
const deploy::DeployedServer* findExportedServer(
    const deploy::Deployment& exported, const ExportPlan& plan, deploy::ServerKind kind, const PlannedServer& member)
{
    const auto servers = exported.serversOfKind(kind);
    const auto found = std::ranges::find_if(servers, [&](const deploy::DeployedServer* server) {
        if (plan.platform.isKubernetes || plan.platform.hasTestReceiver)
            return server->name == member.name || server->name == plan.platform.namePrefix + member.name;
        return servers.size() == 1 || server->machine == plan.machineNames[member.machineIndex];
    });
    return found == servers.end() ? nullptr : *found;
}

void reportUnreadInput(const deploy::Deployment& input, const ExportPlan& plan, ExportResult& out)
{
    const std::string folder = findInputFolder(input);
    for (const auto& [gap, servers] : deploy::gapsOf(input)) {
        const bool affectsSettings = gap.aspect == deploy::ServerAspect::Flags ||
            gap.aspect == deploy::ServerAspect::Environment || gap.aspect == deploy::ServerAspect::Configuration ||
            gap.aspect == deploy::ServerAspect::Rules || gap.aspect == deploy::ServerAspect::Jobs ||
            gap.aspect == deploy::ServerAspect::Replicas || gap.aspect == deploy::ServerAspect::All;
        if ((affectsSettings && !gap.key.ends_with("-address")) || servers.empty() || gap.key == "defaultRules")
            appendUnique(out.omissionNotes,
                "Not compared in your input: " +
                    redact::redactMessage(withoutInputFolder(gap.text, folder), plan.redactor.secrets()));
    }
}

} // namespace

void reportChanges(
    const deploy::Deployment& input, const deploy::Deployment& exported, const ExportPlan& plan, ExportResult& out)
{
    EffectiveSettingsReader reader(plan.redactor);
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const std::string program = lint::kindName(group->kind, 1);
        std::map<std::string, std::vector<std::string>> serversByChange;
        std::size_t comparedCount = 0;
        for (const PlannedServer& member : group->members) {
            const deploy::DeployedServer* server = findExportedServer(exported, plan, group->kind, member);
            if (server == nullptr) {
                out.newErrors.push_back("HA Lab does not find " + member.name +
                    " when it reads the export back, so it cannot compare the settings.");
            } else if (member.server == nullptr) {
                out.changeNotes.push_back(program + ": added the replica " + markdownCode(member.name) + ".");
            } else {
                ++comparedCount;
                SettingsComparison comparison{
                    .reader = reader, .isLab = plan.isLab, .inputFolder = findInputFolder(input)};
                const EffectiveSetting before = reader.read(input, *member.server);
                comparison.compare({}, before, reader.read(exported, *server));
                for (const std::string& change : comparison.sentences)
                    serversByChange[change].push_back(member.server->name);
            }
        }
        for (const auto& [change, servers] : serversByChange)
            out.changeNotes.push_back(
                (servers.size() == comparedCount ? program : lint::joinWithAnd(servers)) + change);
    }
    reportUnreadInput(input, plan, out);
}

} // namespace halab::exports
