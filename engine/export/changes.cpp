#include "export/changes.h"

#include "base/text.h"
#include "check/server_facts.h"
#include "export/effective_settings.h"
#include "export/markdown.h"
#include "redact/messages.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::deploy {

namespace {

bool isShowable(const EffectiveSetting& setting)
{
    constexpr std::size_t lengthMax = 200;
    return !setting.isHidden && !setting.value.empty() && setting.value.size() <= lengthMax;
}

std::string describeSetting(const EffectiveSetting& setting)
{
    return markdownCode(setting.name + (isShowable(setting) ? ": " + setting.value : ""));
}

/// Returns whether an added or removed section is described by its children, because its name alone says too little.
bool isDescribedByChildren(const std::string& parentPath, const EffectiveSetting& setting)
{
    const std::string& name = setting.name;
    return setting.value.empty() &&
        (parentPath.empty() || setting.isOrdered || name == "targets" || name == "external_labels" ||
            name == "alertmanagers" || (name.starts_with('#') && !setting.children.empty()));
}

/// Adds one sentence for each section in which something differs.
void diffSettings(const std::string& path, const EffectiveSetting& before, const EffectiveSetting& after,
    std::vector<std::string>& out)
{
    std::map<std::string_view, const EffectiveSetting*> remaining;
    for (const EffectiveSetting& child : after.children)
        remaining[child.name] = &child;
    const auto pathOf = [&](const EffectiveSetting& child) { return (path.empty() ? "" : path + " > ") + child.name; };
    const EffectiveSetting absent{.name = {}};
    std::vector<std::string> parts, removed, added;
    std::vector<const EffectiveSetting*> kept;
    for (const EffectiveSetting& old : before.children) {
        const auto found = remaining.extract(old.name);
        if (found.empty()) {
            if (isDescribedByChildren(path, old))
                diffSettings(pathOf(old), old, absent, out);
            else
                removed.push_back(describeSetting(old));
            continue;
        }
        const EffectiveSetting& now = *kept.emplace_back(found.mapped());
        if (old.value != now.value && now.value != secretPlaceholder) // the README asks for the secrets separately
            parts.push_back(isShowable(old) && isShowable(now)
                    ? describeSetting(old) + " is now " + markdownCode(now.value)
                    : markdownCode(old.name) + " has changed");
        diffSettings(pathOf(old), old, now, out);
    }
    for (const auto& [name, child] : remaining)
        if (isDescribedByChildren(path, *child))
            diffSettings(pathOf(*child), absent, *child, out);
        else if (path != "platform settings") // the exported files explain their own
            added.push_back(describeSetting(*child));
    if (!removed.empty())
        parts.push_back("removed " + joined(removed));
    if (!added.empty())
        parts.push_back("added " + joined(added));
    if (before.isOrdered && !std::ranges::is_sorted(kept))
        parts.emplace_back("the order has changed");
    if (!parts.empty())
        out.push_back((path.empty() ? "" : ", " + markdownCode(path)) + ": " + joined(parts, "; ") + ".");
}

/// Returns the server that the reader has found for `member`, or nullptr.
const DeployedServer* findExportedServer(
    const Deployment& exported, const ExportPlan& plan, ServerKind kind, const PlannedServer& member)
{
    const auto servers = exported.serversOfKind(kind);
    const auto found = std::ranges::find_if(servers, [&](const DeployedServer* server) {
        if (plan.platform.isKubernetes || plan.platform.hasTestReceiver)
            return server->name == member.name || server->name == plan.platform.namePrefix + member.name;
        return servers.size() == 1 || server->machine == plan.machineNames[member.machineIndex];
    });
    return found == servers.end() ? nullptr : *found;
}

void reportUnreadInput(const Deployment& input, const ExportPlan& plan, ExportResult& out)
{
    for (const auto& [gap, servers] : gapsOf(input)) {
        const bool affectsSettings = gap.aspect == ServerAspect::Flags || gap.aspect == ServerAspect::Environment ||
            gap.aspect == ServerAspect::Configuration || gap.aspect == ServerAspect::Rules ||
            gap.aspect == ServerAspect::Jobs || gap.aspect == ServerAspect::Replicas || gap.aspect == ServerAspect::All;
        if ((affectsSettings && !gap.key.ends_with("-address")) || servers.empty() || gap.key == "defaultRules")
            addNoteOnce(out.omissionNotes,
                "Not compared in your input: " + redact::redactMessage(gap.text, plan.redactor.secrets()));
    }
}

} // namespace

Status reportChanges(const Deployment& input, const Deployment& readBack, const ExportPlan& plan, ExportResult& out)
{
    const auto exported = withoutOperator(readBack);
    HALAB_TRY(exported);
    EffectiveSettingsReader reader(plan.redactor);
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const std::string program = lint::kindName(group->kind, 1);
        std::map<std::string, std::vector<std::string>> serversByChange;
        std::size_t comparedCount = 0;
        for (const PlannedServer& member : group->members) {
            const DeployedServer* server = findExportedServer(*exported, plan, group->kind, member);
            if (server == nullptr) {
                out.newErrors.push_back("HA Lab does not find " + member.name +
                    " when it reads the export back, so it cannot compare the settings.");
            } else if (member.server == nullptr) {
                out.changeNotes.push_back(program + ": added the replica " + markdownCode(member.name) + ".");
            } else {
                ++comparedCount;
                std::vector<std::string> changes;
                const EffectiveSetting before = reader.read(input, *member.server);
                diffSettings({}, before, reader.read(*exported, *server), changes);
                for (const std::string& change : changes)
                    serversByChange[change].push_back(member.server->name);
            }
        }
        for (const auto& [change, servers] : serversByChange)
            out.changeNotes.push_back(
                (servers.size() == comparedCount ? program : lint::joinWithAnd(servers)) + change);
    }
    reportUnreadInput(input, plan, out);
    return {};
}

} // namespace halab::deploy
